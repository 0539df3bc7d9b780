package coordinates

import (
	"math"
	"slices"
)

// Spread is the circle in which nearly all points of a list lie. The zero value calls no point far.
type Spread struct {
	lat, lon int32   // of the middle, in 1e-7 degrees
	radius   float64 // in kilometres
}

// SpreadOf measures a list of points, whose latitudes and longitudes are in 1e-7 degrees. The
// middle is their median, which a few wrong points don't move. Of fewer than three points, none
// can be called the wrong one.
func SpreadOf(lats, lons []int32) Spread {
	const (
		fewest = 3
		town   = 10 // km; no city is so small that a point this near is suspect
	)
	n := len(lats)
	if n < fewest {
		return Spread{}
	}
	median := func(values []int32) int32 { return slices.Sorted(slices.Values(values))[n/2] }
	s := Spread{lat: median(lats), lon: median(lons)}
	distances := make([]float64, n)
	for i := range distances {
		distances[i] = s.Distance(lats[i], lons[i])
	}
	slices.Sort(distances)
	// The circle holds nine tenths of the points, and never the farthest one.
	s.radius = max(distances[min(n*9/10, n-2)], town)
	return s
}

// Around returns a Spread that only measures distances from a point.
func Around(lat, lon int32) Spread { return Spread{lat: lat, lon: lon} }

// Distance returns how far a point is from the middle, in whole kilometres.
func (s Spread) Distance(lat, lon int32) float64 {
	middle := VectorAt(float64(s.lat)/e7, float64(s.lon)/e7)
	return math.Round(middle.Arc(VectorAt(float64(lat)/e7, float64(lon)/e7)) / 1000)
}

// IsFar reports whether a point lies so far from nearly all others that it is probably wrong.
func (s Spread) IsFar(lat, lon int32) bool { return s.radius > 0 && s.Distance(lat, lon) > 4*s.radius }
