package update_test

import "testing"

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
