package absence_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// verifyEveryAnchor returns how many of the log's entries a proof of a day needs, and how many of them are anchored by its end.
func (w *world) verifyEveryAnchor(end int64) (needed int, anchored uint64) {
	for i, note := range w.log.Entries {
		if !entry.IsAnchor(note) {
			continue
		}
		keys, err := w.Roster.Member(city).LogKeys(note)
		if err != nil {
			continue
		}
		switch final, err := w.Root.Final(note, keys[:1]); {
		case err != nil:
		case final.Time() <= end:
			anchored = max(anchored, final.Head.Size)
		case final.NewestAt(w.Root.Terms.Quorum) > end:
			return i + 1, anchored
		}
	}
	return len(w.log.Entries), anchored
}

// All systems are postdated, so only anchors put them in time.
func TestI10UnverifiedAnchorsMoveNoSystem(t *testing.T) {
	testenv.SkipInRace(t)
	for seed := range uint64(testenv.Pick(1, 6)) {
		w, r := newWorld(t), rand.New(rand.NewPCG(seed, 4))
		first := w.Now
		var systems []uint64
		for i := range 80 {
			w.Now = w.Now.Add(time.Hour)
			switch {
			case i == 30 && seed%2 == 1:
				w.ReplaceWitness(alliancetest.NewCity(t, "pt-porto"))
			case r.IntN(3) == 0:
				systems = append(systems, uint64(len(w.log.Entries)))
				w.say(fmt.Sprint("dep/", i+2), `deployment {capabilities `+faces+`}`, first.Add(30*day))
			default:
				w.DrawAnchor(w.log, r, w.Now.Unix(), 5)
			}
		}

		for days := range time.Duration(3) {
			on := first.Add(days * day).Truncate(day)
			needed, anchored := w.verifyEveryAnchor(on.Add(day).Unix() - 1)
			inTime, _ := slices.BinarySearch(systems, anchored)
			h, p := w.collect(on)
			found, err := h.Verify(p)
			w.must(err)
			if len(p.Entries) != needed || len(found.Declared) != inTime {
				t.Errorf("seed %d, day %d: %d entries with %d systems in time, want %d with %d", seed, days, len(p.Entries), len(found.Declared), needed, inTime)
			}
		}
	}
}
