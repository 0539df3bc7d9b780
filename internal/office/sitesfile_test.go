package office_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// newClerkAtHome keeps the copies of cards in the clerk's folder, and not in the current one.
func newClerkAtHome(t *testing.T) *clerk {
	t.Helper()
	c := newClerk(t)
	c.Home = office.Folder(c.dir)
	return c
}

func TestAPlaceThatAFileOfSitesHasHiddenStaysOut(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c, book := newClerkAtHome(t), excelize.NewFile()
	must(t, book.SetSheetRow("Sheet1", "A1", &[]string{"Location", "Latitude", "Longitude"}))
	must(t, book.SetSheetRow("Sheet1", "A2", &[]string{"Market", "52.3731", "4.8926"}))
	must(t, book.SetSheetRow("Sheet1", "A3", &[]string{"Refuge", "52.3611", "4.8811"}))
	must(t, book.SetRowVisible("Sheet1", 3, false))
	must(t, book.SaveAs(c.path("places.xlsx")))
	c.publish("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: places.xlsx\nparties:", 1))

	c.write("export.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\nRefuge,52.3611,4.8811\nQuay,52.3711,4.8813\n")
	c.write("export.mapping.yaml", "public: yes\n")
	plan, err := c.prepare(c.write("next.yaml", "amend: dep/1\nreason: The yearly review.\nset:\n  sites: export.csv\n"))
	must(t, err)
	if problems := plan.Problems(); len(problems) != 1 || problems[0].Rule != office.LeftOutRule || problems[0].Value != "Refuge" {
		t.Errorf("the problems are %+v, want only that Refuge was left out", problems)
	}
}

func TestAFileSaysNoMoreOfPublishedPlaces(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerkAtHome(t)
	withSites := func(nickname, file string) string {
		return strings.NewReplacer("\nparties:", "\nsites: "+file+"\nparties:", "station-square-cameras", nickname, "Station Square", nickname).Replace(towntest.Cameras())
	}
	amend := func(file string) string {
		return "amend: dep/1\nreason: The yearly review.\nset:\n  sites: " + file + "\n"
	}
	c.write("first.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\n")
	c.publish("cameras.yaml", withSites("market", "first.csv"))

	wantHeld := func(text string) {
		t.Helper()
		problems := c.plan(c.write("refused.yaml", text)).Problems()
		if len(problems) != 1 || !strings.Contains(problems[0].Message, `"Street address", which dep/1 does not publish`) {
			t.Errorf("the problems are %+v, want only the new column", problems)
		}
	}
	const withAddress = "public: yes\ncolumns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude, Street address: site.address}\n"
	const detailed = "Location,Latitude,Longitude,Street address\nMarket,52.3731,4.8926,1 Elm Close\n"
	c.write("detailed.csv", detailed)
	c.write("detailed.mapping.yaml", withAddress)
	c.write("district.csv", "Location,Latitude,Longitude,Street address\nHill,52.3531,4.8626,3 Ash Lane\n")
	c.write("district.mapping.yaml", withAddress)
	for _, text := range []string{amend("detailed.csv"), amend("district.csv"), withSites("twin", "detailed.csv")} {
		wantHeld(text)
	}

	c.write("longer.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\nQuay,52.3711,4.8813\n")
	c.write("longer.mapping.yaml", "public: yes\n")
	c.publish("longer.yaml", amend("longer.csv"))
	c.write("other.csv", "Location,Latitude,Longitude,Street address\nPark,52.3631,4.8726,2 Oak Road\n")
	c.write("other.mapping.yaml", withAddress)
	c.publish("other.yaml", withSites("park", "other.csv"))
	c.AllowErased = true
	c.publish("decided.yaml", amend("detailed.csv"))
}

func TestAPlaceThatARuleOfSitesHasKeptPrivateStaysOut(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerkAtHome(t)
	c.write("places.csv", "Location,Latitude,Longitude,Level\nMarket,52.3731,4.8926,A\nRefuge,52.3611,4.8811,B\n")
	c.write("places.mapping.yaml", "public: {column: Level, yes: [A], no: [B]}\n")
	c.publish("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: places.csv\nparties:", 1))

	c.write("export.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\nRefuge,52.3611,4.8811\n")
	c.write("export.mapping.yaml", "public: yes\n")
	plan, err := c.prepare(c.write("next.yaml", "amend: dep/1\nreason: The yearly review.\nset:\n  sites: export.csv\n"))
	must(t, err)
	if problems := plan.Problems(); len(problems) != 1 || problems[0].Rule != office.LeftOutRule || problems[0].Value != "Refuge" {
		t.Errorf("the problems are %+v, want only that Refuge was left out", problems)
	}
}

func TestOnlyANewRecordsPlainListNeedsNoYes(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerkAtHome(t)
	workbook := func(name, second string, isShown bool) {
		book := excelize.NewFile()
		_, err := book.NewSheet(second)
		must(t, err)
		for sheet, row := range map[string][]string{"Sheet1": {"Market", "52.3731", "4.8926"}, second: {"Refuge", "52.3611", "4.8811"}} {
			must(t, book.SetSheetRow(sheet, "A1", &[]string{"Location", "Latitude", "Longitude"}))
			must(t, book.SetSheetRow(sheet, "A2", &row))
		}
		must(t, book.SetSheetVisible(second, isShown))
		must(t, book.SaveAs(c.path(name)))
	}
	withSites := func(file string) string {
		return strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: "+file+"\nparties:", 1)
	}
	wantUndecided := func(text string) {
		t.Helper()
		if _, err := c.prepare(c.write("undecided.yaml", text)); !errors.Is(err, office.ErrUndecided) {
			t.Errorf("%v, want ErrUndecided for\n%s", err, text)
		}
	}

	c.write("addresses.csv", "Location,Latitude,Longitude,Street address\nMarket,52.3731,4.8926,1 Elm Close\n")
	wantUndecided(withSites("addresses.csv"))
	c.write("addresses.mapping.yaml", "public: yes\n") // That is no yes to a guessed column.
	wantUndecided(withSites("addresses.csv"))
	workbook("joined.xlsx", "Police operation", true)
	wantUndecided(withSites("joined.xlsx"))
	workbook("hidden.xlsx", "Police operation", false)
	c.publish("cameras.yaml", withSites("hidden.xlsx"))

	const amend = "amend: dep/1\nreason: The yearly review.\nset:\n  sites: "
	c.write("next.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\nQuay,52.3711,4.8813\n")
	wantUndecided(amend + "next.csv\n")

	c.write("joined.mapping.yaml", "public: yes\n")
	plan, err := c.prepare(c.write("shown.yaml", amend+"joined.xlsx\n"))
	must(t, err)
	if problems := plan.Problems(); len(problems) != 1 || problems[0].Value != "Refuge" {
		t.Errorf("once the hidden sheet is shown, the problems are %+v, want only that Refuge was left out", problems)
	}
}

func TestADraftOfTheDeskWithAFileOfPlacesWaitsWhileOthersAreWithheld(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerkAtHome(t)
	const place = "\nsites: [{label: Refuge, point: {latitude: 52.3611, longitude: 4.8811}}]\nparties:"
	c.publish("covert.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nwithheld: {field_path: deployment.sites, reason: security}"+place, 1))

	other := c.write("other.yaml", strings.NewReplacer("\nparties:", place, "station-square-cameras", "other", "Station Square", "Other").Replace(towntest.Cameras()))
	c.write("other"+workspace.ExtAccount, "[]")
	if problems := c.plan(other).Problems(); len(problems) != 1 || problems[0].Rule != office.LeftOutRule {
		t.Errorf("the problems are %+v, want only that dep/1 withholds places", problems)
	}
}

func TestAFileOfPlacesWaitsBesideADraftThatWithholdsSome(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerkAtHome(t)
	c.write("covert.csv", "Location,Latitude,Longitude\nRefuge,52.3611,4.8811\n")
	open := strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: covert.csv\nparties:", 1)
	covert := strings.Replace(open, "\nparties:", "\nwithheld: {field_path: deployment.sites, reason: security}\nparties:", 1)
	copied := strings.NewReplacer("station-square-cameras", "other", "Station Square", "Other").Replace(open)

	problems := c.plan(c.write("copy.yaml", copied), c.write("covert.yaml", covert)).Problems()
	if len(problems) != 1 || !strings.Contains(problems[0].Message, "dep/2 withholds") {
		t.Errorf("the problems are %+v, want only that dep/2 withholds places", problems)
	}
	if problems = c.plan(c.path("copy.yaml")).Problems(); len(problems) != 1 || !strings.Contains(problems[0].Message, "covert.yaml withholds") {
		t.Errorf("alone its problems are %+v, want only that covert.yaml withholds places", problems)
	}
}

func TestAFolderRemembersAHiddenPlaceThatWasNeverSigned(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c, book := newClerkAtHome(t), excelize.NewFile()
	must(t, book.SetSheetRow("Sheet1", "A1", &[]string{"Location", "Latitude", "Longitude"}))
	must(t, book.SetSheetRow("Sheet1", "A2", &[]string{"Market", "52.3731", "4.8926"}))
	must(t, book.SetSheetRow("Sheet1", "A3", &[]string{"Refuge", "52.3611", "4.8811"}))
	c.write("export.csv", "Location,Latitude,Longitude\nMarket,52.3731,4.8926\nRefuge,52.3611,4.8811\n")
	problemsWith := func(file string) int {
		return len(c.plan(c.write("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: "+file+"\nparties:", 1))).Problems())
	}

	for _, isShown := range []bool{false, true} {
		must(t, book.SetRowVisible("Sheet1", 3, isShown))
		must(t, book.SaveAs(c.path("places.xlsx")))
		if n := problemsWith("places.xlsx"); n != 0 {
			t.Errorf("the workbook that shows the row (%v) has %d problems", isShown, n)
		}
		if n := problemsWith("export.csv"); (n == 0) != isShown {
			t.Errorf("after a workbook that shows the row (%v), its CSV file has %d problems", isShown, n)
		}
	}
}

func TestNoSlipInAFileOfPlacesPublishesAPrivateCell(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const columns = "public: yes\ncolumns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude, Address: unused}\n"
	for name, tc := range map[string]struct{ mapping, head, first, nextHead, next string }{
		"one column is sorted": {"public: yes\n", "Publish", "Market,52.3731,4.8926,yes\nAsylum,52.3611,4.8811,no\n", "Publish", "Asylum,52.3731,4.8926,yes\nMarket,52.3611,4.8811,no\n"},
		"a header is renamed":  {"public: yes\n", "Publish", "Market,52.3731,4.8926,yes\n", "Round", "Market,52.3731,4.8926,yes\nAsylum,52.3611,4.8811,no\n"},
		"columns are swapped":  {columns, "Address", "Market,52.3731,4.8926,1 Elm Close\n", "Address", "1 Elm Close,52.3731,4.8926,Market\n"},
	} {
		c := newClerkAtHome(t)
		c.write("places.mapping.yaml", tc.mapping)
		c.write("places.csv", "Location,Latitude,Longitude,"+tc.head+"\n"+tc.first)
		c.publish("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: places.csv\nparties:", 1))

		c.write("places.csv", "Location,Latitude,Longitude,"+tc.nextHead+"\n"+tc.next)
		plan, err := c.prepare(c.write("next.yaml", "amend: dep/1\nreason: The yearly review.\nset:\n  sites: places.csv\n"))
		isHeld := errors.Is(err, office.ErrUndecided) || err == nil && len(plan.Problems()) == 1 && plan.Problems()[0].Rule == office.LeftOutRule
		if !isHeld {
			t.Errorf("%s: %v, want the amendment held", name, err)
		}
	}
}

func TestARecordKnowsItsHiddenPlacesByTheirIDsAndOnOtherSheets(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c, book := newClerkAtHome(t), excelize.NewFile()
	_, err := book.NewSheet("Police")
	must(t, err)
	for sheet, rows := range map[string][][]string{
		"Sheet1": {{"1", "Market", "52.3731", "4.8926"}, {"2", "Refuge", "52.3611", "4.8811"}},
		"Police": {{"3", "Station", "52.3791", "4.9003"}, {"4", "Safe house", "52.3511", "4.8711"}},
	} {
		must(t, book.SetSheetRow(sheet, "A1", &[]string{"ID", "Location", "Latitude", "Longitude"}))
		must(t, book.SetSheetRow(sheet, "A2", &rows[0]))
		must(t, book.SetSheetRow(sheet, "A3", &rows[1]))
		must(t, book.SetRowVisible(sheet, 3, false))
	}
	must(t, book.SaveAs(c.path("places.xlsx")))
	const columns = "public: yes\ncolumns: {ID: site.id, Location: site.label, Latitude: site.latitude, Longitude: site.longitude}\n"
	c.write("places.mapping.yaml", "sheet: Sheet1\n"+columns)
	c.publish("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: places.xlsx\nparties:", 1))

	c.write("export.mapping.yaml", columns)
	for name, row := range map[string]string{"Refuge north": "2,Refuge north,52.36,4.88", "Safe house": "4,Safe house,52.3511,4.8711"} {
		c.write("export.csv", "ID,Location,Latitude,Longitude\n1,Market,52.3731,4.8926\n"+row+"\n")
		problems := c.plan(c.write("next.yaml", "amend: dep/1\nreason: The yearly review.\nset:\n  sites: export.csv\n")).Problems()
		if len(problems) != 1 || !strings.Contains(problems[0].Value, name) {
			t.Errorf("the problems are %+v, want only that %s was left out", problems, name)
		}
	}
}

func TestAGuessPublishesNoColumnThatAMappingInItsFolderKeepsPrivate(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerkAtHome(t)
	c.write("places.mapping.yaml", "columns: {Location: unused, Latitude: site.latitude, Longitude: site.longitude}\n")
	c.write("renamed.csv", "Location,Latitude,Longitude\nRefuge,52.3611,4.8811\n")
	_, err := c.prepare(c.write("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: renamed.csv\nparties:", 1)))
	wantFault(t, err, office.Misuse, `"Location", which places.mapping.yaml keeps private`)

	c.write("places.mapping.yaml", "public: {column: Location, yes: [Market], no: [Refuge]}\n")
	_, err = c.prepare(c.path("cameras.yaml"))
	wantFault(t, err, office.Misuse, `places.mapping.yaml keeps rows private by its column "Location"`)
}

func TestAFolderRemembersANoToAllPlacesUntilAYes(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newClerkAtHome(t)
	c.publish("cameras.yaml", towntest.Cameras())
	c.write("places.csv", "Location,Latitude,Longitude\nRefuge,52.3611,4.8811\n")
	amendment := c.write("next.yaml", "amend: dep/1\nreason: The yearly review.\nset:\n  sites: places.csv\n")
	other := c.write("other.yaml", strings.NewReplacer("\nparties:", "\nsites: places.csv\nparties:", "station-square-cameras", "other").Replace(towntest.Cameras()))

	for _, yes := range []bool{false, true} {
		c.Ask = func(*office.Source, assumption.Assumption) (bool, error) { return yes, nil }
		if _, err := c.prepare(amendment); (err == nil) != yes {
			t.Fatalf("the answer %v gives %v", yes, err)
		}
		c.Ask = nil
		if problems := c.plan(other).Problems(); (problems == nil) != yes {
			t.Errorf("after the answer %v, a script has the problems %+v", yes, problems)
		}
	}
}

func TestAHiddenPlaceIsKnownByItsNameAndByItsRoundedPoint(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c, book := newClerkAtHome(t), excelize.NewFile()
	must(t, book.SetSheetRow("Sheet1", "A1", &[]string{"camera_id", "location", "latitude", "longitude"}))
	must(t, book.SetSheetRow("Sheet1", "A2", &[]string{"899", "Market", "52.373117", "4.892649"}))
	must(t, book.SetSheetRow("Sheet1", "A3", &[]string{"900", "Refuge", "52.361162", "4.881139"}))
	must(t, book.SetRowVisible("Sheet1", 3, false))
	must(t, book.SaveAs(c.path("places.xlsx")))
	c.publish("cameras.yaml", strings.Replace(towntest.Cameras(), "\nparties:", "\nsites: places.xlsx\nparties:", 1))

	other := strings.NewReplacer("\nparties:", "\nsites: export.csv\nparties:", "station-square-cameras", "other").Replace(towntest.Cameras())
	for row, isHeld := range map[string]bool{"900,Refuge,52.35,4.87": true, "7,Door,52.3612,4.8811": true, "8,Quay,52.3613,4.8811": false} {
		c.write("export.csv", "camera_id,location,latitude,longitude\n"+row+"\n")
		if problems := c.plan(c.write("other.yaml", other)).Problems(); (problems != nil) != isHeld {
			t.Errorf("%s has the problems %+v", row, problems)
		}
	}
}
