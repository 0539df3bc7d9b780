package term

import (
	"encoding/hex"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/textwidth"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// BodyPrinter prints every field of a body with a readable label, in the order of the protos. It uses reflection,
// so it never omits a newly added field.
type BodyPrinter struct {
	W       io.Writer
	Columns int
	Base    string // the body's language
	Lang    string // preferred language of texts; empty: the body's

	AllLanguages bool // print every translation of a text
}

// labelWidth is the column at which values start.
const labelWidth = 26

// Body prints the record with each cell below its field, then the other cells and the body's other fields.
func (p *BodyPrinter) Body(b *declarationv1.Body) {
	m := b.ProtoReflect()
	cells := map[protoreflect.FieldDescriptor][]string{}
	for _, c := range declaration.Words(b) {
		fd := c.Field(b)
		if fd == nil && c.Meaning != "text" { // No label says it.
			c.Head += " (" + c.Meaning + ")"
		}
		cells[fd] = append(cells[fd], Line(c.Head)+": “"+Printable(c.Value)+"”")
	}
	if record, _ := declaration.Record(b); record != nil {
		for i := range record.Descriptor().Fields().Len() {
			fd := record.Descriptor().Fields().Get(i)
			head := label(fd)
			if record.Has(fd) {
				p.field(0, fd, record.Get(fd))
				head = "  in its own words"
			}
			if cells[fd] != nil {
				p.Say(head, strings.Join(cells[fd], "\n"))
			}
		}
	}
	if cells[nil] != nil {
		p.Say("In its own words", strings.Join(cells[nil], "\n"))
	}
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		switch fd := fields.Get(i); {
		case !m.Has(fd), fd.Name() == "words", fd.ContainingOneof() != nil && !fd.ContainingOneof().IsSynthetic():
		case fd.Name() == "nonce" || fd.Name() == "language": // the nonce is random, and the caller prints the language
		default:
			p.field(0, fd, m.Get(fd))
		}
	}
}

func (p *BodyPrinter) fields(in int, m protoreflect.Message) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		if fd := fields.Get(i); m.Has(fd) {
			p.field(in, fd, m.Get(fd))
		}
	}
}

// field prints a field with its label: beside the value where that is short, above
// it otherwise.
func (p *BodyPrinter) field(in int, fd protoreflect.FieldDescriptor, v protoreflect.Value) {
	label := strings.Repeat(" ", in) + label(fd)
	if fd.IsList() {
		p.list(in, label, fd, v.List())
		return
	}
	if text, ok := p.inline(fd, v); ok {
		p.Say(label, text)
		return
	}
	fmt.Fprintln(p.W, label)
	p.fields(in+2, v.Message())
}

// Say prints label and text, which may have several lines.
func (p *BodyPrinter) Say(label, text string) {
	head := Padded(label, labelWidth)
	if textwidth.Of(label) >= labelWidth {
		head = label + "  "
	}
	fmt.Fprintln(p.W, Hang(head, text, p.Columns))
}

func (p *BodyPrinter) list(in int, label string, fd protoreflect.FieldDescriptor, list protoreflect.List) {
	var items []string
	short := 0
	for i := range list.Len() {
		text, ok := p.inline(fd, list.Get(i))
		if !ok {
			p.blocks(in, label, fd, list)
			return
		}
		items = append(items, text)
		short = max(short, textwidth.Of(text))
	}
	separator := "\n"
	// Codes, dates and subjects read well in a row, sentences and parties don't.
	if short <= 32 && !strings.Contains(strings.Join(items, ""), ";") {
		separator = ", "
	}
	p.Say(label, strings.Join(items, separator))
}

// blocks prints a list's items one below the other.
func (p *BodyPrinter) blocks(in int, label string, fd protoreflect.FieldDescriptor, list protoreflect.List) {
	for i := range list.Len() {
		head := label
		if list.Len() > 1 {
			head = fmt.Sprintf("%s %d of %d", label, i+1, list.Len())
		}
		if text, ok := p.inline(fd, list.Get(i)); ok {
			p.Say(head, text)
			continue
		}
		fmt.Fprintln(p.W, head)
		p.fields(in+2, list.Get(i).Message())
	}
}

// inline formats a value to stand beside its label. ok is false for a message that does not fit on one line.
func (p *BodyPrinter) inline(fd protoreflect.FieldDescriptor, v protoreflect.Value) (text string, ok bool) {
	switch fd.Kind() {
	case protoreflect.MessageKind:
		return p.inlineMessage(v.Message())
	case protoreflect.BoolKind:
		if v.Bool() {
			return "yes", true
		}
		return "no", true
	case protoreflect.EnumKind:
		return enumWords(fd.Enum(), v.Enum()), true
	case protoreflect.BytesKind:
		return hex.EncodeToString(v.Bytes()), true
	case protoreflect.StringKind:
		if declaration.RulesOf(fd).GetFormat() == declarationv1.Format_FORMAT_DURATION {
			return words.Typed(words.English().Duration(Line(v.String()))), true
		}
		return Printable(v.String()), true
	}
	return fmt.Sprint(v.Interface()), true
}

func (p *BodyPrinter) inlineMessage(m protoreflect.Message) (string, bool) {
	switch m := m.Interface().(type) {
	case *declarationv1.LocalizedText:
		return p.Text(m), true
	case *declarationv1.Term:
		return p.term(m), true
	case *declarationv1.Budget:
		return Line(m.GetAmount()+" "+m.GetCurrency()) + " " + enumWords(m.GetPeriod().Descriptor(), m.GetPeriod().Number()), true
	case *declarationv1.Point:
		return degrees(m.GetLatitudeE7()) + ", " + degrees(m.GetLongitudeE7()), true
	}
	var parts []string
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		fd := fields.Get(i)
		if !m.Has(fd) {
			continue
		}
		if fd.IsList() {
			return "", false
		}
		text, ok := p.inline(fd, m.Get(fd))
		if !ok || strings.Contains(text, "\n") {
			return "", false
		}
		// The first field usually names the item, so only the others get labels.
		if len(parts) > 0 || fields.Len() > 1 && fd.Index() > 0 {
			text = fieldWords(fd) + " " + text
		}
		parts = append(parts, text)
	}
	text := strings.Join(parts, "; ")
	return text, textwidth.Of(text) <= p.Columns-labelWidth
}

// Text returns t in the preferred language. If t lacks it, Text falls back to the body's language and appends a
// language tag.
func (p *BodyPrinter) Text(t *declarationv1.LocalizedText) string {
	if p.AllLanguages && len(t.GetTexts()) > 1 {
		var all []string
		for _, one := range t.GetTexts() {
			all = append(all, Printable(one.GetValue())+" ["+Line(one.GetLang())+"]")
		}
		return strings.Join(all, "\n")
	}
	var found *declarationv1.Text
	for _, want := range []string{p.Lang, p.Base} {
		for _, one := range t.GetTexts() {
			if found == nil && want != "" && (one.GetLang() == want || strings.HasPrefix(one.GetLang(), want+"-")) {
				found = one
			}
		}
	}
	if found == nil && len(t.GetTexts()) > 0 {
		found = t.GetTexts()[0]
	}
	text := Printable(found.GetValue())
	wanted := p.Lang
	if wanted == "" {
		wanted = p.Base
	}
	if lang := found.GetLang(); lang != wanted && !strings.HasPrefix(lang, wanted+"-") {
		text += " [" + Line(lang) + "]"
	}
	return text
}

// term returns a term's label followed by its code.
func (p *BodyPrinter) term(t *declarationv1.Term) string {
	if t.GetOther() != nil {
		return "other: " + p.Text(t.GetOther())
	}
	scheme := strings.TrimPrefix(t.GetScheme().String(), "SCHEME_")
	code := Line(t.GetCode())
	known, ok := vocabulary.Lookup(vocabulary.Scheme(scheme), t.GetCode())
	if !ok {
		return fmt.Sprintf("%s (unknown code of %s)", code, scheme)
	}
	return known.Label(p.Lang) + " (" + code + ")"
}

// label returns a field's name as capitalised words.
func label(fd protoreflect.FieldDescriptor) string {
	s := fieldWords(fd)
	return strings.ToUpper(s[:1]) + s[1:]
}

func fieldWords(fd protoreflect.FieldDescriptor) string {
	if fd.Parent().Name() == "SystemReport" { // "Uses text" would say nothing.
		return words.English().Field(fd)
	}
	words := strings.Split(string(fd.Name()), "_")
	for i, w := range words {
		switch w {
		case "url", "id":
			words[i] = strings.ToUpper(w)
		case "sha256":
			words[i] = "SHA-256"
		case "no":
			words[i] = w
			if i > 0 && i == len(words)-1 {
				words[i] = "number"
			}
		}
	}
	return strings.Join(words, " ")
}

// enumWords returns an enum value as words.
func enumWords(ed protoreflect.EnumDescriptor, n protoreflect.EnumNumber) string {
	s := draft.ShortEnum(ed, n)
	switch {
	case s == "":
		return strconv.Itoa(int(n))
	case ed.Name() == "PeopleBand":
		return band.ReplaceAllString(strings.ReplaceAll(s, "_", " "), "$1 to $2")
	case ed.Name() == "Accessibility":
		return strings.ToUpper(strings.ReplaceAll(s, "_", " "))
	}
	words := strings.Split(s, "_")
	for i, w := range words {
		if acronyms[w] {
			words[i] = strings.ToUpper(w)
		}
	}
	return strings.Join(words, " ")
}

var acronyms = map[string]bool{"pia": true, "dpia": true, "fria": true, "iama": true, "fraia": true, "aiia": true, "aia": true,
	"ai": true, "dtpr": true, "g20": true, "u20": true, "b20": true}

var band = regexp.MustCompile(`^(\d+) (\d+)$`)

func degrees(e7 int32) string { return strconv.FormatFloat(float64(e7)/1e7, 'f', 7, 64) }

// RecordField returns the first of the named fields that the record has, as text, or "" if it has none.
func (p *BodyPrinter) RecordField(body *declarationv1.Body, names ...protoreflect.Name) string {
	m, _ := declaration.Record(body)
	if m == nil {
		return ""
	}
	for _, name := range names {
		fd := m.Descriptor().Fields().ByName(name)
		if fd == nil || fd.IsList() || !m.Has(fd) {
			continue
		}
		if fd.Kind() == protoreflect.EnumKind {
			return draft.ShortEnum(fd.Enum(), m.Get(fd).Enum())
		}
		text, _ := p.inline(fd, m.Get(fd))
		return text
	}
	return ""
}
