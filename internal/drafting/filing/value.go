package filing

import (
	"cmp"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The codes of a bool.
const (
	yes = "yes"
	no  = "no"
)

// value is a node as a filing writes it.
type value struct {
	node
	text   string
	name   string // by which a cell may have said it already
	number bool   // text is a decimal number, and JSON has it without quotes
	coded  bool   // text is from a closed list or has a fixed form
}

// yield is what a source gives.
type yield struct {
	values   []value
	unfit    []value // have no counterpart, and are not written
	withheld bool
}

// yield returns the values of a source at a node. The caller must not change them.
func (f *filler) yield(at node, s *Source) yield {
	y, isKnown := f.yielded[s]
	if isKnown {
		return y
	}
	if f.holds(at, s.when) {
		y = f.gather(at, s)
	}
	gathered := y.values
	y.values = nil
	seen := map[string]bool{}
	for _, v := range gathered {
		written, fits := f.write(v, s)
		switch {
		case !fits:
			y.unfit = append(slices.Clip(y.unfit), v)
		case written.text == "":
		case v.message() != nil && (v.quoted || !isOneValue(v.message().Descriptor())):
			y.values = append(y.values, written) // Its fields may differ in what is still to be shown.
		case !seen[written.text+"\x00"+f.code(v.node)]:
			seen[written.text+"\x00"+f.code(v.node)] = true
			y.values = append(y.values, written)
		}
	}
	if s.fixed {
		f.yielded[s] = y
	}
	return y
}

func (f *filler) gather(at node, s *Source) (y yield) {
	if s.path != nil {
		found, stops := f.walk(at, s.path)
		for _, n := range found {
			y.values = append(y.values, value{node: n, text: f.inWords(n)})
		}
		y.withheld = slices.ContainsFunc(stops, func(s stop) bool { return s.withheld })
	}
	for _, n := range plainNodes(s.Value.In(f.Language.Tag())) {
		y.values = append(y.values, value{node: n, text: n.value.String(), coded: true})
	}
	for i, part := range slices.Concat(s.From, s.All) {
		more := f.yield(at, part)
		y = yield{append(y.values, more.values...), append(y.unfit, more.unfit...), y.withheld || more.withheld}
		if s.From != nil && (y.values != nil || y.withheld) {
			y.unfit = more.unfit // What an earlier source could not say, this one has said.
			if i+1 < len(s.From) && s.From[i+1].Beside && y.values != nil && y.values[0].quoted && !y.values[0].record.provenance.Imported() {
				y.values = append(y.values, f.beside(at, s.From[i+1])...)
			}
			break
		}
	}
	return y
}

// beside returns the officer's answers to a question on which the record also has a cell.
func (f *filler) beside(at node, s *Source) []value {
	values := slices.Clone(f.yield(at, s).values)
	for i, v := range values {
		values[i].name = cmp.Or(v.name, v.text)
	}
	return values
}

var rowDigest = lazy.Regexp(`#[0-9a-f]{16}.*`)

// write applies a source's named, after, show, map and as to one value. It returns false if the
// value has no counterpart.
func (f *filler) write(v value, s *Source) (_ value, fits bool) {
	for _, part := range s.Named {
		v.name += strings.Join(f.yield(v.node, part).texts(f.Language), " ")
	}
	if s.After != "" {
		// An import gives a row without an id its nickname or a digest, which no other list knows.
		v.text = rowDigest.ReplaceAllString(v.text, "")
		if v.text, v.coded = strings.CutPrefix(v.text, s.After); !v.coded || v.record != nil && v.text == v.record.Body.GetNickname() {
			v.text = ""
		}
	}
	if s.Show != nil {
		var parts []string
		for _, part := range s.Show {
			y := f.yield(v.node, part)
			parts = append(parts, y.texts(f.Language)...)
			if y.unfit != nil {
				return v, false
			}
		}
		v.text = strings.Join(distinct(parts), f.Language.Text("format.comma"))
	}
	if s.Map == nil && s.As == "" { // Only those need the code, which may take as long as the words.
		return v, true
	}

	code := f.code(v.node)
	if s.Map != nil {
		theirs, ok := s.Map[code]
		if !ok {
			if theirs, ok = s.Map["*"]; !ok {
				return v, false
			}
		}
		if text := theirs.In(f.Language.Tag()); text != "*" {
			v.text, v.coded = text, true
			code = text
		}
	}
	if s.As == "" || v.text == "" {
		return v, true
	}
	c := conversions[s.As]
	v.text, fits = c.convert(code)
	v.number, v.coded = c.number, true
	return v, fits
}

// texts returns the different texts of the values, and a mark if more is withheld.
func (y yield) texts(l *words.Language) (out []string) {
	for _, v := range y.values {
		out = append(out, v.text)
	}
	if y.withheld {
		out = append(out, l.Text("filing.withheld"))
	}
	return distinct(out)
}

func distinct(texts []string) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(texts, func(text string) bool {
		was := seen[text]
		seen[text] = true
		return was
	})
}

// conversions are the values of "as". Each takes a code, and reports whether it converts exactly.
var conversions = map[string]struct {
	convert func(code string) (string, bool)
	number  bool
}{
	"code":          {convert: func(code string) (string, bool) { return code, true }},
	"date":          {convert: func(code string) (string, bool) { return datePrefix(code, "2006-01-02") }},
	"month":         {convert: func(code string) (string, bool) { return datePrefix(code, "2006-01") }},
	"year":          {convert: func(code string) (string, bool) { return datePrefix(code, "2006") }},
	"days":          {days, true},
	"degrees":       {degrees, true},
	"number":        {func(code string) (string, bool) { return divided(code, 1) }, true},
	"ten_thousands": {func(code string) (string, bool) { return divided(code, 10_000) }, true},
}

func datePrefix(code, layout string) (string, bool) {
	if _, err := declaration.ParseDate(code); err != nil || len(code) < len(layout) {
		return "", false
	}
	return code[:len(layout)], true
}

// days refuses months and years, because they differ in their numbers of days.
func days(code string) (string, bool) {
	const minutesPerDay = 24 * 60
	d, err := declaration.ParseDuration(code)
	isVague := slices.ContainsFunc(d, func(p declaration.DurationPart) bool { return p.Unit == "years" || p.Unit == "months" })
	return strconv.FormatInt(d.Minutes()/minutesPerDay, 10), err == nil && !isVague && d.Minutes()%minutesPerDay == 0
}

func degrees(code string) (string, bool) {
	e7, err := strconv.ParseInt(code, 10, 32)
	return shorthand.Degrees(int32(e7)), err == nil
}

func divided(code string, unit uint64) (string, bool) {
	n, ok := wholeNumber(code)
	return strconv.FormatUint(uint64(n)/unit, 10), ok && uint64(n)%unit == 0
}

func wholeNumber(text string) (uint32, bool) {
	n, err := strconv.ParseUint(text, 10, 32)
	return uint32(n), err == nil
}

// code returns what conditions and maps compare a value by.
func (f *filler) code(n node) string {
	switch v := n.value.Interface().(type) {
	case bool:
		return map[bool]string{true: yes, false: no}[v]
	case protoreflect.EnumNumber:
		return draft.ShortEnum(n.field.Enum(), v)
	case []byte:
		return hex.EncodeToString(v)
	case protoreflect.Message:
		if term, ok := v.Interface().(*declarationv1.Term); ok && term.GetCode() != vocabulary.Other {
			return term.GetCode()
		}
		if n.field == nil {
			return n.record.ID
		}
		return f.inWords(n)
	}
	return n.value.String()
}

// inWords returns a value in the filing's language.
func (f *filler) inWords(n node) string {
	l := f.Language
	switch v := n.value.Interface().(type) {
	case bool:
		return l.Text("pages." + f.code(n))
	case protoreflect.EnumNumber:
		if name := n.field.Enum().Values().ByNumber(v); name != nil {
			return l.EnumName(string(name.Name()))
		}
	case protoreflect.Message:
		return f.messageInWords(n)
	case string:
		if n.field == nil {
			return v
		}
		switch declaration.RulesOf(n.field).GetFormat() {
		case declarationv1.Format_FORMAT_DATE:
			return words.Typed(l.Date(v))
		case declarationv1.Format_FORMAT_DURATION:
			return words.Typed(l.Duration(v))
		case declarationv1.Format_FORMAT_COUNTRY:
			return l.Country(v)
		default:
		}
	}
	return f.code(n)
}

func (f *filler) messageInWords(n node) string {
	switch m := n.message().Interface().(type) {
	case *declarationv1.LocalizedText:
		own := f.Language.Own(m)
		if own != nil && n.field.Name() == "what" && words.In(own[0].Lang).IsKeptStandIn(own.String()) {
			return "" // An import does not know what is kept, and its stand-in is not the city's word.
		}
		return own.String()
	case *declarationv1.Term:
		return f.Language.Term(m).String()
	case *declarationv1.Attachment:
		return m.GetTitle()
	case *declarationv1.Point:
		return shorthand.Degrees(m.GetLatitudeE7()) + ", " + shorthand.Degrees(m.GetLongitudeE7())
	}
	if n.field == nil {
		return n.record.Name(f.Language)
	}
	var parts []string
	for i, fields := 0, n.message().Descriptor().Fields(); i < fields.Len(); i++ {
		for _, inner := range f.values(n, string(fields.Get(i).Name())) {
			if is, isBool := inner.value.Interface().(bool); !isBool {
				parts = append(parts, f.inWords(inner))
			} else if is {
				parts = append(parts, f.Language.Field(inner.field))
			}
		}
	}
	return strings.Join(distinct(parts), f.Language.Text("format.comma"))
}

// Name returns what the record calls itself, or else its ID.
func (r *Record) Name(l *words.Language) string {
	if name := changes.YearName(r.Body); name.Code != "" {
		return name.Say(l).String()
	}
	if name := l.RecordName(r.Body); name != nil {
		return name.String()
	}
	return r.ID
}

// isForeign reports whether a value is a city's text that it has not written in a language.
func (v value) isForeign(l *words.Language) bool {
	if v.quoted {
		language, _, _ := strings.Cut(v.record.Body.GetLanguage(), "-")
		return language != l.Tag()
	}
	if v.coded || v.message() == nil {
		return false
	}
	text, ok := v.message().Interface().(*declarationv1.LocalizedText)
	return ok && !slices.ContainsFunc(text.GetTexts(), func(t *declarationv1.Text) bool {
		language, _, _ := strings.Cut(t.GetLang(), "-")
		return language == l.Tag()
	})
}
