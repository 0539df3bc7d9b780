package node

import (
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/telemetry"
)

// allied is what cityRole and registryRole share: a log whose heads an alliance makes final
// (cosign.go), and whose lost parts it brings back (recover.go).
type allied struct {
	*member
	alliance *federation.Alliance
	local    *federation.Local

	anchored  atomic.Int64  // Unix second of the last anchor that this process wrote or recalled
	witnessed atomic.Uint64 // size of the last head that this process made final
	unsigned  atomic.Bool   // the last attempt at that failed

	// rounding is held during a round. It guards the following, and what the roles keep between rounds.
	rounding longlock.Mutex
	version  int64     // of the root.json whose witnesses signed the newest final head
	cosigned time.Time // when they did so
	said     time.Time // when the last "not final" warning was logged; zero if the newest head is final
}

func (a *allied) mirrors() []*client.LogReader { return a.alliance.CopiesOf(a.origin) }

func (a *allied) watch(metrics *telemetry.Metrics) {
	metrics.WatchAlliance(a.origin, func() telemetry.AllianceState {
		s := a.local.Metrics()
		s.Anchored = uint64(a.anchored.Load()) //nolint:gosec // a clock's
		if a.unsigned.Load() && !a.hasLeftHost() {
			s.NotCosigned = 1
		}
		return s
	})
	if a.cfg.Folder == "" { // Each of a pilot's cities would repeat the lags of all.
		metrics.WatchLags(a.origin, a.alliance.Lags)
	}
	metrics.WatchMirror(a.origin, a.local.MirrorMetrics)
}
