package coordinates

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// System is a coordinate system. [Lookup] and [Grids] make them.
type System struct {
	Code string // such as "EPSG:27700"
	Name string // such as "OSGB36 / British National Grid"
	// XIsNorthing is set where surveyors call the northing X, as in Japan, Korea and Poland. Files
	// from a GIS call the easting X there too, so a column's head does not tell which it is.
	XIsNorthing bool

	unit       float64 // of a local grid, in metres; all others count in metres
	datum      *datum
	projection projection
	area       box  // where it is believed
	isZone     bool // of UTM, whose area has no meridians
}

const (
	// areaMargin is how far outside its area of use a grid is still believed, in degrees.
	areaMargin = 0.5
	// zoneReach is how far from its meridian a UTM zone is still believed, in metres. Norway and
	// Spain each use one zone for the whole country.
	zoneReach = 700_000
)

var (
	// ErrZero is the error for the point 0, 0, which registers write for "not known".
	ErrZero = errors.New("0, 0 stands for a place that is not known")
	// ErrSystem is the error of Lookup.
	ErrSystem = errors.New("it is not a known coordinate system: export the file in WGS 84 (EPSG:4326)")

	errOutside = errors.New("it is far outside the area of its coordinate system")
	errSmall   = errors.New("its numbers are too small for metres in a grid")
)

// Lookup finds a system by its EPSG number, alone or as in "EPSG:27700", an OGC URN or an OGC URL.
// It also knows CRS84 and the other numbers of Web Mercator.
func Lookup(code string) (System, error) {
	code = strings.ToUpper(strings.TrimSpace(code))
	if code == "WGS84" || code == "WGS 84" || code == "CRS:84" || strings.HasSuffix(code, "CRS84") {
		code = "4326"
	}
	authority := strings.TrimRight(code, "0123456789")
	n, err := strconv.Atoi(code[len(authority):])
	if err != nil || (authority != "" && authority != "ESRI:" && !strings.Contains(authority, "EPSG")) {
		return System{}, ErrSystem
	}
	if s, ok := systemOf(n); ok {
		return s, nil
	}
	return System{}, ErrSystem
}

func systemOf(code int) (System, bool) {
	if code == 102100 || code == 102113 || code == 900913 || code == 3785 {
		code = 3857
	}
	if code == 7415 { // with heights
		code = 28992
	}
	s := System{Code: "EPSG:" + strconv.Itoa(code)}
	if name, ok := degreeSystems[code]; ok {
		s.Name = name
		s.projection.method = unprojected
		return s, true
	}
	for _, g := range grids {
		if g.code == code {
			s.Name, s.datum, s.projection, s.area = g.name, g.datum, g.projection, g.area.grown(areaMargin)
			s.XIsNorthing = g.xIsNorthing
			return s, true
		}
	}
	for _, f := range zoneFamilies {
		zone := code - f.base
		if zone < f.first || zone > f.last {
			continue
		}
		s.Name = fmt.Sprintf(f.name, zone)
		s.datum = f.datum
		s.projection = projection{method: transverseMercator, lon0: float64(6*zone - 183), scale: 0.9996, x0: 500_000, y0: f.y0}
		s.area = box{f.south, f.north, -180, 180}
		s.isZone = true
		return s, true
	}
	for _, g := range localGrids() {
		if g.Code == s.Code {
			return g.System, true
		}
	}
	return System{}, false
}

// IsDegrees reports whether the system's coordinates are longitude and latitude.
func (s System) IsDegrees() bool { return s.projection.method == unprojected }

// Point converts two cells to 1e-7 degrees; x is the easting or the longitude. 0, 0 is [ErrZero].
// A grid refuses points far outside its area, and two numbers below 1,000, which are degrees or
// have lost their thousands.
func (s System) Point(x, y string) (lat, lon int32, err error) {
	if s.IsDegrees() {
		return degreesPoint(x, y)
	}
	if s.datum == nil {
		return 0, 0, ErrSystem
	}
	east, north, err := gridNumbers(x, y)
	if err != nil {
		return 0, 0, err
	}
	unit := cmp.Or(s.unit, 1)
	phi, lambda := s.datum.toWGS84(s.projection.inverse(s.datum.ellipsoid, east*unit, north*unit))
	phi /= radian
	lambda /= radian
	beyondZone := s.isZone && math.Abs(east-s.projection.x0) > zoneReach
	if beyondZone || !s.area.holds(phi, lambda) {
		return 0, 0, errOutside
	}
	return int32(math.Round(phi*1e6)) * 10, int32(math.Round(lambda*1e6)) * 10, nil
}

func degreesPoint(x, y string) (lat, lon int32, err error) {
	lat, err = Degrees(y, Latitude)
	if err != nil {
		return 0, 0, fmt.Errorf("latitude: %w", err)
	}
	lon, err = Degrees(x, Longitude)
	if err != nil {
		return 0, 0, fmt.Errorf("longitude: %w", err)
	}
	if lat == 0 && lon == 0 {
		return 0, 0, ErrZero
	}
	return lat, lon, nil
}

func gridNumbers(x, y string) (east, north float64, err error) {
	a, err := readNumber(x)
	if err != nil {
		return 0, 0, fmt.Errorf("easting: %w", err)
	}
	b, err := readNumber(y)
	if err != nil {
		return 0, 0, fmt.Errorf("northing: %w", err)
	}
	switch {
	case a.value == 0 && b.value == 0:
		return 0, 0, ErrZero
	case (a.doubtful && b.doubtful) || ((a.doubtful || b.doubtful) && a.point != b.point):
		// 123.456 has decimals only beside a number such as -35123.456.
		return 0, 0, ErrThousands
	case math.Abs(a.value) < 1000 && math.Abs(b.value) < 1000:
		return 0, 0, errSmall
	}
	return a.value, b.value, nil
}
