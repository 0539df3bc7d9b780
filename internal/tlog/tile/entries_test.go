package tile_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// forger serves a store's honest tiles and its entries, one of them changed.
type forger struct {
	*store
	forged uint64
}

func (f forger) Bundle(_ context.Context, index uint64, width int) (out [][]byte, _ error) {
	for i := index * tile.FullWidth; len(out) < width; i++ {
		e := fmt.Appendf(nil, "entry %d", i)
		if i == f.forged {
			e = []byte("forged")
		}
		out = append(out, e)
	}
	return out, nil
}

func TestI10TreeYieldsOnlyProvenEntries(t *testing.T) {
	s := newStore(t)
	for _, size := range []uint64{1, 2, 255, 256, 257, 600, 65536 + 3} {
		s.grow(size)
		s.size = size
		from := size - min(size, 400)
		for forged := from; forged <= size; forged++ { // The last round forges nothing.
			clear(s.asked)
			next, failure := from, error(nil)
			for e, err := range tile.NewTree(forger{s, forged}, size, s.edge.Root()).Entries(t.Context(), from) {
				if failure = err; err != nil {
					continue
				}
				if e.Index != next || e.Leaf != leaf(next) || proof.LeafHash(e.Bytes) != e.Leaf {
					t.Fatalf("size %d: entry %d is %q at %d", size, next, e.Bytes, e.Index)
				}
				next++
			}
			if forged < size && !errors.Is(failure, proof.ErrMismatch) || forged == size && (failure != nil || next != size) {
				t.Fatalf("size %d with entry %d forged: read up to %d, then %v", size, forged, next, failure)
			}
		}
	}
}
