package rulebook

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
)

func TestI9WorkersChangeNoAccount(t *testing.T) {
	logs, now := citiestest.Logs(t, 4, 50)
	x := index.Open(t.TempDir(), index.Options{Now: func() time.Time { return now }, NoSearch: true})
	defer func() { must(t, x.Close()) }()
	must(t, x.Update(t.Context(), logs))
	want, err := New(x, Options{}).Report(t.Context(), "", 0)
	must(t, err)

	var steps []uint64
	j := New(x, Options{Workers: 3, Progress: func(done, _ uint64) { steps = append(steps, done) }})
	h, err := j.hear(t.Context(), "")
	must(t, err)
	h.cities[0].Size = 3 * entriesPerWorker // Logs of that size would only make the test slow.
	j.judgeSideBySide(t.Context(), h)
	if diff := cmp.Diff(want.Accounts, j.report(h).Accounts) + cmp.Diff([]uint64{1, 2, 3, 4}, steps); diff != "" {
		t.Errorf("one worker (-) and three (+) differ: %s", diff)
	}
}
