package audit

import (
	"context"
	"errors"
	"fmt"
	"runtime"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Options say what to audit, from where, and whom to believe.
type Options struct {
	// Trust has the keys of the log and its publishers. Required.
	Trust *receipt.Trust
	// Sources are the places to read from, at least one. A file that one of them
	// does not have, or has damaged, is taken from the next.
	Sources []*client.LogReader
	// Checkpoint is the signed note of the head to audit; nil: the newest that the
	// sources have.
	Checkpoint []byte
	// Since is a head that was verified before and that the log must continue.
	Since *client.Head
	// WithoutBodies leaves out bodies and publication rules: signatures, hashes and
	// chains only. The verdict is then about those.
	WithoutBodies bool
	// Roster is that of the alliance in which Trust.City is a member; nil: Trust is all that is known. With it the anchors in
	// the log tell when its entries were seen. And what the log's node took by an officer's key that had ended, before it could
	// know, counts for nothing, is listed, and is no fault of the log.
	Roster *roster.Roster
	// Progress is told, in order, how many leaves are done. Called from one
	// goroutine, once for each bundle of leaves.
	Progress func(done, total uint64)
	// Workers compute; default: one for each processor.
	Workers int
	// Fetches are how many bodies may be asked for at once; default 32.
	Fetches int
}

func (o *Options) setDefaults() {
	if o.Workers == 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}
	if o.Fetches == 0 {
		o.Fetches = 32
	}
	if o.Progress == nil {
		o.Progress = func(uint64, uint64) {}
	}
}

// Run audits a log. What is wrong with the log is in the report; an error says that
// there is none, because the options make no sense or ctx ended.
func Run(ctx context.Context, opts Options) (*Report, error) {
	if opts.Trust == nil || len(opts.Sources) == 0 {
		return nil, errors.New("auditing: a trust file and a place to read from are needed")
	}
	opts.setDefaults()
	a := newAuditor(opts)
	if err := a.run(ctx); err != nil {
		return nil, fmt.Errorf("auditing %s: %w", opts.Trust.Origin, err)
	}
	a.report.finish(a.sources.problems())
	return a.report, nil
}

type auditor struct {
	opts    Options
	member  *roster.Member // whose log it is; nil outside of an alliance
	sources *sources
	report  *Report
}

func newAuditor(opts Options) *auditor {
	a := &auditor{opts: opts, sources: &sources{readers: opts.Sources}, report: newReport(opts)}
	if opts.Roster != nil {
		a.member = opts.Roster.Member(opts.Trust.City)
	}
	return a
}

// run fills the report. Only ctx's end is an error.
func (a *auditor) run(ctx context.Context) error {
	head, ok, err := a.head(ctx)
	if err != nil || !ok {
		return err
	}
	a.report.compare(&proof.Range{})
	edge, t, err := newSpine(ctx, a.sources, head)
	switch {
	case err != nil:
		return err
	case t == damaged:
		a.report.fail(edgeTiles + " do not lead to the signed root")
		return nil
	case t != fine:
		a.report.unknown(edgeTiles + " can't be read")
		return nil
	}
	return a.replay(ctx, head, edge)
}

// replay runs the pipeline: bundles are fetched and checked side by side, their
// bodies fetched side by side, and their leaves followed one after the other.
func (a *auditor) replay(ctx context.Context, head client.Head, edge *spine) error {
	// Whatever ends the replay early, a stop for too much trouble too, ends the
	// other stages.
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	group, ctx := errgroup.WithContext(ctx)
	bundles := a.bundles(ctx, group, head, edge)
	leaves := a.bodies(ctx, group, bundles)
	f := newFollower(a, head)
	group.Go(func() error {
		defer stop()
		return f.follow(ctx, leaves)
	})
	if err := group.Wait(); err != nil && !(f.done && errors.Is(err, context.Canceled)) {
		return err
	}
	return nil
}
