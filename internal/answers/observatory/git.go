package observatory

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
)

// commits fetches a git repository and returns the versions of the source's file in it. It
// checks nothing out, so nothing in the repository is run.
func (s *Store) commits(ctx context.Context, source Source, o Observer, now time.Time) ([]Snapshot, error) {
	remote, path, _ := strings.Cut(strings.TrimPrefix(source.From, "git+"), "#")
	if path == "" && source.Format == dutch {
		path = "data/algoritmes.json"
	}
	if path == "" {
		return nil, fmt.Errorf("%s does not name a file: end it with #PATH", source.From)
	}
	var log []byte
	for _, args := range [][]string{
		{"init", "--quiet", "--bare"},
		{"fetch", "--quiet", "--no-tags", "--update-shallow", "--", remote, "+HEAD:refs/observed"},
		{"log", "--first-parent", "--reverse", "--max-count=10000", "--format=%H %cI", "refs/observed", "--", path},
	} {
		var err error
		if log, err = s.git(ctx, o, args...); err != nil {
			return nil, err
		}
	}
	var list []Snapshot
	for line := range strings.Lines(string(log)) {
		commit, date, _ := strings.Cut(strings.TrimSpace(line), " ")
		if at, err := time.Parse(time.RFC3339, date); err == nil {
			if n := len(list); n > 0 && (at.Before(list[n-1].At) || at.After(now)) { // A false date must not hide a commit.
				at = list[n-1].At
			}
			list = append(list, Snapshot{at.UTC(), func() ([]byte, error) { return s.git(ctx, o, "cat-file", "blob", commit+":"+path) }})
		}
	}
	return list, nil
}

// git runs the installed git in the store's repository and returns its output.
func (s *Store) git(ctx context.Context, o Observer, args ...string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "git", append([]string{"-c", "http.followRedirects=false"}, args...)...) //nolint:gosec // the user's own source, after "--"
	cmd.Env = append(os.Environ(), "GIT_DIR="+filepath.Join(s.Dir, "git"), "GIT_TERMINAL_PROMPT=0",
		"GIT_ALLOW_PROTOCOL=https:http:ssh:file", "GIT_HTTP_USER_AGENT=git/2 "+o.userAgent())
	out, complaint := &boundedBuffer{room: importer.MaxInput}, &boundedBuffer{room: 64 << 10}
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = out, complaint, time.Minute
	if err := cmd.Run(); err != nil {
		line, _, _ := bytes.Cut(complaint.data, []byte("\n"))
		return nil, fmt.Errorf("running git %s: %w: %.300s", args[0], err, line)
	}
	return out.data, nil
}

// boundedBuffer collects at most room bytes.
type boundedBuffer struct {
	data []byte
	room int
}

func (b *boundedBuffer) Write(p []byte) (int, error) {
	if len(b.data)+len(p) > b.room {
		return 0, fmt.Errorf("the output is longer than %d bytes", b.room)
	}
	b.data = append(b.data, p...)
	return len(p), nil
}
