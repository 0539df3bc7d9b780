package geo

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// Box is a rectangle in degrees. One that crosses the antimeridian reaches beyond 180 degrees.
type Box index.Box

// ParseBox reads "west,south,east,north". As in RFC 7946, a west beyond the east crosses the
// antimeridian. Such a box may be 180 degrees wide, so that two swapped sides are refused and do not
// pass for the rest of the earth. A web map repeats the earth, so its longitudes may go beyond 180.
func ParseBox(s string) (b Box, ok bool) {
	parts := strings.Split(s, ",")
	if len(parts) != 4 {
		return Box{}, false
	}
	for i, side := range []*float64{&b.West, &b.South, &b.East, &b.North} {
		var err error
		*side, err = strconv.ParseFloat(parts[i], 64)
		if most := [...]float64{10 * 360, 90}[i%2]; err != nil || math.IsNaN(*side) || math.Abs(*side) > most {
			return Box{}, false
		}
	}
	if b.West-b.East >= 180 && b.West <= 180 && b.East >= -180 {
		b.East += 360
	}
	if b.West >= b.East || b.South >= b.North {
		return Box{}, false
	}
	turns := 360 * math.Floor((b.West+180)/360)
	if b.West, b.East = b.West-turns, b.East-turns; b.East > 180 && b.East-b.West > 180 {
		b.West, b.East = -180, 180
	}
	return b, true
}

// OnEarth returns the box in degrees that exist, as ParseBox reads them.
func (b Box) OnEarth() index.Box {
	if b.East-b.West <= 180 {
		b.West, b.East = math.Remainder(b.West, 360), math.Remainder(b.East, 360)
	}
	return index.Box{West: max(b.West, -180), South: max(b.South, -90), East: min(b.East, 180), North: min(b.North, 90)}
}

func (b Box) String() string {
	e := b.OnEarth()
	return fmt.Sprintf("%.5f,%.5f,%.5f,%.5f", e.West, e.South, e.East, e.North)
}

// BoxAt returns the box that holds only one position.
func BoxAt(latitude, longitude float64) Box { return Box{longitude, latitude, longitude, latitude} }

// noBox holds no point.
var noBox = Box{math.Inf(1), math.Inf(1), math.Inf(-1), math.Inf(-1)}

// with returns the smallest box that holds both.
func (b Box) with(c Box) Box {
	return Box{min(b.West, c.West), min(b.South, c.South), max(b.East, c.East), max(b.North, c.North)}
}

func (b Box) centre() Point { return Point{(b.South + b.North) / 2, (b.West + b.East) / 2} }

// Grown returns the box with more degrees of longitude and of latitude on each side.
func (b Box) Grown(x, y float64) Box { return Box{b.West - x, b.South - y, b.East + x, b.North + y} }

func (b Box) withMargin() Box { return b.Grown((b.East-b.West)/8, (b.North-b.South)/6) }

// Nearby returns the box with the next streets around it.
func (b Box) Nearby() Box {
	const reach = 250.0 / metresPerDegree
	return b.Grown(reach/shrinkAt(b.centre().Latitude), reach)
}

// shrinkAt returns the length of a degree of longitude in degrees of latitude. It is never 0, not
// even at a pole.
func shrinkAt(latitude float64) float64 { return max(math.Cos(latitude*math.Pi/180), 0.01) }

// Surroundings returns a box around at least one site and the next streets.
func Surroundings(sites index.SiteSet) Box { return Box(sites.Extent()).Nearby().withMargin() }

// withoutStrays returns the sites without the few, at most one in a hundred, that lie far from all
// others. One mistyped position would otherwise shrink a city to a dot. sites must not be empty,
// nor a result of Within.
func withoutStrays(sites index.SiteSet) index.SiteSet {
	const mostSteps = 4
	kept := sites
	for range mostSteps {
		closer := sites.Within(mainGroup(kept).OnEarth())
		if 100*closer.Len() < 99*sites.Len() || closer.Len() == kept.Len() {
			break
		}
		kept = closer
	}
	return kept
}

// mainGroup returns a box around the cell that has most of at least one site, and around all that
// no wide gap parts from it.
func mainGroup(sites index.SiteSet) Box {
	const widestGap = 3 // cells
	cells, side := cellsOf(sites)
	group := cells[0].box
	for {
		reach := group.Grown(widestGap*side, widestGap*side)
		grown := group
		for _, c := range cells {
			if reach.with(c.box) == reach {
				grown = grown.with(c.box)
			}
		}
		if grown == group {
			return reach
		}
		group = grown
	}
}

// cellsOf lays a grid over at least one site. It returns the clusters, the largest first, and the side
// of a cell in degrees.
func cellsOf(sites index.SiteSet) (cells []cluster, side float64) {
	const cellsAcross = 16
	b := Box(sites.Extent()).Nearby()
	side = max(b.East-b.West, b.North-b.South) / cellsAcross
	cells = grid{side, side}.gather(sites)
	slices.SortStableFunc(cells, func(a, b cluster) int { return cmp.Compare(b.count, a.count) })
	return cells, side
}
