package changes

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file tells readers what became of several periods of retention that no name tells apart.

// longestFirst orders items of retention. Pairing them in the order of their lists would hold a
// short period against the successor of a long one.
func longestFirst(a, b protoreflect.Value) int {
	return comparePeriods(as[*declarationv1.Retention](b.Message()), as[*declarationv1.Retention](a.Message()))
}

func comparePeriods(a, b *declarationv1.Retention) int {
	classOfA, lengthOfA := measurePeriod(periodOf(a))
	classOfB, lengthOfB := measurePeriod(periodOf(b))
	return cmp.Or(classOfA-classOfB, cmp.Compare(lengthOfA, lengthOfB))
}

// devicePeriods are the items that an import makes of a list of places, the longest first: one for
// each period that some device has. So an item comes or goes when one device gets another period,
// although the city keeps no other data.
type devicePeriods []*declarationv1.Retention

// maxDevicePeriods limits the items that are held against each other. The door allows fewer.
const maxDevicePeriods = 32

// isOnSome reports whether an item has the name that an import gives to the period of some devices.
func isOnSome(r *declarationv1.Retention) bool {
	return namesSomeDevices(textValue(r.GetWhat()), r.GetDuration())
}

func namesSomeDevices(name Value, duration string) bool {
	return len(name.Texts) > 0 && words.In(name.Texts[0].Lang).IsKeptOnSome(name.Texts[0].Value, duration)
}

// isOnAll reports whether all devices have one period.
func (p devicePeriods) isOnAll() bool {
	if len(p) != 1 || p[0].Duration == nil || len(p[0].GetWhat().GetTexts()) == 0 {
		return false
	}
	name := p[0].GetWhat().GetTexts()[0]
	return name.GetValue() == words.In(name.GetLang()).Text("import.kept")
}

// devicePeriodsOf returns nil for any other items. sorted is in the order of longestFirst.
func devicePeriodsOf(sorted []protoreflect.Value) devicePeriods {
	if len(sorted) > maxDevicePeriods {
		return nil
	}

	var all devicePeriods
	for _, v := range sorted {
		all = append(all, as[*declarationv1.Retention](v.Message()))
	}
	if !all.isOnAll() && slices.ContainsFunc(all, func(r *declarationv1.Retention) bool { return !isOnSome(r) }) {
		return nil
	}
	return all
}

// without returns the items whose period the other list lacks.
func (p devicePeriods) without(other devicePeriods) devicePeriods {
	return slices.DeleteFunc(slices.Clone(p), func(r *declarationv1.Retention) bool {
		return slices.ContainsFunc(other, func(o *declarationv1.Retention) bool { return comparePeriods(r, o) == 0 })
	})
}

// differOnlyInLength reports whether the items agree in all but their names and durations.
func (p devicePeriods) differOnlyInLength() bool {
	rest := func(r *declarationv1.Retention) *declarationv1.Retention {
		r = proto.CloneOf(r)
		r.What, r.Duration = nil, nil
		return r
	}
	return !slices.ContainsFunc(p, func(r *declarationv1.Retention) bool { return !proto.Equal(rest(r), rest(p[0])) })
}

// tellDevicePeriods compares two lists in the order of longestFirst, if they are devicePeriods. It reports whether it did.
func (d *differ) tellDevicePeriods(at place, oldItems, newItems []protoreflect.Value) bool {
	old, new := devicePeriodsOf(oldItems), devicePeriodsOf(newItems)
	if old == nil || new == nil || old.isOnAll() && new.isOnAll() || !slices.Concat(old, new).differOnlyInLength() {
		return false
	}
	gone, came := old.without(new), new.without(old)
	if len(gone)+len(came) == 0 {
		return false
	}

	switch {
	case old.isOnAll(): // Each period that came has taken the place of that one.
		gone = slices.Repeat(old, len(came))
	case new.isOnAll():
		came = slices.Repeat(new, len(gone))
	}
	paired := min(len(gone), len(came))
	for i := range paired {
		d.add(at, devicePeriodChange(at, gone[i], came[i]))
	}

	// The record does not say which devices had or have the others.
	for _, r := range gone[paired:] {
		effect := NotCompared
		if comparePeriods(r, new[len(new)-1]) < 0 { // Its devices can only have got a longer period, or none.
			effect = Weakens
		}
		d.add(at, devicePeriodChange(at, r, nil).with(effect))
	}
	for _, r := range came[paired:] {
		effect := NotCompared
		if comparePeriods(r, old[0]) > 0 {
			effect = Weakens
		} else if comparePeriods(r, old[len(old)-1]) < 0 {
			effect = Neutral
		}
		d.add(at, devicePeriodChange(at, nil, r).with(effect))
	}
	return true
}

// devicePeriodChange names its item after some devices. One of old and new may be nil.
func devicePeriodChange(at place, old, new *declarationv1.Retention) Change {
	at.item = textValue(old.GetWhat())
	if isOnSome(new) {
		at.item = textValue(new.GetWhat())
	}
	return at.change(periodOf(old), periodOf(new))
}

// isAboutSomeDevices reports whether c changes the period of only some devices of a list.
func (c Change) isAboutSomeDevices() bool {
	return c.Field == "data_use.retention" && (namesSomeDevices(c.Item, c.New.Code) || namesSomeDevices(c.Item, c.Old.Code))
}
