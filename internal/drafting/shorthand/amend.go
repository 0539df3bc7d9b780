package shorthand

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/oneline"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// Amend applies an amendment, withdrawal or reinstatement to the verified current record.
// It sets d.Body to that record with the changes in d.Set and the draft's reason, and
// empties d.Set. It does nothing if d.Body already holds a whole record (the long form).
// A corrected field loses its cell, unless the amendment sets the words too.
//
// Errors are draft.Problems, and leave d unchanged.
func Amend(d *draft.Draft, current *declarationv1.Body, ws Workspace, files Files) error {
	kind, ok := declaration.KindOf(current)
	if !ok || d.Operation == declaration.Publish {
		return fmt.Errorf("amending %q: a draft to %s and a %q record", d.Target, d.Operation, kind)
	}
	if d.Kind() != "" {
		return nil
	}
	r := newReader(d.File, ws, files)
	next := *d
	next.Lines = maps.Clone(d.Lines)
	next.Files = slices.Clone(d.Files)
	next.Body = proto.CloneOf(declaration.Joined(current))
	next.Body.Nonce, next.Body.Revealed, next.Body.Reason = nil, nil, d.Body.GetReason()
	next.Set = nil
	rec := &record{reader: r, d: &next, lang: ws.Language, contact: ws.Contact, said: map[string]string{}}
	if d.Body.Language != nil {
		rec.lang = d.Body.GetLanguage()
	}
	root := value{rec: rec, n: &draft.Node{Line: draft.Line(d, "reason")}}
	if next.Body.Reason != nil && !slices.ContainsFunc(next.Body.GetReason().GetTexts(), func(t *declarationv1.Text) bool { return t.GetLang() == current.GetLanguage() }) {
		root.fail(fmt.Sprintf("the reason is not in the record's language, %s", current.GetLanguage()), "write reason: {"+current.GetLanguage()+": …}")
	}
	body := next.Body.ProtoReflect()
	m := body.Get(body.Descriptor().Fields().ByName(protoreflect.Name(kind))).Message()
	for _, c := range oldPlacesFirst(d.Set) {
		root.applyWithLists(c, func() { root.apply(kind, m, c) })
	}
	r.disownLookalikes()
	r.problems = append(r.problems, splitFiles(&next, files, current)...)
	if use := next.Body.GetDataUse(); use != nil && rec.said["data_use.identifiability"] == "" {
		raise(use)
	}
	if len(r.problems) > 0 {
		oneline.PointToFmt(r.problems, oneline.Amendment(d.Set))
		return tidy(r.problems)
	}
	if rec.said["words"] == "" {
		completes := declaration.LacksRequired(current) && !declaration.LacksRequired(next.Body)
		next.DropCorrected(declaration.ReadingsOf(current, !completes))
	}
	*d = next
	return nil
}

// raise lifts identifiability to the highest value among the retention entries. It never
// lowers it.
func raise(use *declarationv1.DataUse) {
	if high := highest(use.GetRetention()); high > use.GetIdentifiability() {
		use.Identifiability = high.Enum()
	}
}

// apply makes one change to the record m, or to the body around it.
func (v value) apply(kind declaration.Kind, m protoreflect.Message, c draft.Change) {
	n := c.Value
	if n == nil {
		n = &draft.Node{Line: c.Line}
	}
	at := v.at(n, string(kind), c.Path)
	if c.Action == draft.Reveal {
		at.reveal(c.Path)
		return
	}
	steps, ok := parsePath(c.Path)
	if !ok {
		at.part("").fail("this is not a field path", "write for example keeps[blurred video] or refusal.text")
		return
	}
	v.rec.mode = c.Action
	done := at.step(m, steps)
	if !done {
		outer := at
		outer.path = ""
		done = outer.step(v.rec.d.Body.ProtoReflect(), steps)
	}
	if !done {
		at.part(steps[0].Name).fail("unknown key", "the keys here are: "+strings.Join(keysOf(m.Descriptor()), ", "), draft.Nearest(steps[0].Name, keysOf(m.Descriptor()))...)
	}
}

// reveal puts a withheld value back from the officer's file.
func (v value) reveal(path string) {
	const do = "name the field as cityproof show does, and keep the file withheld-….secret that publish wrote in this folder"
	if v.rec.files == nil {
		v.fail("files can't be read here", do)
	} else if err := withholding.Reveal(v.rec.d.Body, path, v.rec.files.ReadFile); err != nil {
		v.fail(err.Error(), do)
	}
}

// parsePath splits an amendment's path, in whose brackets an officer may leave spaces.
func parsePath(path string) ([]declaration.Step, bool) {
	steps, ok := declaration.SplitPath(path)
	for i, s := range steps {
		steps[i].Item = strings.TrimSpace(s.Item)
		ok = ok && (s.Item == "" || steps[i].Item != "")
	}
	return steps, ok
}

// step follows a path into m; false when m does not know its first key.
func (v value) step(m protoreflect.Message, steps []declaration.Step) bool {
	if t, ok := m.Interface().(*declarationv1.LocalizedText); ok {
		return v.inLanguage(t, steps)
	}
	s := steps[0]
	short := v.rec.shortOf(m.Descriptor().Name(), s.Name)
	fd := fieldOf(m.Descriptor(), s.Name)
	if short != nil {
		fd = m.Descriptor().Fields().ByName(protoreflect.Name(short.to[0]))
	}
	if fd == nil || isRecord(fd) || fd.Name() == "nonce" || fd.Name() == "reason" || fd.Name() == "language" {
		return false
	}
	switch last := len(steps) == 1; {
	case s.Item != "" && !fd.IsList():
		v.part(s.Item).fail(s.Name+" is not a list", "leave the brackets out")
	case s.Item != "":
		v.inItem(m, fd, short, s, steps[1:])
	case last:
		v.whole(m, fd, short, s.Name)
	case fd.IsList():
		v.part("").fail("which item is meant?", "write "+s.Name+"[…], with its name or number")
	case fd.Kind() != protoreflect.MessageKind:
		v.part("").fail(s.Name+" has no fields", "")
	default:
		if !m.Has(fd) && v.rec.mode == draft.Remove {
			v.part("").fail("the record does not say this", "")
			return true
		}
		at := v
		at.path = joinPath(v.path, string(fd.Name()))
		at.mark()
		sub := m.Mutable(fd).Message()
		if !at.step(sub, steps[1:]) {
			at.part(steps[1].Name).fail("unknown key", "", draft.Nearest(steps[1].Name, keysOf(sub.Descriptor()))...)
		}
	}
	return true
}

// whole changes a field as a whole.
func (v value) whole(m protoreflect.Message, fd protoreflect.FieldDescriptor, short *shortName, key string) {
	switch v.rec.mode {
	case draft.Set:
		v.readKey(m, key)
	case draft.Add:
		if !fd.IsList() {
			v.fail("this is not a list", "write it under set:")
			return
		}
		if short == nil || short.read == nil {
			v.path = joinPath(v.path, string(fd.Name()))
			v.items(func(item value) { item.appendTo(m, fd) })
			return
		}
		v.readKey(m, key)
	case draft.Remove:
		v.removeWhole(m, fd, short)
	}
}

func (v value) removeWhole(m protoreflect.Message, fd protoreflect.FieldDescriptor, short *shortName) {
	fields := []protoreflect.Name{fd.Name()}
	if short != nil {
		if short.key == "contact" || short.key == "secondary" { // only part of their field
			v.fail(short.key+" can't be left out by itself", "name the item and its field, or write it under set:")
			return
		}
		if role, ok := short.role(); ok {
			list := m.Mutable(fd).List()
			before := list.Len()
			if dropRole(list, role); list.Len() == before {
				v.fail("the record does not say this", "")
			}
			return
		}
		fields = nil
		for _, name := range short.to {
			fields = append(fields, protoreflect.Name(name))
		}
	}
	removed := false
	for _, name := range fields {
		f := m.Descriptor().Fields().ByName(name)
		removed = removed || m.Has(f)
		m.Clear(f)
	}
	if !removed {
		v.fail("the record does not say this", "")
	}
}

// inItem changes one item of a list, or something in it.
func (v value) inItem(m protoreflect.Message, fd protoreflect.FieldDescriptor, short *shortName, s declaration.Step, rest []declaration.Step) {
	list := m.Mutable(fd).List()
	i, ok := v.pick(list, fd, s)
	if !ok {
		return
	}
	v.path = indexed(joinPath(v.path, string(fd.Name())), i)
	v.mark()
	switch {
	case len(rest) > 0 && fd.Kind() == protoreflect.MessageKind:
		item := list.Get(i).Message()
		if !v.step(item, rest) {
			v.part(rest[0].Name).fail("unknown key", "", draft.Nearest(rest[0].Name, keysOf(item.Descriptor()))...)
		}
	case len(rest) > 0:
		v.part("").fail("the items of "+s.Name+" have no fields", "")
	case v.rec.mode == draft.Add:
		v.fail("an item can't be added to an item", "write "+s.Name+" without brackets")
	case v.rec.mode == draft.Remove:
		for ; i+1 < list.Len(); i++ {
			list.Set(i, list.Get(i+1))
		}
		list.Truncate(i)
	default:
		v.setItem(list, fd, short, i)
	}
}

// setItem changes an item. A map changes the fields that it names. Any other value replaces
// the item, so a list of one map does. For what is kept, a duration or a mode is enough.
func (v value) setItem(list protoreflect.List, fd protoreflect.FieldDescriptor, short *shortName, i int) {
	if fd.Kind() != protoreflect.MessageKind {
		if x, ok := v.value(fd); ok {
			list.Set(i, x)
		}
		return
	}
	item := list.Get(i).Message()
	if kept, ok := item.Interface().(*declarationv1.Retention); ok && v.n.Shape != draft.List {
		v.setRetention(kept)
		return
	}
	if v.n.Shape == draft.Map {
		v.keys(item, v.n.Entries)
		return
	}
	if len(v.n.Items) == 1 {
		v = v.at(v.n.Items[0], v.path, v.shown)
	}
	if role, ok := short.role(); ok {
		if p, ok := v.partyNode(role); ok {
			list.Set(i, protoreflect.ValueOfMessage(p.ProtoReflect()))
		}
		return
	}
	fresh := list.NewElement()
	if v.message(fresh.Message(), fd) {
		list.Set(i, fresh)
	}
}

// setRetention changes how long something is kept. A new mode drops the end that belonged to
// the old one. A single value also drops the citation, which was the ground for the old period.
func (v value) setRetention(m *declarationv1.Retention) {
	modes := m.GetMode().Descriptor()
	if v.n.Shape == draft.Map {
		if n := v.n.Get("mode"); n != nil {
			if mode, _ := tryEnum(n.Text, modes); mode != m.GetMode().Number() {
				m.Duration, m.Until, m.Event = nil, nil, nil
			}
		}
		v.keys(m.ProtoReflect(), v.n.Entries)
		return
	}
	if !v.words("how long it is kept") {
		return
	}
	m.Duration, m.Until, m.Event, m.Citation = nil, nil, nil, nil
	if d, ok := tryDuration(v.text); ok {
		m.Mode, m.Duration = declarationv1.RetentionMode_RETENTION_MODE_FIXED.Enum(), &d
	} else if mode, ok := tryEnum(v.text, modes); ok {
		m.Mode = declarationv1.RetentionMode(mode).Enum()
	} else {
		v.fail("this does not say how long it is kept", "write a duration such as 28 days, not_retained, indeterminate or endless, or keys such as mode: and until:")
	}
}

// pick finds the item that the brackets name: by a label, else by its number from 1.
func (v value) pick(list protoreflect.List, fd protoreflect.FieldDescriptor, s declaration.Step) (int, bool) {
	var found []int
	var all []string
	for i := range list.Len() {
		labels := itemLabels(fd, list.Get(i))
		all = append(all, labels...)
		if slices.ContainsFunc(labels, func(l string) bool { return l == s.Item || snakeCase(l) == snakeCase(s.Item) }) {
			found = append(found, i)
		}
	}
	at := v.part(s.Item)
	switch {
	case len(found) == 1:
		return found[0], true
	case len(found) > 1:
		at.fail(fmt.Sprintf("%d items of %s have this name", len(found), s.Name), "write the item's number, from 1")
		return 0, false
	}
	if n, err := strconv.Atoi(s.Item); err == nil && n >= 1 && n <= list.Len() {
		return n - 1, true
	}
	do := fmt.Sprintf("%s has %d items; write one's name or number", s.Name, list.Len())
	if len(all) > 0 && len(all) <= 12 {
		do = s.Name + " has " + strings.Join(all, ", ")
	}
	at.fail("no item of "+s.Name+" has this name", do, draft.Nearest(s.Item, all)...)
	return 0, false
}

func itemLabels(fd protoreflect.FieldDescriptor, x protoreflect.Value) []string {
	switch fd.Kind() {
	case protoreflect.MessageKind:
		if t, ok := x.Message().Interface().(*declarationv1.LocalizedText); ok {
			var out []string
			for _, text := range t.GetTexts() {
				out = append(out, text.GetValue())
			}
			return out
		}
		return draft.Labels(x.Message())
	case protoreflect.EnumKind:
		return []string{draft.ShortEnum(fd.Enum(), x.Enum())}
	default:
		return []string{x.String()}
	}
}

// inLanguage changes a text in one language: "summary.en".
func (v value) inLanguage(t *declarationv1.LocalizedText, steps []declaration.Step) bool {
	lang := steps[0].Name
	if len(steps) > 1 || steps[0].Item != "" || !isLanguage(lang) {
		v.part(lang).fail("this is not a language tag", "write for example summary.en")
		return true
	}
	if v.rec.mode == draft.Remove {
		before := len(t.GetTexts())
		t.Texts = slices.DeleteFunc(t.Texts, func(x *declarationv1.Text) bool { return x.GetLang() == lang })
		if len(t.Texts) == before {
			v.fail("the record does not say this", "")
		}
		return true
	}
	if !v.words("a text") {
		return true
	}
	text := trimmed(v.text)
	for _, x := range t.GetTexts() {
		if x.GetLang() == lang {
			x.Value = &text
			return true
		}
	}
	t.Texts = append(t.Texts, &declarationv1.Text{Lang: &lang, Value: &text})
	return true
}
