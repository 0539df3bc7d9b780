package spelling

import (
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// Term is one word that a reader typed, or one phrase.
type Term struct {
	Text   string // as typed, without the quotation marks
	Start  int    // where Text begins in all that was typed, in bytes
	Quoted bool
}

// phrase matches text between quotation marks. Single ones are apostrophes too, so they count only
// at the outer ends of words.
var phrase = lazy.Regexp(`["＂“”„«»「『]([^"＂“”„«»」』]*)["＂“”«»」』]|(?:^|\s)['‘‚](\S.*?)['’‘](?:\s|$)`)

// Parse cuts what a reader typed into terms. Quotation marks are the only operator, and one without
// a partner means nothing. Words without letters or digits are left out.
func Parse(text string) (terms []Term) {
	add := func(start, end int, quoted bool) {
		if t := (Term{text[start:end], start, quoted}); t.keys()[0] != "" {
			terms = append(terms, t)
		}
	}
	for at := 0; at < len(text); {
		m := phrase().FindStringSubmatchIndex(text[at:])
		if m == nil {
			m = []int{len(text) - at, len(text) - at, 0, 0, 0, 0}
		}
		start := at
		for word := range strings.FieldsFuncSeq(text[at:at+m[0]], func(r rune) bool { return unicode.IsSpace(r) || r >= 0x3000 && unicode.IsPunct(r) }) {
			start += strings.Index(text[start:], word)
			add(start, start+len(word), false)
			start += len(word)
		}
		add(at+max(m[2], m[4]), at+max(m[3], m[5]), true)
		at += m[1]
	}
	return terms
}

// typedWord matches a word with its joints.
var typedWord = lazy.Regexp(`[\pL\pN\pM]+(?:[-'’][\pL\pN\pM]+)*`)

// Typed returns the single words that a reader typed, also those in phrases.
func Typed(text string) (words []Term) {
	for _, m := range typedWord().FindAllStringIndex(text, -1) {
		words = append(words, Term{Text: text[m[0]:m[1]], Start: m[0]})
	}
	return words
}

func (t Term) keys() []string { return keys(normal(t.Text)) }

// Keys returns one or two keys of a text, without its spaces and Arabic articles. Two texts are
// spellings of each other if they share a key.
func Keys(text string) []string {
	words := strings.Fields(normal(text))
	for i, word := range words {
		words[i] = withoutArticle(word)
	}
	return keys(strings.Join(words, ""))
}

// tokens is Tokens for a query. Of an unspaced script it leaves out the last single letter, because
// the word may go on.
func tokens(text string) []string {
	all := strings.Fields(Tokens(strings.ReplaceAll(text, Break, " ")))
	if n := len(all) - 1; n > 0 && letters(all[n]) == 1 && letters(all[n-1]) == 2 &&
		strings.ContainsFunc(all[n], unspaced) && strings.HasSuffix(all[n-1], all[n]) {
		return all[:n]
	}
	return all
}

// The fewest letters with which a typed word is taken for a part of another. Short ones are inside
// many words by chance: "art" in "party", and "rain" in "training".
const (
	shortestStart  = 3 // at the start of a word
	shortestEnd    = 4 // after at least shortestStart other letters
	shortestInside = 5 // anywhere
)

// isPart reports whether one key is a part of another.
func isPart(part, key string) bool {
	switch n := letters(part); {
	case n < shortestStart:
		return key == part
	case strings.HasPrefix(key, part):
		return true
	case n < shortestEnd || !strings.ContainsFunc(part, unicode.IsLetter):
		return false
	case n < shortestInside:
		return letters(key[:max(0, strings.LastIndex(key, part))]) >= shortestStart
	}
	return strings.Contains(key, part)
}

// singular drops the s that ends most plurals in English, French, Spanish and Dutch. The rest is
// searched as a part of words, so nothing is lost. It keeps short words whole, which would match too
// much.
func singular(word string) string {
	if letters(word) < shortestInside {
		return word
	}
	return strings.TrimSuffix(word, "s")
}

// Label is a short text, such as the name of a city.
type Label struct {
	whole []string // the keys of the text
	words []string // the keys of its words
}

// NewLabel prepares a text for searching.
func NewLabel(text string) Label {
	l := NewName(text)
	for word := range Words(text) {
		l.words = append(l.words, keys(word)...)
	}
	return l
}

// NewName is NewLabel for a text that is only compared as a whole, with Is or Spells.
func NewName(text string) Label { return Label{whole: keys(normal(text))} }

// Is reports whether both are spellings of one text, in the singular or the plural.
func (l Label) Is(other Label) bool {
	return anyPair(l.whole, other.whole, func(a, b string) bool { return singular(a) == singular(b) })
}

// Spells is like Is for proper names, in which a last s makes another name.
func (l Label) Spells(other Label) bool {
	return anyPair(l.whole, other.whole, func(a, b string) bool { return a == b })
}

// Has reports whether a typed text is in the label, and whether it is more than a part of a word.
func (l Label) Has(typed Label) (found, whole bool) {
	if len(typed.words) == 0 || len(typed.words) > len(typed.whole) { // an unspaced script, or several words
		found = anyPair(l.whole, typed.whole, strings.Contains)
		return found, found
	}
	if anyPair(typed.whole, l.words, func(a, b string) bool { return singular(a) == singular(b) }) {
		return true, true
	}
	return anyPair(typed.whole, l.words, func(a, b string) bool { return isPart(singular(a), b) }), false
}

func anyPair(as, bs []string, fits func(a, b string) bool) bool {
	return slices.ContainsFunc(as, func(a string) bool {
		return slices.ContainsFunc(bs, func(b string) bool { return fits(a, b) })
	})
}
