package node

import (
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
)

func TestDiskThatHoversAtTheLimitIsOneCondition(t *testing.T) {
	var free uint64
	source := lowDiskSource(func() (string, uint64) { return "/srv/data", free })
	for _, step := range []struct {
		mebibytes uint64
		isLow     bool
	}{{1030, false}, {1020, true}, {1030, true}, {2048, false}, {1030, false}} {
		free = step.mebibytes << 20
		if found, _ := conditiontest.Look(source); len(found) > 0 != step.isLow {
			t.Errorf("with %d MiB the conditions are %v", step.mebibytes, found)
		}
	}
}
