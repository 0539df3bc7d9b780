package tray

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

// Box keeps files that wait for another signature. Their senders have a copy, so a full box drops its oldest file.
// Set the fields before the first call. A Box is safe for concurrent use.
type Box struct {
	Dir  string // created with the first file
	Most int    // files
	Kept time.Duration
	Now  func() time.Time

	mu sync.Mutex // held while the files are used
}

// isName reports whether s can name a file in a box: it is a number or a hash in hex.
func isName(s string) bool {
	return s != "" && len(s) <= 64 && strings.Trim(s, "0123456789abcdef") == ""
}

// Put stores a file durably. If there is one of that name, replace decides by its content whether it goes.
func (b *Box) Put(name string, content []byte, replace func(old []byte) bool) error {
	if !isName(name) {
		return fs.ErrInvalid
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	path := filepath.Join(b.Dir, name)
	if old, err := b.read(name); err == nil && !replace(old) {
		return nil
	}
	if err := os.MkdirAll(b.Dir, 0o700); err != nil {
		return err
	}
	if err := durable.WriteFile(path, content, 0o600); err != nil {
		return err
	}
	if err := os.Chtimes(path, time.Time{}, b.Now()); err != nil {
		return err
	}
	_, err := b.sweep()
	return err
}

// Get returns a file, or fs.ErrNotExist.
func (b *Box) Get(name string) ([]byte, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.read(name)
}

func (b *Box) read(name string) ([]byte, error) {
	if !isName(name) {
		return nil, fs.ErrNotExist
	}
	path := filepath.Join(b.Dir, name)
	if info, err := os.Stat(path); err == nil && b.expired(info) {
		return nil, fs.ErrNotExist
	}
	return os.ReadFile(path)
}

func (b *Box) expired(info fs.FileInfo) bool { return b.Now().Sub(info.ModTime()) > b.Kept }

// Remove deletes a file, or returns fs.ErrNotExist.
func (b *Box) Remove(name string) error {
	if !isName(name) {
		return fs.ErrNotExist
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return os.Remove(filepath.Join(b.Dir, name))
}

// Names deletes the files that have expired, and lists the others, oldest first.
func (b *Box) Names() ([]string, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.sweep()
}

func (b *Box) sweep() (names []string, err error) {
	entries, err := readDir(b.Dir)
	var files []fs.FileInfo
	for _, e := range entries {
		if info, err := e.Info(); err == nil {
			files = append(files, info)
		}
	}
	slices.SortStableFunc(files, func(x, y fs.FileInfo) int { return x.ModTime().Compare(y.ModTime()) })
	for i, f := range files {
		if i < len(files)-b.Most || b.expired(f) || !isName(f.Name()) { // A crash can leave half a file under another name.
			err = errors.Join(err, os.Remove(filepath.Join(b.Dir, f.Name())))
		} else {
			names = append(names, f.Name())
		}
	}
	return names, err
}
