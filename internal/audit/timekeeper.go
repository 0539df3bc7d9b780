package audit

import (
	"cmp"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
)

// maxIdle limits the anchors that a timekeeper holds in a run, and those that it holds for the light.
const maxIdle = 1024

// errSkippedTooMuch means that so many idle anchors were wrongly signed that the light depends on
// some that are no longer in memory. The log must be read again without skipping any.
var errSkippedTooMuch = errors.New("the light depends on anchors that were skipped")

// timekeeper derives a log's time from its anchors, and fills in the report's LogTime.
//
// With Options.SkipIdle it verifies only the ends of a run: of anchors in a row that each cover the
// whole log before them, and whose claimed times are in order. If both ends give a time, those
// between them are idle. Valid or not, they are the first to cover no entry but an anchor, they raise
// no later time, and they rule out no later anchor.
type timekeeper struct {
	report *Report
	skips  bool
	asOf   int64 // the latest time of an anchor that counts for the light

	clock   logtime.Clock
	run     []*anchor // follow the clock's last anchor, and are not verified yet
	skipped []*anchor // the last idle ones up to asOf
	dropped uint64    // the index of the last one that has left skipped, or 0
}

func newTimekeeper(opts Options, report *Report) *timekeeper {
	return &timekeeper{report: report, skips: opts.SkipIdle, asOf: opts.AsOf.Unix() + logtime.Skew}
}

// take is called for each anchor that is not void, in order.
func (t *timekeeper) take(a *anchor) {
	if t.report.LogTime == nil { // The witnesses are not known.
		return
	}
	if len(t.run) == maxIdle || !t.continuesRun(a) {
		t.endRun()
	}
	if t.continuesRun(a) {
		t.run = append(t.run, a)
	} else {
		t.verify(a)
	}
}

// continuesRun reports whether an anchor directly follows the run, or the anchor that would begin one.
func (t *timekeeper) continuesRun(a *anchor) bool {
	before, ok := t.clock.Last()
	if n := len(t.run); n > 0 {
		last := t.run[n-1]
		before = logtime.Anchor{Index: last.index, Size: last.Size, Time: last.claimed}
	}
	return t.skips && ok && before.Size == before.Index && a.index == before.Index+1 && a.coversAll() && a.claimed >= before.Time
}

// endRun verifies the run's last anchor. If that gives no time, it verifies them all.
func (t *timekeeper) endRun() {
	run := t.run
	if len(run) == 0 {
		return
	}
	t.run = nil

	end := len(run) - 1
	if _, err := run[end].verify(); err == nil {
		t.skip(run[:end])
		run = run[end:]
	}
	for _, a := range run {
		t.verify(a)
	}
}

func (t *timekeeper) skip(idle []*anchor) {
	for _, a := range idle {
		t.report.LogTime.Idle++
		if a.claimed <= t.asOf {
			t.skipped = append(t.skipped, a)
		}
	}
	if excess := len(t.skipped) - maxIdle; excess > 0 {
		t.dropped = t.skipped[excess-1].index
		t.skipped = slices.Delete(t.skipped, 0, excess)
	}
}

func (t *timekeeper) verify(a *anchor) {
	out := t.report.LogTime
	witnessed, noTime := a.addTo(&t.clock)
	if noTime != nil {
		out.Uncounted++
		list(&out.WithoutTime, Note{a.index, noTime.Error()})
	}
	if witnessed != 0 {
		list(&out.RanAhead, Note{a.index, "the witnesses signed it at " + timeOf(witnessed)})
	}
}

// finish verifies what is still needed at the end of the log, and sums up.
func (t *timekeeper) finish() error {
	t.endRun()
	if err := t.verifyRecent(); err != nil {
		return err
	}

	t.report.clock = t.clock
	if last, ok := t.clock.Last(); ok {
		out := t.report.LogTime
		out.Anchors = uint64(t.clock.Len()) //nolint:gosec // a length
		out.Heartbeat = timeOf(last.Time)
		out.Below = last.Size
	}
	return nil
}

// verifyRecent goes back from asOf, and verifies skipped anchors until the clock has all those that
// decide the light.
func (t *timekeeper) verifyRecent() error {
	out := t.report.LogTime
	var found []logtime.Anchor
	var faults []Note

	known, ok := t.clock.LastAt(t.asOf)
	for counted := 0; counted < logtime.Recent && ok; {
		n := len(t.skipped)
		if n == 0 && t.dropped > known.Index {
			return errSkippedTooMuch
		}
		if n == 0 || t.skipped[n-1].index < known.Index {
			known, ok = t.clock.Before(known.Index)
			counted++
			continue
		}

		a := t.skipped[n-1]
		t.skipped = t.skipped[:n-1]
		out.Idle--
		if seen, err := a.verify(); err != nil {
			out.Uncounted++
			faults = append(faults, Note{a.index, err.Error()})
		} else {
			found = append(found, seen)
			counted++
		}
	}

	t.clock = t.clock.With(found)
	if len(faults) > 0 {
		faults = append(faults, out.WithoutTime...)
		slices.SortFunc(faults, func(a, b Note) int { return cmp.Compare(a.Index, b.Index) })
		out.WithoutTime = faults[:min(len(faults), maxListed)]
	}
	return nil
}
