package absence

import (
	"fmt"
	"strings"
	"unicode"
)

// These look like a double or a single quotation mark, whatever their properties are.
const (
	doubleMarks = "\u00a8\u02ba\u02dd\u02ee\u02f5\u02f6\u05f4\u1cd3\u2033\u2034\u2036\u2037\u2057\u226a" +
		"\u226b\u275d\u275e\u2760\u27ea\u27eb\u3003\u300a\u300b\u309b\U0001f676\U0001f677\U0001f678"
	singleMarks = "\u0027\u02b9\u02bb\u02bc\u02bd\u02be\u02bf\u02c8\u02ca\u02cb\u0374\u055a\u055b\u055d\u05f3" +
		"\u07f4\u07f5\u144a\u16cc\u2018\u2019\u201a\u201b\u2032\u2035\u275b\u275c\ua78b\ua78c\uff07"
)

// CheckQuotes returns an error for a word that seems to close the quotation marks around it (N14).
// The rest of it would read as part of the verdict. Apostrophes, as in "O'Neil" or "Rock 'n' Roll", pass.
func CheckQuotes(word string) error {
	visible := strings.Map(dropInvisible, word)
	shape := strings.Map(shapeOf, " "+visible+" ")
	hasLooseMark := strings.Contains(shape, " m")
	shape = strings.ReplaceAll(shape, "m", "")
	if hasLooseMark || strings.Contains(shape, `"`) || strings.Contains(visible, ">>") || closesAndOpens(shape) {
		_, numbered := Spell(word)
		return fmt.Errorf("the word %q has marks that look like quotation marks", numbered)
	}
	return nil
}

func dropInvisible(r rune) rune {
	if unicode.Is(unicode.Cf, r) {
		return -1
	}
	return r
}

// shapeOf reduces a character to a quotation mark, an apostrophe, 'a' for a letter or number, 'm' for
// a combining mark, or a space for anything else.
func shapeOf(r rune) rune {
	switch {
	case strings.ContainsRune(doubleMarks, r):
		return '"'
	case strings.ContainsRune(singleMarks, r), unicode.Is(unicode.Sk, r):
		return '\''
	case unicode.Is(unicode.Quotation_Mark, r):
		return '"'
	case unicode.In(r, unicode.L, unicode.N):
		return 'a'
	case unicode.IsMark(r):
		return 'm'
	}
	return ' '
}

// closesAndOpens reports whether an apostrophe that ends a word stands before one that begins a word.
func closesAndOpens(shape string) bool {
	_, rest, isClosed := strings.Cut(shape, "' ")
	return strings.Contains(shape, "''") || isClosed && strings.Contains(" "+rest, " '")
}
