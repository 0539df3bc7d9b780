package mirror

import (
	"context"
	"errors"
	"fmt"
	"time"
)

var (
	// errLacks says that a source does not have all files of its entries. Another one may.
	errLacks = errors.New("it lacks bodies or attachments that its entries commit to")
	// errUnfinished says that there is more than the sources could give in their turns. It says nothing against the log.
	errUnfinished = errors.New("copy incomplete; the next try resumes here")
)

// follow takes a log from its sources, the best first. Each has a turn, and goes on where the one before it ended.
//
// In the first round a source is skipped as soon as it lacks a file, so it delays the others once and not for every
// file. The second round accepts incomplete data.
func follow(ctx context.Context, f follower) error {
	if size, _ := f.log.Head(); size < f.head.Size {
		defer f.bounds.queue(ctx, f.head.Origin)()
	}
	var errs []error
	unfinished := false
	for _, f.whole = range []bool{true, false} {
		errs = nil
		for _, src := range f.known.Sources {
			f.src, f.came = f.bounds.limit(src, f.head.Origin), false
			err := f.run(ctx)
			var limit *LimitError
			if err == nil || errors.As(err, &limit) {
				return err
			}
			errs = append(errs, fmt.Errorf("%s: %w", src, err))
			if ctx.Err() != nil {
				return fmt.Errorf("mirroring %s: %w", f.head.Origin, errors.Join(errs...))
			}
			unfinished = unfinished || f.came && f.src.watch.late()
		}
	}
	switch {
	case unfinished:
		errs = append(errs, errUnfinished)
	case len(errs) == 0:
		errs = append(errs, errors.New("no place is known that serves it"))
	}
	return fmt.Errorf("mirroring %s: %w", f.head.Origin, errors.Join(errs...))
}

// usualFetch is longer than the fetch of a few entries takes, even from the other side of the world.
const usualFetch = 500 * time.Millisecond

// queue lets a fetch of the log that is under way end first, or both would be sent the same entries.
// It does not wait for long, because that one may be stuck at a slow source.
func (b *bounds) queue(ctx context.Context, origin string) (leave func()) {
	stored, _ := b.queues.LoadOrStore(origin, make(chan struct{}, 1))
	select {
	case stored.(chan struct{}) <- struct{}{}:
		return func() { <-stored.(chan struct{}) }
	case <-time.After(usualFetch):
	case <-ctx.Done():
	}
	return func() {}
}

// outlasting returns a context that ends usualFetch after ctx. A log hangs up once enough mirrors have
// answered. If the others dropped what is on its way, they would be sent it again with each later head.
func outlasting(ctx context.Context) (context.Context, context.CancelFunc) {
	longer, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(usualFetch, cancel) })
	return longer, func() {
		stop()
		cancel()
	}
}
