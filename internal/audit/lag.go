package audit

import (
	"context"
	"fmt"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Lag tells how long a member's log has been silent, by the anchors under a head that the caller has
// verified. It checks only the last few if they show that the log is green.
func Lag(ctx context.Context, src tile.Log, head checkpoint.Checkpoint, r *roster.Roster, m *roster.Member, now time.Time, th logtime.Thresholds) (lag logtime.Lag, err error) {
	tree := tile.NewTree(src, head.Size, head.Root)
	verify := func(index uint64, note []byte) (logtime.Anchor, error) { return r.Heartbeat(m, index, note) }
	for n := uint64(8); n <= tails[len(tails)-1]*tile.FullWidth; n *= 4 {
		var clock logtime.Clock
		if err := readAnchors(ctx, tree, head.Size-min(n, head.Size), &clock, verify); err != nil {
			return lag, fmt.Errorf("reading the end of %s: %w", head.Origin, err)
		}
		if lag = clock.Lag(now.Unix(), th); lag.Light == logtime.Green || clock.Len() >= logtime.Recent || n >= head.Size {
			break
		}
	}
	return lag, nil
}
