package logstore_test

import (
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The filter of identities begins after some thousand leaves, and then reads the stored ones bit by
// bit. Repeats of old and of new leaves are offered before, during and after that.
func TestARepeatIsFoundAtEachStageOfTheFilter(t *testing.T) {
	const stored, perGroup = 12_000, 100
	fsys := vfs.NewMem()
	leaves := func(from, n, step int) (out []logstore.Leaf) {
		for i := range n {
			out = append(out, leaf("leaf %d", from+i*step))
		}
		return out
	}
	s, err := openStore("data", fsys, logstore.Options{})
	if err != nil {
		t.Fatal(err)
	}
	mustAppend(t, s.log, group(leaves(0, stored, 1)...))
	if err := s.close(); err != nil {
		t.Fatal(err)
	}
	if s, err = openStore("data", fsys, logstore.Options{}); err != nil {
		t.Fatal(err)
	}
	defer s.close()

	for size := stored; size < 2*stored; size += perGroup {
		step := size / perGroup
		first := size - 1 - (perGroup-1)*step
		r := mustAppend(t, s.log, group(slices.Concat(leaves(first, perGroup, step), leaves(size, perGroup, 1))...))
		for i := range perGroup {
			if r.Fresh[i] || r.Index[i] != uint64(first+i*step) {
				t.Fatalf("at size %d, a repeat of leaf %d got the index %d", size, first+i*step, r.Index[i])
			}
			if !r.Fresh[perGroup+i] {
				t.Fatalf("the new leaf %d counts as a repeat", size+i)
			}
		}
	}
}

// A commit sorts its keys by their first bytes, and only then by the rest.
func TestIdentitiesThatBeginAlikeAreAllStored(t *testing.T) {
	s := newStore(t, vfs.NewMem(), logstore.Options{})
	var leaves []logstore.Leaf
	for i := range 50 {
		l := leaf("entry %d", i%7)
		l.Identity = [32]byte{31: byte(50 - i)}
		leaves = append(leaves, l)
	}
	mustAppend(t, s.log, group(leaves...))

	for i, l := range leaves {
		if at, ok, err := s.log.IndexByIdentity(l.Identity); err != nil || !ok || at != uint64(i) {
			t.Errorf("the identity of leaf %d is at %d, %t, %v", i, at, ok, err)
		}
		if at, ok, err := s.log.IndexByLeafHash(proof.LeafHash(l.Entry)); err != nil || !ok || at != uint64(i%7) {
			t.Errorf("the hash of leaf %d is at %d, %t, %v, want its first place %d", i, at, ok, err, i%7)
		}
	}
}
