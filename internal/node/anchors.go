package node

import (
	"context"
	"log/slog"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// lastAnchor is the last anchor that this process wrote or recalled. After the zero value, a log does not rest.
type lastAnchor struct {
	logtime.Anchor
	version int64 // of root.json
	erasing bool  // mirrors count the days of an erasure
}

// untilDue returns the times until a log of this size needs an anchor, and until its head is to be
// cosigned again. A quiet log would otherwise learn only twice a day that the witnesses refuse it.
func (c *cityRole) untilDue(size uint64, now time.Time) (anchor, cosigning time.Duration) {
	if c.hasLeftHost() { // Its log takes no anchor any more.
		return math.MaxInt64, c.cosigned.Add(time.Duration(c.whole.Anchor.Interval)).Sub(now)
	}
	s := logtime.Schedule{Origin: c.origin, Interval: time.Duration(c.whole.Anchor.Interval), Quiet: c.whole.Anchor.Rest()}
	awaited := c.last.erasing || size != c.last.Size+1 || c.last.version != c.alliance.Root().Version
	anchor = s.Next(c.anchoredAt(now), time.Unix(c.last.Time, 0), awaited).Sub(now)
	if c.anchoredBy != 0 && c.anchoredBy != c.alliance.Root().Terms.WitnessesSince {
		anchor = 0 // Until the new witnesses have signed the old anchors, discarded keys could add to them.
	}
	return anchor, min(anchor, c.cosigned.Add(s.Interval).Sub(now))
}

func (c *cityRole) untilRound() time.Duration {
	size, _ := c.ledger.Head()
	_, next := c.untilDue(size, c.whole.Now())
	return next
}

// recall takes up the schedule of the last run, if the log ends in an anchor by today's witnesses that
// dates all of it. Otherwise each start would lengthen the log.
func (c *cityRole) recall(ctx context.Context, own *roster.Member, size uint64) {
	if c.anchored.Load() != 0 || size == 0 {
		return
	}
	note, err := c.log.Entry(size - 1)
	if err != nil || !entry.IsAnchor(note) {
		return
	}
	keys, err := own.LogVerifiers()
	if err != nil {
		return
	}
	final, err := c.alliance.Root().Final(note, keys[:1])
	if err != nil || final.Head.Size != size-1 {
		return
	}
	c.anchored.Store(final.Time())
	c.remember(ctx, own, c.alliance.Root().Version, size-1, note)
}

// remember notes the log's last anchor, and the version of root.json whose witnesses signed it.
// If that fails, the log does not rest.
func (c *cityRole) remember(ctx context.Context, own *roster.Member, version int64, index uint64, note []byte) {
	c.last = lastAnchor{}
	if v := c.alliance.Version(version); v != nil {
		c.anchoredBy = v.Terms.WitnessesSince
	}
	if c.whole.Anchor.Rest() == 0 {
		return
	}
	a, err := c.alliance.Roster().Heartbeat(own, index, note)
	var erasing bool
	if err == nil {
		erasing, err = c.erasureWaits(ctx, own, a)
	}
	if err != nil {
		c.logger.Warn("the log keeps to anchor.interval for now", slog.String("log", c.origin), slog.Any("err", err))
		return
	}
	c.last = lastAnchor{a, version, erasing}
}

// erasureWaits reports whether mirrors still keep an erased body after an anchor. They count the
// days by the log's anchors, from the first that covers the notice.
func (c *cityRole) erasureWaits(ctx context.Context, own *roster.Member, last logtime.Anchor) (bool, error) {
	erased, err := c.bodies.AllErased(ctx)
	if err != nil || len(erased) == 0 {
		return false, err
	}
	notice := slices.Max(slices.Collect(maps.Values(erased)))
	for i := notice + 1; i < last.Index && ctx.Err() == nil; i++ {
		b, err := c.log.Entry(i)
		if err != nil {
			return false, err
		}
		if !entry.IsAnchor(b) {
			continue
		}
		if first, err := c.alliance.Roster().Heartbeat(own, i, b); err == nil && first.Size > notice {
			return time.Duration(last.Time-first.Time)*time.Second < declaration.KeepErased, nil
		}
	}
	return true, nil
}
