package coordinates

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"
)

//go:embed grids.txt
var gridsFile string

// localDatums has the datums of grids.txt.
var localDatums = map[string]*datum{
	"modern": &modern,
	"csrs":   {ellipsoid: modern.ellipsoid, move: [3]float64{-0.991, 1.9072, 0.5129}, turn: [3]float64{0.02579, 0.00965, 0.01166}}, // EPSG:1946
	"dhdn":   {ellipsoid: bessel, move: [3]float64{598.1, 73.7, 418.2}, turn: [3]float64{0.202, 0.045, -2.455}, ppm: 6.7},          // EPSG:1777
	"mgi":    {ellipsoid: bessel, move: [3]float64{577.326, 90.129, 463.919}, turn: [3]float64{5.137, 1.474, 5.297}, ppm: 2.4232},  // EPSG:1618
	"ggrs87": {ellipsoid: modern.ellipsoid, move: [3]float64{-199.87, 74.79, 246.62}},                                              // EPSG:1272
	"irish": {ellipsoid: ellipsoid{6377340.189, 1 / 299.3249646}, // EPSG:1954
		move: [3]float64{482.5, -130.6, 564.6}, turn: [3]float64{-1.042, -0.214, -0.631}, ppm: 8.15},
	"rome": {ellipsoid: international, regions: []region{ // Sardinia, Sicily and the mainland: EPSG:1662, 1664 and 1660
		{box{38.82, 41.31, 8.08, 9.89}, datum{move: [3]float64{-168.6, -34, 38.6}, turn: [3]float64{-0.374, -0.679, -1.379}, ppm: -9.48}},
		{box{36.59, 38.35, 12.36, 15.71}, datum{move: [3]float64{-50.2, -50.4, 84.8}, turn: [3]float64{-0.69, -2.012, 0.459}, ppm: -28.08}},
		{box{34.76, 47.1, 5.93, 18.99}, datum{move: [3]float64{-104.1, -49.1, -9.9}, turn: [3]float64{0.971, -2.917, 0.714}, ppm: -11.68}},
	}},
}

type localGrid struct {
	System
	countries string
}

var localGrids = sync.OnceValue(func() (all []localGrid) {
	methods := map[string]method{"tm": transverseMercator, "conic": lambertConic}
	units := map[string]float64{"m": 1, "ft": 0.3048, "ftUS": 1200.0 / 3937}
	for line := range strings.Lines(gridsFile) {
		if line[0] == '#' {
			continue
		}
		var g localGrid
		var datum, method, unit string
		p, b := &g.projection, &g.area
		numbers, name, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if _, err := fmt.Sscan(numbers, &g.Code, &g.countries, &datum, &method, &unit, &g.XIsNorthing,
			&p.lat0, &p.lon0, &p.scale, &p.x0, &p.y0, &p.lat1, &p.lat2, &b.south, &b.north, &b.west, &b.east); err != nil {
			panic("grids.txt: " + err.Error())
		}
		g.Code, g.Name, g.area = "EPSG:"+g.Code, name, b.grown(areaMargin)
		g.datum, p.method, g.unit = localDatums[datum], methods[method], units[unit]
		all = append(all, g)
	}
	return all
})

// LocalGrids lists a country's regional and older grids. A file or a person must name these,
// because the same numbers fit many of them.
func LocalGrids(country string) (out []System) {
	for _, g := range localGrids() {
		if len(country) == 2 && strings.Contains(g.countries, strings.ToUpper(country)) {
			out = append(out, g.System)
		}
	}
	return out
}

// IsLocal reports whether the system is among some country's LocalGrids.
func (s System) IsLocal() bool { return s.unit != 0 }
