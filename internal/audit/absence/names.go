package absence

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/register/spelling"
)

// nameSearch looks in texts for the words of some technologies.
type nameSearch struct {
	// listed has each word once, and each pair as "a/b + c/d".
	listed []string
	// hint finds the words and the first side of each pair. Most texts need no other finder.
	hint, words *spelling.Finder
	pairs       [][2]*spelling.Finder
}

func (all Technologies) nameSearch() *nameSearch {
	s := &nameSearch{}
	var words, sides []string
	for _, t := range all {
		for _, word := range t.Words {
			if !slices.Contains(s.listed, word) {
				s.listed = append(s.listed, word)
				words = append(words, word)
			}
		}
		for _, pair := range t.Pairs {
			written := strings.Join(pair[0], "/") + " + " + strings.Join(pair[1], "/")
			if !slices.Contains(s.listed, written) {
				s.listed = append(s.listed, written)
				sides = append(sides, pair[0]...)
				s.pairs = append(s.pairs, [2]*spelling.Finder{finderOf(pair[0]), finderOf(pair[1])})
			}
		}
	}
	s.words = finderOf(words)
	s.hint = finderOf(slices.Concat(words, sides))
	return s
}

// finderOf takes words that are known to be valid.
func finderOf(words []string) *spelling.Finder {
	finder, _ := spelling.NewFinder(words...)
	return finder
}

func (s *nameSearch) isNamedIn(text spelling.Prepared) bool {
	hasPair := func(pair [2]*spelling.Finder) bool { return pair[0].Finds(text) && pair[1].Finds(text) }
	return s.hint.Finds(text) && (s.words.Finds(text) || slices.ContainsFunc(s.pairs, hasPair))
}

// meantBy returns the technologies for which a word or a phrase stands, with those that carry them.
// It compares stems, because a finder for each technology would take longer than most searches.
func (all Technologies) meantBy(phrase string) (meant Technologies) {
	var parts []stem
	pieces := strings.Fields(phrase)
	for first := range pieces {
		for last := first; last < len(pieces); last++ {
			parts = append(parts, stemOf(strings.Join(pieces[first:last+1], " ")))
		}
	}
	isPart := func(word string) bool {
		known := stemOf(word)
		return slices.ContainsFunc(parts, func(part stem) bool { return part.covers(known) || known.covers(part) })
	}
	for _, t := range all {
		if slices.ContainsFunc(t.Words, isPart) {
			meant = append(meant, all.Carrying(t.Term)...)
		}
	}
	return meant
}

// stem has a word's letters and digits, and says where its stars stood.
type stem struct {
	letters            string
	openStart, openEnd bool
}

func stemOf(word string) stem {
	letters := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFKD.String(word))
	return stem{letters, strings.HasPrefix(word, "*"), strings.HasSuffix(word, "*")}
}

// covers reports whether another stem is the same, or goes on only where s has a star.
func (s stem) covers(other stem) bool {
	switch {
	case s.letters == "":
		return false
	case s.openStart && s.openEnd:
		return strings.Contains(other.letters, s.letters)
	case s.openStart:
		return strings.HasSuffix(other.letters, s.letters)
	case s.openEnd:
		return strings.HasPrefix(other.letters, s.letters)
	}
	return other.letters == s.letters
}
