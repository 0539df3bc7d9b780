package rulebook

import (
	"cmp"
	"runtime"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkRules judges 10,000 declarations, or with CITYPROOF_LONG=1 100,000, and half as many. It prints each time as a
// share of its limit.
func BenchmarkRules(b *testing.B) {
	cities := testenv.Size(8, testenv.Pick(20, 200))
	half, _, _ := measure(b, cities/2)
	whole, past, live := measure(b, cities)
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	b.Logf("%d cities: today %v, a past day %v, after one publication %v; Go took %d MiB, with the logs", cities, whole, past, live, memory.Sys>>20)
	b.ReportMetric(max(whole, past).Seconds()/20, "of-20s")
	b.ReportMetric(live.Seconds(), "of-1s-live")
	b.ReportMetric(whole.Seconds()/half.Seconds(), "times-half")
}

func measure(b *testing.B, cities int) (today, past, live time.Duration) {
	logs, now := citiestest.Logs(b, cities, 500)
	x := index.Open(b.TempDir(), index.Options{Now: func() time.Time { return now }})
	defer x.Close()
	must(b, x.Update(b.Context(), logs))
	j := New(x, Options{})
	report := func(day string) time.Duration {
		start := time.Now()
		_, err := j.Report(b.Context(), day, 0)
		must(b, err)
		return time.Since(start)
	}
	today, past = report(""), report(now.AddDate(0, 0, -1).Format(time.DateOnly))
	log := logs[0].Source.(*alliancetest.Log)
	body, err := declaration.ParseBody(log.FileOf(0))
	must(b, err)
	log.State("use/1", declaration.Amend, body, "officer-1")
	size, root := log.Head()
	logs[0].Checkpoint = log.City.Note(b, size, root, now)
	start := time.Now()
	_, err = x.Step(b.Context(), logs)
	must(b, err)
	return today, past, time.Since(start) + report("")
}

// BenchmarkSecondBook prints how many times as long as book 1 it takes on the same logs.
func BenchmarkSecondBook(b *testing.B) {
	logs, now := citiestest.Logs(b, testenv.Size(4, testenv.Pick(8, 200)), 500)
	x := index.Open(b.TempDir(), index.Options{Now: func() time.Time { return now }, NoSearch: true, NoFacets: true})
	defer x.Close()
	must(b, x.Update(b.Context(), logs))
	took := map[*Book]time.Duration{}
	for _, book := range []*Book{Shipped(), Second(), Second(), Shipped()} {
		start := time.Now()
		must(b, x.Session(b.Context(), "", func(s *index.Session) error {
			cities, err := s.Cities(b.Context())
			if err := cmp.Or(err, book.define(b.Context(), s)); err != nil {
				return err
			}
			for i := range cities {
				_, err := book.judge(b.Context(), s, &cities[i])
				must(b, err)
			}
			return nil
		}))
		took[book] += time.Since(start)
	}
	b.ReportMetric(took[Second()].Seconds()/took[Shipped()].Seconds(), "times-book-1")
}
