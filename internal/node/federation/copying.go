package federation

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	// followsAtOnce is how many logs are fetched side by side.
	followsAtOnce = 4
	// A log whose poll took longer than slowPoll shares slowFollows other places for a while, so
	// that it delays no quick one.
	slowPoll, slowFor, slowFollows = 30 * time.Second, time.Hour, 2
)

// RunMirror fetches, scrubs and mends the copies until ctx ends. It returns at once if the city has
// no mirror.
func (l *Local) RunMirror(ctx context.Context) {
	if l.mirror == nil {
		return
	}
	var g sync.WaitGroup
	g.Go(func() { l.mirrorLogs(ctx) })
	g.Go(func() { l.mirror.Heal(ctx) })
	if cfg := l.alliance.cfg.Scrub; cfg.Period != config.Off {
		g.Go(func() { l.mirror.Scrub(ctx, time.Duration(cfg.Period), cfg.MaxBytesPerSecond) })
	}
	g.Wait()
}

// mirrorLogs keeps the copies up to date until ctx ends.
func (l *Local) mirrorLogs(ctx context.Context) {
	tick := time.NewTicker(l.alliance.poll)
	defer tick.Stop()
	var g sync.WaitGroup
	defer g.Wait()
	var busy, wasSlow sync.Map // by origin; a busy log misses rounds
	quick := semaphore.NewWeighted(followsAtOnce)
	slow := semaphore.NewWeighted(slowFollows)
	var turns rota
	var registry proof.Hash
	for {
		origins := mirrored{l}.Origins()
		// No gossip reaches a follower, so it looks at all logs whenever the registry has grown.
		now := l.alliance.Roster().TreeRoot()
		if g := l.alliance.gossip; g != nil && (now == registry || !l.IsFollower()) {
			origins = turns.due(origins, g.Size, time.Now())
		}
		registry = now
		for _, origin := range append(origins, l.origin) {
			if _, running := busy.LoadOrStore(origin, true); running {
				continue
			}
			places := quick
			if at, ok := wasSlow.Load(origin); ok && time.Since(at.(time.Time)) < slowFor {
				places = slow
			}
			g.Go(func() {
				defer busy.Delete(origin)
				if places.Acquire(ctx, 1) != nil {
					return
				}
				defer places.Release(1)
				start := time.Now()
				l.poll(ctx, origin)
				if time.Since(start) > slowPoll {
					wasSlow.Store(origin, time.Now())
				}
			})
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// poll updates one copy, obeys its erasure notices, and keeps its last final head. The member's own
// log needs only the last of these.
func (l *Local) poll(ctx context.Context, origin string) {
	a := l.alliance
	defer l.refreshLast(ctx, origin)
	if (mirrored{l}).skips(origin) {
		return
	}
	// Mirrored can't ask that: it runs while the store of heads is locked.
	if a.pendingTakeover(origin) != nil {
		l.takingOver.Store(origin, true)
	} else {
		l.takingOver.Delete(origin)
	}
	if err := l.mirror.Follow(ctx, origin); err != nil && ctx.Err() == nil {
		a.logger.Debug("a log can't be mirrored now", slog.String("log", origin), slog.Any("err", err))
	}
	if a.gossip != nil {
		a.gossip.Grown(origin)
	}
	if err := l.catchUp(ctx, origin); err != nil && ctx.Err() == nil {
		a.logger.Debug("the witness can't catch up with a log yet", slog.String("log", origin), slog.Any("err", err))
	}
	if err := l.mirror.Erase(ctx, origin); err != nil && ctx.Err() == nil {
		a.logger.Warn("a mirrored body can't be erased now", slog.Any("err", err))
	}
}

// catchUp prepares the member's witness for the day when a log's own node is gone. After a change
// of witnesses it gets the log signed while the old ones can still say where it ended. Otherwise it
// keeps the newest final note.
func (l *Local) catchUp(ctx context.Context, origin string) error {
	a := l.alliance
	v := a.follower.Root()
	if l.witness == nil || v.Witness(l.cfg.City) == nil || origin == a.registryOrigin() {
		return nil
	}
	own, signed, err := l.witness.Head(originHash(origin), takeover.Label(v.Terms.WitnessesSince))
	if err != nil {
		return err
	}
	if !signed && a.Roster().Since(origin) < v.Terms.WitnessesSince {
		_, err = a.Final(ctx, origin)
		return err
	}
	return l.keepFinal(ctx, origin, own.Size)
}

// keepFinal stores a log's newest final note, unless the stored one has the given size. Once the
// log is frozen, only that note makes a witness sign a head that it missed.
func (l *Local) keepFinal(ctx context.Context, origin string, size uint64) error {
	a := l.alliance
	copied, err := l.copies.Find(originHash(origin))
	of := a.Roster().ByOrigin(origin)
	if err != nil || copied == nil || of == nil {
		return err
	}
	note, err := copied.Final()
	kept, _ := checkpoint.Unverified(note)
	if err != nil || kept.Size >= size {
		return err
	}
	log, _ := a.known(origin)
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	f, err := remote.FinalAt(ctx, a.nodes.Web, of.Entry.GetHttp(), origin)
	if err != nil && log.Frozen != "" {
		f, err = a.Final(ctx, origin)
	}
	if err != nil {
		return err
	}
	a.keepLast(ctx, origin, f)
	v := a.follower.Root()
	for _, keys := range slices.Concat(log.Keys, log.Replaced) {
		if final, err := v.Final(f.Checkpoint, keys); err == nil && final.Head.Size > kept.Size {
			// Other lines could hold any text.
			trimmed, err := v.Trim(f.Checkpoint, keys[0].Key(), keys[1].Key())
			if err != nil {
				return err
			}
			return copied.SetFinal(trimmed)
		}
	}
	return nil
}

// isHost reports whether this node runs the towns of a pilot that has grown.
func (a *Alliance) isHost() bool { return a.cfg.Cities != "" && a.Root().IsGrown() }

// CopyOwn brings a host's copy of this log up to date, before a head of it becomes final. No
// witness waits for that mirror any more, but readers ask it first, and would think that the log has gone back.
func (l *Local) CopyOwn(ctx context.Context) {
	host := l.alliance.local.All()[0]
	if !l.alliance.isHost() || host.mirror == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	_ = host.mirror.Follow(ctx, l.origin) // Its next poll tries again.
}
