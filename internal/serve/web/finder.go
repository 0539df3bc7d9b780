package web

import (
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// This file lets a reader find one town in the lists that have a row for each member.

// FindsMembers reports whether such a list offers a search by name.
func (v *visit) FindsMembers() bool { return len(v.Members) > listing.PageRows || v.query.Has("q") }

// MemberSearch returns the form of that search. path is as for Form.
func (v *visit) MemberSearch(path string) searchForm {
	return searchForm{form: v.Form(path, "q"), ID: "town", Label: v.Text("pages.cities.search"), Text: v.Param("q")}
}

// searchedNames returns a test for the ids of the organisations that the parameter q leaves.
func (v *visit) searchedNames() func(id string) bool {
	if !v.query.Has("q") {
		return func(string) bool { return true }
	}
	fits := nameSearch(v.Param("q"))
	return func(id string) bool { return slices.ContainsFunc(namesOfMember(v.Reader, id), fits) }
}

// takeMembers narrows a list, whose first cells are members' ids, to the search and the part that
// the address asks for. It returns the members that are left.
func (v *visit) takeMembers(l *listing.List) (map[string]bool, error) {
	idOf := func(it listing.Item) string { return fmt.Sprint(it.Cells[0]) }
	isSearched := v.searchedNames()
	found := slices.DeleteFunc(l.Items, func(it listing.Item) bool { return !isSearched(idOf(it)) })
	part := v.part()
	if v.format != "" || v.query.Has("letter") { // Programs and feed readers expect all members at once.
		part.Size = max(part.Size, len(found))
	}
	items, taken, err := listing.Take(part, found, func(it listing.Item) paging.Key { return paging.KeyOf(idOf(it)) })
	if err != nil {
		return nil, err
	}
	l.Items, l.Total, l.From, l.To = items, taken.Total, taken.From, taken.To
	l.Previous, l.Next = taken.Previous, taken.Next
	shown := map[string]bool{}
	for _, it := range items {
		shown[idOf(it)] = true
	}
	return shown, nil
}

// formerNote says how many of the records, which are counted by city, nobody keeps up to date.
// It returns nil if there are none.
func formerNote(rd *describe.Reader, byCity []index.Count) words.Phrase {
	var names []words.Phrase
	records := 0
	for _, c := range byCity {
		if rd.Members[c.Value].Left {
			names = append(names, rd.CityName(c.Value))
			records += c.N
		}
	}
	if records == 0 {
		return nil
	}
	return rd.Say("pages.left.counted", "count", records, "cities", words.Some(rd.Language, names, 5))
}
