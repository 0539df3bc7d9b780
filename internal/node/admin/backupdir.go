package admin

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// backupDir is a folder that the command backup wrote up to 0.9.0. It has data/, trust.json and tray/. If that command
// was killed, data/ may be missing, and data.old/ has its place.
//
// The folder is often on another machine, whose owner could plant links in it. So every file is read through root.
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

// at returns the path of a folder for those who only read it, and so may follow links.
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

// isEarlierFile reports whether a name is one of those in a backupDir.
func isEarlierFile(name string) bool {
	return slices.Contains([]string{backupData, backupNew, backupOld, backupTray, "trust.json", "trust.json.new", "LOCK"}, name)
}

// EarlierBackupFiles returns the names of what the command backup has written into a folder up to 0.9.0.
func EarlierBackupFiles(dir string) (names []string) {
	entries, _ := os.ReadDir(dir) // It may be missing.
	for _, e := range entries {
		if isEarlierFile(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names
}

// IsEarlierBackup reports whether a folder has the data that the command backup wrote up to 0.9.0.
func IsEarlierBackup(dir string) bool {
	return isData(filepath.Join(dir, backupData)) || isData(filepath.Join(dir, backupOld))
}

// EarlierBackupHead returns the last signed head in such a folder. It does not verify it.
func EarlierBackupHead(dir string) (head checkpoint.Checkpoint, err error) {
	b, err := openBackupDir(dir)
	if err != nil {
		return head, err
	}
	defer func() { err = errors.Join(err, b.root.Close()) }()

	err = withData(b.at(b.current()), slog.New(slog.DiscardHandler), func(db *pebbledb.DB, _ *logstore.Log) error {
		note, err := ledger.StoredNote(db)
		if err != nil {
			return err
		}
		head, err = checkpoint.Unverified(note)
		return err
	})
	return head, err
}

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
