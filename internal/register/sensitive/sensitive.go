package sensitive

import (
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Kind is what a text has. The message "unsure.KIND" says it.
type Kind string

// The kinds, the gravest first.
const (
	Secret  Kind = "secret"
	Network Kind = "network"
	Phone   Kind = "phone"
)

var (
	// login and parameter match a secret after their first group. A plain "key" often names a row, so
	// it must be long.
	login     = lazy.Regexp(`(://[^\s/:?#"<>]*:)(?:[^\s/"<>]+|[^\s\d/"<>][^\s"<>]*)@|(://)[\w-]{20,}@`)
	parameter = lazy.Regexp(`(?i)(/\S*?[?&;#/_-](?:[\w-]*(?:password|passwd|pwd|token|secret|(?:api|access|auth|subscription)[_-]?key|signature)|pass|pw|loginpas|auth|sig|jwt)=)[^\s"<>]{3,}` +
		`|([?&;]key=)[\w-]{20,}`)
	link    = lazy.Regexp(`(://[^\s/]*)\S*`)
	network = lazy.Regexp(`(?i)\b[0-9a-f]{2}(?:[:-][0-9a-f]{2}){5}\b|\b[0-9a-f]{4}:[0-9a-f]{0,4}(?::[0-9a-f]{0,4}){1,6}\b` +
		`|(?:^|[^\w.])(?:[1-9]\d|[12]\d\d)(?:\.(?:[1-9]?\d|[12]\d\d)){3}(?:$|[^\w.]|\.\s|\.$)`)
	phone = lazy.Regexp(`(?:^|[^\w./#+-])((?:\+[1-9]|\(?0[1-9])(?:[ ()-]{0,2}\d){7,13}|0[1-9](?:\.\d\d){4}|\(?[2-9]\d\d[) .-]{1,2}\d{3}[ .-]\d{4})(?:$|[^\w/-])` +
		`|(?i:\b(?:t[eé]l|phone|mob)\pL*)[.: ]*((?:[ ()-]{0,2}\d){7,})`)
	dated = lazy.Regexp(`^\(?\d\d[ -]\d\d[ -](?:19|20)\d\d\b`)
)

// In returns the gravest kind that a text has, or "".
func In(text string) Kind {
	if Mask(text) != text {
		return Secret
	}
	if text = withPlainNumbers(text); !hasNumber(text) {
		return ""
	}
	text = link.ReplaceAllString(text, "$1")
	if network.MatchString(text) {
		return Network
	}
	for _, m := range phone().FindAllStringSubmatch(text, -1) {
		if !dated.MatchString(m[1]) {
			return Phone
		}
	}
	return ""
}

// withPlainNumbers puts ASCII in place of the digits, dashes and spaces with which other keyboards and word processors write numbers.
func withPlainNumbers(text string) string {
	beginnings := []string{"\u00a0", "\u202f", "\u2011", "\u2013", "\xef\xbc", "\xd9\xa0", "\xdb\xb0"} // A number in Arabic digits has a zero.
	if !slices.ContainsFunc(beginnings, func(s string) bool { return strings.Contains(text, s) }) {
		return text
	}
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\u00a0', r == '\u202f':
			return ' '
		case r == '\u2011', r == '\u2013':
			return '-'
		case '！' <= r && r <= '９':
			return r - '！' + '!'
		case '٠' <= r && r <= '٩':
			return r - '٠' + '0'
		case '۰' <= r && r <= '۹':
			return r - '۰' + '0'
		}
		return r
	}, text)
}

// hasNumber reports whether a text has a run of digits and separators that is worth a closer look. Few have.
func hasNumber(text string) bool {
	endsNumber := func(r rune) bool { return r != ' ' && r != '(' && r != ')' && (r|0x20 < 'a' || r|0x20 > 'f') }
	digits, marks := 0, 0
	from := 0 // behind the last digit or mark
	for i, c := range []byte(text) {
		if c-'-' > ':'-'-' || c == '/' { // Only "-", ".", the digits and ":" count, and prose has few of them.
			continue
		}

		if strings.ContainsFunc(text[from:i], endsNumber) {
			digits, marks = 0, 0
		}
		from = i + 1
		if '0' <= c && c <= '9' {
			digits++
		} else {
			marks++
		}
		if digits >= 8 || marks >= 3 && digits+marks >= 5 {
			return true
		}
	}
	return false
}

// Mask puts "[…]" in the place of each secret, so that a message can show the rest.
func Mask(text string) string {
	if strings.Contains(text, "@") && strings.Contains(text, "://") {
		text = login.ReplaceAllString(text, "$1$2[…]@")
	}
	if strings.Contains(text, "=") && strings.Contains(text, "/") {
		text = parameter.ReplaceAllString(text, "$1$2[…]")
	}
	return text
}

// Found is a field of a body that has something sensitive.
type Found struct {
	Kind Kind
	// Path is as in "deployment.parties[1].name". Head is set instead for a cell of a table.
	Path, Head string
}

// InBody returns the first field for each kind. A contact may have a number.
func InBody(body *declarationv1.Body) (all []Found) {
	note := func(text, path, head string) {
		kind := In(text)
		isMeant := kind == Phone && (strings.HasSuffix(path, "contact") || strings.HasSuffix(path, "id") || strings.HasSuffix(path, "_no") || strings.HasSuffix(path, "requests_address"))
		if kind != "" && !isMeant && !slices.ContainsFunc(all, func(f Found) bool { return f.Kind == kind }) {
			all = append(all, Found{kind, path, head})
		}
	}
	for _, c := range declaration.Words(body) { // A piece may end inside a link.
		note(c.Head+"\n"+c.Value, "words", Mask(c.Head))
	}
	var visit func(path string, v protoreflect.Value)
	visit = func(path string, v protoreflect.Value) {
		switch x := v.Interface().(type) {
		case string:
			field, _, _ := strings.Cut(path[1:], ".texts[")
			note(x, field, "")
		case protoreflect.List:
			for i := range x.Len() {
				visit(path+"["+strconv.Itoa(i)+"]", x.Get(i))
			}
		case protoreflect.Message:
			for i := range x.Descriptor().Fields().Len() {
				if fd := x.Descriptor().Fields().Get(i); x.Has(fd) && fd.Name() != "words" {
					visit(path+"."+string(fd.Name()), x.Get(fd))
				}
			}
		}
	}
	visit("", protoreflect.ValueOfMessage(body.ProtoReflect()))
	return all
}
