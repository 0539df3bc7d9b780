package admin

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// ErrErasuresFrom says that a path in RestoreOptions.ErasuresFrom can't be used.
var ErrErasuresFrom = errors.New("no erasures can be read")

var errNotLater = errors.New("it holds another log, or less of this one than the backup")

// laterErasures collects what was erased after a backup was made.
type laterErasures struct {
	m      config.Member
	size   uint64 // of the backup
	root   proof.Hash
	logger *slog.Logger
	found  ledger.Erased
}

// eraseAgain deletes from the copy of a backup what the state, the data that were moved aside and
// the named paths know to be erased. Only a named path or the disk of the copy can make it fail,
// because the rest may be as damaged as whatever made the restore necessary.
func (out *Restored) eraseAgain(ctx context.Context, m config.Member, data string, named []string, logger *slog.Logger) (err error) {
	e := &laterErasures{m: m, logger: logger}
	if e.size, e.root, err = headOf(data, logger); err != nil {
		return err
	}
	if e.found, err = ledger.ReadErased(m.State); err != nil {
		out.Troubles = append(out.Troubles, err)
	}
	for _, path := range named {
		if err := e.read(ctx, path); err != nil {
			return fmt.Errorf("%w from %s: %w", ErrErasuresFrom, path, err)
		}
	}
	for _, dir := range movedAside(m, data) {
		if err := e.readData(ctx, dir); err != nil && !errors.Is(err, errNotLater) {
			out.Troubles = append(out.Troubles, fmt.Errorf("reading the erasures in %s: %w", dir, err))
		}
	}
	if len(e.found) == 0 {
		return nil
	}
	db, err := pebbledb.Open(data, pebbledb.Options{Logger: logger})
	if err == nil {
		out.Erased, err = ledger.EraseAgain(ctx, db, e.found)
		err = errors.Join(err, db.Close())
	}
	if errors.As(err, new(syscall.Errno)) && !errors.Is(err, fs.ErrNotExist) { // A missing file is the backup's damage.
		return fmt.Errorf("erasing again: %w", err)
	}
	if err != nil {
		out.Troubles = append(out.Troubles, fmt.Errorf("erasing again: %w", err))
	}
	return nil
}

// movedAside returns the databases beside the data directory that have its name in theirs.
func movedAside(m config.Member, restored string) (dirs []string) {
	parent := filepath.Dir(m.Data)
	entries, _ := os.ReadDir(parent) // The caller warns that erasures may be missed.
	for _, entry := range entries {
		dir := filepath.Join(parent, entry.Name())
		if strings.Contains(entry.Name(), filepath.Base(m.Data)) && isData(dir) && !slices.Contains([]string{restored, m.Mirror}, dir) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

func isData(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "pebble"))
	return err == nil
}

// read takes a data directory, a backup, a receipt, or a folder with receipts.
func (e *laterErasures) read(ctx context.Context, path string) error {
	for _, dir := range []string{path, filepath.Join(path, backupData)} {
		if isData(dir) {
			return e.readData(ctx, dir)
		}
	}
	if e.m.Root != "" { // A receipt can't show that the registry has not ended its key since.
		return errors.New("it holds no data, and a node in an alliance takes notices from the mirrors, not from receipts")
	}
	trust, err := folder.ReadTrust(e.m.Trust)
	if err != nil {
		return err
	}
	notices := 0
	err = filepath.WalkDir(path, func(file string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || file != path && filepath.Ext(file) != ".receipt" {
			return err
		}
		v, err := verifyReceipt(file, trust)
		if err != nil {
			return fmt.Errorf("%s: %w", filepath.Base(file), err)
		}
		if erasure := v.Statement.Erasure(v.Body); erasure != nil {
			e.found[erasure.Body] = v.Index
			notices++
		}
		return nil
	})
	_, lacksCards := os.Stat(filepath.Join(path, cardfile.FolderPrefix+e.m.City))
	if err == nil && notices == 0 && lacksCards != nil {
		err = errors.New("it holds neither data, nor the receipt of an erasure, nor a table's card")
	}
	return err
}

func verifyReceipt(file string, trust *receipt.Trust) (*receipt.Verdict, error) {
	b, err := userfile.ReadText(file, receipt.MaxFile)
	if err != nil {
		return nil, err
	}
	r, err := receipt.Read(textfile.Lines(b))
	if err != nil {
		return nil, err
	}
	return receipt.Verify(r, trust.WithoutPolicy()) // A lone log erases before the notice is final.
}

// readData takes the erasures of a data directory whose log continues the backup's.
func (e *laterErasures) readData(ctx context.Context, dir string) error {
	return withData(dir, e.logger, func(db *pebbledb.DB, log *logstore.Log) error {
		if size, _ := log.Head(); size < e.size {
			return errNotLater
		}
		if root, err := log.Root(ctx, e.size); err != nil {
			return err
		} else if root != e.root {
			return errNotLater
		}
		marked, err := bodystore.New(db).AllErased(ctx)
		maps.Copy(e.found, marked)
		return err
	})
}
