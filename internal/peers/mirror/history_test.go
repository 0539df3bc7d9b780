package mirror_test

import (
	"context"
	"crypto/sha256"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// showing serves a log with another head.
type showing struct {
	*source
	note []byte
}

func (s showing) Checkpoint(context.Context) ([]byte, error) { return s.note, nil }

func TestDecoyHeadHidesNoSource(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(3, "officer-1")
	_, root := w.log.Head()
	w.sources = []mirror.Source{showing{&source{Log: w.log}, w.city.Note(t, 2, root, w.now)}, w.sources[0]}
	if w.mustFollow(); w.cosigned() != 3 {
		t.Errorf("the mirror signed size %d, want 3", w.cosigned())
	}
}

func TestMirrorFollowsOtherMirrors(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(1, "officer-1")
	old := must(w.log.Checkpoint(t.Context()))
	w.log.Declare(2, "officer-1")
	w.sources = []mirror.Source{showing{&source{Log: w.log}, old}, w.sources[0]}
	if w.mustFollow(); w.cosigned() != 3 {
		t.Errorf("the mirror signed size %d, want 3", w.cosigned())
	}
}

func TestHalfABranchGivesWayToTheFinalHead(t *testing.T) {
	for _, final := range []int{3, 9} { // shorter and longer than the branch
		w := newWorld(t)
		w.log.Declare(final, "officer-1")
		branch, honest := alliancetest.NewLog(t, w.city), w.sources[0]
		branch.Declare(4, "officer-2")
		branch.SayRaw([]byte("withheld"), 1, "officer-2", func(*declaration.Statement) {})
		clear(branch.Files) // So the mirror stores the entries and signs nothing.
		w.sources = []mirror.Source{&source{Log: branch}}
		if w.follow() == nil {
			t.Fatal("the mirror signed the branch")
		}
		w.sources = append(w.sources, honest)
		_ = w.follow() // This round drops the branch, and the next one is shown it again.
		if err := w.follow(); w.cosigned() != uint64(final) {
			t.Errorf("the mirror signed size %d, want %d: %v", w.cosigned(), final, err)
		}
	}
}

func TestEmptyEntryIsNotSigned(t *testing.T) {
	w := newWorld(t)
	w.log.Append(nil)
	if err := w.follow(); err == nil || w.cosigned() != 0 {
		t.Errorf("Follow = %v, and the mirror signed size %d", err, w.cosigned())
	}
}

// Two mirrors were shown the same half of a branch. Each finds the other at its own head, which must not calm it.
func TestMirrorThatIsBehindKeepsNoBranchAlive(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	honest, behind, branch := w.sources[0], &source{Log: w.log.GoOn(w.city, 1)}, w.log.GoOn(w.city, 1)
	branch.Declare(4, "officer-2")
	clear(branch.Files)
	w.sources = []mirror.Source{&source{Log: branch}}
	if w.follow() == nil {
		t.Fatal("the mirror signed the branch")
	}
	w.log.Declare(1, "officer-1")
	w.sources = []mirror.Source{honest, behind}
	_ = w.follow() // This round drops the branch.
	w.mustFollow()
}

// A notice's own body can't be erased. That must not hold for a notice of a branch that was dropped.
func TestDroppedBranchLeavesNoMark(t *testing.T) {
	w := newWorld(t)
	first := w.log.Declare(1, "officer-1")
	w.mustFollow()

	// Half a branch: a notice with the body X, and an entry whose file never comes.
	branch := w.log.GoOn(w.city, 1)
	branch.Erase(first, proof.LeafHash(w.log.Entries[0]))
	x := branch.FileOf(1)
	branch.Append((&entry.Registry{File: [32]byte{1}}).Format())
	w.sources = []mirror.Source{&source{Log: branch}}
	_ = w.follow()

	// The true log: a record whose body is X, never served, and its erasure.
	w.log.SayRaw(x, 1, "officer-1", func(*declaration.Statement) {})
	w.log.Erase(sha256.Sum256(x), proof.LeafHash(w.log.Entries[1]))
	w.log.Declare(3, "officer-1")
	other := newWorld(t)
	other.log, other.sources = w.log, []mirror.Source{&source{Log: w.log}}
	other.mustFollow() // Every other mirror signs it.

	w.sources = slices.Clone(other.sources)
	var err error
	for range 2 {
		w.log.Declare(1, "officer-1")
		other.mustFollow()
		_ = w.follow()
		err = w.follow()
		_ = w.mirror.Erase(t.Context(), w.city.Origin)
		w.close()
		w.open()
	}
	if w.cosigned() != other.cosigned() {
		t.Errorf("the victim has signed %d, others %d: %v\n%s", w.cosigned(), other.cosigned(), err, w.mirror.Withheld(w.city.Origin))
	}
}
