package web

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// shortNames names members in long lists. It leaves out a title that most of them begin with, such as
// "Gemeente" or "City of", which would also put them all under one letter.
type shortNames struct {
	rd    *describe.Reader
	title string // with its last space
}

func shortNamesOf(rd *describe.Reader) shortNames {
	const fewest = 3 // Two cities may both begin with "San".
	counts := map[string]int{}
	for _, c := range rd.Members {
		for i, r := range c.Name {
			if r == ' ' {
				counts[c.Name[:i+1]]++
			}
		}
	}
	names := shortNames{rd: rd}
	for title, n := range counts {
		if n >= fewest && 2*n > len(rd.Members) && len(title) > len(names.title) {
			names.title = title
		}
	}
	return names
}

// of returns a member's name without the title.
func (n shortNames) of(id string) words.Phrase {
	name := n.rd.CityName(id)
	if len(name) != 1 {
		return name
	}
	rest, ok := strings.CutPrefix(name[0].Text, n.title)
	if !ok || rest == "" || n.title == "" || n.rd.IsNameOfOther(id, rest) {
		return name
	}
	return words.Own(rest, name[0].Lang)
}

// filedUnder returns the part of a name by which it is sorted. 's-Hertogenbosch stands under S.
func filedUnder(name words.Phrase) string {
	return strings.TrimLeftFunc(name.String(), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// initial returns the letter under which a member stands, without its accent.
func (n shortNames) initial(id string) string {
	r, _ := utf8.DecodeRuneInString(norm.NFD.String(filedUnder(n.of(id))))
	if !unicode.IsLetter(r) {
		return "#"
	}
	return string(unicode.ToUpper(r))
}

// cityMention is a city in a list of names.
type cityMention struct {
	words.Link
	Note    words.Phrase // what sets it apart, such as that its system is retired
	InDoubt bool

	order []byte
}

// mention names a member with a link to an address.
func (n shortNames) mention(id, href string, note words.Phrase) cityMention {
	name, city := n.of(id), n.rd.Members[id]
	if city.Left {
		note = words.Join(" · ", note, n.rd.Say("pages.log.left"))
	}
	return cityMention{words.Link{Text: name, Href: href}, note, city.InDoubt, spelling.SortKey(filedUnder(name))}
}

func sortMentions(all []cityMention) {
	slices.SortStableFunc(all, func(a, b cityMention) int { return bytes.Compare(a.order, b.order) })
}
