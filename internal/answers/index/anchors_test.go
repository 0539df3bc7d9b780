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
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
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

// drawAnchor appends an anchor of about a time. Half of them have one fault or more.
func (w *world) drawAnchor(r *rand.Rand, at int64) {
	sometimes := func() bool { return r.IntN(8) == 0 }
	size, _ := w.log.Head()
	if sometimes() { // It overlaps the last ones.
		size -= min(size-1, 1+r.Uint64N(3))
	}
	root, err := tile.Root(w.t.Context(), w.log, size)
	must(w.t, err)
	if r.IntN(30) == 0 {
		root[0] ^= 1
	}
	if sometimes() { // It is backdated, or ahead.
		at += r.Int64N(20*3600) - 14*3600
	}
	var by []alliancetest.Cosignature
	for _, c := range w.Witnesses() {
		if !sometimes() {
			by = append(by, alliancetest.Cosignature{By: c, At: at + r.Int64N(3600)})
		}
	}
	note, err := checkpoint.ParseNote(w.log.City.Cosigned(w.t, size, root, by...))
	must(w.t, err)
	if sometimes() { // A line's time or its signature is forged.
		note.Sigs[r.IntN(len(note.Sigs))].Sig[5+r.IntN(6)] ^= 1
	}
	b, err := checkpoint.FormatNote(note)
	must(w.t, err)
	w.log.Append(b)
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
				if at += r.Int64N(3 * 3600); i == 0 || r.IntN(15) == 0 {
					w.log.Declare(1, "officer-1")
				} else {
					w.drawAnchor(r, at)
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
