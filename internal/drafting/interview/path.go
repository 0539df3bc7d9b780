package interview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// A path names a field of a batch:
//
//	deployment.name                         of the first record of that kind
//	2.name                                  of the third record
//	body.attachments                        of the body around the first record
//	deployment.name:en                      one translation of a text
//	data_use.retention[0].mode              in an item of a list
//	deployment.parties[role=vendor].name    in the first item with that value
//	assessment.risks[new].text              in an item that is appended
//
// A path that ends at a record, a group of fields or an item has the value "yes" if that exists. Paths are written in this
// package and never come from a request, so a wrong one panics.

const yes = "yes"

// cutLanguage separates the language at the end of a path.
func cutLanguage(path string) (rest, lang string) {
	if i := strings.LastIndexByte(path, ':'); i >= 0 && !strings.Contains(path[i:], "]") {
		return path[:i], path[i+1:]
	}
	return path, ""
}

// cutStep separates the first step of one of this package's paths, which are well formed.
func cutStep(path string) (s declaration.Step, rest string) {
	s, rest, _ = declaration.CutPath(path)
	return s, rest
}

// place is where a path leads.
type place struct {
	d    *draft.Draft
	m    protoreflect.Message
	fd   protoreflect.FieldDescriptor // nil: the record itself
	item int                          // -1: the whole field
	lang string
}

func recordOf(b *declarationv1.Body) protoreflect.Message {
	if d := b.GetDeployment(); d != nil { // Reflection takes ten times as long.
		return d.ProtoReflect()
	}
	if d := b.GetDataUse(); d != nil {
		return d.ProtoReflect()
	}
	record, _ := declaration.Record(b)
	return record
}

// draftAt returns the draft that a path begins with, or nil.
func (b *Batch) draftAt(name string) *draft.Draft {
	i := 0
	switch {
	case name == "body":
	case name != "" && name[0] <= '9':
		i, _ = strconv.Atoi(name)
	default:
		i = slices.IndexFunc(b.Drafts, func(d *draft.Draft) bool { return string(d.Kind()) == name })
	}
	if i < 0 || i >= len(b.Drafts) {
		return nil
	}
	return b.Drafts[i]
}

// find follows a path. Without create it stops where the path leaves what exists, and returns false.
func (b *Batch) find(path string, create bool) (p place, ok bool) {
	p, rest := b.begin(path)
	return p, p.d != nil && b.walk(&p, rest, create)
}

// begin returns the record that a path begins with, and the steps that lead on from there. The
// place has no draft if the batch lacks that record.
func (b *Batch) begin(path string) (p place, rest string) {
	path, lang := cutLanguage(path)
	first, rest := cutStep(path)
	d := b.draftAt(first.Name)
	if d == nil {
		return place{}, ""
	}
	p = place{d: d, m: recordOf(d.Body), item: -1, lang: cmp.Or(lang, d.Body.GetLanguage())}
	if first.Name == "body" {
		p.m = d.Body.ProtoReflect()
	}
	return p, rest
}

func (b *Batch) walk(p *place, steps string, create bool) bool {
	for steps != "" {
		var s declaration.Step
		s, steps = cutStep(steps)
		if !b.enter(p, s, create) {
			return false
		}
	}
	return true
}

// enter takes one step.
func (b *Batch) enter(p *place, s declaration.Step, create bool) bool {
	switch {
	case p.fd == nil:
	case p.item >= 0:
		p.m = p.m.Get(p.fd).List().Get(p.item).Message()
	case !create && !p.m.Has(p.fd):
		return false
	default:
		p.m = p.m.Mutable(p.fd).Message()
	}
	p.fd, p.item = fieldOf(p.m.Descriptor(), s.Name), -1
	if s.Item != "" {
		p.item = b.pick(*p, s.Item, create)
	}
	return s.Item == "" || p.item >= 0
}

// ruleField returns the name that the publication rules have for a path, as far as the path leads,
// and whether it leads to its end. The name is empty for a whole record.
func (b *Batch) ruleField(path string) (d *draft.Draft, field string, whole bool) {
	p, steps := b.begin(path)
	if p.d == nil || steps == "" {
		return p.d, "", p.d != nil
	}
	if !strings.HasPrefix(path, "body.") {
		field = string(p.d.Kind())
	}
	for steps != "" {
		var s declaration.Step
		s, steps = cutStep(steps)
		before := p.fd
		whole = b.enter(&p, s, false)
		if whole || p.fd != before {
			field = strings.TrimPrefix(field+"."+s.Name, ".")
		}
		if !whole {
			break
		}
		if p.item >= 0 {
			field += fmt.Sprintf("[%d]", p.item)
		}
	}
	return p.d, field, whole
}

func fieldOf(md protoreflect.MessageDescriptor, name string) protoreflect.FieldDescriptor {
	fd := md.Fields().ByName(protoreflect.Name(name))
	if fd == nil {
		panic(fmt.Sprintf("interview: %s has no field %s", md.Name(), name))
	}
	return fd
}

// pick returns the index of an item of the list at p, or -1.
func (b *Batch) pick(p place, item string, create bool) int {
	if !create && !p.m.Has(p.fd) {
		return -1
	}
	list := p.m.Get(p.fd).List()
	key, value, byValue := strings.Cut(item, "=")
	in := func(i int, create bool) (place, bool) {
		at := p
		at.item, at.lang = i, p.d.Body.GetLanguage()
		return at, b.walk(&at, key, create)
	}
	if item[0] <= '9' {
		if n, _ := strconv.Atoi(item); n < list.Len() {
			return n
		}
	}
	for i := 0; byValue && i < list.Len(); i++ {
		if at, ok := in(i, false); ok && slices.Contains(at.values(), b.said(value)) {
			return i
		}
	}
	if !create {
		return -1
	}
	list = p.m.Mutable(p.fd).List()
	list.AppendMutable()
	if byValue {
		at, _ := in(list.Len()-1, true)
		at.set([]string{b.said(value)})
	}
	return list.Len() - 1
}

// said returns a value of this package's tables. One that begins with @ names a message, in the language of the record.
func (b *Batch) said(value string) string {
	if id, ok := strings.CutPrefix(value, "@"); ok {
		return b.own().Text(id)
	}
	return value
}

// describe returns the field that a path ends at, whether or not the batch has it.
func (b *Batch) describe(path string) (fd protoreflect.FieldDescriptor) {
	path, _ = cutLanguage(path)
	first, steps := cutStep(path)
	md := (*declarationv1.Body)(nil).ProtoReflect().Descriptor()
	if first.Name != "body" {
		if d := b.draftAt(first.Name); d != nil {
			first.Name = string(d.Kind())
		}
		fd = fieldOf(md, first.Name)
		md = fd.Message()
	}
	for steps != "" {
		var s declaration.Step
		s, steps = cutStep(steps)
		fd = fieldOf(md, s.Name)
		md = fd.Message()
	}
	return fd
}

// get returns the values at a path: none, one, or the items of a list.
func (b *Batch) get(path string) []string {
	if p, ok := b.find(path, false); ok {
		return p.values()
	}
	return nil
}

func (b *Batch) first(path string) string { return firstOf(b.get(path)) }

func firstOf(values []string) string {
	if len(values) == 0 {
		return ""
	}
	return values[0]
}

// has reports whether get would return a value. It writes none out, unless that may be empty.
func (b *Batch) has(path string) bool {
	p, ok := b.find(path, false)
	if !ok || p.fd != nil && !p.m.Has(p.fd) {
		return false
	}
	mayBeEmpty := p.fd != nil && (isText(p.fd) || typeOf(p.fd) == "Attachment" || p.fd.Message() == nil && p.fd.Enum() == nil)
	return !mayBeEmpty || len(p.values()) > 0
}

// count returns the number of items in the list at a path.
func (b *Batch) count(path string) int {
	if p, ok := b.find(path, false); ok {
		return p.m.Get(p.fd).List().Len()
	}
	return 0
}

// set replaces the values at a path. They must be in the form that get returns.
func (b *Batch) set(path string, values ...string) {
	if path == string(declaration.DataUse) {
		b.useData(len(values) > 0)
	} else if p, ok := b.find(path, len(values) > 0); ok {
		p.set(values)
		if p.fd != nil && typeOf(p.fd) == "Attachment" {
			dropLooseParts(p.d)
		}
	}
}

func (p place) values() (out []string) {
	switch {
	case p.fd != nil && !p.m.Has(p.fd):
		return nil
	case p.fd == nil || p.item >= 0 || !isLeaf(p.fd):
		return []string{yes}
	case !p.fd.IsList():
		out = []string{p.format(p.m.Get(p.fd))}
	default:
		for i, list := 0, p.m.Get(p.fd).List(); i < list.Len(); i++ {
			out = append(out, p.format(list.Get(i)))
		}
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

func (p place) set(values []string) {
	switch {
	case p.item >= 0 && len(values) == 0:
		removeItem(p.m.Mutable(p.fd).List(), p.item)
	case p.item >= 0:
	case isText(p.fd) && !p.fd.IsList() && p.setTranslation(firstOf(values)):
	case len(values) == 0 && (!p.fd.IsList() || typeOf(p.fd) != "Attachment"): // That list also has the parts of a report.
		p.m.Clear(p.fd)
	case !isLeaf(p.fd):
		p.m.Mutable(p.fd)
	case !p.fd.IsList():
		p.m.Set(p.fd, p.parse(values[0]))
	default:
		// An item that stays keeps what its text does not show, such as a site's area or a translation.
		old, list := map[string][]protoreflect.Value{}, p.m.Mutable(p.fd).List()
		for i := range list.Len() {
			text := p.format(list.Get(i))
			old[text] = append(old[text], list.Get(i))
		}
		list.Truncate(0)
		for _, text := range values {
			if kept := old[text]; len(kept) > 0 {
				list.Append(kept[0])
				old[text] = kept[1:]
			} else {
				list.Append(p.parse(text))
			}
		}
		if typeOf(p.fd) == "Attachment" {
			for _, part := range old[""] {
				list.Append(part)
			}
		}
	}
}

// setTranslation changes one language of a text, and keeps the others. It returns false if the whole text must be replaced.
func (p place) setTranslation(value string) bool {
	main := p.lang == p.d.Body.GetLanguage()
	if main && value == "" || !p.m.Has(p.fd) {
		return !main // Ignore a translation without a main text.
	}
	t := p.m.Mutable(p.fd).Message().Interface().(*declarationv1.LocalizedText)
	switch i := slices.IndexFunc(t.GetTexts(), func(x *declarationv1.Text) bool { return x.GetLang() == p.lang }); {
	case i >= 0 && value == "":
		t.Texts = slices.Delete(t.Texts, i, i+1)
	case i >= 0:
		t.Texts[i].Value = &value
	case value != "":
		t.Texts = append(t.Texts, &declarationv1.Text{Lang: &p.lang, Value: &value})
	}
	return true
}

func removeItem(list protoreflect.List, i int) {
	for ; i+1 < list.Len(); i++ {
		list.Set(i, list.Get(i+1))
	}
	list.Truncate(i)
}

// prune removes the groups and items that say nothing, and reports whether m is then empty.
func prune(m protoreflect.Message) (empty bool) {
	empty = true
	m.Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case fd.Message() == nil:
		case fd.IsList():
			for i := v.List().Len() - 1; i >= 0; i-- {
				if prune(v.List().Get(i).Message()) {
					removeItem(v.List(), i)
				}
			}
		case prune(v.Message()):
			m.Clear(fd)
		}
		empty = empty && !m.Has(fd)
		return true
	})
	return empty
}
