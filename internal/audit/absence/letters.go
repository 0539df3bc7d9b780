package absence

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// CheckLetters returns an error for a word that a reader would take for another one (N13). Nobody
// signs the word, so whoever passes a dossier on can choose it.
func CheckLetters(word string) error {
	_, numbered := Spell(word)
	alphabets := []*unicode.RangeTable{unicode.Latin, unicode.Greek, unicode.Cyrillic, unicode.Armenian, unicode.Cherokee, unicode.Coptic, unicode.Lisu}
	before := -1
	for _, r := range word {
		if unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector) {
			return fmt.Errorf("the word %q has an invisible character", numbered)
		}
		if r == '\u03bc' || unicode.In(r, unicode.Cf, unicode.M) { // The first is in units such as μg.
			continue
		}
		alphabet := slices.IndexFunc(alphabets, func(t *unicode.RangeTable) bool { return unicode.Is(t, r) })
		if min(alphabet, before) >= 0 && alphabet != before {
			return fmt.Errorf("the word %q mixes alphabets whose letters look alike", numbered)
		}
		before = alphabet
	}
	return nil
}

// Spell returns a word with its ASCII letters in lower case, which tells "I" from "l". numbered also
// has the code point of each character outside ASCII in its place, as in "k<U+0435>strel".
func Spell(word string) (lower, numbered string) {
	var small, plain strings.Builder
	for _, r := range word {
		if r > unicode.MaxASCII {
			small.WriteRune(r)
			fmt.Fprintf(&plain, "<%U>", r)
			continue
		}
		small.WriteRune(unicode.ToLower(r))
		plain.WriteRune(unicode.ToLower(r))
	}
	return small.String(), plain.String()
}
