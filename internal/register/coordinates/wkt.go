package coordinates

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

var (
	// wktNode matches a keyword with its name and its first number.
	wktNode = lazy.Regexp(`(\w+)\s*\[\s*"([^"]*)"(?:\s*,\s*([-+.\deE]+))?`)
	// wktCode matches the code of the whole system, which stands last.
	wktCode    = lazy.Regexp(`(?:AUTHORITY|ID)\["EPSG",\s*"?(\d+)"?\]\s*\]\s*$`)
	datumNoise = lazy.Regexp(`^(gcs|d)_|datum| v1|[^a-z0-9+]`)
)

var wktMethods = map[string]method{
	"transverse_mercator": transverseMercator, "gauss_kruger": transverseMercator,
	"lambert_conformal_conic": lambertConic, "lambert_conformal_conic_2sp": lambertConic,
	"double_stereographic": stereographic, "oblique_stereographic": stereographic,
	"hotine_oblique_mercator_azimuth_center": swissMercator, "mercator_auxiliary_sphere": webMercator,
}

// FromWKT returns the code of the system that a well-known text describes, as a .prj file has it.
// ESRI writes no codes, so the datum, the unit and all parameters must be those of a known system.
// For any other it returns a description that [Lookup] refuses, and "" for an empty text.
func FromWKT(text string) string {
	const longest = 1 << 16
	if text = text[:min(len(text), longest)]; text == "" {
		return ""
	}
	if m := wktCode.FindStringSubmatch(text); m != nil {
		if s, err := Lookup(m[1]); err == nil {
			return s.Code
		}
	}
	names, numbers := map[string]string{}, map[string]float64{}
	for _, node := range wktNode.FindAllString(text, -1) {
		m := wktNode.FindStringSubmatch(node)
		key := strings.ToUpper(m[1])
		if strings.HasPrefix(key, "VERT") { // Heights have a datum and a unit of their own.
			break
		}
		if key == "PARAMETER" {
			key = strings.ToLower(m[2])
		}
		names[""], names[key] = cmp.Or(names[""], m[2]), m[2]
		numbers[key], _ = strconv.ParseFloat(m[3], 64) // Many nodes have no number.
	}
	return cmp.Or(match(names, numbers), fmt.Sprintf("%.80s (%.60s)", strings.ToValidUTF8(cmp.Or(names[""], "unnamed"), "?"),
		strings.ToValidUTF8(cmp.Or(names["PROJECTION"], names["DATUM"], "unreadable"), "?")))
}

// match returns the code of the system with these names and numbers of WKT 1, or "".
func match(names map[string]string, n map[string]float64) string {
	want := projection{method: wktMethods[strings.ToLower(names["PROJECTION"])], scale: cmp.Or(n["scale_factor"], 1),
		lat0: n["latitude_of_origin"] + n["latitude_of_center"], lon0: n["central_meridian"] + n["longitude_of_center"],
		x0: n["false_easting"] * n["UNIT"], y0: n["false_northing"] * n["UNIT"], lat1: n["standard_parallel_1"], lat2: n["standard_parallel_2"]}
	if _, isGrid := names["PROJCS"]; !isGrid {
		want = projection{method: unprojected}
	}
	if n["PRIMEM"] != 0 || cmp.Or(n["azimuth"], 90) != 90 {
		return ""
	}
	// These make ESRI's and EPSG's names of a datum alike.
	esri := strings.NewReplacer("northamerican", "nad", "european", "ed", "belge", "bd", "kgd2002", "korea2000", "magnasirgas", "magna",
		"geodeticcoordinatesystem", "", "ncoordinatesystemof", "", "deutscheshauptdreiecksnetz", "dhdn", "19", "")
	key := func(name string) string { return esri.Replace(datumNoise.ReplaceAllString(strings.ToLower(name), "")) }
	given := []string{key(names["GEOGCS"]), key(names["DATUM"])}
	isModern, alike := strings.HasPrefix(given[1], "itrf") || strings.HasPrefix(given[1], "euref"), ""
	for _, code := range allCodes() {
		s, ok := systemOf(code)
		d := cmp.Or(s.datum, &modern)
		if !ok || math.Abs(d.a-n["SPHEROID"]) > 0.01 {
			continue
		}
		unit := cmp.Or(s.unit, 1)
		if s.IsDegrees() {
			unit = radian
		}
		name, _, _ := strings.Cut(s.Name, " /")
		name = key(name)
		if s.projection.resembles(want) && math.Abs(n["UNIT"]/unit-1) < 1e-8 {
			if name == given[0] || name == given[1] {
				return s.Code
			}
			if d == &modern && (alike == "" || code == 4326) {
				alike = s.Code
			}
		}
		isModern = isModern || d == &modern && (strings.HasPrefix(given[0], name) || strings.HasPrefix(given[1], name))
	}
	if !isModern { // The ellipsoid is no proof: the Greek datum of 1987 has it too, and lies far from WGS 84.
		return ""
	}
	return alike
}

func allCodes() []int {
	codes := slices.Sorted(maps.Keys(degreeSystems))
	for _, g := range grids {
		codes = append(codes, g.code)
	}
	for _, f := range zoneFamilies {
		for zone := f.first; zone <= f.last; zone++ {
			codes = append(codes, f.base+zone)
		}
	}
	for _, g := range localGrids() {
		code, _ := strconv.Atoi(strings.TrimPrefix(g.Code, "EPSG:")) // All of them have that form.
		codes = append(codes, code)
	}
	return codes
}

// resembles reports whether two projections differ only as rounded parameters do.
func (p *projection) resembles(q projection) bool {
	angles := max(math.Abs(p.lat0-q.lat0), math.Abs(p.lon0-q.lon0),
		math.Abs(min(p.lat1, p.lat2)-min(q.lat1, q.lat2)), math.Abs(max(p.lat1, p.lat2)-max(q.lat1, q.lat2)))
	return p.method == q.method && angles < 1e-6 && math.Abs(p.scale-q.scale) < 5e-7 && math.Hypot(p.x0-q.x0, p.y0-q.y0) < 0.05
}
