package integration_test

import (
	"cmp"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkPublishToFinal publishes one declaration after the other in an alliance of 15 processes, of which 13 are witnesses, and measures
// from the call to the moment at which the log shows a final head that covers it. The nodes have the intervals of by default.
//
//	go test ./integration -run xxx -bench PublishToFinal -benchtime 200x
func BenchmarkPublishToFinal(b *testing.B) {
	a := onThisMachine(b, unhurried)
	a.found(testenv.Size(3, 14))
	a.begin()
	a.publishToFinal(b)
}

// publishToFinal has the first city publish b.N declarations, each once the one before is final.
func (a *alliance) publishToFinal(b *testing.B) {
	publish := a.timedPublisher(b)
	var took []time.Duration
	b.ResetTimer()
	for range b.N {
		took = append(took, publish())
	}
	b.StopTimer()
	b.ReportMetric(float64(percentile(took, 50).Milliseconds()), "p50-ms")
	b.ReportMetric(float64(percentile(took, 99).Milliseconds()), "p99-ms")
	b.ReportMetric(a.memory(), "max-MiB-a-node")
}

// timedPublisher returns a function that has the first city publish one declaration, and says how
// long it took until that was final.
func (a *alliance) timedPublisher(b *testing.B) func() time.Duration {
	from := a.all[1]
	o := from.dialOfficer()
	until(b, "all mirror the city's newest final head", func() bool {
		return !slices.ContainsFunc(a.all, func(m *member) bool { return m != from && m.holds(from).Size < max(1, from.final().Size) })
	})
	return func() time.Duration {
		begun := time.Now()
		out, err := o.client.Publish(b.Context(), o.notices(1))
		if err != nil {
			b.Fatal(err)
		}
		for from.final().Size <= out.Placed[0].Index {
			time.Sleep(2 * time.Millisecond)
		}
		return time.Since(begun)
	}
}

// BenchmarkBodiesSent publishes 500 declarations, each once the one before is final, and counts how
// often any node sends a body to one of the three mirrors. Run it with -benchtime 1x.
func BenchmarkBodiesSent(b *testing.B) {
	hooks := new(sync.Map)
	a := frontedBy(b, hooks)
	var mu sync.Mutex // guards sent
	sent, text := map[string]int{}, regexp.MustCompile(`Report number \d+`)
	for _, m := range a.all {
		hooks.Store(m.id, func(w http.ResponseWriter, r *http.Request) bool {
			if !strings.Contains(r.URL.Path, "/bodies/") {
				return false
			}
			answer := httptest.NewRecorder()
			r.Header.Del("Accept-Encoding")
			httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: m.http}).ServeHTTP(answer, r)
			mu.Lock()
			defer mu.Unlock()
			for _, body := range text.FindAll(answer.Body.Bytes(), -1) {
				sent[string(body)]++
			}
			w.WriteHeader(answer.Code)
			_, _ = answer.Body.WriteTo(w)
			return true
		})
	}
	publish, mirrors := a.timedPublisher(b), len(a.all)-1
	for range testenv.Size(10, 500) {
		publish()
	}
	a.awaitEverywhere(a.sizes())
	mu.Lock()
	defer mu.Unlock()
	all, most := 0, 0
	for _, n := range sent {
		all, most = all+n, max(most, n)
	}
	b.ReportMetric(float64(all)/float64(len(sent)*mirrors), "times-on-average")
	b.ReportMetric(float64(most-(mirrors-1)), "times-at-most") // Each of the others got it at least once.
}

func percentile[T cmp.Ordered](all []T, p int) T {
	return slices.Sorted(slices.Values(all))[min(len(all)-1, len(all)*p/100)]
}

// beginGently starts the witnesses, and then one member after the other. Dozens that start at once would overload two cores.
func (a *alliance) beginGently() {
	all := a.all
	a.all = all[:min(len(all), maxWitnesses)]
	a.begin()
	for _, m := range all[len(a.all):] {
		m.launch()
		a.admit(m)
	}
	a.all = all
	a.awaitEverywhere(a.sizes())
}

// memory is the largest resident memory of a node so far, in MiB.
func (a *alliance) memory() float64 {
	a.t.Helper()
	most := 0.0
	for _, m := range a.all {
		most = max(most, m.memory("VmHWM"))
	}
	return most
}

// memory returns a field of the node's /proc/PID/status, in MiB.
func (m *member) memory(field string) float64 {
	m.a.t.Helper()
	_, rest, _ := strings.Cut(string(read(m.a.t, fmt.Sprintf("/proc/%d/status", m.process().Pid))), field+":")
	var kib float64
	_, err := fmt.Sscanf(rest, "%f kB", &kib)
	noError(m.a.t, err)
	return kib / 1024
}
