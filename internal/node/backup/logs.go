package backup

import (
	"context"
	"errors"
	"os"
	"runtime/debug"

	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office/intact"
)

// Logs are those of a running node.
type Logs interface {
	// Growth must be cheap, because each round calls it.
	Growth() Growth
	// Snapshot is rescue.Saving.Logs.
	Snapshot(ctx context.Context, saved []string) ([]rescue.Log, error)
	// IsWriter is false once another machine may have taken the logs over.
	IsWriter() bool
}

// Growth changes whenever a node's logs have news for the backup. It has sums over all of them.
type Growth struct {
	Logs, Lost              int
	Signed, Final, Erasures uint64
}

// saveLogs runs rescue.Save if the backup lacks anything of the logs.
func (s *saver) saveLogs(ctx context.Context, logs Logs) error {
	dir, err := s.store.logs()
	if err != nil {
		return err
	}
	next := s.store.list
	now := s.now().UTC()
	growth := logs.Growth()

	if s.hasAll(dir, growth) {
		if s.logs.HasLost || now.Sub(next.Logs.Made).Abs() < refreshList {
			return nil
		}
		if stampTree(dir) == s.logsStamp { // Otherwise somebody has changed the backup, or swapped its disk.
			next.Logs = new(*next.Logs)
			next.Logs.Made = now
			return s.store.commit(next, s.signer)
		}
	}

	s.logs = nil
	defer debug.FreeOSMemory() // The store is of no use until the next run.
	run := rescue.Saving{Logs: logs.Snapshot, Made: now}
	if hostsTowns(s.cfg) {
		first, err := folder.ReadRoot(s.cfg.Members[0].Root)
		if err != nil {
			return err
		}
		run.Pilot = first.ID.String()
	}
	result, err := rescue.Save(ctx, run, dir)
	if err != nil {
		return err
	}

	next.Logs = new(*result)
	if before := s.store.list.Logs; result.HasLost && before != nil { // A restore must declare the loss from then on.
		next.Logs.Made = before.Made
	}
	if err := s.store.commit(next, s.signer); err != nil {
		return err
	}
	s.logs = result
	s.logsGrowth = growth
	s.logsStamp = stampTree(dir)
	return nil
}

// stampTree changes whenever a file below a folder does, or can no longer be listed.
func stampTree(dir string) string {
	all, unlisted := files{}, intact.DamageError{}
	all.addTree(".", dir, unlisted)
	return all.stamp() + unlisted.Error()
}

func (s *saver) hasAll(dir string, growth Growth) bool {
	listed := s.store.list.Logs
	if s.logs == nil || listed == nil || listed.Heads != s.logs.Heads || !rescue.IsThere(dir) {
		return false
	}

	age := s.now().Sub(s.logs.Made).Abs()
	isDue := age >= refreshLogs || s.logs.HasCopies && age >= refreshCopies
	return !isDue && growth == s.logsGrowth
}

// dropEarlier deletes the files of a backup of a release up to 0.9.0, once this one has all that a restore needs.
func (s *saver) dropEarlier() error {
	next := s.store.list
	keys := next.newest(partKeys)
	isWhole := s.logs != nil && !s.logs.HasLost && s.isUsable(keys) && keys.Lacks == nil
	if !next.ReplacesEarlier || !isWhole {
		return nil
	}

	var err error
	for _, name := range admin.EarlierBackupFiles(s.store.dir) {
		err = errors.Join(err, os.RemoveAll(s.store.path(name)))
	}
	if err != nil {
		return err
	}
	next.ReplacesEarlier = false
	return s.store.commit(next, s.signer)
}
