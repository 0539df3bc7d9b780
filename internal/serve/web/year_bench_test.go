//go:build unix

package web

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/yearly"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkYear makes the year's report of 200 cities that have all reported. Each has 50
// declarations, or with CITYPROOF_LONG=1 500. It prints the report's processor time, with the scores
// in it, as a multiple of that for the scores alone. The limit is 2. Both begin with a newly opened
// index, as the commands do. Fetching the logs costs both the same, and is left out.
func BenchmarkYear(b *testing.B) {
	logs, last := reportingCities(b, testenv.Size(4, 200), testenv.Pick(50, 500))
	dir, day := b.TempDir(), last.Format(time.DateOnly)
	now := func() time.Time { return last.AddDate(0, 0, 1) }
	measure := func(f func(*index.Index) error) time.Duration {
		start, x := processorTime(), index.Open(dir, index.Options{Now: now})
		defer x.Close()
		if err := f(x); err != nil {
			b.Fatal(err)
		}
		return processorTime() - start
	}
	measure(func(x *index.Index) error { return x.Update(b.Context(), logs) })
	var scores, year time.Duration
	for b.Loop() {
		scores += measure(func(x *index.Index) error {
			_, err := rulebook.New(x, rulebook.Options{}).Report(b.Context(), day, 0)
			return err
		})
		year += measure(func(x *index.Index) error {
			report, err := rulebook.New(x, rulebook.Options{}).Report(b.Context(), day, 0)
			if err != nil {
				return err
			}
			made, err := yearly.Make(b.Context(), describe.Register{Index: x, Now: now}, "en", report, nil)
			if err == nil && strings.Count(string(made.Body), "“We mended") != len(logs) {
				b.Error("the report does not quote every city")
			}
			return err
		})
	}
	b.ReportMetric(scores.Seconds()/float64(b.N), "scores-cpu-s")
	b.ReportMetric(year.Seconds()/float64(b.N), "year-cpu-s")
	b.ReportMetric(year.Seconds()/scores.Seconds(), "times-scores")
}

// reportingCities returns logs that each end with a yearly report, and the time of their last anchors.
func reportingCities(b *testing.B, cities, each int) ([]index.Log, time.Time) {
	var members []*alliancetest.City
	for i := range cities {
		members = append(members, alliancetest.NewCity(b, fmt.Sprint("nl-city", i+1)))
	}
	a := alliancetest.Found(b, members[:4]...)
	for _, c := range members[4:] {
		a.Admit(c)
	}
	logs := citiestest.Fill(b, a, members, each)
	for i, l := range logs {
		body := &declarationv1.Body{}
		text := `language: "en" ` + yearlyReport(a.Now.Year(), strings.Repeat("We mended the quay. ", 50))
		if err := prototext.Unmarshal([]byte(text), body); err != nil {
			b.Fatal(err)
		}
		body.Nonce = fmt.Appendf(nil, "%16d", i)
		log := l.Source.(*alliancetest.Log)
		log.State("not/1", declaration.Publish, body, "officer-1")
		size, root := log.Head()
		logs[i].Checkpoint = a.Signed(members[i], size, root)
	}
	return logs, a.Now
}
