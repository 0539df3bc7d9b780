package integration_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var mishapSeeds = flag.String("mishaps", "", "the seeds of TestMishaps, or a duration in which to try new ones")

// fixedSeeds run with every commit. A fault that a seed has found needs a test of its own, because a change to the storms changes what each seed does.
var fixedSeeds = []uint64{1, 2, 3, 4, 5, 6}

// A seed chooses the life of an alliance in memory, with the timers that cities use: its events, the
// storms between them, every delay of its network, and its end. It does not fix Go's scheduler or the
// keys, so a failure may take a few runs to come back. The deep run adds seeds that nobody has tried.
func TestMishaps(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	if span, err := time.ParseDuration(*mishapSeeds); err == nil {
		tryNewSeeds(t, span)
		return
	}
	seeds := slices.Clone(fixedSeeds)
	for range testenv.PickDeep(0, 10) {
		seeds = append(seeds, newSeed())
	}
	if *mishapSeeds != "" {
		seeds = nil
		for text := range strings.SplitSeq(*mishapSeeds, ",") {
			seed, err := strconv.ParseUint(text, 10, 64)
			noError(t, err)
			seeds = append(seeds, seed)
		}
	}
	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			suffer(t, seed)
		})
	}
}

func newSeed() uint64 { return 1000 + rand.Uint64N(1_000_000_000) }

func tryNewSeeds(t *testing.T, span time.Duration) {
	var tried, failed atomic.Int64
	var cores sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		cores.Go(func() {
			for begun := time.Now(); time.Since(begun) < span; tried.Add(1) {
				seed := newSeed()
				if !t.Run(fmt.Sprint(seed), func(t *testing.T) { suffer(t, seed) }) {
					failed.Add(1)
				}
			}
		})
	}
	cores.Wait()
	t.Logf("%d new seeds were tried in %v, and %d failed", tried.Load(), span, failed.Load())
}

// suffer runs one seed's life in a bubble of its own.
func suffer(t *testing.T, seed uint64) {
	simulate(t, seed, func(t *testing.T) {
		t.Cleanup(func() {
			if t.Failed() {
				t.Logf("to repeat this life: go test ./integration -run TestMishaps -v -mishaps %d", seed)
			}
		})
		l := newTimedLife(t, seed, defaultTimers)
		happenings := maps.Clone(events)
		happenings["storm"] = (*life).storm
		others := drawEvents(t, seed, happenings)
		names := []string{"storm", others[0], "storm", others[1]}
		if *lifeEvents != "" {
			names = others
		}
		t.Logf("the events are %q", names)
		l.goThrough(happenings, names)
		if l.draw.IntN(3) == 0 {
			l.end()
		} else {
			l.endInAFork()
		}
	})
}
