package coordinates

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"unicode"
)

// maxDepth is how deep the lists of a MultiPolygon go, with the positions themselves.
const maxDepth = 4

var (
	errGeometry = errors.New("its geometry is not well formed")
	errEmpty    = errors.New("its geometry is empty")
)

// geometryKinds has the types of WKT and GeoJSON, in upper case and without MULTI.
var geometryKinds = map[string]Kind{
	"POINT": Point, "LINESTRING": Line, "POLYGON": Polygon, "GEOMETRYCOLLECTION": Other,
	"CIRCULARSTRING": Other, "COMPOUNDCURVE": Other, "CURVEPOLYGON": Other, "CURVE": Other,
	"SURFACE": Other, "POLYHEDRALSURFACE": Other,
}

// node is a position, or a list of nodes.
type node struct {
	pair [2]string
	list []node
}

// shapeOf makes a shape of a geometry's type in upper case, and its coordinates.
func shapeOf(name string, n node) (Shape, error) {
	name, multi := strings.CutPrefix(name, "MULTI")
	kind, ok := geometryKinds[name]
	shape := Shape{Kind: kind, XFirst: true}
	switch {
	case !ok || (multi && len(n.list) == 0):
		return Shape{}, errGeometry
	case kind == Other, multi && len(n.list) > 1 && kind != Point:
		return Shape{Kind: Other, XFirst: true}, nil
	case multi && len(n.list) > 1:
		shape.Kind = Points
	case multi:
		n = n.list[0]
	}
	positions := n.list
	switch {
	case shape.Kind == Point:
		positions = []node{n}
	case shape.Kind == Polygon && len(n.list) > 0:
		positions = n.list[0].list
		shape.Holes = len(n.list) > 1
	}
	for _, p := range positions {
		if kind == Point && len(p.list) == 1 {
			p = p.list[0] // WKT puts a point between brackets.
		}
		if p.pair[0] == "" {
			return Shape{}, errGeometry
		}
		shape.Pairs = append(shape.Pairs, p.pair)
	}
	if last := len(shape.Pairs) - 1; kind == Polygon && last > 0 {
		if !samePair(shape.Pairs[0], shape.Pairs[last]) { // A spreadsheet may have cut it off.
			return Shape{}, errors.New("the ring does not end where it begins")
		}
		shape.Pairs = shape.Pairs[:last]
	}
	if (kind == Line && len(shape.Pairs) < 2) || (kind == Polygon && len(shape.Pairs) < 3) {
		return Shape{}, errGeometry
	}
	return shape, nil
}

func samePair(a, b [2]string) bool {
	return slices.EqualFunc(a[:], b[:], func(a, b string) bool {
		m, _ := readNumber(a)
		n, _ := readNumber(b)
		return m.value == n.value
	})
}

// cutType splits WKT after its type and the letters for height and measure.
func cutType(s string) (name, rest string, ok bool) {
	rest = strings.TrimLeftFunc(s, func(r rune) bool { return r <= unicode.MaxASCII && unicode.IsLetter(r) })
	name = strings.TrimRight(strings.ToUpper(s[:len(s)-len(rest)]), "ZM")
	_, ok = geometryKinds[strings.TrimPrefix(name, "MULTI")]
	rest = strings.TrimLeft(rest, "ZMzm \t\r\n")
	return name, rest, ok && (strings.HasPrefix(rest, "(") || strings.EqualFold(rest, "EMPTY"))
}

func hasSRID(s string) bool { return len(s) > 5 && strings.EqualFold(s[:5], "SRID=") }

func isWKT(s string) bool {
	_, _, ok := cutType(s)
	return ok || hasSRID(s)
}

func parseWKT(s string) (Shape, error) {
	var crs string
	if hasSRID(s) {
		digits, rest := cutDigits(s[5:])
		if digits == "" || !strings.HasPrefix(rest, ";") {
			return Shape{}, errGeometry
		}
		if digits != "0" { // PostGIS writes 0 for a system that is not known.
			crs = "EPSG:" + digits
		}
		s = strings.TrimSpace(rest[1:])
	}
	name, body, ok := cutType(s)
	if name == "GEOMETRYCOLLECTION" && ok && strings.HasSuffix(body, ")") {
		if shape, err := parseTyped(cutType(strings.TrimSpace(body[1 : len(body)-1]))); err == nil {
			shape.CRS = crs
			return shape, nil
		}
	}
	shape, err := parseTyped(name, body, ok)
	if err != nil {
		return Shape{}, err
	}
	shape.CRS = crs
	return shape, nil
}

// parseTyped reads what cutType returns.
func parseTyped(name, body string, ok bool) (Shape, error) {
	switch {
	case !ok:
		return Shape{}, errGeometry
	case body[0] != '(':
		return Shape{}, errEmpty
	case geometryKinds[strings.TrimPrefix(name, "MULTI")] == Other:
		return Shape{Kind: Other, XFirst: true}, nil
	}
	n, rest, ok := cutNode(body, maxDepth)
	if !ok || rest != "" {
		return Shape{}, errGeometry
	}
	return shapeOf(name, n)
}

// cutNode splits WKT after a position, or after a list between brackets.
func cutNode(s string, depth int) (n node, rest string, ok bool) {
	s = strings.TrimSpace(s)
	if !strings.HasPrefix(s, "(") {
		end := strings.IndexAny(s, ",)")
		if end < 0 {
			return n, "", false
		}
		numbers := strings.Fields(s[:end])
		if len(numbers) < 2 || len(numbers) > 4 || !isPlain(numbers[0]) || !isPlain(numbers[1]) {
			return n, "", false
		}
		return node{pair: [2]string(numbers)}, s[end:], true
	}
	for depth > 1 {
		child, rest, ok := cutNode(s[1:], depth-1)
		if !ok || rest == "" || (rest[0] != ',' && rest[0] != ')') {
			break
		}
		n.list = append(n.list, child)
		if rest[0] == ')' {
			return n, strings.TrimSpace(rest[1:]), true
		}
		s = rest
	}
	return n, "", false
}

type geoJSON struct {
	Type        string    `json:"type"`
	Coordinates any       `json:"coordinates"`
	Geometries  []geoJSON `json:"geometries"`
	CRS         struct {
		Properties struct {
			Name string `json:"name"`
		} `json:"properties"`
	} `json:"crs"`
}

func parseGeoJSON(s string) (Shape, error) {
	if !strings.Contains(s, `"`) {
		s = strings.ReplaceAll(s, "'", `"`) // as Python prints it
	}
	decoder := json.NewDecoder(strings.NewReader(s))
	decoder.UseNumber()
	var g geoJSON
	if err := decoder.Decode(&g); err != nil || decoder.InputOffset() != int64(len(s)) {
		return Shape{}, errGeometry
	}
	crs := g.CRS.Properties.Name
	if len(g.Geometries) == 1 {
		g = g.Geometries[0]
	}
	shape, err := shapeOf(strings.ToUpper(g.Type), nodeOf(g.Coordinates))
	if err != nil {
		return Shape{}, err
	}
	shape.CRS = crs
	return shape, nil
}

// nodeOf converts GeoJSON's coordinates. What is neither a position nor a list gives an empty node.
func nodeOf(v any) node {
	list, _ := v.([]any)
	if len(list) >= 2 {
		x, _ := list[0].(json.Number)
		y, _ := list[1].(json.Number)
		if isPlain(string(x)) && isPlain(string(y)) {
			return node{pair: [2]string{string(x), string(y)}}
		}
	}
	var n node
	for _, item := range list {
		n.list = append(n.list, nodeOf(item))
	}
	return n
}
