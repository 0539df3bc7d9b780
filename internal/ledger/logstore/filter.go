package logstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
)

const (
	// filterWords makes a filter of 2 MiB. With a million leaves it passes one new identity in a
	// hundred on to the database. With ten millions it passes most, which only costs time.
	filterWords = 1 << 18

	// filterAfter is how many leaves a log is offered before it gets a filter. Most logs never
	// are, and a pilot has hundreds of them.
	filterAfter = 8192

	// scanPerLeaf is how many stored identities are read into the filter for each leaf that is
	// offered. That costs about as much as the leaf's look-up, so no commit waits for a long scan.
	scanPerLeaf = 8
)

// identityFilter is a Bloom filter of a log's identities. Nearly every identity that is offered is
// new, and the filter says so without a search through the database's memtables and levels.
//
// It never calls a stored identity new: it answers only for those below the key that its scan has
// reached, and the writer adds each one that it stores. Only the writer uses it. The zero value
// is ready.
type identityFilter struct {
	offered   int
	words     []uint64 // nil before filterAfter
	unread    [32]byte // the scan goes on at this identity
	isScanned bool
}

// place returns an identity's word, and its three bits in that word. Identities are hashes.
func (f *identityFilter) place(identity *[32]byte) (word *uint64, bits uint64) {
	word = &f.words[binary.BigEndian.Uint32(identity[:])/(1<<32/filterWords)]
	return word, 1<<(identity[4]%64) | 1<<(identity[5]%64) | 1<<(identity[6]%64)
}

// add notes an identity that is being stored.
func (f *identityFilter) add(identity *[32]byte) {
	if f.words != nil {
		word, bits := f.place(identity)
		*word |= bits
	}
}

// isNew reports whether an identity is certain not to be stored.
func (f *identityFilter) isNew(identity *[32]byte) bool {
	if !f.isScanned && bytes.Compare(identity[:], f.unread[:]) >= 0 {
		return false
	}
	word, bits := f.place(identity)
	return *word&bits != bits
}

// offer tells the filter that so many leaves are about to be looked up, and lets it scan on. r
// must show every identity that the writer has stored so far.
func (f *identityFilter) offer(r pebble.Reader, leaves int) error {
	f.offered += leaves
	if f.isScanned || f.offered < filterAfter {
		return nil
	}
	if f.words == nil {
		f.words = make([]uint64, filterWords)
	}
	if err := f.scan(r, scanPerLeaf*leaves); err != nil {
		return fmt.Errorf("reading the identities: %w", err)
	}
	return nil
}

func (f *identityFilter) scan(r pebble.Reader, limit int) error {
	it, err := r.NewIter(&pebble.IterOptions{
		LowerBound: pebbledb.HashKey(pebbledb.PrefixIdentity, f.unread),
		UpperBound: []byte{pebbledb.PrefixIdentity + 1},
	})
	if err != nil {
		return err
	}

	var identity [32]byte
	more := it.First()
	for read := 0; more && read < limit; read++ {
		copy(identity[:], it.Key()[1:])
		f.add(&identity)
		more = it.Next()
	}
	if err := errors.Join(it.Error(), it.Close()); err != nil {
		return err
	}
	f.unread = identity
	f.isScanned = !more
	return nil
}
