package web

import (
	"bytes"
	"encoding/json"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/serve/manners"
)

// features is a page's Data if the page is asked for as GeoJSON (RFC 7946).
type features struct {
	all     []feature
	total   int    // the places of all parts, or in all clusters; 0: one for each feature
	next    string // the address of the next part, if any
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
func (p point) coordinates() [2]float64 {
	return [2]float64{math.Round(p.longitude*1e7) / 1e7, math.Round(p.latitude*1e7) / 1e7}
}

func (f *features) add(g geometry, properties any) {
	f.all, f.encoded = append(f.all, feature{"Feature", g, properties}), nil
}

// addPoint adds a point. properties must give an object in JSON.
func (f *features) addPoint(p point, properties any) {
	f.add(geometry{"Point", onEarth(p.latitude, p.longitude).coordinates()}, properties)
}

// ringOf returns corners as the outer ring of a polygon: closed and anticlockwise (RFC 7946,
// section 3.1.6). It returns nil if they enclose nothing.
func ringOf(corners [][2]float64) [][2]float64 {
	var ring [][2]float64
	for _, c := range corners {
		ring = append(ring, onEarth(c[1], c[0]).coordinates())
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

// encode returns the features as a JSON array.
func (f *features) encode() (_ []byte, err error) {
	if len(f.all) == 0 {
		return []byte("[]"), nil
	}
	if f.encoded == nil {
		f.encoded, err = json.Marshal(f.all)
	}
	return f.encoded, err
}

func (v *visit) writeGeoJSON(p *page, b *bytes.Buffer) error {
	f := p.Data.(*features)
	head := struct {
		Type    string              `json:"type"`
		AsOf    string              `json:"as_of"`
		Total   int                 `json:"total"`
		Next    string              `json:"next,omitempty"`
		Unknown []manners.Parameter `json:"unknown_parameters,omitempty"`
		Pilot   string              `json:"pilot,omitempty"`
	}{"FeatureCollection", v.Day, max(f.total, len(f.all)), "", v.unknown, v.site.opts.pilotNotice()}
	if f.next != "" {
		head.Next = v.Absolute(f.next)
	}
	members, err := json.Marshal(head)
	if err != nil {
		return err
	}
	all, err := f.encode()
	b.Write(members[:len(members)-1]) // The object stays open.
	b.WriteString(`,"features":`)
	b.Write(all)
	b.WriteString("}\n")
	return err
}
