package spelling

import (
	"slices"
	"strings"
)

// Text is searched as an index would search it, without one.
type Text struct {
	List
	tokens string
}

// NewText prepares a text for some terms. An index also knows the words of other texts, through
// which "wifi" finds "Wi Fi" and "mueller" finds "Muller". So the list gets those that may exist.
func NewText(text string, terms []Term) *Text {
	t := &Text{tokens: foldTokens(Tokens(text)) + " "}
	for _, word := range slices.Compact(slices.Sorted(Words(text))) {
		t.Add(word)
	}
	accented := strings.NewReplacer("ae", "ä", "aa", "å", "oe", "ö", "ue", "ü", "ij", "ÿ")
	for _, term := range terms {
		for word := range Words(strings.ToLower(term.Text)) {
			t.Add(accented.Replace(word))
			for i := range word {
				t.Add(strings.TrimSpace(word[:i] + " " + word[i:]))
			}
		}
	}
	return t
}

// foldTokens drops case and accents as SQLite's tokenizer does, and puts a space before each token.
func foldTokens(tokens string) string {
	var b strings.Builder
	for token := range strings.FieldsSeq(tokens) {
		b.WriteString(" " + keys(token)[0])
	}
	return b.String()
}

// Has reports whether the text has one of the readings.
func (t *Text) Has(r Readings) bool {
	return slices.ContainsFunc(r.Starts, func(run string) bool { return strings.Contains(t.tokens, foldTokens(run)) }) ||
		slices.ContainsFunc(slices.Concat(r.Whole, r.Compounds), func(run string) bool { return strings.Contains(t.tokens, foldTokens(run)+" ") })
}
