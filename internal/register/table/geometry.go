package table

import (
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// geoJSONTypes gives the name in WKT of each geometry of RFC 7946, and its levels of lists above a
// position.
var geoJSONTypes = map[string]struct {
	name   string
	levels int
}{
	"Point":           {"POINT", 0},
	"MultiPoint":      {"MULTIPOINT", 1},
	"LineString":      {"LINESTRING", 1},
	"MultiLineString": {"MULTILINESTRING", 2},
	"Polygon":         {"POLYGON", 2},
	"MultiPolygon":    {"MULTIPOLYGON", 3},
}

// appendGeoJSON writes a GeoJSON geometry as WKT, and reports whether v is one. An empty geometry
// gives no text.
func appendGeoJSON(out []byte, v value) ([]byte, bool) {
	var kind, coordinates, parts value
	for key, member := range v.members() {
		switch string(key) {
		case "type":
			kind = member
		case "coordinates":
			coordinates = member
		case "geometries":
			parts = member
		}
	}
	if t, ok := geoJSONTypes[string(kind.text())]; ok && coordinates != nil {
		return appendShape(out, t.name, coordinates, t.levels)
	}
	if !kind.is("GeometryCollection") {
		return out, false
	}
	var texts []string
	for part := range parts.items() {
		text, ok := appendGeoJSON(nil, part)
		if !ok {
			return out, false
		}
		if len(text) > 0 {
			texts = append(texts, string(text))
		}
	}
	return append(out, collect(texts)...), true
}

func collect(shapes []string) string {
	if len(shapes) == 0 {
		return ""
	}
	return "GEOMETRYCOLLECTION (" + strings.Join(shapes, ", ") + ")"
}

// appendArcGIS is like appendGeoJSON for the geometries of ArcGIS. All rings make one polygon.
func appendArcGIS(out []byte, v value) ([]byte, bool) {
	if x, y := v.get("x"), v.get("y"); x != nil {
		if x.isNull() || x.is("NaN") {
			return out, true
		}
		out = append(append(out, "POINT ("...), x.text()...)
		out = append(append(out, ' '), y.text()...)
		return append(out, ')'), value(x.text()).isNumber() && value(y.text()).isNumber()
	}
	for key, member := range v.members() {
		switch string(key) {
		case "points":
			return appendShape(out, "MULTIPOINT", member, 1)
		case "paths":
			return appendShape(out, "MULTILINESTRING", member, 2)
		case "rings":
			return appendShape(out, "POLYGON", member, 2)
		}
	}
	return out, false
}

func appendShape(out []byte, name string, coordinates value, levels int) ([]byte, bool) {
	if coordinates.first() == nil {
		return out, coordinates.isList() || coordinates.isNull()
	}
	out = append(append(out, name...), ' ')
	return appendPositions(out, coordinates, levels, name == "POINT" || name == "MULTIPOINT")
}

// appendPositions writes nested positions. WKT has brackets around a position only if it is a
// point.
func appendPositions(out []byte, v value, levels int, points bool) ([]byte, bool) {
	brackets := levels > 0 || points
	if brackets {
		out = append(out, '(')
	}
	n, ok := 0, true
	for item := range v.items() {
		switch {
		case levels > 0:
			if n > 0 {
				out = append(out, ", "...)
			}
			out, ok = appendPositions(out, item, levels-1, points)
		case n < 2:
			if n > 0 {
				out = append(out, ' ')
			}
			out = append(out, item.text()...)
			ok = value(item.text()).isNumber()
		}
		if !ok {
			return out, false
		}
		n++
	}
	if brackets {
		out = append(out, ')')
	}
	return out, n > 1 || n == 1 && levels > 0
}

var epsgCode = lazy.Regexp(`(?i)(?:^|EPSG\b.*[:/#])(\d+)$`)

// findCRS returns the coordinate system that an envelope names, or else fallback. One that has no
// EPSG code is returned as written, since the coordinates are then not known to be degrees.
func findCRS(meta map[string]string, fallback string) string {
	for _, key := range []string{
		"crs.properties.name", "crs.properties.code", "spatialReference.latestWkid", "spatialReference.wkid",
		"spatialReference.wkt",
	} {
		name := meta[key]
		switch m := epsgCode.FindStringSubmatch(name); {
		case name == "":
		case strings.HasSuffix(name, "CRS84"):
			return "EPSG:4326"
		case key == "spatialReference.wkt":
			return coordinates.FromWKT(name)
		case m == nil:
			return clip(name)
		case m[1] == "102100" || m[1] == "102113" || m[1] == "900913": // older codes of Web Mercator
			return "EPSG:3857"
		default:
			return "EPSG:" + m[1]
		}
	}
	return fallback
}
