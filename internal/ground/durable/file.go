package durable

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/rogpeppe/go-internal/robustio"
	"golang.org/x/sync/errgroup"
)

// Replace writes a file atomically: after a crash it has the old content or the new. It uses path+".new" meanwhile.
func Replace(path string, mode fs.FileMode, write func(io.Writer) error) error {
	_, err := ReplaceAll([]string{path}, mode, func(_ int, w io.Writer) error { return write(w) })
	return err
}

// ReplaceAll is Replace for distinct files, and returns how many it has replaced. It has all of them
// open at once, and writes them before it syncs any, so that the blocks which they share are synced once.
func ReplaceAll(paths []string, mode fs.FileMode, write func(i int, w io.Writer) error) (n int, err error) {
	var files []*os.File
	for i := 0; i < len(paths) && err == nil; i++ {
		var f *os.File
		if f, err = create(paths[i]+".new", mode); err == nil {
			files, err = append(files, f), write(i, f)
		}
	}
	return putInPlace(files, paths, err)
}

// putInPlace syncs and closes new files, gives each its path, and returns how many have theirs. After
// an error, also one from writing them, it removes the rest.
func putInPlace(files []*os.File, paths []string, writing error) (n int, err error) {
	err = errors.Join(writing, syncAndClose(files))
	dirs := map[string]bool{}
	for i, f := range files {
		if err == nil {
			// On Windows this tries again while a virus scanner has the file open.
			err = robustio.Rename(f.Name(), paths[i])
		}
		if err != nil {
			err = errors.Join(err, os.Remove(f.Name()))
			continue
		}
		n, dirs[filepath.Dir(f.Name())] = n+1, true
	}
	for dir := range dirs {
		err = errors.Join(err, SyncDir(dir))
	}
	return n, err
}

// syncAndClose syncs several files at a time, because a file system then commits its journal once for all of them.
func syncAndClose(files []*os.File) error {
	const atOnce = 16
	if len(files) == 1 {
		return errors.Join(files[0].Sync(), files[0].Close())
	}

	var group errgroup.Group
	group.SetLimit(atOnce)
	for _, f := range files {
		group.Go(func() error { return errors.Join(f.Sync(), f.Close()) })
	}
	return group.Wait()
}

// create never opens what is there already: in a shared folder, that may be somebody's link to another file.
func create(path string, mode fs.FileMode) (*os.File, error) {
	const flags = os.O_WRONLY | os.O_CREATE | os.O_EXCL
	if f, err := os.OpenFile(path, flags, mode); err == nil {
		return f, nil
	}
	_ = os.Remove(path) // If it stays, OpenFile says so.
	return os.OpenFile(path, flags, mode)
}

// WriteFile is Replace for content in memory.
func WriteFile(path string, b []byte, mode fs.FileMode) error {
	return Replace(path, mode, func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	})
}

// WriteShared is WriteFile for a private file that several processes may write at once, so each has a
// temporary name of its own. It makes the file's folder, and does not fail if that can't be synced.
func WriteShared(path string, b []byte) error {
	dir := filepath.Dir(path)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(dir, "*.new")
	if err != nil {
		return err
	}
	_, err = f.Write(b)
	if n, err := putInPlace([]*os.File{f}, []string{path}, err); n == 0 {
		return err
	}
	return nil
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
