package web

import (
	"net/http/httptest"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkNewsAfterAWrite times the first response after a write, on 10,000 declarations or with
// CITYPROOF_LONG=1 on 100,000. Each page is compared with the list of records.
func BenchmarkNewsAfterAWrite(b *testing.B) {
	register := citiestest.NewRegister(b, testenv.Size(4, testenv.Pick(20, 200)))
	x := index.Open(register.Dir, register.Options())
	defer x.Close()
	server := httptest.NewServer(New(x, Options{City: "nl-city1", Now: register.Options().Now}))
	defer server.Close()
	write := func(b *testing.B) {
		register.Publish("news")
		for more := true; more; {
			var err error
			if more, err = x.Step(b.Context(), register.Logs); err != nil {
				b.Fatal(err)
			}
		}
	}
	write(b)
	var list float64
	for _, name := range []string{"records", "changes", "new"} {
		b.Run(name, func(b *testing.B) {
			timedGet(b, server.URL+"/"+name) // A process parses templates and messages only once.
			var used []time.Duration
			for b.Loop() {
				write(b)
				before := processorTime()
				timedGet(b, server.URL+"/"+name)
				used = append(used, processorTime()-before)
			}
			if name == "records" {
				list = medianMS(used)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(medianMS(used), "cpu-ms")
			if list > 0 {
				b.ReportMetric(medianMS(used)/list, "times-the-list")
			}
		})
	}
}
