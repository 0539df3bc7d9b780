package review

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Watchlist finds the watched technologies in a system's texts. Its zero value is ready.
type Watchlist struct {
	names map[string][][]string // see namesIn
}

func lookup(term *declarationv1.Term) (vocabulary.Term, bool) {
	return vocabulary.Lookup(vocabulary.Scheme(strings.TrimPrefix(term.GetScheme().String(), "SCHEME_")), term.GetCode())
}

// Unticked returns the watched technologies that a system's texts name, and its terms don't.
func (list *Watchlist) Unticked(d *declarationv1.Deployment) (out []vocabulary.Term) {
	if d == nil {
		return nil
	}

	var named []bool
	watched, seen := vocabulary.WatchTerms(), map[string]bool{}
	for _, text := range slices.Concat(d.GetName().GetTexts(), d.GetSummary().GetTexts(), d.GetPurposeText().GetTexts()) {
		if seen[text.GetValue()] {
			continue
		}
		seen[text.GetValue()] = true
		letters := changes.Letters(text.GetValue())
		all := strings.FieldsFunc(strings.ToLower(text.GetValue()), func(r rune) bool { return !unicode.IsLetter(r) })
		for i, names := range list.namesIn(text.GetLang()) {
			if i == len(named) {
				named = append(named, false)
			}
			named[i] = named[i] || slices.ContainsFunc(names, func(name string) bool { return mentions(letters, all, name) })
		}
	}

	for i, isNamed := range named {
		isTicked := func(term *declarationv1.Term) bool {
			t, _ := lookup(term)
			return watched[i].Matches(t.Scheme, t.Code)
		}
		if isNamed && !slices.ContainsFunc(slices.Concat(d.GetCapabilities(), d.GetTech()), isTicked) {
			out = append(out, watched[i].Term)
		}
	}
	return out
}

// namesIn returns, for each watched technology, the letters of its aliases and of its labels
// in English and in another language.
func (list *Watchlist) namesIn(lang string) [][]string {
	if list.names == nil {
		list.names = map[string][][]string{}
	}
	if list.names[lang] != nil {
		return list.names[lang]
	}

	for _, w := range vocabulary.WatchTerms() {
		var names []string
		for _, name := range append(w.Term.Aliases(), w.Term.Label("en"), w.Term.Label(lang)) {
			if i := strings.IndexAny(name, "(（"); i > 0 {
				name = name[:i]
			}
			names = append(names, changes.Letters(name))
		}
		list.names[lang] = append(list.names[lang], names)
	}
	return list.names[lang]
}

// mentions reports whether a text, given as its letters and as all its words, has a name. A short
// name, such as "lpr", must be a whole word. A long one may have one wrong letter.
func mentions(letters string, all []string, name string) bool {
	const short, long = 5, 12 // bytes
	if len(name) <= short {
		return slices.Contains(all, name) || slices.Contains(all, name+"s")
	}
	return strings.Contains(letters, name) || len(name) >= long && hasNearly(all, name)
}

// hasNearly reports whether some words in a row, joined, differ from name by at most one letter.
func hasNearly(all []string, name string) bool {
	for i := range all {
		for j, joined := i, ""; j < len(all) && len(joined) < len(name)-1 && all[i][0] == name[0]; j++ {
			if joined += all[j]; len(joined) >= len(name)-utf8.UTFMax && vocabulary.Distance(joined, name, 1) <= 1 {
				return true
			}
		}
	}
	return false
}
