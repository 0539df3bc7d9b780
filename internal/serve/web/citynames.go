package web

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// This file says which cities a reader means by what she types.

// namesOfMember returns all that a reader may call an organisation.
func namesOfMember(rd *describe.Reader, id string) []string {
	names := []string{id, rd.OrganisationWith(id).Name}
	for _, name := range rd.Members[id].Member.GetNames().GetTexts() {
		names = append(names, name.GetValue())
	}
	return slices.Compact(names) // Most languages spell a city alike.
}

// citiesHaving returns the members whose names have the words of a text, also as parts of words.
func citiesHaving(rd *describe.Reader, text string) []describe.Member {
	fits := nameSearch(text)
	return describe.SomeMembers(rd, func(id string) bool { return slices.ContainsFunc(namesOfMember(rd, id), fits) })
}

// citiesCalled returns the members whose whole name is one of some texts, with or without a title such
// as "Gemeente". One word of a longer name is not enough: "wijk" is in a town's name, and means district.
func citiesCalled(rd *describe.Reader, texts ...string) []describe.Member {
	titles := rd.Titles()
	var typed []spelling.Label
	for _, text := range texts {
		typed = append(typed, spelling.NewLabel(withoutTitle(text, titles)))
	}
	isTyped := func(name string) bool {
		return name != "" && slices.ContainsFunc(typed, spelling.NewName(withoutTitle(name, titles)).Spells)
	}
	return describe.SomeMembers(rd, func(id string) bool { return slices.ContainsFunc(namesOfMember(rd, id), isTyped) })
}

// citiesWithin returns the members whose whole name stands somewhere in a text.
func citiesWithin(rd *describe.Reader, text string) []describe.Member {
	const longestName = 6 // words
	var runs []string
	terms := spelling.Typed(text)
	for i, from := range terms {
		for _, to := range first(terms[i:], longestName) {
			runs = append(runs, text[from.Start:to.Start+len(to.Text)])
		}
	}
	return citiesCalled(rd, runs...)
}

func withoutTitle(name string, titles []string) string {
	for _, title := range titles {
		if len(name) > len(title) && strings.EqualFold(name[:len(title)], title) {
			return name[len(title):]
		}
	}
	return name
}
