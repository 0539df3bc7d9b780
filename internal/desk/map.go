package desk

import (
	"encoding/json"
	"net/http"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/serve/streetmap"
)

// box is a rectangle in degrees: west, south, east and north.
type box [4]float64

// degrees returns a point's longitude and latitude.
func degrees(p *declarationv1.Point) (lon, lat float64) {
	return float64(p.GetLongitudeE7()) / 1e7, float64(p.GetLatitudeE7()) / 1e7
}

func (b *box) holds(p *declarationv1.Point) bool {
	lon, lat := degrees(p)
	return b[0] <= lon && lon <= b[2] && b[1] <= lat && lat <= b[3]
}

// touches reports whether b overlaps the box around some points.
func (b *box) touches(points []*declarationv1.Point) bool {
	west, south, east, north := 180.0, 90.0, -180.0, -90.0
	for _, p := range points {
		lon, lat := degrees(p)
		west, south, east, north = min(west, lon), min(south, lat), max(east, lon), max(north, lat)
	}
	return west <= b[2] && b[0] <= east && south <= b[3] && b[1] <= north
}

// streetMap is what the templates and the script desk.ts of package streetmap need to show a map.
type streetMap struct {
	Script string `json:"-"`
	// Node and Host name the servers of Streets and of Raster, for the officer.
	Node string `json:"-"`
	Host string `json:"-"`

	Words json.RawMessage `json:"words"`
	// Streets is the address of the node's street map, or "" if the node has none.
	Streets string `json:"streets,omitempty"`
	// Raster is the pattern of the raster tiles' addresses.
	Raster string `json:"raster"`
	// Credit is the attribution of the raster tiles, or "" for OpenStreetMap's.
	Credit string `json:"credit,omitempty"`
	// Home is a view of the city, or nil if nothing tells where that is.
	Home *box `json:"home,omitempty"`
}

// Settings returns the map as JSON.
func (m *streetMap) Settings() (string, error) {
	b, err := json.Marshal(m)
	return string(b), err
}

// streetMap returns a map that begins at the city's street map, or else at its newest place.
func (v *visit) streetMap() *streetMap {
	d := v.desk
	m := &streetMap{
		Script: v.Link(streetmap.Prefix() + "desk.js"),
		Host:   hostOf(d.raster()),
		Words:  json.RawMessage(streetmap.Words(func(id string) string { return v.Text(id) })),
		Raster: d.base + "/tiles/{z}/{x}/{y}",
		Home:   v.cityBounds(),
	}
	if d.raster() != openStreetMap {
		m.Credit = m.Host
	}
	if m.Home == nil {
		m.Home = d.newestPlace()
		return m
	}
	m.Streets, m.Node = v.Link("/map.pmtiles"), hostOf(d.opts.Workspace.Node)
	return m
}

// newestPlace returns the streets around the last place that the city has declared, or nil.
func (d *Desk) newestPlace() *box {
	const margin = 0.001 // degrees
	for _, r := range slices.Backward(d.known.records) {
		points := []*declarationv1.Point{r.Body.GetMember().GetLocation()}
		for _, s := range r.Body.GetDeployment().GetSites() {
			points = append(points, s.GetPoint())
		}
		if i := slices.IndexFunc(points, func(p *declarationv1.Point) bool { return p != nil }); i >= 0 {
			lon, lat := degrees(points[i])
			return &box{lon - margin, lat - margin, lon + margin, lat + margin}
		}
	}
	return nil
}

func serveMapFile(w http.ResponseWriter, r *http.Request) {
	if !streetmap.Serve(w, r, r.PathValue("name")) {
		http.NotFound(w, r)
	}
}
