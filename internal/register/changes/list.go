package changes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

func items(m protoreflect.Message, fd protoreflect.FieldDescriptor) []protoreflect.Value {
	list := m.Get(fd).List()
	out := make([]protoreflect.Value, list.Len())
	for i := range out {
		out[i] = list.Get(i)
	}
	return out
}

// pairing matches the items of two lists, in rounds from the surest likeness to the vaguest.
type pairing struct {
	old, new []protoreflect.Value // the items without a partner
	pairs    [][2]protoreflect.Value
}

// by pairs items that share a key. It takes linear time.
func (p *pairing) by(keys func(protoreflect.Value) []string) {
	if len(p.old) == 0 || len(p.new) == 0 {
		return
	}
	waiting := map[string][]int{}
	for i, v := range p.old {
		for _, key := range keys(v) {
			waiting[key] = append(waiting[key], i)
		}
	}
	for j, v := range p.new {
		for _, key := range keys(v) {
			for p.new[j].IsValid() && len(waiting[key]) > 0 {
				i := waiting[key][0]
				waiting[key] = waiting[key][1:]
				if p.old[i].IsValid() {
					p.pairs = append(p.pairs, [2]protoreflect.Value{p.old[i], v})
					p.old[i], p.new[j] = protoreflect.Value{}, protoreflect.Value{}
				}
			}
		}
	}
	taken := func(v protoreflect.Value) bool { return !v.IsValid() }
	p.old, p.new = slices.DeleteFunc(p.old, taken), slices.DeleteFunc(p.new, taken)
}

// unequal starts a pairing with the items that only one of the lists has.
func unequal(old, new []protoreflect.Value) *pairing {
	p := &pairing{old: old, new: new}
	p.by(func(v protoreflect.Value) []string { return []string{content(v)} })
	p.pairs = nil
	return p
}

// content returns a key that only equal values share.
func content(v protoreflect.Value) string {
	if m, ok := v.Interface().(protoreflect.Message); ok {
		raw, _ := proto.MarshalOptions{Deterministic: true}.Marshal(m.Interface()) // a parsed body always encodes
		return string(raw)
	}
	return v.String()
}

// sameFields returns the key of messages that agree in the named fields.
func sameFields(names ...protoreflect.Name) func(protoreflect.Value) []string {
	return func(v protoreflect.Value) []string {
		key := ""
		for _, name := range names {
			key += strconv.Quote(content(v.Message().Get(v.Message().Descriptor().Fields().ByName(name))))
		}
		return []string{key}
	}
}

// inOrder gives all items one key, which pairs them in the order of their lists.
func inOrder(protoreflect.Value) []string { return []string{""} }

// spellings returns a value's text in each language, or else its code.
func (v Value) spellings() []string {
	if len(v.Texts) == 0 {
		return []string{v.Code}
	}
	out := make([]string, len(v.Texts))
	for i, t := range v.Texts {
		out[i] = strings.ToLower(t.Value)
	}
	return out
}

// Letters returns a name in lower case, without spaces and punctuation. "Parkwijs B.V." and "Parkwijs BV" are one company.
// A name with another letter counts as another company, or a city could swap one for the other unnoticed.
func Letters(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) }), "")
}

// isAnother reports whether two paired recipients differ in who or where they are. Filling in a blank counts only for the
// level of government.
func isAnother(old, new *declarationv1.Recipient) bool {
	facts := func(r *declarationv1.Recipient) []string {
		return []string{cmp.Or(r.GetCountry(), r.GetParty().GetCountry()), r.GetParty().GetCountry(), r.GetParty().GetRegistrationNo(), r.GetParty().GetMemberId()}
	}
	return !slices.EqualFunc(facts(old), facts(new), func(was, is string) bool { return was == "" || was == is }) ||
		old.GetParty().GetRole() != 0 && old.GetParty().GetRole() != new.GetParty().GetRole() || old.GetLevel() != new.GetLevel() ||
		Letters(old.GetParty().GetName()) != Letters(new.GetParty().GetName()) // They may have been paired by a name that was cut.
}

func siteID(v protoreflect.Value) []string {
	if id := as[*declarationv1.Site](v.Message()).GetId(); id != "" {
		return []string{id}
	}
	return nil
}

// sameSite reports whether two paired sites are one place. Their ids decide if both have one, and
// else they must share a label or a position.
func sameSite(old, new *declarationv1.Site) bool {
	if old.GetId() != "" && new.GetId() != "" {
		return old.GetId() == new.GetId()
	}
	return old.GetLabel() != "" && strings.EqualFold(old.GetLabel(), new.GetLabel()) ||
		old.Point != nil && proto.Equal(old.Point, new.Point) ||
		old.Area != nil && proto.Equal(old.Area, new.Area)
}

// replacedSite reports that one site goes and another comes. That leaves their number as it is, so
// both are neutral. Their precision is still compared, or a city could blur a site by renaming it.
func (d *differ) replacedSite(at place, old, new *declarationv1.Site) {
	was, is := messageValue(old.ProtoReflect()), messageValue(new.ProtoReflect())
	d.add(at, at.change(was, Value{}).with(Neutral))
	d.add(at, at.change(Value{}, is).with(Neutral))
	keep := at.keep
	at.item = was
	at.keep = func(c Change) bool { return c.Effect != Neutral && (keep == nil || keep(c)) }
	d.message(at, old.ProtoReflect(), new.ProtoReflect())
}

// list compares two lists. Their order means nothing. It pairs sites only for rules; see tellPlaces.
func (d *differ) list(at place, fd protoreflect.FieldDescriptor, old, new []protoreflect.Value) {
	if fd.Name() == "retention" && !d.asRuled {
		slices.SortStableFunc(old, longestFirst)
		slices.SortStableFunc(new, longestFirst)
		if d.tellDevicePeriods(at, old, new) {
			return
		}
	}

	p := unequal(old, new)
	d.codedWords(at, fd, p)
	if fd.Name() == "sites" { // An id is surer than a label, which many poles may share.
		p.by(siteID)
	}
	if fd.Message() != nil {
		// The record's own language comes first, or an added translation could pair an item with the wrong one.
		p.by(func(v protoreflect.Value) (keys []string) {
			for _, t := range valueOf(fd, v).Texts {
				if t.Lang == at.old.GetLanguage() {
					keys = append(keys, strings.ToLower(t.Value))
				}
			}
			return keys
		})
		p.by(func(v protoreflect.Value) []string { return valueOf(fd, v).spellings() })
	}
	switch fd.Name() {
	case "recipients":
		p.by(func(v protoreflect.Value) []string {
			if name := Letters(as[*declarationv1.Recipient](v.Message()).GetParty().GetName()); name != "" {
				return []string{name}
			}
			return nil
		})
	case "retention":
		p.by(sameFields("identifiability", "of", "mode", "duration", "until"))
		p.by(sameFields("identifiability", "of"))
		p.by(sameFields("identifiability"))
		p.by(inOrder)
	case "sites":
		p.by(sameFields("point", "area"))
		p.by(inOrder)
	case "consequences":
		p.by(sameFields("for"))
		p.by(inOrder)
	}
	for _, pair := range p.pairs {
		if was, is := as[*declarationv1.Site](pair[0].Message()), as[*declarationv1.Site](pair[1].Message()); was != nil && !sameSite(was, is) {
			d.replacedSite(at, was, is)
			continue
		}
		if isAnother(as[*declarationv1.Recipient](pair[0].Message()), as[*declarationv1.Recipient](pair[1].Message())) {
			d.value(at, Value{}, valueOf(fd, pair[1])) // Its fields are still compared, or this line would hide them.
		}
		at := at
		at.item = d.itemValue(fd, pair[0])
		d.message(at, pair[0].Message(), pair[1].Message())
	}
	d.ownWords(at, fd, p)
	for _, v := range p.old {
		switch {
		case fd.Name() == "retention":
			d.retention(at, as[*declarationv1.Retention](v.Message()), nil)
		case len(new) == 0 && (slices.Contains(blanks, at.path) || at.path == "data_use.recipients.categories"):
			// Otherwise a city could empty the list and then fill in the blank. A recipient without categories may get any.
			d.add(at, at.change(valueOf(fd, v), Value{}).with(Weakens))
		default:
			d.value(at, d.itemValue(fd, v), Value{})
		}
	}
	for _, v := range p.new {
		if fd.Name() == "retention" {
			d.retention(at, nil, as[*declarationv1.Retention](v.Message()))
		} else {
			d.value(at, Value{}, d.itemValue(fd, v))
		}
	}
}
