package web

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
)

// mapSystems is how many systems a map numbers.
const mapSystems = 6

type mapPage struct {
	Member  member
	Map     *drawing
	View    mapView
	File    string // the address of these places for GIS programs
	Outside int    // places beyond the chosen box
	Partial bool   // the city has more places than the index returns
	Lacking bool   // a list of places can't be read here
	// Unplaced says that systems that fit the search list places, although none has a position.
	Unplaced bool
	Systems  []mapSystem
	Rows     []place
	Cities   []choice // the others that have places
	Around   string   // the address of all devices around the places that a search found, unless they are shown

	// Unlocated leads to the places that the search names and that have no position, by system.
	Unlocated []choice
	// Former leads to the earlier revisions that listed a place that the search names.
	Former []link
}

type mapSystem struct {
	*summary
	Number      int
	Places      int  // on this map
	CanIdentify bool // it is running, and can identify people
}

// place is a row of the map's table.
type place struct {
	placeRow
	Link         link
	Identifiable string // empty if the system is not running; Answer then gives its status
	Answer       words.Phrase
}

func (v *visit) siteMap(ctx context.Context) (*page, error) {
	view, hasBox := parseBox(v.Param("bbox"))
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
	sites := m.sites
	if hasBox {
		sites = sites.Within(view.onEarth())
	}
	if v.format == ".geojson" && v.query.Has("zoom") {
		return v.viewFeatures(ctx, sites, view, zoom)
	}
	if v.format == ".geojson" {
		return v.allFeatures(ctx, sites)
	}
	data := &mapPage{Member: v.member(m.city), Outside: m.sites.Len() - sites.Len(), Partial: m.isPartial}
	l, err := v.places(ctx, sites, data)
	if err != nil {
		return nil, err
	}
	if m.isPartial && !hasBox && !m.isNamed {
		l.Total = max(l.Total, countOf(m.cities, m.city))
	}
	p := &page{Template: "map", List: l, Data: data}
	v.entitleMap(p, m, sites)
	if v.format != "" {
		return p, nil
	}
	data.View, data.File = v.viewHere(m, view), v.sameQuery("/map.geojson", "page", "", "zoom", "")
	near := m.near
	if v.showsAll() {
		near = box{} // The drawing has the same places as the table.
	}
	if err := v.addDrawing(ctx, data, sites, cmp.Or(view, near)); err != nil {
		return nil, err
	}
	if isSearch := v.query.Has("q") || v.query.Has("record"); isSearch && sites.Len() > 0 && m.near == (box{}) && !v.showsAll() {
		data.Around = v.Link("/map", "city", m.city, "bbox", surroundings(sites).String())
	}
	return p, v.addMapNotes(ctx, data, m)
}

// entitleMap says how many of the sites there are, and how many of them a search names.
func (v *visit) entitleMap(p *page, m *mapSites, sites index.SiteSet) {
	var all, named siteTally
	for l, n := range sites.Lists() {
		if all.add(l, n); l.Found && m.isNamed {
			named.add(l, n)
		}
	}
	if !v.query.Has("bbox") { // Nobody knows whether they lie in a chosen box.
		for _, s := range m.unlocated {
			all.add(s.SiteList, 1)
			named.add(s.SiteList, 1)
		}
	}
	city := v.member(m.city).Link.Text
	title := v.Say("pages.map.title", "n", p.List.Total, "city", city)
	street := join(v.Text("format.comma"), v.Quote(words.Own(v.Param("q"), "")), city)
	switch {
	case m.near != box{} && !v.showsAll():
		title = v.Say("pages.map.near", "n", all.places, "text", street)
	case m.isNamed && all.places > 0 && !v.showsAll():
		title = v.Say("pages.map.at", "n", all.places, "text", street)
	case sites.Len() > 0 && (v.query.Has("bbox") || !v.showsAll() && (v.query.Has("q") || v.query.Has("record"))):
		title = v.Say("pages.map.selection", "finding", title)
	}
	p.Title = v.withIdentifying(title, all)
	if 0 < named.places && named.places < all.places { // Readers would take the cameras of the next street for this one's.
		p.Title, p.Lede = v.withIdentifying(v.Say("pages.map.at", "n", named.places, "text", street), named), p.Title
	}
}

// addDrawing draws the sites, and numbers their main systems.
func (v *visit) addDrawing(ctx context.Context, data *mapPage, sites index.SiteSet, view box) (err error) {
	if data.Map, err = v.draw(ctx, sites, view); data.Map == nil {
		return err
	}
	data.Map.View = data.View
	v.addZoom(data.Map, sites, data.Member.ID)
	if data.Systems, err = v.numberSystems(ctx, data.Map, sites); err != nil {
		return err
	}
	return v.addLabels(ctx, data.Map, sites)
}

// addMapNotes tells of the places that the map does not have.
func (v *visit) addMapNotes(ctx context.Context, data *mapPage, m *mapSites) (err error) {
	for _, other := range v.allMembers() {
		if n := countOf(m.cities, other.ID); n > 0 && other.ID != m.city {
			to := v.Here("city", other.ID, "bbox", "", "zoom", "", "page", "", "record", "", "revision", "")
			data.Cities = append(data.Cities, choice{link: link{other.Link.Text, to}, Count: v.Number(n)})
		}
	}
	if countOf(m.cities, m.city) == 0 {
		if data.Unplaced, err = v.view.HasSites(ctx, m.query); err != nil {
			return err
		}
	}
	if data.Lacking, err = v.view.LacksSites(ctx, index.Query{Filter: m.query.Filter}); err != nil || m.query.Text == "" {
		return err
	}
	if data.Former, err = v.formerPlaces(ctx); err != nil {
		return err
	}
	data.Unlocated, err = v.unlocatedLinks(ctx, m.unlocated)
	return err
}

// unlocatedLinks returns a link for each system of the sites, to its places that the search names.
func (v *visit) unlocatedLinks(ctx context.Context, sites []index.Site) ([]choice, error) {
	counts := map[string]int{}
	for _, s := range sites {
		counts[s.Key]++
	}
	var out []choice
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		r, err := v.view.Record(ctx, key)
		if err != nil {
			return nil, err
		}
		to := link{v.recordName(r), v.Link("/records/"+key+"/places", "q", v.Param("q"))}
		out = append(out, choice{link: to, Count: v.Number(counts[key])})
	}
	return out, nil
}

// siteTally counts places, those that can identify people, and those at which nothing is running.
type siteTally struct{ places, identifying, idle int }

func (t *siteTally) add(l *index.SiteList, n int) {
	t.places += n
	switch identifies(l) {
	case yes:
		t.identifying += n
	case notRunning:
		t.idle += n
	}
}

// withIdentifying adds to a sentence about sites how many of them can identify people, and at how
// many nothing is running.
func (v *visit) withIdentifying(sentence words.Phrase, t siteTally) words.Phrase {
	if t.identifying > 0 {
		sentence = join(" ", sentence, v.Say("pages.records.identify", "n", t.identifying))
	}
	if t.idle > 0 {
		sentence = join(" ", sentence, v.Say("gaps.map.not_running", "count", t.idle))
	}
	return sentence
}

// formerPlaces returns a link to each record that once listed the place that the search names.
func (v *visit) formerPlaces(ctx context.Context) (out []link, err error) {
	found, err := v.view.FormerPlaces(ctx, v.Param("city"), v.Param("q"))
	if err != nil {
		return nil, err
	}
	for _, p := range found {
		r, err := v.view.Revision(ctx, p.Key, p.Revision)
		if err != nil {
			return nil, err
		}
		text := v.Say("gaps.map.former.until", "record", v.Quote(v.recordName(r)), "name", v.owner(r), "date", v.Date(p.Until))
		out = append(out, link{text, v.Link("/records/"+p.Key+"/places", "revision", strconv.Itoa(p.Revision), "q", v.Param("q"))})
	}
	return out, nil
}

// pageOfSites is like paginateSlice. It takes a whole part at once, because finding the start of
// one costs as much as the rest.
func (v *visit) pageOfSites(sites index.SiteSet) ([]index.Site, *list, error) {
	return paginate(v, func(cursor *paging.Cursor, offset, _ int) ([]index.Site, int, error) {
		size := cmp.Or(formats[v.format].rows, pageRows)
		return paging.Take(cursor, sites.Slice(0, offset+size), offset, size, index.Site.RowKey), sites.Len(), nil
	})
}

// places fills the table that says the same as the map.
func (v *visit) places(ctx context.Context, sites index.SiteSet, data *mapPage) (*list, error) {
	shown, l, err := v.pageOfSites(sites)
	if err != nil {
		return nil, err
	}
	described, err := v.view.Describe(ctx, shown)
	if err != nil {
		return nil, err
	}
	l.columns = []string{"record", "name", "place", "latitude", "longitude", "precision", "mobile", "identifiable"}
	l.later = []string{"units", "site_id", "direction", "status"}
	var r *index.Record
	var to link
	for i, s := range shown {
		if i == 0 || s.Key != shown[i-1].Key {
			if r, err = v.view.Heading(ctx, s.Key, -1); err != nil {
				return nil, err
			}
			to = v.recordLink(r)
		}
		p := described[i]
		row := place{v.placeRow(p), to, s.Identifiable, v.facetValue("identifiable", s.Identifiable)}
		if identifies(s.SiteList) == notRunning {
			row.Identifiable, row.Answer = "", v.facetValue("status", s.Status)
		}
		data.Rows = append(data.Rows, row)
		l.items = append(l.items, item{
			id: fmt.Sprintln(s.Key, p.Label, row.Position), link: row.Link, updated: r.KnownAt,
			summary: join(" · ", words.Own(p.Label, ""), words.Plain(row.Position)),
			cells: []any{s.Key, row.Link.Text.String(), p.Label, said(p.Latitude), said(p.Longitude), p.Precision, p.Mobile, identifies(s.SiteList),
				said(p.Units), p.ID, said(p.Direction), s.Status},
		})
	}
	return l, nil
}

// addZoom makes a link of each square of the map that has a dot.
func (v *visit) addZoom(d *drawing, sites index.SiteSet, city string) {
	if d.metres() < 2*narrowestMap {
		return
	}
	var counts [mapWidth / mapSquare][mapHeight / mapSquare]int
	inOneSquare := func(b index.Box) bool {
		left, top := d.project(point{b.North, b.West})
		right, bottom := d.project(point{b.South, b.East})
		return left/mapSquare == right/mapSquare && top/mapSquare == bottom/mapSquare
	}
	sites.Groups(inOneSquare, func(g index.Group) {
		if x, y := d.project(positionOf(g.Site)); 0 <= x && x < mapWidth && 0 <= y && y < mapHeight {
			counts[x/mapSquare][y/mapSquare] += g.Count
		}
	})
	for y := 0; y < mapHeight; y += mapSquare {
		for x := 0; x < mapWidth; x += mapSquare {
			if n := counts[x/mapSquare][y/mapSquare]; n > 0 {
				to := v.Here("city", city, "bbox", d.zoomed(x+mapSquare/2, y+mapSquare/2, 4).String(), "zoom", "", "page", "")
				d.Zoom = append(d.Zoom, spot{link{v.Say("pages.map.zoom", "places", v.Say("pages.map.places", "n", n)), to}, x, y, false})
			}
		}
	}
}

// numberSystems numbers the largest systems on the map: first those at the named sites, and then those that can identify people.
func (v *visit) numberSystems(ctx context.Context, d *drawing, sites index.SiteSet) ([]mapSystem, error) {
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
		return slices.Index([]string{yes, notSaid, "NO", notRunning}, identifies(s.SiteList))
	}
	systems := slices.SortedFunc(maps.Values(byKey), func(a, b *system) int {
		return cmp.Or(b.named-a.named, rank(a)-rank(b), b.places-a.places, cmp.Compare(a.Key, b.Key))
	})
	var out []mapSystem
	for i, system := range first(systems, mapSystems) {
		r, err := v.view.Record(ctx, system.Key)
		if err != nil {
			return nil, err
		}
		s, err := v.summarise(ctx, r)
		if err != nil {
			return nil, err
		}
		out = append(out, mapSystem{s, i + 1, system.places, identifies(system.SiteList) == yes})
	}
	for i := range slices.Backward(out) { // A small system has fewer places for its pin, so it chooses first.
		d.addPin(i+1, sites.Keep(func(l *index.SiteList) bool { return l.Key == systems[i].Key }))
	}
	return out, nil
}
