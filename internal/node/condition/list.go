package condition

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/node/growing"
)

const (
	// poll is how often the sources are asked.
	poll = 2 * time.Second
	// queueing is how long the list waits for the outbox to queue a message, before it saves.
	queueing = 200 * time.Millisecond
	// maxHoldBack is how long news wait behind a message that no way takes. It may be that message which is refused.
	maxHoldBack = 12 * time.Hour
)

// List is that of one node. Its zero value takes sources.
type List struct {
	sources growing.List[Source]
	listed  atomic.Pointer[[]Condition]
	pace    pace
}

// Outbox takes messages to the operator.
type Outbox interface {
	// Alarm must not block. The message must arrive in the end, also after a restart.
	Alarm(subject, text string)
	// HasUnqueuedAlarms reports whether a kill would still lose one.
	HasUnqueuedAlarms() bool
	// Ways counts the ways to her, and those of them that refuse a message that waits.
	Ways() (named, refusing int)
}

// Options of Run. All are required.
type Options struct {
	// Dir keeps the list. No other process may run one there.
	Dir    string
	Outbox Outbox
	// HowToLook is the command that shows this list, from [Server.NodeCommand].
	HowToLook string
	Now       func() time.Time
	Logger    *slog.Logger
}

// Watch adds a source, before Run or while it runs.
func (l *List) Watch(s Source) { l.sources.Add(s) }

// Counts returns how many conditions of each name are listed.
func (l *List) Counts() map[string]int {
	counts := map[string]int{}
	if listed := l.listed.Load(); listed != nil {
		for _, c := range *listed {
			counts[string(c.Name)]++
		}
	}
	return counts
}

// Run keeps the list until ctx ends.
func (l *List) Run(ctx context.Context, opts Options) {
	k := openKeeper(opts)
	defer k.file.close()
	for done := func() {}; ctx.Err() == nil; done = l.pace.wait(ctx, poll) {
		r := ask(l.sources.All())
		if ctx.Err() != nil { // What a node says while it stops is no news.
			break
		}
		k.take(ctx, r)
		l.listed.Store(new(k.stored.Conditions))
		k.save()
		done()
	}
	k.save() // The disk may have been full until now.
}

// Hurry has Run look now, and waits until the list is saved or ctx ends.
func (l *List) Hurry(ctx context.Context) { l.pace.hurry(ctx) }

// beginning is when a condition was first found: by the node's clock, and in this process.
type beginning struct{ since, seen time.Time }

// keeper is the state of Run.
type keeper struct {
	opts          Options
	file          file
	stored        stored // what the file should hold
	began         map[key]beginning
	operator, log audience
	handedOver    time.Time // the last message, or the start
	hasWarned     bool      // that the file can't be written
}

func openKeeper(opts Options) *keeper {
	k := &keeper{opts: opts, file: file{dir: opts.Dir}, began: map[key]beginning{}, handedOver: time.Now()}
	var err error
	if k.stored, err = readStored(opts.Dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
		opts.Logger.Warn("the list of conditions begins anew", slog.Any("err", err))
		k.stored = stored{}
	}
	for _, c := range k.stored.Conditions {
		k.began[c.key()] = beginning{c.Since, time.Now()}
	}
	k.operator = audience{heard: slices.Clone(k.stored.Told), waits: func(of kind) time.Duration { return of.patience }}
	k.log = audience{waits: func(kind) time.Duration { return 0 }}
	return k
}

// take brings the list up to a report, and tells the news.
func (k *keeper) take(ctx context.Context, r *Report) {
	now := k.opts.Now().UTC().Truncate(time.Second)
	listed := k.list(r, now)
	// What a source can't tell yet, as after a start, stays as it was last known.
	k.stored.Conditions = slices.DeleteFunc(slices.Clone(k.stored.Conditions), func(c Condition) bool {
		return !r.isUnknown(c.key()) || slices.ContainsFunc(listed, func(h held) bool { return h.key() == c.key() })
	})
	for _, c := range k.stored.Conditions {
		k.began[c.key()] = beginning{c.Since, time.Now()}
	}
	for _, c := range listed {
		k.stored.Conditions = append(k.stored.Conditions, c.Condition)
	}
	k.stored.Notes = r.Notes
	k.stored.Promises = r.Standings(k.stored.Conditions, k.stored.Promises)
	isOpen := func(s Standing) bool { return s.State == NotKnown }
	k.stored.Unsure = len(r.unknown) > 0 || slices.ContainsFunc(k.stored.Promises, isOpen)
	k.log.noteGone(r)
	k.log.tell(listed, now).log(ctx, k.opts.Logger)

	k.operator.noteGone(r)
	box := k.opts.Outbox
	named, refusing := box.Ways()
	if named == 0 || box.HasUnqueuedAlarms() || refusing == named && time.Since(k.handedOver) < maxHoldBack {
		return // She gets one message with all that has changed meanwhile.
	}
	n := k.operator.tell(listed, now)
	if n.isEmpty() {
		return
	}
	k.handedOver = time.Now()
	box.Alarm(n.message(now, k.opts.HowToLook))
	for end := time.Now().Add(queueing); box.HasUnqueuedAlarms() && time.Now().Before(end); {
		time.Sleep(time.Millisecond)
	}
}

// list returns the conditions of a report that have outlasted their grace, or of which she has heard.
func (k *keeper) list(r *Report, now time.Time) (listed []held) {
	began := map[key]beginning{}
	for _, c := range r.Found {
		if _, isRepeated := began[c.key()]; isRepeated {
			continue
		}
		b, goesOn := k.began[c.key()]
		if !goesOn {
			b = beginning{now, time.Now()}
		}
		if i := k.operator.index(c.key()); i >= 0 {
			b.since = k.operator.heard[i].Since
		}
		began[c.key()], c.Since = b, b.since
		if lasted := time.Since(b.seen); lasted >= c.Name.kind().grace || k.operator.index(c.topic()) >= 0 {
			listed = append(listed, held{c, lasted})
		}
	}
	k.began = began
	slices.SortFunc(listed, func(a, b held) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Subject, b.Subject)) })
	return listed
}

// save counts as told only what a kill would not lose.
func (k *keeper) save() {
	if !k.opts.Outbox.HasUnqueuedAlarms() {
		k.stored.Told = slices.Clone(k.operator.heard)
	}
	err := k.file.save(k.stored)
	if err != nil && !k.hasWarned {
		k.opts.Logger.Warn("the list of conditions can't be saved, so cityproof-node status does not show it", slog.Any("err", err))
	}
	k.hasWarned = err != nil
}
