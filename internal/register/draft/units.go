package draft

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

var (
	duration     = regexp.MustCompile(`^P(?:\d+[YMWD])*(?:T(?:\d+[HM])+)?$`)
	durationPart = regexp.MustCompile(`(\d+)([YMWDH])`)
)

// DurationWords writes an ISO 8601 duration in words: "P28D" is "28 days". It returns
// other text unchanged.
func DurationWords(s string) string {
	if !duration.MatchString(s) {
		return s
	}
	date, clock, _ := strings.Cut(s, "T")
	var out []string
	say := func(part string, unit map[string]string) {
		for _, m := range durationPart.FindAllStringSubmatch(part, -1) {
			name := unit[m[2]]
			if m[1] == "1" {
				name = strings.TrimSuffix(name, "s")
			}
			out = append(out, m[1]+" "+name)
		}
	}
	say(date, map[string]string{"Y": "years", "M": "months", "W": "weeks", "D": "days"})
	say(clock, map[string]string{"H": "hours", "M": "minutes"})
	if len(out) == 0 {
		return s
	}
	return strings.Join(out, " ")
}

// pointWords writes a point as "51.9251° N 4.4111° E".
func pointWords(p *declarationv1.Point) string {
	degrees := func(e7 int32, side, otherSide string) string {
		if e7 < 0 {
			side = otherSide
		}
		return strconv.FormatFloat(math.Abs(float64(e7))/1e7, 'f', -1, 64) + "° " + side
	}
	return degrees(p.GetLatitudeE7(), "N", "S") + " " + degrees(p.GetLongitudeE7(), "E", "W")
}

// distanceWords writes the great-circle distance between two points, in m or km.
func distanceWords(a, b *declarationv1.Point) string {
	const earthRadius = 6371e3 // metres
	radians := func(e7 int32) float64 { return float64(e7) / 1e7 * math.Pi / 180 }
	latA, latB := radians(a.GetLatitudeE7()), radians(b.GetLatitudeE7())
	north, east := math.Sin((latB-latA)/2), math.Sin((radians(b.GetLongitudeE7())-radians(a.GetLongitudeE7()))/2)
	metres := 2 * earthRadius * math.Asin(min(1, math.Sqrt(north*north+math.Cos(latA)*math.Cos(latB)*east*east)))
	if metres < 1000 {
		return fmt.Sprintf("%.0f m", metres)
	}
	return fmt.Sprintf("%.1f km", metres/1000)
}
