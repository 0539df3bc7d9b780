package testenv

import (
	"flag"
	"runtime/debug"
	"testing"
)

// CollectLess has a test program collect garbage a quarter as often, and returns m. Its heap is so
// small that collecting takes a tenth of its time or more. Benchmarks keep Go's setting.
func CollectLess(m *testing.M) *testing.M {
	flag.Parse()
	if flag.Lookup("test.bench").Value.String() == "" {
		debug.SetGCPercent(400)
	}
	return m
}
