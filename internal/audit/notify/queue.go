package notify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// Item is what waits in a queue. An urgent one goes ahead of the others.
type Item interface{ IsUrgent() bool }

// Channel is one way to a person.
type Channel[T Item] struct {
	// Name is stored with what waits. It holds no address, so that a wrong one can be corrected.
	Name string
	// To is set if several channels share the name, and Of then has that of each.
	To   string
	Of   []string
	Send func(context.Context, T) error
	// IsChat says that people read it, and that its service limits the number of messages.
	IsChat bool
	// IsProgram says that a program reads it, by the keys of the item's JSON.
	IsProgram bool
	// OnlyUrgent leaves the other items for a later call, so that they hold up no alarm on another channel.
	OnlyUrgent bool

	rest func() // if set, it follows the last message of a call
}

// DeliveryError says that a channel did not take a message.
type DeliveryError struct {
	Channel string
	Err     error
}

func (e *DeliveryError) Error() string { return fmt.Sprintf("delivering by %s: %v", e.Channel, e.Err) }

const (
	// maxFailures is after how many failures Deliver leaves a channel alone.
	maxFailures = 3
	// patience is how long one call obeys requests to wait. Its caller has news to look for.
	patience = 5 * time.Minute
)

// Try sends one item at once. Its error is a *DeliveryError.
func (c Channel[T]) Try(ctx context.Context, item T) error {
	if c.rest != nil {
		defer c.rest()
	}
	if err := c.try(ctx, item, time.Now().Add(Timeout)); err != nil {
		return &DeliveryError{c.Name, err}
	}
	return nil
}

func (c Channel[T]) try(ctx context.Context, item T, until time.Time) error {
	for tries := 1; ; tries++ {
		limited, cancel := context.WithTimeout(ctx, Timeout)
		err := c.Send(limited, item)
		cancel()
		wait, isBusy := errors.AsType[busyError](err)
		if !isBusy || tries > maxFailures || time.Duration(wait) > time.Until(until) {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(time.Duration(wait)):
		}
	}
}

// Waiting is an item that some channels have not taken yet. It is done when Tries is empty.
type Waiting[T Item] struct {
	Event   T              `json:"event"`
	Tries   map[string]int `json:"tries"`             // by the names of those channels
	Reached []string       `json:"reached,omitempty"` // each Channel.To that has it
}

// Deliver sends what waits for a channel: urgent items first, and then the oldest. After a failure it goes
// on with those that were tried least, so that what the channel always refuses holds up nothing. sent
// hears of each item that needs the channel's name no more. Any other error than its own is a *DeliveryError.
func Deliver[T Item](ctx context.Context, queue []*Waiting[T], c Channel[T], sent func(T) error) (failed error) {
	if c.rest != nil {
		defer c.rest()
	}
	var urgent, todo []*Waiting[T]
	for _, w := range queue {
		if _, waits := w.Tries[c.Name]; waits && w.Event.IsUrgent() {
			urgent = append(urgent, w)
		} else if waits && !c.OnlyUrgent {
			todo = append(todo, w)
		}
	}
	todo = append(urgent, todo...)
	for i, failures, until := 0, 0, time.Now().Add(patience); i < len(todo) && failures < maxFailures; i++ {
		w := todo[i]
		if !slices.Contains(w.Reached, c.To) {
			if err := c.try(ctx, w.Event, until); errors.As(err, new(busyError)) || errors.As(err, new(*ServerError)) {
				return &DeliveryError{c.Name, err}
			} else if err != nil {
				failed, failures = &DeliveryError{c.Name, err}, failures+1
				w.Tries[c.Name]++
				slices.SortStableFunc(todo[i+1:], func(x, y *Waiting[T]) int { return x.Tries[c.Name] - y.Tries[c.Name] })
				continue
			} else if c.To != "" {
				w.Reached = append(w.Reached, c.To)
			}
		}
		if !slices.ContainsFunc(c.Of, func(to string) bool { return !slices.Contains(w.Reached, to) }) {
			delete(w.Tries, c.Name)
			if err := sent(w.Event); err != nil {
				return err
			}
		}
	}
	return failed
}
