package integration_test

import (
	"slices"
	"testing"
	"time"
)

// BenchmarkStore publishes through a real node, first to its own disk and then to PostgreSQL with a synchronous standby and
// Trillian. At the end a new machine copies the log. Run it with -benchtime=1x.
func BenchmarkStore(b *testing.B) {
	const batch, batches, singles = 1000, 50, 100
	e, m := startEngines(b, synchronous), lone(b)
	next := uint32(1)
	measure := func() (perSecond float64, median time.Duration) {
		o := m.loneOfficer(next)
		timed := func(size, times int) (all []time.Duration, sum time.Duration) {
			for range times {
				signed := o.notices(size)
				begun := time.Now()
				_, err := o.client.Publish(b.Context(), signed)
				noError(b, err)
				all, sum = append(all, time.Since(begun)), sum+time.Since(begun)
			}
			return all, sum
		}
		_, sum := timed(batch, batches)
		each, _ := timed(1, singles)
		slices.Sort(each)
		next = o.next
		return batch * batches / sum.Seconds(), each[singles/2]
	}
	diskRate, diskMedian := measure()
	m.moveInto(e)
	rate, median := measure()
	fresh, size, begun := m.another("fresh"), m.head("/log/checkpoint").Size, time.Now()
	fresh.launch()
	until(b, "the new machine has the log", func() bool { return fresh.head("/log/checkpoint").Size == size })
	b.ReportMetric(time.Since(begun).Seconds()*100_000/float64(size), "s-to-copy-100000")
	b.ReportMetric(rate, "declarations/s")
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
