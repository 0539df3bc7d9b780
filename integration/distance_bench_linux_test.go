package integration_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkPublishToFinalFarApart measures what BenchmarkPublishToFinal does, but with a machine for each of 15 nodes, far from each other,
// and TLS between them. The officer is in the city. The target is a p50 of 600 ms with 50 ms between cities.
//
//	go test ./integration -run xxx -bench PublishToFinalFarApart -benchtime 100x
func BenchmarkPublishToFinalFarApart(b *testing.B) {
	for _, oneWay := range []time.Duration{25 * time.Millisecond, 50 * time.Millisecond} {
		b.Run(fmt.Sprintf("one_way=%v/there_and_back=%v", oneWay, 2*oneWay), func(b *testing.B) {
			c := newCities(b, testenv.Size(3, 14), wire{delay: oneWay}, unhurried)
			c.begin()
			c.publishToFinal(b)
		})
	}
}

const (
	// everywhereWithin and memoryOfNode are what an alliance of thirty nodes is held to.
	everywhereWithin = time.Minute
	memoryOfNode     = 150 // MiB, resident, at most so far
)

// BenchmarkThirtyNodes has an alliance of 30 nodes, each with a machine of its own and 50 ms from the others there and back,
// at the intervals that a node has by default. All publish; it measures, from the first publication on, until every head is
// final, and until all other mirrors hold every one, and the largest node.
//
//	go test ./integration -run xxx -bench ThirtyNodes -benchtime 3x -timeout 30m
func BenchmarkThirtyNodes(b *testing.B) {
	c := newCities(b, testenv.Size(3, 29), wire{delay: far.delay}, unhurried)
	c.begin()
	c.awaitEverywhere(make([]uint64, len(c.all)))
	for _, m := range c.all {
		m.awaitFinal()
	}
	var final, everywhere time.Duration
	b.ResetTimer()
	for range b.N {
		begun := time.Now()
		for _, m := range c.all {
			m.declare(0, 0)
		}
		published, sizes := time.Since(begun), c.sizes()
		for _, m := range c.all {
			m.awaitFinal()
		}
		took := time.Since(begun)
		final = max(final, took)
		c.awaitEverywhere(sizes)
		everywhere = max(everywhere, time.Since(begun))
		b.Logf("%d declarations published after %v, all final after %v, all heads everywhere after %v (limit %v); largest node %.0f MiB (limit %d); load of the machine %s",
			len(c.all), published.Round(time.Millisecond), took.Round(time.Millisecond), time.Since(begun).Round(time.Millisecond), everywhereWithin, c.memory(), memoryOfNode,
			strings.TrimSpace(string(read(b, "/proc/loadavg"))))
	}
	b.StopTimer()
	b.ReportMetric(final.Seconds(), "max-s-to-final")
	b.ReportMetric(everywhere.Seconds(), "max-s-everywhere")
	b.ReportMetric(c.memory(), "max-MiB-a-node")
	if everywhere > everywhereWithin || c.memory() > memoryOfNode {
		b.Errorf("missed: %v and %.0f MiB", everywhere, c.memory())
	}
}
