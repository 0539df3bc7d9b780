package changes

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// record returns the body of another record, or nil.
func (d *differ) record(subject string) *declarationv1.Body {
	body, ok := d.read[subject]
	if !ok && d.view.Record != nil && len(d.read) < maxLookups {
		body = d.view.Record(subject)
		d.read[subject] = body
	}
	return body
}

// predecessors compares a record with the records that it newly replaces, and with the last
// withdrawn record of each name that it newly has. owns says that the revision is in the member's
// own name, and begins that it is the first such.
func (d *differ) predecessors(at place, owns, begins bool) {
	kind, _ := declaration.KindOf(at.new)
	subjects := slices.Clone(first(at.new.GetReplaces(), maxCompared))
	if owns && d.view.Namesakes != nil && (begins || at.old != nil) {
		var had []NameKey
		if !begins {
			had = KeysOf(at.old)
		}
		for _, key := range KeysOf(at.new) {
			if slices.Contains(had, key) {
				continue
			}
			found := first(d.view.Namesakes(kind, key), MaxNamesakes)
			if i := slices.IndexFunc(found, func(s declaration.Subject) bool { return d.maySucceed(at.new, s) }); i >= 0 {
				subjects = append(subjects, found[i].String())
			}
		}
	}
	done := []string{"", at.subject}
	if !begins {
		done = append(done, at.old.GetReplaces()...)
	}
	at.keep = func(c Change) bool { return c.Topic != TopicWording }
	for _, subject := range subjects {
		if slices.Contains(done, subject) {
			continue
		}
		done = append(done, subject)
		at.old = d.record(subject)
		d.add(at, at.in("replaces").change(stringValue(subject), stringValue(at.subject)).about(TopicRecord))
		if oldKind, _ := declaration.KindOf(at.old); at.old == nil || oldKind == kind {
			d.records(at)
		}
	}
}

// maySucceed reports whether a record may continue a withdrawn namesake. For readers that of another
// office is another thing. Rules suspect that the city has only named another office.
func (d *differ) maySucceed(body *declarationv1.Body, namesake declaration.Subject) bool {
	is := officeOf(body)
	if d.asRuled || is == nil {
		return true
	}

	fits := func(a, b string) bool {
		return a == "" || b == "" || declaration.NormalName(a) == declaration.NormalName(b)
	}
	was := officeOf(d.record(namesake.String()))
	return fits(was.GetName(), is.GetName()) && fits(was.GetDepartment(), is.GetDepartment())
}

// links compares two lists of data uses or of assessments, and the records that they name.
func (d *differ) links(at place, old, new []protoreflect.Value) {
	uses, noneLeft := rules()[at.path].Weakens == Linked, len(new) == 0
	body := func(v protoreflect.Value) *declarationv1.Body {
		if b := d.record(v.String()); uses && b.GetDataUse() != nil || !uses && b.GetAssessment() != nil {
			return b
		}
		return nil
	}
	name := func(v protoreflect.Value) Value { return nameOf(v.String(), body(v)) }
	linked := func(v protoreflect.Value, old *declarationv1.Body, keep func(Change) bool) {
		d.records(place{subject: clip(v.String()), name: name(v), old: old, new: body(v), keep: keep})
	}

	p := unequal(old, new)
	for _, keys := range []func(protoreflect.Value) []string{
		func(v protoreflect.Value) []string {
			return append([]string{v.String()}, first(body(v).GetReplaces(), maxCompared)...)
		},
		func(v protoreflect.Value) []string { return name(v).spellings() },
		inOrder,
	} {
		// A record that can't be read has no partner, so it counts as added or removed.
		p.by(func(v protoreflect.Value) []string {
			if body(v) == nil {
				return nil
			}
			return keys(v)
		})
	}
	for _, pair := range p.pairs {
		if proto.Equal(body(pair[0]), body(pair[1])) {
			continue // a draft names the same record by its nickname
		}
		d.value(at, stringValue(pair[0].String()), stringValue(pair[1].String()))
		linked(pair[1], body(pair[0]), func(c Change) bool { return c.Effect != Neutral && c.Field != "assessment.covers" })
	}
	for _, v := range p.old {
		// A link remains valid as long as either side names the other.
		stands := slices.Contains(first(body(v).GetAssessment().GetCovers(), maxLookups), at.subject)
		if d.reinstates && !d.asRuled { // The assessment may have gone with the system, which was neutral.
			stands = stands && !d.areWithdrawn(v.String())
		}
		d.add(at, at.change(name(v), Value{}).with(weakensIf(uses && noneLeft || !uses && !stands)))
	}
	for _, v := range p.new {
		c := at.change(Value{}, name(v))
		if uses {
			c.Effect = weakensIf(body(v).GetDataUse().GetIdentifiability() != declarationv1.Identifiability_IDENTIFIABILITY_NONE)
		}
		d.add(at, c)
		if c.Effect == Weakens && !at.blank && body(v) != nil {
			linked(v, &declarationv1.Body{}, func(c Change) bool {
				return c.Effect == Weakens && (c.Topic == "retention" || c.Topic == "access")
			})
		}
	}
}

// devicesEffect compares the number of devices of two deployments. Sites stand for devices
// where neither gives a number.
func (d *differ) devicesEffect(at place, test Test) Effect {
	old, new := at.old.GetDeployment(), at.new.GetDeployment()
	if _, known := d.identifying[new]; !known {
		d.identifying[new] = d.identifies(new)
	}
	before, after := sizeOf(at.old), sizeOf(at.new)
	switch {
	case old == nil || new == nil:
		return Neutral
	case test == MoreSites && hidesPlaces(before, after, new.Units != nil):
		return Weakens
	case !d.identifying[new]:
		return Neutral
	case test == MoreSites && old.Units != nil && after.sites > before.devices:
		return Weakens
	case test == MoreSites && (old.Units != nil || new.Units != nil), old.Units == nil && before.sites == 0:
		return Neutral
	case test == MoreSites && after.sites > 0:
		return weakensIfPositive(cmp.Compare(after.sites, before.sites))
	case new.Units == nil:
		return Weakens
	case old.Units == nil:
		return weakensIf(after.devices > before.devices)
	}
	return weakensIfPositive(cmp.Compare(new.GetUnits(), old.GetUnits()))
}

// size is how many sites a deployment has, and how many devices at least.
type size struct{ sites, devices int64 }

func sizeOf(body *declarationv1.Body) size {
	sites := int64(declaration.CountSites(body))
	return size{sites, max(int64(body.GetDeployment().GetUnits()), sites)}
}

// hidesPlaces reports whether devices remain whose places are no longer told: all sites go, or more
// sites than devices. counted says that the new revision gives a number of devices.
func hidesPlaces(old, new size, counted bool) bool {
	gone := old.sites - new.sites
	return gone > 0 && (new.sites == 0 || counted && gone > old.devices-new.devices)
}

// identifies reports whether a deployment can identify people. Where no data use tells, it is
// enough that the deployment senses people.
func (d *differ) identifies(dep *declarationv1.Deployment) bool {
	unknown := len(dep.GetDataUses()) == 0
	for _, subject := range first(dep.GetDataUses(), maxLookups) {
		use := d.record(subject).GetDataUse()
		if use.GetIdentifiability() >= declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS {
			return true
		}
		unknown = unknown || use == nil
	}
	return unknown && dep.GetSensesPeople() == declarationv1.SensesPeople_SENSES_PEOPLE_YES
}
