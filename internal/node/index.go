package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/serve/web"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// indexPause lets news gather before the index takes it, so that a busy log costs few
	// transactions.
	indexPause = 200 * time.Millisecond
	// indexReserve is the disk space in bytes that the index leaves to the logs.
	indexReserve = 256 << 20
	// registryWait is how long after a start the index waits for the registry, before it takes the
	// own logs for lone ones.
	registryWait = time.Minute
)

// indexer keeps the index of one alliance, or of one lone log, up to date. Nothing waits for it
// (invariant I6).
type indexer struct {
	index    *index.Index
	judge    *rulebook.Judge
	sites    []*site
	alliance *federation.Alliance // nil for a lone log
	logger   *slog.Logger
	poll     time.Duration
}

// openIndexes gives every site its index, in the directory of the first site of each alliance.
func (n *node) openIndexes(directory index.Directory) (out []*indexer) {
	for _, m := range n.members.sites.All() {
		i := slices.IndexFunc(out, func(x *indexer) bool { return x.alliance != nil && x.alliance == m.alliance })
		if i < 0 {
			opts := index.Options{Now: n.cfg.Now, Replace: true, Directory: directory, Room: func() int64 { return roomIn(m.cfg.Index) }}
			opts.Worked = func(ctx context.Context, took time.Duration, _ uint64) { n.gate.Yield(ctx, took) }
			x := &indexer{index: index.Open(m.cfg.Index, opts), alliance: m.alliance, logger: n.opts.Logger, poll: time.Duration(n.cfg.Peers.Poll)}
			x.judge = rulebook.New(x.index, rulebook.Options{Limit: web.JudgingLimit})
			i, out = len(out), append(out, x)
		}
		m.index, m.judge = out[i].index, out[i].judge
		out[i].sites = append(out[i].sites, m)
	}
	return out
}

// run follows the logs until ctx ends.
func (x *indexer) run(ctx context.Context) {
	started, said, backoff := time.Now(), "", time.Second
	reviewed := false
	for ctx.Err() == nil {
		if x.alliance != nil && x.alliance.Known().Root() == nil && time.Since(started) < registryWait {
			wake.Wait(ctx, indexPause, nil)
			continue
		}
		before := x.index.Version()
		more, err := x.index.Step(ctx, x.logs(ctx))
		if x.index.Version() != before {
			x.judge.Tell()
		}
		if err != nil && ctx.Err() == nil && err.Error() != said {
			x.logger.Warn("the index of the public pages is not up to date", slog.Any("err", err))
			said = err.Error()
		}
		if errors.Is(err, index.ErrUnavailable) {
			wake.Wait(ctx, backoff, nil)
			backoff = min(2*backoff, 10*time.Minute)
		} else if !more {
			backoff = time.Second
			reviewed = reviewed || x.reviewDirectory(ctx)
			wake.Wait(ctx, indexPause, nil)
			wake.Wait(ctx, x.poll, x.sites[0].news)
		}
	}
}

// reviewDirectory warns of the names in the operator's file that no record has. It reports whether
// the index could be read.
func (x *indexer) reviewDirectory(ctx context.Context) bool {
	return x.index.Read(ctx, "", func(v *index.View) error {
		lines, err := v.Unnamed(ctx)
		for _, line := range lines {
			x.logger.Warn("a line in the file of organisations has no effect yet", slog.String("why", line))
		}
		return err
	}) == nil
}

// logs lists all members' logs as far as this node holds them, and its own logs that are in no
// registry. It leaves out the cities that a pilot has only invited, or all its sites would count them.
func (x *indexer) logs(ctx context.Context) (out []index.Log) {
	if a := x.alliance; a != nil {
		r := x.alliance.Known()
		for _, m := range r.Members() {
			if a.IsImpostor(m) {
				continue // It would show somebody else's words as those of this site's city.
			}
			origin, note, toEnd := a.ShownLog(m)
			l := index.Log{City: m.ID(), Roster: r, Checkpoint: note, ToEnd: toEnd}
			l.InDoubt = m.InDoubt() || a.EvidenceAgainst(m.Origin()) != ""
			if log, err := a.StoredLog(origin); err == nil {
				if copied, ok := log.(*mirrorstore.Log); ok && m.LeftPilot {
					l.Later, _ = copied.LaterErasures(ctx) // The next step reads them again.
				}
				l.Source = unerased{indexedLog{log}, m, sync.OnceValue(func() uint64 { // Most logs have no news.
					if toEnd {
						return m.LastEnd().Size
					}
					head, _ := checkpoint.Unverified(note) // The index verifies it.
					return head.Size
				})}
			}
			out = append(out, l)
		}
	}
	for _, m := range x.sites {
		if !m.cfg.Follow && !slices.ContainsFunc(out, func(l index.Log) bool { return l.City == m.cfg.City }) {
			out = append(out, index.Log{
				City: m.cfg.City, Trust: m.trust.Current(), URL: m.cfg.URL, Checkpoint: m.publishedNote(), Source: indexedLog{m.ledger},
			})
		}
	}
	return out
}

// indexedLog is a log on this node's disk as the index reads it.
type indexedLog struct{ ledger.Stored }

// File implements index.Source.
func (l indexedLog) File(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return l.Body(sum)
}

// Attachment implements index.Source.
func (l indexedLog) Attachment(_ context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return l.Stored.Attachment(sum)
}

// unerased hides the bodies that a mirror keeps for 14 days after their erasure. An index that is
// being rebuilt would otherwise show them until it reaches the notice.
type unerased struct {
	indexedLog
	member *roster.Member
	size   func() uint64 // of the head that is indexed
}

// File implements index.Source.
func (u unerased) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	if log, ok := u.Stored.(*mirrorstore.Log); ok {
		return mirror.Unerased(ctx, log, u.member, u.size(), sum)
	}
	return u.Body(sum)
}
