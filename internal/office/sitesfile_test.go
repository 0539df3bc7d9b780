package office_test

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestAPlaceThatAFileOfSitesHasHiddenStaysOut(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c, book := newClerk(t), excelize.NewFile()
	c.Home = office.Folder(c.dir)
	must(t, book.SetSheetRow("Sheet1", "A1", &[]string{"Location", "Latitude", "Longitude"}))
	must(t, book.SetSheetRow("Sheet1", "A2", &[]string{"Market", "52.3731", "4.8926"}))
	must(t, book.SetSheetRow("Sheet1", "A3", &[]string{"Refuge", "52.3611", "4.8811"}))
	must(t, book.SetRowVisible("Sheet1", 3, false))
	must(t, book.SaveAs(c.path("places.xlsx")))
	c.publish("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: places.xlsx\nparties:", 1))

	c.write("export.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\nRefuge,52.3611,4.8811\nQuay,52.3711,4.8813\n")
	plan, err := c.prepare(c.write("next.yaml", "amend: dep/1\nreason: The yearly review.\nset:\n  sites: export.csv\n"))
	must(t, err)
	if problems := plan.Problems(); len(problems) != 1 || problems[0].Rule != office.LeftOutRule || problems[0].Value != "Refuge" {
		t.Errorf("the problems are %+v, want only that Refuge was left out", problems)
	}
}
