package changes

import (
	"cmp"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// access compares government access. If it begins or ends, its conditions come or go with it,
// and only the mode is reported.
func (d *differ) access(at place, old, new *declarationv1.GovernmentAccess) {
	const none = declarationv1.AccessMode_ACCESS_MODE_NONE
	levels := new.GetLevels()
	if new.GetMode() == none && (len(levels) > 0 || old.GetMode() == none) {
		d.bans(at, old, new)
		return
	}
	if len(levels) == 0 {
		levels = old.GetLevels()
	}
	if len(levels) == 1 {
		at.item = Value{Type: "enum", Code: levels[0].String()}
	}
	if (old.GetMode() > none) != (new.GetMode() > none) {
		old = &declarationv1.GovernmentAccess{Mode: cmp.Or(old, &declarationv1.GovernmentAccess{}).Mode}
		new = &declarationv1.GovernmentAccess{Mode: cmp.Or(new, &declarationv1.GovernmentAccess{}).Mode}
	}
	d.fields(at, old.ProtoReflect(), new.ProtoReflect())
}

// bans compares government access whose new mode is NONE. Its levels then name who may not look, and say nothing of the others.
func (d *differ) bans(at place, old, new *declarationv1.GovernmentAccess) {
	const none = declarationv1.AccessMode_ACCESS_MODE_NONE
	covers := func(a *declarationv1.GovernmentAccess, level declarationv1.GovernmentLevel) bool {
		return len(a.GetLevels()) == 0 || slices.Contains(a.GetLevels(), level)
	}
	dropped := false
	for level := declarationv1.GovernmentLevel(1); declarationv1.GovernmentLevel_name[int32(level)] != ""; level++ {
		who, was, is := Value{Type: "enum", Code: level.String()}, old.GetMode() == none && covers(old, level), covers(new, level)
		switch {
		case was && !is:
			d.add(at, at.in("ban").change(who, Value{}).about("access").with(Weakens))
		case is && !was:
			d.add(at, at.in("ban").change(Value{}, who).about("access").with(Strengthens))
		}
		dropped = dropped || old.GetMode() > none && covers(old, level) && !is
	}
	if dropped { // Somebody who could look is no longer mentioned.
		d.fields(at, (&declarationv1.GovernmentAccess{Mode: old.Mode}).ProtoReflect(), (&declarationv1.GovernmentAccess{}).ProtoReflect())
	} else if old.GetMode() == none {
		d.fields(at, old.ProtoReflect(), new.ProtoReflect(), "levels")
	}
}
