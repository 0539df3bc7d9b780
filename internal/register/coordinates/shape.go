package coordinates

import (
	"errors"
	"strings"
	"unicode"
)

// Kind is what sort of geometry a shape is.
type Kind int

// The kinds. Other is a geometry of several lines or polygons, or of a rarer type.
const (
	Point Kind = iota
	Points
	Line
	Polygon
	Other
)

// Shape is the geometry in one cell.
type Shape struct {
	Kind Kind
	// Pairs are the points as written, for [System.Point]. Of a polygon they are the outer ring
	// without the repeated corner. Other has none.
	Pairs [][2]string
	// XFirst is set if the notation says that the easting or the longitude is first. A pair with
	// hemispheres is put in that order.
	XFirst bool
	// Holes is set if a polygon has inner rings.
	Holes bool
	// CRS is the system that the cell names, such as "EPSG:28992", for [Lookup]; or "".
	CRS string
}

var errShape = errors.New("it is neither a pair of coordinates nor a geometry")

// ParseShape reads a pair of numbers or angles, WKT, EWKT, a GeoJSON geometry, or an address that
// ends in "(latitude, longitude)", as Socrata writes it. A geometry of several parts that has only
// one counts as that part. Heights and measures are dropped.
func ParseShape(s string) (Shape, error) {
	s = fold(s)
	if s == "" {
		return Shape{}, errShape
	}
	if s[0] == '{' && strings.Contains(s, "type") {
		return parseGeoJSON(s)
	}
	if isWKT(s) {
		return parseWKT(s)
	}
	if strings.Contains("()[]{}", s[:1]+s[len(s)-1:]) && len(s) > 2 {
		return parsePair(strings.TrimSpace(s[1 : len(s)-1]))
	}
	if i := strings.LastIndexByte(s, '('); i > 0 && s[len(s)-1] == ')' {
		// An address may end in other numbers between brackets, such as "(2, 3)".
		pair := s[i+1 : len(s)-1]
		if strings.Count(pair, ".") != 2 || !strings.Contains(pair, ",") {
			return Shape{}, errShape
		}
		return parsePair(pair)
	}
	shape, err := parsePair(s)
	if err != nil {
		return Shape{}, err
	}
	// "52,37", "155 000" and "52° 22" are one number each.
	_, _, isAngle := readAngle(s)
	if _, err := readNumber(s); err == nil || isAngle {
		return Shape{}, errShape
	}
	return shape, nil
}

// parsePair splits s at the one place where both sides are coordinates.
func parsePair(s string) (Shape, error) {
	const separators = " \t\r\n,;/|"
	if len(s) > maxCell || !strings.ContainsFunc(s, unicode.IsNumber) {
		return Shape{}, errShape
	}
	var shape Shape
	for at := 0; ; {
		i := strings.IndexAny(s[at:], separators)
		if i < 0 {
			break
		}
		first := s[:at+i]
		second := strings.TrimLeft(s[at+i:], separators)
		at = len(s) - len(second)
		between := s[len(first):at]
		// In "52.1,4,10" a comma can't both part numbers and begin decimals.
		if len(strings.TrimSpace(between)) > 1 || (between == "," && strings.Count(s, ",") > 1) {
			continue
		}
		pair, xFirst, ok := pairOf(first, second)
		if !ok {
			continue
		}
		if shape.Pairs != nil {
			return Shape{}, errShape
		}
		shape = Shape{Kind: Point, Pairs: [][2]string{pair}, XFirst: xFirst}
	}
	if shape.Pairs == nil {
		return Shape{}, errShape
	}
	return shape, nil
}

func pairOf(first, second string) (pair [2]string, xFirst, ok bool) {
	if isPlain(first) && isPlain(second) {
		return [2]string{first, second}, false, true
	}
	_, a, firstOK := readAngle(first)
	_, b, secondOK := readAngle(second)
	switch {
	case !firstOK || !secondOK:
		return pair, false, false
	case a == 0 && b == 0:
		return [2]string{first, second}, false, true
	case a == 0 || b == 0 || axisOf(a) == axisOf(b):
		return pair, false, false
	case axisOf(a) == Latitude:
		return [2]string{second, first}, true, true
	}
	return [2]string{first, second}, true, true
}

// isPlain reports whether s is a number without marks between thousands.
func isPlain(s string) bool {
	s, _ = cutSign(s)
	d, rest := cutDecimal(s)
	if rest == "" {
		return !d.empty()
	}
	_, ok := d.shifted(rest)
	return ok
}
