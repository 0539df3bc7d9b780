package condition

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// A node writes its list into fileName whenever it changes, and holds a lock on lockName while it runs.
// The file's time is that of a recent look at which the file was true. The node sets it to 1970 when it
// can't write the file, which works on a full disk too.
const (
	fileName = "conditions.json"
	lockName = "conditions.lock"

	// maxFile has room for several conditions in each of a pilot's towns.
	maxFile = 16 << 20
	// touchEvery is how often the time of an unchanged file is set.
	touchEvery = 10 * time.Second
	// staleAfter is the age at which a file shows that its node hangs.
	staleAfter = time.Minute
)

// stored is the JSON of the file.
type stored struct {
	Conditions []Condition `json:"conditions"`
	Notes      []string    `json:"notes"`
	Told       []heard     `json:"told"`
	Unsure     bool        `json:"unsure,omitempty"`
	Promises   []Standing  `json:"promises,omitempty"`
}

func readStored(dir string) (s stored, err error) {
	b, err := userfile.Read(filepath.Join(dir, fileName), maxFile)
	if err != nil {
		return s, err
	}
	return s, json.Unmarshal(b, &s)
}

// file is the running node's end.
type file struct {
	dir     string
	lock    *os.File // nil until it is held
	written []byte   // nil if the last write failed
	touched time.Time
}

func (f *file) save(s stored) error {
	// The lock comes last, so that no reader takes the file of an earlier run for this one's.
	return errors.Join(f.write(s), f.hold())
}

func (f *file) write(s stored) error {
	b, _ := json.Marshal(s) // It has only texts and times.
	path, now := filepath.Join(f.dir, fileName), time.Now()
	if !bytes.Equal(b, f.written) {
		f.written = nil
		if err := durable.WriteFile(path, b, 0o600); err != nil {
			_ = os.Chtimes(path, time.Time{}, time.Unix(0, 0)) // Otherwise it grows stale.
			return err
		}
		f.written = b
	} else if now.Round(0).Sub(f.touched).Abs() < touchEvery {
		return nil
	}
	f.touched = now
	err := os.Chtimes(path, time.Time{}, now)
	if err != nil { // Somebody has deleted it.
		f.written = nil
	}
	return err
}

// hold takes the lock, unless a reader is looking at it just now.
func (f *file) hold() error {
	if f.lock != nil {
		return nil
	}
	lock, err := os.OpenFile(filepath.Join(f.dir, lockName), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	if locked, err := durable.TryLock(lock); !locked {
		return errors.Join(err, lock.Close())
	}
	f.lock = lock
	return nil
}

func (f *file) close() {
	if f.lock != nil {
		_ = durable.CloseLocked(f.lock) // Nothing is written to it.
	}
}

// Status is a node's list as another process sees it.
type Status struct {
	// Running says that a node keeps the list. If none does, Conditions and Notes are empty.
	Running bool `json:"running"`
	// Stale says that it runs, but hangs or can't write its list. Conditions are then those it wrote last.
	Stale bool `json:"stale"`
	// LookedAt is when the list was last known to be true, or zero.
	LookedAt   time.Time   `json:"looked_at,omitzero"`
	Conditions []Condition `json:"conditions"`
	Notes      []string    `json:"notes"`
	// Unsure says that some part has yet to be looked at, as just after a start.
	Unsure bool `json:"unsure"`
	// Promises is empty unless the node runs and its list is fresh.
	Promises []Standing `json:"promises"`
}

// Read returns the list that is kept in dir. It makes and changes no file, so root may call it.
func Read(dir string) (Status, error) {
	s := Status{Conditions: []Condition{}, Notes: []string{}, Promises: []Standing{}}
	var err error
	if s.Running, err = durable.IsLocked(filepath.Join(dir, lockName)); err != nil {
		return s, err
	}
	if info, err := os.Stat(filepath.Join(dir, fileName)); err == nil && info.ModTime().Unix() > 0 {
		s.LookedAt = info.ModTime().UTC().Truncate(time.Second)
	}
	if !s.Running {
		return s, nil
	}
	s.Stale = time.Since(s.LookedAt) > staleAfter
	list, err := readStored(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return s, fmt.Errorf("reading the list of conditions: %w", err)
	}
	s.Conditions = append(s.Conditions, list.Conditions...)
	s.Unsure = list.Unsure
	if !s.Stale {
		s.Notes = append(s.Notes, list.Notes...)
		s.Promises = append(s.Promises, list.Promises...)
	}
	return s, nil
}
