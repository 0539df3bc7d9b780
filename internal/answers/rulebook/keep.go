package rulebook

import (
	"context"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
)

const (
	// attentive is how long after a reader's visit Keep judges each write at once.
	attentive = 10 * time.Minute
	// leisure is how often Keep looks at the index without being told, and how often it judges
	// while nobody reads. A busy log that nobody reads then costs little.
	leisure = time.Minute
	// small is the number of entries below which nothing is judged before a reader comes. That
	// reader's page soon has its duties, and an idle node saves the memory.
	small = 10_000
	// round is the patience of one of Keep's sessions. Others get their turn between two.
	round = 250 * time.Millisecond
)

// Keep keeps today's accounts current until ctx ends, so that Kept has them at hand, and computes
// what Trend lacks. It calls worked, which may wait, with the duration of each stretch of work.
func (j *Judge) Keep(ctx context.Context, worked func(context.Context, time.Duration)) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-j.news:
		case <-time.After(leisure):
			if !j.isAttentive() && j.isSmall(ctx) {
				continue
			}
		}
		for more := true; more && ctx.Err() == nil; {
			start := time.Now()
			r, err := j.Report(ctx, "", round) // A page meets the same error, and says it.
			more = err == nil && (r.Stale || r.Unfinished) && time.Since(start) >= round
			more = j.judgeWanted(ctx) || more
			worked(ctx, time.Since(start))
		}
	}
}

func (j *Judge) isSmall(ctx context.Context) bool {
	var entries uint64
	_ = j.index.Read(ctx, "", func(v *index.View) error { // Without an index there is nothing to judge.
		cities, err := v.Cities(ctx)
		for _, c := range cities {
			entries += c.Size
		}
		return err
	})
	return entries < small
}

// Tell tells Keep that the index has changed. It does not wait.
func (j *Judge) Tell() {
	if j.isAttentive() {
		j.wake()
	}
}

func (j *Judge) wake() {
	select {
	case j.news <- struct{}{}:
	default:
	}
}

func (j *Judge) isAttentive() bool {
	last := j.lastRead.Load()
	return last != nil && time.Since(*last) < attentive
}

// Kept returns today's accounts as Keep has them, of the named members or else of all. They may be
// stale or unfinished, and it runs no rule. Only after a time without readers, when Keep is
// not attentive, is it like Report with the given patience.
func (j *Judge) Kept(ctx context.Context, patience time.Duration, members ...string) (r *Report, err error) {
	if j.isAttentive() {
		var h *hearing
		if h, err = j.hear(ctx, ""); err == nil {
			r = j.report(h.only(members))
		}
	} else {
		r, err = j.Report(ctx, "", patience, members...)
	}
	if j.lastRead.Store(new(time.Now())); err == nil && (r.Stale || r.Unfinished) {
		j.wake()
	}
	return r, err
}
