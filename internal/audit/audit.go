package audit

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync/atomic"
	"time"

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
	// Final is the note that a lone log calls its newest final head, or nil. It is checked if Trust has a policy.
	Final []byte
	// Since is a head that was verified before and that the log must continue.
	Since *client.Head
	// WithoutBodies leaves out bodies and publication rules: signatures, hashes and
	// chains only. The verdict is then about those.
	WithoutBodies bool
	// Roster is the roster of Trust.City's alliance, or nil. With a roster, the audit derives log time from the
	// anchors. It also lists and ignores entries that the node accepted before it learned that the officer's key had
	// ended; they are not the log's fault.
	Roster *roster.Roster
	// SkipIdle leaves the signatures of idle anchors unverified, which changes no verdict and no date.
	// The report's clock then lacks them, except for those that decide the light at AsOf.
	SkipIdle bool
	AsOf     time.Time
	// Progress receives the number of finished leaves after each bundle. It is called in order from one goroutine.
	Progress func(done, total uint64)
	// Verified is shared with another reader of the log, or nil.
	Verified *Verified
	// Workers is the number of computing goroutines; default: one per processor.
	Workers int
	// Fetches limits concurrent requests for bodies; default 32.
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

// Run audits a log and reports its faults in the result. It returns an error only if the options are invalid or ctx
// ends.
func Run(ctx context.Context, opts Options) (*Report, error) {
	if opts.Trust == nil || len(opts.Sources) == 0 {
		return nil, errors.New("auditing: a trust file and a place to read from are needed")
	}
	opts.setDefaults()
	a := newAuditor(opts)
	err := a.run(ctx)
	if errors.Is(err, errSkippedTooMuch) {
		opts.SkipIdle = false
		opts.Checkpoint = a.note
		a = newAuditor(opts)
		err = a.run(ctx)
	}
	if err != nil {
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
	note    []byte // of the audited head

	unbundled atomic.Bool // a request for a bundle of bodies has failed; more would cost a timeout each
}

func newAuditor(opts Options) *auditor {
	a := &auditor{opts: opts, sources: &sources{readers: opts.Sources}, report: newReport(opts)}
	if opts.Roster != nil {
		a.member = opts.Roster.Member(opts.Trust.City)
	}
	return a
}

// run fills the report. It fails only when ctx ends, or with errSkippedTooMuch.
func (a *auditor) run(ctx context.Context) error {
	head, ok, err := a.head(ctx)
	if err != nil || !ok {
		return err
	}
	a.witnesses(ctx, head)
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

// replay runs the pipeline. It fetches and checks bundles and bodies concurrently, and then processes the leaves in
// order.
func (a *auditor) replay(ctx context.Context, head client.Head, edge *spine) error {
	// If the replay ends early for any reason, stop the other stages.
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	group, ctx := errgroup.WithContext(ctx)
	bundles := a.bundles(ctx, group, head, edge)
	leaves := a.bodies(ctx, group, bundles)
	f := newFollower(a, head)
	var followed error // The stages that stop ends would otherwise hide it.
	group.Go(func() error {
		defer stop()
		followed = f.follow(ctx, leaves)
		return followed
	})
	err := group.Wait()
	switch {
	case errors.Is(followed, errSkippedTooMuch):
		return followed
	case f.done && errors.Is(err, context.Canceled):
		return nil
	}
	return err
}
