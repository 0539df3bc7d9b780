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
	if err := replace(path, mode, write); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(path))
}

func replace(path string, mode fs.FileMode, write func(io.Writer) error) error {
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
	return nil
}

// WriteFile is Replace for content in memory.
func WriteFile(path string, b []byte, mode fs.FileMode) error {
	return Replace(path, mode, writing(b))
}

// WriteOneOfMany is like WriteFile, but a crash may undo it until the caller has called SyncDir.
func WriteOneOfMany(path string, b []byte, mode fs.FileMode) error {
	return replace(path, mode, writing(b))
}

func writing(b []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	}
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
