package web

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// mapSystems is how many systems a map numbers.
const mapSystems = 6

type mapPage struct {
	Member  describe.Member
	Map     *geo.Drawing
	View    geo.StreetView
	File    string // the address of these places for GIS programs
	Outside int    // places beyond the chosen box
	Partial bool   // the city has more places than the index returns
	Lacking bool   // a list of places can't be read here
	// Unplaced says that systems that fit the search list places, although none has a position.
	Unplaced bool
	Systems  []mapSystem
	Rows     []place
	Cities   []words.Link // the others that have places
	Around   string       // the address of all devices around the places that a search found, unless they are shown

	// Choices are the members that have places, where the reader has yet to choose one of them.
	Choices    []words.Link
	MembersMap *geo.MembersMap

	// Unlocated leads to the places that the search names and that have no position, by system.
	Unlocated []listing.Choice
	// Former leads to the earlier revisions that listed a place that the search names.
	Former []words.Link
}

type mapSystem struct {
	*describe.Summary
	Number      int
	Places      int  // on this map
	CanIdentify bool // it is running, and can identify people
}

// place is a row of the map's table.
type place struct {
	describe.PlaceRow
	Link         words.Link
	Identifiable string // empty if the system is not running; Answer then gives its status
	Answer       words.Phrase
}

// membersMapPage returns the map of the members whose places fit a query, from which the reader
// chooses one. It returns nil if there is no choice, or if the site's own member is among them.
func membersMapPage(ctx context.Context, rd *describe.Reader, part listing.Part, q index.Query, own string) (*page, error) {
	counts, err := rd.View.SitesByCity(ctx, q)
	if err != nil || len(counts) < 2 || index.CountOf(counts, own) > 0 {
		return nil, err
	}

	link := func(id string) words.Link {
		return words.Link{Text: rd.ShortName(id), Href: part.Link("city", id, "page", "", "zoom", "")}
	}
	data := &mapPage{}
	var ids []string
	for _, m := range describe.SomeMembers(rd, func(id string) bool { return index.CountOf(counts, id) > 0 }) {
		ids = append(ids, m.ID)
		data.Choices = append(data.Choices, link(m.ID))
	}
	if data.MembersMap, err = describe.DrawMembers(ctx, rd, ids, link, nil); err != nil {
		return nil, err
	}

	data.View.Page = part.Link("page", "", "zoom", "")
	title := rd.Say("pages.map.members.title", "n", len(ids))
	if len(q.Filter) > 0 {
		title = rd.Say("pages.map.selection", "finding", title)
	}
	return &page{Template: "map", Title: title, Data: data}, nil
}

// mapPageOf returns the map of a selection, with a part of its table. geoJSON is like part.Link for
// the file of the same places.
func mapPageOf(ctx context.Context, rd *describe.Reader, part listing.Part, m *geo.Selection, geoJSON func(params ...string) string) (*page, error) {
	sites := m.InView()
	if m.City == "" && part.Format != "" {
		l, err := mapTable(ctx, rd, part, sites, &mapPage{})
		return &page{Title: rd.Say("downloads.map.title"), List: l}, err
	}
	everywhere := geo.Places(rd.View, m.Sites)
	places := m.Visible(everywhere)
	data := &mapPage{Member: rd.Member(m.City), Outside: everywhere.Len() - places.Len(), Partial: m.IsPartial}
	l, err := mapTable(ctx, rd, part, sites, data)
	if err != nil {
		return nil, err
	}
	if m.IsPartial && m.View == (geo.Box{}) && !m.IsNamed {
		l.Total = max(l.Total, index.CountOf(m.Cities, m.City))
	}
	p := &page{Template: "map", List: l, Data: data}
	p.Title, p.Lede = m.Heading(rd.Language, rd.View, data.Member.Link.Text, places, l.Total-sites.Len())
	if part.Format != "" {
		return p, nil
	}
	data.View, data.File = viewHere(m, part.Link, geoJSON), geoJSON("page", "", "zoom", "")
	near := m.Near
	if m.ShowsAll {
		near = geo.Box{} // The drawing has the same places as the table.
	}
	if err := addDrawing(ctx, rd, part, data, m, places, cmp.Or(m.View, near)); err != nil {
		return nil, err
	}
	if m.IsSearch() && sites.Len() > 0 && m.Near == (geo.Box{}) && !m.ShowsAll {
		data.Around = rd.Link("/map", "city", m.City, "bbox", geo.Surroundings(sites).String())
	}
	return p, addMapNotes(ctx, rd, part, data, m)
}

// addDrawing draws the sites, and numbers their main systems.
func addDrawing(ctx context.Context, rd *describe.Reader, part listing.Part, data *mapPage, m *geo.Selection, places index.SiteSet, view geo.Box) (err error) {
	sites := m.InView()
	if data.Map, err = geo.Draw(ctx, rd.Language, rd.View, sites, places, view); data.Map == nil {
		return err
	}
	data.Map.View = data.View
	geo.AddZoom(rd.Language, data.Map, places, func(b geo.Box) string {
		return part.Link("city", data.Member.ID, "bbox", b.String(), "zoom", "", "page", "")
	})
	if data.Systems, err = numberSystems(ctx, rd, data.Map, m, sites); err != nil {
		return err
	}
	return geo.AddLabels(ctx, rd.View, data.Map, sites)
}

// addMapNotes tells of the places that the map does not have.
func addMapNotes(ctx context.Context, rd *describe.Reader, part listing.Part, data *mapPage, m *geo.Selection) (err error) {
	for _, other := range describe.AllMembers(rd) {
		if index.CountOf(m.Cities, other.ID) > 0 && other.ID != m.City {
			to := part.Link("city", other.ID, "bbox", "", "zoom", "", "page", "", "record", "", "revision", "")
			data.Cities = append(data.Cities, words.Link{Text: other.Link.Text, Href: to})
		}
	}
	if index.CountOf(m.Cities, m.City) == 0 {
		if data.Unplaced, err = rd.View.HasSites(ctx, m.Query); err != nil {
			return err
		}
	}
	if data.Lacking, err = rd.View.LacksSites(ctx, index.Query{Filter: m.Query.Filter}); err != nil || m.Query.Text == "" {
		return err
	}
	if data.Former, err = formerPlaces(ctx, rd, m.AskedCity, m.Query.Text); err != nil {
		return err
	}
	data.Unlocated, err = unlocatedLinks(ctx, rd, m.Unlocated, m.Query.Text)
	return err
}

// unlocatedLinks returns a link for each system of the sites, to its places that the search names.
func unlocatedLinks(ctx context.Context, rd *describe.Reader, sites []index.Site, text string) ([]listing.Choice, error) {
	counts := map[string]int{}
	for _, s := range sites {
		counts[s.Key]++
	}
	var out []listing.Choice
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		r, err := rd.View.Record(ctx, key)
		if err != nil {
			return nil, err
		}
		to := words.Link{Text: describe.RecordName(rd.Language, r), Href: rd.Link("/records/"+key+"/places", "q", text)}
		out = append(out, listing.Choice{Link: to, Count: rd.Number(counts[key])})
	}
	return out, nil
}

// formerPlaces returns a link to each record that once listed the place that the search names.
func formerPlaces(ctx context.Context, rd *describe.Reader, city, text string) (out []words.Link, err error) {
	found, err := rd.View.FormerPlaces(ctx, city, text)
	if err != nil {
		return nil, err
	}
	for _, p := range found {
		r, err := rd.View.Revision(ctx, p.Key, p.Revision)
		if err != nil {
			return nil, err
		}
		until := rd.Say("gaps.map.former.until", "record", rd.Quote(describe.RecordName(rd.Language, r)), "name", describe.Owner(rd, r), "date", rd.Date(p.Until))
		out = append(out, words.Link{Text: until, Href: rd.Link("/records/"+p.Key+"/places", "revision", strconv.Itoa(p.Revision), "q", text)})
	}
	return out, nil
}

// mapTable returns the list that says the same as the map. For a page it also fills the table.
func mapTable(ctx context.Context, rd *describe.Reader, part listing.Part, sites index.SiteSet, data *mapPage) (_ *listing.List, err error) {
	tell := func(some []index.Site) ([]listing.Item, error) {
		rows, items, err := mapRows(ctx, rd, some)
		data.Rows = rows // A page takes one call.
		return items, err
	}
	fetch := listing.Told(sitesIn(part, sites), tell)
	if part.Format == ".atom" {
		if fetch, err = newestSites(ctx, rd.View, sites.Slice(0, sites.Len()), tell); err != nil {
			return nil, err
		}
	}
	items, l, err := listing.Rows(part, fetch)
	if err != nil {
		return nil, err
	}
	l.Columns = []string{"record", "name", "place", "latitude", "longitude", "precision", "mobile", "identifiable"}
	l.Later, l.Items = []string{"units", "site_id", "direction", "status"}, items
	return l, nil
}

// mapRows returns sites as rows of the page's table, and as those of a file.
func mapRows(ctx context.Context, rd *describe.Reader, sites []index.Site) (rows []place, items []listing.Item, _ error) {
	described, err := rd.View.Describe(ctx, sites)
	if err != nil {
		return nil, nil, err
	}
	var to words.Link
	for i, s := range sites {
		if i == 0 || s.Key != sites[i-1].Key {
			r, err := rd.View.Heading(ctx, s.Key, -1)
			if err != nil {
				return nil, nil, err
			}
			to = describe.RecordLink(rd, r)
		}
		p := described[i]
		row := place{describe.PlaceRowOf(rd.Language, p), to, s.Identifiable, describe.FacetValue(rd, "identifiable", s.Identifiable)}
		if geo.Identifies(s.SiteList) == geo.NotRunning {
			row.Identifiable, row.Answer = "", describe.FacetValue(rd, "status", s.Status)
		}
		rows, items = append(rows, row), append(items, listing.Item{
			ID: fmt.Sprintln(s.Key, p.Label, row.Position), Link: row.Link,
			Summary: words.Join(" · ", words.Own(p.Label, ""), words.Plain(row.Position)),
			Cells: []any{s.Key, row.Link.Text.String(), p.Label, listing.Optional(p.Latitude),
				listing.Optional(p.Longitude), p.Precision, p.Mobile, geo.Identifies(s.SiteList),
				listing.Optional(p.Units), p.ID, listing.Optional(p.Direction), s.Status},
		})
	}
	return rows, items, nil
}

// numberSystems numbers the largest systems on the map: first those at the named sites, and then those that can identify people.
func numberSystems(ctx context.Context, rd *describe.Reader, d *geo.Drawing, m *geo.Selection, sites index.SiteSet) ([]mapSystem, error) {
	type system struct {
		*index.SiteList
		places, named int
	}
	byKey := map[string]*system{}
	for l, n := range sites.Lists() {
		s := cmp.Or(byKey[l.Key], &system{SiteList: l})
		byKey[l.Key] = s
		if s.places += n; l.Found {
			s.named = 1
		}
	}
	systems := slices.SortedFunc(maps.Values(byKey), func(a, b *system) int {
		return cmp.Or(b.named-a.named, geo.Rank(a.SiteList)-geo.Rank(b.SiteList), b.places-a.places, cmp.Compare(a.Key, b.Key))
	})
	var out []mapSystem
	for i, system := range first(systems, mapSystems) {
		r, err := rd.View.Record(ctx, system.Key)
		if err != nil {
			return nil, err
		}
		s, err := describe.Summarise(ctx, rd, r)
		if err != nil {
			return nil, err
		}
		own := m.Sites.Keep(func(l *index.SiteList) bool { return l.Key == system.Key })
		out = append(out, mapSystem{s, i + 1, m.Visible(geo.Places(rd.View, own)).Len(), geo.Identifies(system.SiteList) == index.Yes})
	}
	for i := range slices.Backward(out) { // A small system has fewer places for its pin, so it chooses first.
		d.AddPin(i+1, sites.Keep(func(l *index.SiteList) bool { return l.Key == systems[i].Key }))
	}
	return out, nil
}

// viewHere returns the view of /map itself. After a search for a street it has all places of the
// city, so that the map does not look empty when the reader moves on to other streets.
func viewHere(m *geo.Selection, link, geoJSON func(params ...string) string) geo.StreetView {
	params := []string{"city", m.City, "bbox", "", "zoom", "", "page", ""}
	if m.Near != (geo.Box{}) && m.Record == "" {
		params = append(params, "around", "all")
	}
	here := geo.StreetView{GeoJSON: geoJSON(params...), Page: link(params...)}
	if m.View != (geo.Box{}) {
		here.Box = m.View.String()
	} else {
		here.Box = geo.FirstView(m.Found)
	}
	return here
}
