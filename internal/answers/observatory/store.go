package observatory

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

// keepFiles is how long the raw file of a reading is kept. Its hash is kept for ever.
const keepFiles = 30 * 24 * time.Hour

// Store is the folder of one source: state.json, the raw files and a copy of its git repository.
// Raw files may hold personal data, so only the owner can read the folder.
type Store struct {
	State
	Dir string
	// Progress, if set, is told of the rows read before each further page. total may be 0.
	Progress func(rows, total int)

	lock  *os.File
	pause time.Duration // between two pages
}

// Open opens or makes the folder, and locks it so that two runs can't publish a row twice.
func Open(dir string) (*Store, error) {
	if err := os.MkdirAll(filepath.Join(dir, "files"), 0o700); err != nil {
		return nil, err
	}
	lock, err := os.OpenFile(filepath.Join(dir, "lock"), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	s := &Store{Dir: dir, lock: lock, pause: pagePause}
	if locked, err := durable.TryLock(lock); !locked {
		s.Close()
		return nil, fmt.Errorf("locking %s: %w", dir, cmp.Or(err, errors.New("another cityproof observe is using it")))
	}
	if s.State, err = ReadState(dir); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// ReadState reads the state in a folder without locking it. A missing folder has the zero state.
func ReadState(dir string) (State, error) {
	var s State
	file := filepath.Join(dir, "state.json")
	data, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(data, &s)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return State{}, fmt.Errorf("reading %s: %w", file, err)
	}
	return s, nil
}

// Close releases the lock. It does not save.
func (s *Store) Close() { _ = durable.CloseLocked(s.lock) }

// Save writes the state, and deletes old raw files that no waiting hold needs.
func (s *Store) Save(now time.Time) error {
	data, err := json.MarshalIndent(s.State, "", " ")
	if err != nil {
		return err
	}
	if err := durable.WriteFile(filepath.Join(s.Dir, "state.json"), data, 0o600); err != nil {
		return err
	}
	needed := map[string]bool{s.Cache.SHA256: true}
	for _, h := range s.Waiting() {
		needed[h.Reading.SHA256] = true
	}
	files, err := os.ReadDir(s.file(""))
	for _, f := range files {
		if info, statErr := f.Info(); statErr == nil && !needed[f.Name()] && now.Sub(info.ModTime()) > keepFiles {
			err = errors.Join(err, os.Remove(s.file(f.Name())))
		}
	}
	return err
}

// Keep stores a raw file under its SHA-256, which it returns in hex.
func (s *Store) Keep(data []byte) (string, error) {
	name := fmt.Sprintf("%x", sha256.Sum256(data))
	return name, durable.WriteFile(s.file(name), data, 0o600)
}

func (s *Store) file(name string) string { return filepath.Join(s.Dir, "files", name) }

func (s *Store) has(name string) bool {
	info, err := os.Stat(s.file(name))
	return err == nil && info.Mode().IsRegular()
}
