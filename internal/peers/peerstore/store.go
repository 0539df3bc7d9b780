package peerstore

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// fixedSize is how many bytes of a value come before the note.
const fixedSize = 8 + 32 + 8

// Head is the head of a log that was cosigned last. The zero value stands for none.
type Head struct {
	Size uint64
	Root proof.Hash
	// Time of the cosignature, Unix seconds, at least 1.
	Time uint64
	// Note is served to monitors: the checkpoint with the log's verified signatures and the cosignature. If the head
	// was taken over from other witnesses and not signed yet, the cosignature or the whole note is missing.
	Note []byte
}

// equal reports whether two heads are identical.
func (h Head) equal(other Head) bool {
	return h.Size == other.Size && h.Root == other.Root && h.Time == other.Time && bytes.Equal(h.Note, other.Note)
}

// Options of Open. The zero value is right for a node that was not restored.
type Options struct {
	FS     vfs.FS       // default: the operating system's; the mark is always there
	Logger *slog.Logger // default: none

	// Lost is set if the caller knows that the state directory was lost. The key must then be retired, even though this
	// looks like a first start. The store records this.
	Lost bool
}

// Store is an open store. It is safe for concurrent use.
type Store struct {
	db     *pebbledb.DB
	turns  turns
	latest atomic.Uint64
	vkeys  []string          // that sign from it, or have
	keys   []checkpoint.VKey // that sign from it now
	put    PutFunc           // nil unless the heads are shared
}

// Knows reports whether the store holds the heads that a verifier key has signed. It is false after a lost disk.
func (s *Store) Knows(vkey string) bool { return slices.Contains(s.vkeys, vkey) }

// Close closes the store. No other call may run.
func (s *Store) Close() error { return s.db.Close() }

// Err returns a *pebbledb.HaltedError once a write or sync has failed, and nil before. A halted store refuses reads and
// writes until a restart.
func (s *Store) Err() error { return s.db.Err() }

// Latest returns the latest timestamp of any stored head, except those by former keys. A witness never signs with an
// earlier time, even if its clock goes back, so timestamps order its cosignatures across logs.
func (s *Store) Latest() uint64 { return s.latest.Load() }

func (s *Store) heard(h Head) {
	for old := s.latest.Load(); h.Time > old && !s.isFormers(h) && !s.latest.CompareAndSwap(old, h.Time); old = s.latest.Load() {
	}
}

// isFormers reports whether another key than today's has cosigned a head. Its time does not bind a
// new key, which is the way back for a witness whose clock was ahead. A renamed key is no other.
func (s *Store) isFormers(h Head) bool {
	n, err := checkpoint.ParseNote(h.Note)
	if err != nil || len(s.keys) == 0 {
		return false
	}
	line := n.Sigs[len(n.Sigs)-1]
	return !slices.ContainsFunc(s.keys, func(k checkpoint.VKey) bool {
		k.Name = line.Name
		return k.ID() == line.KeyID
	})
}

// each calls f with every stored head.
func (s *Store) each(f func(origin [sha256.Size]byte, h Head) error) error {
	it, err := s.db.Reader().NewIter(&pebble.IterOptions{LowerBound: []byte{pebbledb.PrefixWitnessed}, UpperBound: []byte{pebbledb.PrefixWitnessed + 1}})
	if err != nil {
		return err
	}
	for ok := it.First(); ok; ok = it.Next() {
		var origin [sha256.Size]byte
		copy(origin[:], it.Key()[1:])
		h, err := parse(it.Value())
		if err == nil {
			err = f(origin, h)
		}
		if err != nil {
			return errors.Join(err, it.Close())
		}
	}
	return errors.Join(it.Error(), it.Close())
}

// Head returns the last head of the log whose origin has this hash; ok is false if there is none. It is durable: while an
// Update of that log runs, Head waits for its end, since the database shows a value before its sync has ended.
func (s *Store) Head(origin [sha256.Size]byte) (h Head, ok bool, err error) {
	defer s.turns.take(origin)()
	if h, err = s.read(origin); err != nil {
		return Head{}, false, err
	}
	return h, h.Time != 0, nil
}

// Update durably replaces the head of the log whose origin has this hash with next(old). old is the zero Head if there
// is none. Update refuses to go back (I4). If next fails, Update returns its error and stores nothing. An unchanged
// head is not written again.
//
// Updates of one log run one after the other, next included; those of different logs share syncs. After an error of the disk
// the store has halted, and whether the head was stored shows at the next start.
func (s *Store) Update(origin [sha256.Size]byte, next func(old Head) (Head, error)) error {
	defer s.turns.take(origin)()
	old, err := s.read(origin)
	if err != nil {
		return err
	}
	h, err := next(old)
	if err != nil || h.equal(old) {
		return err
	}
	if err := s.forward(old, h); err != nil {
		return fmt.Errorf("storing a witnessed head: %w", err)
	}
	if s.put != nil {
		err = s.put(origin, h.format())
	}
	if err == nil {
		err = s.write(origin, h)
	}
	if err != nil {
		return fmt.Errorf("storing a witnessed head: %w", err)
	}
	return nil
}

func (s *Store) write(origin [sha256.Size]byte, h Head) error {
	b := s.db.NewBatch()
	defer b.Close() // its error is Commit's
	if err := b.Set(key(origin), h.format(), nil); err != nil {
		return err
	}
	if err := s.db.Commit(b); err != nil {
		return err
	}
	s.heard(h)
	return nil
}

func (h Head) format() []byte {
	v := binary.BigEndian.AppendUint64(make([]byte, 0, fixedSize+len(h.Note)), h.Size)
	v = binary.BigEndian.AppendUint64(append(v, h.Root[:]...), h.Time)
	return append(v, h.Note...)
}

// forward returns an error if h may not follow old.
func (s *Store) forward(old, h Head) error {
	switch {
	case h.Time == 0:
		return errors.New("it has no time")
	case h.Size < old.Size, h.Time < old.Time && (!s.isFormers(old) || s.isFormers(h)):
		return fmt.Errorf("size %d at %d goes back from size %d at %d", h.Size, h.Time, old.Size, old.Time)
	case h.Size == old.Size && old.Time != 0 && h.Root != old.Root:
		return fmt.Errorf("size %d was cosigned with another root", h.Size)
	}
	return nil
}

// read returns the stored head. The caller holds the log's turn. After a halt it returns the cause, because the
// database may show a value that never reached the disk.
func (s *Store) read(origin [sha256.Size]byte) (Head, error) {
	v, err := s.db.Get(key(origin))
	if halted := s.db.Err(); halted != nil {
		return Head{}, fmt.Errorf("reading a witnessed head: %w", halted)
	}
	if errors.Is(err, pebble.ErrNotFound) {
		return Head{}, nil
	}
	if err != nil {
		return Head{}, fmt.Errorf("reading a witnessed head: %w", err)
	}
	return parse(v)
}

func parse(v []byte) (Head, error) {
	if len(v) < fixedSize {
		return Head{}, fmt.Errorf("reading a witnessed head: a value of %d bytes", len(v))
	}
	return Head{Size: binary.BigEndian.Uint64(v), Root: proof.Hash(v[8:40]), Time: binary.BigEndian.Uint64(v[40:48]), Note: v[fixedSize:]}, nil
}

func key(origin [sha256.Size]byte) []byte { return pebbledb.HashKey(pebbledb.PrefixWitnessed, origin) }
