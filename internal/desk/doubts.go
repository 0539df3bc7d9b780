package desk

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// doubt is why a position may be wrong. It is the end of the id of a message.
type doubt string

const (
	atZero      doubt = "zero"    // as empty cells give
	swapped     doubt = "swapped" // it would fit with latitude and longitude exchanged
	farFromRest doubt = "far"
	offTheMap   doubt = "outside"
)

// surroundings are what a position is held against.
type surroundings struct {
	country string // of the city, or ""
	city    *box   // what its street map covers, or nil
	spread  coordinates.Spread
}

// doubtOf returns why a point may be wrong, or "".
func (s surroundings) doubtOf(p *declarationv1.Point) doubt {
	lat, lon := p.GetLatitudeE7(), p.GetLongitudeE7()
	switch {
	case lat == 0 && lon == 0:
		return atZero
	case s.isSwapped(p):
		return swapped
	case s.spread.IsFar(lat, lon):
		return farFromRest
	case s.city != nil && !s.city.holds(p):
		return offTheMap
	}
	return ""
}

// isSwapped reports whether a point misses the city's map, its country or the rest of its list, and
// would lie there with its two numbers exchanged. The map and the country come first: where most of
// a list is swapped, the few right points are the ones that lie far from the rest.
func (s surroundings) isSwapped(p *declarationv1.Point) bool {
	lat, lon := p.GetLatitudeE7(), p.GetLongitudeE7()
	if max(lon, -lon) > 90e7 {
		return false
	}
	other := &declarationv1.Point{LatitudeE7: &lon, LongitudeE7: &lat}
	if s.city != nil && (s.city.holds(p) || s.city.holds(other)) {
		return !s.city.holds(p)
	}
	isHome, _ := coordinates.InCountry(s.country, lat, lon)
	otherIsHome, _ := coordinates.InCountry(s.country, lon, lat)
	if isHome != otherIsHome {
		return otherIsHome
	}
	return s.spread.IsFar(lat, lon) && !s.spread.IsFar(lon, lat)
}
