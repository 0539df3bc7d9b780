package admin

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

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// backupDir is a folder with a backup in data/, its trust.json and tray/. A new backup is written to
// data.new/. While it replaces the old one, data/ is briefly missing and the old one is data.old/.
//
// The folder is often on another machine, whose owner could plant links in it. So every file is
// read and written through root, or else a link could copy the node's keys into the backup, or
// overwrite its state.
type backupDir struct {
	path string
	root *os.Root
}

// Folders of a backup.
const (
	backupData = "data"
	backupNew  = "data.new"
	backupOld  = "data.old"
)

func openBackupDir(path string) (*backupDir, error) {
	root, err := os.OpenRoot(path)
	return &backupDir{path, root}, err
}

// at returns the path of a folder for headOf and checkCopy. They may follow links, but write
// nothing.
func (b *backupDir) at(name string) string { return filepath.Join(b.path, name) }

func (b *backupDir) lacks(name string) bool {
	_, err := b.root.Lstat(name)
	return errors.Is(err, fs.ErrNotExist)
}

// current names the newest whole backup.
func (b *backupDir) current() string {
	if b.lacks(backupData) && !b.lacks(backupOld) {
		return backupOld
	}
	return backupData
}

// lock keeps other backups out of the folder. Otherwise one would clear away the copy that another
// is about to commit. It refuses a folder with other files.
func (b *backupDir) lock() (*os.File, error) {
	entries, err := userfile.ReadOwnDir(b.path)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		switch e.Name() {
		case "LOCK", backupData, backupNew, backupOld, backupTray, "trust.json", "trust.json.new":
		default:
			return nil, fmt.Errorf("%s holds %s, which is no part of a backup: choose a folder of its own", b.path, e.Name())
		}
	}
	lock, err := b.root.OpenFile("LOCK", os.O_RDWR|os.O_CREATE, 0o600)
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
	if b.current() == backupOld {
		if err := b.root.Rename(backupOld, backupData); err != nil {
			return err
		}
	}
	return errors.Join(b.root.RemoveAll(backupNew), b.root.RemoveAll(backupOld))
}

// checkPlain refuses links, pipes and devices. Opening a pipe would block while the backup holds up
// the node's erasures.
func (b *backupDir) checkPlain() error {
	return userfile.WalkOwn(b.root.FS(), func(path string, d fs.DirEntry) error {
		if !d.IsDir() && !d.Type().IsRegular() {
			return fmt.Errorf("%s is no regular file, so somebody else has changed this backup", b.at(path))
		}
		return nil
	})
}

// checkSameLog refuses to overwrite the backup of another log, or of a longer one.
func (b *backupDir) checkSameLog(ctx context.Context, source string, logger *slog.Logger) error {
	if b.lacks(backupData) {
		return nil
	}
	size, root, err := headOf(b.at(backupData), logger)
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

// copy copies the files of source into data.new/. It links a file if the earlier backup has one
// with the same name, size and time. The time matters because a restored log may reuse file
// numbers.
func (b *backupDir) copy(ctx context.Context, source string, progress func(done, total uint64)) (copied, kept int64, err error) {
	folders, files, total, err := contentsOf(source)
	if err != nil {
		return 0, 0, err
	}
	for _, folder := range folders { // an empty one too: a log without entries has one
		if err := b.root.Mkdir(filepath.Join(backupNew, folder), 0o700); err != nil {
			return 0, 0, err
		}
	}
	for _, f := range files {
		if err := ctx.Err(); err != nil {
			return copied, kept, errors.Join(err, b.root.RemoveAll(backupNew))
		}
		linked, err := b.bring(source, f)
		if err != nil { // The disk may be full, so free the space again.
			return copied, kept, errors.Join(fmt.Errorf("copying %s: %w", f.path, err), b.root.RemoveAll(backupNew))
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
	for _, folder := range folders {
		err = errors.Join(err, b.sync(filepath.Join(backupNew, folder)))
	}
	return copied, kept, err
}

// file is one to be brought.
type file struct {
	path string // below the data directory
	info fs.FileInfo
}

// contentsOf lists the folders and files below dir, parents first, and their total size in bytes.
func contentsOf(dir string) (folders []string, files []file, total int64, err error) {
	err = userfile.WalkOwn(os.DirFS(dir), func(rel string, d fs.DirEntry) error {
		if d.IsDir() {
			folders = append(folders, rel)
			return nil
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		if !info.Mode().IsRegular() {
			return fmt.Errorf("%s is no regular file", filepath.Join(dir, rel))
		}
		files = append(files, file{rel, info})
		total = total + info.Size()
		return nil
	})
	return folders, files, total, err
}

// bring links or copies one file.
func (b *backupDir) bring(source string, f file) (linked bool, err error) {
	target := filepath.Join(backupNew, f.path)
	old := filepath.Join(backupData, f.path)
	if info, err := b.root.Lstat(old); err == nil && immutable(f.path) && info.Mode().IsRegular() &&
		info.Size() == f.info.Size() && info.ModTime().Equal(f.info.ModTime()) {
		if b.root.Link(old, target) == nil {
			return true, nil
		} // no links on this file system: copied again
	}
	if err := copyFile(os.DirFS(source), f.path, b.root, target); err != nil {
		return false, err
	}
	return false, b.root.Chtimes(target, f.info.ModTime(), f.info.ModTime())
}

// immutable reports whether a file is never rewritten. The last entry file grows, but its size and
// time show that.
func immutable(path string) bool {
	return strings.HasSuffix(path, ".sst") || strings.HasSuffix(path, ".bundles")
}

// mendEntries writes the earlier backup's entry files over the beginnings of the new ones. Entries
// never change, so that undoes what the node's disk has done to them since. A lone log could not go
// on from the earlier backup alone.
func (b *backupDir) mendEntries() error {
	names, err := fs.Glob(b.root.FS(), backupData+"/entries/*.bundles")
	for _, name := range names {
		if userfile.IsStray(filepath.Base(name)) {
			continue
		}
		err = errors.Join(err, b.overlay(name, filepath.Join(backupNew, "entries", filepath.Base(name))))
	}
	return err
}

// overlay writes one file over the beginning of another, unless they are the same file.
func (b *backupDir) overlay(from, to string) error {
	in, err := b.root.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // only read
	old, errFrom := in.Stat()
	next, errTo := b.root.Stat(to)
	if err := errors.Join(errFrom, errTo); err != nil || os.SameFile(old, next) {
		return err
	}
	out, err := b.root.OpenFile(to, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Sync(), out.Close())
}

// commit puts data.new/ in the place of data/, and then copies the trust file.
func (b *backupDir) commit(trust string) error {
	if err := b.root.Rename(backupData, backupOld); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := b.root.Rename(backupNew, backupData); err != nil {
		return err // data.old is now the only backup.
	}
	if err := b.sync("."); err != nil {
		return err
	}
	return errors.Join(b.root.RemoveAll(backupOld), b.copyTrust(trust), b.sync("."))
}

// copyTrust keeps the earlier trust.json if the node's can't be parsed.
func (b *backupDir) copyTrust(path string) error {
	if path == "" { // The registry has none.
		return nil
	}
	if _, err := folder.ReadTrust(path); err != nil {
		return fmt.Errorf("the data are saved, but trust.json is not: %w", err)
	}
	_ = b.root.Remove("trust.json.new") // of a killed backup
	if err := copyFile(os.DirFS(filepath.Dir(path)), filepath.Base(path), b.root, "trust.json.new"); err != nil {
		return err
	}
	return b.root.Rename("trust.json.new", "trust.json")
}

// sync makes the names in a folder durable.
func (b *backupDir) sync(folder string) error { return durable.SyncDir(b.at(folder)) }

// copyOut copies the newest whole backup into a new folder.
func (b *backupDir) copyOut(to string) error {
	from, err := fs.Sub(b.root.FS(), b.current())
	if err == nil {
		err = os.MkdirAll(to, 0o700)
	}
	if err != nil {
		return err
	}
	target, err := os.OpenRoot(to)
	if err != nil {
		return err
	}
	return errors.Join(userfile.WalkOwn(from, func(path string, d fs.DirEntry) error {
		switch {
		case d.IsDir():
			return target.MkdirAll(path, 0o700)
		case !d.Type().IsRegular():
			return fmt.Errorf("%s is no regular file", path)
		}
		return copyFile(from, path, target, path)
	}), target.Close())
}

// copyFile copies a file to a name that must not exist.
func copyFile(from fs.FS, name string, to *os.Root, target string) error {
	in, err := from.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // only read
	out, err := to.OpenFile(target, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Sync(), out.Close())
}
