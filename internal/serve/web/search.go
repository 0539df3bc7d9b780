package web

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const searchPattern = "/search"

const (
	searchRows  = 10 // of each kind; a link leads to the rest
	searchNames = 3
	searchWords = 6 // the longest of a text, which are tried one by one

	shortestWord = 4 // bytes
)

// searchPage is what the one search box finds.
type searchPage struct {
	Cities, Organisations       []words.Link
	AllCities, AllOrganisations words.Link // zero if all are shown
	Names                       []describe.SharedName
	Rows                        []systemLine
	Systems                     words.Phrase // counts them and their cities; may be nil
	AllRecords                  words.Link
	OtherWords                  []listing.Choice // of a text of which nothing has all words
	Meant                       words.Link
	Notes                       []describe.Caveat
	Widening                    describe.Caveat // how the records were searched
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

// searchPageOf finds cities, systems and companies. It sends the reader on to a city if the text is the whole name of only that one.
func searchPageOf(ctx context.Context, rd *describe.Reader, text string) (*page, error) {
	p := &page{Template: "search-page", Title: rd.Say("pages.search"), Data: &searchPage{}}
	if text == "" {
		return p, nil
	}
	// A lone city's name is in most of its records, and its page is in the menu.
	if called := citiesCalled(rd, text); len(called) == 1 && !rd.Lone() {
		return &page{redirect: called[0].Link.Href}, nil
	}
	found, err := findAll(ctx, rd, text)
	if err != nil {
		return nil, err
	}
	quoted := rd.Quote(words.Own(text, ""))
	p.Title, p.Data = rd.Say("site.search.title", "text", quoted), found
	if found.Cities != nil {
		return p, nil
	}
	if found.isEmpty() {
		part, word, err := findByWords(ctx, rd, text)
		if err != nil {
			return nil, err
		}
		if part == nil {
			p.Title = rd.Say("site.search.none", "text", quoted)
			return p, nil
		}
		part.Meant, found = found.Meant, part
		p.Lede, p.Data = rd.Say("site.search.part", "text", rd.Quote(words.Own(word, ""))), part
	}
	if named := citiesWithin(rd, text); named != nil {
		found.Cities, found.AllCities = cityLinks(named), words.Link{}
	}
	return p, nil
}

// findByWords searches for the single words of a text. It returns the results of the one that finds
// the fewest records, with links to the others. A word that is only in cities' names comes last.
// It returns nil if no word finds anything.
func findByWords(ctx context.Context, rd *describe.Reader, text string) (best *searchPage, word string, err error) {
	terms := spelling.Typed(text)
	if len(terms) < 2 {
		return nil, "", nil
	}
	// A question begins with its short words, which say the least.
	slices.SortStableFunc(terms, func(a, b spelling.Term) int { return len(b.Text) - len(a.Text) })
	var counts []index.Count
	var inCityName string
	for _, term := range first(terms, searchWords) {
		if len(term.Text) < shortestWord && citiesCalled(rd, term.Text) == nil { // "The" is a part of too much.
			continue
		}
		ids, err := rd.View.IDs(ctx, index.Query{Text: term.Text})
		if err != nil {
			return nil, "", err
		}
		if len(ids) > 0 && index.CountOf(counts, term.Text) == 0 {
			counts = append(counts, index.Count{Value: term.Text, N: len(ids)})
		}
		if len(ids) == 0 && inCityName == "" && citiesHaving(rd, term.Text) != nil {
			inCityName = term.Text
		}
	}
	slices.SortStableFunc(counts, func(a, b index.Count) int { return a.N - b.N })
	if len(counts) > 0 {
		word, counts = counts[0].Value, counts[1:]
	}
	if word = cmp.Or(word, inCityName); word == "" {
		return nil, "", nil
	}
	if best, err = findAll(ctx, rd, word); err != nil {
		return nil, "", err
	}
	for _, c := range counts {
		link := words.Link{Text: words.Own(c.Value, ""), Href: rd.Link(searchPattern, "q", c.Value)}
		best.OtherWords = append(best.OtherWords, listing.Choice{Link: link, Count: rd.Number(c.N)})
	}
	return best, word, nil
}

func findAll(ctx context.Context, rd *describe.Reader, text string) (*searchPage, error) {
	cities := citiesHaving(rd, text)
	found := &searchPage{Cities: cityLinks(cities)}
	if len(cities) > searchRows {
		found.AllCities = words.Link{Text: rd.Say("site.all", "count", len(cities)), Href: rd.Link("/cities", "q", text)}
	}
	if err := findOrganisations(ctx, rd, text, found); err != nil {
		return nil, err
	}
	return found, findSystems(ctx, rd, text, found)
}

func cityLinks(cities []describe.Member) (links []words.Link) {
	for _, m := range first(cities, searchRows) {
		links = append(links, m.Link)
	}
	return links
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
	shared, err := rd.View.SharedNames(ctx)
	if err != nil {
		return err
	}
	fits, key := nameSearch(text), index.SharedKey(text)
	shared = slices.DeleteFunc(slices.Clone(shared), func(s *index.Shared) bool { return s.Key != key && !fits(s.Name) })
	if found.Names, err = describe.SharedNames(ctx, rd, first(shared, searchNames)); err != nil {
		return err
	}
	q := index.Query{Text: text, Order: index.Best, Limit: searchRows}
	records, total, err := rd.View.Records(ctx, q)
	if err != nil {
		return err
	}
	if found.Rows, err = systemLines(ctx, rd, records, true); err != nil {
		return err
	}
	counts, err := rd.View.Facets(ctx, q, "kind", "city", "provenance")
	if err != nil {
		return err
	}
	if found.Systems, err = countSystems(ctx, rd, q, counts); err != nil {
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
	w, err := rd.View.Widening(ctx, q)
	found.Widening = wideningNote(rd.Language, w, rd.Link(searchPattern, "q", w.Narrow))
	return err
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
