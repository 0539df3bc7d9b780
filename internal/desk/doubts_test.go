package desk

import (
	"math"
	"slices"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

func TestDoubts(t *testing.T) {
	t.Parallel()
	type at = [2]float64 // latitude and longitude
	amsterdam, cairo := &box{4.7, 52.25, 5.1, 52.45}, &box{31.1, 29.9, 31.5, 30.2}
	dam, damSwapped, paris, utrecht := at{52.373, 4.893}, at{4.893, 52.373}, at{48.857, 2.352}, at{52.09, 5.12}
	for _, c := range []struct {
		name    string
		country string
		city    *box
		places  [][]at // several points are an area
		want    []doubt
	}{
		{"a sound list", "NL", amsterdam, [][]at{{dam}, {dam}, {{52.3, 4.95}}}, []doubt{"", "", ""}},
		{"the map tells a swap", "", amsterdam, [][]at{{damSwapped}}, []doubt{swapped}},
		{"the country tells a swap", "NL", nil, [][]at{{damSwapped}}, []doubt{swapped}},
		{"the rest tells a swap", "", nil, [][]at{{dam}, {dam}, {damSwapped}}, []doubt{"", "", swapped}},
		{"a swap within the country", "EG", cairo, [][]at{{{31.24, 30.04}}, {{30.04, 31.24}}}, []doubt{swapped, ""}},
		{"most are swapped", "NL", nil, [][]at{{damSwapped}, {damSwapped}, {dam}}, []doubt{swapped, swapped, farFromRest}},
		{"one of three is far", "NL", nil, [][]at{{dam}, {paris}, {dam}}, []doubt{"", farFromRest, ""}},
		{"of two, neither is the far one", "NL", nil, [][]at{{dam}, {paris}}, []doubt{"", ""}},
		{"the next town is not far", "NL", nil, [][]at{{dam}, {dam}, {utrecht}}, []doubt{"", "", ""}},
		{"a list of another city", "NL", amsterdam, [][]at{{utrecht}, {utrecht}, {utrecht}}, []doubt{offTheMap, offTheMap, offTheMap}},
		{"empty cells", "NL", amsterdam, [][]at{{{0, 0}}}, []doubt{atZero}},
		{"both sides of the 180th meridian", "", nil, [][]at{{{-16.8, 179.99}}, {{-16.8, 179.98}}, {{-16.8, -179.99}}}, []doubt{"", "", ""}},
		{"an area around the map", "NL", amsterdam, [][]at{{{52.2, 4.6}, {52.5, 4.6}, {52.5, 5.2}, {52.2, 5.2}}}, []doubt{""}},
		{"an area with a swapped corner", "NL", amsterdam, [][]at{{dam, {52.38, 4.9}, damSwapped}}, []doubt{swapped}},
	} {
		var p plot
		var lats, lons []int32
		for _, place := range c.places {
			var points []*declarationv1.Point
			for _, point := range place {
				lat, lon := int32(math.Round(point[0]*1e7)), int32(math.Round(point[1]*1e7))
				points = append(points, &declarationv1.Point{LatitudeE7: &lat, LongitudeE7: &lon})
			}
			site := &declarationv1.Site{Point: points[0]}
			if len(points) > 1 {
				site = &declarationv1.Site{Area: &declarationv1.Area{Corners: points}}
			}
			p.add(nil, []*declarationv1.Site{site})
			lats, lons = append(lats, points[0].GetLatitudeE7()), append(lons, points[0].GetLongitudeE7())
		}
		var got []doubt
		for _, place := range p.places {
			place.judge(surroundings{c.country, c.city, coordinates.SpreadOf(lats, lons)})
			got = append(got, place.doubt)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the doubts are %q, want %q", c.name, got, c.want)
		}
	}
}
