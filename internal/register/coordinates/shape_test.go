package coordinates

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestParseShape(t *testing.T) {
	type pairs = [][2]string
	triangle := pairs{{"1", "2"}, {"3", "4"}, {"5", "2"}}
	for _, c := range []struct {
		want  Shape
		cells []string
	}{
		{Shape{Pairs: pairs{{"39.3", "-76.6"}}}, []string{
			"(39.3, -76.6)", "39.3 -76.6", "39.3,-76.6", "[39.3,-76.6]", "39.3 / -76.6", "（39.3，−76.6）",
			"100 HOLLIDAY ST (REAR)\nBaltimore, MD\n(39.3, -76.6)", "Point Breeze (39.3, -76.6)",
		}},
		{Shape{Pairs: pairs{{"35,689", "139,691"}}}, []string{"35,689; 139,691", "35,689 139,691", "35,689, 139,691"}},
		{Shape{Pairs: pairs{{"121000", "487000"}}}, []string{"121000 487000", "(121000,487000)"}},
		{Shape{Pairs: pairs{{"52 22 12", "4 53 24"}}}, []string{"52 22 12 4 53 24"}},
		{Shape{Pairs: pairs{{`4°53'24"E`, `52°22'12"N`}}, XFirst: true}, []string{`52°22'12"N 4°53'24"E`, `4°53'24"E, 52°22'12"N`}},
		{Shape{Pairs: pairs{{"E 4 53.1", "N 52 22.5"}}, XFirst: true}, []string{"N 52 22.5 E 4 53.1"}},
		{Shape{Pairs: pairs{{"4.9", "52.30"}}, XFirst: true}, []string{
			"POINT (4.9 52.30)", "point(4.9 52.30)", "POINT Z (4.9 52.30 1)", "PointZM(4.9 52.30 1 2)", "SRID=0;POINT(4.9 52.30)",
			"MULTIPOINT (4.9 52.30)", "MULTIPOINT ((4.9 52.30))", "GEOMETRYCOLLECTION (POINT (4.9 52.30))",
			`{"coordinates": [4.9, 52.30, 1], "type": "Point"}`, `{'type': 'MultiPoint', 'coordinates': [[4.9, 52.30]]}`,
		}},
		{Shape{Pairs: pairs{{"1", "2"}}, XFirst: true, CRS: "EPSG:28992"}, []string{
			"SRID=28992;POINT(1 2)", `{"type":"Point","coordinates":[1,2],"crs":{"properties":{"name":"EPSG:28992"}}}`,
		}},
		{Shape{Kind: Points, Pairs: triangle, XFirst: true}, []string{"MULTIPOINT (1 2, 3 4, 5 2)", "MULTIPOINT ((1 2), (3 4), (5 2))"}},
		{Shape{Kind: Line, Pairs: triangle, XFirst: true}, []string{"LINESTRING (1 2, 3 4, 5 2)", "MULTILINESTRING ((1 2, 3 4, 5 2))"}},
		{Shape{Kind: Polygon, Pairs: triangle, XFirst: true}, []string{
			"POLYGON ((1 2, 3 4, 5 2, 1.0 2.0))", "MULTIPOLYGON (((1 2, 3 4, 5 2, 1 2)))",
			`{"type":"Polygon","coordinates":[[[1,2],[3,4],[5,2],[1,2]]]}`,
		}},
		{Shape{Kind: Polygon, Pairs: triangle, XFirst: true, Holes: true}, []string{"POLYGON ((1 2, 3 4, 5 2, 1 2), (2 2, 3 3, 4 2, 2 2))"}},
		{Shape{Kind: Other, XFirst: true}, []string{
			"MULTIPOLYGON (((1 2, 3 4, 5 2, 1 2)), ((1 2, 3 4, 5 2, 1 2)))", "GEOMETRYCOLLECTION (POINT (1 2), POINT (3 4))",
		}},
	} {
		for _, s := range c.cells {
			got, err := ParseShape(s)
			if diff := cmp.Diff(c.want, got); diff != "" || err != nil {
				t.Errorf("ParseShape(%q): %v (-want +got):\n%s", s, err, diff)
			}
		}
	}
	for _, s := range []string{
		"", "()", "52.37", "52,37", "155 000", "52° 22'", "52 22 N", "52,37,4,89", "4.9,52.3,0", "1 2 3 4", "52.3 N 4.9", "52N 4N",
		"Main Street 12, 14", "Gates (2, 3)", "POINT EMPTY", "POINT (1)", "POINT (1 2", "POINT (1 2) x", "POINT (1 2, 3 4)",
		"POINT (4,9 52,3)", "POLYGON ((1 2, 3 4, 1 2))", "POLYGON (1 2, 3 4, 5 6)", "SRID=x;POINT(1 2)", "POINT " + strings.Repeat("(", 1e5),
		`{"type":"Point","coordinates":[1]}`, `{"type":"Point","coordinates":["a","b"]}`, `{"type":"Point","coordinates":[1,2]} {}`,
	} {
		if got, err := ParseShape(s); err == nil {
			t.Errorf("ParseShape(%.40q) = %v, want an error", s, got)
		}
	}
}

func FuzzParseShape(f *testing.F) {
	for _, s := range []string{
		"(39.3, -76.6)", `52°22'N 4°53'E`, "SRID=1;MULTIPOLYGON Z(((1 2,3 4,5 2,1 2)))", "GEOMETRYCOLLECTION(POINT(1 2))",
		`{"type":"Point","coordinates":[1,2]}`,
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		shape, err := ParseShape(s)
		if err == nil && ((shape.Kind == Other) != (len(shape.Pairs) == 0) || (shape.Kind == Point && len(shape.Pairs) != 1)) {
			t.Errorf("ParseShape(%q) = %v", s, shape)
		}
		for _, pair := range shape.Pairs {
			for _, n := range pair {
				if _, _, ok := readAngle(n); !ok && !isPlain(n) {
					t.Errorf("ParseShape(%q) has the coordinate %q", s, n)
				}
			}
		}
	})
}
