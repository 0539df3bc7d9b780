package app

import (
	"errors"
	"io"
	"os"
	"path/filepath"
)

// ReplaceFile writes a file atomically: after a crash it has the old content or the new.
func ReplaceFile(path string, write func(io.Writer) error) error {
	f, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o644) //nolint:gosec // these files are public
	if err != nil {
		return err
	}
	err = write(f)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	if err = os.Rename(f.Name(), path); err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	dir, err := os.Open(filepath.Dir(path))
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

// WriteFile is ReplaceFile for content that is already in memory.
func WriteFile(path string, b []byte) error {
	return ReplaceFile(path, func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	})
}

// ReadLimited reads up to limit+1 bytes of a file. The extra byte lets the parser reject a file that is too long.
func ReadLimited(file string, limit int64) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	return io.ReadAll(io.LimitReader(f, limit+1))
}
