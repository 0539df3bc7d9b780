package geo

import (
	"cmp"
	"context"
	"fmt"
	"image"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/rivo/uniseg"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The size of a map and of the squares that zoom in, in the units of its viewBox.
const (
	mapWidth  = 720
	mapHeight = 480
	mapSquare = 80
)

const (
	metresPerDegree = 111_320
	narrowestMap    = 150    // metres
	denseMap        = 150    // dots; a map with more draws them small
	mostDots        = 1500   // of one layer
	mostAreas       = 1000   // further ones are dots
	mostCorners     = 10_000 // of all areas
)

// Point is a place in degrees.
type Point struct{ Latitude, Longitude float64 }

// PointOf returns a declared position, or the nearest that exists.
func PointOf(p *declarationv1.Point) Point {
	return OnEarth(float64(p.GetLatitudeE7())/1e7, float64(p.GetLongitudeE7())/1e7)
}

// OnEarth returns the nearest point that exists.
func OnEarth(latitude, longitude float64) Point {
	return Point{min(max(latitude, -90), 90), min(max(longitude, -180), 180)}
}

func (p Point) String() string { return fmt.Sprintf("%.5f, %.5f", p.Latitude, p.Longitude) }

// Drawing is a map without streets, in an equirectangular projection.
type Drawing struct {
	Layers     []*layer // from bottom to top
	Thinned    bool     // a dot may stand for several places
	Areas      string   // an SVG path
	Grid       string   // an SVG path
	Scale      int      // the length of the scale bar and of the grid's squares
	ScaleLabel words.Phrase
	Labels     []spot // names of places
	Pins       []spot // numbers that refer to a list
	Zoom       []spot // squares that are links
	View       StreetView
	Strays     int // places that lie far from all others, and outside the map

	whole     Box                    // around all sites, with the strays
	outlines  map[index.Site][]Point // of the areas that are drawn
	taken     []image.Rectangle      // by pins and labels
	centre    Point
	perX, per float64 // units per degree of longitude, and of latitude
}

// NotRunning answers "Can it identify me?" for a system that is planned, paused or removed.
const NotRunning = "NOT_RUNNING"

// Identifies returns the answer to "Can it identify me?" at the places of a list, on the day. A
// system without a status counts as running, as it does in the view watch.
func Identifies(l *index.SiteList) string {
	if l.Status != "" && l.Status != "IN_USE" && l.Status != "PILOT" {
		return NotRunning
	}
	return cmp.Or(l.Identifiable, index.NotSaid)
}

// Rank orders lists by their answers to "Can it identify me?", the most worrying first.
func Rank(l *index.SiteList) int {
	return slices.Index([]string{index.Yes, index.NotSaid, "NO", NotRunning}, Identifies(l))
}

// Places returns one of the sites for each different location, which is what pages count. A pole with
// several cameras has the answer of the most worrying one. sites must not be the result of Within.
func Places(view *index.View, sites index.SiteSet) index.SiteSet {
	return view.Locations(sites, Rank)
}

// layer holds the dots of one answer to "Can it identify me?".
type layer struct {
	Code  string
	Count int
	path  []byte
}

// Path returns the dots as an SVG path.
func (l *layer) Path() string { return string(l.path) }

type spot struct {
	words.Link
	X, Y int
	Left bool // the text ends at X
}

func newDrawing(l *words.Language, b Box) *Drawing {
	d := &Drawing{centre: b.centre(), Layers: []*layer{{Code: NotRunning}, {Code: "NO"}, {Code: index.NotSaid}, {Code: index.Yes}}}
	shrink := shrinkAt(d.centre.Latitude)
	d.per = min(mapWidth/((b.East-b.West)*shrink), mapHeight/(b.North-b.South), mapWidth*metresPerDegree/narrowestMap)
	d.perX = d.per * shrink

	most := d.metres() / 4
	metres := math.Pow10(int(math.Log10(most)))
	if 5*metres <= most {
		metres *= 5
	} else if 2*metres <= most {
		metres *= 2
	}
	d.Scale, d.ScaleLabel = int(math.Round(metres/d.metres()*mapWidth)), l.Say("pages.map.metres", "length", int(metres))
	if metres >= 1000 {
		d.ScaleLabel = l.Say("pages.map.kilometres", "length", int(metres/1000))
	}
	for at := 20; at < mapWidth; at += d.Scale {
		d.Grid += fmt.Sprintf("M%d 0V%dM0 %dH%d", at, mapHeight, mapHeight-at, mapWidth)
	}
	return d
}

// metres returns the width of the map.
func (d *Drawing) metres() float64 { return mapWidth / d.per * metresPerDegree }

func (d *Drawing) project(p Point) (x, y int) {
	across := p.Longitude - d.centre.Longitude
	if math.Abs(across) > 180 {
		across = math.Remainder(across, 360) // The antimeridian lies between them.
	}
	return int(mapWidth/2 + across*d.perX), int(mapHeight/2 - (p.Latitude-d.centre.Latitude)*d.per)
}

// Box returns what the map shows.
func (d *Drawing) Box() string { return d.zoomed(mapWidth/2, mapHeight/2, 1).String() }

// Streets returns the address of the same view on a map with streets. It is a link, so no visit is reported to that site.
func (d *Drawing) Streets() string { return "https://www.openstreetmap.org/?bbox=" + d.Box() }

// zoomed returns what a map shows that is centred on a position and enlarged by a factor.
func (d *Drawing) zoomed(x, y int, factor float64) Box {
	longitude, latitude := d.centre.Longitude+float64(x-mapWidth/2)/d.perX, d.centre.Latitude-float64(y-mapHeight/2)/d.per
	w, h := mapWidth/2/factor/d.perX, mapHeight/2/factor/d.per
	return Box{longitude - w, latitude - h, longitude + w, latitude + h}
}

// Draw draws sites in a box. A zero box stands for one around all of them but the Strays. It returns
// nil if there are none. places are their Places, which the legend counts.
func Draw(ctx context.Context, lang *words.Language, from *index.View, sites, places index.SiteSet, view Box) (*Drawing, error) {
	if sites.Len() == 0 {
		return nil, nil
	}
	isFitted := view == Box{}
	if isFitted {
		view = Box(withoutStrays(sites).Extent()).withMargin()
	}
	d := newDrawing(lang, view)
	if isFitted {
		d.whole = Box(sites.Extent()).withMargin()
		d.Strays = places.Len() - places.Within(d.zoomed(mapWidth/2, mapHeight/2, 1).OnEarth()).Len()
	}

	if err := addAreas(ctx, from, d, sites); err != nil {
		return nil, err
	}
	for _, l := range d.Layers {
		own := places.Keep(func(list *index.SiteList) bool { return Identifies(list) == l.Code })
		l.Count = own.Len()
		d.Thinned = d.Thinned || l.Count > mostDots
		for _, p := range d.dots(own) {
			l.path = strconv.AppendInt(append(l.path, "M "...), int64(p.X), 10)
			l.path = strconv.AppendInt(append(l.path, ' '), int64(p.Y), 10)
			l.path = append(l.path, "h.01"...)
		}
	}
	return d, nil
}

// addAreas draws the outlines of the first areas.
func addAreas(ctx context.Context, view *index.View, d *Drawing, sites index.SiteSet) error {
	const atOnce = 50 // An outline may be long, so no more are read than are needed.
	d.outlines = map[index.Site][]Point{}
	var path strings.Builder
	corners := 0
	for areas := range slices.Chunk(sites.Areas(mostAreas, func(index.Box) bool { return true }), atOnce) {
		places, err := view.Describe(ctx, areas)
		if err != nil {
			return err
		}
		for i, s := range areas {
			area := places[i].Area()
			if corners += len(area); corners > mostCorners {
				break
			}
			path.WriteString("M")
			for _, corner := range area {
				p := OnEarth(corner[1], corner[0])
				x, y := d.project(p)
				fmt.Fprintf(&path, " %d %d", x, y)
				d.outlines[s] = append(d.outlines[s], p)
			}
			path.WriteString("z")
		}
		if corners > mostCorners {
			break
		}
	}
	d.Areas = path.String()
	return nil
}

// dots returns where the sites lie that have no outline. Of more than mostDots, those that are close
// together share one, without being read one by one.
func (d *Drawing) dots(sites index.SiteSet) (dots []image.Point) {
	const side = 14 // of a group that may share a dot
	isMany := sites.Len() > mostDots
	isClose := func(b index.Box) bool {
		return isMany && (b.East-b.West)*d.perX <= side && (b.North-b.South)*d.per <= side
	}
	sites.Groups(isClose, func(g index.Group) {
		if g.Count > 1 || d.outlines[g.Site] == nil {
			dots = append(dots, image.Pt(d.project(positionOf(g.Site))))
		}
	})
	if isMany {
		return thinned(dots)
	}
	return dots
}

// thinned returns one of the dots for each square of a grid that leaves at most mostDots. So a page
// stays small, and no neighbourhood that has a device looks empty.
func thinned(dots []image.Point) (kept []image.Point) {
	for side := 2; ; side += 1 + side/4 {
		across := mapWidth/side + 1
		taken := make([]bool, across*(mapHeight/side+1))
		kept = kept[:0]
		for _, p := range dots {
			square := p.Y/side*across + p.X/side
			if !p.In(image.Rect(0, 0, mapWidth, mapHeight)) || taken[square] {
				continue
			}
			taken[square] = true
			if kept = append(kept, p); len(kept) > mostDots {
				break
			}
		}
		if len(kept) <= mostDots {
			return kept
		}
	}
}

func positionOf(s index.Site) Point { return OnEarth(s.Position()) }

// take reserves a part of the map above the scale bar, and reports whether it was free.
func (d *Drawing) take(r image.Rectangle) bool {
	free := r.In(image.Rect(0, 0, mapWidth, mapHeight-32)) && !slices.ContainsFunc(d.taken, r.Overlaps)
	if free {
		d.taken = append(d.taken, r)
	}
	return free
}

// AddPin puts a number on the first of the sites that has room for it.
func (d *Drawing) AddPin(number int, sites index.SiteSet) {
	const mostTries = 100
	for _, s := range sites.Slice(0, mostTries) {
		for _, p := range slices.Concat(d.outlines[s], []Point{positionOf(s)}, d.within(s)) {
			if x, y := d.project(p); d.take(image.Rect(x-14, y-36, x+14, y-10)) {
				d.Pins = append(d.Pins, spot{words.Link{Text: words.Plain(strconv.Itoa(number))}, x, y, false})
				return
			}
		}
	}
}

// within returns places along the top of the map for the pin of an area whose outline lies beyond the map.
func (d *Drawing) within(s index.Site) (out []Point) {
	for x := -mapWidth/2 + 30.0; d.outlines[s] != nil && x < 0; x += 40 {
		out = append(out, Point{d.centre.Latitude + (mapHeight/2-50)/d.per, d.centre.Longitude + x/d.perX})
	}
	return out
}

// AddLabels names the places where a name covers no dot. Without streets, the names tell readers where they are.
func AddLabels(ctx context.Context, view *index.View, d *Drawing, set index.SiteSet) error {
	const most, mostSites, letter, gap = 12, 300, 9, 12
	if d == nil || set.Len() > mostSites {
		return nil
	}
	sites := set.Slice(0, mostSites)
	places, err := view.Describe(ctx, sites)
	if err != nil {
		return err
	}
	for _, s := range sites {
		x, y := d.project(positionOf(s))
		d.taken = append(d.taken, image.Rect(x-4, y-4, x+4, y+4))
	}
	for i, s := range sites {
		text := words.Shorten(words.Own(places[i].Label, ""), 26)
		x, y := d.project(positionOf(s))
		width := letter * uniseg.StringWidth(text.String())
		crowded := len(sites) > most && slices.ContainsFunc(d.Labels, func(l spot) bool { return math.Hypot(float64(l.X-x)/3, float64(l.Y-y)) < 50 })
		switch {
		case width == 0 || d.outlines[s] != nil || crowded || len(d.Labels) == most:
		case d.take(image.Rect(x+gap, y-gap, x+gap+width, y+gap)):
			d.Labels = append(d.Labels, spot{words.Link{Text: text}, x + gap, y + 5, false})
		case d.take(image.Rect(x-gap-width, y-gap, x-gap, y+gap)):
			d.Labels = append(d.Labels, spot{words.Link{Text: text}, x - gap, y + 5, true})
		}
	}
	return nil
}

// Dense reports whether the dots must be small.
func (d *Drawing) Dense() bool {
	dots := 0
	for _, l := range d.Layers {
		dots += l.Count
	}
	return dots > denseMap
}

// Opening returns the first view of a record's street map. Places that lie close together get just
// enough streets around them that a reader recognises them on a phone.
func (d *Drawing) Opening() string {
	if d.IsWide() {
		return d.View.Box
	}
	return d.zoomed(mapWidth/2, mapHeight/2, min(d.metres()/fewStreets, 1)).String()
}

// IsWide reports whether a drawing is too wide for readers to find their own street in it.
func (d *Drawing) IsWide() bool { return d.metres() > namedStreets }

// Nearby returns the address of the map of all places in a record's first view.
func (d *Drawing) Nearby() string {
	return d.View.Page + "&" + url.Values{"bbox": {d.Opening()}}.Encode()
}

// WithStrays returns the address of a map that shows the Strays too, or "" if no server has one.
func (d *Drawing) WithStrays() string {
	if d.View.Page == "" {
		return ""
	}
	return d.View.Page + "&" + url.Values{"bbox": {d.whole.String()}}.Encode()
}

// AddZoom makes a link of each square of the map that has a dot.
func AddZoom(l *words.Language, d *Drawing, places index.SiteSet, address func(Box) string) {
	if d.metres() < 2*narrowestMap {
		return
	}
	var counts [mapWidth / mapSquare][mapHeight / mapSquare]int
	inOneSquare := func(b index.Box) bool {
		left, top := d.project(Point{b.North, b.West})
		right, bottom := d.project(Point{b.South, b.East})
		return left/mapSquare == right/mapSquare && top/mapSquare == bottom/mapSquare
	}
	places.Groups(inOneSquare, func(g index.Group) {
		if x, y := d.project(positionOf(g.Site)); 0 <= x && x < mapWidth && 0 <= y && y < mapHeight {
			counts[x/mapSquare][y/mapSquare] += g.Count
		}
	})
	for y := 0; y < mapHeight; y += mapSquare {
		for x := 0; x < mapWidth; x += mapSquare {
			if n := counts[x/mapSquare][y/mapSquare]; n > 0 {
				to := address(d.zoomed(x+mapSquare/2, y+mapSquare/2, 4))
				d.Zoom = append(d.Zoom, spot{words.Link{Text: l.Say("pages.map.zoom", "places", l.Say("pages.map.places", "n", n)), Href: to}, x, y, false})
			}
		}
	}
}

// StreetView tells a street map what to show. It is zero where no server answers for the places.
type StreetView struct {
	Box     string // to open on; empty if there is no place
	GeoJSON string // takes bbox and zoom
	Page    string // takes bbox
}

// FirstView returns the box on which a street map of some sites opens, or "".
func FirstView(sites index.SiteSet) string {
	if sites.Len() == 0 {
		return ""
	}
	return Surroundings(withoutStrays(sites)).String()
}

// The width of a view in metres: the least that shows a few streets, and the most in which a phone
// still shows their names.
const (
	fewStreets   = 320
	namedStreets = 1000
)
