package update

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file merges the lists of a record, item by item. An item keeps what the officer has added
// to it, such as a vendor's country or the words for what is kept so long.

// item is an item of a list on one side.
type item struct {
	value   protoreflect.Value // not valid in the base
	blinded protoreflect.Value
	name    protoreflect.Value // the part of blinded that says which item it is
	slot    string             // only items of one slot replace each other
	base    *item              // of an item of the file or the record
	file    *item              // of an item of the base or the record
	ours    *item              // of an item of the base or the file
	index   int
	isGone  bool
}

// naming has the fields that say which item a message is. Of other messages all fields do.
var naming = map[protoreflect.Name][]protoreflect.Name{
	"Party":      {"name", "role"},
	"Retention":  {"mode", "duration", "until", "event"},
	"Attachment": {"sha256", "url"},
	"Site":       {"label", "point", "area"},
}

func nameOf(blinded protoreflect.Value) protoreflect.Value {
	m, ok := blinded.Interface().(protoreflect.Message)
	if !ok {
		return blinded
	}
	if r, ok := m.Interface().(*declarationv1.Recipient); ok {
		return protoreflect.ValueOfMessage((&declarationv1.Recipient{Party: &declarationv1.Party{Name: new(r.GetParty().GetName())}}).ProtoReflect())
	}
	names := naming[m.Descriptor().Name()]
	if names == nil {
		return blinded
	}
	out := m.New()
	for _, name := range names {
		copyField(out, m, m.Descriptor().Fields().ByName(name))
	}
	return protoreflect.ValueOfMessage(out)
}

// itemsIn returns the items of a field. Those of the base are blinded already.
func itemsIn(m protoreflect.Message, fd protoreflect.FieldDescriptor, isBlinded bool) (out []*item) {
	for i, v := range itemsOf(m.Get(fd).List()) {
		it := &item{blinded: v, index: i}
		if !isBlinded {
			it.value, it.blinded = v, blindValue(fd, v)
		}
		it.name = nameOf(it.blinded)
		if fd.Name() == "parties" {
			it.slot = partyOf(v).GetRole().String()
		}
		out = append(out, it)
	}
	return out
}

// find returns the first item that is free and says all that names another, or nil. It looks first
// at the other's own place, where it nearly always is.
func find(all []*item, other *item, isFree func(*item) bool) *item {
	fits := func(it *item) bool { return isFree(it) && includes(it.blinded, other.name) }
	if other.index < len(all) && fits(all[other.index]) {
		return all[other.index]
	}
	if i := slices.IndexFunc(all, fits); i >= 0 {
		return all[i]
	}
	return nil
}

// listMerge is one list on its way through a merger.
type listMerge struct {
	*merger
	path             string
	fd               protoreflect.FieldDescriptor
	base, file, ours []*item
	carried          []*item // of the base, for the next one
}

func (m *merger) list(path string, fd protoreflect.FieldDescriptor, s sides) {
	// No card has a withheld value, so nobody can tell which item of the file it is.
	if m.withholds(path) || slices.ContainsFunc(m.withheld, func(w string) bool { return strings.HasPrefix(w, path+"[") }) {
		if !isSameField(s.base, s.said, fd) && m.trust == remembered {
			m.keep(Withheld, path)
		}
		if m.trust == remembered {
			m.carry(fd, s)
		}
		return
	}
	l := &listMerge{merger: m, path: path, fd: fd}
	l.base, l.file, l.ours = itemsIn(s.base, fd, true), itemsIn(s.file, fd, false), itemsIn(s.ours, fd, false)
	l.match()
	l.replace()
	l.addAndRemove()
	for _, b := range l.base {
		state, isMapped := l.cellOf(path, b.blinded)
		if isMapped && state == importer.Empty && slices.Contains(m.changed, path) {
			m.empty(path + b.slot)
		}
	}
	for _, f := range l.file {
		// The words of a period depend on the other periods, and on the program's version.
		if f.ours != nil && f.base != nil && !f.isGone && (fd.Name() != "retention" || m.isTouched || slices.Contains(m.changed, path)) {
			l.mergeInto(f.ours, f)
		}
	}
	var ours, next []protoreflect.Value
	for _, o := range l.ours {
		if !o.isGone {
			ours = append(ours, o.value)
		}
	}
	for _, it := range slices.Concat(slices.DeleteFunc(l.file, func(f *item) bool { return f.isGone }), l.carried) {
		next = append(next, it.blinded)
	}
	if use, ok := s.ours.Interface().(*declarationv1.DataUse); ok && fd.Name() == "recipients" && ours != nil {
		use.NoRecipients = nil
	}
	setItems(s.ours, fd, ours)
	setItems(s.next, fd, next)
}

// match links the items that are the same on two sides.
func (l *listMerge) match() {
	for _, f := range l.file {
		isFree := func(b *item) bool { return b.file == nil && (l.trust == completed || includes(f.blinded, b.name)) }
		if f.base = find(l.base, f, isFree); f.base != nil {
			f.base.file = f
		}
		if f.ours = find(l.ours, f, func(o *item) bool { return o.file == nil }); f.ours != nil {
			f.ours.file = f
		}
	}
	for _, b := range l.base {
		if b.file != nil {
			b.ours = b.file.ours
		} else {
			b.ours = find(l.ours, b, func(o *item) bool { return o.base == nil && (o.file == nil || o.file.base == nil) })
		}
		if b.ours != nil {
			b.ours.base = b
		}
	}
	for _, o := range l.ours { // The row says less of an item than it did, as a ground without its law.
		if f, b := o.file, o.base; f != nil && b != nil && f.base == nil && b.file == nil {
			f.base, b.file = b, f
		}
	}
}

func inSlot(all []*item, slot string, keep func(*item) bool) (out []*item) {
	for _, it := range all {
		if it.slot == slot && keep(it) {
			out = append(out, it)
		}
	}
	return out
}

// follows reports whether the file speaks for an item.
func (l *listMerge) follows(it *item) bool {
	if l.isBlank(l.path, it.blinded) { // The item is the importer's default.
		return false
	}
	isMapped, _ := l.speaksOf(l.path, it.blinded)
	return isMapped || l.trust == remembered && it.slot != declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE.String()
}

func (l *listMerge) isUnread(it *item) bool {
	state, _ := l.cellOf(l.path, it.blinded)
	return state == importer.Unread
}

// replace finds the slots in which the file has one new item in the place of one of the record.
func (l *listMerge) replace() {
	for _, f := range l.file {
		isNew := func(it *item) bool { return it.base == nil && it.ours == nil }
		if !isNew(f) || !l.follows(f) || len(inSlot(l.file, f.slot, isNew)) > 1 {
			continue
		}
		all := func(*item) bool { return true }
		gone := inSlot(l.base, f.slot, func(b *item) bool { return b.file == nil })
		unknown := inSlot(l.ours, f.slot, func(o *item) bool { return o.base == nil && o.file == nil })
		isOnly := len(inSlot(l.ours, f.slot, all)) == 1 && len(inSlot(l.file, f.slot, all)) == 1
		isSingle := slices.Contains([]protoreflect.Name{"retention", "sites"}, l.fd.Name()) ||
			f.slot == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE.String()
		_, isRead := l.speaksOf(l.path, f.blinded)
		var o *item
		switch {
		case l.isUnread(f) && !isSingle: // The old item may be in the part that was not read.
		case len(gone) == 1 && !isOnly && (l.trust == completed || !isRead):
		case len(gone) == 1 && gone[0].ours != nil:
			o = gone[0].ours
		case len(unknown) == 1 && (len(gone) == 1 || len(gone) == 0 && isOnly && isSingle):
			o, l.overrides = unknown[0], true // The officer had corrected it, or answered for an empty cell.
		}
		if o == nil {
			continue
		}
		if len(gone) == 1 {
			f.base, gone[0].file = gone[0], f
		}
		f.ours, o.file = o, f
		l.put(o, f)
	}
}

// put lets an item of the file take the place of one of the record.
func (l *listMerge) put(o, f *item) {
	switch {
	case l.fd.Name() == "retention": // One mode has no use for the fields of another.
		l.mergeInto(o, f)
		for _, name := range naming["Retention"] {
			if fd := l.fd.Message().Fields().ByName(name); name != "event" || !f.value.Message().Has(fd) {
				copyField(o.value.Message(), f.value.Message(), fd)
				copyField(f.blinded.Message(), f.name.Message(), fd)
			}
		}
		l.change(l.path)
	case isEditOf(f.value, o.value):
		l.mergeInto(o, f)
	default:
		old := o.value
		if o.value = cloneValue(f.value); l.fd.Message() != nil {
			l.translate(o.value.Message(), old.Message())
		}
		l.change(l.path)
	}
	f.ours = &item{} // It is done.
	f.base = &item{file: f}
}

// isEditOf reports whether what the officer added to an item holds for the one that replaces it.
// Another vendor has another country and contract.
func isEditOf(new, old protoreflect.Value) bool {
	m, ok := old.Interface().(protoreflect.Message)
	if !ok || slices.Contains(wholes, m.Descriptor().Name()) {
		return false
	}
	was, is := partyOf(old), partyOf(new)
	return was == nil || changes.Letters(was.GetName()) == changes.Letters(is.GetName()) || was.MemberId != nil && is.MemberId != nil
}

// mergeInto brings into an item of the record what has changed within the file's.
func (l *listMerge) mergeInto(o, f *item) {
	if !o.value.IsValid() || l.fd.Message() == nil || slices.Contains(wholes, l.fd.Message().Name()) {
		return
	}
	base := f.value.Message().New()
	if f.base != nil {
		base = f.base.blinded.Message()
	}
	s := newSides(base, f.value.Message(), o.value.Message())
	inner := *l.merger
	inner.effects = &effects{}
	inner.message(l.path, s)
	f.blinded = protoreflect.ValueOfMessage(s.next)
	if inner.changed != nil {
		inner.changed = []string{l.path}
	}
	l.add(inner.effects)
	l.hasRemoved = l.hasRemoved || inner.hasRemoved
}

func (l *listMerge) addAndRemove() {
	for _, f := range l.file {
		isMapped, _ := l.speaksOf(l.path, f.blinded)
		switch {
		case f.ours != nil:
		case f.base == nil && l.isBlank(l.path, f.blinded):
			f.isGone = true
		case f.base != nil && isMapped:
			l.keep(Corrected, l.path)
		case f.base == nil && l.follows(f):
			wasRemoved := func(b *item) bool { return b.file == nil && b.ours == nil } // by hand, and f may be its successor
			l.overrides = l.overrides || l.trust == remembered && inSlot(l.base, f.slot, wasRemoved) != nil
			l.ours = append(l.ours, &item{value: f.value})
			l.change(l.path)
		}
	}
	for _, b := range l.base {
		_, isRead := l.speaksOf(l.path, b.blinded)
		left := inSlot(l.ours, b.slot, func(o *item) bool { return !o.isGone })
		isNeeded := len(left) == 1 && l.isOwn && declaration.RulesOf(l.fd).GetMinItems() > 0 && l.fd.Name() != "parties"
		why := Why("")
		switch {
		case b.file != nil || b.ours == nil:
			continue
		case l.isUnread(b):
			if b.ours.isGone = l.outdates(l.path, isNeeded); b.ours.isGone {
				continue
			}
		case !isRead:
		case l.isBlank(l.path, b.blinded):
		case l.trust == completed:
			why = Corrected
		case isNeeded || l.keepAll:
			why = Needed
		default:
			b.ours.isGone, l.hasRemoved = true, true
			l.change(l.path)
			continue
		}
		if why != "" {
			l.keep(why, l.path)
		}
		if l.trust == remembered {
			l.carried = append(l.carried, b)
		}
	}
}
