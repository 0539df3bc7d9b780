package desk

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/words"
)

// plot is the places of a draft or of a sheet, as the officer checks them. The page holds only
// their number and the first that seem wrong. The map fetches them when it comes into view.
type plot struct {
	Map    *streetMap
	Source string // the address that answers with sendPlot
	Doubts []doubtList
	// Unplaced counts the places that have no position.
	Unplaced int
	// Unread names the systems whose lists of places could not be read.
	Unread []words.Phrase

	systems []words.Phrase
	places  []plotted
}

// plotted is a place with a position.
type plotted struct {
	*declarationv1.Site
	system int // in plot.systems
	doubt  doubt
	at     *declarationv1.Point // its point, or the corner of its area that the doubt is about
}

// doubtList is the places that seem wrong for one reason.
type doubtList struct {
	Title words.Phrase
	First []doubted
	More  int
}

type doubted struct {
	Index         int // in plot.places
	Label, System words.Phrase
	Position      string
	Distance      words.Phrase
}

// maxDoubted is how many places a page names for each reason.
const maxDoubted = 10

// Count returns how many different positions the places have.
func (p *plot) Count() int {
	sites := make([]*declarationv1.Site, len(p.places))
	for i, place := range p.places {
		sites[i] = place.Site
	}
	return declaration.CountPlaces(sites)
}

func pointsOf(s *declarationv1.Site) []*declarationv1.Point {
	if s.GetPoint() != nil {
		return []*declarationv1.Point{s.GetPoint()}
	}
	return s.GetArea().GetCorners()
}

func (p *plot) add(system words.Phrase, sites []*declarationv1.Site) {
	for _, s := range sites {
		if points := pointsOf(s); len(points) > 0 {
			p.places = append(p.places, plotted{Site: s, system: len(p.systems), at: points[0]})
		} else {
			p.Unplaced++
		}
	}
	p.systems = append(p.systems, system)
}

// addSystem adds the places in a body and in its attachments.
func (p *plot) addSystem(name words.Phrase, body *declarationv1.Body, get declaration.Getter) {
	sites, err := places.All(body, get)
	if err != nil {
		p.Unread = append(p.Unread, name)
		sites = body.GetDeployment().GetSites()
	}
	p.add(name, sites)
}

// plot returns the places of the draft's systems, unless the draft leaves them as they are published.
func (f *file) plot() *plot {
	p := &plot{Source: f.Link("/places")}
	for _, d := range f.Batch.Drafts {
		if d.Body.GetDeployment() == nil || d.Operation == declaration.Withdraw {
			continue
		}
		if d.Operation != declaration.Publish {
			if r := f.Batch.City().Find(d.Target); r != nil && hasSamePlaces(d.Body, r.Body) {
				continue
			}
		}
		p.addSystem(f.Batch.Name(d.Body), d.Body, f.attachmentsOf(d))
	}
	return f.examine(p)
}

func hasSamePlaces(a, b *declarationv1.Body) bool {
	sameFile := func(x, y declaration.SiteList) bool { return bytes.Equal(x.GetSha256(), y.GetSha256()) }
	return slices.EqualFunc(declaration.SiteLists(a), declaration.SiteLists(b), sameFile) &&
		places.Fingerprint(a.GetDeployment().GetSites()) == places.Fingerprint(b.GetDeployment().GetSites())
}

// attachmentsOf finds a draft's attachments among its files, or else at the node.
func (v *visit) attachmentsOf(d *draft.Draft) declaration.Getter {
	return func(sum [sha256.Size]byte) ([]byte, error) {
		i := slices.IndexFunc(d.Files, func(f draft.File) bool { return f.SHA256 == sum })
		switch {
		case i < 0:
			return v.attachment(sum)
		case d.Files[i].Content != nil:
			return d.Files[i].Content, nil
		}
		return v.desk.folder().ReadFile(d.Files[i].Name)
	}
}

// plotSheet returns the places that a sheet gives, and keeps them for the page's map. Reading a
// long table again would take as long as the page did.
func (v *visit) plotSheet(s *sheet, r *result) *plot {
	p := &plot{Source: v.Link("/columns/places", "sheet", s.state.ID)}
	p.add(nil, r.plan.Sites)
	for _, row := range r.rows {
		if d := row.System(); d != nil {
			p.addSystem(row.Name(d.Body), d.Body, getterOf(r.drafts.Files))
		}
	}
	s.plot = v.examine(p)
	return s.plot
}

// examine finds the places that seem wrong. It returns nil if there is nothing to show.
func (v *visit) examine(p *plot) *plot {
	if len(p.places) == 0 && p.Unread == nil {
		return nil
	}
	var lats, lons []int32
	for _, place := range p.places {
		lat, lon := place.at.GetLatitudeE7(), place.at.GetLongitudeE7()
		if lat != 0 || lon != 0 { // Many empty cells must not become the middle of the list.
			lats, lons = append(lats, lat), append(lons, lon)
		}
	}
	country := v.desk.opts.Workspace.Country
	if country == "" {
		country, _, _ = strings.Cut(v.CityID(), "-")
	}
	around := surroundings{country: country, city: v.cityBounds(), spread: coordinates.SpreadOf(lats, lons)}
	for i := range p.places {
		p.places[i].judge(around)
	}
	for _, reason := range []doubt{swapped, atZero, farFromRest, offTheMap} {
		if list := v.listDoubts(p, reason, around.spread); list.First != nil {
			p.Doubts = append(p.Doubts, list)
		}
	}
	p.Map = v.streetMap()
	return p
}

// judge sets the place's doubt. An area may reach beyond the city's map, or lie all around it, so
// it is outside only if it does not touch the map.
func (p *plotted) judge(around surroundings) {
	points := pointsOf(p.Site)
	for _, point := range points {
		found := around.doubtOf(point)
		if found == offTheMap && len(points) > 1 && around.city.touches(points) {
			continue
		}
		if found != "" {
			p.doubt, p.at = found, point
			return
		}
	}
}

func (v *visit) listDoubts(p *plot, reason doubt, spread coordinates.Spread) (list doubtList) {
	for i, place := range p.places {
		if place.doubt != reason {
			continue
		}
		if len(list.First) == maxDoubted {
			list.More++
			continue
		}
		lat, lon := place.at.GetLatitudeE7(), place.at.GetLongitudeE7()
		d := doubted{Index: i, Position: shorthand.Degrees(lat) + ", " + shorthand.Degrees(lon), System: p.systems[place.system]}
		if label := place.label(); label != "" {
			d.Label = words.Own(label, "")
		}
		if reason == farFromRest {
			d.Distance = v.Say("desk.plot.distance", "length", v.Number(int(spread.Distance(lat, lon))))
		}
		list.First = append(list.First, d)
	}
	list.Title = v.Say("desk.plot."+string(reason), "count", v.Number(len(list.First)+list.More), "all", v.Number(len(p.places)))
	return list
}

// label returns the place's name, or else what the owner's list calls it.
func (p *plotted) label() string { return cmp.Or(p.GetLabel(), p.GetId()) }

// draftPlaces answers the map of the page that signs a draft.
func (v *visit) draftPlaces() error {
	f, err := v.open(v.R.PathValue("name"), whileWriting)
	if err != nil {
		return err
	}
	return v.sendPlot(f.plot())
}

// sheetPlaces answers the map of the page that explains a sheet.
func (v *visit) sheetPlaces() error {
	s := v.desk.sheet
	if s == nil || s.state.ID != v.R.FormValue("sheet") {
		return frame.ErrNotFound
	}
	return v.sendPlot(s.plot)
}

// sendPlot sends the places in the form that desk.ts reads, which has a third of GeoJSON's size:
//
//	{"systems": [NAME, …], "places": [[SYSTEM, LABEL, DIRECTION or null, DOUBTED, LON, LAT, …], …]}
//
// An area has a longitude and a latitude for each corner.
func (v *visit) sendPlot(p *plot) error {
	if p == nil {
		return frame.ErrNotFound
	}
	systems := make([]string, len(p.systems))
	for i, name := range p.systems {
		systems[i] = name.String()
	}
	rows := make([][]any, len(p.places))
	for i, place := range p.places {
		rows[i] = []any{place.system, place.label(), place.Direction, place.doubt != ""}
		for _, point := range pointsOf(place.Site) {
			lon, lat := degrees(point)
			rows[i] = append(rows[i], lon, lat)
		}
	}
	content, err := json.Marshal(map[string]any{"systems": systems, "places": rows})
	if err != nil {
		return err
	}
	v.W.Header().Set("Content-Type", "application/json")
	_, _ = v.W.Write(content) // An error means that the browser is gone.
	return nil
}
