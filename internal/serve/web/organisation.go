package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// organisationPage shows the records about a member, or those that name any other organisation.
type organisationPage struct {
	*results
	ID      string
	Name    words.Phrase
	Facts   []words.Link   // its kind and its region, and other pages about it
	Voices  []words.Phrase // say that the records are the word of others
	Changes []*describe.Change
	// AllChanges and ChangeFeed are addresses.
	AllChanges, ChangeFeed string

	// These are set if an observer copies the organisation's rows from a register.
	observedPage
	Observed bool
	Systems  int
	Gone     []*describe.Change
}

// organisation answers at an organisation's id, and at every name and former id that it has.
func (v *visit) organisation(ctx context.Context) (*page, error) {
	o, err := v.LookUp(ctx, v.args[0])
	if err != nil {
		return nil, err
	}
	if o.Name == "" {
		return nil, v.unknownOrganisation(v.args[0])
	}
	by, changed := "party", index.ChangeQuery{Party: o.ID}
	if o.Member {
		by, changed = "organisation", index.ChangeQuery{Organisations: []string{o.ID}}
	}
	data := &organisationPage{
		ID: o.ID, Name: words.Shorten(describe.OrganisationName(v.Reader, o), maxValueChars),
		AllChanges: v.Link("/changes", by, o.ID), ChangeFeed: v.Link("/changes.atom", by, o.ID),
	}
	all := filter{by: {o.ID}}
	if data.results, err = v.search(ctx, all, "city", "kind", "status", "assessed", "identifiable", "type", "watch", "mentions"); err != nil {
		return nil, err
	}
	if data.Changes, _, err = describe.NewestChanges(ctx, v.Reader, changed, 5); err != nil {
		return nil, err
	}
	p := &page{Template: "organisation", Crumbs: []words.Link{{Text: v.Say("pages.organisations"), Href: v.Link("/organisations")}}, List: data.list, Data: data}
	counts, err := v.View.Facets(ctx, index.Query{Filter: all}, "city", "provenance")
	if err != nil {
		return nil, err
	}
	if o.Member {
		p.Title = v.Say("pages.pair", "name", data.Name, "value", v.Say("pages.records.title", "n", index.SumOf(counts["city"])))
	} else if err := v.addObserved(ctx, p, data); err != nil {
		return nil, err
	}
	if !o.Member && !data.Observed {
		if len(counts["city"]) == 0 {
			return nil, v.unknownOrganisation(v.args[0])
		}
		if err := addNamed(ctx, v.Reader, p, data, counts["city"]); err != nil {
			return nil, err
		}
	}
	copies := index.CountOf(counts["provenance"], string(declaration.ImportedByOthers))
	if !o.Member && copies < index.SumOf(counts["provenance"]) {
		data.Voices = append(data.Voices, v.Say("pages.organisation.caveat"))
	}
	if copies > 0 && !data.Observed {
		data.Voices = append(data.Voices, v.Say("organisations.lede.copied"))
	}
	data.Facts = v.organisationFacts(o, data.Systems > 0)
	if !o.Member {
		return p, nil
	}
	naming, err := v.View.Facets(ctx, index.Query{Filter: filter{"party": {o.ID}}}, "kind")
	if len(naming["kind"]) > 0 { // The operator has given the member a name that records use.
		data.Facts = append(data.Facts, words.Link{Text: v.Say("organisations.named_in"), Href: v.Link("/records", "party", o.ID)})
	}
	return p, err
}

// addNamed gives the heading of an organisation that others name, in the logs that cities counts.
func addNamed(ctx context.Context, rd *describe.Reader, p *page, data *organisationPage, cities []index.Count) error {
	var names []words.Phrase
	for _, c := range cities {
		names = append(names, rd.CityName(c.Value))
	}
	parties, err := rd.View.Parties(ctx, data.ID)
	var roles []string
	for _, party := range parties {
		roles = append(roles, party.Role)
	}
	p.Title = rd.Say("pages.organisation.title", "name", data.Name, "n", index.SumOf(cities))
	p.Lede = rd.Say("pages.organisation.lede", "cities", words.Some(rd.Language, names, 5), "roles", roleNames(rd.Language, roles))
	return err
}

// organisationFacts links to the others of an organisation's kind and region, and to its other pages.
func (v *visit) organisationFacts(o index.Organisation, hasCopies bool) (out []words.Link) {
	for _, group := range [][2]string{{"organisation_kind", o.Kind}, {"region", o.Region}} {
		if name, value := group[0], group[1]; value != "" {
			text := v.Say("pages.pair", "name", describe.FacetName(v.Language, name), "value", describe.FacetValue(v.Reader, name, value))
			out = append(out, words.Link{Text: text, Href: v.Link("/organisations", name, value)})
		}
	}
	if _, ok := v.Members[o.ID]; ok {
		out = append(out, words.Link{Text: v.Say("organisations.as_member"), Href: v.Link("/cities/" + o.ID)})
	}
	if l := v.Undeclared(o.ID); l != nil {
		out = append(out, *l)
	}
	if hasCopies {
		out = append(out, words.Link{Text: v.Say("organisations.compare"), Href: v.Link("/compare", "organisation", o.ID)})
	}
	if hasCopies || o.Member {
		out = append(out,
			words.Link{Text: v.Say("news.menu"), Href: v.Link("/new", "organisation", o.ID)},
			words.Link{Text: v.Say("pages.menu.who-uses-what"), Href: v.Link("/who-uses-what", "organisation", o.ID)})
	}
	return out
}
