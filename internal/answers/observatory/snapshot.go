package observatory

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
)

// Snapshot is one version of a source's file.
type Snapshot struct {
	At   time.Time
	Load func() ([]byte, error)
}

// Snapshots returns the versions to read, oldest first. They begin with the one read last, so
// that decisions take effect even if the source is silent. For a source that was never read they
// begin with the version that stood on the day since. If since is zero, that means all files of
// a folder, and the newest commit of a repository.
func (s *Store) Snapshots(ctx context.Context, source Source, o Observer, since, now time.Time) (list []Snapshot, err error) {
	start := s.Position
	if start.IsZero() && !since.IsZero() {
		start = since.Add(24*time.Hour - time.Second)
	}
	switch {
	case strings.HasPrefix(source.From, "git+"):
		list, err = s.commits(ctx, source, o, now)
		start = cmp.Or(start, now)
	case source.IsRemote():
		list = []Snapshot{{now, func() ([]byte, error) { return s.download(ctx, source, o, now) }}}
	default:
		list, err = datedFiles(source.From, now)
	}
	if err != nil {
		return nil, err
	}
	list = slices.DeleteFunc(list, func(v Snapshot) bool { return v.At.After(now) })
	slices.SortStableFunc(list, func(a, b Snapshot) int { return a.At.Compare(b.At) })
	for len(list) > 1 && !list[1].At.After(start) {
		list = list[1:]
	}
	if len(list) == 0 {
		return nil, fmt.Errorf("%s has no dated version of the register's file", source.From)
	}
	return list, nil
}

// IsRemote reports whether From is an address rather than a path.
func (s Source) IsRemote() bool {
	return strings.HasPrefix(s.From, "git+") || strings.Contains(s.From, "://")
}

// datedFiles returns the file at path, or the files in that folder whose names hold a date.
func datedFiles(path string, now time.Time) ([]Snapshot, error) {
	date := regexp.MustCompile(`\d{4}-\d\d-\d\d`)
	snapshot := func(file string, undated time.Time) Snapshot {
		at, _ := time.Parse(time.DateOnly, date.FindString(filepath.Base(file)))
		return Snapshot{cmp.Or(at, undated), func() ([]byte, error) { return readFile(file) }}
	}
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return []Snapshot{snapshot(path, now)}, err
	}
	entries, err := os.ReadDir(path)
	var list []Snapshot
	for _, e := range entries {
		if s := snapshot(filepath.Join(path, e.Name()), time.Time{}); !s.At.IsZero() && !e.IsDir() {
			list = append(list, s)
		}
	}
	return list, err
}

func readFile(name string) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	return readAtMost(f, info.Size(), importer.MaxInput)
}

// readAtMost reads up to room bytes, which is what is left of importer.MaxInput. It refuses a
// larger announced size without reading. A size below 1 is unknown.
func readAtMost(r io.Reader, announced int64, room int) ([]byte, error) {
	const limit = "the limit of %d MiB for one reading; ask the register for fewer rows or columns"
	if announced > importer.MaxInput {
		return nil, fmt.Errorf("it has %d MiB, which is more than "+limit, (announced-1)>>20+1, importer.MaxInput>>20)
	}
	var b bytes.Buffer
	if announced <= int64(room) {
		b.Grow(int(max(announced, 0)) + bytes.MinRead)
		if _, err := b.ReadFrom(io.LimitReader(r, int64(room)+1)); err != nil || b.Len() <= room {
			return b.Bytes(), err
		}
	}
	return nil, fmt.Errorf("it is larger than "+limit, importer.MaxInput>>20)
}
