package geopackage

import (
	"bytes"
	"errors"
	"math"
	"strings"
	"sync"

	"github.com/twpayne/go-geom"
	"github.com/twpayne/go-geom/encoding/ewkb"
	"github.com/twpayne/go-geom/encoding/wkb"
	"github.com/twpayne/go-geom/encoding/wkbcommon"
)

const (
	// maxElements bounds each list of a geometry. More would pass the limit of a cell's text anyway.
	maxElements = 4 << 20
	// maxCollections bounds the lists of geometries in one geometry, and so how deep they are nested.
	maxCollections = 1000
)

// limitElements keeps go-geom from allocating all that a damaged count asks for. The limit is a global of that library.
var limitElements = sync.OnceFunc(func() {
	wkbcommon.MaxGeometryElements = [4]int{0, maxElements, maxElements, maxElements}
})

// curved has the kinds that go-geom does not read. None of them is a place, so their names are enough.
var curved = map[int]string{
	8: "CIRCULARSTRING", 9: "COMPOUNDCURVE", 10: "CURVEPOLYGON", 11: "MULTICURVE", 12: "MULTISURFACE",
	15: "POLYHEDRALSURFACE", 16: "TIN", 17: "TRIANGLE",
}

// shapeOf returns a GeoPackage's geometry as WKT without heights. An empty geometry gives no text.
func shapeOf(blob []byte) (string, error) {
	// "GP", version, flags, system (4 bytes), a box whose kind is in the flags, and well-known binary
	const header = 8
	if len(blob) < header || string(blob[:2]) != "GP" {
		return "", errDamaged
	}
	box := []int{0, 32, 48, 48, 64, -1, -1, -1}[blob[3]>>1&7]
	if box < 0 || len(blob) < header+box {
		return "", errDamaged
	}
	binary := blob[header+box:]

	limitElements()
	g, err := wkb.Read(&shallowReader{rest: binary})
	if _, ok := errors.AsType[wkbcommon.ErrUnknownType](err); ok { // Older programs mark a height by the highest bit.
		g, err = ewkb.Read(&shallowReader{rest: binary})
	}
	if code, ok := errors.AsType[wkbcommon.ErrUnsupportedType](err); ok && curved[kindOf(uint32(code))] != "" {
		return curved[kindOf(uint32(code))], nil
	}
	if err != nil {
		return "", damaged(err)
	}

	// Programs write an empty point as NaN, or as the lowest number that there is.
	if p, ok := g.(*geom.Point); ok && (p.Empty() || math.IsNaN(p.X()) || p.X() == -math.MaxFloat64) {
		return "", nil
	}
	kind, list := wktOf(g)
	if list == "()" {
		return "", nil
	}
	return kind + " " + list, nil
}

// kindOf returns a geometry's type without its marks for height and measure.
func kindOf(code uint32) int { return int(code & 0xffff % 1000) }

// A shallowReader ends after maxCollections, because go-geom follows any nesting until the stack
// overflows. That library reads a single byte only at the start of a geometry, before its type.
type shallowReader struct {
	rest        []byte
	collections int
}

func (r *shallowReader) Read(p []byte) (int, error) {
	if len(p) == 1 && len(r.rest) >= 5 {
		code := wkbcommon.NDR.Uint32(r.rest[1:])
		if r.rest[0] == wkbcommon.XDRID {
			code = wkbcommon.XDR.Uint32(r.rest[1:])
		}
		if kindOf(code) >= wkbcommon.MultiPointID {
			r.collections++
		}
	}
	if r.collections > maxCollections {
		return 0, errors.New("a geometry has too many collections")
	}

	n, err := bytes.NewReader(r.rest).Read(p)
	r.rest = r.rest[n:]
	return n, err
}

// wktOf returns a geometry's kind and its list. go-geom's own WKT has heights, and would differ from
// the text that the same shape has in any other kind of file.
func wktOf(g geom.T) (kind, list string) {
	switch g := g.(type) {
	case *geom.Point:
		return "POINT", positions(g)
	case *geom.LineString:
		return "LINESTRING", positions(g)
	case *geom.Polygon:
		return "POLYGON", rings(g)
	case *geom.MultiPoint:
		return "MULTIPOINT", bracket(g.NumPoints(), func(i int) string { return positions(g.Point(i)) })
	case *geom.MultiLineString:
		return "MULTILINESTRING", bracket(g.NumLineStrings(), func(i int) string { return positions(g.LineString(i)) })
	case *geom.MultiPolygon:
		return "MULTIPOLYGON", bracket(g.NumPolygons(), func(i int) string { return rings(g.Polygon(i)) })
	case *geom.GeometryCollection:
		return "GEOMETRYCOLLECTION", bracket(g.NumGeoms(), func(i int) string {
			kind, list := wktOf(g.Geom(i))
			return kind + " " + list
		})
	}
	panic("go-geom has read a kind of geometry that is not known")
}

func rings(p *geom.Polygon) string {
	return bracket(p.NumLinearRings(), func(i int) string { return positions(p.LinearRing(i)) })
}

func positions(g geom.T) string {
	flat, stride := g.FlatCoords(), g.Stride()
	return bracket(len(flat)/stride, func(i int) string { return decimal(flat[i*stride]) + " " + decimal(flat[i*stride+1]) })
}

func bracket(n int, item func(i int) string) string {
	items := make([]string, n)
	for i := range items {
		items[i] = item(i)
	}
	return "(" + strings.Join(items, ", ") + ")"
}
