package audit

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// follower processes the leaves in order. It builds chains, runs the rules over live records, and counts.
type follower struct {
	a      *auditor
	report *Report
	total  uint64
	root   proof.Hash
	past   history // of the leaves up to the first gap
	time   *timekeeper
	live   *publication.Memory

	gap      bool // leaves are lost: what follows can't be put into chains
	unruled  bool // the publication rules are no longer checked
	troubles int
	absent   []absent
	erasures map[[sha256.Size]byte][]erasure
	reasons  map[[sha256.Size]byte]bool // the bodies of those notices

	stream *steps
	ahead  []*step // received and not yet followed
	weight int64   // of ahead
	done   bool    // the report is complete, or the audit gave up
}

// absent is a leaf whose body no source serves.
type absent struct {
	index   uint64
	leaf    proof.Hash
	subject declaration.Subject
	body    [sha256.Size]byte
	trouble trouble
}

// maxTroubles is the number of lost bundles, damaged tiles and unreachable bodies after which an audit gives up.
// Otherwise a silent server, or a checkpoint that claims 2^62 leaves, could keep it running for ever.
const maxTroubles = 256

func newFollower(a *auditor, head client.Head) *follower {
	return &follower{
		a: a, report: a.report, total: head.Size, past: newHistory(a.opts.Trust.City),
		time:     newTimekeeper(a.opts, a.report),
		live:     publication.NewMemory(),
		erasures: map[[sha256.Size]byte][]erasure{},
		reasons:  map[[sha256.Size]byte]bool{},
		root:     head.Root,
	}
}

// follow runs to the end of the log. It fails only when ctx ends, or with errSkippedTooMuch.
func (f *follower) follow(ctx context.Context, stream *steps) error {
	f.stream = stream
	for {
		st, err := f.next(ctx)
		if err != nil {
			return err
		}
		if st == nil {
			break
		}
		if err := f.step(ctx, st); err != nil {
			return err
		}
		stream.memory.Release(st.weight)
		if st.end != nil {
			f.a.opts.Progress(st.end.first+uint64(st.end.width), f.total) //nolint:gosec // at most 256
		}
		if f.troubles > maxTroubles {
			f.report.unknown(fmt.Sprintf("given up at entry %d after more than %d read errors", st.index, maxTroubles))
			break
		}
	}
	if err := f.time.finish(); err != nil {
		return err
	}
	f.settle(ctx)
	f.done = true
	return nil
}

// next returns the next leaf; nil at the end of the log.
func (f *follower) next(ctx context.Context) (*step, error) {
	if len(f.ahead) == 0 {
		if more, err := f.receive(ctx); !more || err != nil {
			return nil, err
		}
	}
	st := f.ahead[0]
	f.ahead = f.ahead[1:]
	f.weight -= st.weight
	return st, nil
}

// receive adds one more leaf to ahead, complete with its body.
func (f *follower) receive(ctx context.Context) (more bool, err error) {
	var st *step
	select {
	case st, more = <-f.stream.ch:
	case <-ctx.Done():
		return false, ctx.Err()
	}
	if !more {
		return false, ctx.Err()
	}
	select {
	case <-st.ready:
	case <-ctx.Done():
		return false, ctx.Err()
	}
	f.ahead = append(f.ahead, st)
	f.weight += st.weight
	return true, nil
}

// step follows one leaf.
func (f *follower) step(ctx context.Context, st *step) error {
	if b := st.end; b != nil {
		if b.trouble != fine {
			f.gap = true
			f.troubles++
			f.report.lost(b)
			return nil
		}
		if b.tile != fine {
			f.troubles++
			f.report.lostTile(b)
		}
	}
	f.report.Leaves++
	if f.gap {
		f.unfollowed(st)
		return nil
	}
	e := f.past.place(&st.leaf)
	if e.Anchor && e.Void == "" {
		f.time.take(st.anchor)
	}
	f.report.compare(&f.past.trail.now)
	f.report.entry(&e)
	if e.Statement == nil {
		return nil
	}
	f.report.City = f.past.city
	f.report.count(&st.leaf)
	f.body(st)
	f.report.noteVerifiers(e.Statement, st.body)
	if f.a.opts.WithoutBodies {
		return nil
	}
	return f.rules(ctx, st)
}

// unfollowed takes a leaf that can't be put into a chain.
func (f *follower) unfollowed(st *step) {
	switch {
	case st.void != "":
		f.report.void(st.index, st.void)
	case st.newer != "":
		f.report.newer(st.index, st.newer)
	default:
		f.report.Unfollowed++
		if st.signed != nil {
			f.body(st)
		}
	}
}

// body accounts for a statement's body.
func (f *follower) body(st *step) {
	s := st.signed.Statement
	switch {
	case f.a.opts.WithoutBodies:
	case st.trouble != fine:
		if st.trouble == unreachable {
			f.troubles++ // an unreachable body costs a timeout; a missing one does not
		}
		f.absent = append(f.absent, absent{st.index, st.hash, s.Subject, s.BodySHA256, st.trouble})
	default:
		f.report.Bodies.Verified++
		if len(st.unexplained) > 0 {
			f.report.Unexplained++
			list(&f.report.UnexplainedLeaves, Note{st.index, st.unexplained.String()})
		}
		if e := s.Erasure(st.body); e != nil && !f.gap {
			f.erasures[e.Body] = append(f.erasures[e.Body], erasure{leaf: e.Leaf, notice: st.index})
			f.reasons[s.BodySHA256] = true
		}
	}
}
