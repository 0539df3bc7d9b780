package stopfile

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// ExtDamaged follows the name of a damaged file that was set aside.
const ExtDamaged = ".damaged"

// File is the place of a city's list. Of two calls at once, one may lose its entries.
type File struct{ Path, City string }

// These begin the name of the list in a node's tray, and of its copy in an officer's folder. The city's id follows.
const (
	TrayPrefix   = "stop-list-"
	FolderPrefix = ".cityproof-stop-list-"
)

// InTray returns the place of a city's list in its node's tray.
func InTray(tray, city string) File { return File{filepath.Join(tray, TrayPrefix+city), city} }

// Read returns the list, which is empty if there is no file, and never nil. With
// stoplist.ErrDamaged it has the entries that could be read.
func (f File) Read() (*stoplist.List, error) {
	l, _, err := f.read()
	return l, err
}

func (f File) read() (*stoplist.List, []byte, error) {
	content, err := userfile.Read(f.Path, stoplist.MaxBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return stoplist.New(f.City), nil, nil
	}
	if err != nil {
		return stoplist.New(f.City), nil, fmt.Errorf("reading the stop list: %w", err)
	}
	l, err := stoplist.Parse(f.City, content)
	if err != nil {
		err = fmt.Errorf("reading the stop list %s: %w", f.Path, err)
	}
	return l, content, err
}

// Digests returns a function that gives the digest of what the file holds now, or "" if it can't be read. It
// parses the file only when that has changed, and is not safe for concurrent use.
func (f File) Digests() func() string {
	var parsed []byte
	digest := stoplist.New(f.City).Digest()
	return func() string {
		content, err := userfile.Read(f.Path, stoplist.MaxBytes)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return ""
		}
		if !bytes.Equal(content, parsed) {
			list, _ := stoplist.Parse(f.City, content) // The tray answers with the same part of a damaged list.
			parsed = content
			digest = list.Digest()
		}
		return digest
	}
}

// Merge adds the entries that the file lacks. A damaged file stays damaged.
func (f File) Merge(entries []stoplist.Entry) error {
	l, content, err := f.read()
	isDamaged := errors.Is(err, stoplist.ErrDamaged)
	if err != nil && !isDamaged {
		return err
	}
	lacking := l.Lacks(entries)
	isChanged := l.Merge(lacking...)
	switch {
	case !isChanged:
		return nil
	case isDamaged:
		return f.write(f.Path, l.AppendToDamaged(content, lacking))
	}
	return f.write(f.Path, l.Format())
}

// Mend makes a whole file of what can be read of a damaged one. Call it after the entries of a whole
// list were merged. The damaged file is kept beside it.
func (f File) Mend() error {
	l, content, err := f.read()
	if !errors.Is(err, stoplist.ErrDamaged) {
		return err
	}
	if err := f.write(f.Path+ExtDamaged, content); err != nil {
		return err
	}
	return f.write(f.Path, l.Format())
}

func (f File) write(path string, content []byte) error {
	if len(content) > stoplist.MaxBytes {
		return fmt.Errorf("the stop list would be larger than %d MiB", stoplist.MaxBytes>>20)
	}
	err := os.MkdirAll(filepath.Dir(path), 0o700)
	if err == nil {
		err = durable.WriteFile(path, content, 0o600)
	}
	if err != nil {
		return fmt.Errorf("saving the stop list: %w", err)
	}
	return nil
}

// Stamp gives an ID and a day to those of some new entries that a list lacks, and returns them.
func Stamp(l *stoplist.List, entries []stoplist.Entry, now time.Time) (stamped []stoplist.Entry) {
	for _, e := range l.Unlisted(entries) {
		var id [stoplist.IDSize / 2]byte
		_, _ = rand.Read(id[:]) // It never fails.
		e.ID, e.Day = hex.EncodeToString(id[:]), now.UTC().Format(time.DateOnly)
		stamped = append(stamped, e)
	}
	return stamped
}
