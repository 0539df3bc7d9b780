package workspace

import (
	"archive/zip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"syscall"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/register/card"
)

// Pack adds the folder's files to an archive, below a path, and returns their names there. It leaves out links,
// which could lead to another's files, and names that would stop a restore. It returns those too.
func (f Folder) Pack(archive *zip.Writer, below string) (names, links []string, _ error) {
	root, err := os.OpenRoot(string(f))
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = root.Close() }() // only read
	return PackRoot(archive, root, below)
}

// PackRoot is Pack for a folder that is open.
func PackRoot(archive *zip.Writer, root *os.Root, below string) (names, links []string, _ error) {
	err := fs.WalkDir(root.FS(), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && (d.Type()&fs.ModeSymlink != 0 || !canBeUnpacked(name)) {
			links = append(links, path.Join(below, name))
			if d.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		if err == nil && d.Type().IsRegular() {
			if err = packFile(archive, root, name, path.Join(below, name)); err == nil {
				names = append(names, path.Join(below, name))
			}
		}
		if errors.Is(err, fs.ErrNotExist) { // It was the new copy of a file that has just been replaced.
			return nil
		}
		return err
	})
	return names, links, err
}

// canBeUnpacked reports whether a name is text, and leaves room for a folder before it and for ".new".
func canBeUnpacked(name string) bool {
	return fs.ValidPath(name) && len(name) <= 2048 && len(path.Base(name)) <= 251
}

func packFile(archive *zip.Writer, root *os.Root, name, as string) error {
	file, err := root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0) // A pipe may have taken its place.
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // only read
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if !info.Mode().IsRegular() {
		return fs.ErrNotExist
	}
	header := &zip.FileHeader{Name: as, Method: zip.Deflate, Modified: info.ModTime()}
	header.SetMode(info.Mode())
	w, err := archive.CreateHeader(header)
	if err != nil {
		return err
	}

	if cardfile.IsCard(name) { // A copy that is unpacked may be outdated, and must not refill a tray as vouched.
		content, err := io.ReadAll(io.LimitReader(file, int64(card.MaxStored)))
		if err != nil {
			return err
		}
		if _, err := w.Write(card.AsRestored(content)); err != nil {
			return err
		}
	}
	_, err = io.Copy(w, file)
	return err
}
