package index_test

import (
	"context"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// No scorecard is called false about a city that is unsettled.
func TestALaterErasureUnsettlesTheDaysOfItsText(t *testing.T) {
	w := newWorld(t)
	w.publish("dep/1", camera("Quillfeather", "use/1"))
	w.endDay()
	w.endDay()
	logs := w.all()
	w.erase(0)
	size, root := w.log.Head()
	path, err := tile.InclusionProof(t.Context(), w.log, size-1, size)
	must(t, err)
	file, err := receipt.New(w.log.Entries[size-1], w.log.FileOf(len(w.log.Entries)-1), size-1, path, w.log.City.Note(t, size, root, w.Now)).Format()
	must(t, err)
	for _, hasLeft := range []bool{false, true} {
		w.Roster.Member(kanaalstad).LeftPilot = hasLeft
		logs[0].Later = append(logs[0].Later, file)
		must(t, w.x.Update(t.Context(), logs))
		w.read("", func(ctx context.Context, v *index.View) error {
			r, err := v.Revision(ctx, kanaalstad+"/dep/1", 1)
			must(t, err)
			unsettled, err := v.Unsettled(ctx, day1, w.Now)
			if (r.BodyState == index.Erased) != hasLeft || slices.Contains(unsettled, kanaalstad) != hasLeft {
				t.Errorf("it has left a pilot: %v; its text is %s, and %q are unsettled", hasLeft, r.BodyState, unsettled)
			}
			return err
		})
	}
}
