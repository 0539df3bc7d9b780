package workspace

import (
	"archive/zip"
	"cmp"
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
	return PackRoot(archive, root, below, whole{})
}

// Sieve decides what becomes of files that are damaged, or can't be read. It gets their names in the folder.
type Sieve interface {
	// Read returns the content to pack.
	Read(name string, file io.ReadSeeker) (io.Reader, error)
	// Reject takes the fault of a file or a folder. If it returns nil, the packing goes on without that.
	Reject(name string, cause error) error
}

// whole is the Sieve that takes all or nothing.
type whole struct{}

func (whole) Read(_ string, file io.ReadSeeker) (io.Reader, error) { return file, nil }
func (whole) Reject(_ string, cause error) error                   { return cause }

// PackRoot is Pack for a folder that is open.
func PackRoot(archive *zip.Writer, root *os.Root, below string, sieve Sieve) (names, links []string, _ error) {
	reject := func(name string, cause error) error {
		if errors.Is(cause, fs.ErrNotExist) { // It was the new copy of a file that has just been replaced.
			return nil
		}
		return sieve.Reject(name, cause)
	}

	err := fs.WalkDir(root.FS(), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return reject(name, err)
		}
		if d.Type()&fs.ModeSymlink != 0 || !canBeUnpacked(name) {
			links = append(links, path.Join(below, name))
			if d.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		if !d.Type().IsRegular() {
			return nil
		}

		file, info, err := openRegular(root, name)
		if err != nil {
			return reject(name, err)
		}
		defer func() { _ = file.Close() }() // only read
		content, err := sieve.Read(name, file)
		if err != nil {
			return reject(name, err)
		}

		names = append(names, path.Join(below, name))
		return packFile(archive, content, info, name, path.Join(below, name))
	})
	return names, links, err
}

// canBeUnpacked reports whether a name is text, and leaves room for a folder before it and for ".new".
func canBeUnpacked(name string) bool {
	return fs.ValidPath(name) && len(name) <= 2048 && len(path.Base(name)) <= 251
}

func openRegular(root *os.Root, name string) (*os.File, fs.FileInfo, error) {
	file, err := root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0) // A pipe may have taken its place.
	if err != nil {
		return nil, nil, err
	}
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() {
		_ = file.Close() // not read
		return nil, nil, cmp.Or(err, fs.ErrNotExist)
	}
	return file, info, nil
}

func packFile(archive *zip.Writer, file io.Reader, info fs.FileInfo, name, as string) error {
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
