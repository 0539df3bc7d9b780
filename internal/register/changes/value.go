package changes

import (
	"cmp"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of a Value.
const (
	maxChars     = 160
	maxLanguages = 12
)

// unnamedType stands for the organisation of a copy that names none. Without it, a sentence would
// say that the observer made the change.
const unnamedType = "unnamed"

// Value is the value of a field, in a form that any language can tell. Long texts are cut.
type Value struct {
	// Type is "text", "string", "term", "enum", "bool", "number", "duration", "date", "country",
	// "point", "area", "budget", "fingerprint" or "places", which is a number of them. In Change.Of
	// it may be "unnamed", and in Change.Name "report" or "request", with the year as its code.
	Type  string `json:"type"`
	Code  string `json:"code,omitempty"`  // such as "P28D", "STATUS_IN_USE" or "DPV_AI:FaceRecognition"
	Texts []Text `json:"texts,omitempty"` // the city's own words
	// Entries says of a number of places that several of its list's sites share one location.
	Entries bool `json:"entries,omitempty"`
}

// Text is a city's text in one language.
type Text struct {
	Lang  string `json:"lang"`
	Value string `json:"value"`
}

// IsZero reports whether v stands for "not said".
func (v Value) IsZero() bool { return v.Type == "" }

// String returns the first text of v, or else its code.
func (v Value) String() string {
	if len(v.Texts) > 0 {
		return v.Texts[0].Value
	}
	return v.Code
}

// Days returns the length of a duration in days, rounded up. Data that is not kept has 0 days.
func (v Value) Days() (int, bool) {
	const day = 24 * 60
	if d, err := declaration.ParseDuration(v.Code); err == nil && v.Type == "duration" {
		return int((d.Minutes() + day - 1) / day), true
	}
	return 0, v.Code == notKept
}

// Say returns v in words.
func (v Value) Say(l *words.Language) words.Phrase {
	if len(v.Texts) > 0 {
		var all declarationv1.LocalizedText
		for _, t := range v.Texts {
			all.Texts = append(all.Texts, &declarationv1.Text{Lang: &t.Lang, Value: &t.Value})
		}
		return l.Own(&all)
	}
	switch v.Type {
	case "":
		return l.Say("format.not_said")
	case "term":
		scheme, code, _ := strings.Cut(v.Code, ":")
		return l.Term(&declarationv1.Term{Scheme: declarationv1.Scheme(declarationv1.Scheme_value["SCHEME_"+scheme]).Enum(), Code: &code})
	case "enum":
		return words.Plain(l.EnumName(v.Code))
	case "bool":
		if v.Code == "true" {
			return l.Say("format.yes")
		}
		return l.Say("format.no")
	case "number":
		n, _ := strconv.Atoi(v.Code)
		return words.Plain(l.Number(n))
	case placesType:
		n, _ := strconv.Atoi(v.Code)
		if v.Entries {
			return l.Say("change.places.entries", "n", n)
		}
		return l.Say("pages.map.places", "n", n)
	case "duration":
		return words.Plain(l.Duration(v.Code))
	case "date":
		return words.Plain(l.Date(v.Code))
	case "country":
		return words.Plain(l.Country(v.Code))
	case "point":
		return words.Own(pointWords(v.Code), "")
	case "budget":
		sum, period, _ := strings.Cut(v.Code, "/")
		return slices.Concat(words.Own(sum, ""), words.Plain(" "+l.EnumName(period)))
	case "fingerprint":
		return l.Say("change.fingerprint")
	case reportType, requestType:
		return l.Say("report.name."+v.Type, "year", v.Code)
	case unnamedType:
		return l.Say("pages.copied.owner")
	case "area":
		return l.Say("change.area", "point", words.Own(pointWords(v.Code), ""))
	}
	return words.Own(v.Code, "")
}

func stringValue(s string) Value { return Value{Type: "string", Code: clip(s)} }

func textValue(t *declarationv1.LocalizedText) Value {
	v := Value{Type: "text"}
	for _, text := range first(t.GetTexts(), maxLanguages) {
		v.Texts = append(v.Texts, Text{clip(text.GetLang()), clip(text.GetValue())})
	}
	return v
}

var formatTypes = map[declarationv1.Format]string{
	declarationv1.Format_FORMAT_DURATION: "duration",
	declarationv1.Format_FORMAT_DATE:     "date",
	declarationv1.Format_FORMAT_COUNTRY:  "country",
}

// fieldValue returns the value of a field of m that is not a list.
func fieldValue(m protoreflect.Message, fd protoreflect.FieldDescriptor) Value {
	if !m.Has(fd) {
		return Value{}
	}
	return valueOf(fd, m.Get(fd))
}

// CodeOf returns the value of a field, or of an item of a list, for a caller that words texts itself and uncut.
func CodeOf(fd protoreflect.FieldDescriptor, v protoreflect.Value) Value { return valueOf(fd, v) }

// valueOf converts the value of a field, or an item of a list.
func valueOf(fd protoreflect.FieldDescriptor, v protoreflect.Value) Value {
	switch x := v.Interface().(type) {
	case protoreflect.Message:
		return messageValue(x)
	case protoreflect.EnumNumber:
		if ev := fd.Enum().Values().ByNumber(x); ev != nil {
			return Value{Type: "enum", Code: string(ev.Name())}
		}
	case bool:
		return Value{Type: "bool", Code: v.String()}
	case []byte:
		return stringValue(hex.EncodeToString(first(x, 8)) + "…")
	case string:
		return Value{Type: cmp.Or(formatTypes[declaration.RulesOf(fd).GetFormat()], "string"), Code: clip(x)}
	}
	if fd.Name() == "year" || fd.Name() == "requested_year" {
		return Value{Type: "date", Code: v.String()}
	}
	return Value{Type: "number", Code: v.String()}
}

// namingFields are the fields that name a message, best first.
var namingFields = []protoreflect.Name{"what", "name", "names", "title", "label", "term", "harm", "group", "party", "kind",
	"ground", "text", "id", "country", "point", "area", "field_path", "subject", "column", "system", "policy"}

// messageValue returns the value that names m.
func messageValue(m protoreflect.Message) Value {
	switch x := m.Interface().(type) {
	case *declarationv1.LocalizedText:
		return textValue(x)
	case *declarationv1.Term:
		v := Value{Type: "term", Code: strings.TrimPrefix(x.GetScheme().String(), "SCHEME_") + ":" + clip(x.GetCode())}
		if x.GetCode() == vocabulary.Other {
			v.Texts = textValue(x.GetOther()).Texts
		}
		return v
	case *declarationv1.Budget:
		return Value{Type: "budget", Code: clip(x.GetAmount() + " " + x.GetCurrency() + "/" + x.GetPeriod().String())}
	case *declarationv1.Point:
		return Value{Type: "point", Code: pointCode(x)}
	case *declarationv1.Area:
		if len(x.GetCorners()) > 0 {
			return Value{Type: "area", Code: pointCode(x.GetCorners()[0])}
		}
	}
	for _, name := range namingFields {
		if fd := m.Descriptor().Fields().ByName(name); fd != nil && m.Has(fd) {
			return fieldValue(m, fd)
		}
	}
	return stringValue("…")
}

// nameOf returns the name of a record, or else its subject. b may be nil.
func nameOf(subject string, b *declarationv1.Body) Value {
	c := b.GetCommitment()
	if text := declaration.Name(b); text != nil {
		return textValue(text)
	}
	if name := YearName(b); !name.IsZero() {
		return name
	}
	if t := cmp.Or(c.GetNegative().GetTerm(), c.GetTarget()); t != nil {
		return messageValue(t.ProtoReflect())
	}
	return stringValue(cmp.Or(b.GetNickname(), subject))
}

// clip puts s on one line and cuts it to maxChars characters.
func clip(s string) string {
	n := 0
	for i := range s {
		if n++; n > maxChars {
			s = s[:i] + "…"
			break
		}
	}
	return strings.ReplaceAll(s, "\n", " ")
}

// first returns at most n items of list.
func first[S ~[]T, T any](list S, n int) S { return list[:min(len(list), n)] }
