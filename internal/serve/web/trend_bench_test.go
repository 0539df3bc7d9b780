//go:build unix

package web

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkTrend compares the processor time of two pages with and without their trend of twelve
// months, while that is not ready and once it is. No response is cached.
func BenchmarkTrend(b *testing.B) {
	register := citiestest.NewRegister(b, testenv.Size(4, testenv.Pick(10, 200)))
	register.Now = register.Now.AddDate(1, 1, 0)
	x := index.Open(register.Dir, register.Options())
	defer func() { _ = x.Close() }()
	site := New(x, Options{City: "nl-city1", Root: register.Logs[0].Roster.Root, Now: register.Options().Now})
	get := func(path string, times int) time.Duration {
		start := processorTime()
		for range times {
			clear(site.responses.values)
			w := httptest.NewRecorder()
			if site.ServeHTTP(w, httptest.NewRequestWithContext(b.Context(), http.MethodGet, path, nil)); w.Code != http.StatusOK {
				b.Fatalf("GET %s = %d", path, w.Code)
			}
		}
		return processorTime() - start
	}
	await := func(path string) time.Duration {
		site.opts.Patient = true
		defer func() { site.opts.Patient = false }()
		v, _ := site.newVisit(httptest.NewRequestWithContext(b.Context(), http.MethodGet, path, nil).URL, "")
		start := processorTime()
		if _, err := v.respond(b.Context()); err != nil {
			b.Fatal(err)
		}
		return processorTime() - start
	}
	plain := routes()
	for i, r := range plain {
		switch r.pattern {
		case "/scores":
			plain[i].prepare = (*visit).needReport
		case "/cities/*":
			plain[i].prepare = (*visit).wantReport
		}
	}
	compare := func(state string) {
		for name, path := range map[string]string{"scores": "/scores", "city": "/cities/nl-city3"} {
			var with, without time.Duration
			get(path, 1)
			for range 10 {
				with += get(path, 5)
				site.routes = plain
				without += get(path, 5)
				site.routes = routes()
			}
			b.ReportMetric(with.Seconds()/without.Seconds(), name+"-"+state+"-times-without")
		}
	}
	day := await("/overdue")
	compare("pending")
	b.ReportMetric(await("/scores/trend").Seconds()/day.Seconds(), "count-times-one-day")
	compare("ready")
}
