package remote

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// lateAfter is how long a roll call goes on once a quorum of the witnesses has answered.
const lateAfter = 2 * time.Second

// ErrLate is the error of a node for which a roll call did not wait. client.IsAway holds for it.
var ErrLate = fmt.Errorf("no answer %v after most witnesses had answered: %w", lateAfter, os.ErrDeadlineExceeded)

// A RollCall finds the nodes of an alliance that answer, without waiting long for one that hangs.
// It may take several rounds, as when the first answers name more nodes. The zero value is ready.
type RollCall struct {
	answered map[string]bool // by address
	took     time.Duration   // how long the round went until a quorum had answered
}

// Reply is what one node gave in a roll call.
type Reply[T any] struct {
	Node  string
	Value T
	Err   error
}

// CallRoll asks all nodes at once, and returns their replies in the order of nodes. Two seconds
// after a quorum of v's witnesses has answered without an error, the rest get ErrLate. Without a
// quorum it waits for every node. ask must return when its context ends.
func CallRoll[T any](ctx context.Context, roll *RollCall, v *root.Root, nodes []string, ask func(ctx context.Context, node string) (T, error)) []Reply[T] {
	if roll.answered == nil {
		roll.answered = map[string]bool{}
	}
	began := time.Now()
	limited, release := roll.Limit(ctx, v)
	defer release()
	asking, cancel := context.WithCancelCause(limited)
	defer cancel(nil)

	replies := make([]Reply[T], len(nodes))
	numbers := make([]int, len(nodes))
	for i := range numbers {
		numbers[i] = i
	}
	for i, err := range Ask(asking, numbers, Limits{}, func(ctx context.Context, i int) (int, error) {
		value, err := ask(ctx, nodes[i])
		if err != nil && errors.Is(context.Cause(ctx), ErrLate) {
			err = ErrLate
		}
		replies[i] = Reply[T]{nodes[i], value, err}
		return i, err
	}) {
		hadQuorum := roll.hasQuorum(v)
		roll.answered[nodes[i]] = err == nil
		if !hadQuorum && roll.hasQuorum(v) {
			roll.took = time.Since(began)
			defer time.AfterFunc(lateAfter, func() { cancel(ErrLate) }).Stop()
		}
	}
	return replies
}

// Limit gives a question the time that it would have had in the round in which a quorum of v's
// witnesses answered. If none has, it sets no limit. Several goroutines may call it between rounds.
func (r *RollCall) Limit(ctx context.Context, v *root.Root) (context.Context, context.CancelFunc) {
	if !r.hasQuorum(v) {
		return context.WithCancel(ctx)
	}
	return context.WithTimeoutCause(ctx, r.took+lateAfter, ErrLate)
}

func (r *RollCall) hasQuorum(v *root.Root) bool {
	count := 0
	for _, w := range v.Witnesses {
		if r.answered[w.URL] {
			count++
		}
	}
	return count >= v.Terms.Quorum
}
