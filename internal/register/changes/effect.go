package changes

import (
	"cmp"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// effect applies the rule to two values. The tests that need more than the values return
// Neutral here, and the differ decides them.
func (r Rule) effect(old, new Value) Effect {
	grew := count(!new.IsZero()) - count(!old.IsZero())
	switch r.Weakens {
	case Added:
		return weakensIfPositive(grew)
	case Claimed:
		return weakensIf(grew > 0)
	case Changed:
		return weakensIf(!old.IsZero())
	case Removed:
		return weakensIfPositive(-grew)
	case Ranked:
		return r.rankEffect(old, new)
	case Lowered:
		return weakensIf(r.rankEffect(old, new) == Weakens)
	case Postponed:
		return weakensIf(!old.IsZero() && lastDay(new).After(lastDay(old)))
	case Later:
		return weakensIfPositive(lastDay(new).Compare(lastDay(old)))
	case Begins:
		return weakensIfPositive(firstDay(new).Compare(firstDay(old)))
	case Earlier:
		return weakensIfPositive(lastDay(old).Compare(lastDay(new)))
	case Longer:
		return periodEffect(old, new)
	default:
		return Neutral
	}
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}

func weakensIfPositive(n int) Effect {
	switch {
	case n > 0:
		return Weakens
	case n < 0:
		return Strengthens
	}
	return Neutral
}

func weakensIf(b bool) Effect { return weakensIfPositive(count(b)) }

// abandoned ends a promise, even one whose progress was never reported.
const abandoned = "COMMITMENT_STATE_ABANDONED"

func (r Rule) rankEffect(old, new Value) Effect {
	from, to := slices.Index(r.Order, old.Code), slices.Index(r.Order, new.Code)
	switch {
	case from < 0:
		return weakensIf(r.Presumed && to > 0 || new.Code == abandoned)
	case to < 0:
		return weakensIf(from < len(r.Order)-1)
	}
	return weakensIfPositive(to - from)
}

// lastDay returns the last day that a date may mean. An absent or malformed date never comes.
func lastDay(v Value) time.Time {
	d, err := declaration.ParseDate(v.Code)
	if err != nil {
		d.Year = 10000
	}
	return d.Last()
}

// firstDay returns the first day that a date may mean. An absent date has always passed, and a malformed one never comes.
func firstDay(v Value) time.Time {
	if v.IsZero() {
		return time.Time{}
	}
	d, err := declaration.ParseDate(v.Code)
	if err != nil {
		d.Year = 10000
	}
	return d.First()
}

// The codes of periods without a length.
const (
	notKept = "RETENTION_MODE_NOT_RETAINED"
	forEver = "RETENTION_MODE_ENDLESS"
)

// periodOf returns how long an item is kept: a duration, a date, an event or a mode.
func periodOf(r *declarationv1.Retention) Value {
	switch mode := r.GetMode(); {
	case r == nil:
		return Value{}
	case (mode == 0 || mode == declarationv1.RetentionMode_RETENTION_MODE_FIXED) && r.Duration != nil:
		return Value{Type: "duration", Code: clip(r.GetDuration())}
	case (mode == 0 || mode == declarationv1.RetentionMode_RETENTION_MODE_UNTIL_DATE) && r.Until != nil:
		return Value{Type: "date", Code: clip(r.GetUntil())}
	case (mode == 0 || mode == declarationv1.RetentionMode_RETENTION_MODE_UNTIL_EVENT) && r.Event != nil:
		return textValue(r.GetEvent())
	default:
		return Value{Type: "enum", Code: mode.String()}
	}
}

// The classes of periods, from the firmest limit to none.
const (
	periodNone = iota
	periodFixed
	periodDate
	periodEvent
	periodOpen
	periodEndless
)

// measurePeriod returns the class of a period, and its order within that class.
func measurePeriod(v Value) (class int, length int64) {
	d, err := declaration.ParseDuration(v.Code)
	switch {
	case v.Type == "enum" && v.Code == notKept:
		return periodNone, 0
	case v.Type == "duration" && err == nil:
		return periodFixed, d.Minutes()
	case v.Type == "date":
		return periodDate, lastDay(v).Unix()
	case v.Type == "text":
		return periodEvent, 0
	case v.Code == forEver:
		return periodEndless, 0
	}
	return periodOpen, 0
}

func periodEffect(old, new Value) Effect {
	from, a := measurePeriod(old)
	to, b := measurePeriod(new)
	switch {
	case old.IsZero():
		return weakensIf(to != periodNone)
	case new.IsZero():
		return weakensIf(from < periodOpen)
	case periodNone < to && to < from && from < periodOpen:
		return Neutral // the limit is firmer, but it may be later
	}
	return weakensIfPositive(cmp.Or(to-from, cmp.Compare(b, a)))
}
