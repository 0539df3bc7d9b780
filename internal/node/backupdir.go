package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/ledger/durable"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// backupDir is a folder with a backup in data/ and its trust.json. A new backup is written to data.new/. While it
// replaces the old one, data/ is briefly missing and the old one is data.old/.
type backupDir struct{ path string }

func (b *backupDir) at(name string) string { return filepath.Join(b.path, name) }
func (b *backupDir) next() string          { return b.at("data.new") }

// current is the newest whole backup.
func (b *backupDir) current() string {
	if _, err := os.Stat(b.at("data")); errors.Is(err, fs.ErrNotExist) && b.hasOld() {
		return b.at("data.old")
	}
	return b.at("data")
}

func (b *backupDir) hasOld() bool {
	_, err := os.Stat(b.at("data.old"))
	return err == nil
}

// lock creates the folder if needed, and keeps other backups out of it. Otherwise one would clear away the copy that another is
// about to commit. It refuses a folder with other files.
func (b *backupDir) lock() (io.Closer, error) {
	entries, err := os.ReadDir(b.path)
	if errors.Is(err, fs.ErrNotExist) {
		err = os.Mkdir(b.path, 0o700)
	}
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		switch e.Name() {
		case "LOCK", "data", "data.new", "data.old", "trust.json", "trust.json.new":
		default:
			return nil, fmt.Errorf("%s holds %s, which is no part of a backup: choose a folder of its own", b.path, e.Name())
		}
	}
	lock, err := os.OpenFile(b.at("LOCK"), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	if locked, err := durable.TryLock(lock); !locked {
		return nil, errors.Join(cmp.Or(err, fmt.Errorf("another backup is writing to %s", b.path)), lock.Close())
	}
	return lock, nil
}

// tidy cleans up after a killed backup.
func (b *backupDir) tidy() error {
	if b.current() == b.at("data.old") {
		if err := os.Rename(b.at("data.old"), b.at("data")); err != nil {
			return err
		}
	}
	return errors.Join(os.RemoveAll(b.next()), os.RemoveAll(b.at("data.old")))
}

// checkSameLog refuses to overwrite the backup of another log, or of a longer one.
func (b *backupDir) checkSameLog(ctx context.Context, source string, logger *slog.Logger) error {
	if _, err := os.Stat(b.at("data")); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	size, root, err := headOf(b.at("data"), logger)
	if err != nil {
		return fmt.Errorf("the earlier backup in %s can't be opened; choose another folder, or move it away: %w", b.path, err)
	}
	return withLog(source, logger, func(log *logstore.Log) error {
		if now, _ := log.Head(); now < size {
			return fmt.Errorf("the backup in %s has %d entries, this log has only %d: it may be what you need to restore; choose another folder", b.path, size, now)
		}
		var now proof.Hash
		if now, err = log.Root(ctx, size); err != nil {
			return err
		}
		if now != root {
			return fmt.Errorf("%s holds the backup of another log: choose another folder", b.path)
		}
		return nil
	})
}

// copy copies the files of source into data.new/. It links a file if the earlier backup has one with the same name,
// size and time. The time matters because a restored log may reuse file numbers.
func (b *backupDir) copy(ctx context.Context, source string, progress func(done, total uint64)) (copied, kept int64, err error) {
	folders, files, total, err := contentsOf(source)
	if err != nil {
		return 0, 0, err
	}
	for _, folder := range folders { // an empty one too: a log without entries has one
		if err := os.Mkdir(filepath.Join(b.next(), folder), 0o700); err != nil {
			return 0, 0, err
		}
	}
	for _, f := range files {
		if err := ctx.Err(); err != nil {
			return copied, kept, errors.Join(err, os.RemoveAll(b.next()))
		}
		linked, err := b.bring(source, f)
		if err != nil { // The disk may be full, so free the space again.
			return copied, kept, errors.Join(fmt.Errorf("copying %s: %w", f.path, err), os.RemoveAll(b.next()))
		}
		if linked {
			kept += f.info.Size()
		} else {
			copied += f.info.Size()
		}
		if progress != nil {
			progress(uint64(copied+kept), uint64(total)) //nolint:gosec // sizes are not negative
		}
	}
	return copied, kept, syncFolders(b.next())
}

// file is one to be brought.
type file struct {
	path string // below the data directory
	info fs.FileInfo
}

// contentsOf lists the folders and files below dir, parents first, and their total size in bytes.
func contentsOf(dir string) (folders []string, files []file, total int64, err error) {
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(dir, path)
		if err != nil {
			return err
		}
		if d.IsDir() {
			folders = append(folders, rel)
			return nil
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		if !info.Mode().IsRegular() {
			return fmt.Errorf("%s is no regular file", path)
		}
		files, total = append(files, file{rel, info}), total+info.Size()
		return nil
	})
	return folders, files, total, err
}

// bring links or copies one file.
func (b *backupDir) bring(source string, f file) (linked bool, err error) {
	target := filepath.Join(b.next(), f.path)
	old := filepath.Join(b.at("data"), f.path)
	if info, err := os.Lstat(old); err == nil && immutable(f.path) && info.Mode().IsRegular() &&
		info.Size() == f.info.Size() && info.ModTime().Equal(f.info.ModTime()) {
		if os.Link(old, target) == nil {
			return true, nil
		} // no links on this file system: copied again
	}
	if err := copyFile(filepath.Join(source, f.path), target); err != nil {
		return false, err
	}
	return false, os.Chtimes(target, f.info.ModTime(), f.info.ModTime())
}

// immutable reports whether a file is never rewritten. The last entry file grows, but its size and time show that.
func immutable(path string) bool {
	return strings.HasSuffix(path, ".sst") || strings.HasSuffix(path, ".bundles")
}

// mendEntries writes the earlier backup's entry files over the beginnings of the new ones. Entries never change, so that undoes what
// the node's disk has done to them since. A lone log could not go on from the earlier backup alone.
func (b *backupDir) mendEntries() error {
	names, err := fs.Glob(os.DirFS(b.at("data")), "entries/*.bundles")
	for _, name := range names {
		err = errors.Join(err, overlay(filepath.Join(b.at("data"), name), filepath.Join(b.next(), name)))
	}
	return err
}

// overlay writes one file over the beginning of another, unless they are the same file.
func overlay(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // only read
	a, errFrom := in.Stat()
	b, errTo := os.Stat(to)
	if err := errors.Join(errFrom, errTo); err != nil || os.SameFile(a, b) {
		return err
	}
	out, err := os.OpenFile(to, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Sync(), out.Close())
}

// commit puts data.new/ in the place of data/, and then copies the trust file.
func (b *backupDir) commit(trust string) error {
	if err := os.Rename(b.at("data"), b.at("data.old")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.Rename(b.next(), b.at("data")); err != nil {
		return err // data.old is now the only backup.
	}
	if err := durable.SyncDir(b.path); err != nil {
		return err
	}
	return errors.Join(os.RemoveAll(b.at("data.old")), b.copyTrust(trust), durable.SyncDir(b.path))
}

// copyTrust keeps the earlier trust.json if the node's can't be parsed.
func (b *backupDir) copyTrust(path string) error {
	if path == "" { // The registry has none.
		return nil
	}
	if _, err := readTrust(path); err != nil {
		return fmt.Errorf("the data are saved, but trust.json is not: %w", err)
	}
	_ = os.Remove(b.at("trust.json.new")) // of a killed backup
	if err := copyFile(path, b.at("trust.json.new")); err != nil {
		return err
	}
	return os.Rename(b.at("trust.json.new"), b.at("trust.json"))
}

// syncFolders makes the names in a folder and in all below it durable.
func syncFolders(root string) error {
	return filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() {
			return err
		}
		return durable.SyncDir(path)
	})
}
