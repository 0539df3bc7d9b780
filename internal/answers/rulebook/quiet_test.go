package rulebook

import (
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestQuietAnchorsChangeNoScore(t *testing.T) {
	testenv.Variant(t)
	type result struct {
		Account   Account
		Verdicts  map[string]any
		Unsettled []string
	}
	// The city publishes twice, rests, and is away from the sixth evening on.
	play := func(quiet time.Duration) (days []result, entries int) {
		w, start := newWorld(t), alliancetest.FoundedAt
		w.Anchor()
		s := logtime.Schedule{Origin: w.Cities[candid].Origin, Interval: time.Hour, Quiet: quiet}
		news := map[time.Duration][]string{9 * time.Hour: evasive(), 46 * time.Hour: oldCamera}
		var last time.Time
		awaited := false
		for after := time.Minute; after < 140*time.Hour; after += time.Minute {
			w.Now = start.Add(after)
			w.say(candid, news[after]...)
			if awaited = awaited || news[after] != nil; !w.Now.Before(s.Next(last, last, awaited)) {
				w.BeatOf(candid)
				last, awaited = w.Now, false
			}
		}
		w.Now = start.AddDate(0, 0, 9)
		must(t, w.index.Update(t.Context(), w.logs()))
		for i := range 8 {
			day := start.AddDate(0, 0, i).Format(time.DateOnly)
			r := result{Account: *w.report(day).Account(candid), Verdicts: map[string]any{}}
			r.Account.Duties, r.Account.Digest = nil, "" // They name entries by their numbers.
			r.Account.Commitments = maps.Clone(r.Account.Commitments)
			for key, m := range r.Account.Commitments {
				m.Because = nil // So does this.
				r.Account.Commitments[key] = m
			}
			r.Account.Progress = maps.Clone(r.Account.Progress)
			for rule, p := range r.Account.Progress {
				p.Newest = min(p.Newest, 1) // And this, so only whether there is one counts.
				r.Account.Progress[rule] = p
			}
			marks, err := w.judge.Marks(t.Context(), day, []string{candid}, "", 0)
			if err != nil || len(marks) == 0 {
				t.Fatalf("%s has %d marks: %v", day, len(marks), err)
			}
			for _, m := range marks {
				r.Verdicts[m.Key()] = m.Verdict
			}
			must(t, w.index.Read(t.Context(), "", func(v *index.View) (err error) {
				r.Unsettled, err = v.Unsettled(t.Context(), day, start.AddDate(0, 0, i+1).Add(time.Hour))
				return err
			}))
			days = append(days, r)
		}
		return days, len(w.Logs[candid].Entries)
	}
	hourly, many := play(0)
	quiet, few := play(logtime.MaxQuiet)
	if diff := cmp.Diff(hourly, quiet); diff != "" || few*4 > many {
		t.Errorf("with %d entries in place of %d (-hourly +quiet):\n%s", few, many, diff)
	}
}
