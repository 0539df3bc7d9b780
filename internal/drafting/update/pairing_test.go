package update_test

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
)

func TestADescriptionContinuesARecordUnderAnotherID(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		next := replace(register, "A-2,Bins", "B-7,Waste forecast", "Pilot,Borealis,1 year", "In use,Cirrus,2 years")
		r := c.bring(next, "changed Bins")
		if !r.Continues("new/waste-forecast", "dep/2") || r.Continues("new/waste-forecast", "dep/1") {
			t.Error("an officer may say that the row continues dep/2, and no other record")
		}
		c.unchanged(next)
	})
}

func TestACommonDescriptionContinuesNoRecord(t *testing.T) {
	before := replace(register, "Predicts full bins.", "To follow.", "Dims the street lights.", "To follow.")
	bothWays(t, "", before, func(t *testing.T, c *city) {
		c.bring(replace(before, "A-2,Bins", "B-7,Ferries"), "missing Bins", "new Ferries")
	})

	withoutIDs := lines("Name,Description,Status", "Bins,To follow.,In use", "Lights,To follow.,In use")
	bothWays(t, "", withoutIDs, func(t *testing.T, c *city) {
		c.bring(replace(withoutIDs, "Bins", "Ferries"), "missing Bins", "new Ferries")
	})
}

func TestANamesakeOfAnotherOfficeIsAnotherRecord(t *testing.T) {
	const fault = "K-93,Report a fault,Tell us about a broken mooring.,Harbour office"
	withIDs := lines("ID,Name,Description,Responsible office",
		"K-17,Book a berth,Reserve a place for a boat.,Harbour office",
		"K-42,Hire a lawn,Reserve a lawn for a party.,Parks office",
		fault)
	idColumn := regexp.MustCompile(`(?m)^[^,\n]*,`)

	for rows, first := range map[mapping.Rows]string{mapping.Systems: "dep/1", mapping.Services: "svc/1", mapping.DataUses: "use/1"} {
		for _, hasIDs := range []bool{true, false} {
			if rows == mapping.DataUses && !hasIDs {
				continue // Their offices are departments, which a made-up id leaves out. The log has each id once.
			}
			edited := func(oldAndNew ...string) []byte {
				file := replace(withIDs, oldAndNew...)
				if hasIDs {
					return file
				}
				return idColumn.ReplaceAll(file, nil)
			}
			t.Run(fmt.Sprint(rows, " with ids: ", hasIDs), func(t *testing.T) {
				c := newCity(t)
				c.opt.Mapping = &mapping.Mapping{Rows: rows}
				c.bring(edited(), "*")
				c.record(first)
				ofParks := edited(fault, "M-58,Report a fault,Say which swing needs mending.,Parks office")
				c.want(c.compare(ofParks), "missing Report a fault", "new Report a fault")

				if rows != mapping.Systems { // Earlier releases have stored no office for these.
					stored := c.cards[c.table]
					stored.Content = regexp.MustCompile(`,"organisation":"[^"]*"`).ReplaceAll(stored.Content, nil)
				}
				c.want(c.compare(edited()))
				c.want(c.compare(ofParks), "missing Report a fault", "new Report a fault")
				c.want(c.compare(edited("K-93", "M-58", "mooring", "crane")), "changed Report a fault")
				c.want(c.compare(edited("K-93,Report a fault", "M-58,Faults")), "changed Report a fault")

				// Nor does it bring the withdrawn record back.
				c.bring(edited(fault+"\n", ""), "missing Report a fault")
				c.want(c.compare(ofParks), "new Report a fault")
			})
		}
	}
}

func TestASharedIDOrLabelMovesNoPlace(t *testing.T) {
	const last = "2,Station Square,52.3790,4.9005"
	junctions := lines("Camera ID,Location,Latitude,Longitude",
		"1,Mill Cross,52.3701,4.8801", "2,Mill Cross,52.3702,4.8803",
		"1,Harbour Gate,52.3801,4.9101", "7,Harbour Gate,52.3803,4.9102",
		"1,Station Square,52.3789,4.9003", last)
	bothWays(t, "cams", junctions, func(t *testing.T, c *city) {
		wantStates := func(file []byte, want ...update.State) {
			t.Helper()
			var got []update.State
			for _, row := range c.compare(file).Rows {
				got = append(got, row.State)
			}
			if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
				t.Errorf("the rows are %v, want %v, for\n%s", got, want, file)
			}
		}
		wantStates(replace(junctions, last, "2,Willow School,52.4102,4.9307"), update.Missing, update.New)
		wantStates(replace(junctions, last, "9,Station Square,52.4102,4.9307"), update.Missing, update.New)
		wantStates(replace(junctions, last, "2,Station Square,52.3791,4.9006"), update.Changed)
		wantStates(replace(junctions, "7,Harbour Gate,52.3803", "7,Willow School,52.4102"), update.Changed)
	})
}
