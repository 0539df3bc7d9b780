package update_test

import (
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
)

// untick signs a file, but for the row with some name.
func (c *city) untick(file []byte, name string) {
	c.t.Helper()
	r, choices := c.compare(file), update.Choices{Reason: "The yearly review.", IsReviewed: true}
	for _, row := range r.Rows {
		if choices.Shown = append(choices.Shown, row.Key); row.Name != name {
			choices.Confirm = append(choices.Confirm, row.Key)
		}
	}
	c.accept(c.choose(r, choices))
}

// reviewedList returns a city that has published a working file of places.
func reviewedList(t *testing.T, file []byte) *city {
	c := newCity(t)
	c.opt.As = "cameras"
	c.opt.Mapping = c.open(file).Mapping
	c.opt.Mapping.AnswerRows(mapping.Public, mapping.RowAnswer{All: true})
	c.opt.Mapping.AsksPublic = true
	if c.opt.Mapping.Column("Looks at") != nil {
		c.opt.Mapping.Decide("Looks at", true)
	}
	c.untick(file, "")
	return c
}

func TestNoOtherRowTakesThePlaceOfOneThatWaits(t *testing.T) {
	c := reviewedList(t, lines(cameraHead, "Market,52.371,4.891", "Station,52.372,4.892"))
	c.untick(lines(cameraHead, "Square,52.371,4.891", "Station,52.372,4.892", "Market,52.375,4.895"), "Square")
	if got := labels(c); !slices.Equal(got, []string{"Market", "Station", "Market"}) {
		t.Errorf("the places are %q", got)
	}
}

func TestAPlaceWithoutDetailsShowsTheCellThatItGains(t *testing.T) {
	file := lines(cameraHead+",Looks at", "Market,52.371,4.891,Stalls", "Station,52.372,4.892,Doors", "Park,52.374,4.894,Gate")
	c := reviewedList(t, file)
	c.untick(replace(file, "Stalls", "", "Doors", "", "Gate", ""), "")
	c.untick(file, "Park")
	c.want(c.compare(file), "changed Park")
}
