package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// This file keeps a node from signing behind its backup. One whose disk was put back to a snapshot would otherwise
// begin a second history.

// answerTimeout is how long a node that starts waits for the disk of its backup.
const answerTimeout = 15 * time.Second

// ifNeverPutBack stands before each advice to leave a backup with which the node can't be compared.
const ifNeverPutBack = "and you are sure that this server was never put back to an older copy,"

// ErrReadable ends Run for a node that could not read its backup at its start, and can now. It then opens its logs again.
var ErrReadable = errors.New("the backup can be read again, or the settings name another")

// Heads are those of the logs in a backup, by rescue.LogID.
type Heads map[string]rescue.SavedHeads

// Open returns the heads that the node's logs must have before they sign, and marks the folder as in use until Close.
// After an error the node must sign nothing, and Run only waits for the folder.
func (r *Runner) Open(ctx context.Context) (Heads, error) {
	heads, err := r.look(ctx)
	if err != nil {
		r.isHeld.Store(true)
		r.note(wholeFolder, err)
	}
	return heads, err
}

func (r *Runner) look(ctx context.Context) (Heads, error) {
	cfg := r.settings()
	if cfg.Backup.Folder == "" {
		return Heads{}, nil
	}
	if err := r.saver.needSigner(cfg); err != nil {
		return nil, err
	}

	if r.reading == nil { // A share that does not answer may never return, so only one call waits for it.
		signer := nameOf(r.saver.signer.Public())
		answer := make(chan readHeads, 1)
		go func() {
			heads, err := savedHeads(cfg.Backup.Folder, signer)
			answer <- readHeads{heads, err}
		}()
		r.reading = answer
	}

	var read readHeads
	select {
	case read = <-r.reading:
		r.reading = nil
	case <-time.After(answerTimeout):
		read.err = errors.New("its disk does not answer")
	case <-ctx.Done():
		read.err = ctx.Err()
	}
	if read.err != nil {
		return nil, fmt.Errorf("the backup in %s: %w", cfg.Backup.Folder, read.err)
	}
	return read.heads, r.bePresent(ctx, cfg)
}

type readHeads struct {
	heads Heads
	err   error
}

// savedHeads reads those of a folder whose list has that signer. It takes no lock, because each file is replaced whole.
func savedHeads(dir, signer string) (Heads, error) {
	s := &store{dir: dir}
	if err := s.readList(signer); err != nil {
		return nil, err
	}
	logs, err := s.logs()
	if err != nil {
		return nil, err
	}

	heads, err := rescue.ReadSavedHeads(logs)
	if errors.Is(err, fs.ErrNotExist) && s.list.Logs == nil {
		return Heads{}, nil
	}
	return heads, err
}

// bePresent takes the lock of a running node. With a store, its lease decides who writes, and a former writer that
// hangs must not hold up the next.
func (r *Runner) bePresent(ctx context.Context, cfg *config.Config) error {
	err := r.presence.hold(ctx, cfg.Backup.Folder)
	if err == nil || cfg.Store.IsSet() {
		return nil
	}
	return fmt.Errorf("the backup in %s: %w", cfg.Backup.Folder, err)
}

// awaitFolder returns ErrReadable, or nil when ctx ends.
func (r *Runner) awaitFolder(ctx context.Context) error {
	for {
		wake.Wait(ctx, poll, nil)
		if ctx.Err() != nil {
			return nil
		}
		_, err := r.look(ctx)
		if err == nil {
			return ErrReadable
		}
		r.note(wholeFolder, err)
	}
}

// Explain gives an error of rescue.ErrAhead its next step, and returns any other as it is.
func (r *Runner) Explain(err error) error {
	if !errors.Is(err, rescue.ErrAhead) {
		return err
	}
	return refusalToSign(r.Folder(), err)
}

func refusalToSign(dir string, err error) error {
	return office.Refusal.Of(fmt.Errorf("%w. This disk is an older copy, or another node has gone on in its place", err),
		fmt.Sprintf("it must not sign again, and the backup is unchanged. Unless another node serves these logs, go on with: cityproof-node restore %s --dir NEW", dir))
}

// WithLog calls use with a member's log in the backup, if that ends at head.
func (r *Runner) WithLog(ctx context.Context, m config.Member, head checkpoint.Checkpoint, use func(*mirrorstore.Log) error) error {
	dir := r.Folder()
	if dir == "" {
		return errors.New("the node has no backup")
	}

	s, err := lockStore(ctx, dir, lockTimeout)
	if err != nil {
		return err
	}
	defer s.close()
	logs, err := s.logs()
	if err != nil {
		return err
	}
	return rescue.WithSavedLog(ctx, logs, rescue.LogID(m), head, use)
}

// checkNotAhead is the guard for a command, which can't open the logs of a running node, and so goes by what their
// states have signed last. A folder that can't be read tells it nothing.
func checkNotAhead(cfg *config.Config, dir, signer string) error {
	heads, _ := savedHeads(dir, signer) // The states are read later, so they are no older.
	for _, m := range membersOf(cfg) {
		saved := heads[rescue.LogID(m)]
		if !isBehind(cfg, m, saved.Newest()) {
			continue
		}
		vkeys, _ := folder.VKeys(m) // Without keys, the final head still binds.
		if binding := saved.Binding(slices.Concat(vkeys...), m.Root == ""); isBehind(cfg, m, binding) {
			return refusalToSign(dir, rescue.Ahead(rescue.LogID(m), binding))
		}
	}
	return nil
}

// membersOf includes a pilot's towns, if they can be read.
func membersOf(cfg *config.Config) []config.Member {
	if withTowns, err := cfg.WithCities(); err == nil {
		return withTowns.Members
	}
	return cfg.Members
}

func lastSigned(m config.Member) (checkpoint.Checkpoint, error) {
	note, _ := signingkey.ReadLastSigned(m.State) // It may be lost.
	return checkpoint.Unverified(note)
}

// isBehind reports whether a member's state contradicts a head, or ends before it. One that has signed nothing, or
// that is a standby's, says nothing.
func isBehind(cfg *config.Config, m config.Member, head checkpoint.Checkpoint) bool {
	last, err := lastSigned(m)
	if err != nil || head.Size == 0 || isStandby(cfg) {
		return false
	}
	return last.Size < head.Size || last.Size == head.Size && last.Root != head.Root
}

// isStandby reports whether the node's logs are in a store, and another machine writes them.
func isStandby(cfg *config.Config) bool {
	machine, _ := folder.Machine(cfg.Members[0]) // Its start reports that.
	return machine != "" && !folder.WasWriter(cfg.Members[0])
}
