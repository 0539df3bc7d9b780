package demo

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
)

// run runs cityproof and adds its output to the story. It returns an error unless the exit code is want.
func (d *demo) run(ctx context.Context, want int, args ...string) error {
	d.say("  $ cityproof %s", strings.Join(d.short(args), " "))
	out, err := d.cityproof(ctx, want, args, nil)
	for line := range strings.Lines(out) {
		d.say("%s", strings.TrimRight("    "+line, " \n"))
	}
	return err
}

// quiet runs cityproof, which must succeed.
func (d *demo) quiet(ctx context.Context, args ...string) error {
	_, err := d.cityproof(ctx, 0, args, nil)
	return err
}

// app returns the environment of one command.
func (d *demo) app(out io.Writer) *app.App {
	a := app.Process()
	a.Now, a.Columns = d.now, 76 // 80 with the indentation
	a.In, a.Out, a.Err, a.Terminal = strings.NewReader(""), out, out, false
	a.Getenv = func(name string) string {
		if name == "XDG_CACHE_HOME" || name == "XDG_STATE_HOME" { // The user's own folders would keep the index and heads of every demo.
			return filepath.Join(d.opts.Dir, "cache")
		}
		return os.Getenv(name)
	}
	return a
}

// publish runs a command with which a member's officer publishes. It is not repeated once it has left
// a receipt: its record is in the log then, and what it could not tell is about other logs.
func (d *demo) publish(ctx context.Context, m *member, args []string) error {
	before, err := receiptsIn(m.declarations())
	if err != nil {
		return err
	}
	_, err = d.cityproof(ctx, 0, slices.Concat(args, d.asOfficer(m)), func() bool {
		now, _ := receiptsIn(m.declarations())
		pending, _ := filepath.Glob(filepath.Join(m.declarations(), "*.pending"))
		return len(now) > len(before) && len(pending) == 0
	})
	return err
}

// tries is how often a command may answer "could not tell". On a busy machine, nodes miss its deadlines.
const tries = 10

// cityproof runs a command and returns its output, which an error also quotes. While the command
// can't tell, it is run again, unless isDone says that it has done its work. isDone may be nil, and
// publish is then run only once, because a second run could repeat its records.
func (d *demo) cityproof(ctx context.Context, want int, args []string, isDone func() bool) (string, error) {
	for try := 1; ; try++ {
		var out strings.Builder
		got := cli.Main(ctx, d.app(&out), args)
		if got == want || got == app.ExitUnknown && isDone != nil && isDone() {
			return out.String(), nil
		}
		isLast := try == tries || args[0] == "publish" && isDone == nil
		if got != app.ExitUnknown || isLast || pause(ctx, time.Duration(try)*time.Second) != nil {
			return out.String(), fmt.Errorf("cityproof %s: exit code %d, want %d\n%s", args[0], got, want, &out)
		}
		d.say("  cityproof %s could not tell, and is run again:\n%s", args[0], &out)
		if i := slices.Index(args, "--out"); i >= 0 { // A command replaces no file, not even its own incomplete one.
			_ = os.Remove(args[i+1]) //nolint:gosec // in the demo's own folder
		}
	}
}

// short leaves the demo's own folder out of file names.
func (d *demo) short(args []string) []string {
	out := slices.Clone(args)
	for i := range out {
		out[i] = strings.TrimPrefix(out[i], d.opts.Dir+string(filepath.Separator))
	}
	return out
}
