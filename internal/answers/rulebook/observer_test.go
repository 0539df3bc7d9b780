package rulebook

import (
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestOnlyAnObserverThatWillBeScoredIsPromisedAScore(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, book := range []*Book{Second(), Third()} {
		w := foundedWith(t, book)
		w.say(silent, "mem/1 {id: "+silent+", kind: OBSERVER}")
		w.pass(0)
		early := w.report(w.pass(1))
		late := w.report(w.pass(200)).Account(silent)
		if a := early.Account(silent); (a.NewUntil != "") != (late.Score(0).Checks > 0) || a.HasScore() || a.Unranked == "" {
			t.Errorf("a new observer has %+v, and later %+v", a, late)
		}
		if early.Account(candid).NewUntil == "" {
			t.Errorf("a new city has %+v, want a date for its first score", early.Account(candid))
		}
	}
}
