package priority

import (
	"context"
	"errors"
	"net/netip"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// share throttles readers during a publication: after an answer, the next one waits this many times its duration.
	share = 9

	// maxPause bounds that wait, so that one long answer does not close the gate for readers.
	maxPause = 50 * time.Millisecond

	// maxWaiting and maxWait bound how many readers wait in one lane and for how long.
	maxWaiting = 1024
	maxWait    = 2 * time.Second
)

// RetryAfter is how long a reader that got ErrBusy should stay away.
const RetryAfter = time.Second

// ErrBusy refuses a reader because too many wait, or because it waited for too long.
var ErrBusy = errors.New("the node is busy: ask again in a second")

// Lane is a queue at the gate. Lanes take turns, so a flood delays only the readers who ask the same kind of
// question from the same network.
type Lane struct {
	From  netip.Prefix
	Route string // a gRPC method or an HTTP pattern
}

type queue struct {
	front   chan struct{} // held by the one reader of the lane who waits for a slot
	waiting int
}

// Gate lets readers through. The zero value is not usable. Its methods may be called from several goroutines.
type Gate struct {
	publishing atomic.Int64
	slots      chan struct{} // a token for each reader that may compute

	mu    sync.Mutex // guards the following
	lanes map[Lane]*queue
	next  time.Time // while something is being published no reader begins earlier
}

// New returns a gate for the processors of this machine.
func New() *Gate {
	return &Gate{slots: make(chan struct{}, runtime.GOMAXPROCS(0)), lanes: map[Lane]*queue{}}
}

// Publishing says that something is being published until done is called.
func (g *Gate) Publishing() (done func()) {
	g.publishing.Add(1)
	return func() { g.publishing.Add(-1) }
}

// Yield makes background work that took d rest as readers do, if something is being published. It returns early once
// nothing is.
func (g *Gate) Yield(ctx context.Context, d time.Duration) {
	for left := share * d; left > 0 && g.publishing.Load() > 0; left -= maxPause {
		select {
		case <-time.After(min(left, maxPause)):
		case <-ctx.Done():
			return
		}
	}
}

// Read waits for a reader's turn. After nil, release must be called as soon as the answer is computed; calling it again
// does nothing. The error is ErrBusy or that of ctx.
func (g *Gate) Read(ctx context.Context, lane Lane) (release func(), err error) {
	if err := g.takeSlot(ctx, lane); err != nil {
		return nil, err
	}
	if err := g.pause(ctx); err != nil {
		<-g.slots
		return nil, err
	}
	start := time.Now()
	return sync.OnceFunc(func() {
		g.took(time.Since(start))
		<-g.slots
	}), nil
}

func (g *Gate) takeSlot(ctx context.Context, lane Lane) error {
	front, waiting := g.count(lane, 1)
	defer g.count(lane, -1)
	if waiting > maxWaiting {
		return ErrBusy
	}
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, ErrBusy)
	defer cancel()
	select {
	case front <- struct{}{}:
		defer func() { <-front }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	select {
	case g.slots <- struct{}{}:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// count changes the number of readers who wait in a lane.
func (g *Gate) count(lane Lane, delta int) (front chan struct{}, waiting int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	q := g.lanes[lane]
	if q == nil {
		q = &queue{front: make(chan struct{}, 1)}
		g.lanes[lane] = q
	}
	if q.waiting += delta; q.waiting == 0 {
		delete(g.lanes, lane)
	}
	return q.front, q.waiting
}

// pause waits until readers may go on, if something is being published.
func (g *Gate) pause(ctx context.Context) error {
	for g.publishing.Load() > 0 {
		g.mu.Lock()
		left := time.Until(g.next)
		g.mu.Unlock()
		if left <= 0 {
			return nil
		}
		timer := time.NewTimer(left)
		select {
		case <-timer.C:
		case <-ctx.Done():
			timer.Stop()
			return ctx.Err()
		}
	}
	return nil
}

// took charges an answer's duration to the readers if a publication is running.
func (g *Gate) took(d time.Duration) {
	if g.publishing.Load() == 0 {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if now := time.Now(); g.next.Before(now) {
		g.next = now
	}
	g.next = g.next.Add(min(share*d, maxPause))
}
