package publication

import (
	_ "embed"
	"fmt"
	"math"
	"strings"
	"sync"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

//go:embed places.txt
var placesFile string

// places lists at least one city of each country, by ISO 3166-1 code.
var places = sync.OnceValue(func() map[string][]*declarationv1.Point {
	out := map[string][]*declarationv1.Point{}
	for line := range strings.Lines(placesFile) {
		var country string
		var lat, lon int32
		if _, err := fmt.Sscan(line, &country, &lat, &lon); err == nil { // otherwise a comment
			lat, lon = lat*1e7, lon*1e7
			out[country] = append(out[country], &declarationv1.Point{LatitudeE7: &lat, LongitudeE7: &lon})
		}
	}
	return out
})

// checkExchanged warns of the first site that is far from the deployment's country and
// would be much nearer with latitude and longitude exchanged (V-17). It can't notice
// the mistake where the two numbers are similar, as in Cairo.
func (c *checker) checkExchanged(d *declarationv1.Deployment) {
	country, _, _ := strings.Cut(strings.ToUpper(c.statement.City), "-")
	for _, p := range d.GetParties() {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE && p.GetCountry() != "" {
			country = p.GetCountry()
		}
	}
	for i, s := range d.GetSites() {
		if p := s.GetPoint(); p != nil && looksExchanged(p, places()[country]) {
			c.warn("V-17", item("deployment.sites", i)+".point", s.GetLabel(),
				fmt.Sprintf("Site %d is far from %s: latitude and longitude seem to be exchanged.", i+1, country),
				"Check which is which, for example  sites: [{label: Market Square, point: {latitude: 52.3701, longitude: 4.9001}}]")
			return
		}
	}
}

// looksExchanged measures in degrees north plus degrees east. That is rough, but it
// needs only integers, so every machine's audit gives the same result (I9).
func looksExchanged(p *declarationv1.Point, cities []*declarationv1.Point) bool {
	const far, pole = 20e7, 90e7
	abs := func(n int64) int64 { return max(n, -n) }
	nearest := func(lat, lon int64) int64 {
		least := int64(math.MaxInt64)
		for _, city := range cities {
			least = min(least, abs(lat-int64(city.GetLatitudeE7()))+abs(lon-int64(city.GetLongitudeE7())))
		}
		return least
	}
	lat, lon := int64(p.GetLatitudeE7()), int64(p.GetLongitudeE7())
	written := nearest(lat, lon)
	return written > far && abs(lon) <= pole && nearest(lon, lat) < written/2
}
