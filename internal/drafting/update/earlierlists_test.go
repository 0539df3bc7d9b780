package update_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

var withDashes = []byte(`Location,Number of cameras,Latitude,Longitude
Market,2,52.3701,4.8901
Harbour,3,52.3722,4.8932
Harbour,-,52.3722,4.8932
Car park,-,52.3743,4.8963
Car park,,52.3743,4.8963
,-,,
,4,,
`)

func TestAListWithMissingCountsFollowsItsTable(t *testing.T) {
	bothWays(t, "cameras", withDashes, func(t *testing.T, c *city) {
		c.unchanged(withDashes)
		c.bring(replace(withDashes, "Market,2", "Market,5"), "changed Market")
		if dep := c.record("dep/1").Body.GetDeployment(); dep.Units != nil || dep.GetSites()[0].GetUnits() != 5 || len(dep.GetSites()) != 5 {
			t.Errorf("the record is %v, want five sites and no total", dep)
		}
	})
}

// With a yes to the question Devices, a table is read as release 0.7.0 read it.
func TestATotalThatCountedDashesStaysUntilThePlacesChange(t *testing.T) {
	for _, isRemembered := range []bool{true, false} {
		c := newCity(t)
		c.opt.As, c.opt.Mapping = "cameras", &mapping.Mapping{}
		c.opt.Mapping.AnswerRows(mapping.Devices, mapping.RowAnswer{All: true})
		c.bring(withDashes, "*")
		if c.opt.Mapping = nil; !isRemembered {
			c.forget()
		}
		if c.record("dep/1").Body.GetDeployment().Units == nil {
			t.Fatal("a yes gives no total")
		}
		c.unchanged(withDashes)
		c.bring(replace(withDashes, "Market,2", "Market,5"), "changed Market")
		if dep := c.record("dep/1").Body.GetDeployment(); dep.Units != nil {
			t.Errorf("remembered: %v; the total is %d, want none", isRemembered, dep.GetUnits())
		}
	}
}

func TestMovingAColumnOfDetailsSignsNothing(t *testing.T) {
	sorted := lines("Location,Area,Zone", "Market,a,b", "Quay,c,d")
	for _, isRemembered := range []bool{true, false} {
		c := newCity(t)
		c.opt.As = "cameras"
		c.opt.Mapping = c.open(sorted).Mapping
		c.opt.Mapping.Decide("Area", true)
		c.opt.Mapping.Decide("Zone", true)
		c.bring(sorted, "*")
		if !isRemembered {
			c.forget()
		}
		c.unchanged(lines("Zone,Location,Area", "b,Market,a", "d,Quay,c"))
	}
}
