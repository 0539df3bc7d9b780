package rulebook

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func (w *world) kept() *Report {
	w.t.Helper()
	r, err := w.judge.Kept(w.t.Context(), time.Minute)
	must(w.t, err)
	return r
}

func TestKeptRunsNoRuleAndKeepCatchesUp(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.pass(1)
	before := w.kept() // The first reader waits.
	if before.Stale || before.Unfinished {
		t.Fatalf("the first report is stale (%t) or unfinished (%t)", before.Stale, before.Unfinished)
	}
	w.say(candid, oldCamera...)
	w.pass(0)
	if r := w.kept(); !r.Stale || r.Account(candid) != before.Account(candid) {
		t.Errorf("after a write Kept judged, or did not say that it is stale (%t)", r.Stale)
	}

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
	for w.kept().Stale {
		<-rounds
	}
	want, err := New(w.index, Options{}).Report(t.Context(), "", 0)
	must(t, err)
	if diff := cmp.Diff(want.Accounts, w.kept().Accounts); diff != "" {
		t.Errorf("the kept accounts differ from new ones: %s", diff)
	}
}

func TestAnchorsThatDateNothingLeaveTheAccountsAlone(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(candid, oldCamera...)
	w.pass(1)
	before := w.kept()
	w.pass(0)
	if r := w.kept(); r.Stale || !slices.Equal(r.Accounts, before.Accounts) {
		t.Errorf("an hour's anchors made the accounts stale")
	}
}

func TestI9AnIndexWithoutFacetsGivesTheSameMarks(t *testing.T) {
	w := newWorld(t)
	w.story()
	day := AddDays(w.pass(1), -1)
	lean := index.Open(t.TempDir(), index.Options{Now: func() time.Time { return w.Now }, NoSearch: true, NoFacets: true})
	defer func() { must(t, lean.Close()) }()
	must(t, lean.Update(t.Context(), w.logs()))
	got, err := New(lean, Options{}).Report(t.Context(), day, 0)
	must(t, err)
	if diff := cmp.Diff(w.report(day).Accounts, got.Accounts); diff != "" {
		t.Errorf("without facets the accounts differ: %s", diff)
	}
	reads := regexp.MustCompile(`(?i)\b(FROM|JOIN|IN)\s+(answer|facet|mentions|mention_row|segment)\b`)
	for name, text := range Shipped().Files {
		if found := reads.FindString(text); found != "" {
			t.Errorf("%s has %q, which an audit's index leaves empty", name, found)
		}
	}
}

func TestFormerMemberOwesOnlyWhatWasLateWhenItLeft(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	for i, days := range []int{5, 50} {
		w.say(candid, fmt.Sprintf("com/%d {kind: ADOPT_POLICY, target: {code: open_data}, state: PLANNED, due_on: %s}", i+1, w.Now.AddDate(0, 0, days).Format(time.DateOnly)))
	}
	w.pass(0)
	before := w.pass(20)
	w.Do(w.Cities[candid], act.Leave, candid+" officer-1", candid+" officer-2")
	w.pass(1)
	after := w.pass(200)
	want := slices.DeleteFunc(w.report(before).Overdue(), func(m Mark) bool { return m.City != candid })
	if got := w.report(after).Account(candid); len(want) == 0 || got.Overdue != len(want) || !cmp.Equal(got.Duties, want) {
		t.Errorf("it owes %v, %d of that late; want %v", got.Duties, got.Overdue, want)
	}
}
