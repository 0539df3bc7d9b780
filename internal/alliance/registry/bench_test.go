package registry_test

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// BenchmarkFollow replays the registry of an alliance in which each member was admitted, and nothing else happened. Every
// node does that when it starts. Run it with -benchtime=1x.
func BenchmarkFollow(b *testing.B) {
	for _, members := range testenv.Size([]int{10}, []int{10, 1000, 10000}) {
		b.Run(fmt.Sprint(members), func(b *testing.B) {
			var cities []*alliancetest.City
			for i := range members {
				cities = append(cities, alliancetest.NewCity(b, fmt.Sprintf("xx-town-%d", i)))
			}
			a := alliancetest.Found(b, cities...)
			note, size := a.RegistryNote(), 0
			for _, file := range a.Registry.Files {
				size += len(file)
			}
			heap := func() float64 {
				var m runtime.MemStats
				runtime.GC()
				runtime.ReadMemStats(&m)
				return float64(m.HeapAlloc) / (1 << 20)
			}
			f, before := newFollower(b, a.Root), heap()
			for b.Loop() {
				f = newFollower(b, a.Root)
				if err := f.Follow(b.Context(), a.Registry, note); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(heap()-before, "MiB-held")
			b.ReportMetric(float64(size)/(1<<20), "MiB-of-files")
			runtime.KeepAlive([]any{f, a})
		})
	}
}
