package changes

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestAnotherSiteIsNoMove(t *testing.T) {
	const (
		here, there = ` point{latitude_e7:10000 longitude_e7:0}`, ` point{latitude_e7:20000 longitude_e7:0}`
		replaced    = "NEUTRAL K removes A from the sites of “Cameras”; NEUTRAL K adds B to the sites of “Cameras”"
		moved       = "NEUTRAL K moves the site A of “Cameras” by 111 m, to 0.002° N 0° E"
	)
	site := func(fields string) string { return "sites{" + fields + "}" }
	for _, tc := range []struct {
		old, new, want string
		counts         [3]int // as rules count lists in attachments: added, removed and altered
	}{
		{site(`id:"1" label:"A"` + here), site(`id:"2" label:"B"` + there), replaced, [3]int{1, 1, 0}},
		{site(`id:"1" label:"A"` + here), site(`id:"2" label:"B"` + here),
			"NEUTRAL K changes “sites: name (A)” in “Cameras” from A to B; NEUTRAL K changes “sites: identifier (A)” in “Cameras” from 1 to 2", [3]int{0, 0, 1}},
		{site(`label:"A"` + here), site(`label:"B"` + there), replaced, [3]int{1, 1, 0}},
		{site(`label:"A"`), site(`id:"2" label:"B"`), replaced, [3]int{1, 1, 0}},
		{site(`id:"1" label:"A"` + here), site(`id:"1" label:"A"` + there), moved, [3]int{0, 0, 1}},
		{site(`label:"A"` + here), site(`label:"A"` + there), moved, [3]int{0, 0, 1}},
		{site(`id:"1" label:"A"` + here), site(`id:"2" label:"A"`) + site(`id:"1" label:"A"`+there),
			"WEAKENS K adds A to the sites of “Cameras”; " + moved, [3]int{1, 0, 1}},
		{site(`label:"A"`), site(`label:"B"`) + site(`label:"C"`), "WEAKENS K adds 2 places to “Cameras”: B and C; NEUTRAL K removes A from the sites of “Cameras”", [3]int{2, 1, 0}},
		{site(`label:"A" precision:SITE_PRECISION_EXACT`), site(`label:"B" precision:SITE_PRECISION_CITY`),
			"WEAKENS K gives the place of A in “Cameras” with the precision “city” instead of “exact”; " + replaced, [3]int{1, 1, 0}},
	} {
		old, new := dep(`data_uses:"use/1" `+tc.old), dep(`data_uses:"use/1" `+tc.new)
		if got := tell(t, diff(t, declaration.Amend, old, new)); got != tc.want {
			t.Errorf("%s to %s:\n got %s\nwant %s", tc.old, tc.new, got, tc.want)
		}
		added, removed, altered := compareSites(body(t, old).GetDeployment().GetSites(), body(t, new).GetDeployment().GetSites())
		if got := [3]int{len(added), len(removed), len(altered)}; got != tc.counts {
			t.Errorf("%s to %s as lists: got %v, want %v", tc.old, tc.new, got, tc.counts)
		}
	}
}

func TestATallyHasNoBeforeAndAfter(t *testing.T) {
	for want, c := range map[string]Change{
		"+2":   {Field: fieldSites, New: placesValue(2)},
		"−3":   {Field: fieldSites, Old: placesValue(3)},
		"4":    {Field: FieldSiteDetails, New: placesValue(4)},
		"none": {Field: fieldSites, Old: placesValue(3), New: placesValue(5)},
	} {
		got := "none"
		if sign, places, ok := c.Tally(); ok {
			got = sign + places.Code
		}
		if got != want {
			t.Errorf("Tally of %+v = %s, want %s", c, got, want)
		}
	}
}
