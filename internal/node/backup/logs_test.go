package backup

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/rescue"
)

// idleLogs are those of a node that has none open.
type idleLogs struct {
	growth    Growth
	err       error
	snapshots int
}

func (l *idleLogs) Growth() Growth { return l.growth }
func (*idleLogs) IsWriter() bool   { return true }

func (l *idleLogs) Snapshot(context.Context, []string) ([]rescue.Log, error) {
	l.snapshots++
	return nil, l.err
}

func TestLogsAreReadAgainOnlyForAReason(t *testing.T) {
	s := newSite(t)
	saver, dir := &s.runner.saver, filepath.Join(s.folder, partLogs)
	wait := func(d time.Duration) { s.now = s.now.Add(d) }
	must(t, saver.begin(t.Context(), s.config(), 0))
	defer saver.store.close()

	for _, c := range []struct {
		name   string
		change func()
		want   bool
	}{
		{"a quiet hour", func() { wait(time.Hour) }, false},
		{"a quiet night", func() { wait(refreshLogs) }, true},
		{"a log has grown", func() { s.logs.growth.Signed++ }, true},
		{"a head has become final", func() { s.logs.growth.Final++ }, true},
		{"a text was dropped", func() { s.logs.growth.Erasures++ }, true},
		{"a town has just left", func() { saver.logs.HasCopies = true }, false},
		{"it may have erased a text", func() { saver.logs.HasCopies = true; wait(refreshCopies) }, true},
		{"the backup has lost its heads", func() { must(t, os.Remove(filepath.Join(dir, "heads"))) }, true},
		{"a file has appeared in the store", func() { write(t, filepath.Join(dir, "logs", "pebble", "table"), ""); wait(refreshList) }, true},
		{"the disk has another backup", func() { saver.store.list.Logs.Heads = "other" }, true},
	} {
		must(t, saver.saveLogs(t.Context(), &s.logs))
		before := s.logs.snapshots
		c.change()

		must(t, saver.saveLogs(t.Context(), &s.logs))
		hasRun := s.logs.snapshots > before
		if listed := saver.store.list.Logs.Made; hasRun != c.want || !listed.Equal(s.now) {
			t.Errorf("%s: the logs were read: %v, want %v; they are listed as of %v", c.name, hasRun, c.want, listed)
		}
	}
}
