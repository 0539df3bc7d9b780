package coordinates

import (
	"errors"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func lookup(t testing.TB, code string) System {
	t.Helper()
	s, err := Lookup(code)
	if err != nil {
		t.Fatalf("Lookup(%q): %v", code, err)
	}
	return s
}

// records returns the fields of a file's lines, without its comments.
func records(t *testing.T, name string) (all [][]string) {
	t.Helper()
	file, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(file)) {
		if line[0] != '#' {
			all = append(all, strings.Fields(line))
		}
	}
	return all
}

func TestEveryGridAgreesWithPROJ(t *testing.T) {
	checked := map[string]bool{}
	var worst float64
	for _, fields := range records(t, "testdata/points.txt") {
		s := lookup(t, fields[0])
		checked[s.Code] = true
		most := 1.0 // metres
		if s.datum == &ed50 || s.datum == localDatums["dhdn"] {
			most = 3 // PROJ has more regional shifts.
		}
		for p := range slices.Chunk(fields[1:], 4) {
			lat, lon, err := s.Point(p[0], p[1])
			wantLat, _ := strconv.ParseFloat(p[2], 64)
			wantLon, _ := strconv.ParseFloat(p[3], 64)
			off := 111_200 * math.Hypot(float64(lat)/e7-wantLat, (float64(lon)/e7-wantLon)*math.Cos(wantLat*radian))
			if err != nil || off > most || lat%10 != 0 || lon%10 != 0 {
				t.Errorf("%s: Point(%s, %s) = %d, %d, %v, want %s, %s", s.Code, p[0], p[1], lat, lon, err, p[2], p[3])
			}
			worst = max(worst, off)
		}
	}
	for code := range 40_000 {
		if s, ok := systemOf(code); ok && !s.IsDegrees() && !checked[s.Code] {
			t.Errorf("%s has no points in testdata/points.txt", s.Code)
		}
	}
	t.Logf("%d grids, at most %.1f m from PROJ", len(checked), worst)
}

func TestLookup(t *testing.T) {
	for want, codes := range map[string][]string{
		"EPSG:27700": {"27700", " epsg:27700", "urn:ogc:def:crs:EPSG::27700", "urn:ogc:def:crs:EPSG:6.6:27700", "http://www.opengis.net/def/crs/EPSG/0/27700"},
		"EPSG:4326":  {"4326", "CRS84", "urn:ogc:def:crs:OGC:1.3:CRS84", "WGS84"},
		"EPSG:3857":  {"102100", "ESRI:102100", "EPSG:900913"},
	} {
		for _, code := range codes {
			if s := lookup(t, code); s.Code != want || s.IsDegrees() != (want == "EPSG:4326") {
				t.Errorf("Lookup(%q) = %v, want %s", code, s, want)
			}
		}
	}
	for _, code := range []string{"", "EPSG:", "EPSG:5514", "EPSG:4301", "32661", "IGNF:27700", "-4326"} {
		if s, err := Lookup(code); err == nil {
			t.Errorf("Lookup(%q) = %s, want an error", code, s.Code)
		}
	}
}

func TestPointRefuses(t *testing.T) {
	for _, c := range []struct {
		code, x, y string
		want       error
	}{
		{"4326", "0", "0.0", ErrZero},
		{"6677", "0", "0", ErrZero},
		{"4326", "52.3", "104.9", errBeyond90},
		{"27700", "-0.1275", "51.5072", errSmall},
		{"27700", "530.123", "180.456", ErrThousands},
		{"27700", "530.123", "1.180.456", ErrThousands},
		{"6677", "123.456", "-35123.456", nil},
		{"28992", "487000", "121000", errOutside},
		{"25830", "4474000", "440000", errOutside},
		{"32631", "1400000", "5000000", errOutside},
		{"32631", "500000", "45000000", errOutside},
		{"3857", "30000000", "5000000", errOutside},
		{"23038", "500000", "3300000", errOutside},
		{"5174", "389000", "186000", nil},   // Busan, in the central belt
		{"25833", "-32000", "6734000", nil}, // Bergen, in the zone of all Norway
	} {
		if _, _, err := lookup(t, c.code).Point(c.x, c.y); !errors.Is(err, c.want) {
			t.Errorf("%s: Point(%s, %s): %v, want %v", c.code, c.x, c.y, err, c.want)
		}
	}
	if _, _, err := (System{}).Point("121000", "487000"); err == nil {
		t.Error("the zero System gave a point")
	}
}

func TestEveryCountryHoldsItsCities(t *testing.T) {
	// These cities come from another source than the boxes, and are rounded to whole degrees.
	for _, city := range records(t, "../publication/places.txt") {
		lat, _ := strconv.ParseFloat(city[1], 64)
		lon, _ := strconv.ParseFloat(city[2], 64)
		if !slices.ContainsFunc(countryBoxes()[city[0]], func(b box) bool { return b.grown(0.5).holds(lat, lon) }) {
			t.Errorf("%v is outside its country", city)
		}
	}
}

func TestInCountry(t *testing.T) {
	for _, c := range []struct {
		country       string
		lat, lon      float64
		inside, known bool
	}{
		{"NL", 52.37, 4.89, true, true},
		{"NL", 4.89, 52.37, false, true},
		{"FR", -20.88, 55.45, true, true},
		{"ES", 28.12, -15.43, true, true},
		{"US", 21.31, -157.86, true, true},
		{"US", 39.3, 76.6, false, true},
		{"RU", 64.42, -173.23, true, true},
		{"ZZ", 52.37, 4.89, false, false},
	} {
		if inside, known := InCountry(c.country, int32(c.lat*e7), int32(c.lon*e7)); inside != c.inside || known != c.known {
			t.Errorf("InCountry(%v) = %v, %v", c, inside, known)
		}
	}
}

func TestGridsHaveNoTwins(t *testing.T) {
	for country, want := range map[string]string{
		"DE": "25832 25833 32631 3857",
		"SE": "3006 32632 32634 32635 3857",
		"":   "3857",
	} {
		var got []string
		for _, s := range Grids(country) {
			got = append(got, strings.TrimPrefix(s.Code, "EPSG:"))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("Grids(%q) = %v, want %s", country, got, want)
		}
	}
	for country, codes := range usualGrids {
		for i, code := range codes {
			if got := Grids(country)[i].Code; got != "EPSG:"+strconv.Itoa(code) {
				t.Errorf("Grids(%q)[%d] = %s, want %d", country, i, got, code)
			}
		}
	}
}

func FuzzPoint(f *testing.F) {
	f.Add(uint8(0), "530000", "180000")
	f.Add(uint8(3), "1e20", "-1.234,5")
	codes := []string{"27700", "28992", "2154", "2056", "3857", "23030", "32760", "4326"}
	f.Fuzz(func(t *testing.T, i uint8, x, y string) {
		lat, lon, err := lookup(t, codes[int(i)%len(codes)]).Point(x, y)
		if err == nil && (lat < -90*e7 || lat > 90*e7 || lon < -180*e7 || lon > 180*e7) {
			t.Errorf("Point(%q, %q) = %d, %d", x, y, lat, lon)
		}
	})
}

func BenchmarkPoint(b *testing.B) {
	for _, c := range [][3]string{{"4326", "4.8951679", "52.3702157"}, {"27700", "530034.5", "180381.2"}} {
		s := lookup(b, c[0])
		b.Run(c[0], func(b *testing.B) {
			for b.Loop() {
				if _, _, err := s.Point(c[1], c[2]); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
