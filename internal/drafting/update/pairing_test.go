package update_test

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

func TestADescriptionContinuesARecordUnderAnotherID(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		next := replace(register, "A-2,Bins", "B-7,Waste forecast", "Pilot,Borealis,1 year", "In use,Cirrus,2 years")
		c.bring(next, "changed Bins")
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
