package changes

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Quotable is what sentences about a record can give away of it.
type Quotable struct {
	// Texts are the city's own words and positions, as a sentence spells them in every language.
	Texts map[string]bool
	// Facts are its numbers, dates and terms, each with its field. A search for them would fail,
	// because each language words them differently.
	Facts map[string]bool
}

// QuotableOf returns what can be quoted of a body, which may be nil, and of its attached sites. It
// leaves out the reason, which is about the revision and not about the record.
func QuotableOf(body *declarationv1.Body, sites ...*declarationv1.Site) Quotable {
	q := Quotable{map[string]bool{}, map[string]bool{}}
	if body == nil {
		return q
	}
	body.ProtoReflect().Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		return slices.Contains([]protoreflect.Name{"nonce", "reason", "source", "words"}, fd.Name()) || q.addField(fd, v)
	})
	for _, cell := range declaration.Words(body) {
		q.Facts["head "+cell.Head] = true // As a text it would be found in the notices of every other row.
		q.add(fieldsOf("words.value")[1], protoreflect.ValueOfString(cell.Value))
	}
	for _, site := range sites {
		site.ProtoReflect().Range(q.addField)
	}
	return q
}

func (q Quotable) addField(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
	if !fd.IsList() {
		q.add(fd, v)
		return true
	}
	for i := range v.List().Len() {
		q.add(fd, v.List().Get(i))
	}
	return true
}

func (q Quotable) add(fd protoreflect.FieldDescriptor, v protoreflect.Value) {
	if fd.Message() != nil {
		if point, ok := v.Message().Interface().(*declarationv1.Point); ok {
			q.Texts[pointWords(pointCode(point))] = true
		}
		v.Message().Range(q.addField)
		return
	}
	value := valueOf(fd, v)
	switch format := declaration.RulesOf(fd).GetFormat(); {
	case format == declarationv1.Format_FORMAT_LANGUAGE, format == declarationv1.Format_FORMAT_SUBJECT:
	case value.Type == "string" && fd.Name() != "code" && len(value.Code) > 1 && strings.ContainsFunc(value.Code, unicode.IsLetter):
		q.Texts[value.Code] = true
	default:
		q.Facts[string(fd.FullName())+" "+value.Code] = true
	}
}

// Quoted returns the longest of some texts that stands in prose as whole words, or "". Case and
// spacing don't matter, and of a long text the beginning is enough, because sentences cut it.
func Quoted(prose string, texts []string) (longest string) {
	return PhrasesOf(texts).In(ProseOf(prose))
}

// Prose is a text that is prepared for many searches.
type Prose struct{ normal string }

// ProseOf prepares a text.
func ProseOf(text string) Prose { return Prose{declaration.NormalName(text)} }

// Phrases holds texts that are prepared for many searches.
type Phrases []phrase

type phrase struct {
	text, normal string
	isCut        bool
}

// PhrasesOf prepares texts.
func PhrasesOf(texts []string) Phrases {
	all := make(Phrases, len(texts))
	for i, text := range texts {
		normal, isCut := strings.CutSuffix(declaration.NormalName(clip(text)), "…")
		all[i] = phrase{text, normal, isCut}
	}
	return all
}

// In is Quoted for what is prepared.
func (all Phrases) In(prose Prose) (longest string) {
	for _, s := range all {
		for from := 0; s.normal != "" && len(s.text) > len(longest); from++ {
			i := strings.Index(prose.normal[from:], s.normal)
			if i < 0 {
				break
			}
			if from += i; !insideWord(prose.normal, from) && (s.isCut || !insideWord(prose.normal, from+len(s.normal))) {
				longest = s.text
			}
		}
	}
	return longest
}

// insideWord reports whether an offset parts a word. It is false for scripts that join a name to
// the words beside it, as Arabic, Chinese, Japanese and Korean do.
func insideWord(s string, at int) bool {
	before, _ := utf8.DecodeLastRuneInString(s[:at])
	after, _ := utf8.DecodeRuneInString(s[at:])
	spaced := []*unicode.RangeTable{unicode.Latin, unicode.Greek, unicode.Cyrillic, unicode.Digit}
	return unicode.In(before, spaced...) && unicode.In(after, spaced...)
}
