package index_test

import (
	"context"
	"crypto/sha256"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/histories"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// wantWeakenings checks what the entries of Kanaalstad's log weaken, from an index of it on.
func (w *world) wantWeakenings(from int, want []string) {
	w.t.Helper()
	w.read("", func(ctx context.Context, v *index.View) error {
		page, _, err := v.Changes(ctx, index.ChangeQuery{City: kanaalstad})
		var all []changes.Change
		for _, c := range page {
			if int(c.Record.ID%1_000_000_000) >= from {
				all = append(all, c.Change)
			}
		}
		if got := histories.Weakenings(all); !slices.Equal(got, want) {
			w.t.Errorf("it weakens %q, want %q", got, want)
		}
		return err
	})
}

func TestIndexAgreesOnEveryHistory(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	for _, c := range histories.All() {
		t.Run(c.Name, func(t *testing.T) {
			w := newWorld(t)
			before, last := c.Drafts(t)
			histories.Append(w.log, slices.Concat(before...)...)
			from := len(w.log.Entries)
			histories.Append(w.log, last...)
			w.update()
			w.wantWeakenings(from, c.Weakens)
		})
	}
}

func TestNamesakeIsFoundWhenItsBodyComesLateAndForgottenWhenErased(t *testing.T) {
	w := newWorld(t)
	w.publish("use/1", video("Square", "P7D"))
	w.log.State("use/1", declaration.Withdraw, w.body(video("Square", "P7D")), "officer-1")
	late := w.log.FileOf(1)
	delete(w.log.Files, sha256.Sum256(late))
	w.publish("use/2", video("SQUARE", "P1Y"))
	w.update()
	w.wantWeakenings(0, nil)

	w.log.Files[sha256.Sum256(late)] = late
	w.endDay()
	w.wantWeakenings(0, []string{"use/2 data_use.retention P7D > P1Y"})
	w.wantRebuilt()

	w.erase(1)
	w.update()
	w.wantWeakenings(0, nil)
	w.wantRebuilt()
}
