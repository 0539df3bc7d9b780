package evidencestore

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	dirName = "evidence"
	ext     = ".evidence"
)

// Item is one proof.
type Item struct {
	Key      string // identity of the contradiction: evidence.Finding.Key
	Evidence *evidence.Evidence
}

// signers are the keys that signed the two heads of a proof.
func (i *Item) signers() [2]checkpoint.VKey {
	heads := i.Evidence.Heads()
	return [2]checkpoint.VKey{heads[0].Key, heads[1].Key}
}

// Store is the evidence of one node. It is safe for concurrent use.
type Store struct {
	dir string

	mu    sync.Mutex // guards items
	items []Item     // by key
}

// Open prepares the evidence folder of a state directory and reads it.
func Open(state string) (*Store, error) {
	s := &Store{dir: filepath.Join(state, dirName)}
	if err := s.open(); err != nil {
		return nil, fmt.Errorf("opening the evidence in %s: %w", s.dir, err)
	}
	return s, nil
}

func (s *Store) open() error {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return err
	}
	files, err := os.ReadDir(s.dir) // by name
	if err != nil {
		return err
	}
	for _, f := range files {
		key, ok := strings.CutSuffix(f.Name(), ext)
		if !ok {
			continue
		}
		b, err := os.ReadFile(filepath.Join(s.dir, f.Name()))
		if err != nil {
			return err
		}
		e, err := evidence.Parse(b)
		if err != nil {
			return fmt.Errorf("%s: %w", f.Name(), err)
		}
		s.items = append(s.items, Item{key, e})
	}
	return nil
}

// Add keeps evidence with what it proved. fresh is false if there is a proof against the same key; then nothing is
// written. The evidence is durable when Add returns.
func (s *Store) Add(e *evidence.Evidence, f *evidence.Finding) (fresh bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	item := Item{f.Key(), e}
	same := func(i Item) bool {
		a, b := i.signers(), item.signers()
		if f.Accused == evidence.AccusedKey { // A member could otherwise make a proof for each pair of its stopped keys.
			return slices.ContainsFunc(a[:], f.Keys[0].Equal)
		}
		return a[0].Equal(b[0]) && a[1].Equal(b[1])
	}
	if slices.ContainsFunc(s.items, same) {
		return false, nil
	}
	if err := durable.WriteFile(s.File(item.Key), e.Format(), 0o600); err != nil {
		return false, fmt.Errorf("keeping evidence: %w", err)
	}
	s.items = append(s.items, item)
	slices.SortFunc(s.items, func(a, b Item) int { return strings.Compare(a.Key, b.Key) })
	return true, nil
}

// File returns the path of the proof with this key.
func (s *Store) File(key string) string { return filepath.Join(s.dir, key+ext) }

// Items returns all that is kept, by key.
func (s *Store) Items() []Item {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.items)
}
