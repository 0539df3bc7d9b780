package web

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

const searchPattern = "/search"

const (
	searchRows  = 10 // of each kind; a link leads to the rest
	searchNames = 3
	searchWords = 6 // that are tried one by one

	shortestWord = 4 // bytes
)

// searchPage is what the one search box finds.
type searchPage struct {
	Cities, Organisations       []words.Link
	AllCities, AllOrganisations words.Link // zero if all are shown
	Names                       []describe.SharedName
	Rows                        []*describe.Summary
	AllRecords                  words.Link
	Meant                       words.Link
	Notes                       []describe.Caveat

	city string // the address of the only city whose name has the text as whole words
}

func (p *searchPage) isEmpty() bool {
	return len(p.Cities)+len(p.Organisations)+len(p.Names)+len(p.Rows) == 0
}

func showSearch(v *visit, ctx context.Context) (*page, error) {
	p, err := searchPageOf(ctx, v.Reader, v.Param("q"))
	if err != nil {
		return nil, err
	}
	if data, ok := p.Data.(*searchPage); ok {
		data.Notes = append(v.searchedRecord(ctx), data.Notes...)
	}
	return p, nil
}

// searchPageOf finds cities, systems and companies. It sends the reader on to a city that is the only one with that name.
func searchPageOf(ctx context.Context, rd *describe.Reader, text string) (*page, error) {
	p := &page{Template: "search-page", Title: rd.Say("pages.search"), Data: &searchPage{}}
	if text == "" {
		return p, nil
	}
	found, err := findAll(ctx, rd, text)
	if err != nil {
		return nil, err
	}
	if found.city != "" {
		return &page{redirect: found.city}, nil
	}
	quoted := rd.Quote(words.Own(text, ""))
	p.Title, p.Data = rd.Say("site.search.title", "text", quoted), found
	if found.Cities != nil {
		return p, nil
	}
	part, word, err := findByWords(ctx, rd, text)
	switch {
	case err != nil:
		return nil, err
	case part == nil:
	case found.isEmpty():
		part.Meant = found.Meant
		p.Lede, p.Data = rd.Say("site.search.part", "text", rd.Quote(words.Own(word, ""))), part
		return p, nil
	default: // Texts have the words, and a city's name has one of them.
		found.Cities, found.AllCities = part.Cities, part.AllCities
	}
	if found.isEmpty() {
		p.Title = rd.Say("site.search.none", "text", quoted)
	}
	return p, nil
}

// findByWords searches for each word of a text. It returns the results of the word that names the fewest
// cities or, if none names any, that finds the fewest records. It returns nil if no word finds anything.
func findByWords(ctx context.Context, rd *describe.Reader, text string) (best *searchPage, word string, err error) {
	terms := spelling.Typed(text)
	if len(terms) < 2 {
		return nil, "", nil
	}
	var fewest [2]int
	for _, term := range first(terms, searchWords) {
		cities, whole := citiesNamed(rd, term.Text)
		if len(term.Text) < shortestWord && whole == nil { // "The" is a part of too much.
			continue
		}
		ids, err := rd.View.IDs(ctx, index.Query{Text: term.Text})
		if err != nil {
			return nil, "", err
		}
		rank := [2]int{0, len(cities)}
		if cities == nil {
			rank = [2]int{1, len(ids)}
		}
		if rank[1] > 0 && (word == "" || slices.Compare(rank[:], fewest[:]) < 0) {
			word, fewest = term.Text, rank
		}
	}
	if word == "" {
		return nil, "", nil
	}
	best, err = findAll(ctx, rd, word)
	return best, word, err
}

func findAll(ctx context.Context, rd *describe.Reader, text string) (*searchPage, error) {
	found := &searchPage{}
	cities, whole := citiesNamed(rd, text)
	for _, m := range first(cities, searchRows) {
		found.Cities = append(found.Cities, m.Link)
	}
	if len(cities) > searchRows {
		found.AllCities = words.Link{Text: rd.Say("site.all", "count", len(cities)), Href: rd.Link("/cities", "q", text)}
	}
	if err := findOrganisations(ctx, rd, text, found); err != nil {
		return nil, err
	}
	if err := findSystems(ctx, rd, text, found); err != nil {
		return nil, err
	}
	switch {
	case rd.Lone(): // Its name is in most of its records, and its page is in the menu.
	case len(whole) == 1:
		found.city = whole[0].Link.Href
	case len(cities) == 1 && len(found.Organisations)+len(found.Rows) == 0:
		found.city = cities[0].Link.Href
	}
	return found, nil
}

// citiesNamed returns the members whose names have a text, and those of them that have it as whole words.
func citiesNamed(rd *describe.Reader, text string) (all, whole []describe.Member) {
	fits, typed := nameSearch(text), spelling.NewLabel(text)
	isWhole := func(name string) bool {
		_, whole := spelling.NewLabel(name).Has(typed)
		return whole
	}
	all = describe.SomeMembers(rd, func(id string) bool { return slices.ContainsFunc(namesOfMember(rd, id), fits) })
	for _, m := range all {
		if slices.ContainsFunc(namesOfMember(rd, m.ID), isWhole) {
			whole = append(whole, m)
		}
	}
	return all, whole
}

// namesOfMember returns all that a reader may call an organisation.
func namesOfMember(rd *describe.Reader, id string) []string {
	names := []string{id, rd.OrganisationWith(id).Name}
	for _, name := range rd.Members[id].Member.GetNames().GetTexts() {
		names = append(names, name.GetValue())
	}
	return names
}

func findOrganisations(ctx context.Context, rd *describe.Reader, text string, found *searchPage) error {
	all, err := rd.View.Organisations(ctx)
	fits, total := nameSearch(text), 0
	for _, o := range all {
		isListed := slices.ContainsFunc(found.Cities, func(c words.Link) bool { return c.Text.String() == o.Name })
		if o.Member || isListed || !fits(o.Name) {
			continue
		}
		if total++; total <= searchRows {
			found.Organisations = append(found.Organisations, describe.OrganisationLink(rd, o))
		}
	}
	if total > searchRows {
		found.AllOrganisations = words.Link{Text: rd.Say("pages.more", "n", total-searchRows), Href: rd.Link("/organisations", "q", text)}
	}
	return err
}

func findSystems(ctx context.Context, rd *describe.Reader, text string, found *searchPage) error {
	shared, err := index.SharedNames(ctx, rd.View)
	if err != nil {
		return err
	}
	fits, key := nameSearch(text), index.SharedKey(text)
	shared = slices.DeleteFunc(slices.Clone(shared), func(s *index.Shared) bool { return s.Key != key && !fits(s.Name) })
	if found.Names, err = describe.SharedNames(ctx, rd, first(shared, searchNames)); err != nil {
		return err
	}
	q := index.Query{Text: text, Limit: searchRows}
	var total int
	if found.Rows, total, err = describe.Summaries(ctx, rd, q); err != nil {
		return err
	}
	found.AllRecords = words.Link{Text: rd.Say("site.search.records", "count", total), Href: rd.Link("/records", "q", text)}
	meant, err := rd.View.Suggest(ctx, q, total)
	if err != nil {
		return err
	}
	if meant != "" {
		found.Meant = words.Link{Text: rd.Say("search.did_you_mean", "text", words.Own(meant, "")), Href: rd.Link(searchPattern, "q", meant)}
	}
	return describe.MarkChanges(ctx, rd, found.Rows, false)
}

// SiteSearch returns the form of the one search box. On a town's own pages it searches that town,
// except on the two that are about all members and have the box in their body.
func (f frame) SiteSearch() searchForm {
	if town := townOf(f); town.id != "" && f.Template != "home" && f.Template != "search-page" {
		return townSearch(f.visit, town.id)
	}
	form := searchForm{form: f.Form(searchPattern), ID: "find", Label: f.Text("site.search.label"), Hint: f.Text("site.search.hint")}
	if f.Template == "search-page" {
		form.Text = f.Param("q")
	}
	return form
}

// HasOwnSearch reports whether the page has that box in its body, so that the masthead needs none.
func (f frame) HasOwnSearch() bool {
	return f.Archived || f.Template == "home" || f.Template == "search-page" || f.Template == "error"
}
