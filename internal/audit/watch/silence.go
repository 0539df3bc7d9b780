package watch

import (
	"context"
	"time"
)

// untilSilent is like context.WithTimeout, but the time begins anew if steps has changed in it.
func untilSilent(parent context.Context, patience time.Duration, steps func() uint64) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	before := steps()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(patience):
			}
			now := steps()
			if now == before {
				cancel(context.DeadlineExceeded)
			}
			before = now
		}
	}()

	return ctx, func() {
		cancel(nil)
		<-ended
	}
}
