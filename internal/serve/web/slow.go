package web

import (
	"context"
	"sync"
	"time"
)

// slowTimeout bounds the one page that may take longer than timeout. Proxies usually wait a minute.
const slowTimeout = 40 * time.Second

// allowance lets one page at a time outlast the usual limits. That page gives up its turn, so that
// it delays no other. It is safe for concurrent use.
type allowance struct {
	place   chan struct{} // bounds.slow
	endTurn func()

	mu               sync.Mutex // guards the following
	isSlow, hasEnded bool
}

// extend reports whether the page may go on. A nil allowance says no.
func (a *allowance) extend() bool {
	if a == nil {
		return false
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.isSlow || a.hasEnded {
		return !a.hasEnded
	}
	select {
	case a.place <- struct{}{}:
		a.isSlow = true
		a.endTurn()
	default:
	}
	return a.isSlow
}

// end frees the turn or the place, whichever the page holds.
func (a *allowance) end() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.hasEnded = true
	if a.isSlow {
		<-a.place
	} else {
		a.endTurn()
	}
}

// limit returns a context that ends after the usual time, unless the page may then go on.
func (a *allowance) limit(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithTimeout(ctx, slowTimeout)
	usual := time.AfterFunc(timeout, func() {
		if !a.extend() {
			cancel()
		}
	})
	return ctx, func() {
		usual.Stop()
		cancel()
	}
}
