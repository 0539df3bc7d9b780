package durable

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
)

// Replace writes a file atomically: after a crash it has the old content or the new. It uses path+".new" meanwhile.
func Replace(path string, mode fs.FileMode, write func(io.Writer) error) error {
	// In a shared folder, somebody may have put a link there. Opening that would overwrite the file that it points to.
	_ = os.Remove(path + ".new") // If it stays, OpenFile says so.
	f, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	if err = errors.Join(write(f), f.Sync(), f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return SyncDir(filepath.Dir(path))
}

// WriteFile is Replace for content in memory.
func WriteFile(path string, b []byte, mode fs.FileMode) error {
	return Replace(path, mode, func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	})
}

// SyncDir makes the names in a directory durable, if the file system supports that.
func SyncDir(path string) error {
	if runtime.GOOS == "windows" {
		return nil // It refuses to sync a directory.
	}
	d, err := os.Open(path)
	if err != nil {
		return err
	}
	err = d.Sync()
	if errors.Is(err, errors.ErrUnsupported) {
		err = nil
	}
	return errors.Join(err, d.Close())
}
