package describe

import (
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ownScripts are the scripts that a language of the site uses beside the Latin one.
var ownScripts = map[string][]*unicode.RangeTable{
	"ar": {unicode.Arabic},
	"ja": {unicode.Han, unicode.Hiragana, unicode.Katakana},
	"ko": {unicode.Hangul},
	"zh": {unicode.Han},
}

// isReadable reports whether a name has Latin letters, as every id has, or only letters of a
// language's own scripts.
func isReadable(l *words.Language, name string) bool {
	isForeign := func(r rune) bool {
		return unicode.IsLetter(r) && !unicode.Is(unicode.Common, r) && !unicode.In(r, ownScripts[l.Tag()]...)
	}
	return strings.ContainsFunc(name, isLatin) || !strings.ContainsFunc(name, isForeign)
}

func isLatin(r rune) bool { return unicode.Is(unicode.Latin, r) }

// shortNames has what ShortName needs to know of all members.
type shortNames struct {
	titles []string          // each with its last space
	owners map[string]string // the member's id, by the letters of its name with and without titles; "" if several have it
}

// finalTitles may follow a city's name. The longer ones come first.
var finalTitles = []string{" City Council", " Borough Council", " Town Council", " Council"}

func (rd *Reader) shortNames() *shortNames {
	if rd.short != nil {
		return rd.short
	}
	n := &shortNames{titles: index.CityTitles(), owners: make(map[string]string, 2*len(rd.Members))}
	if title := commonTitle(rd.Members); title != "" {
		n.titles = slices.Insert(n.titles, 0, title)
	}

	claim := func(name, id string) {
		letters := lettersOf(name)
		if owner, isTaken := n.owners[letters]; isTaken && owner != id {
			id = ""
		}
		n.owners[letters] = id
	}
	for id, c := range rd.Members {
		claim(c.Name, id)
		if short := n.cut(c.Name); short != c.Name {
			claim(short, id)
		}
	}
	rd.short = n
	return n
}

// commonTitle returns the words with which the names of most members begin, or "".
func commonTitle(members map[string]index.City) (common string) {
	const fewest = 3 // Two cities may both begin with "San".
	counts := map[string]int{}
	for _, c := range members {
		for i, r := range c.Name {
			if r == ' ' {
				counts[c.Name[:i+1]]++
			}
		}
	}
	for title, n := range counts {
		if n >= fewest && 2*n > len(members) && len(title) > len(common) {
			common = title
		}
	}
	return common
}

// cut returns a name without its titles.
func (n *shortNames) cut(name string) string {
	for _, title := range n.titles {
		if rest, ok := strings.CutPrefix(name, title); ok && rest != "" {
			name = rest
			break
		}
	}
	for _, title := range finalTitles {
		if rest, ok := strings.CutSuffix(name, title); ok && rest != "" {
			return rest
		}
	}
	return name
}

// Titles returns the words that may stand before a member's name, each with its last space. The
// caller must not modify them.
func (rd *Reader) Titles() []string { return rd.shortNames().titles }

// ShortName names a member in a list. It leaves out a title such as "Gemeente" or "City of", which
// would put many under one letter, unless what is left could be taken for another member.
func (rd *Reader) ShortName(id string) words.Phrase { return rd.shorten(id, rd.CityName(id)) }

func (rd *Reader) shorten(id string, name words.Phrase) words.Phrase {
	if len(name) != 1 || !strings.Contains(name[0].Text, " ") {
		return name
	}
	names := rd.shortNames()
	short := names.cut(name[0].Text)
	if short == name[0].Text {
		return name
	}
	if owner, isTaken := names.owners[lettersOf(short)]; isTaken && owner != id {
		return name
	}
	return words.Own(short, name[0].Lang)
}
