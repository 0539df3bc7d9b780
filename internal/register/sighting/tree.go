package sighting

import (
	"cmp"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/register/coordinates"
)

const radian = math.Pi / 180

func vectorOf(p Point) coordinates.Vector { return coordinates.VectorAt(p.Latitude, p.Longitude) }

// Metres returns the straight distance between two points. Up to 100 km, it is within a metre and a
// half of that along a spherical earth.
func Metres(a, b Point) float64 { return vectorOf(a).Distance(vectorOf(b)) }

// metresToArea returns the distance from p to a polygon, or 0 if p is inside.
func metresToArea(p Point, corners []Point) float64 {
	const degree = coordinates.EarthRadius * radian
	shrink := math.Cos(p.Latitude * radian)
	// Longitudes are counted from the first corner, so that no edge goes round the earth.
	from := corners[0].Longitude
	east := math.Remainder(p.Longitude-from, 360)
	flat := func(c Point) (x, y float64) {
		return (math.Remainder(c.Longitude-from, 360) - east) * degree * shrink, (c.Latitude - p.Latitude) * degree
	}
	least, isInside := math.Inf(1), false
	ax, ay := flat(corners[len(corners)-1])
	for _, c := range corners {
		bx, by := flat(c)
		dx, dy := bx-ax, by-ay
		if (ay > 0) != (by > 0) && ax-ay*dx/dy > 0 {
			isInside = !isInside
		}
		along := 0.0
		if length := dx*dx + dy*dy; length > 0 {
			along = min(max(-(ax*dx+ay*dy)/length, 0), 1)
		}
		least = min(least, math.Hypot(ax+along*dx, ay+along*dy))
		ax, ay = bx, by
	}
	if isInside {
		return 0
	}
	return least
}

// spot is a declared site in a tree.
type spot struct {
	at     coordinates.Vector
	area   []Point
	extent float64 // from at to its furthest corner
	reach  float64
	system int
}

func newSpot(s Site, system int) spot {
	out := spot{at: vectorOf(s.Point), area: s.Area, reach: s.reach(), system: system}
	for _, corner := range s.Area {
		out.extent = max(out.extent, out.at.Distance(vectorOf(corner)))
	}
	return out
}

// node is a box in a k-d tree. It has either spots or two halves.
type node struct {
	low, high     coordinates.Vector
	extent, reach float64 // the largest among all its spots
	spots         []spot
	halves        [2]*node
}

func newNode(spots []spot) *node {
	const leafSize = 8
	n := &node{low: spots[0].at, high: spots[0].at}
	for _, s := range spots {
		for axis, x := range s.at {
			n.low[axis], n.high[axis] = min(n.low[axis], x), max(n.high[axis], x)
		}
		n.extent, n.reach = max(n.extent, s.extent), max(n.reach, s.reach)
	}
	if len(spots) <= leafSize {
		n.spots = spots
		return n
	}
	longest := 0
	for axis := range n.low {
		if n.high[axis]-n.low[axis] > n.high[longest]-n.low[longest] {
			longest = axis
		}
	}
	slices.SortFunc(spots, func(a, b spot) int { return cmp.Compare(a.at[longest], b.at[longest]) })
	n.halves = [2]*node{newNode(spots[:len(spots)/2]), newNode(spots[len(spots)/2:])}
	return n
}

// atLeast returns a distance below which none of the node's spots comes to a point.
func (n *node) atLeast(v coordinates.Vector) float64 {
	var nearest coordinates.Vector
	for axis, x := range v {
		nearest[axis] = min(max(x, n.low[axis]), n.high[axis])
	}
	return max(0, v.Distance(nearest)-n.extent)
}

// The steps that searches may take: at once, and on average. A step is a node, a spot or a corner.
// A search among real sites takes some dozens, but sites can be laid out so that it visits them all.
const (
	spareSteps     = 5_000_000
	stepsPerSearch = 2000
)

// tree finds the spots around a point.
type tree struct {
	root  *node // nil if it has no spots
	steps int   // that are left
}

func newTree(spots []spot) *tree {
	t := &tree{steps: spareSteps}
	if len(spots) > 0 {
		t.root = newNode(spots)
	}
	return t
}

// isSpent reports whether a search since the last call of covering may have been broken off.
func (t *tree) isSpent() bool { return t.steps <= 0 }

// covering returns the system of the nearest spot that reaches p, or NoSystem.
func (t *tree) covering(p Point) (system int, metres float64) {
	t.steps += stepsPerSearch
	return t.find(p, true)
}

// nearest returns the system of the nearest spot, or NoSystem. It uses the steps that covering left.
func (t *tree) nearest(p Point) (system int, metres float64) { return t.find(p, false) }

func (t *tree) find(p Point, mustReach bool) (system int, metres float64) {
	system, metres = NoSystem, math.Inf(1)
	v := vectorOf(p)
	var visit func(n *node)
	visit = func(n *node) {
		least := n.atLeast(v)
		if t.isSpent() || least >= metres || mustReach && least > n.reach {
			return
		}
		t.steps -= 1 + len(n.spots)
		for _, s := range n.spots {
			gap := v.Distance(s.at)
			if s.area != nil && gap-s.extent < metres {
				gap = metresToArea(p, s.area)
				t.steps -= len(s.area)
			}
			if gap < metres && (!mustReach || gap <= s.reach) {
				system, metres = s.system, gap
			}
		}
		if first, second := n.halves[0], n.halves[1]; first != nil {
			if second.atLeast(v) < first.atLeast(v) {
				first, second = second, first
			}
			visit(first)
			visit(second)
		}
	}
	if t.root != nil {
		visit(t.root)
	}
	return system, metres
}
