package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// Numbers of records that a city's page lists.
const (
	citySystems   = 10
	cityIncidents = 3
)

type cityPage struct {
	Departure words.Phrase // nil unless it has left

	Member   describe.Member
	Watch    *matrixRow
	Cities   int
	Rows     []*describe.Summary
	Systems  int
	Uses     int // its own data uses; Rows has the first of them if it has no system
	Kinds    []listing.Choice
	Months   []month
	Changes  []*describe.Change
	Map      *geo.Drawing
	Contacts []describe.Field
	Log      words.Phrase
	Host     words.Phrase // nil unless another member runs its node
	Served   words.Phrase

	Owed         *duties.Owed
	Score        *duties.ScoreRow
	Trend        *duties.Trend
	Services     int
	LifeEvents   []listing.Choice
	Expiries     []expiries
	Incidents    []*describe.Summary // the newest
	AllIncidents int
	Health       *health
}

func (v *visit) city(ctx context.Context) (*page, error) {
	if err := v.checkCities(v.args[0]); err != nil {
		return nil, err
	}
	return cityPageOf(ctx, v.Review, v.args[0])
}

// cityPageOf returns the page of the member with an id.
func cityPageOf(ctx context.Context, rv *duties.Review, id string) (*page, error) {
	if err := rv.LoadTotals(ctx); err != nil {
		return nil, err
	}
	data := cityPage{Member: rv.Member(id), Host: hostOf(rv.Reader, id), Served: describe.Served(rv.Reader, id), Departure: describe.Departure(rv.Reader, id)}
	data.Log, data.Contacts = describe.LogState(rv.Reader, data.Member), contacts(rv.Language, data.Member)
	m, err := matrixOf(ctx, rv.Reader, func(other string) bool { return other == id }, false)
	if err != nil {
		return nil, err
	}
	data.Watch = m.row(id)
	for _, c := range rv.Members {
		data.Cities += oneIf(c.ID == id || describe.Member{City: c}.Governs())
	}
	identifying, err := addCitySystems(ctx, rv.Reader, &data)
	if err != nil {
		return nil, err
	}
	all := index.Query{Filter: filter{"city": {id}}}
	counts, err := rv.View.Facets(ctx, all, "kind")
	if err != nil {
		return nil, err
	}
	data.Kinds = countLinks(rv.Reader, counts, "kind", "/records", "city", id)
	if data.Months, err = monthsOf(ctx, rv.Reader, index.ChangeQuery{City: id}); err != nil {
		return nil, err
	}
	if data.Changes, _, err = describe.NewestChanges(ctx, rv.Reader, index.ChangeQuery{City: id}, 4); err != nil {
		return nil, err
	}
	if err := cityFacts(ctx, rv, &data); err != nil {
		return nil, err
	}
	sites, err := rv.View.Sites(ctx, all)
	if err != nil {
		return nil, err
	}
	if data.Map, err = describe.DrawAll(ctx, rv.Reader, sites, "city", id); err != nil {
		return nil, err
	}

	name := data.Member.Link.Text
	p := &page{Template: "city", Title: name, Crumbs: []words.Link{{Text: rv.Say("pages.menu.cities"), Href: rv.Link("/cities")}}, Data: data}
	if data.Watch == nil || data.Member.Unread() {
		return p, nil
	}
	p.Title, p.Lede = rv.Say("pages.city.title", "city", name, "n", data.Systems), watchLede(rv.Language, data.Watch)
	if data.Systems == 0 && data.Uses > 0 {
		p.Title = rv.Say("quoted.city.title", "city", name, "n", data.Uses)
	}
	if identifying > 0 {
		p.Title = words.Join(" ", p.Title, rv.Say("pages.records.identify", "n", identifying))
	}
	if data.Score != nil && rv.Scored() && rv.Report.Account(id).IsNew() {
		if p.Lede = nil; !data.Member.Left {
			p.Lede = rv.Say("trend.new.text")
		}
		if data.Systems+data.Uses == 0 {
			p.Title = name
		}
	}
	return p, data.Watch.addQuotes(ctx, rv.Reader)
}

// watchLede says on which technologies a city gives no yes or no.
func watchLede(l *words.Language, row *matrixRow) (lede words.Phrase) {
	if row.InWords == nil && row.Silent == nil {
		return l.Say("pages.city.candid")
	}
	if row.InWords != nil {
		lede = l.Say("mentions.city", "technologies", l.List(row.InWords...))
	}
	if row.Silent != nil {
		lede = words.Join(" ", lede, l.Say("pages.city.silent", "technologies", l.List(row.Silent...)))
	}
	return lede
}

// cityFacts adds a city's duties and score, its services and incidents, what expires, and the health of its log.
func cityFacts(ctx context.Context, rv *duties.Review, data *cityPage) error {
	id := data.Member.ID
	counts, err := rv.View.Facets(ctx, index.Query{Filter: filter{"city": {id}, "kind": {"service"}}}, "kind", "life_event")
	if err != nil {
		return err
	}
	data.Services, data.LifeEvents = index.CountOf(counts["kind"], "service"), countLinks(rv.Reader, counts, "life_event", "/services", "city", id)
	if data.Expiries, err = cityExpiries(ctx, rv.Reader, id); err != nil {
		return err
	}
	incidents := index.Query{Filter: filter{"city": {id}, "notice": {"INCIDENT"}}, Order: index.Newest, Limit: cityIncidents}
	if data.Incidents, data.AllIncidents, err = describe.Summaries(ctx, rv.Reader, incidents); err != nil {
		return err
	}
	if data.Owed, err = duties.OwedBy(ctx, rv, id); err != nil {
		return err
	}
	if data.Owed != nil && data.Watch != nil && rv.Scored() {
		data.Score, data.Trend = new(duties.ScoreRowOf(rv, rv.Report.Account(id), -1)), duties.TrendOf(rv, id)
	}
	anchor, err := rv.View.LastAnchor(ctx, id)
	data.Health = healthOf(rv.Reader, data.Member, anchor)
	return err
}

// addCitySystems lists a city's own systems, those that can identify people first, and returns how many can.
// It lists the data uses of a city that has no system.
func addCitySystems(ctx context.Context, rd *describe.Reader, data *cityPage) (identifying int, err error) {
	for _, answer := range []string{index.Yes, index.NotSaid, index.No} {
		q := index.Query{Filter: ownSystems(data.Member.ID), Limit: max(1, citySystems-len(data.Rows))}
		q.Filter["identifiable"] = []string{answer}
		rows, total, err := describe.Summaries(ctx, rd, q)
		if err != nil {
			return 0, err
		}
		data.Rows, data.Systems = first(append(data.Rows, rows...), citySystems), data.Systems+total
		if answer == index.Yes {
			identifying = total
		}
	}
	q := index.Query{Filter: ownSystems(data.Member.ID), Order: index.ByName, Limit: 1}
	q.Filter["kind"] = []string{"data_use"}
	if data.Systems > 0 {
		_, data.Uses, err = rd.View.Records(ctx, q)
	} else {
		q.Limit = citySystems
		data.Rows, data.Uses, err = describe.Summaries(ctx, rd, q)
	}
	if err != nil {
		return 0, err
	}
	return identifying, describe.MarkChanges(ctx, rd, data.Rows, false)
}

// ownSystems leaves out what a member has copied from the registers of others.
func ownSystems(city string) filter {
	return filter{"city": {city}, "kind": {"deployment"}, "provenance": {"CITY_OWN", "IMPORTED_BY_CITY"}}
}

func contacts(l *words.Language, m describe.Member) []describe.Field {
	out := describe.AddValue(nil, l.Text("pages.city.own_name"), words.Link{Text: m.OwnName})
	for _, c := range []string{m.Member.GetContact(), m.Member.GetTelephone(), m.Member.GetWebsite()} {
		out = describe.AddValue(out, l.Text("pages.contact"), words.Link{Text: words.Own(c, ""), Href: describe.ContactAddress(c)})
	}
	for _, role := range m.Member.GetResponsibleRoles() {
		out = describe.AddValue(out, l.Enum(role.GetScope()), words.Link{Text: l.Own(role.GetTitle())})
	}
	return out
}
