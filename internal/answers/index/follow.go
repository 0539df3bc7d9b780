package index

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	sqlite3 "modernc.org/sqlite/lib"
)

const (
	// turn is how long one log is indexed before the next one is.
	turn = 200 * time.Millisecond
	// retryAfter is the pause before a missing body or a log that could not be read is asked for again.
	retryAfter = time.Minute
)

// pace says how logs share the writer.
type pace struct {
	turn   time.Duration // of one transaction
	bodies int64         // the bytes of bodies that are read ahead, unless one alone is larger
	whole  bool          // a log has turns until it is read to its end
}

// settled records that a log needs no work until its inputs change or retry has come.
type settled struct {
	inputs inputs
	retry  time.Time // zero: never
}

// LogError reports that one log could not be read. The other logs are not affected.
type LogError struct {
	City string
	Err  error
}

func (e *LogError) Error() string { return fmt.Sprintf("indexing %s: %v", e.City, e.Err) }

func (e *LogError) Unwrap() error { return e.Err }

// Update is like Step, but reads one log after the other to its end, and does not wait before
// trying again what failed earlier. It commits every second, so an interruption loses little.
func (x *Index) Update(ctx context.Context, logs []Log) error {
	clear(x.settled)
	_, err := x.step(ctx, logs, pace{turn: 5 * turn, bodies: 1 << 20, whole: true})
	return err
}

// Step gives each log that has news one short turn, and reports whether work is left. logs must name all cities.
//
// The error joins a *LogError for each log that could not be read. If it wraps ErrUnavailable, the index could not be
// written and was deleted: it could not honour an erasure, and the logs may need the space. The next Step begins anew.
func (x *Index) Step(ctx context.Context, logs []Log) (more bool, err error) {
	before := x.Version()
	more, err = x.step(ctx, logs, pace{turn: turn, bodies: 64 << 10})
	if x.opts.Replace && !more && err == nil && x.Version() != before { // It is a node's, and has caught up.
		x.answerAhead(ctx)
	}
	return more, err
}

func (x *Index) step(ctx context.Context, logs []Log, p pace) (more bool, err error) {
	number := numbers(logs)
	x.logs.Store(int64(len(number)))
	if err = x.open(ctx); err == nil && !x.holdsOnly(ctx, number) {
		x.damaged.Store(true)
		err = x.open(ctx)
	}
	var failed []error
	for i := 0; i < len(logs) && err == nil && ctx.Err() == nil; i++ {
		left, turnErr := x.turns(ctx, &logs[i], number[logs[i].City], p)
		switch {
		case IsDamage(turnErr) || hasCode(turnErr, sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR, sqlite3.SQLITE_READONLY, sqlite3.SQLITE_CANTOPEN):
			err = turnErr
		case turnErr != nil:
			failed = append(failed, &LogError{logs[i].City, turnErr})
		}
		more = more || left
	}
	if err == nil {
		err = x.purge(ctx, more)
	}
	switch {
	case ctx.Err() != nil:
		return false, ctx.Err()
	case hasCode(err, sqlite3.SQLITE_BUSY):
		return false, fmt.Errorf("another program is writing %s: %w", x.path(), err)
	case err != nil:
		return false, errors.Join(fmt.Errorf("%w: %w", ErrUnavailable, err), x.discard())
	}
	return more, errors.Join(failed...)
}

// holdsOnly reports whether every stored city is among those given, with the same number.
func (x *Index) holdsOnly(ctx context.Context, number map[string]int64) bool {
	return !IsDamage(x.w.transact(ctx, "BEGIN", func() error {
		for scan := range x.w.rows(ctx, "SELECT city, number FROM city") {
			var city string
			var n int64
			if scan(&city, &n); number[city] != n {
				return errDamaged
			}
		}
		return nil
	}))
}

// turns gives a log one turn, or as many as it needs.
func (x *Index) turns(ctx context.Context, l *Log, number int64, p pace) (more bool, err error) {
	var r reading
	defer r.stop()
	for {
		if more, err = x.turn(ctx, l, number, p, &r); !more || !p.whole {
			return more, err
		}
	}
}

// turn works on one log in one transaction.
func (x *Index) turn(ctx context.Context, l *Log, number int64, p pace, r *reading) (more bool, err error) {
	in, was, start := l.inputs(), x.settled[l.City], time.Now()
	due := was.inputs == inputs{} || !was.retry.IsZero() && !x.opts.Now().Before(was.retry)
	if was.inputs == in && !due {
		return false, nil
	}
	w := &writer{conn: x.w, log: l, base: number * perCity, now: x.opts.Now().Unix(), replace: x.opts.Replace, search: !x.opts.NoSearch,
		lean:      x.opts.NoFacets && !l.HasOwnBook(),
		directory: x.opts.Directory, pace: p, retry: due, stopped: ctx.Done()}
	var readErr error
	err = x.w.transact(ctx, "BEGIN IMMEDIATE", func() (err error) {
		if w.trust, err = l.trust(); err != nil {
			return err
		}
		if w.load(ctx); w.err != nil {
			return w.err
		}
		before := w.progress
		w.touched = untouched
		more, readErr = w.follow(ctx, r) // What was read before an error is kept.
		if !x.opts.NoSearch {
			more = w.packSegments(ctx) || more
		}
		w.fail(ctx.Err()) // What could not be fetched because of that is not missing.
		w.save(context.WithoutCancel(ctx))
		w.touchSince(before)
		x.timelines.wrote(l.City, x.Version()+2, w.touched)
		x.version.Add(1)
		return nil
	})
	x.version.Add(x.version.Load() % 2)
	if x.memo.clear(); w.erased {
		x.segments.Store(nil)
		x.perLog.Clear()
		x.trees.clear()
		err = errors.Join(err, x.withdrawCopies())
	}
	if err == nil && x.opts.Replace { // It is a node's. Most commands never need a timeline.
		err = x.keepTimeline(ctx, logNumber{l.City, w.base})
	}
	err = cmp.Or(err, readErr)
	if more = more && err == nil; more || ctx.Err() != nil {
		delete(x.settled, l.City)
	} else {
		if due {
			was.retry = time.Time{}
		}
		if was.retry.IsZero() && (err != nil || w.missing) {
			was.retry = x.opts.Now().Add(retryAfter)
		}
		x.settled[l.City] = settled{in, was.retry}
	}
	x.opts.Worked(ctx, time.Since(start), w.read)
	return more, err
}
