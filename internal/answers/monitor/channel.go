package monitor

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

type (
	// Channel is one way to the user.
	Channel = notify.Channel[watch.Event]
	// DeliveryError says that a channel did not take an event.
	DeliveryError = notify.DeliveryError

	waiting = notify.Waiting[watch.Event]
)

// Output names the one channel that also gets the events of kind watch.State, which are no news.
const Output = "output"

func (f *Folder) queue(e watch.Event, channels []Channel) {
	tries := map[string]int{}
	for _, c := range channels {
		if e.Suits(c.IsProgram) && (c.Name == Output || e.Kind != watch.State) {
			tries[c.Name] = 0
		}
	}
	f.state.Waiting = append(f.state.Waiting, &waiting{Event: e, Tries: tries})
}

// Revise lets change rewrite each event that waits. The next Commit stores that.
func (f *Folder) Revise(change func(*watch.Event)) {
	for _, w := range f.state.Waiting {
		change(&w.Event)
	}
}

// Deliver is notify.Deliver for the folder's queue.
func (f *Folder) Deliver(ctx context.Context, c Channel) error {
	return f.deliver(ctx, f.state.Waiting, c)
}

func (f *Folder) deliver(ctx context.Context, queue []*waiting, c Channel) error {
	failed := notify.Deliver(ctx, queue, c, func(e watch.Event) error { return f.noteSent(e.ID, c.Name) })
	return cmp.Or(f.store(), failed)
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
