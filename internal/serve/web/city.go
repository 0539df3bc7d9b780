package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Numbers of records that a city's page lists.
const (
	citySystems   = 10
	cityIncidents = 3
)

type cityPage struct {
	Member   member
	Watch    *matrixRow
	Cities   int
	Rows     []*summary
	Systems  int
	Uses     int // its own data uses; Rows has the first of them if it has no system
	Kinds    []choice
	Months   []month
	Changes  []*change
	Map      *drawing
	Contacts []field
	Log      words.Phrase
	Host     words.Phrase // nil unless another member runs its node

	Owed         *owed
	Score        *scoreRow
	Trend        *trend
	Services     int
	LifeEvents   []choice
	Expiries     []expiries
	Incidents    []*summary // the newest
	AllIncidents int
	Health       *health
}

func (v *visit) city(ctx context.Context) (*page, error) {
	if err := v.loadTotals(ctx); err != nil {
		return nil, err
	}
	id := v.args[0]
	if err := v.checkCities(id); err != nil {
		return nil, err
	}
	data := cityPage{Member: v.member(id), Host: v.hostOf(id)}
	data.Log, data.Contacts = v.logState(data.Member), v.contacts(data.Member)
	m, err := v.matrix(ctx)
	if err != nil {
		return nil, err
	}
	data.Watch, data.Cities = m.row(id), len(m.Rows)
	identifying, err := v.citySystems(ctx, &data)
	if err != nil {
		return nil, err
	}
	all := index.Query{Filter: filter{"city": {id}}}
	counts, err := v.view.Facets(ctx, all, "kind")
	if err != nil {
		return nil, err
	}
	data.Kinds = v.countLinks(counts, "kind", "/records", "city", id)
	if data.Months, err = v.months(ctx, index.ChangeQuery{City: id}); err != nil {
		return nil, err
	}
	if data.Changes, _, err = v.changeLines(ctx, index.ChangeQuery{City: id}, 4); err != nil {
		return nil, err
	}
	if err := v.cityFacts(ctx, &data); err != nil {
		return nil, err
	}
	sites, err := v.view.Sites(ctx, all)
	if err != nil {
		return nil, err
	}
	if data.Map, err = v.drawAll(ctx, sites, "city", id); err != nil {
		return nil, err
	}

	name := data.Member.Link.Text
	p := &page{Template: "city", Title: name, Crumbs: []link{{v.Say("pages.menu.cities"), v.Link("/cities")}}, Data: data}
	if data.Watch == nil || data.Member.Unread() {
		return p, nil
	}
	p.Title, p.Lede = v.Say("pages.city.title", "city", name, "n", data.Systems), v.Say("pages.city.candid")
	if data.Systems == 0 && data.Uses > 0 {
		p.Title = v.Say("quoted.city.title", "city", name, "n", data.Uses)
	}
	if identifying > 0 {
		p.Title = join(" ", p.Title, v.Say("pages.records.identify", "n", identifying))
	}
	if len(data.Watch.Silent) > 0 {
		p.Lede = v.Say("pages.city.silent", "technologies", v.List(data.Watch.Silent...))
	}
	if data.Score != nil && data.Score.NewUntil != "" { // Its silence does not count yet.
		if p.Lede = v.Say("trend.new.text"); data.Systems+data.Uses == 0 {
			p.Title = name
		}
	}
	return p, nil
}

// cityFacts adds a city's duties and score, its services and incidents, what expires, and the health of its log.
func (v *visit) cityFacts(ctx context.Context, data *cityPage) error {
	id := data.Member.ID
	counts, err := v.view.Facets(ctx, index.Query{Filter: filter{"city": {id}, "kind": {"service"}}}, "kind", "life_event")
	if err != nil {
		return err
	}
	data.Services, data.LifeEvents = countOf(counts["kind"], "service"), v.countLinks(counts, "life_event", "/services", "city", id)
	if data.Expiries, err = v.cityExpiries(ctx, id); err != nil {
		return err
	}
	incidents := index.Query{Filter: filter{"city": {id}, "notice": {"INCIDENT"}}, Order: index.Newest, Limit: cityIncidents}
	if data.Incidents, data.AllIncidents, err = v.summaries(ctx, incidents); err != nil {
		return err
	}
	if data.Owed, err = v.owed(ctx, id); err != nil {
		return err
	}
	if data.Owed != nil && data.Watch != nil && v.Scored() {
		data.Score, data.Trend = new(v.scoreRow(v.report.Account(id), -1)), v.trendOf(id)
	}
	anchor, err := v.view.LastAnchor(ctx, id)
	data.Health = v.health(data.Member, anchor)
	return err
}

// citySystems lists a city's own systems, those that can identify people first, and returns how many can.
// It lists the data uses of a city that has no system.
func (v *visit) citySystems(ctx context.Context, data *cityPage) (identifying int, err error) {
	for _, answer := range []string{yes, notSaid, no} {
		q := index.Query{Filter: ownSystems(data.Member.ID), Limit: max(1, citySystems-len(data.Rows))}
		q.Filter["identifiable"] = []string{answer}
		rows, total, err := v.summaries(ctx, q)
		if err != nil {
			return 0, err
		}
		data.Rows, data.Systems = first(append(data.Rows, rows...), citySystems), data.Systems+total
		if answer == yes {
			identifying = total
		}
	}
	q := index.Query{Filter: ownSystems(data.Member.ID), Order: index.ByName, Limit: 1}
	q.Filter["kind"] = []string{"data_use"}
	if data.Systems > 0 {
		_, data.Uses, err = v.view.Records(ctx, q)
	} else {
		q.Limit = citySystems
		data.Rows, data.Uses, err = v.summaries(ctx, q)
	}
	if err != nil {
		return 0, err
	}
	return identifying, v.markChanges(ctx, data.Rows)
}

// ownSystems leaves out what a member has copied from the registers of others.
func ownSystems(city string) filter {
	return filter{"city": {city}, "kind": {"deployment"}, "provenance": {"CITY_OWN", "IMPORTED_BY_CITY"}}
}

func (v *visit) contacts(m member) []field {
	out := addValue(nil, v.Text("pages.city.own_name"), link{Text: m.OwnName})
	for _, c := range []string{m.Member.GetContact(), m.Member.GetTelephone(), m.Member.GetWebsite()} {
		out = addValue(out, v.Text("pages.contact"), link{words.Own(c, ""), contactAddress(c)})
	}
	for _, role := range m.Member.GetResponsibleRoles() {
		out = addValue(out, v.Enum(role.GetScope()), link{Text: v.Own(role.GetTitle())})
	}
	return out
}
