package startingpoint

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Text is a text that a draft has taken over.
type Text struct {
	Path   string // such as "assessment.risks[1].text"
	Fields []protoreflect.FieldDescriptor
	Item   int // its number in the list that it is in, from 1, or 0
	// Versions has it in each language. A method has one version, of no known language.
	Versions []*declarationv1.Text

	in protoreflect.Message
}

// Texts returns the texts of a body in the fields that a draft can take over, in the schema's order.
func Texts(body *declarationv1.Body) (out []Text) {
	kept := strings.Fields(ofTemplate)
	var walk func(m protoreflect.Message, plain string, at Text)
	walk = func(m protoreflect.Message, plain string, at Text) {
		for i := range m.Descriptor().Fields().Len() {
			fd := m.Descriptor().Fields().Get(i)
			path := plain + string(fd.Name())
			isNear := func(p string) bool { return strings.HasPrefix(p+".", path+".") || strings.HasPrefix(path, p+".") }
			if !m.Has(fd) || !slices.ContainsFunc(kept, isNear) {
				continue
			}
			t := Text{Path: at.Path + string(fd.Name()), Fields: append(slices.Clip(at.Fields), fd), Item: at.Item, in: m}
			switch v := m.Get(fd); {
			case path == "assessment.method":
				t.Versions = []*declarationv1.Text{{Value: new(v.String())}}
				out = append(out, t)
			case fd.Message() == nil:
			case fd.IsList():
				for n := range v.List().Len() {
					walk(v.List().Get(n).Message(), path+".", Text{Path: fmt.Sprintf("%s[%d].", t.Path, n), Fields: t.Fields, Item: n + 1})
				}
			default:
				if text, ok := v.Message().Interface().(*declarationv1.LocalizedText); ok {
					t.Versions = text.GetTexts()
					out = append(out, t)
				} else {
					t.Path += "."
					walk(v.Message(), path+".", t)
				}
			}
		}
	}
	walk(body.ProtoReflect(), "", Text{})
	return slices.DeleteFunc(out, func(t Text) bool { return len(t.Versions) == 0 })
}

// In returns the text in a language, or "" if somebody must translate it. The sentences that the
// desk itself proposes are known in all its languages.
func (t *Text) In(language string) string {
	base := func(tag string) string { return strings.Split(tag, "-")[0] }
	for _, v := range t.Versions {
		if v.GetLang() == language {
			return v.GetValue()
		}
	}
	if own := words.In(language); base(own.Tag()) == base(language) {
		if id := proposed(t.Versions[0].GetValue()); id != "" {
			return own.Text(id)
		}
	}
	for _, v := range t.Versions {
		if v.GetLang() == "" || base(v.GetLang()) == base(language) {
			return v.GetValue()
		}
	}
	return ""
}

// proposed returns the id of the desk's message that has a text in some language, or "".
func proposed(text string) string {
	for _, tag := range words.Tags() {
		for _, prefix := range []string{"desk.criterion.", "desk.risk.", "desk.text.method."} {
			for rest, pattern := range words.In(tag).Patterns(prefix) {
				if pattern == text {
					return prefix + rest
				}
			}
		}
	}
	return ""
}

// set leaves the text in one language only, because nobody has read the others.
func (t *Text) set(value, language string) {
	switch fd := t.Fields[len(t.Fields)-1]; {
	case value == "":
		t.in.Clear(fd)
	case fd.Message() == nil:
		t.in.Set(fd, protoreflect.ValueOfString(value))
	default:
		text := &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: &language, Value: &value}}}
		t.in.Set(fd, protoreflect.ValueOfMessage(text.ProtoReflect()))
	}
}

// Translate leaves each text of a body only in one language, if it has that. It returns the texts
// that don't, which stay marked as what they are.
func Translate(body *declarationv1.Body, language string) (foreign []Text) {
	for _, t := range Texts(body) {
		if value := t.In(language); value != "" {
			t.set(value, language)
		} else {
			foreign = append(foreign, t)
		}
	}
	return foreign
}

// Rewrite replaces the texts of a body by an officer's, in her language. An empty text is left out,
// and with it the criterion or the risk that it describes.
func Rewrite(body *declarationv1.Body, language string, wording func(path string) string) {
	gone := map[protoreflect.ProtoMessage]bool{}
	for _, t := range Texts(body) {
		value := wording(t.Path)
		t.set(value, language)
		if value == "" && strings.HasSuffix(t.Path, "].text") {
			gone[t.in.Interface()] = true
		}
	}
	if a := body.GetAssessment(); a != nil {
		a.Criteria = slices.DeleteFunc(a.GetCriteria(), func(c *declarationv1.Criterion) bool { return gone[c] })
		a.Risks = slices.DeleteFunc(a.GetRisks(), func(r *declarationv1.Risk) bool { return gone[r] })
	}
}

// Named returns those of some names that a text has. Case does not matter. In a script with
// capitals a name must begin a word, so that "Ede" is not found in "needed".
func Named(text string, names []string) (out []string) {
	text = declaration.NormalName(text)
	for _, name := range names {
		wanted := declaration.NormalName(name)
		if wanted != "" && beginsWord(text, wanted) && !slices.ContainsFunc(out, func(n string) bool { return declaration.NormalName(n) == wanted }) {
			out = append(out, name)
		}
	}
	return out
}

func beginsWord(text, name string) bool {
	before := ' '
	for i, r := range text {
		if strings.HasPrefix(text[i:], name) && (!unicode.IsLower(before) || !unicode.IsLower(r)) {
			return true
		}
		before = r
	}
	return false
}
