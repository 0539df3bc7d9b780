package table

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Squash returns a text with one space between its words, and none around them. Most cells are like
// that already, and are not copied.
func Squash(text string) string {
	var squashed []byte // of the text before from
	from := 0
	last := ' '
	for i, r := range text {
		// This passes over a single space without asking for it, which the processor could not predict.
		if (r < ' ' || r >= utf8.RuneSelf || r|last == ' ') && unicode.IsSpace(r) {
			squashed = append(slices.Grow(squashed, len(text)-from), text[from:i]...)
			if last != ' ' {
				squashed = append(squashed, ' ')
			}
			from = i + utf8.RuneLen(r)
			r = ' '
		}
		last = r
	}

	if from > 0 {
		text = string(append(squashed, text[from:]...))
	}
	return strings.TrimSuffix(text, " ")
}
