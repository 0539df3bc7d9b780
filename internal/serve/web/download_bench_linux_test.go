package web

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/citiestest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkDownloads downloads lists of two lengths over loopback: 2,400 and 24,000 records,
// or with CITYPROOF_LONG=1 10,000 and 100,000, and 25,000 and 250,000 places. It prints the processor
// time of the longer as a ratio to the shorter, and by how much the process grew. Then it asks for
// pages and for too many downloads at once. Run it with -benchtime 1x.
func BenchmarkDownloads(b *testing.B) {
	b.Run("records", func(b *testing.B) {
		open := func(cities int) *Site {
			register := citiestest.NewRegister(b, cities)
			x := index.Open(register.Dir, register.Options())
			b.Cleanup(func() { _ = x.Close() })
			return New(x, Options{City: "nl-city1", Now: register.Options().Now})
		}
		cities := testenv.Size(6, testenv.Pick(60, 250)) // Each has 400 records.
		short, long := open(max(cities/10, 4)), open(cities)
		b.Run("csv", func(b *testing.B) { compareDownloads(b, short, long, "/en/records.csv") })
		b.Run("xlsx", func(b *testing.B) { compareDownloads(b, short, long, "/en/records.xlsx") })
		b.Run("crowded", func(b *testing.B) { crowdDownloads(b, long, "/en/records.csv") })
	})
	b.Run("places", func(b *testing.B) {
		sites := generatedSites(testenv.Size(2_500, 250_000))
		short, long := worldWith(b, sites[:len(sites)/10]).site, worldWith(b, sites).site
		b.Run("map", func(b *testing.B) { compareDownloads(b, short, long, base+"/en/map.csv") })
		b.Run("list", func(b *testing.B) { compareDownloads(b, short, long, base+"/en/records/"+town+"/dep/2/places.csv") })
	})
}

// fetchAll reads an answer to its end, and returns it with the length of its body.
func fetchAll(b *testing.B, address string) (status int, header http.Header, size int64) {
	request, _ := http.NewRequestWithContext(b.Context(), http.MethodGet, address, nil)
	r, err := http.DefaultClient.Do(request)
	if err == nil {
		defer r.Body.Close()
		size, err = io.Copy(io.Discard, r.Body)
	}
	if err != nil {
		b.Error(err)
		return 0, nil, 0
	}
	return r.StatusCode, r.Header, size
}

// residentMiB returns a figure of /proc/self/status such as VmRSS.
func residentMiB(b *testing.B, name string) float64 {
	status, _ := os.ReadFile("/proc/self/status")
	_, rest, found := strings.Cut(string(status), name+":")
	if !found {
		b.Fatalf("the kernel does not tell %s", name)
	}
	kib, _ := strconv.ParseFloat(strings.Fields(rest)[0], 64)
	return kib / 1024
}

func compareDownloads(b *testing.B, short, long *Site, path string) {
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // as in a node
	measure := func(site *Site) (seconds, grownMiB, mib float64) {
		server := httptest.NewServer(site)
		defer server.Close()
		fetchAll(b, server.URL+strings.TrimSuffix(strings.TrimSuffix(path, ".csv"), ".xlsx")) // A reader comes from the page.
		debug.FreeOSMemory()
		before, start, peak, done := residentMiB(b, "VmRSS"), processorTime(), 0.0, make(chan struct{})
		go func() {
			defer close(done)
			status, _, size := fetchAll(b, server.URL+path)
			if mib = float64(size) / (1 << 20); status != ok {
				b.Errorf("GET %s = %d", path, status)
			}
		}()
		for {
			peak = max(peak, residentMiB(b, "VmRSS"))
			select {
			case <-done:
				return (processorTime() - start).Seconds(), peak - before, mib
			case <-time.After(50 * time.Millisecond):
			}
		}
	}
	shortSeconds, _, shortMiB := measure(short)
	seconds, grown, mib := measure(long)
	var heap runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&heap)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(seconds, "cpu-s")
	b.ReportMetric(seconds/shortSeconds, "times-the-time")
	b.ReportMetric(mib/shortMiB, "times-the-bytes")
	b.ReportMetric(mib, "file-MiB")
	b.ReportMetric(grown, "grown-MiB")
	b.ReportMetric(float64(heap.HeapAlloc)/(1<<20), "live-MiB")
}

// crowdDownloads asks for pages and for one more download while the most are under way, and then gives those up.
func crowdDownloads(b *testing.B, site *Site, path string) {
	server := httptest.NewServer(site)
	defer server.Close()
	pages := func(city string) (times []time.Duration) {
		for i := range 50 {
			start := time.Now()
			if status, _, _ := fetchAll(b, server.URL+"/en/records/"+city+"/dep/"+strconv.Itoa(1+i)); status != ok {
				b.Errorf("a page got %d", status)
			}
			times = append(times, time.Since(start))
		}
		return times
	}
	alone := pages("nl-city2")
	// Readers who take nothing keep their places, however short the list is.
	var stalled sync.WaitGroup
	giveUp := make(chan struct{})
	for range maxDownloads {
		stalled.Go(func() {
			ctx, cancel := context.WithCancel(b.Context())
			go func() { <-giveUp; cancel() }()
			site.ServeHTTP(&meddler{httptest.NewRecorder(), func() { <-giveUp }}, httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil))
		})
	}
	defer stalled.Wait()
	defer close(giveUp)
	for end := time.Now().Add(time.Minute); len(site.downloads) < maxDownloads; time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			b.Fatal("the downloads do not begin")
		}
	}
	start := time.Now()
	status, header, _ := fetchAll(b, server.URL+path)
	if b.ReportMetric(time.Since(start).Seconds()*1000, "refusal-ms"); status != http.StatusServiceUnavailable || header.Get("Retry-After") == "" {
		b.Errorf("one download too many got %d and %v", status, header)
	}
	beside := pages("nl-city3")
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(medianMS(beside), "page-ms")
	b.ReportMetric(slices.Max(beside).Seconds()*1000, "slowest-page-ms")
	b.ReportMetric(medianMS(beside)/medianMS(alone), "times-a-page-alone")
}
