package registry

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Log is the registry's own log, on the node that keeps it.
type Log interface {
	Source
	// Checkpoint returns the newest signed head; nil while the log is empty.
	Checkpoint(ctx context.Context) ([]byte, error)
	// Append appends an entry with its file, and returns its index once it is durable and signed.
	Append(ctx context.Context, entry, file []byte) (index uint64, err error)
}

// RefusedError says which rule a file would break.
type RefusedError struct{ Err error }

func (e *RefusedError) Error() string { return fmt.Sprintf("refused: %v", e.Err) }

// Unwrap returns the rule.
func (e *RefusedError) Unwrap() error { return e.Err }

// Door appends files to the registry one at a time, because the effect of each depends on all earlier ones.
type Door struct {
	log    Log
	cached *roster.Roster // see NewDoor

	appending sync.Mutex // held from checking a file until its entry is applied

	mu     sync.Mutex // guards roster
	roster *roster.Roster
}

// NewDoor returns the door of a log. cached is a roster that this node has replayed before, or an
// empty one. The first replay goes on from it if that leads to the log's signed head.
func NewDoor(log Log, cached *roster.Roster) *Door {
	return &Door{log: log, cached: cached, roster: &roster.Roster{}}
}

// Roster returns the roster after all entries of the log, final or not. The result is immutable.
func (d *Door) Roster() *roster.Roster {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.roster
}

// Update replays the entries that the door has not applied yet.
func (d *Door) Update(ctx context.Context) error {
	d.appending.Lock()
	defer d.appending.Unlock()
	return d.update(ctx)
}

func (d *Door) update(ctx context.Context) error {
	note, err := d.log.Checkpoint(ctx)
	if err != nil || note == nil {
		return err
	}
	head, err := checkpoint.Unverified(note)
	if err != nil || head.Size == d.Roster().Size() {
		return err
	}
	r, err := d.replay(ctx, head)
	if err != nil {
		return fmt.Errorf("reading this node's own registry: %w", err)
	}
	d.mu.Lock()
	d.roster = r
	d.mu.Unlock()
	return nil
}

// replay returns the roster at a head of the log.
func (d *Door) replay(ctx context.Context, head checkpoint.Checkpoint) (*roster.Roster, error) {
	if d.Roster().Size() == 0 && d.cached.Size() > 0 && !d.cached.Skimmed() {
		r := d.cached.Clone()
		if err := Replay(ctx, r, d.log, head); !errors.Is(err, errElsewhere) {
			return r, err
		}
	}
	r := d.Roster().Clone()
	return r, Replay(ctx, r, d.log, head)
}

// Check returns the effect that a file would have as the next entry, or a *RefusedError. It is safe for concurrent use.
func (d *Door) Check(file []byte) (roster.Event, error) {
	_, event, err := d.Roster().Entry(file)
	if err != nil {
		return event, &RefusedError{err}
	}
	return event, nil
}

// Submit appends a file. It returns a *RefusedError if the file breaks a rule; other errors come from Log.
func (d *Door) Submit(ctx context.Context, file []byte) (index uint64, err error) {
	if _, err := d.Check(file); err != nil { // reject bad files before taking the lock
		return 0, err
	}
	d.appending.Lock()
	defer d.appending.Unlock()
	if err := d.update(ctx); err != nil {
		return 0, err
	}
	entry, _, err := d.Roster().Entry(file)
	if err != nil {
		return 0, &RefusedError{err}
	}
	// Finish the append even if the caller disconnects: the next file must be judged with this one.
	ctx = context.WithoutCancel(ctx)
	if index, err = d.log.Append(ctx, entry, file); err != nil {
		return 0, err
	}
	return index, d.update(ctx)
}
