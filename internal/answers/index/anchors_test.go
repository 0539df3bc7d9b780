package index_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestRestingLogCostsOneAnchorADay(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.Now = w.Now.Truncate(24 * time.Hour)
	for range 3 * 24 {
		w.anchor(w.log)
		w.Now = w.Now.Add(time.Hour)
	}
	if got, want := index.SkippedAnchors(w.logOf(kanaalstad), w.log.Entries), 3*23-1; got != want {
		t.Errorf("%d anchors were skipped, want %d: all but the first of each day, and the last", got, want)
	}
}

// An index that is updated after each entry checks every anchor, because each is then the last.
func TestI10SkippedAnchorsChangeNoRow(t *testing.T) {
	testenv.SkipInRace(t)
	for seed := range uint64(testenv.Pick(2, 8)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w, r := newWorld(t), rand.New(rand.NewPCG(seed, 1))
			at := w.Now.Unix()
			w.Now = w.Now.AddDate(1, 0, 0)
			skipping := index.Open(t.TempDir(), w.opts)
			defer skipping.Close()
			rows := func(x *index.Index) map[string][]string {
				all := index.Dump(t, x)
				progress, err := x.Query(t.Context(), "", `SELECT progress ->> 'Anchor', progress ->> 'AnchorNote', progress ->> 'Stamp',
					progress ->> 'Time', progress ->> 'Void', entries FROM city ORDER BY city`, 10)
				must(t, err)
				all["progress"] = []string{fmt.Sprint(progress.Rows)}
				return all
			}
			for i := range 200 {
				if i == 70 || i == 140 {
					w.ReplaceWitness(alliancetest.NewCity(t, fmt.Sprint("pt-porto", i)))
				}
				if at += r.Int64N(3 * 3600); i == 0 || r.IntN(15) == 0 {
					w.log.Declare(1, "officer-1")
				} else {
					w.DrawAnchor(w.log, r, at, 8)
				}
				if w.update(); r.IntN(6) == 0 {
					must(t, index.UpdateInTurns(t.Context(), skipping, w.all(), 0))
					if diff := cmp.Diff(rows(w.x), rows(skipping)); diff != "" {
						t.Fatalf("after entry %d (-checked +skipped):\n%s", i, diff)
					}
				}
			}
			w.wantRebuilt()
		})
	}
}
