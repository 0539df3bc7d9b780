package spreadsheet

import (
	"encoding/xml"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// maxText is the length of the longest text in a cell, in units of UTF-16. Excel calls a workbook
// with a longer one damaged.
const maxText = 32767

// maxExact is the size from which a spreadsheet rounds a whole number, because it keeps 15 digits.
const maxExact = 1e15

// appendRow appends the row with a number, counted from 1. look is the style of its texts.
func appendRow(b []byte, number int, row []any, look style) []byte {
	b = fmt.Appendf(b, `<row r="%d">`, number)
	for i, cell := range row {
		if cell != nil && cell != "" {
			b = fmt.Appendf(b, `<c r="%s%d"`, columnName(i), number)
			b = append(appendValue(b, cell, look), "</c>"...)
		}
	}
	return append(b, "</row>"...)
}

// appendValue appends the attributes that say what a cell holds, and its content.
func appendValue(b []byte, cell any, look style) []byte {
	text := fmt.Sprint(cell)
	switch cell {
	case true:
		return append(b, ` t="b"><v>1</v>`...)
	case false:
		return append(b, ` t="b"><v>0</v>`...)
	}
	if isNumber(cell) {
		if n, err := strconv.ParseFloat(text, 64); err == nil && math.Abs(n) < maxExact {
			return fmt.Appendf(b, `><v>%s</v>`, text)
		}
	}
	if days, dated, ok := serial(text); ok {
		return fmt.Appendf(b, ` s="%d"><v>%s</v>`, dated, strconv.FormatFloat(days, 'f', -1, 64))
	}
	if look == plainStyle && strings.IndexAny(text, "=+-@") == 0 {
		look = quotedStyle
	}
	return fmt.Appendf(b, ` s="%d" t="inlineStr"><is><t xml:space="preserve">%s</t></is>`, look, escape(clip(text)))
}

// serial returns a day or a time in UTC as a spreadsheet counts it, in days since 30 December 1899,
// with the style that shows it. Excel takes 1900 for a leap year, so dates before 1901 stay text.
func serial(text string) (days float64, look style, ok bool) {
	const secondsPerDay, unixEpoch = 24 * 60 * 60, 25569
	layout, look := time.DateOnly, dayStyle
	if len(text) != len(layout) {
		layout, look = "2006-01-02T15:04:05Z", timeStyle
	}
	if len(text) != len(layout) {
		return 0, 0, false
	}
	t, err := time.Parse(layout, text)
	return unixEpoch + float64(t.Unix())/secondsPerDay, look, err == nil && t.Year() > 1900
}

// clip cuts a text that a cell can't hold, and ends it with an ellipsis.
func clip(text string) string {
	units, fits := 0, 0
	for at, r := range text {
		if units < maxText {
			fits = at
		}
		units += utf16.RuneLen(r)
		if units > maxText {
			return text[:fits] + "…"
		}
	}
	return text
}

// codeEscape matches what a reader would take for the code of a character, such as _x000D_.
var codeEscape = lazy.Regexp(`^_x[0-9A-Fa-f]{4}_`)

// escape returns a text as XML. Characters that XML forbids become U+FFFD.
func escape(text string) string {
	var b strings.Builder
	start := 0
	for at := range len(text) {
		if text[at] == '_' && codeEscape.MatchString(text[at:]) {
			_ = xml.EscapeText(&b, []byte(text[start:at]+"_x005F_")) // A Builder does not fail.
			start = at + 1
		}
	}
	_ = xml.EscapeText(&b, []byte(text[start:]))
	return b.String()
}

// columnName returns the letters of a column, counted from 0: A to Z, then AA.
func columnName(i int) string {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	name := letters[i%len(letters):][:1]
	if i < len(letters) {
		return name
	}
	return columnName(i/len(letters)-1) + name
}
