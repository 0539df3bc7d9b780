package web

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// Numbers of rows that a city's page lists.
const (
	cityIncidents = 3
	cityChanges   = 4
	cityUpdates   = 2
)

// cityPage is a city's first tab. It shows no duty, so it never waits for the rules.
type cityPage struct {
	Member    describe.Member
	Departure words.Phrase // nil unless it has left
	Tabs      []listing.Choice
	*citySystems
	Imported words.Phrase // the source and the day of its imports; nil if it has none
	Watch    *cityWatch   // nil for a member that is not asked about technologies
	Contact  string       // the address at which it can be written to, or ""
	Contacts []describe.Field
	Kinds    []listing.Choice // its records that no other part of the page leads to

	OwnSite       words.Link
	Missing       *missingBox
	Consultations consultations

	Months       []month
	Updates      []*describe.Update
	Changes      []*describe.Change // outside its updates
	Map          *geo.Drawing
	Purposes     []cameraPurpose
	Services     int
	LifeEvents   []listing.Choice
	Expiries     []expiries
	Incidents    []*describe.Summary // the newest
	AllIncidents int

	Log    words.Phrase
	Host   words.Phrase // nil unless another member runs its node
	Served words.Phrase
	Health *health
}

// cityWatch is what one city says on the watched technologies.
type cityWatch struct {
	Cells   []matrixCell // those on which something was found
	Nothing words.Phrase // names the others; may be nil
	Quotes  bool
	// SaysLimit adds that ordinary cameras were not looked for, which a page that counts them must not.
	SaysLimit bool
}

func (v *visit) city(ctx context.Context) (*page, error) {
	if err := v.checkCities(v.args[0]); err != nil {
		return nil, err
	}
	return cityPageOf(ctx, v.Reader, v.contents, v.args[0], v.site.opts.Complain != nil)
}

// cityPageOf returns the page of the member with an id. takesComplaints is as for missingBoxOf.
func cityPageOf(ctx context.Context, rd *describe.Reader, has index.Contents, id string, takesComplaints bool) (p *page, err error) {
	data := &cityPage{Member: rd.Member(id), Served: describe.Served(rd, id), Departure: describe.Departure(rd, id)}
	data.Log, data.Contacts = describe.LogState(rd, data.Member), contacts(rd.Language, data.Member)
	data.Contact = describe.ContactAddress(data.Member.Member.GetContact())
	data.Host = hostOf(rd, id)
	if !rd.Observatory() {
		data.Tabs = cityTabs(rd, id, "")
	}
	data.OwnSite = ownSiteLink(rd, data.Member)
	if data.Missing, err = missingBoxOf(ctx, rd, data.Member, takesComplaints); err != nil {
		return nil, err
	}
	rd.View.Release() // The search for a contact may have read many records, of which none is kept.
	if data.Consultations, err = consultationsOf(ctx, rd, id); err != nil {
		return nil, err
	}
	if data.citySystems, err = citySystemsOf(ctx, rd, id); err != nil {
		return nil, err
	}
	if data.Imported, err = data.sayImports(ctx, rd, id); err != nil {
		return nil, err
	}
	if data.Watch, err = cityWatchOf(ctx, rd, id); err != nil {
		return nil, err
	}
	if data.Watch != nil {
		data.Watch.SaysLimit = data.stock.Count(index.Cameras, index.AllOwn).Records == 0
	}
	if data.Purposes, err = cameraPurposesOf(ctx, rd, id, data.Cameras()); err != nil {
		return nil, err
	}
	if err := addOtherRecords(ctx, rd, data); err != nil {
		return nil, err
	}
	if err := addChangesAndPlaces(ctx, rd, has, data); err != nil {
		return nil, err
	}
	var anchor []byte
	if !rd.Pilot() { // A pilot's page names no witnesses.
		if anchor, err = rd.View.LastAnchor(ctx, id); err != nil {
			return nil, err
		}
	}
	data.Health = healthOf(rd, data.Member, anchor)
	p = &page{Template: "city", Title: data.Member.Link.Text, Data: data}
	if data.Watch != nil && !data.Member.Unread() {
		p.Title, p.Lede = data.heading(rd.Language, data.Member)
	}
	return p, nil
}

// cameraPurpose is how many of a city's cameras have one purpose.
type cameraPurpose struct {
	Name           words.Phrase
	Count, Percent int
}

// cameraPurposesOf divides the total of a city's cameras. It returns nil unless its lists give several purposes.
func cameraPurposesOf(ctx context.Context, rd *describe.Reader, id string, total int) (purposes []cameraPurpose, _ error) {
	counts, err := rd.View.CameraPurposes(ctx, id)
	if err != nil || len(counts) < 2 {
		return nil, err
	}
	rest := total - index.SumOf(counts)
	add := func(name words.Phrase, n int) {
		purposes = append(purposes, cameraPurpose{name, n, chart.Percent(float64(n), float64(max(counts[0].N, rest)))})
	}

	for _, c := range counts {
		add(rd.Purposes(words.Shorten(words.Own(c.Value, ""), words.NameChars)), c.N)
	}
	if rest > 0 {
		add(rd.Say("overview.purposes.rest"), rest)
	}
	return purposes, nil
}

// cityWatchOf returns nil for a member that is no government and has given no answer.
func cityWatchOf(ctx context.Context, rd *describe.Reader, id string) (*cityWatch, error) {
	m, err := matrixOf(ctx, rd, func(other string) bool { return other == id }, false)
	if err != nil || m.row(id) == nil {
		return nil, err
	}
	row := m.row(id)
	if err := row.addQuotes(ctx, rd); err != nil {
		return nil, err
	}
	w := &cityWatch{Quotes: slices.ContainsFunc(row.Cells, func(c matrixCell) bool { return c.Quote != nil })}
	var nothing, unknown []words.Phrase
	for _, c := range row.Cells {
		switch {
		case c.Href != "" || c.Quote != nil:
			w.Cells = append(w.Cells, c)
		case c.Answer == "unknown":
			unknown = append(unknown, c.Technology.Name)
		default:
			nothing = append(nothing, c.Technology.Name)
		}
	}
	if nothing != nil {
		w.Nothing = rd.Say("site.watch.nothing", "technologies", rd.List(nothing...))
	}
	if unknown != nil {
		w.Nothing = rd.Say("pages.watch.unknown.sentence", "city", row.Link.Text, "technology", rd.List(unknown...))
	}
	return w, nil
}

// addOtherRecords adds a city's services and incidents, what expires, and the counts of its other records.
func addOtherRecords(ctx context.Context, rd *describe.Reader, data *cityPage) error {
	id := data.Member.ID
	counts, err := rd.View.Facets(ctx, index.Query{Filter: filter{"city": {id}}}, "kind", "life_event", "notice")
	if err != nil {
		return err
	}
	kinds := counts["kind"]
	data.Services, data.LifeEvents = index.CountOf(kinds, "service"), countLinks(rd, counts, "life_event", "/services", "city", id)
	if index.CountOf(kinds, "commitment")+index.CountOf(kinds, "data_use") > 0 {
		if data.Expiries, err = cityExpiries(ctx, rd, id); err != nil {
			return err
		}
	}
	if index.CountOf(counts["notice"], "INCIDENT") > 0 {
		incidents := index.Query{Filter: filter{"city": {id}, "notice": {"INCIDENT"}}, Order: index.Newest, Limit: cityIncidents}
		if data.Incidents, data.AllIncidents, err = describe.Summaries(ctx, rd, incidents); err != nil {
			return err
		}
	}
	counts["kind"] = slices.DeleteFunc(kinds, func(c index.Count) bool {
		return c.Value == "member" || c.Value == "data_use" || c.Value == "service" || c.Value == "deployment" && c.N == data.Systems
	})
	data.Kinds = countLinks(rd, counts, "kind", "/records", "city", id)
	return nil
}

func addChangesAndPlaces(ctx context.Context, rd *describe.Reader, has index.Contents, data *cityPage) (err error) {
	id := data.Member.ID
	if data.Updates, _, err = describe.NewestUpdates(ctx, rd, id, cityUpdates); err != nil {
		return err
	}
	if has.Changes {
		if data.Months, err = monthsOf(ctx, rd, index.ChangeQuery{City: id}); err != nil {
			return err
		}
		if data.Changes, _, err = describe.NewestChanges(ctx, rd, index.ChangeQuery{City: id, InUpdates: new(false)}, cityChanges); err != nil {
			return err
		}
	}
	if !has.Places {
		return nil
	}
	sites, err := rd.View.Sites(ctx, index.Query{Filter: filter{"city": {id}}})
	if err != nil {
		return err
	}
	data.Map, err = describe.DrawAll(ctx, rd, sites, "city", id)
	return err
}

// ownSystems leaves out what a member has copied from the registers of others.
func ownSystems(city string) filter {
	own := describe.OwnSystems()
	own["city"] = []string{city}
	return own
}

func contacts(l *words.Language, m describe.Member) []describe.Field {
	var out []describe.Field
	for _, c := range []string{m.Member.GetContact(), m.Member.GetTelephone(), m.Member.GetWebsite()} {
		out = describe.AddValue(out, l.Text("pages.contact"), words.Link{Text: words.Own(c, ""), Href: describe.ContactAddress(c)})
	}
	for _, role := range m.Member.GetResponsibleRoles() {
		out = describe.AddValue(out, l.Enum(role.GetScope()), words.Link{Text: l.Own(role.GetTitle())})
	}
	return out
}
