package web

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// mapSystems is how many systems a map numbers.
const mapSystems = 6

// maxNamed is the most labels that can contain a text for it to count as the name of a place.
const maxNamed = 200

type mapPage struct {
	Member  member
	Map     *drawing
	Outside int  // places beyond the chosen box
	Partial bool // the city has more places than the index returns
	Systems []mapSystem
	Rows    []place
	Cities  []choice // the others that have places
	Around  string   // the address of all devices around the places that a search found, unless they are shown

	near box // around the place that the search names, if it does
}

type mapSystem struct {
	*summary
	Number int
	Places int // on this map
}

// place is a row of the map's table.
type place struct {
	index.Site
	Link     link
	Answer   words.Phrase
	Position string
}

func (v *visit) siteMap(ctx context.Context) (*page, error) {
	view, ok := parseBox(v.Param("bbox"))
	if v.query.Has("bbox") && !ok {
		return nil, v.badValue("bbox", v.Param("bbox"))
	}
	data := &mapPage{}
	sites, err := v.citySites(ctx, data)
	if err != nil {
		return nil, err
	}
	if all := len(sites); ok {
		sites = slices.DeleteFunc(sites, func(s index.Site) bool { return !view.overlaps(around(pointsOf(s))) })
		data.Outside = all - len(sites)
	}
	slices.SortStableFunc(sites, func(a, b index.Site) int { return cmp.Compare(b.Identifiable, a.Identifiable) }) // YES, NOT_SAID, NO
	// The places that the search names come before their neighbours.
	var named []index.Site
	if text := v.Param("q"); data.near != (box{}) {
		names := func(s index.Site) bool { return hasLabel(s, text) }
		named = slices.DeleteFunc(slices.Clone(sites), func(s index.Site) bool { return !names(s) })
		sites = slices.Concat(named, slices.DeleteFunc(sites, names))
	}
	l, err := v.places(ctx, sites, data)
	if err != nil {
		return nil, err
	}
	if data.Map = v.draw(sites, cmp.Or(view, data.near)); data.Map != nil {
		v.addZoom(data.Map, sites, data.Member.ID)
		if data.Systems, err = v.numberSystems(ctx, data.Map, sites, named); err != nil {
			return nil, err
		}
		data.Map.addLabels(sites)
	}
	title := v.Say("pages.map.title", "n", len(sites), "city", data.Member.Link.Text)
	street := join(v.Text("format.comma"), v.Quote(words.Own(v.Param("q"), "")), data.Member.Link.Text)
	if data.near != (box{}) {
		title = v.Say("pages.map.near", "n", len(sites), "text", street)
	} else if (ok || v.query.Has("q")) && len(sites) > 0 {
		title = v.Say("pages.map.selection", "finding", title)
	}
	if v.Param("q") != "" && data.near == (box{}) && len(sites) > 0 {
		var corners []point
		for _, s := range sites {
			corners = append(corners, nearby(s).corners()...)
		}
		data.Around = v.Link("/map", "city", data.Member.ID, "bbox", around(corners).String())
	}
	p := &page{Template: "map", Title: v.withIdentifying(title, sites), List: l, Data: data}
	if 0 < len(named) && len(named) < len(sites) { // Readers would take the cameras of the next street for this one's.
		p.Title, p.Lede = v.withIdentifying(v.Say("pages.map.at", "n", len(named), "text", street), named), p.Title
	}
	return p, nil
}

// withIdentifying adds to a sentence about sites how many of them can identify people.
func (v *visit) withIdentifying(sentence words.Phrase, sites []index.Site) words.Phrase {
	n := 0
	for _, s := range sites {
		if s.Identifiable == yes {
			n++
		}
	}
	if n == 0 {
		return sentence
	}
	return join(" ", sentence, v.Say("pages.records.identify", "n", n))
}

// citySites returns the sites in the city that the address names. Without one it takes the site's own city if
// that has any, and else the city with the most. A search for a place also finds the other systems around it.
func (v *visit) citySites(ctx context.Context, data *mapPage) ([]index.Site, error) {
	q, err := v.recordQuery(nil)
	if err != nil {
		return nil, err
	}
	delete(q.Filter, "city")
	cities, err := v.view.SitesByCity(ctx, q)
	if err != nil {
		return nil, err
	}
	id := v.site.opts.City
	if len(cities) > 0 && countOf(cities, id) == 0 {
		id = cities[0].Value
	}
	if b, ok := parseBox(v.Param("bbox")); ok && !v.query.Has("city") {
		here, err := v.view.CityIn(ctx, b.west, b.south, b.east, b.north)
		if err != nil {
			return nil, err
		}
		id = cmp.Or(here, id)
	}
	id = cmp.Or(v.Param("city"), id)
	q.Filter["city"] = []string{id}
	sites, err := v.view.Sites(ctx, q)
	data.Member, data.Partial = v.member(id), len(sites) < countOf(cities, id)
	for _, m := range v.allMembers() {
		if n := countOf(cities, m.ID); n > 0 && m.ID != id {
			data.Cities = append(data.Cities, choice{link: link{m.Link.Text, v.Here("city", m.ID, "bbox", "", "page", "")}, Count: v.Number(n)})
		}
	}
	if named := labelled(sites, q.Text); named != nil && len(named) <= maxNamed {
		var corners []point
		for _, b := range named {
			corners = append(corners, b.corners()...)
		}
		q.Text, data.near = "", around(corners)
		sites, err = v.view.Sites(ctx, q)
		data.Partial = len(sites) == index.MaxRows
		sites = slices.DeleteFunc(sites, func(s index.Site) bool { return !slices.ContainsFunc(named, around(pointsOf(s)).overlaps) })
	}
	return sites, err
}

func hasLabel(s index.Site, text string) bool {
	return text != "" && strings.Contains(strings.ToLower(s.Label), strings.ToLower(text))
}

// labelled returns the surroundings of the sites whose label contains a text.
func labelled(sites []index.Site, text string) []box {
	var out []box
	for _, s := range sites {
		if hasLabel(s, text) {
			out = append(out, nearby(s))
		}
	}
	return out
}

// nearby returns the surroundings of a site.
func nearby(s index.Site) box {
	const reach = 250.0 / metresPerDegree
	p := positionOf(s)
	across := reach / max(math.Cos(p.latitude*math.Pi/180), 0.01)
	return box{p.longitude - across, p.latitude - reach, p.longitude + across, p.latitude + reach}
}

func (b box) corners() []point { return []point{{b.south, b.west}, {b.north, b.east}} }

// places fills the table that says the same as the map.
func (v *visit) places(ctx context.Context, sites []index.Site, data *mapPage) (*list, error) {
	shown, l, err := paginateSlice(v, sites)
	if err != nil {
		return nil, err
	}
	l.columns = []string{"record", "name", "place", "latitude", "longitude", "precision", "mobile", "identifiable"}
	links := map[string]link{}
	for _, s := range shown {
		if _, ok := links[s.Key]; !ok {
			r, err := v.view.Record(ctx, s.Key)
			if err != nil {
				return nil, err
			}
			links[s.Key] = v.recordLink(r)
		}
		row := place{s, links[s.Key], v.facetValue("identifiable", s.Identifiable), positionOf(s).String()}
		data.Rows = append(data.Rows, row)
		l.items = append(l.items, item{
			id: fmt.Sprintln(s.Key, s.Label, row.Position), link: row.Link, summary: join(" · ", words.Own(s.Label, ""), words.Plain(row.Position)),
			cells: []any{s.Key, row.Link.Text.String(), s.Label, s.Latitude, s.Longitude, s.Precision, s.Mobile, s.Identifiable},
		})
	}
	return l, nil
}

// addZoom makes a link of each square of the map that has a dot.
func (v *visit) addZoom(d *drawing, sites []index.Site, city string) {
	if d.metres() < 2*narrowestMap {
		return
	}
	counts := map[[2]int]int{}
	for _, s := range sites {
		x, y := d.project(positionOf(s))
		counts[[2]int{x - x%mapSquare, y - y%mapSquare}]++
	}
	for y := 0; y < mapHeight; y += mapSquare {
		for x := 0; x < mapWidth; x += mapSquare {
			if n := counts[[2]int{x, y}]; n > 0 {
				to := v.Here("city", city, "bbox", d.zoomed(x+mapSquare/2, y+mapSquare/2, 4).String(), "page", "")
				d.Zoom = append(d.Zoom, spot{link{v.Say("pages.map.zoom", "places", v.Say("pages.map.places", "n", n)), to}, x, y, false})
			}
		}
	}
}

// numberSystems numbers the largest systems on the map: first those at the named sites, and then those that can identify people.
func (v *visit) numberSystems(ctx context.Context, d *drawing, sites, named []index.Site) ([]mapSystem, error) {
	byKey := map[string][]index.Site{}
	for _, s := range sites {
		byKey[s.Key] = append(byKey[s.Key], s)
	}
	isNamed := map[string]int{}
	for _, s := range named {
		isNamed[s.Key] = 1
	}
	groups := slices.SortedFunc(maps.Values(byKey), func(a, b []index.Site) int {
		return cmp.Or(isNamed[b[0].Key]-isNamed[a[0].Key], cmp.Compare(b[0].Identifiable, a[0].Identifiable), len(b)-len(a), cmp.Compare(a[0].Key, b[0].Key))
	})
	var out []mapSystem
	for i, group := range first(groups, mapSystems) {
		r, err := v.view.Record(ctx, group[0].Key)
		if err != nil {
			return nil, err
		}
		s, err := v.summarise(ctx, r)
		if err != nil {
			return nil, err
		}
		out = append(out, mapSystem{s, i + 1, len(group)})
	}
	for i := range slices.Backward(out) { // A small system has fewer places for its pin, so it chooses first.
		d.addPin(i+1, groups[i])
	}
	return out, nil
}
