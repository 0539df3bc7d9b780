package term

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/draft"
)

// Printable escapes control characters, except line feeds and tabs, and the marks that change the direction of
// text (threat T-43).
func Printable(s string) string {
	var b strings.Builder
	for _, r := range s {
		if !Hidden(r) {
			b.WriteRune(r)
			continue
		}
		q := strconv.QuoteRune(r)
		b.WriteString(q[1 : len(q)-1])
	}
	return b.String()
}

// Hidden reports whether r is invisible and could control a terminal.
func Hidden(r rune) bool {
	if r == '\n' || r == '\t' || r == '\u00a0' || r == '\u202f' || r == '\u200c' || r == '\u200d' {
		return false // layout, no-break spaces, and the joiners that Persian and Indic scripts need
	}
	return !unicode.IsPrint(r) || draft.IsBidiControl(r)
}

// Line is like Printable, but also collapses white space so that the result is one line.
func Line(s string) string {
	return strings.Join(strings.Fields(Printable(s)), " ")
}

// PrintJSON prints v as indented JSON, with JSON escapes for hidden characters.
func PrintJSON(w io.Writer, v any) error { return encodeJSON(w, v, "  ") }

// PrintJSONLine is like PrintJSON, but prints one line.
func PrintJSONLine(w io.Writer, v any) error { return encodeJSON(w, v, "") }

func encodeJSON(w io.Writer, v any, indent string) error {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", indent)
	if err := enc.Encode(v); err != nil {
		return err
	}
	out := b.Bytes()
	if bytes.IndexFunc(out, Hidden) >= 0 {
		out = nil
		for _, r := range b.String() {
			switch {
			case !Hidden(r):
				out = utf8.AppendRune(out, r)
			case r > 0xffff:
				hi, lo := utf16.EncodeRune(r)
				out = fmt.Appendf(out, `\u%04x\u%04x`, hi, lo)
			default:
				out = fmt.Appendf(out, `\u%04x`, r)
			}
		}
	}
	_, err := w.Write(out)
	return err
}
