package mirror

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// turn is the total time that one source gets for its requests. At 2 Mbit/s that is enough for the largest step.
const turn = time.Minute

// errSlow says that a source has had its turn.
var errSlow = errors.New("it takes too long")

// limited restricts a source to one turn and to the byte rate. Waiting for the rate does not use up the turn, so a low
// rate causes no timeouts.
type limited struct {
	Source
	origin string
	debts  *debts
	watch  *watch
}

// limit gives a source of a log a turn.
func (b *bounds) limit(src Source, origin string) limited {
	return limited{src, origin, b.debts, &watch{}}
}

// debts enforces the limit of bytes per second. Logs that are being fetched share it equally, and each waits only for
// its own bytes.
type debts struct {
	rate int64 // bytes per second; 0: no limit

	mu  sync.Mutex           // guards due
	due map[string]time.Time // by origin, when all is paid
}

// ahead is what a log may owe before it waits: a step of usual size goes through at once.
const ahead = time.Second

// wait returns once a log owes little enough to be asked for more.
func (d *debts) wait(ctx context.Context, origin string) error {
	d.mu.Lock()
	due := d.due[origin]
	d.mu.Unlock()
	if left := time.Until(due.Add(-ahead)); left > 0 {
		sleep(ctx, left)
	}
	return ctx.Err()
}

// charge adds what came of a log to its debt.
func (d *debts) charge(origin string, bytes int) {
	if d.rate <= 0 {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(d.due, func(_ string, due time.Time) bool { return !due.After(now) })
	if _, owes := d.due[origin]; !owes {
		d.due[origin] = now
	}
	seconds := float64(bytes) / float64(d.rate) * float64(len(d.due))
	d.due[origin] = d.due[origin].Add(time.Duration(seconds * float64(time.Second)))
}

// watch adds up the time in which at least one request was out.
type watch struct {
	mu    sync.Mutex // guards the following
	out   int
	since time.Time
	used  time.Duration
}

func (w *watch) start() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.out++; w.out == 1 {
		w.since = time.Now()
	}
}

func (w *watch) stop() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.out--; w.out == 0 {
		w.used += time.Since(w.since)
	}
}

func (w *watch) read() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.out > 0 {
		return w.used + time.Since(w.since)
	}
	return w.used
}

// late reports whether half of the turn is over. The follower then stores what it has before it asks for more.
func (w *watch) late() bool { return w.read() > turn/2 }

// get waits, asks, and charges what came.
func get[T any](ctx context.Context, l limited, ask func(context.Context) (T, error), size func(T) int) (T, error) {
	var none T
	if err := l.debts.wait(ctx, l.origin); err != nil {
		return none, err
	}
	left := turn - l.watch.read()
	if left <= 0 {
		return none, errSlow
	}
	bounded, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	bounded, read := withMeter(bounded)
	l.watch.start()
	v, err := ask(bounded)
	l.watch.stop()
	l.debts.charge(l.origin, max(size(v), int(read.Load())))
	if err != nil && bounded.Err() != nil && ctx.Err() == nil {
		return none, errSlow
	}
	return v, err
}

func sizes(all [][]byte) (n int) {
	for _, b := range all {
		n += len(b)
	}
	return n
}

func (l limited) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	ask := func(ctx context.Context) ([]proof.Hash, error) { return l.Source.Tile(ctx, level, index, width) }
	return get(ctx, l, ask, func(h []proof.Hash) int { return len(h) * sha256.Size })
}

func (l limited) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	return get(ctx, l, func(ctx context.Context) ([][]byte, error) { return l.Source.Bundle(ctx, index, width) }, sizes)
}

func (l limited) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return get(ctx, l, func(ctx context.Context) ([]byte, error) { return l.Source.File(ctx, sum) }, func(b []byte) int { return len(b) })
}

func (l limited) Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return get(ctx, l, func(ctx context.Context) ([]byte, error) { return l.Source.Attachment(ctx, sum) }, func(b []byte) int { return len(b) })
}

// tails is a Source that can leave out the first entries of a bundle, as *client.LogReader can.
type tails interface {
	BundleFrom(ctx context.Context, index uint64, skip, width int) ([][]byte, error)
	FilesFrom(ctx context.Context, index uint64, skip, width int) ([][]byte, error)
}

// BundleFrom implements tails.
func (l limited) BundleFrom(ctx context.Context, index uint64, skip, width int) ([][]byte, error) {
	if t, ok := l.Source.(tails); ok {
		return get(ctx, l, func(ctx context.Context) ([][]byte, error) { return t.BundleFrom(ctx, index, skip, width) }, sizes)
	}
	all, err := l.Bundle(ctx, index, width)
	return all[min(skip, len(all)):], err
}

// FilesFrom implements tails.
func (l limited) FilesFrom(ctx context.Context, index uint64, skip, width int) ([][]byte, error) {
	if t, ok := l.Source.(tails); ok {
		return get(ctx, l, func(ctx context.Context) ([][]byte, error) { return t.FilesFrom(ctx, index, skip, width) }, sizes)
	}
	all, err := get(ctx, l, func(ctx context.Context) ([][]byte, error) { return l.Files(ctx, index, width) }, sizes)
	return all[min(skip, len(all)):], err
}
