package geopackage

import (
	"errors"
	"strings"
	"testing"
)

// These are little-endian parts of a geometry.
const (
	head       = "GP\x00\x01\xe6\x10\x00\x00"
	one        = "\x00\x00\x00\x00\x00\x00\xf0\x3f"
	two        = "\x00\x00\x00\x00\x00\x00\x00\x40"
	nan        = "\x00\x00\x00\x00\x00\x00\xf8\x7f"
	point      = "\x01\x01\x00\x00\x00" + one + two
	collection = "\x01\x07\x00\x00\x00\x01\x00\x00\x00" // of one geometry
)

var shapes = []struct{ name, blob, want string }{
	{"a point", head + point, "POINT (1 2)"},
	{"a box is skipped", "GP\x00\x03\xe6\x10\x00\x00" + one + one + two + two + point, "POINT (1 2)"},
	{"a height is left out", head + "\x01\xe9\x03\x00\x00" + one + two + two, "POINT (1 2)"},
	{"so is an older program's", head + "\x01\x01\x00\x00\x80" + one + two + two, "POINT (1 2)"},
	{"an empty point", head + "\x01\x01\x00\x00\x00" + nan + nan, ""},
	{"an empty polygon", head + "\x01\x03\x00\x00\x00\x00\x00\x00\x00", ""},
	{"a collection", head + collection + point, "GEOMETRYCOLLECTION (POINT (1 2))"},
	{"a curve has only its name", head + "\x01\xf4\x03\x00\x00\x00\x00\x00\x00", "MULTISURFACE"},
}

func TestShapes(t *testing.T) {
	for _, tc := range shapes {
		if got, err := shapeOf([]byte(tc.blob)); got != tc.want || err != nil {
			t.Errorf("%s: shapeOf = %q, %v, want %q", tc.name, got, err, tc.want)
		}
	}
}

func TestDamagedShapes(t *testing.T) {
	for name, blob := range map[string]string{
		"no header":           point,
		"a cut point":         head + point[:12],
		"an unknown kind":     head + "\x01\x63\x00\x00\x00" + one + two,
		"four billion points": head + "\x01\x02\x00\x00\x00\xff\xff\xff\xff",
		"endless nesting":     head + strings.Repeat(collection, maxCollections+1) + point,
	} {
		if got, err := shapeOf([]byte(blob)); !errors.Is(err, errDamaged) {
			t.Errorf("%s: shapeOf = %.50q, %v, want damage", name, got, err)
		}
	}
}

func FuzzShape(f *testing.F) {
	for _, tc := range shapes {
		f.Add([]byte(tc.blob))
	}
	f.Fuzz(func(t *testing.T, blob []byte) {
		if got, err := shapeOf(blob); strings.Count(got, "(") != strings.Count(got, ")") || err != nil && !errors.Is(err, errDamaged) {
			t.Errorf("shapeOf(%q) = %q, %v", blob, got, err)
		}
	})
}
