package web

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

type organisationsPage struct {
	Rows   []organisationRow
	Facets []facet
	Notes  []describe.Caveat
	// HasObserved says that the systems of some are copied from a register.
	HasObserved bool
	// These say which columns tell the organisations on the page apart.
	HasRegions, HasSystems, HasRecords, HasCities bool
}

type organisationRow struct {
	index.Organisation
	Link  words.Link
	About words.Phrase // its kind and its roles
}

// groupsOf returns an organisation's values for a filter of the list of organisations.
func groupsOf(o index.Organisation, name string) []string {
	switch name {
	case "organisation_kind":
		return []string{o.Kind}
	case "region":
		return []string{o.Region}
	}
	return o.Roles
}

var organisationFacets = []string{"organisation_kind", "region", "role"}

func (v *visit) organisations(ctx context.Context) (*page, error) {
	all, err := v.findOrganisations(ctx)
	if err != nil {
		return nil, err
	}
	shown, l, err := listing.Take(v.part(), all, func(o index.Organisation) paging.Key { return paging.KeyOf(o.ID) })
	if err != nil {
		return nil, err
	}
	l.Columns = []string{"name", "members", "records", "roles"}
	l.Later = []string{"organisation_id", "organisation_kind", "region", "systems", "is_member"}
	data := organisationsPage{Facets: v.organisationFacets(all)}
	data.HasObserved = slices.ContainsFunc(all, func(o index.Organisation) bool { return o.Systems > 0 && !o.Member })
	rolesDiffer := slices.ContainsFunc(all, func(o index.Organisation) bool {
		return (o.Member || o.Records > 0) && !slices.Equal(o.Roles, []string{"ACCOUNTABLE"})
	})
	for _, o := range shown {
		row := organisationRow{o, describe.OrganisationLink(v.Reader, o), describe.FacetValue(v.Reader, "organisation_kind", o.Kind)}
		if rolesDiffer {
			row.About = words.Join(" · ", row.About, roleNames(v.Language, o.Roles))
		}
		if !o.Member && o.Records == 0 {
			row.About = v.Say("search.former")
		}
		if o.Member {
			row.About = words.Join(" · ", membership(v.Reader, o.ID), row.About)
		}
		data.Rows = append(data.Rows, row)
		data.HasRegions = data.HasRegions || o.Region != ""
		data.HasSystems = data.HasSystems || o.Systems > 0
		data.HasRecords = data.HasRecords || o.Records > 0 && o.Records != o.Systems
		data.HasCities = data.HasCities || o.Cities > 0 && !v.Lone()
		name := describe.OrganisationName(v.Reader, o).String()
		l.Items = append(l.Items, listing.Item{
			ID: "organisation " + name, Rests: listing.Basis{Organisation: o.ID}, Link: row.Link, Summary: row.About,
			Cells: []any{name, o.Cities, o.Records, strings.Join(o.Roles, " "), o.ID, o.Kind, o.Region, o.Systems, o.Member},
		})
	}
	if v.query.Has("organisation_kind") {
		data.Notes = []describe.Caveat{{Text: v.Say("organisations.kinds")}}
	}
	p := &page{Template: "organisations", Title: v.Say("pages.organisations.title", "n", l.Total), List: l, Data: data}
	if v.query.Has("q") || len(v.Filters()) > 0 {
		p.Title = v.Say("organisations.found", "count", l.Total)
	}
	if !v.Observatory() && !v.query.Has("order") {
		p.Lede = v.Say("pages.organisations.lede")
	}
	if data.HasObserved {
		p.Lede = words.Join(" ", p.Lede, v.Say("organisations.lede.copied"))
	}
	if slices.ContainsFunc(all, func(o index.Organisation) bool { return o.Region != "" }) {
		l.Tally = listing.RowTally("organisations", all, func(o index.Organisation, _ string) string { return o.Region }, listing.ByRegion)
	}
	return p, nil
}

func membership(rd *describe.Reader, id string) words.Phrase {
	if rd.Members[id].Left {
		return rd.Say("pages.log.left")
	}
	return rd.Say("pages.cities.member")
}

// findOrganisations returns all that fit the search and the filters, in the order that is asked for.
func (v *visit) findOrganisations(ctx context.Context) (found []index.Organisation, err error) {
	if err := v.checkFilters(); err != nil {
		return nil, err
	}
	order := v.Param("order")
	if order != "" && order != "name" {
		return nil, v.badValue("order", order, "name")
	}
	all, err := v.View.Organisations(ctx)
	if err != nil {
		return nil, err
	}
	if v.query.Has("q") {
		if all, err = searchOrganisations(ctx, v.Reader, all, v.Param("q")); err != nil {
			return nil, err
		}
	}
	for _, o := range all {
		left := slices.ContainsFunc(organisationFacets, func(name string) bool {
			return v.query.Has(name) && !slices.ContainsFunc(groupsOf(o, name), func(value string) bool { return v.isChosen(name, value) })
		})
		if !left {
			found = append(found, o)
		}
	}
	if order == "name" {
		found = sortedByName(found, func(o index.Organisation) string { return describe.OrganisationName(v.Reader, o).String() })
	}
	return found, nil
}

// searchOrganisations returns those of the listed organisations that have or had a name which fits
// a text. After them come those that have left a register, whose pages tell what became of them.
func searchOrganisations(ctx context.Context, rd *describe.Reader, listed []index.Organisation, text string) (found []index.Organisation, err error) {
	meant, err := rd.LookUp(ctx, text)
	if err != nil {
		return nil, err
	}
	names, err := rd.View.Names(ctx)
	if err != nil {
		return nil, err
	}
	fits, isListed := nameSearch(text), map[string]bool{}
	for _, o := range listed {
		isListed[o.ID], isListed[o.AsParty] = true, true
		shown := describe.OrganisationName(rd, o).String()
		if o.ID == meant.ID || fits(shown) || slices.ContainsFunc(slices.Concat(names[o.ID], names[o.AsParty]), func(name string) bool { return name != shown && fits(name) }) {
			found = append(found, o)
		}
	}
	var former []string
	for id := range names {
		if !isListed[id] && (id == meant.ID || slices.ContainsFunc(names[id], fits)) {
			former = append(former, id)
		}
	}
	slices.Sort(former)
	for _, id := range former {
		last, _, err := rd.View.Changes(ctx, index.ChangeQuery{Organisations: []string{id}, Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(last) > 0 && describe.IsObserved(last[0].Record) {
			found = append(found, rd.OrganisationWith(id))
		}
	}
	return found, nil
}

// nameSearch returns a test for the names that have all the words which a reader typed.
func nameSearch(text string) func(name string) bool {
	var typed []spelling.Label
	for _, term := range spelling.Parse(text) {
		typed = append(typed, spelling.NewLabel(term.Text))
	}
	return func(name string) bool {
		label := spelling.NewLabel(name)
		return typed != nil && !slices.ContainsFunc(typed, func(word spelling.Label) bool {
			found, _ := label.Has(word)
			return !found
		})
	}
}

// sortedByName returns rows in the order in which people sort their names.
func sortedByName[T any](rows []T, name func(T) string) []T {
	keys, order := make([][]byte, len(rows)), make([]int, len(rows))
	for i, row := range rows {
		keys[i], order[i] = spelling.SortKey(name(row)), i
	}
	slices.SortStableFunc(order, func(a, b int) int { return bytes.Compare(keys[a], keys[b]) })
	sorted := make([]T, len(rows))
	for i, from := range order {
		sorted[i] = rows[from]
	}
	return sorted
}

// organisationFacets counts a list of organisations by kind, region and role, and offers its other order.
func (v *visit) organisationFacets(all []index.Organisation) []facet {
	counts := map[string][]index.Count{}
	for _, name := range organisationFacets {
		having := map[string]int{}
		for _, o := range all {
			for _, value := range groupsOf(o, name) {
				having[value]++
			}
		}
		delete(having, "")
		for _, value := range slices.Sorted(maps.Keys(having)) {
			counts[name] = append(counts[name], index.Count{Value: value, N: having[value]})
		}
	}
	facets := v.facetsAmong(len(all), counts, organisationFacets...)
	if len(all) < 2 {
		return facets
	}
	return append(facets, facet{Name: v.Say("pages.order"), Shown: []listing.Choice{
		{Link: words.Link{Text: v.Say("organisations.order.most"), Href: v.Here("order", "", "page", "")}, Chosen: !v.query.Has("order")},
		{Link: words.Link{Text: v.Say("pages.order.name"), Href: v.Here("order", "name", "page", "")}, Chosen: v.query.Has("order")},
	}})
}

func roleNames(l *words.Language, codes []string) words.Phrase {
	var names []words.Phrase
	for _, code := range codes {
		names = append(names, words.Plain(l.EnumName("PARTY_ROLE_"+code)))
	}
	return words.Some(l, names, 5)
}
