package rulebook

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestMonthEnds(t *testing.T) {
	if got := MonthEnds("2028-01-31", "2028-03-31"); !slices.Equal(got, []string{"2028-01-31", "2028-02-29"}) {
		t.Errorf("MonthEnds = %v, want the ends of January and February", got)
	}
	if got := MonthEnds("2020-01-01", "2027-01-01"); len(got) != TrendMonths || got[0] != "2026-01-31" {
		t.Errorf("MonthEnds = %v, want the months of 2026", got)
	}
}

// checkTrend says whether the trend must be ready at once, and compares it with a new count.
func (w *world) checkTrend(when string, days []string, wantReady bool) []TrendDay {
	w.t.Helper()
	ctx, cities := w.t.Context(), []string{candid, silent}
	if _, ready, err := w.judge.Trend(ctx, days, cities); err != nil || ready != wantReady {
		w.t.Errorf("%s the trend is ready: %t, %v; want %t", when, ready, err, wantReady)
	}
	got, _, err := w.judge.AwaitTrend(ctx, days, cities, 0)
	must(w.t, err)
	var want []TrendDay
	for _, day := range days {
		r, err := New(w.index, Options{}).Report(ctx, day, 0, cities...)
		must(w.t, err)
		want = append(want, r.TrendDay(cities))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		w.t.Errorf("%s the trend differs from the reports of its days: %s", when, diff)
	}
	return got
}

func TestTrendIsCountedOnceAndByEachDaysBook(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(candid, slices.Concat(evasive(), oldCamera)...)
	days := []string{w.pass(0)}
	w.bring(edited(t, "O-17.sql", "ELSE 'MET'", "ELSE 'NOT_MET'"), days[0], func(*root.Rules) {})
	w.pass(0)
	days = append(days, w.pass(40))
	w.Now = w.Now.AddDate(0, 0, 1)
	trend := w.checkTrend("at first", days, false)
	if _, ranked := trend[0].Scores[silent]; ranked || trend[0].Book == trend[1].Book || trend[1].Scores[candid].Checks == 0 {
		t.Errorf("the trend is %+v, want two books, and a score for %s alone", trend, candid)
	}
	w.pass(0)
	w.checkTrend("after the anchor that ends the last day", days, false)
	w.say(candid, "not/1 {type: COMPLAINT, about: [dep/1]}")
	w.pass(1)
	w.checkTrend("after a publication", days, true)

	log, assessment := w.Logs[candid], len(evasive())
	body, err := declaration.ParseBody(log.FileOf(assessment))
	must(t, err)
	if body.GetAssessment() == nil {
		t.Fatalf("entry %d is no assessment", assessment)
	}
	log.Erase([32]byte(alliancetest.Sum(log.FileOf(assessment))), proof.LeafHash(log.Entries[assessment]))
	w.pass(0)
	if erased := w.checkTrend("after an erasure", days, false); cmp.Equal(erased, trend) {
		t.Error("the erasure has changed no score, so it tests nothing")
	}
}

func TestKeepCountsTheTrendThatReadersAskFor(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(candid, slices.Concat(evasive(), oldCamera)...)
	days := []string{w.pass(0), w.pass(1)}
	w.pass(1)
	ctx, stop := context.WithCancel(t.Context())
	rounds := make(chan struct{})
	var keeper sync.WaitGroup
	defer keeper.Wait()
	defer stop()
	keeper.Go(func() {
		w.judge.Keep(ctx, func(ctx context.Context, _ time.Duration) {
			select {
			case rounds <- struct{}{}:
			case <-ctx.Done():
			}
		})
	})
	for ; ; <-rounds {
		trend, ready, err := w.judge.Trend(ctx, days, []string{candid})
		if must(t, err); ready {
			if trend[0].Scores[candid].Points != Full {
				t.Errorf("the trend is %+v, want all points", trend)
			}
			return
		}
	}
}
