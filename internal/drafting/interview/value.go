package interview

import (
	"encoding/hex"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/language"
	"golang.org/x/text/unicode/norm"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

func typeOf(fd protoreflect.FieldDescriptor) protoreflect.Name {
	if fd.Message() == nil {
		return ""
	}
	return fd.Message().Name()
}

func isText(fd protoreflect.FieldDescriptor) bool { return typeOf(fd) == "LocalizedText" }

// isLeaf reports whether a field's values are written as one text each.
func isLeaf(fd protoreflect.FieldDescriptor) bool {
	switch typeOf(fd) {
	case "", "LocalizedText", "Term", "Attachment", "Site", "Point":
		return true
	}
	return false
}

// format writes one value of the field.
func (p place) format(v protoreflect.Value) string {
	switch x := v.Interface().(type) {
	case bool:
		if x {
			return yes
		}
		return "no"
	case protoreflect.EnumNumber:
		return draft.ShortEnum(p.fd.Enum(), x)
	case []byte:
		return hex.EncodeToString(x)
	case protoreflect.Message:
		return formatMessage(x, p.lang)
	}
	return v.String()
}

func formatMessage(m protoreflect.Message, lang string) string {
	switch x := m.Interface().(type) {
	case *declarationv1.LocalizedText:
		for _, t := range x.GetTexts() {
			if t.GetLang() == lang {
				return t.GetValue()
			}
		}
	case *declarationv1.Term:
		code := strings.TrimPrefix(declarationv1.Scheme_name[int32(x.GetScheme())], "SCHEME_") + ":" + x.GetCode()
		if x.GetOther() == nil {
			return code
		}
		return strings.TrimSpace(code + " " + formatMessage(x.GetOther().ProtoReflect(), lang))
	case *declarationv1.Attachment:
		if x.GetPart().GetNumber() > 1 { // To an officer, the first part is the whole file.
			return ""
		}
		return strings.TrimSuffix(x.GetTitle(), declaration.PartSuffix(x.GetPart()))
	case *declarationv1.Point:
		if x != nil {
			return shorthand.Degrees(x.GetLatitudeE7()) + ", " + shorthand.Degrees(x.GetLongitudeE7())
		}
	case *declarationv1.Site:
		if text := strings.Trim(x.GetLabel()+", "+formatMessage(x.GetPoint().ProtoReflect(), lang), ", "); text != "" {
			return text
		}
		return "…" // an area, which only a file can give
	}
	return ""
}

// parse is the inverse of format.
func (p place) parse(text string) protoreflect.Value {
	switch p.fd.Kind() {
	case protoreflect.BoolKind:
		return protoreflect.ValueOfBool(text == yes)
	case protoreflect.EnumKind:
		return protoreflect.ValueOfEnum(protoreflect.EnumNumber(enumValues(p.fd)[text]))
	case protoreflect.BytesKind:
		b, _ := hex.DecodeString(text)
		return protoreflect.ValueOfBytes(b)
	case protoreflect.Uint32Kind:
		n, _ := strconv.ParseUint(text, 10, 32)
		return protoreflect.ValueOfUint32(uint32(n))
	case protoreflect.MessageKind:
		return protoreflect.ValueOfMessage(parseMessage(typeOf(p.fd), text, p.lang).ProtoReflect())
	default:
		return protoreflect.ValueOfString(text)
	}
}

func parseMessage(name protoreflect.Name, text, lang string) protoreflect.ProtoMessage {
	switch name {
	case "Term":
		return parseTerm(text, lang)
	case "Site":
		return parseSite(text)
	case "Point":
		return parseSite(text).GetPoint()
	case "Attachment":
		return &declarationv1.Attachment{Title: &text}
	}
	return localized(text, lang)
}

func localized(text, lang string) *declarationv1.LocalizedText {
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: &lang, Value: &text}}}
}

// parseTerm reads "SCHEME:code", or "SCHEME:other OWN WORDS".
func parseTerm(text, lang string) *declarationv1.Term {
	scheme, code, _ := strings.Cut(text, ":")
	code, own, _ := strings.Cut(code, " ")
	t := &declarationv1.Term{Scheme: declarationv1.Scheme(declarationv1.Scheme_value["SCHEME_"+scheme]).Enum(), Code: &code}
	if own != "" {
		t.Other = localized(own, lang)
	}
	return t
}

func lookup(text string) (vocabulary.Term, bool) {
	scheme, code, _ := strings.Cut(text, ":")
	code, _, _ = strings.Cut(code, " ")
	return vocabulary.Lookup(vocabulary.Scheme(scheme), code)
}

func enumValues(fd protoreflect.FieldDescriptor) map[string]int32 {
	out := map[string]int32{}
	for i := 1; i < fd.Enum().Values().Len(); i++ {
		n := fd.Enum().Values().Get(i).Number()
		out[draft.ShortEnum(fd.Enum(), n)] = int32(n)
	}
	return out
}

// coordinates matches a latitude and a longitude at the end of a line, as maps and spreadsheets write them.
var coordinates = lazy.Regexp(`(?:^|[\s,;])(-?\d{1,2}[.,]\d+)\s*[\s,;]\s*(-?\d{1,3}[.,]\d+)$`)

func parseSite(line string) *declarationv1.Site {
	s := &declarationv1.Site{}
	if m := coordinates.FindStringSubmatch(line); m != nil {
		e7 := func(text string) *int32 {
			f, _ := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
			return new(int32(math.Round(max(-200, min(f, 200)) * 1e7)))
		}
		s.Point, line = &declarationv1.Point{LatitudeE7: e7(m[1]), LongitudeE7: e7(m[2])}, strings.TrimSuffix(line, m[0])
	}
	if label := strings.Trim(strings.Join(strings.Fields(line), " "), ",; "); label != "" {
		s.Label = &label
	}
	return s
}

// clean returns typed or pasted text without what nobody can see.
func clean(text string) string {
	return strings.TrimSpace(norm.NFC.String(strings.Map(func(r rune) rune {
		switch {
		case r == '\t' || r == '\u2028' || r == '\u2029':
			return ' '
		case r != '\n' && draft.IsHidden(r) || r == '\u200b' || r == '\u00ad' || r == unicode.ReplacementChar:
			return -1
		}
		return r
	}, text)))
}

// understand turns one typed value into the form that get returns. If it can't, it returns the id of a message that says why.
func (b *Batch) understand(fd protoreflect.FieldDescriptor, text string) (value, problem string) {
	rules := declaration.RulesOf(fd)
	check := func(value string, ok bool, id string) (string, string) {
		if ok {
			return value, ""
		}
		return "", id
	}
	switch {
	case typeOf(fd) == "Site" || typeOf(fd) == "Point":
		s := parseSite(text)
		lat, lon := s.GetPoint().GetLatitudeE7(), s.GetPoint().GetLongitudeE7()
		ok := max(lat, -lat) <= 90e7 && max(lon, -lon) <= 180e7 && (typeOf(fd) == "Site" || s.Point != nil && s.Label == nil)
		return check(formatMessage(s.ProtoReflect(), ""), ok, "desk.wrong.place")
	case fd.Kind() == protoreflect.Uint32Kind:
		n, err := strconv.ParseInt(digits(text), 10, 32)
		return check(fmt.Sprint(n), err == nil && n >= int64(rules.GetMin()) && (rules.Max == nil || n <= int64(rules.GetMax())), "desk.wrong.number")
	case fd.Name() == "spending":
		sum := strings.Replace(digits(text), ",", ".", 1)
		return check(sum, amount.MatchString(sum), "annual.wrong.amount")
	case fd.Kind() == protoreflect.BytesKind:
		raw, err := hex.DecodeString(text)
		return check(hex.EncodeToString(raw), err == nil && len(raw) == int(rules.GetLength()), "desk.wrong.value")
	}
	switch rules.GetFormat() {
	case declarationv1.Format_FORMAT_DATE:
		day := b.city.parseDate(text)
		return check(day, day != "", wrongDate)
	case declarationv1.Format_FORMAT_DURATION:
		iso := parseDuration(text)
		return check(iso, iso != "", "desk.wrong.duration")
	case declarationv1.Format_FORMAT_COUNTRY:
		code := parseCountry(text, b.l)
		return check(code, publication.IsCountry(code), "desk.wrong.country")
	case declarationv1.Format_FORMAT_CURRENCY:
		return strings.ToUpper(text), ""
	case declarationv1.Format_FORMAT_LANGUAGE:
		tag, err := language.Raw.Parse(text)
		return check(tag.String(), err == nil && tag != language.Und, "desk.wrong.language")
	default:
		return text, ""
	}
}

// amount matches a sum of money. It takes at most two decimals, because "12.500" is twelve thousand
// five hundred in many countries.
var amount = lazy.Regexp(`^(0|[1-9][0-9]*)(\.[0-9]{1,2})?$`)

// digits replaces Arabic and full-width digits with Latin ones.
func digits(text string) string {
	return strings.Map(func(r rune) rune {
		for _, zero := range []rune{'٠', '۰', '０'} {
			if zero <= r && r <= zero+9 {
				return '0' + r - zero
			}
		}
		return r
	}, text)
}

// Units returns the units that a duration can be typed in. The message "desk.unit.UNIT" names each.
func Units() []string { return []string{"minutes", "hours", "days", "weeks", "months", "years"} }

// parseDuration reads "28 days", or an ISO duration with any unit behind it. It returns "" for anything else.
func parseDuration(text string) string {
	amount, unit, _ := strings.Cut(digits(text), " ")
	if i := slices.Index(Units(), unit); i >= 0 && !strings.HasPrefix(amount, "P") {
		amount = fmt.Sprintf([]string{"PT%sM", "PT%sH", "P%sD", "P%sW", "P%sM", "P%sY"}[i], strings.TrimLeft(amount, "0"))
	}
	if _, err := declaration.ParseDuration(amount); err != nil || strings.Count(text, " ") > 1 {
		return ""
	}
	return amount
}

// SplitDuration returns an ISO duration as the amount and the unit that a form shows.
func SplitDuration(iso string) (amount, unit string) {
	if parts, err := declaration.ParseDuration(iso); err == nil && len(parts) == 1 {
		return strconv.Itoa(parts[0].Count), parts[0].Unit
	}
	return iso, "days"
}

// parseCountry returns the code of a country that is named in l or in English. It takes any other text for a code.
func parseCountry(text string, l *words.Language) string {
	for a := 'A'; a <= 'Z'; a++ {
		for b := 'A'; b <= 'Z'; b++ {
			code := string([]rune{a, b})
			if publication.IsCountry(code) && (strings.EqualFold(text, l.Country(code)) || strings.EqualFold(text, words.English().Country(code))) {
				return code
			}
		}
	}
	return strings.ToUpper(text)
}
