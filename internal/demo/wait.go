package demo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// patience is how long the demo waits while no log moves.
	patience = 2 * time.Minute
	// longestWait ends a wait during which the logs only go on writing anchors.
	longestWait = 15 * patience
)

// until is await for the demo's nodes. It ends at once if one of them does.
func (d *demo) until(ctx context.Context, what string, done func(context.Context) (bool, error)) error {
	var gone error
	err := await(ctx, d.sizes, func(ctx context.Context) (bool, error) {
		for _, m := range d.members {
			if m.process == nil {
				continue
			}
			select {
			case <-m.process.done:
				gone = errors.Join(fmt.Errorf("the node of %s has ended", m.id), m.process.err)
				return true, nil
			default:
			}
		}
		return done(ctx)
	})
	if err = errors.Join(err, gone); err != nil {
		return fmt.Errorf("waiting for %s: %w", what, err)
	}
	return nil
}

// await polls done until it returns true, for as long as the result of progress keeps changing. An
// error of done means "not yet", because any request may time out on a busy machine.
func await(ctx context.Context, progress func(context.Context) []uint64, done func(context.Context) (bool, error)) error {
	begun, looked := time.Now(), time.Now()
	var before []uint64
	for {
		ok, err := done(ctx)
		if ok && err == nil {
			return nil
		}
		if time.Since(looked) > patience {
			now := progress(ctx)
			if slices.Equal(now, before) || time.Since(begun) > longestWait {
				return errors.Join(fmt.Errorf("it has not come in %v", time.Since(begun).Round(time.Second)), err)
			}
			before, looked = now, time.Now()
		}
		// Asking takes the processor from those who are waited for.
		if err := pause(ctx, min(25*time.Millisecond+time.Since(begun)/8, time.Second)); err != nil {
			return err
		}
	}
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}

// sizes returns the sizes of the newest and of the final head of each log, or 0 where none is shown.
func (d *demo) sizes(ctx context.Context) (all []uint64) {
	logs := []string{d.members[0].url() + "/registry/log"}
	for _, m := range d.members {
		logs = append(logs, m.url()+"/log")
	}
	for _, log := range logs {
		newest, _ := sizeAt(ctx, log+"/checkpoint")
		final, _ := sizeAt(ctx, log+"/final")
		all = append(all, newest, final)
	}
	return all
}

// sizeAt returns the size of the head at an address, or 0 if the node says that it has none.
func sizeAt(ctx context.Context, url string) (uint64, error) {
	note, code, err := fetch(ctx, http.MethodGet, url, nil)
	if err != nil || code == http.StatusNotFound {
		return 0, err
	}
	head, err := checkpoint.Unverified(note)
	return head.Size, err
}

// finalSize returns the size of the log's newest final head, or 0 if its node shows none.
func (m *member) finalSize(ctx context.Context) uint64 {
	size, _ := sizeAt(ctx, m.url()+"/log/final")
	return size
}
