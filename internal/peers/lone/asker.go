package lone

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

const (
	// MinPerDay is the lowest daily rate. A quarter of it must be enough for one round.
	MinPerDay = 4 * cosigning.MaxAsked
	// roundTimeout is how long a witness may take.
	roundTimeout = 10 * time.Second
	// firstRetry is the pause after the first round that failed. It doubles with each further one.
	firstRetry = 2 * time.Second
)

// Log is the log whose heads are cosigned.
type Log interface {
	cosigning.Prover
	// Heads returns the notes of the newest published head and of the newest final one. Each may be nil.
	Heads() (published, final []byte)
	// Finalize stores a final head.
	Finalize(ctx context.Context, note []byte) error
}

// Options of New. All but Transport and Logger are required.
type Options struct {
	Log Log
	// Keys are the log's keys.
	Keys   []*checkpoint.Verifier
	Policy *policy.Policy
	// PerDay is the most requests to one witness in 24 hours, at least MinPerDay.
	PerDay int
	// File remembers how many requests were made lately.
	File      string
	Transport http.RoundTripper
	Logger    *slog.Logger
}

// Asker asks the witnesses of one log.
type Asker struct {
	opts      Options
	witnesses []cosigning.Witness
	collector *cosigning.Collector
	requests  *counter
	pace      *pace
	head      cosigning.Head // shown last; it keeps its cosignatures for the next try
}

// New returns an asker. It asks nobody before Run.
func New(opts Options) (*Asker, error) {
	if opts.PerDay < MinPerDay {
		return nil, fmt.Errorf("%d requests a day, want at least %d", opts.PerDay, MinPerDay)
	}
	opts.Logger = cmp.Or(opts.Logger, slog.New(slog.DiscardHandler))
	a := &Asker{opts: opts, requests: &counter{next: cmp.Or(opts.Transport, http.DefaultTransport), byURL: map[string]int{}}}
	for _, w := range opts.Policy.Witnesses {
		if w.URL != "" {
			a.witnesses = append(a.witnesses, cosigning.Witness{Key: w.Key, URL: w.URL})
		}
	}
	a.collector = cosigning.New(&http.Client{
		Transport:     a.requests,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}, roundTimeout)
	var err error
	a.pace, err = openPace(opts.File, opts.PerDay)
	return a, err
}

// Run makes the newest head final, at once and after each signal on changed, until ctx ends.
func (a *Asker) Run(ctx context.Context, changed <-chan struct{}) {
	retry := firstRetry
	for {
		var later <-chan time.Time
		wait, err := a.step(ctx)
		switch {
		case ctx.Err() != nil:
			return
		case err != nil:
			a.opts.Logger.Warn("the newest head is not final", slog.Any("err", err))
			// The longest pause lets the bucket fill again while the witnesses do not know the log yet.
			later, retry = time.After(retry), min(2*retry, max(2*a.pace.each, time.Minute))
		case wait > 0:
			later = time.After(wait)
		default:
			retry = firstRetry
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-later:
		}
	}
}

// step makes the newest head final, or returns how long the daily rate makes it wait.
func (a *Asker) step(ctx context.Context) (wait time.Duration, err error) {
	note, final := a.opts.Log.Heads()
	if note == nil {
		return 0, nil
	}
	head, err := checkpoint.Unverified(note)
	if err != nil || head.Size == 0 {
		return 0, err
	}
	// The stored final head may be by an earlier policy.
	if t, err := a.opts.Policy.Count(final, a.opts.Keys); err == nil && t.Final && t.Head.Size >= head.Size {
		return 0, nil
	}
	if wait = a.pace.wait(time.Now(), cosigning.MaxAsked); wait > 0 {
		return wait, nil
	}
	round, err := a.ask(ctx, note)
	if err != nil {
		return 0, err
	}
	tally, err := a.opts.Policy.Count(round.Notes[0], a.opts.Keys)
	if err != nil {
		return 0, err
	}
	var missing []error
	for _, name := range slices.Sorted(maps.Keys(round.Missing)) {
		missing = append(missing, fmt.Errorf("%s: %w", name, round.Missing[name]))
		if errors.As(round.Missing[name], new(*cosigning.AheadError)) {
			a.opts.Logger.Error("a witness says that it has seen more of this log than there is", slog.Any("says", round.Missing[name]))
		}
	}
	if !tally.Final {
		return 0, fmt.Errorf("%v signed, want %s: %w", tally, a.opts.Policy.Rule(), errors.Join(missing...))
	}
	if len(missing) > 0 {
		a.opts.Logger.Warn("the newest head is final without some witnesses", slog.Any("err", errors.Join(missing...)))
	}
	return 0, a.opts.Log.Finalize(ctx, round.Notes[0])
}

// ask shows a head to all witnesses. It pays for the longest possible round first, so that a crash loses no request.
func (a *Asker) ask(ctx context.Context, note []byte) (*cosigning.Round, error) {
	if !bytes.Equal(note, a.head.Note) {
		a.head = cosigning.Head{Note: note, Prover: a.opts.Log, Signed: &cosigning.Signatures{}}
	}
	began := time.Now()
	if err := a.pace.take(began, cosigning.MaxAsked); err != nil {
		return nil, err
	}
	round, err := a.collector.Collect(ctx, a.witnesses, len(a.witnesses), a.head)
	return round, errors.Join(err, a.pace.take(began, a.requests.most()-cosigning.MaxAsked))
}

// counter counts the requests to each witness.
type counter struct {
	next http.RoundTripper

	mu    sync.Mutex // guards byURL
	byURL map[string]int
}

// RoundTrip implements http.RoundTripper.
func (c *counter) RoundTrip(r *http.Request) (*http.Response, error) {
	c.mu.Lock()
	c.byURL[r.URL.String()]++
	c.mu.Unlock()
	return c.next.RoundTrip(r)
}

// most returns the largest count, and starts again from 0.
func (c *counter) most() (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, count := range c.byURL {
		n = max(n, count)
	}
	clear(c.byURL)
	return n
}
