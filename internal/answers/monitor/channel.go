package monitor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
)

// Channel is one way to the user.
type Channel struct {
	// Name is stored with what waits. It holds no address, so that a wrong one can be corrected.
	Name string
	// States says that it also gets the events of kind watch.State, which are no news.
	States bool
	Send   func(context.Context, watch.Event) error
}

// DeliveryError says that a channel did not take an event.
type DeliveryError struct {
	Channel string
	Err     error
}

func (e *DeliveryError) Error() string { return fmt.Sprintf("delivering by %s: %v", e.Channel, e.Err) }

// Try sends one event within notify.Timeout. Its error is a *DeliveryError.
func (c Channel) Try(ctx context.Context, e watch.Event) error {
	ctx, cancel := context.WithTimeout(ctx, notify.Timeout)
	defer cancel()
	if err := c.Send(ctx, e); err != nil {
		return &DeliveryError{c.Name, err}
	}
	return nil
}

// waiting is an event that some channels have not taken yet.
type waiting struct {
	Event watch.Event    `json:"event"`
	Tries map[string]int `json:"tries"` // by the names of those channels
}

func (f *Folder) queue(e watch.Event, channels []Channel) {
	tries := map[string]int{}
	for _, c := range channels {
		if c.States || e.Kind != watch.State {
			tries[c.Name] = 0
		}
	}
	f.state.Waiting = append(f.state.Waiting, &waiting{e, tries})
}

// maxFailures is after how many failures Deliver leaves a channel alone.
const maxFailures = 3

// Deliver sends what waits for a channel, oldest first. After a failure it goes on with the events
// that were tried least, so that those which the channel always refuses hold up no others.
func (f *Folder) Deliver(ctx context.Context, c Channel) (failed error) {
	todo := slices.DeleteFunc(slices.Clone(f.state.Waiting), func(w *waiting) bool {
		_, waits := w.Tries[c.Name]
		return !waits
	})
	for i, failures := 0, 0; i < len(todo) && failures < maxFailures; i++ {
		w := todo[i]
		if err := c.Try(ctx, w.Event); err != nil {
			failed, failures = err, failures+1
			w.Tries[c.Name]++
			slices.SortStableFunc(todo[i+1:], func(x, y *waiting) int { return x.Tries[c.Name] - y.Tries[c.Name] })
			continue
		}
		delete(w.Tries, c.Name)
		if err := f.noteSent(w.Event.ID, c.Name); err != nil {
			return err
		}
	}
	if err := f.store(); err != nil {
		return err
	}
	return failed
}

// noteSent spares a long queue a write of the whole state for each event. A torn line names no event.
func (f *Folder) noteSent(id, channel string) error {
	file, err := os.OpenFile(f.Path("sent"), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = file.WriteString("\n" + id + " " + channel)
	return errors.Join(err, file.Close())
}

func (f *Folder) readSent() error {
	b, err := userfile.Read(f.Path("sent"), maxFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	sent := map[string]bool{}
	for line := range strings.SplitSeq(string(b), "\n") {
		sent[line] = true
	}
	for _, w := range f.state.Waiting {
		maps.DeleteFunc(w.Tries, func(channel string, _ int) bool { return sent[w.Event.ID+" "+channel] })
	}
	return err
}
