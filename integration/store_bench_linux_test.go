package integration_test

import (
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkStore publishes through a real node, first to its own disk and then to Trillian on a replicated database.
// At the end a new machine copies the log. Run it with -benchtime=1x.
func BenchmarkStore(b *testing.B) {
	b.Run("PostgreSQL", func(b *testing.B) { measureStore(b, startEngines(b, synchronous)) })
	b.Run("Galera", func(b *testing.B) {
		e, _ := startGalera(b)
		measureStore(b, e)
	})
}

func measureStore(b *testing.B, e *engines) {
	batch, batches, singles := testenv.Size(10, 1000), testenv.Size(3, 30), testenv.Size(3, 100)
	m, next := lone(b), uint32(1)
	// publish signs first, so that only the node and its store use the cores. It returns the rate and the median wait.
	publish := func(callers, size, times int) (float64, time.Duration) {
		o := m.loneOfficer(next)
		signed, waits := make([][]draft.Submission, times), make([]time.Duration, times)
		for i := range signed {
			signed[i] = o.notices(size)
		}
		next = o.next
		var all sync.WaitGroup
		begun := time.Now()
		for caller := range callers {
			all.Go(func() {
				for i := caller; i < times; i += callers {
					sent := time.Now()
					_, err := o.client.Publish(b.Context(), signed[i])
					noError(b, err)
					waits[i] = time.Since(sent)
				}
			})
		}
		all.Wait()
		slices.Sort(waits)
		return float64(size*times) / time.Since(begun).Seconds(), waits[times/2]
	}
	diskRate, _ := publish(1, batch, batches)
	_, diskMedian := publish(1, 1, singles)
	m.moveInto(e)
	rate, _ := publish(1, batch, batches)
	overlapped, _ := publish(3, batch, batches)
	_, median := publish(1, 1, singles)
	fresh, size, begun := m.another("fresh"), m.head("/log/checkpoint").Size, time.Now()
	fresh.launch()
	until(b, "the new machine has the log", func() bool { return fresh.head("/log/checkpoint").Size == size })
	b.ReportMetric(time.Since(begun).Seconds()*100_000/float64(size), "s-to-copy-100000")
	b.ReportMetric(rate, "declarations/s")
	b.ReportMetric(overlapped, "of-three-callers/s")
	b.ReportMetric(rate/diskRate, "of-one-disk's-rate")
	b.ReportMetric(float64(median.Microseconds())/1000, "single-p50-ms")
	b.ReportMetric(float64(median)/float64(diskMedian), "times-one-disk's-p50")
}

// BenchmarkTakeover kills a member's writer, with default settings, and waits until its standby has published.
func BenchmarkTakeover(b *testing.B) {
	e, a := startEngines(b, synchronous), onThisMachine(b, unhurried)
	a.found(3)
	a.begin()
	m := a.all[1]
	writer, standby := m.pair(e)
	var slowest time.Duration
	for b.Loop() {
		begun := time.Now()
		writer.kill()
		standby.awaitReady()
		m.declare(0, 0)
		slowest = max(slowest, time.Since(begun))
		writer.launch()
		writer.says("another machine is the writer")
		writer, standby = standby, writer
	}
	b.ReportMetric(slowest.Seconds(), "slowest-s")
}
