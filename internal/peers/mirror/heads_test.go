package mirror_test

import (
	"errors"
	"fmt"
	"os"
	"testing"

	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

func TestMirrorReachesTheLastFinalHeadOfAFrozenLog(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	w.log.Declare(1, "officer-1")
	w.ended = func(checkpoint.Checkpoint) error { return errors.New("not final") }
	if w.follow() == nil || w.cosigned() != 1 {
		t.Errorf("size %d is cosigned although it is not final", w.cosigned())
	}
	w.ended = func(checkpoint.Checkpoint) error { return nil }
	w.mustFollow()
}

func TestOldHeadIsComparedAndHoldsNoMirrorBack(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(2, "officer-1")
	w.mustFollow()
	old := w.log.GoOn(w.city, 1)
	w.log.Declare(1, "officer-1")
	newest := w.sources
	w.sources = []mirror.Source{&source{Log: old}}
	_ = w.follow()
	if first := must(checkpoint.Unverified(*w.seen.Load())); first.Size != 1 {
		t.Errorf("gossip was told of size %d, want 1", first.Size)
	}
	w.heard, w.sources = 3, append(w.sources, newest...)
	w.mustFollow()
}

func TestRenewedCopyTakesOnlyTheSignedHistory(t *testing.T) {
	w := newWorld(t)
	sum := w.log.Declare(3, "officer-1")
	w.mustFollow()
	w.close()
	if err := os.RemoveAll(w.dir + "/mirror"); err != nil {
		t.Fatal(err)
	}
	w.open()
	fork := w.log.GoOn(w.city, 2)
	fork.Append([]byte("other"))
	honest := w.sources
	w.sources = append([]mirror.Source{&source{Log: fork}}, honest...)
	_ = w.follow()
	w.close()
	w.open()
	w.sources = honest
	w.scrub()
	w.heal()
	if err := w.follow(); err != nil {
		t.Errorf("signed body answers %d; %v", w.get(fmt.Sprintf("bodies/%x", sum)).Code, err)
	}
}

func TestCopyRefusesEverySizeBeyondItsEnd(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(3, "officer-1")
	w.mustFollow()
	for bits := 3; bits < 64; bits++ {
		for _, size := range []uint64{1 << (bits - 1), 1<<bits - 1} {
			if _, err := tile.Root(t.Context(), w.copied(), size); err == nil {
				t.Errorf("a copy of 3 entries has a root at size %d", size)
			}
		}
	}
}
