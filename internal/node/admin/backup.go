package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// ErrUnsigned says that a backup has entries that the log has never signed.
var ErrUnsigned = errors.New("the backup has entries that this log has never signed")

// Restored says what a restore found.
type Restored struct {
	Size   uint64 // of the restored log
	Signed uint64 // of the last signed checkpoint
	// MayLackErasures says that the backup is older than that checkpoint, or that the state is lost.
	MayLackErasures bool
	// IsUnverified says that neither that checkpoint nor the keys in the trust file vouch for its entries.
	IsUnverified bool
	// Erased counts the backup's bodies that were left out, because they have been erased since.
	Erased int
	// Troubles say why later erasures could not be read or applied, and what is damaged of the saved tray.
	Troubles []error
}

// RestoreOptions are the operator's choices for a restore.
type RestoreOptions struct {
	// TakeUnsigned accepts a backup that is longer than the last signed checkpoint.
	TakeUnsigned bool
	// ErasuresFrom names data directories, backups, receipts or folders of receipts.
	ErasuresFrom []string
	// InStore says that the log is in a store, which alone decides what its machines erase.
	InStore bool
	// Beside is the data directory whose namesakes may hold later erasures. Default: the member's.
	Beside string
}

// Restore copies a folder that the command backup wrote up to 0.9.0 into the member's data directory, which must be absent or empty, and
// checks that it opens. If the backup is older than the last signed checkpoint, the log starts
// read-only. If it is longer, the node would sign the further entries unchecked, so Restore returns
// ErrUnsigned unless TakeUnsigned is set. What is known to be erased since is left out. The result
// is set whenever the data are in place, even with an error.
func Restore(ctx context.Context, m config.Member, dir string, opts RestoreOptions, logger *slog.Logger) (_ *Restored, err error) {
	state, err := signingkey.OpenState(m.State) // so that no node runs meanwhile
	if err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	defer func() { err = errors.Join(err, state.Close()) }()
	if entries, rerr := userfile.ReadOwnDir(m.Data); rerr == nil && len(entries) > 0 {
		return nil, fmt.Errorf("restoring: %s is not empty: move it away first; what it holds may be newer than the backup", m.Data)
	}
	b, err := openBackupDir(dir)
	if err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	defer func() { err = errors.Join(err, b.root.Close()) }()
	// A backup on a read-only disk may have none.
	if lock, lerr := b.root.Open("LOCK"); lerr == nil {
		defer func() { _ = durable.CloseLocked(lock) }() // only read
		if free, lerr := durable.TryLock(lock); !free && lerr == nil {
			return nil, fmt.Errorf("restoring: a backup is writing to %s: wait for it, and stop its timer", dir)
		}
	}
	tmp := m.Data + ".restoring"
	if err = os.RemoveAll(tmp); err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(tmp)) }() // It may hold erased texts.
	if err = b.copyOut(tmp); err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	out, err := compareSigned(ctx, tmp, state.Last(), logger)
	if err == nil && state.Last() != nil && out.Size > out.Signed && !opts.TakeUnsigned {
		err = fmt.Errorf("%w: it has size %d, and size %d is signed", ErrUnsigned, out.Size, out.Signed)
	}
	if err == nil && (state.Last() == nil || out.Size < out.Signed) {
		err = out.checkOwnHead(ctx, m, tmp, logger)
	}
	if err == nil {
		out.MayLackErasures = state.Last() == nil || out.Size < out.Signed
		if !opts.InStore && (out.MayLackErasures || opts.ErasuresFrom != nil) {
			usual := m
			usual.Data = cmp.Or(opts.Beside, m.Data)
			err = out.eraseAgain(ctx, usual, tmp, opts.ErasuresFrom, logger)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	troubles, err := RestoreTray(m, dir) // It comes first, because nothing is restored twice over data.
	if err != nil {
		return nil, fmt.Errorf("restoring the tray: %w", err)
	}
	unread, err := RefillTray(m, opts.ErasuresFrom)
	if err != nil {
		return nil, fmt.Errorf("restoring the tray: %w", err)
	}
	out.Troubles = slices.Concat(out.Troubles, troubles, unread)
	if err := removeEmpty(m.Data); err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	if err := os.Rename(tmp, m.Data); err != nil {
		return nil, fmt.Errorf("restoring: %w", err)
	}
	// It stays, because it may be all that is left.
	if err := checkCopy(ctx, m.Data, logger); err != nil {
		return out, fmt.Errorf("restored, but %w: run cityproof-node fsck --deep, and prefer another backup", err)
	}
	return out, nil
}

// compareSigned returns the sizes of a copy and of the last signed note, which may be nil. If the
// copy reaches that size, it must have the note's root there.
func compareSigned(ctx context.Context, data string, note []byte, logger *slog.Logger) (_ *Restored, err error) {
	var signed checkpoint.Checkpoint
	if note != nil {
		if signed, err = checkpoint.Unverified(note); err != nil {
			return nil, err
		}
	}
	out, root := &Restored{Signed: signed.Size}, signed.Root
	err = withLog(data, logger, func(log *logstore.Log) (err error) {
		out.Size, _ = log.Head()
		if signed.Size > 0 && out.Size >= signed.Size {
			root, err = log.Root(ctx, signed.Size)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("the backup can't be opened: %w", err)
	}
	if root != signed.Root {
		return nil, fmt.Errorf("the backup has other entries than this log has signed at size %d: use another backup", signed.Size)
	}
	return out, nil
}

// checkOwnHead verifies a copy by the head that it holds, where the node's last one can't vouch for it.
// Keys that have been replaced since are not in the trust file, so their head only sets IsUnverified.
func (out *Restored) checkOwnHead(ctx context.Context, m config.Member, data string, logger *slog.Logger) error {
	var note []byte
	err := withData(data, logger, func(db *pebbledb.DB, _ *logstore.Log) (err error) {
		note, err = ledger.StoredNote(db)
		return err
	})
	if err != nil {
		return err
	}
	trust, err := folder.ReadTrust(m.Trust)
	if err == nil && note != nil {
		_, err = checkpoint.Verify(note, trust.Log, nil)
		_, hasOtherKeys := errors.AsType[*checkpoint.MissingSignatureError](err)
		if err != nil && !hasOtherKeys && !errors.Is(err, checkpoint.ErrOrigin) {
			return fmt.Errorf("the backup's head has a false signature, so use another backup: %w", err)
		}
	}
	out.IsUnverified = out.Size > 0 && (err != nil || note == nil)

	_, err = compareSigned(ctx, data, note, logger)
	return err
}

// removeEmpty removes a folder that holds nothing but stray files.
func removeEmpty(dir string) error {
	entries, _ := os.ReadDir(dir) // It may be missing.
	for _, e := range entries {
		if e.Type().IsRegular() && userfile.IsStray(e.Name()) {
			_ = os.Remove(filepath.Join(dir, e.Name())) // If it stays, the next step says so.
		}
	}
	if err := os.Remove(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// headOf opens a data directory and rebuilds the right edge of its log.
func headOf(data string, logger *slog.Logger) (size uint64, root proof.Hash, err error) {
	err = withLog(data, logger, func(log *logstore.Log) error {
		size, root = log.Head()
		return nil
	})
	return size, root, err
}

// withLog calls f with the log of a data directory that nobody else has open.
func withLog(data string, logger *slog.Logger, f func(*logstore.Log) error) error {
	return withData(data, logger, func(_ *pebbledb.DB, log *logstore.Log) error { return f(log) })
}

// withData is withLog with the log's database.
func withData(data string, logger *slog.Logger, f func(*pebbledb.DB, *logstore.Log) error) (err error) {
	db, err := pebbledb.Open(data, pebbledb.Options{ReadOnly: true, NoLock: true, Logger: logger})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	log, err := logstore.Open(db, logstore.Options{Logger: logger})
	if err != nil {
		return err
	}
	defer log.Close()
	return f(db, log)
}
