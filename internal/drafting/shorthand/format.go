package shorthand

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Format writes drafts that are not numbered yet, each field under its own name. Parse reads back the same records in a
// workspace of that language. A draft that shorthand can't hold, such as a deployment without a nickname, is written in the
// long form.
func Format(drafts []*draft.Draft, language string) []byte {
	var docs [][]byte
	for _, d := range drafts {
		if doc := (formatter{withWholeFiles(d)}).document(language); doc != nil {
			docs = append(docs, draft.FormatNodes([]*draft.Node{doc}))
		} else {
			docs = append(docs, draft.Format([]*draft.Draft{d}))
		}
	}
	return bytes.Join(docs, []byte("---\n"))
}

// withWholeFiles returns d with its parts joined, if it has the files that Parse needs to split them again.
func withWholeFiles(d *draft.Draft) *draft.Draft {
	for _, a := range declaration.Attachments(d.Body) {
		isWhole := func(f draft.File) bool { return bytes.Equal(f.SHA256[:], a.GetPart().GetSha256()) }
		if a.GetPart() != nil && !slices.ContainsFunc(d.Files, isWhole) {
			return d
		}
	}
	joined := *d
	joined.Body = declaration.Joined(d.Body)
	return &joined
}

// Difference returns the amendment that turns the current record into the one that d holds. It names only the fields that
// differ, so it keeps what a colleague changes in others meanwhile.
func Difference(d *draft.Draft, current *declarationv1.Body) *draft.Draft {
	out := *d
	out.Set, out.Files = nil, nil
	out.Body = &declarationv1.Body{Language: d.Body.Language, Reason: d.Body.GetReason()}
	// Amend would drop the cell of a changed field, unless the amendment names the words.
	keepsWords := len(d.Body.GetWords()) > 0 && declaration.ReadingsOf(current, true).DropCorrected(proto.CloneOf(d.Body)) != nil
	compare := func(old, next protoreflect.Message) {
		for _, fd := range written(next.Descriptor()) {
			switch same := old.Has(fd) == next.Has(fd) && old.Get(fd).Equal(next.Get(fd)); {
			case fd.Name() == "reason" || fd.Name() == "revealed" || same && (fd.Name() != "words" || !keepsWords):
			case next.Has(fd):
				out.Set = append(out.Set, draft.Change{Action: draft.Set, Path: keyOf(fd), Value: formatter{d}.field(next, fd)})
			default:
				out.Set = append(out.Set, draft.Change{Action: draft.Remove, Path: keyOf(fd)})
			}
		}
	}
	before, after := declaration.Joined(current), declaration.Joined(d.Body) // as Amend sees them
	compare(recordOf(before), recordOf(after))
	compare(before.ProtoReflect(), after.ProtoReflect())
	return &out
}

func recordOf(b *declarationv1.Body) protoreflect.Message {
	record, _ := declaration.Record(b)
	return record
}

// written lists the fields of a message that have a key.
func written(md protoreflect.MessageDescriptor) (out []protoreflect.FieldDescriptor) {
	for i := range md.Fields().Len() {
		if fd := md.Fields().Get(i); !isRecord(fd) && (md.Name() != "Body" || fd.Name() != "nonce" && fd.Name() != "language") {
			out = append(out, fd)
		}
	}
	return out
}

func keyOf(fd protoreflect.FieldDescriptor) string {
	if fd.Parent().Name() == "Body" && fd.Name() == "source" {
		return "source_register"
	}
	return string(fd.Name())
}

// formatter turns one draft into nodes.
type formatter struct{ d *draft.Draft }

func word(text string) *draft.Node { return &draft.Node{Text: text, Plain: true} }

func add(to *draft.Node, key string, value *draft.Node) {
	to.Entries = append(to.Entries, draft.Entry{Key: key, Value: value})
}

// document returns the draft in shorthand, or nil if that can't hold it.
func (f formatter) document(language string) *draft.Node {
	d := f.d
	key, head, said := f.head()
	if head == "" || len(d.Unknown) > 0 || declaration.ReadingsOf(d.Body, false) != nil {
		return nil
	}
	doc := &draft.Node{Shape: draft.Map}
	add(doc, key, word(head))
	if d.Body.GetLanguage() != language && d.Body.GetLanguage() != "" {
		add(doc, "language", draft.TextNode(d.Body.GetLanguage(), 0))
	}
	if d.EffectiveOn != (declaration.Date{}) {
		add(doc, "effective", word(d.EffectiveOn.String()))
	}
	if d.Provenance.Imported() {
		add(doc, "provenance", word(strings.ToLower(string(d.Provenance))))
	}
	if d.Kind() != "" {
		f.fields(doc, recordOf(d.Body), said)
	}
	f.fields(doc, d.Body.ProtoReflect(), said)
	for _, c := range d.Set {
		group := doc.Get(string(c.Action))
		if group == nil {
			group = &draft.Node{Shape: map[bool]draft.Shape{true: draft.List, false: draft.Map}[c.Value == nil]}
			add(doc, string(c.Action), group)
		}
		if c.Value == nil {
			group.Items = append(group.Items, word(c.Path))
		} else {
			add(group, c.Path, c.Value)
		}
	}
	return doc
}

// head returns a document's first line, and the field that it sets.
func (f formatter) head() (key, value string, said protoreflect.Name) {
	b, kind := f.d.Body, f.d.Kind()
	enum := func(e protoreflect.Enum) string {
		if e.Number() == 0 {
			return ""
		}
		return draft.ShortEnum(e.Descriptor(), e.Number())
	}
	switch {
	case f.d.Operation != declaration.Publish && kind != "":
		return "", "", ""
	case f.d.Operation != declaration.Publish:
		return strings.ToLower(string(f.d.Operation)), f.d.Target, ""
	case kind == declaration.Member:
		return "member", b.GetMember().GetId(), "id"
	case kind == declaration.Notice:
		return "notice", enum(b.GetNotice().GetType()), "type"
	case kind == declaration.Finding:
		return "finding", enum(b.GetFinding().GetType()), "type"
	case kind == declaration.Commitment && b.Nickname == nil:
		return "pledge", enum(b.GetCommitment().GetKind()), "kind"
	}
	return headOf(kind), b.GetNickname(), "nickname"
}

func (f formatter) fields(to *draft.Node, m protoreflect.Message, except protoreflect.Name) {
	for _, fd := range written(m.Descriptor()) {
		if m.Has(fd) && fd.Name() != except {
			add(to, keyOf(fd), f.field(m, fd))
		}
	}
}

func (f formatter) field(m protoreflect.Message, fd protoreflect.FieldDescriptor) *draft.Node {
	if !fd.IsList() {
		return f.value(fd, m.Get(fd))
	}
	out, list := &draft.Node{Shape: draft.List}, m.Get(fd).List()
	for i := range list.Len() {
		out.Items = append(out.Items, f.value(fd, list.Get(i)))
	}
	return out
}

func (f formatter) value(fd protoreflect.FieldDescriptor, v protoreflect.Value) *draft.Node {
	switch fd.Kind() {
	case protoreflect.MessageKind:
		return f.message(fd, v.Message())
	case protoreflect.BoolKind:
		return word(map[bool]string{true: "yes", false: "no"}[v.Bool()])
	case protoreflect.EnumKind:
		name := draft.ShortEnum(fd.Enum(), v.Enum())
		return &draft.Node{Text: name, Plain: strings.Trim(name, "0123456789_") != ""} // an editor may take 10_100 for a number
	case protoreflect.BytesKind:
		return draft.TextNode(hex.EncodeToString(v.Bytes()), 0)
	case protoreflect.StringKind:
		switch declaration.RulesOf(fd).GetFormat() {
		case declarationv1.Format_FORMAT_DURATION:
			return word(durationInWords(v.String()))
		case declarationv1.Format_FORMAT_DATE, declarationv1.Format_FORMAT_SUBJECT:
			return word(v.String())
		default:
			return draft.TextNode(v.String(), 0)
		}
	default:
		return word(v.String())
	}
}

// durationInWords writes P28D as "28 days". It keeps a duration of several units as it is.
func durationInWords(iso string) string {
	if parts, err := declaration.ParseDuration(iso); err == nil && len(parts) == 1 {
		text := fmt.Sprint(parts[0].Count, " ", parts[0].Unit)
		if parts[0].Count == 1 {
			text = strings.TrimSuffix(text, "s")
		}
		if again, _ := tryDuration(text); again == iso {
			return text
		}
	}
	return iso
}

func (f formatter) message(fd protoreflect.FieldDescriptor, m protoreflect.Message) *draft.Node {
	out := &draft.Node{Shape: draft.Map}
	switch x := m.Interface().(type) {
	case *declarationv1.LocalizedText:
		for _, t := range x.GetTexts() {
			add(out, t.GetLang(), draft.TextNode(t.GetValue(), 0))
		}
		if len(out.Entries) == 1 && out.Entries[0].Key == f.d.Body.GetLanguage() {
			return out.Entries[0].Value
		}
		return out
	case *declarationv1.Term:
		if code := shortCode(fd, x); code != "" {
			return word(code)
		}
	case *declarationv1.Point:
		if x.LatitudeE7 != nil && x.LongitudeE7 != nil {
			add(out, "latitude", word(Degrees(x.GetLatitudeE7())))
			add(out, "longitude", word(Degrees(x.GetLongitudeE7())))
			return out
		}
	case *declarationv1.Attachment:
		if i := slices.IndexFunc(f.d.Files, func(file draft.File) bool { return bytes.Equal(file.SHA256[:], x.GetSha256()) }); i >= 0 {
			add(out, "file", draft.TextNode(f.d.Files[i].Name, 0))
			x = proto.CloneOf(x)
			x.Sha256, x.Size, x.MediaType = nil, nil, nil
			m = x.ProtoReflect()
		} else if x.GetSize() > declaration.MaxAttachment { // Amend finds its parts in the current record.
			x = proto.CloneOf(x)
			x.Size = nil
			m = x.ProtoReflect()
		}
	}
	f.fields(out, m, "")
	return out
}

// shortCode returns the shortest word that means a term in a field, or "" if the term needs its keys.
func shortCode(fd protoreflect.FieldDescriptor, t *declarationv1.Term) string {
	var schemes []vocabulary.Scheme
	for _, s := range declaration.RulesOf(fd).GetSchemes() {
		schemes = append(schemes, schemeOf(s))
	}
	want, known := vocabulary.Lookup(schemeOf(t.GetScheme()), t.GetCode())
	if !known || t.Other != nil || t.GetCode() == vocabulary.Other || !slices.Contains(schemes, want.Scheme) {
		return ""
	}
	if got, err := resolve(schemes, t.GetCode()); err == nil && got == want {
		return t.GetCode()
	}
	return strings.ToLower(string(want.Scheme)) + ":" + t.GetCode()
}

func schemeOf(s declarationv1.Scheme) vocabulary.Scheme {
	return vocabulary.Scheme(strings.TrimPrefix(s.String(), "SCHEME_"))
}

// Degrees writes a coordinate in units of 1e-7 degrees as a decimal number.
func Degrees(e7 int32) string {
	n, sign := int64(e7), ""
	if n < 0 {
		n, sign = -n, "-"
	}
	return fmt.Sprintf("%s%d.%s", sign, n/1e7, cmp.Or(strings.TrimRight(fmt.Sprintf("%07d", n%1e7), "0"), "0"))
}
