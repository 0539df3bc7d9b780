package coordinates

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"sync"
)

//go:embed countries.txt
var countriesFile string

var countryBoxes = sync.OnceValue(func() map[string][]box { return parseCountries(countriesFile) })

// box is an area between two parallels and two meridians, in degrees.
type box struct{ south, north, west, east float64 }

// holds is false for NaN.
func (b box) holds(lat, lon float64) bool {
	return lat >= b.south && lat <= b.north && lon >= b.west && lon <= b.east
}

func (b box) grown(by float64) box {
	return box{b.south - by, b.north + by, max(b.west-by, -180), min(b.east+by, 180)}
}

func parseCountries(file string) map[string][]box {
	boxes := map[string][]box{}
	for line := range strings.Lines(file) {
		if line[0] == '#' {
			continue
		}
		fields := strings.Fields(line)
		var n [4]float64
		for i := range n {
			var err error
			n[i], err = strconv.ParseFloat(fields[i+1], 64)
			if err != nil {
				panic("countries.txt: " + err.Error())
			}
		}
		boxes[fields[0]] = append(boxes[fields[0]], box{n[0], n[1], n[2], n[3]})
	}
	return boxes
}

// InCountry reports whether a point, in 1e-7 degrees, may lie in a country of ISO 3166-1. It goes
// by generous boxes: outside is sure, inside is not. known is false for any other code.
func InCountry(country string, lat, lon int32) (inside, known bool) {
	boxes, known := countryBoxes()[strings.ToUpper(country)]
	return slices.ContainsFunc(boxes, func(b box) bool { return b.holds(float64(lat)/e7, float64(lon)/e7) }), known
}

// Grids lists the grids that a table from a country is likely to use: the usual ones, then its
// other UTM zones, then Web Mercator. No two of them agree to within 5 m. The same numbers often
// lie in the country in several, as in two UTM zones or in Japan's plane systems.
func Grids(country string) []System {
	country = strings.ToUpper(country)
	codes := slices.Clone(usualGrids[country])
	for _, b := range countryBoxes()[country] {
		for zone := zoneOf(b.west); zone <= zoneOf(b.east); zone++ {
			if b.north > 0 {
				codes = append(codes, 32600+zone)
			}
			if b.south < 0 {
				codes = append(codes, 32700+zone)
			}
		}
	}
	var systems []System
	for _, code := range append(codes, 3857) {
		s, ok := systemOf(code)
		same := func(t System) bool { return t.projection == s.projection && t.datum == s.datum }
		if ok && !slices.ContainsFunc(systems, same) {
			systems = append(systems, s)
		}
	}
	return systems
}

// IsUsualIn reports whether a country's offices mostly use the grid.
func (s System) IsUsualIn(country string) bool {
	return slices.ContainsFunc(usualGrids[strings.ToUpper(country)], func(code int) bool { return s.Code == "EPSG:"+strconv.Itoa(code) })
}

func zoneOf(lon float64) int { return min(int(lon+180)/6+1, 60) }
