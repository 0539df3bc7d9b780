package web

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// box is a rectangle in degrees. One that crosses the antimeridian reaches beyond 180 degrees.
type box struct{ west, south, east, north float64 }

// parseBox reads "west,south,east,north". As in RFC 7946, a west beyond the east crosses the
// antimeridian. Such a box may be 180 degrees wide, so that two swapped sides are refused and do not
// pass for the rest of the earth. A web map repeats the earth, so its longitudes may go beyond 180.
func parseBox(s string) (b box, ok bool) {
	parts := strings.Split(s, ",")
	if len(parts) != 4 {
		return box{}, false
	}
	for i, side := range []*float64{&b.west, &b.south, &b.east, &b.north} {
		var err error
		*side, err = strconv.ParseFloat(parts[i], 64)
		if most := [...]float64{10 * 360, 90}[i%2]; err != nil || math.IsNaN(*side) || math.Abs(*side) > most {
			return box{}, false
		}
	}
	if b.west-b.east >= 180 && b.west <= 180 && b.east >= -180 {
		b.east += 360
	}
	if b.west >= b.east || b.south >= b.north {
		return box{}, false
	}
	turns := 360 * math.Floor((b.west+180)/360)
	if b.west, b.east = b.west-turns, b.east-turns; b.east > 180 && b.east-b.west > 180 {
		b.west, b.east = -180, 180
	}
	return b, true
}

func boxOf(b index.Box) box { return box{b.West, b.South, b.East, b.North} }

// onEarth returns the box in degrees that exist, as parseBox reads them.
func (b box) onEarth() index.Box {
	if b.east-b.west <= 180 {
		b.west, b.east = math.Remainder(b.west, 360), math.Remainder(b.east, 360)
	}
	return index.Box{West: max(b.west, -180), South: max(b.south, -90), East: min(b.east, 180), North: min(b.north, 90)}
}

func (b box) String() string {
	e := b.onEarth()
	return fmt.Sprintf("%.5f,%.5f,%.5f,%.5f", e.West, e.South, e.East, e.North)
}

// noBox holds no point.
var noBox = box{math.Inf(1), math.Inf(1), math.Inf(-1), math.Inf(-1)}

// with returns the smallest box that holds both.
func (b box) with(c box) box {
	return box{min(b.west, c.west), min(b.south, c.south), max(b.east, c.east), max(b.north, c.north)}
}

func (b box) centre() point { return point{(b.south + b.north) / 2, (b.west + b.east) / 2} }

// grown returns the box with more degrees of longitude and of latitude on each side.
func (b box) grown(x, y float64) box { return box{b.west - x, b.south - y, b.east + x, b.north + y} }

func (b box) withMargin() box { return b.grown((b.east-b.west)/8, (b.north-b.south)/6) }

// nearby returns the box with the next streets around it.
func (b box) nearby() box {
	const reach = 250.0 / metresPerDegree
	return b.grown(reach/shrinkAt(b.centre().latitude), reach)
}

// shrinkAt returns the length of a degree of longitude in degrees of latitude. It is never 0, not
// even at a pole.
func shrinkAt(latitude float64) float64 { return max(math.Cos(latitude*math.Pi/180), 0.01) }

// surroundings returns a box around at least one site and the next streets.
func surroundings(sites index.SiteSet) box { return boxOf(sites.Extent()).nearby().withMargin() }

// withoutStrays returns the sites without the few, at most one in a hundred, that lie far from all
// others. One mistyped position would otherwise shrink a city to a dot. sites must not be empty,
// nor a result of Within.
func withoutStrays(sites index.SiteSet) index.SiteSet {
	const mostSteps, cellsAcross = 4, 16
	kept := sites
	for range mostSteps {
		b := boxOf(kept.Extent()).nearby()
		side := max(b.east-b.west, b.north-b.south) / cellsAcross
		largest := slices.MaxFunc(grid{side, side}.gather(kept), func(a, b cluster) int { return cmp.Compare(a.count, b.count) })
		closer := sites.Within(largest.box.grown(2*side, 2*side).onEarth())
		if 100*closer.Len() < 99*sites.Len() || closer.Len() == kept.Len() {
			break
		}
		kept = closer
	}
	return kept
}
