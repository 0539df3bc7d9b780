package table

import (
	"strings"
	"unicode"
)

// Squash returns a text with one space between its words, and none around them. Most cells are like
// that already, and are not copied.
func Squash(text string) string {
	isAfterSpace := true
	for _, r := range text {
		isSpace := unicode.IsSpace(r)
		if isSpace && (r != ' ' || isAfterSpace) {
			return strings.Join(strings.Fields(text), " ")
		}
		isAfterSpace = isSpace
	}
	return strings.TrimSuffix(text, " ")
}
