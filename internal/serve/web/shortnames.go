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

// filedUnder returns the part of a name by which it is sorted. 's-Hertogenbosch stands under S.
func filedUnder(name words.Phrase) string {
	return strings.TrimLeftFunc(name.String(), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// initialOf returns the letter under which a member stands, without its accent.
func initialOf(rd *describe.Reader, id string) string {
	r, _ := utf8.DecodeRuneInString(norm.NFD.String(filedUnder(rd.ShortName(id))))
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

// mentionCity names a member with a link to an address.
func mentionCity(rd *describe.Reader, id, href string, note words.Phrase) cityMention {
	name, city := rd.ShortName(id), rd.Members[id]
	if city.Left {
		note = words.Join(" · ", note, rd.Say("pages.log.left"))
	}
	return cityMention{words.Link{Text: name, Href: href}, note, city.InDoubt, spelling.SortKey(filedUnder(name))}
}

func sortMentions(all []cityMention) {
	slices.SortStableFunc(all, func(a, b cityMention) int { return bytes.Compare(a.order, b.order) })
}
