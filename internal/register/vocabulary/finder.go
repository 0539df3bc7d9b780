package vocabulary

import (
	"fmt"
	"strings"
)

// MaxPhrase is the most words of a phrase. Each further word doubles its spellings.
const MaxPhrase = 12

// Finder looks for any words, by the rules of the word lists.
type Finder struct{ table needleTable }

// NewFinder returns a Finder of some phrases. Of the lists' signs, only a star at either end has
// its meaning, because a name may have the others. After an error, it finds the other phrases.
func NewFinder(phrases ...string) (finder *Finder, err error) {
	finder = &Finder{}
	for _, phrase := range phrases {
		switch n := needleOf(strings.TrimSpace(phrase)); {
		case len(n.text) < shortestNeedle-1 || !strings.ContainsFunc(n.text, isWordRune):
			err = fmt.Errorf("%.60q has too few letters", phrase)
		case strings.Count(n.text, " ") >= MaxPhrase:
			err = fmt.Errorf("%.60q has more than %d words", phrase, MaxPhrase)
		case strings.Contains(n.text, "*"):
			err = fmt.Errorf("%.60q has a star that is not at its start or end", phrase)
		default:
			finder.table.enter(n)
		}
	}
	return finder, err
}

// In reports whether one of the texts has one of the phrases.
func (w *Finder) In(texts ...string) bool {
	var f folded
	for _, text := range texts {
		f.fold(text + " ") // A needle of two bytes is found by the byte after it.
		for range f.matches(&w.table) {
			return true
		}
	}
	return false
}
