//go:build unix

package web

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkPages asks for pages over loopback. The index has 10,000 declarations, or with CITYPROOF_LONG=1 100,000.
// Only the run "cached" uses the site's cache. In a cold run the index is newly opened, so it remembers no query, and the
// rules run again.
func BenchmarkPages(b *testing.B) {
	register := citiestest.NewRegister(b, testenv.Size(4, testenv.Pick(20, 200)))
	open := func() *Site {
		return New(index.Open(register.Dir, register.Options()), Options{City: "nl-city1", Now: register.Options().Now})
	}
	site := open()
	defer func() { _ = site.index.Close() }()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { site.ServeHTTP(w, r) }))
	defer server.Close()
	get := func(b *testing.B, path string) (firstByte time.Duration) {
		site.responses.mu.Lock()
		if !strings.HasSuffix(b.Name(), "cached") {
			clear(site.responses.values)
		}
		site.responses.mu.Unlock()
		request, _ := http.NewRequestWithContext(b.Context(), http.MethodGet, server.URL+path, nil)
		request.Header.Set("Accept-Encoding", "gzip")
		start := time.Now()
		r, err := server.Client().Do(request)
		if firstByte = time.Since(start); err != nil {
			b.Error(err)
			return 0
		}
		defer r.Body.Close()
		if r.StatusCode != http.StatusOK && !b.Failed() {
			b.Errorf("GET %s = %s", path, r.Status)
		}
		_, _ = io.Copy(io.Discard, r.Body)
		return firstByte
	}
	throughput := func(b *testing.B) {
		var next atomic.Int64
		cities := min(len(register.Logs), 20)
		for city := range cities { // The first page of a city runs its rules. The cold runs measure that.
			get(b, fmt.Sprintf("/records/nl-city%d/dep/1", 1+city))
		}
		b.ResetTimer()
		defer reportProcessor(b, processorTime())
		b.RunParallel(func(pb *testing.PB) {
			for pb.Next() {
				i := int(next.Add(1))
				get(b, fmt.Sprintf("/records/nl-city%d/dep/%d", 1+i%cities, 1+i%150))
			}
		})
		b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "pages/s")
	}
	b.Run("throughput", throughput)
	b.Run("throughput cached", throughput)
	for _, path := range []string{
		"/records/nl-city3/dep/17", "/records/nl-city3/dep/17/revisions", "/en", "/records", "/records?kind=deployment&kept=MONTH",
		"/records?q=" + citiestest.Word(200), "/changes", "/services", "/map", "/cities", "/cities/nl-city3", "/compare", "/who-uses-what",
		"/organisations", "/organisations/" + citiestest.Word(7), "/records.csv", "/services?q=" + citiestest.Word(200)[:3],
	} {
		for _, state := range []string{"cold", "warm"} {
			b.Run(state+strings.ReplaceAll(path, "/", " "), func(b *testing.B) {
				defer reportProcessor(b, processorTime())
				var times []time.Duration
				for b.Loop() {
					if state == "cold" {
						_ = site.index.Close()
						site = open()
					}
					times = append(times, get(b, path))
				}
				slices.Sort(times)
				b.ReportMetric(times[len(times)/2].Seconds()*1000, "p50-ms")
			})
		}
	}
}

func processorTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // It fails only for a wrong argument.
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

func reportProcessor(b *testing.B, since time.Duration) {
	b.ReportMetric((processorTime()-since).Seconds()*1000/float64(b.N), "cpu-ms/op")
}
