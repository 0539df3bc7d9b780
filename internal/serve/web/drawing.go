package web

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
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
	narrowestMap    = 150 // metres
	denseMap        = 150 // dots; a map with more draws them small
)

// point is a place in degrees.
type point struct{ latitude, longitude float64 }

func pointOf(p *declarationv1.Point) point {
	return onEarth(float64(p.GetLatitudeE7())/1e7, float64(p.GetLongitudeE7())/1e7)
}

// onEarth returns the nearest point that exists.
func onEarth(latitude, longitude float64) point {
	return point{min(max(latitude, -90), 90), min(max(longitude, -180), 180)}
}

func (p point) String() string { return fmt.Sprintf("%.5f, %.5f", p.latitude, p.longitude) }

// box is a rectangle in degrees.
type box struct{ west, south, east, north float64 }

// parseBox reads "west,south,east,north".
func parseBox(s string) (b box, ok bool) {
	parts := strings.Split(s, ",")
	if len(parts) != 4 {
		return b, false
	}
	for i, side := range []*float64{&b.west, &b.south, &b.east, &b.north} {
		var err error
		if *side, err = strconv.ParseFloat(parts[i], 64); err != nil {
			return b, false
		}
	}
	return b, -180 <= b.west && b.west < b.east && b.east <= 180 && -90 <= b.south && b.south < b.north && b.north <= 90
}

func (b box) String() string {
	return fmt.Sprintf("%.5f,%.5f,%.5f,%.5f", max(b.west, -180), max(b.south, -90), min(b.east, 180), min(b.north, 90))
}

func (b box) contains(p point) bool {
	return b.west <= p.longitude && p.longitude <= b.east && b.south <= p.latitude && p.latitude <= b.north
}

// around returns a box around at least one point, with a margin.
func around(points []point) box {
	b := box{math.Inf(1), math.Inf(1), math.Inf(-1), math.Inf(-1)}
	for _, p := range points {
		b = box{min(b.west, p.longitude), min(b.south, p.latitude), max(b.east, p.longitude), max(b.north, p.latitude)}
	}
	x, y := (b.east-b.west)/8, (b.north-b.south)/8
	return box{b.west - x, b.south - y, b.east + x, b.north + y}
}

// drawing is a map without streets, in an equirectangular projection.
type drawing struct {
	Layers     []*layer // from bottom to top
	Areas      string   // an SVG path
	Grid       string   // an SVG path
	Scale      int      // the length of the scale bar and of the grid's squares
	ScaleLabel words.Phrase
	Labels     []spot // numbers that refer to a list
	Zoom       []spot // squares that are links

	centre    point
	perX, per float64 // units per degree of longitude, and of latitude
}

// layer holds the dots of one answer to "Can it identify me?".
type layer struct {
	Code  string
	Count int
	path  strings.Builder
}

// Path returns the dots as an SVG path.
func (l *layer) Path() string { return l.path.String() }

type spot struct {
	link
	X, Y int
}

func (v *visit) newDrawing(b box) *drawing {
	d := &drawing{centre: point{(b.south + b.north) / 2, (b.west + b.east) / 2}, Layers: []*layer{{Code: "NO"}, {Code: notSaid}, {Code: yes}}}
	shrink := max(math.Cos(d.centre.latitude*math.Pi/180), 0.01)
	d.per = min(mapWidth/((b.east-b.west)*shrink), mapHeight/(b.north-b.south), mapWidth*metresPerDegree/narrowestMap)
	d.perX = d.per * shrink

	most := d.metres() / 4
	metres := math.Pow10(int(math.Log10(most)))
	if 5*metres <= most {
		metres *= 5
	} else if 2*metres <= most {
		metres *= 2
	}
	d.Scale, d.ScaleLabel = int(math.Round(metres/d.metres()*mapWidth)), v.Say("pages.map.metres", "length", int(metres))
	if metres >= 1000 {
		d.ScaleLabel = v.Say("pages.map.kilometres", "length", int(metres/1000))
	}
	for at := 20; at < mapWidth; at += d.Scale {
		d.Grid += fmt.Sprintf("M%d 0V%dM0 %dH%d", at, mapHeight, mapHeight-at, mapWidth)
	}
	return d
}

// metres returns the width of the map.
func (d *drawing) metres() float64 { return mapWidth / d.per * metresPerDegree }

func (d *drawing) project(p point) (x, y int) {
	return int(mapWidth/2 + (p.longitude-d.centre.longitude)*d.perX), int(mapHeight/2 - (p.latitude-d.centre.latitude)*d.per)
}

// Box returns what the map shows.
func (d *drawing) Box() string { return d.zoomed(mapWidth/2, mapHeight/2, 1).String() }

// zoomed returns what a map shows that is centred on a position and enlarged by a factor.
func (d *drawing) zoomed(x, y int, factor float64) box {
	longitude, latitude := d.centre.longitude+float64(x-mapWidth/2)/d.perX, d.centre.latitude-float64(y-mapHeight/2)/d.per
	w, h := mapWidth/2/factor/d.perX, mapHeight/2/factor/d.per
	return box{longitude - w, latitude - h, longitude + w, latitude + h}
}

func (d *drawing) addDot(p point, identifiable string) {
	x, y := d.project(p)
	for _, l := range d.Layers {
		if l.Code == identifiable {
			l.Count++
			fmt.Fprintf(&l.path, "M%d %dh.01", x, y)
		}
	}
}

func (d *drawing) addArea(corners []point) {
	var path strings.Builder
	for _, p := range corners {
		x, y := d.project(p)
		fmt.Fprintf(&path, " %d %d", x, y)
	}
	d.Areas += "M" + path.String() + "z"
}

// Dense reports whether the dots must be small.
func (d *drawing) Dense() bool {
	return d.Layers[0].Count+d.Layers[1].Count+d.Layers[2].Count > denseMap
}

// drawSites draws the sites of one deployment. It returns nil if none has a position.
func (v *visit) drawSites(sites []*declarationv1.Site, identifiable string) *drawing {
	var all, dots []point
	var areas [][]point
	for _, s := range sites {
		var corners []point
		for _, c := range s.GetArea().GetCorners() {
			corners = append(corners, pointOf(c))
		}
		if corners != nil {
			areas, all = append(areas, corners), append(all, corners...)
		} else if s.GetPoint() != nil {
			dots = append(dots, pointOf(s.GetPoint()))
		}
	}
	if all = append(all, dots...); len(all) == 0 {
		return nil
	}
	d := v.newDrawing(around(all))
	for _, p := range dots {
		d.addDot(p, identifiable)
	}
	for _, corners := range areas {
		d.addArea(corners)
	}
	return d
}
