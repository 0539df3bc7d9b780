package changes

import (
	"cmp"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

const noAccess = declarationv1.AccessMode_ACCESS_MODE_NONE

// access compares government access. If it begins or ends, its conditions come or go with it,
// and only the mode is reported.
func (d *differ) access(at place, old, new *declarationv1.GovernmentAccess) {
	levels := new.GetLevels()
	if len(levels) == 0 && new.GetMode() > noAccess && old.GetMode() > noAccess && len(old.GetLevels()) > 0 {
		for _, who := range beyond(new, old) { // An empty list means all levels.
			d.value(at.in("levels"), Value{}, who)
		}
		d.fields(at, old.ProtoReflect(), new.ProtoReflect(), "levels")
		return
	}
	if new.GetMode() == noAccess && (len(levels) > 0 || old.GetMode() == noAccess) {
		d.bans(at, old, new)
		return
	}
	if old.GetMode() == noAccess && new.GetMode() > noAccess {
		d.liftedBans(at, old, new)
	}
	if len(levels) == 0 {
		levels = old.GetLevels()
	}
	if len(levels) == 1 {
		at.item = Value{Type: "enum", Code: levels[0].String()}
	}
	if old.GetMode() > noAccess && new.GetMode() < noAccess {
		d.unsaid(at, old)
		return
	}
	if (old.GetMode() > noAccess) != (new.GetMode() > noAccess) {
		old, new = modeOf(old), modeOf(new)
	}
	d.fields(at, old.ProtoReflect(), new.ProtoReflect())
}

// unsaid reports an access that is no longer mentioned. It may well go on, so each of its limits is lost.
func (d *differ) unsaid(at place, old *declarationv1.GovernmentAccess) {
	d.fields(at, modeOf(old).ProtoReflect(), modeOf(nil).ProtoReflect())
	at.keep = func(c Change) bool { return c.Effect == Weakens }
	d.fields(at, old.ProtoReflect(), modeOf(nil).ProtoReflect(), "mode", "levels")
}

func modeOf(a *declarationv1.GovernmentAccess) *declarationv1.GovernmentAccess {
	return &declarationv1.GovernmentAccess{Mode: cmp.Or(a, &declarationv1.GovernmentAccess{}).Mode}
}

// beyond returns the levels that a covers and b does not. An empty list covers every level, and nil covers none.
func beyond(a, b *declarationv1.GovernmentAccess) (out []Value) {
	covers := func(a *declarationv1.GovernmentAccess, level declarationv1.GovernmentLevel) bool {
		return a != nil && (len(a.GetLevels()) == 0 || slices.Contains(a.GetLevels(), level))
	}
	for level := declarationv1.GovernmentLevel(1); declarationv1.GovernmentLevel_name[int32(level)] != ""; level++ {
		if covers(a, level) && !covers(b, level) {
			out = append(out, Value{Type: "enum", Code: level.String()})
		}
	}
	return out
}

// liftedBans reports the levels that old ruled out, and that new does not mention.
func (d *differ) liftedBans(at place, old, new *declarationv1.GovernmentAccess) {
	for _, who := range beyond(old, new) {
		d.add(at, at.in("ban").change(who, Value{}).about("access").with(Weakens))
	}
}

// bans compares government access whose new mode is NONE. Its levels then name who may not look, and say nothing of the others.
func (d *differ) bans(at place, old, new *declarationv1.GovernmentAccess) {
	var banned *declarationv1.GovernmentAccess
	switch {
	case old.GetMode() == noAccess:
		banned = old
		d.liftedBans(at, old, new)
		d.fields(at, old.ProtoReflect(), new.ProtoReflect(), "levels")
	case old.GetMode() > noAccess && beyond(old, new) != nil: // Somebody who could look is no longer mentioned.
		d.unsaid(at, old)
	}
	for _, who := range beyond(new, banned) {
		d.add(at, at.in("ban").change(Value{}, who).about("access").with(Strengthens))
	}
}
