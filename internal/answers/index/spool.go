package index

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// spoolPattern names a Spool's file for as long as it has a name.
const spoolPattern = "spool-*"

// roomStep is how many bytes a Spool takes between two looks at the disk's room.
const roomStep = 1 << 20

// Spool holds a download between its making and its sending, so that a slow reader keeps no View
// open. Its file has no name, so not even a crash leaves it behind. After an erasure it can neither
// be written nor read. It is not safe for concurrent use.
type Spool struct {
	x      *Index
	file   *os.File
	erased uint64 // of the index, at the start
	size   int64
	read   int64
	named  bool // Windows deletes no file that is open
}

// NewSpool returns an empty spool on the index's disk. Call it before Read, or it could miss an
// erasure that the view lacks. Its errors wrap ErrUnavailable.
func (x *Index) NewSpool() (*Spool, error) {
	erased := x.erased.Load()
	f, err := os.CreateTemp(x.dir, spoolPattern)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return &Spool{x: x, file: f, erased: erased, named: os.Remove(f.Name()) != nil}, nil
}

// removeSpools deletes the files that had kept their names when their process ended.
func (x *Index) removeSpools() {
	entries, _ := os.ReadDir(x.dir) // A new index has no folder yet.
	for _, e := range entries {
		if isSpool, _ := filepath.Match(spoolPattern, e.Name()); isSpool {
			_ = remove(filepath.Join(x.dir, e.Name()))
		}
	}
}

// Write appends to the spool. It leaves the room that the index needs, which would else delete itself.
func (s *Spool) Write(p []byte) (n int, err error) {
	looks := s.size == 0 || s.size/roomStep != (s.size+int64(len(p)))/roomStep
	switch {
	case s.x.erased.Load() != s.erased:
		return 0, ErrUnavailable
	case looks && s.x.opts.Room() < int64(len(p))+2*roomStep:
		return 0, fmt.Errorf("%w: %w", ErrUnavailable, errNoRoom)
	}
	n, err = s.file.Write(p)
	if s.size += int64(n); err != nil {
		return n, fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return n, nil
}

// Size returns the number of bytes written.
func (s *Spool) Size() int64 { return s.size }

// Read reads what was written, from its start.
func (s *Spool) Read(p []byte) (int, error) {
	if s.x.erased.Load() != s.erased {
		return 0, ErrUnavailable
	}
	n, err := s.file.ReadAt(p, s.read)
	s.read += int64(n)
	return n, err
}

// Close frees the disk.
func (s *Spool) Close() error {
	err := s.file.Close()
	if s.named {
		err = errors.Join(err, remove(s.file.Name()))
	}
	return err
}
