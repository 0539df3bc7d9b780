package office_test

import (
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAPlaceThatAFileOfSitesHasHiddenStaysOut(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c, book := newClerk(t), excelize.NewFile()
	must(t, book.SetSheetRow("Sheet1", "A1", &[]string{"Location", "Latitude", "Longitude"}))
	must(t, book.SetSheetRow("Sheet1", "A2", &[]string{"Market", "52.3731", "4.8926"}))
	must(t, book.SetSheetRow("Sheet1", "A3", &[]string{"Refuge", "52.3611", "4.8811"}))
	must(t, book.SetRowVisible("Sheet1", 3, false))
	must(t, book.SaveAs(c.path("places.xlsx")))
	c.publish("counters.yaml", "deployment: counters\nname: Counters\nsummary: They count bicycles.\ntype: sensor_network\nsector: city_management\n"+
		"status: in_use\nstarts_on: 2020-01\nspace: public_space\nsenses_people: no\nimpact: low\npurpose: safety_security\npurpose_text: Planning\nsites: places.xlsx\n")

	c.write("export.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\nRefuge,52.3611,4.8811\nQuay,52.3711,4.8813\n")
	plan, err := c.prepare(c.write("next.yaml", "amend: dep/1\nreason: The yearly review.\nset:\n  sites: export.csv\n"))
	must(t, err)
	if problems := plan.Problems(); len(problems) != 1 || problems[0].Rule != office.LeftOutRule || problems[0].Value != "Refuge" {
		t.Errorf("the problems are %+v, want only that Refuge was left out", problems)
	}
}
