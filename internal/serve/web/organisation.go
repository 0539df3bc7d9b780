package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

type organisationPage struct {
	*results
	Changes    []*change
	AllChanges string
}

func (v *visit) organisation(ctx context.Context) (*page, error) {
	if p, err := v.observedOrganisation(ctx, v.args[0]); p != nil || err != nil {
		return p, err
	}
	name := shorten(words.Own(v.args[0], ""), maxValueChars)
	named := filter{"party": {v.args[0]}}
	counts, err := v.view.Facets(ctx, index.Query{Filter: named}, "city")
	if err != nil {
		return nil, err
	}
	if len(counts["city"]) == 0 {
		return nil, v.notFound("pages.error.organisation", "name", name)
	}
	var cities []words.Phrase
	total := 0
	for _, c := range counts["city"] {
		cities, total = append(cities, v.cityName(c.Value)), total+c.N
	}
	parties, err := v.view.Parties(ctx, v.args[0])
	if err != nil {
		return nil, err
	}
	var roles []string
	for _, p := range parties {
		roles = append(roles, p.Role)
	}
	data := organisationPage{AllChanges: v.Link("/changes", "party", v.args[0])}
	if data.results, err = v.search(ctx, named, "city", "kind", "identifiable", "type", "watch"); err != nil {
		return nil, err
	}
	if data.Changes, _, err = v.changeLines(ctx, index.ChangeQuery{Party: v.args[0]}, 5); err != nil {
		return nil, err
	}
	return &page{
		Template: "organisation",
		Title:    v.Say("pages.organisation.title", "name", name, "n", total),
		Lede:     v.Say("pages.organisation.lede", "cities", v.some(cities, 5), "roles", v.roles(roles)),
		Crumbs:   []link{{v.Say("pages.organisations"), v.Link("/organisations")}},
		List:     data.list, Data: data,
	}, nil
}
