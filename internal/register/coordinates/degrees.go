package coordinates

import (
	"cmp"
	"errors"
	"strconv"
	"strings"
	"unicode"
)

// Axis says which of a point's two angles a cell holds.
type Axis int

// The axes.
const (
	Latitude Axis = iota
	Longitude
)

const (
	e7 = 10_000_000 // units in a degree

	maxCell = 128 // bytes of a number, an angle or a pair of them
)

var (
	errDegrees   = errors.New("it is not a number of degrees")
	errLetterO   = errors.New("its O is east in some languages and west in others")
	errOtherAxis = errors.New("its hemisphere belongs to the other axis")
	errBeyond90  = errors.New("it is beyond 90 degrees")
	errBeyond180 = errors.New("it is beyond 180 degrees")
)

// hemispheres gives the English letter of each name of a hemisphere, in upper case.
var hemispheres = map[string]byte{
	"N": 'N', "NORTH": 'N', "NB": 'N', "北緯": 'N', "北纬": 'N', "북위": 'N',
	"S": 'S', "SOUTH": 'S', "ZB": 'S', "南緯": 'S', "南纬": 'S', "남위": 'S', "Z": 'S',
	"E": 'E', "EAST": 'E', "OL": 'E', "東経": 'E', "东经": 'E', "東經": 'E', "동경": 'E',
	"W": 'W', "WEST": 'W', "WL": 'W', "西経": 'W', "西经": 'W', "西經": 'W', "서경": 'W',
	"O": 'O', "NORTE": 'N', "SUR": 'S', "ESTE": 'E', "OESTE": 'W', "OUEST": 'W',
}

// Degrees reads an angle as 1e-7 degrees, rounded half away from zero. It takes a decimal number
// with a point or a comma, or degrees with minutes and seconds, and a hemisphere before or behind
// either. No float is involved, so all machines agree.
func Degrees(s string, axis Axis) (int32, error) {
	n, hemisphere, ok := readAngle(s)
	switch {
	case !ok:
		return 0, errDegrees
	case hemisphere == 'O':
		return 0, errLetterO
	case hemisphere != 0 && axisOf(hemisphere) != axis:
		return 0, errOtherAxis
	case axis == Latitude && max(n, -n) > 90*e7:
		return 0, errBeyond90
	case n > 180*e7 || n < -180*e7:
		return 0, errBeyond180
	}
	return int32(n), nil
}

func axisOf(hemisphere byte) Axis {
	if hemisphere == 'N' || hemisphere == 'S' {
		return Latitude
	}
	return Longitude
}

// readAngle returns an angle of any size in 1e-7 degrees, and its hemisphere or 0.
func readAngle(s string) (n int64, hemisphere byte, ok bool) {
	if len(s) > maxCell {
		return 0, 0, false
	}
	s, hemisphere = cutHemisphere(fold(s))
	s, negative := cutSign(s)
	if d, rest := cutDecimal(s); rest == "" {
		n, ok = d.angle(0, 1)
	} else if moved, plain := d.shifted(rest); plain {
		n, ok = moved.angle(0, 1)
	} else {
		n, ok = sexagesimal(s, hemisphere != 0)
	}
	// People write "-74.0 W" for the west, but nobody knows what "-74.0 E" is.
	southWest := hemisphere == 'S' || hemisphere == 'W'
	if negative && hemisphere != 0 && !southWest {
		return 0, 0, false
	}
	if negative || southWest {
		n = -n
	}
	return n, hemisphere, ok
}

func cutHemisphere(s string) (rest string, hemisphere byte) {
	rest = strings.TrimLeftFunc(s, unicode.IsLetter)
	if h := hemispheres[strings.ToUpper(s[:len(s)-len(rest)])]; h != 0 {
		return strings.TrimSpace(rest), h
	}
	rest = strings.TrimRightFunc(s, unicode.IsLetter)
	// In 33d52m10s the s is seconds.
	if strings.HasPrefix(s[len(rest):], "s") && strings.Contains(rest, "m") && !strings.Contains(rest, "s") {
		rest += "s"
	}
	if h := hemispheres[strings.ToUpper(s[len(rest):])]; h != 0 {
		return strings.TrimSpace(rest), h
	}
	return s, 0
}

// angle returns before+d in 1e-7 degrees, where both count in parts of which perDegree make a
// degree. Digits beyond the ninth can't move the result over a half.
func (d decimal) angle(before, perDegree int64) (int64, bool) {
	if d.empty() || len(d.whole) > 3 || len(d.fraction) > 40 {
		return 0, false
	}
	n := before + integer(d.whole)
	for i := range 9 {
		n *= 10
		if i < len(d.fraction) {
			n += int64(d.fraction[i] - '0')
		}
	}
	return (n + 50*perDegree) / (100 * perDegree), true
}

// shifted applies an exponent such as "E+1" to d.
func (d decimal) shifted(exponent string) (decimal, bool) {
	if d.empty() || (exponent[0] != 'e' && exponent[0] != 'E') {
		return d, false
	}
	by, err := strconv.Atoi(exponent[1:])
	if err != nil || by < -20 || by > 20 {
		return d, false
	}
	digits := strings.Repeat("0", max(-by, 0)) + d.whole + d.fraction + strings.Repeat("0", max(by, 0))
	point := len(d.whole) + max(by, 0)
	return decimal{cmp.Or(strings.TrimLeft(digits[:point], "0"), "0"), digits[point:]}, true
}

// partMarks are what may follow degrees, minutes and seconds, the longer before their beginnings.
var partMarks = [3][]string{
	{"°", "degrees", "deg", "d"},
	{"'", "m"},
	{`"`, "''", "s"},
}

// sexagesimal reads degrees that have a sign, minutes or seconds behind them.
func sexagesimal(s string, hasHemisphere bool) (int64, bool) {
	var before int64
	perDegree := int64(1)
	marked, hyphens := false, false
	lettered := strings.Contains(s, "m")
	for i, marks := range partMarks {
		d, rest := cutDecimal(s)
		if d.whole == "" || len(d.whole) > 3 || (i > 0 && (len(d.whole) > 2 || integer(d.whole) > 59)) {
			break
		}
		rest, found := cutAny(strings.TrimLeft(rest, " "), marks)
		marked = marked || found
		s = strings.TrimLeft(rest, " ")
		if s == "" {
			// Without marks, "52 4.9" may be a pair and "12-05-20" a date. "33d52m10S" may be south.
			sure := marked || hasHemisphere || (i == 2 && (!hyphens || d.fraction != ""))
			n, ok := d.angle(before, perDegree)
			return n, ok && sure && (found || !lettered)
		}
		if d.fraction != "" {
			break
		}
		if !found && (s[0] == ':' || s[0] == '-') {
			hyphens = hyphens || s[0] == '-'
			s = s[1:]
		}
		before = (before + integer(d.whole)) * 60
		perDegree *= 60
	}
	return 0, false
}

func cutAny(s string, prefixes []string) (rest string, found bool) {
	for _, prefix := range prefixes {
		if rest, ok := strings.CutPrefix(s, prefix); ok {
			return rest, true
		}
	}
	return s, false
}
