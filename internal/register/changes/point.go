package changes

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// pointCode writes a point in degrees: "51.9251 4.4111".
func pointCode(p *declarationv1.Point) string {
	return fmt.Sprint(float64(p.GetLatitudeE7())/1e7, float64(p.GetLongitudeE7())/1e7)
}

func parsePoint(code string) (latitude, longitude float64) {
	a, b, _ := strings.Cut(code, " ")
	latitude, _ = strconv.ParseFloat(a, 64)
	longitude, _ = strconv.ParseFloat(b, 64)
	return latitude, longitude
}

// pointWords writes a point's code as "51.9251° N 4.4111° E".
func pointWords(code string) string {
	degrees := func(d float64, side, otherSide string) string {
		if d < 0 {
			side = otherSide
		}
		return strconv.FormatFloat(math.Abs(d), 'f', -1, 64) + "° " + side
	}
	latitude, longitude := parsePoint(code)
	return degrees(latitude, "N", "S") + " " + degrees(longitude, "E", "W")
}

// metres returns the great-circle distance between the points with the codes a and b.
func metres(a, b string) int {
	from, to := coordinates.VectorAt(parsePoint(a)), coordinates.VectorAt(parsePoint(b))
	return int(math.Round(from.Arc(to)))
}
