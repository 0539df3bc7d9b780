package web

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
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
	Cities   []listing.Choice // the others that have places
	Around   string           // the address of all devices around the places that a search found, unless they are shown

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

func (v *visit) siteMap(ctx context.Context) (*page, error) {
	view, hasBox := geo.ParseBox(v.Param("bbox"))
	if v.query.Has("bbox") && !hasBox {
		return nil, v.badValue("bbox", v.Param("bbox"))
	}
	zoom, err := v.zoom()
	if err != nil {
		return nil, err
	}
	m, err := v.mapSites(ctx, view)
	if err != nil {
		return nil, err
	}
	sites := m.Sites
	if hasBox {
		sites = sites.Within(view.OnEarth())
	}
	if v.format == ".geojson" && v.query.Has("zoom") {
		f, err := geo.ViewFeatures(sites, view, zoom, func(f *geo.Features, alone []index.Site) error { return v.addPlaces(ctx, f, alone) })
		return &page{Data: f}, err
	}
	if v.format == ".geojson" {
		return v.allFeatures(ctx, sites)
	}
	data := &mapPage{Member: v.Member(m.City), Outside: m.Sites.Len() - sites.Len(), Partial: m.IsPartial}
	l, err := v.places(ctx, sites, data)
	if err != nil {
		return nil, err
	}
	if m.IsPartial && !hasBox && !m.IsNamed {
		l.Total = max(l.Total, index.CountOf(m.Cities, m.City))
	}
	p := &page{Template: "map", List: l, Data: data}
	p.Title, p.Lede = m.Heading(v.Language, data.Member.Link.Text, sites, l.Total)
	if v.format != "" {
		return p, nil
	}
	data.View, data.File = v.viewHere(m, view), v.sameQuery("/map.geojson", "page", "", "zoom", "")
	near := m.Near
	if m.ShowsAll {
		near = geo.Box{} // The drawing has the same places as the table.
	}
	if err := v.addDrawing(ctx, data, sites, cmp.Or(view, near)); err != nil {
		return nil, err
	}
	if m.IsSearch() && sites.Len() > 0 && m.Near == (geo.Box{}) && !m.ShowsAll {
		data.Around = v.Link("/map", "city", m.City, "bbox", geo.Surroundings(sites).String())
	}
	return p, v.addMapNotes(ctx, data, m)
}

// addDrawing draws the sites, and numbers their main systems.
func (v *visit) addDrawing(ctx context.Context, data *mapPage, sites index.SiteSet, view geo.Box) (err error) {
	if data.Map, err = geo.Draw(ctx, v.Language, v.View, sites, view); data.Map == nil {
		return err
	}
	data.Map.View = data.View
	geo.AddZoom(v.Language, data.Map, sites, func(b geo.Box) string {
		return v.Here("city", data.Member.ID, "bbox", b.String(), "zoom", "", "page", "")
	})
	if data.Systems, err = numberSystems(ctx, v.Reader, data.Map, sites); err != nil {
		return err
	}
	return geo.AddLabels(ctx, v.View, data.Map, sites)
}

// addMapNotes tells of the places that the map does not have.
func (v *visit) addMapNotes(ctx context.Context, data *mapPage, m *geo.Selection) (err error) {
	for _, other := range describe.AllMembers(v.Reader) {
		if n := index.CountOf(m.Cities, other.ID); n > 0 && other.ID != m.City {
			to := v.Here("city", other.ID, "bbox", "", "zoom", "", "page", "", "record", "", "revision", "")
			data.Cities = append(data.Cities, listing.Choice{Link: words.Link{Text: other.Link.Text, Href: to}, Count: v.Number(n)})
		}
	}
	if index.CountOf(m.Cities, m.City) == 0 {
		if data.Unplaced, err = v.View.HasSites(ctx, m.Query); err != nil {
			return err
		}
	}
	if data.Lacking, err = v.View.LacksSites(ctx, index.Query{Filter: m.Query.Filter}); err != nil || m.Query.Text == "" {
		return err
	}
	if data.Former, err = formerPlaces(ctx, v.Reader, v.Param("city"), m.Query.Text); err != nil {
		return err
	}
	data.Unlocated, err = unlocatedLinks(ctx, v.Reader, m.Unlocated, m.Query.Text)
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

// pageOfSites is like paginateSlice. It takes a whole part at once, because finding the start of
// one costs as much as the rest.
func (v *visit) pageOfSites(sites index.SiteSet) ([]index.Site, *listing.List, error) {
	return paginate(v, func(cursor *paging.Cursor, offset, _ int) ([]index.Site, int, error) {
		size := cmp.Or(formats[v.format].rows, listing.PageRows)
		return paging.Take(cursor, sites.Slice(0, offset+size), offset, size, index.Site.RowKey), sites.Len(), nil
	})
}

// places fills the table that says the same as the map.
func (v *visit) places(ctx context.Context, sites index.SiteSet, data *mapPage) (*listing.List, error) {
	shown, l, err := v.pageOfSites(sites)
	if err != nil {
		return nil, err
	}
	described, err := v.View.Describe(ctx, shown)
	if err != nil {
		return nil, err
	}
	l.Columns = []string{"record", "name", "place", "latitude", "longitude", "precision", "mobile", "identifiable"}
	l.Later = []string{"units", "site_id", "direction", "status"}
	var r *index.Record
	var to words.Link
	for i, s := range shown {
		if i == 0 || s.Key != shown[i-1].Key {
			if r, err = v.View.Heading(ctx, s.Key, -1); err != nil {
				return nil, err
			}
			to = describe.RecordLink(v.Reader, r)
		}
		p := described[i]
		row := place{describe.PlaceRowOf(v.Language, p), to, s.Identifiable, describe.FacetValue(v.Reader, "identifiable", s.Identifiable)}
		if geo.Identifies(s.SiteList) == geo.NotRunning {
			row.Identifiable, row.Answer = "", describe.FacetValue(v.Reader, "status", s.Status)
		}
		data.Rows = append(data.Rows, row)
		l.Items = append(l.Items, listing.Item{
			ID: fmt.Sprintln(s.Key, p.Label, row.Position), Link: row.Link, Updated: r.KnownAt,
			Summary: words.Join(" · ", words.Own(p.Label, ""), words.Plain(row.Position)),
			Cells: []any{s.Key, row.Link.Text.String(), p.Label, listing.Optional(p.Latitude),
				listing.Optional(p.Longitude), p.Precision, p.Mobile, geo.Identifies(s.SiteList),
				listing.Optional(p.Units), p.ID, listing.Optional(p.Direction), s.Status},
		})
	}
	return l, nil
}

// numberSystems numbers the largest systems on the map: first those at the named sites, and then those that can identify people.
func numberSystems(ctx context.Context, rd *describe.Reader, d *geo.Drawing, sites index.SiteSet) ([]mapSystem, error) {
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
	rank := func(s *system) int {
		return slices.Index([]string{index.Yes, index.NotSaid, "NO", geo.NotRunning}, geo.Identifies(s.SiteList))
	}
	systems := slices.SortedFunc(maps.Values(byKey), func(a, b *system) int {
		return cmp.Or(b.named-a.named, rank(a)-rank(b), b.places-a.places, cmp.Compare(a.Key, b.Key))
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
		out = append(out, mapSystem{s, i + 1, system.places, geo.Identifies(system.SiteList) == index.Yes})
	}
	for i := range slices.Backward(out) { // A small system has fewer places for its pin, so it chooses first.
		d.AddPin(i+1, sites.Keep(func(l *index.SiteList) bool { return l.Key == systems[i].Key }))
	}
	return out, nil
}

// mapSites reads the parameters of /map. view is the box in them, or zero.
func (v *visit) mapSites(ctx context.Context, view geo.Box) (*geo.Selection, error) {
	if v.query.Has("around") && v.Param("around") != "all" {
		return nil, v.badValue("around", v.Param("around"), "all")
	}
	if len(v.query["record"]) > 1 {
		return nil, v.badRequest("search.error.several", "name", "record")
	}
	q, err := v.recordQuery(nil)
	if err != nil {
		return nil, err
	}
	m := &geo.Selection{Query: q, Record: v.Param("record"), View: view, ShowsAll: v.query.Has("around")}
	if v.query.Has("record") || v.query.Has("revision") {
		m.OfRecord = func(q index.Query) (index.SiteSet, error) { return v.recordSites(ctx, q) }
	}
	return m, m.Choose(ctx, v.View, v.Register.City)
}

// recordSites returns the sites of the record and revision in the address, if the record fits the query.
func (v *visit) recordSites(ctx context.Context, q index.Query) (none index.SiteSet, err error) {
	key := v.Param("record")
	if !describe.IsRecordKey(key) {
		return none, v.badValue("record", key)
	}
	revision, err := v.number("revision", -1)
	if err != nil {
		return none, err
	}
	r, err := v.View.Heading(ctx, key, revision)
	if errors.Is(err, index.ErrNotFound) {
		return none, v.notFound("pages.error.record", "record", words.Own(key, ""), "date", v.Date(v.Day))
	}
	if err != nil {
		return none, err
	}
	if q.Text != "" || len(q.Filter) > 1 || !slices.Contains(q.Filter["city"], r.City) {
		ids, err := v.View.IDs(ctx, q)
		if err != nil || !slices.Contains(ids, r.ID) {
			return none, err
		}
	}
	return v.View.SitesOf(ctx, r)
}

// viewHere returns the view of /map itself. After a search for a street it has all places of the
// city, so that the map does not look empty when the reader moves on to other streets.
func (v *visit) viewHere(m *geo.Selection, view geo.Box) geo.StreetView {
	params := []string{"city", m.City, "bbox", "", "zoom", "", "page", ""}
	if m.Near != (geo.Box{}) && !v.query.Has("record") {
		params = append(params, "around", "all")
	}
	here := geo.StreetView{GeoJSON: v.sameQuery("/map.geojson", params...), Page: v.Here(params...)}
	if view != (geo.Box{}) {
		here.Box = view.String()
	} else {
		here.Box = geo.FirstView(m.Found)
	}
	return here
}
