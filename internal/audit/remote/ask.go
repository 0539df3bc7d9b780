package remote

import (
	"context"
	"iter"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// Limits bound one round of questions. The zero value asks everybody at once, and waits as long as
// the context allows.
type Limits struct {
	// Timeout is for all questions together. It does not bound what the caller does with an answer.
	Timeout time.Duration
	// AtOnce is how many questions may be open. The next source is asked only after the caller has
	// seen an answer, so a caller that has heard enough burdens nobody else.
	AtOnce int
	// Spare is how long the sources after the first AtOnce are left alone while any question is open.
	Spare time.Duration
}

// Ask calls ask for the sources side by side, and yields one result for each, in the order of
// arrival. A source that is listed twice is asked twice. Leaving the loop cancels the open
// questions and waits for them, so ask must return when its context ends.
func Ask[S, T any](ctx context.Context, sources []S, limits Limits, ask func(context.Context, S) (T, error)) iter.Seq2[T, error] {
	type answer struct {
		value T
		err   error
	}
	return func(yield func(T, error) bool) {
		var open sync.WaitGroup
		defer open.Wait()
		asking, cancel := within(ctx, limits.Timeout)
		defer cancel()
		answers := make(chan answer, len(sources))
		asked := 0
		var sparing <-chan time.Time
		if limits.Spare > 0 {
			sparing = time.After(limits.Spare)
		}
		for heard := 0; heard < len(sources); {
			for asked < len(sources) && (limits.AtOnce == 0 || asked-heard < limits.AtOnce) {
				if sparing != nil && asked >= limits.AtOnce && asked > heard {
					break
				}
				source := sources[asked]
				open.Go(func() {
					value, err := ask(asking, source)
					answers <- answer{value, err}
				})
				asked++
			}
			select {
			case <-sparing:
				sparing = nil
			case got := <-answers:
				heard++
				if !yield(got.value, got.err) {
					return
				}
			}
		}
	}
}

// within returns a context that ends after a timeout, unless that is 0.
func within(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	if timeout == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, timeout)
}

// AskAll is Ask for the servers at some URLs, all at once.
func AskAll[T any](ctx context.Context, nodes *Nodes, urls []string, timeout time.Duration, ask func(context.Context, *client.Web) (T, error)) iter.Seq2[T, error] {
	return Ask(ctx, urls, Limits{Timeout: timeout}, func(ctx context.Context, url string) (none T, err error) {
		web, err := nodes.Web(url)
		if err != nil {
			return none, err
		}
		return ask(ctx, web)
	})
}
