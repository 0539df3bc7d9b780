package audit

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// step is a leaf with its body. The receiver must wait for ready before reading the last group of fields.
type step struct {
	leaf
	end     *bundle         // set on a bundle's last leaf, and on the only step of a lost bundle
	weight  int64           // memory reserved for the body; released when the step is done
	bundled func() [][]byte // see auditor.bundled; nil once the body is fetched

	ready   chan struct{}
	trouble trouble // why the body is not there
	body    *declarationv1.Body
	unread  string             // the hash matches, but the body does not parse
	record  publication.Record // with its keys worked out
	results []publication.Result

	unexplained declaration.Unexplained
}

const (
	// bodiesAhead limits the raw bytes of bodies in memory; parsed bodies take a few times as much. It must exceed the
	// look-ahead of follow.
	bodiesAhead = 96 << 20
	// stepsAhead bounds the leaves between this stage and the next.
	stepsAhead = 1024
)

// bodies starts the stage that fetches bodies concurrently and runs the single-record checks. It emits leaves and
// reserves their memory in log order, so a later leaf can't block an earlier one.
func (a *auditor) bodies(ctx context.Context, group *errgroup.Group, in <-chan *bundle) *steps {
	s := &steps{ch: make(chan *step, stepsAhead), memory: semaphore.NewWeighted(bodiesAhead)}
	work := make(chan *step, stepsAhead)
	group.Go(func() error {
		defer close(s.ch)
		defer close(work)
		for b := range in {
			select {
			case <-b.ready:
			case <-ctx.Done():
				return ctx.Err()
			}
			bundled := longlock.OnceValue(func() [][]byte { return a.bundled(ctx, b) })
			group.Go(func() error { // Ask now, while the workers are busy with earlier bundles.
				bundled()
				return nil
			})
			if err := a.dispatch(ctx, b, bundled, s, work); err != nil {
				return err
			}
		}
		return nil
	})
	for range max(a.opts.Workers, a.opts.Fetches) {
		group.Go(func() error {
			for st := range work {
				if err := a.fetch(ctx, st); err != nil {
					return err
				}
				close(st.ready)
			}
			return nil
		})
	}
	return s
}

// steps is the ordered stream of leaves to follow.
type steps struct {
	ch     chan *step
	memory *semaphore.Weighted
}

// closed is the ready channel of steps that need no body.
var closed = func() chan struct{} {
	ch := make(chan struct{})
	close(ch)
	return ch
}()

func (a *auditor) dispatch(ctx context.Context, b *bundle, bundled func() [][]byte, s *steps, work chan<- *step) error {
	if b.trouble != fine {
		if !send(ctx, s.ch, &step{leaf: leaf{index: b.first}, end: b, ready: closed}) {
			return ctx.Err()
		}
		return nil
	}
	for i, l := range b.leaves {
		st := &step{leaf: l, ready: closed}
		if i == len(b.leaves)-1 {
			st.end = b
		}
		if l.signed != nil && !a.opts.WithoutBodies {
			st.ready, st.bundled = make(chan struct{}), bundled
			st.weight = int64(l.signed.Statement.BodySize)
			if err := s.memory.Acquire(ctx, st.weight); err != nil {
				return err
			}
			if !send(ctx, work, st) {
				return ctx.Err()
			}
		}
		if !send(ctx, s.ch, st) {
			return ctx.Err()
		}
	}
	return nil
}

// bundled returns what the first source gives as the bodies of a bundle's leaves, unchecked. Any may
// be missing. That is no fault: the body is then asked for alone, and only that answer is reported.
func (a *auditor) bundled(ctx context.Context, b *bundle) [][]byte {
	if a.opts.WithoutBodies || a.unbundled.Load() || !slices.ContainsFunc(b.leaves, func(l leaf) bool { return l.signed != nil }) {
		return nil
	}
	files, err := a.opts.Sources[0].Files(ctx, b.first/tile.FullWidth, b.width)
	if err != nil && !client.IsNotFound(err) {
		a.unbundled.Store(true)
	}
	return files
}

// raw returns the verified bytes of a step's body.
func (a *auditor) raw(ctx context.Context, st *step) ([]byte, trouble, error) {
	statement, files := st.signed.Statement, st.bundled()
	st.bundled = nil
	if i := st.index % tile.FullWidth; i < uint64(len(files)) && len(files[i]) == int(statement.BodySize) && sha256.Sum256(files[i]) == statement.BodySHA256 {
		return slices.Clone(files[i]), fine, nil // A slice would keep the whole answer in memory.
	}
	path := "bodies/" + hex.EncodeToString(statement.BodySHA256[:])
	return from(ctx, a.sources, path, func(r *client.LogReader) ([]byte, error) {
		return r.Body(ctx, statement.BodySHA256, statement.BodySize)
	})
}

// fetch gets and checks a step's body.
func (a *auditor) fetch(ctx context.Context, st *step) error {
	statement := st.signed.Statement
	raw, t, err := a.raw(ctx, st)
	if st.trouble = t; t != fine || err != nil {
		return err
	}
	body, unexplained, err := statement.ReadBody(raw)
	if err != nil {
		st.unread = err.Error()
		return nil
	}
	st.body, st.unexplained = body, unexplained
	st.record = publication.Record{Statement: statement, Body: body}.WithKeys()
	// Skip the checks that need a clock: the node's time at publication is unknown.
	st.results = publication.CheckRecord(st.record, time.Time{})
	return nil
}
