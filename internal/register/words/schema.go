package words

import (
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Own returns a city's text in this language if the city wrote one, else in English if it wrote
// that, else its first text. It returns nil if t is empty.
func (l *Language) Own(t *declarationv1.LocalizedText) Phrase {
	for _, want := range []string{l.tag, english, ""} {
		for _, text := range t.GetTexts() {
			if want == "" || base(text.GetLang()) == want {
				return Own(text.GetValue(), text.GetLang())
			}
		}
	}
	return nil
}

// Term returns the label of a term, or the city's own words for the code "other". A label
// without a translation is marked as English.
func (l *Language) Term(t *declarationv1.Term) Phrase {
	if own := l.Own(t.GetOther()); own != nil && t.GetCode() == vocabulary.Other {
		return own
	}
	term, ok := vocabulary.Lookup(vocabulary.Scheme(strings.TrimPrefix(t.GetScheme().String(), "SCHEME_")), t.GetCode())
	if !ok {
		return Own(t.GetCode(), "")
	}
	label := term.Label(l.tag)
	if !term.HasLabel(l.tag) {
		return Own(label, english)
	}
	return Plain(label)
}

// Enum returns the words for a value of a declaration's enum. The zero value is "not said".
func (l *Language) Enum(e protoreflect.Enum) string {
	v := e.Descriptor().Values().ByNumber(e.Number())
	if v == nil {
		return strconv.Itoa(int(e.Number()))
	}
	return l.EnumName(string(v.Name()))
}

// EnumName is like Enum for a value's full name, such as "STATUS_IN_USE".
func (l *Language) EnumName(name string) string {
	if name == "" || strings.HasSuffix(name, "_UNSPECIFIED") {
		return l.Text("format.not_said")
	}
	return l.nameOf("enum.", name)
}

// Field returns the words for a field of a declaration. Fields of one name share the message
// "field.NAME", unless "field.MESSAGE.NAME" exists.
func (l *Language) Field(fd protoreflect.FieldDescriptor) string {
	if id := "field." + string(fd.Parent().Name()) + "." + string(fd.Name()); l.Has(id) {
		return l.Text(id)
	}
	return l.nameOf("field.", string(fd.Name()))
}

// Kind returns the words for a kind of record, such as "data_use".
func (l *Language) Kind(kind string) string { return l.nameOf("field.", kind) }

// nameOf returns the message prefix+name. It spells out a name from a later schema.
func (l *Language) nameOf(prefix, name string) string {
	if l.Has(prefix + name) {
		return l.Text(prefix + name)
	}
	return strings.ToLower(strings.ReplaceAll(name, "_", " "))
}

// Every quotes a text in all its languages. Whoever replies to it must see them all, because they need not say the same.
func (l *Language) Every(text *declarationv1.LocalizedText) (out Phrase) {
	for i, t := range text.GetTexts() {
		if i > 0 {
			out = append(out, Plain(" / ")...)
		}
		out = append(out, l.Quote(Own(t.GetValue(), t.GetLang()))...)
	}
	return out
}

// IsKeptStandIn reports whether a text is what an import writes where a table does not say what a
// data use keeps. Signed records have no other mark of it, so that message must not be reworded.
func (l *Language) IsKeptStandIn(text string) bool { return text == l.Text("import.kept.use") }

// IsKeptOnSome reports whether a text is what an import writes where only some places of a list have a duration.
// That message must not be reworded either.
func (l *Language) IsKeptOnSome(text, duration string) bool {
	return duration != "" && text == l.Text("import.kept.some", "period", l.Duration(duration))
}
