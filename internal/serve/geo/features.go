package geo

import (
	"encoding/json"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// Features is a collection of GeoJSON (RFC 7946).
type Features struct {
	all     []feature
	Total   int    // the places of all parts, or in all clusters
	Next    string // the address of the next part, if any
	encoded []byte // all as JSON, if somebody has asked for it since the last addition
}

type feature struct {
	Type       string   `json:"type"`
	Geometry   geometry `json:"geometry"`
	Properties any      `json:"properties"`
}

type geometry struct {
	Type        string `json:"type"`
	Coordinates any    `json:"coordinates"`
}

// coordinates returns the point in the order of GeoJSON, to a centimetre.
func (p Point) coordinates() [2]float64 {
	return [2]float64{math.Round(p.Longitude*1e7) / 1e7, math.Round(p.Latitude*1e7) / 1e7}
}

func (f *Features) add(g geometry, properties any) {
	f.all, f.encoded = append(f.all, feature{"Feature", g, properties}), nil
}

// AddPoint adds a point. properties must give an object in JSON.
func (f *Features) AddPoint(p Point, properties any) {
	f.add(geometry{"Point", OnEarth(p.Latitude, p.Longitude).coordinates()}, properties)
}

// AddPlace adds the area of a site, or its position if the corners enclose nothing.
func (f *Features) AddPlace(s index.Site, corners [][2]float64, properties any) {
	if ring := ringOf(corners); ring != nil {
		f.add(geometry{"Polygon", [][][2]float64{ring}}, properties)
	} else {
		f.AddPoint(positionOf(s), properties)
	}
}

// ringOf returns corners as the outer ring of a polygon: closed and anticlockwise (RFC 7946,
// section 3.1.6). It returns nil if they enclose nothing.
func ringOf(corners [][2]float64) [][2]float64 {
	var ring [][2]float64
	for _, c := range corners {
		ring = append(ring, OnEarth(c[1], c[0]).coordinates())
	}
	if len(ring) < 3 {
		return nil
	}
	if ring = slices.Compact(append(ring, ring[0])); len(ring) < 4 {
		return nil
	}
	area, o := 0.0, ring[0]
	for i, c := range ring[1:] {
		area += (ring[i][0]-o[0])*(c[1]-o[1]) - (c[0]-o[0])*(ring[i][1]-o[1])
	}
	if area < 0 {
		slices.Reverse(ring)
	}
	return ring
}

// Encode returns the features as a JSON array.
func (f *Features) Encode() (_ []byte, err error) {
	if len(f.all) == 0 {
		return []byte("[]"), nil
	}
	if f.encoded == nil {
		f.encoded, err = json.Marshal(f.all)
	}
	return f.encoded, err
}
