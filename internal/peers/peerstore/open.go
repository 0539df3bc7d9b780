package peerstore

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Memory of the database: a few kilobytes for each log that is witnessed.
const (
	memTableSize = 1 << 20
	cacheSize    = 8 << 20
)

// ErrLost says that the heads which this witness key signed are gone, or were put back from a copy.
var ErrLost = errors.New("the heads that this witness signed are lost: what it signs next could contradict them; make new keys for the witness and the mirror (cityproof keygen), and enter them in the registry; if root.json names this witness, the root holders must also name the new key in a new one")

// Open opens or makes the store in a node's state directory. vkeys are the verifier keys that sign from it: the witness's, and the
// mirror's. The directory has been opened as a signingkey.State, whose lock keeps others out, and is not foreign.
//
// The error wraps ErrLost if one of the keys may have signed before and its heads are missing or were replaced.
// FORMAT.md lists the cases.
func Open(state string, vkeys []string, opts Options) (*Store, error) {
	s, err := open(state, vkeys, opts)
	if err != nil {
		return nil, fmt.Errorf("opening the witness's store %s: %w", filepath.Join(state, signingkey.WitnessDir), err)
	}
	return s, nil
}

func open(state string, vkeys []string, opts Options) (*Store, error) {
	mark, err := signingkey.ReadWitnessMark(state)
	if errors.Is(err, signingkey.ErrMark) {
		return nil, fmt.Errorf("%w (%w)", ErrLost, err)
	}
	if err != nil {
		return nil, err
	}
	onDisk := opts.FS == nil || opts.FS == vfs.Default
	born, err := birth(state, onDisk)
	if err != nil {
		return nil, err
	}
	known := mark != nil && slices.ContainsFunc(vkeys, func(k string) bool { return slices.Contains(mark.VKeys, k) })
	switch {
	case known && mark.Store != born:
		return nil, fmt.Errorf("%w (the store that state/witness-key speaks of is not here)", ErrLost)
	case opts.Lost && mark == nil:
		// Without this mark the next start would be a first one.
		err := signingkey.WitnessMark{VKeys: vkeys, Store: lostStore}.Write(state)
		return nil, errors.Join(fmt.Errorf("the state directory was lost, so %w", ErrLost), err)
	}
	db, err := pebbledb.Open(filepath.Join(state, signingkey.WitnessDir), pebbledb.Options{
		FS: opts.FS, Logger: opts.Logger, MemTableSize: memTableSize, CacheSize: cacheSize, MustExist: known,
	})
	if errors.Is(err, pebbledb.ErrNoDatabase) {
		return nil, fmt.Errorf("%w (%w)", ErrLost, err)
	}
	if err != nil {
		return nil, err
	}
	signed := slices.Clone(vkeys)
	if mark != nil && mark.Store == born { // the store also holds the heads of earlier keys
		signed = slices.Compact(slices.Sorted(slices.Values(append(signed, mark.VKeys...))))
	}
	if mark == nil || !slices.Equal(mark.VKeys, signed) {
		if err := begin(state, signed, db, mark, onDisk); err != nil {
			return nil, errors.Join(err, db.Close())
		}
	}
	s := &Store{db: db, vkeys: signed}
	for _, text := range vkeys {
		if key, err := checkpoint.ParseVKey(text); err == nil {
			s.keys = append(s.keys, key)
		}
	}
	if err := s.each(func(_ [sha256.Size]byte, h Head) error { s.heard(h); return nil }); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return s, nil
}

// Values in a mark for a store that can't be distinguished from a copy, and for a lost store.
const (
	memStore  = "in memory"
	lostStore = "lost"
)

// birth returns the store's identity as a mark records it, or "" if there is no store.
func birth(state string, onDisk bool) (string, error) {
	if !onDisk {
		return memStore, nil
	}
	born, err := signingkey.Birth(filepath.Join(state, signingkey.WitnessStore))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return born, err
}

// begin records that these keys now sign from this store. A new key may inherit its predecessor's heads, but heads
// without a mark belong to an unknown key.
func begin(state string, vkeys []string, db *pebbledb.DB, mark *signingkey.WitnessMark, onDisk bool) error {
	if mark == nil {
		it, err := db.Reader().NewIter(&pebble.IterOptions{})
		if err != nil {
			return err
		}
		found := it.First()
		if err := errors.Join(it.Error(), it.Close()); err != nil {
			return err
		}
		if found {
			return fmt.Errorf("%w (state/witness-key is missing)", ErrLost)
		}
	}
	born, err := birth(state, onDisk)
	if err != nil {
		return err
	}
	return signingkey.WitnessMark{VKeys: vkeys, Store: born}.Write(state)
}
