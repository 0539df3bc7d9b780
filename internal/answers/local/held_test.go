package local_test

import (
	"errors"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestHeldIndexJudgesAsANewOne(t *testing.T) {
	testenv.Variant(t)
	ctx := t.Context()
	n, _ := declared(t)
	use := func(opts local.Options, f func(*index.Index) error) error {
		logs, err := local.OfAlliance(ctx, audit.AllianceOptions{Root: n.Root, Open: n.Open, AsOf: n.Now}, busan)
		must(t, err)
		now := n.Now
		opts.Now = func() time.Time { return now }
		return logs.Use(ctx, opts, f)
	}
	judge := func(opts local.Options) (used *index.Index, report *rulebook.Report) {
		must(t, use(opts, func(x *index.Index) (err error) {
			used = x
			report, err = rulebook.New(x, rulebook.Options{}).Report(ctx, "", 0, busan)
			return err
		}))
		return used, report
	}
	publish := func() {
		n.Logs[busan].Declare(1, "officer-1")
		n.Beat(time.Hour)
	}
	desk := local.Options{Dir: t.TempDir(), Held: new(local.Held)}
	events := []struct {
		name      string
		staysOpen bool
		happen    func()
	}{
		{"nothing", true, func() {}},
		{"a new record", true, publish},
		{"a week", true, func() { n.Beat(7 * 24 * time.Hour) }},
		{"another program's update", false, func() {
			publish()
			judge(local.Options{Dir: desk.Dir})
		}},
		{"a deleted cache", false, func() { must(t, os.RemoveAll(desk.Dir)) }},
		{"another folder", false, func() { desk.Dir = t.TempDir() }},
		{"a failure", false, func() { _ = use(desk, func(*index.Index) error { return errors.New("no answer") }) }},
	}
	last, _ := judge(desk)
	for _, i := range rand.New(rand.NewPCG(1, 2)).Perm(testenv.Pick(1, 4) * len(events)) {
		event := events[i%len(events)]
		event.happen()
		used, got := judge(desk)
		_, want := judge(local.Options{})
		if diff := cmp.Diff(want.Day+want.Accounts[0].Digest, got.Day+got.Accounts[0].Digest); diff != "" {
			t.Errorf("after %s, the day and the marks differ (-new +held):\n%s", event.name, diff)
		}
		if (used == last) != event.staysOpen || last.Available() != event.staysOpen {
			t.Errorf("after %s, the index is the same: %v, and open: %v, want %v", event.name, used == last, last.Available(), event.staysOpen)
		}
		last = used
	}
	desk.Held.Close()
	if last.Available() {
		t.Error("Close has left the index open")
	}
}
