package tables_test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
)

const (
	openHead    = "Name,Description\n"
	openRows    = "Bin forecast,Predicts full bins.\nHelp chat,Answers questions.\n"
	secretRow   = "Tip model,Links SECRET tips.\n"
	openColumns = "rows: systems\ncolumns: {Name: name, Description: summary}\n"
)

// workbookOf takes pairs of a sheet's name and its lines. A name or a line that begins with "~" is hidden.
func workbookOf(t *testing.T, sheets ...string) []byte {
	t.Helper()
	f := excelize.NewFile()
	for i := 0; i < len(sheets); i += 2 {
		name, isHidden := strings.CutPrefix(sheets[i], "~")
		if i == 0 {
			check(t, f.SetSheetName("Sheet1", name))
		}
		_, err := f.NewSheet(name)
		check(t, err)
		check(t, f.SetSheetVisible(name, !isHidden))

		for row, text := range strings.Split(strings.TrimSpace(sheets[i+1]), "\n") {
			line, isHidden := strings.CutPrefix(text, "~")
			check(t, f.SetSheetRow(name, fmt.Sprint("A", row+1), new(strings.Split(line, ","))))
			check(t, f.SetRowVisible(name, row+1, !isHidden))
		}
	}

	var b bytes.Buffer
	check(t, f.Write(&b))
	return b.Bytes()
}

func TestWhatAWorkbookHasHiddenNeedsItsOwnYes(t *testing.T) {
	for name, c := range map[string]struct {
		first []byte
		now   string
	}{
		"a hidden sheet with more":      {first: workbookOf(t, "A", openHead+openRows, "~B", "Name,Description,Why\nTip model,Links SECRET tips.,Court"), now: openRows + secretRow},
		"a row hidden in another table": {first: workbookOf(t, "A", openHead+openRows+"~"+secretRow), now: "Pothole finder,Finds damage.\n" + secretRow},
	} {
		town := newCity(t)
		town.update(openSheet(t, t.TempDir(), "", c.first, "public: yes\n"+openColumns))
		plan, _ := town.update(openSheet(t, t.TempDir(), "", workbookOf(t, "Export", openHead+c.now), "public: yes\n"+openColumns))
		if town.has("SECRET") || len(plan.Doubtful) != 1 {
			t.Errorf("after %s, %d rows wait, and this is signed:\n%s", name, len(plan.Doubtful), town.signed.String())
		}
	}
}

func TestARenamedSheetIsNotJoinedToAnExcludedOne(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", workbookOf(t, "Police", openHead+secretRow, "2027", openHead+openRows), "public: yes\nsheet: \"2027\"\n"+openColumns))

	next := openHead + openRows + "Pothole finder,Finds damage.\n"
	c.update(openSheet(t, t.TempDir(), "", workbookOf(t, "Police", openHead+secretRow, "2028", next), ""))
	if c.has("SECRET") || !c.has("Pothole") {
		t.Errorf("want the renamed sheet's new row alone:\n%s", c.signed.String())
	}

	for name, file := range map[string][]byte{
		"two new sheets that have all rows": workbookOf(t, "Master", next+secretRow, "2029", next),
		"the excluded sheet alone":          workbookOf(t, "Police", next+secretRow),
		"the chosen sheet hidden":           workbookOf(t, "Police", next+secretRow, "~2028", next),
	} {
		if _, err := c.plan(openSheet(t, t.TempDir(), "", file, "")); !errors.Is(err, tables.ErrWhichSheet) {
			t.Errorf("with %s: %v, want ErrWhichSheet", name, err)
		}
	}

	c.update(openSheet(t, t.TempDir(), "", workbookOf(t, "2028", next, "2029", next+"Tree map,Counts trees.\n"), "sheet: \"2028\""))
	if c.update(openSheet(t, t.TempDir(), "", workbookOf(t, "2028", next, "2029", next+"Tree map,Counts trees.\n"), "sheet: \"2029\"")); !c.has("Tree map") {
		t.Error("the rows of next year's sheet wait, although she has named it")
	}
}

func TestAHiddenColumnStaysPrivateInACSVFile(t *testing.T) {
	shown, hiding := hidingColour(t)
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", hiding, "public: yes"))
	s := openSheet(t, t.TempDir(), "", shown, "")
	s.HasPerson = true
	if c.update(s); len(s.Offers()) > 0 || c.has("SECRET") {
		t.Errorf("the column is offered as %+v", s.Offers())
	}
}

func TestAllCoversNoColumnThatMayBeAnOldOne(t *testing.T) {
	for _, file := range []string{
		"Name,Description,Description,Colour\nBin forecast,SECRET note,Predicts full bins.,Red\n",
		"Name,Description,Shade\nBin forecast,Predicts full bins.,Red\n",
	} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", []byte("Name,Description,Colour\nBin forecast,Predicts full bins.,Red\n"),
			"public: yes\ncolumns: {Name: name, Description: summary, Colour: text}"))

		s := openSheet(t, t.TempDir(), "", []byte(file), "")
		s.HasPerson = true
		c.update(s)
		isCovered := func(o tables.Offer) bool { return !o.IsDelicate }
		if offers := s.Offers(); offers == nil || slices.ContainsFunc(offers, isCovered) || c.has("SECRET") {
			t.Errorf("the offers are %+v for\n%s", offers, file)
		}
	}
}

func TestAConfidentialPlaceStaysOut(t *testing.T) {
	const file = "Location,Latitude,Longitude,Confidential\nMarket,52.3731,4.8926,no\nSECRET refuge,52.3611,4.8811,yes\n"
	if signed, _ := signedBy(t, openSheet(t, t.TempDir(), "cameras", []byte(file), "public: yes")); !strings.Contains(signed, "Market") || strings.Contains(signed, "SECRET") {
		t.Errorf("want the market alone:\n%s", signed)
	}
}

func TestAHiddenPlaceStaysOutUnderAnotherName(t *testing.T) {
	const head, market = "Location,Latitude,Longitude\n", "Market,52.3731,4.8926\n"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "cameras", workbookOf(t, "A", head+market+"~SECRET refuge,52.3611,4.8811"), "public: yes"))
	plan, _ := c.update(openSheet(t, t.TempDir(), "cameras", workbookOf(t, "A", head+market+"SECRET refuge gate,52.3611,4.8811"), ""))
	if c.has("SECRET") || len(plan.Doubtful) != 1 {
		t.Errorf("%d rows wait, and this is signed:\n%s", len(plan.Doubtful), c.signed.String())
	}
}

func TestAPrivateColumnStaysSoUnderAnotherHeaderInANewTable(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	if c.update(openSheet(t, t.TempDir(), "", []byte("Name,Description,Vendor\n"+potholes), "")); !c.has("Pothole") || c.has("Tarvex") {
		t.Errorf("want the new row without its vendor:\n%s", c.signed.String())
	}
}

func TestAFilesNameIsNoNickname(t *testing.T) {
	s := newSheet(t.TempDir(), "cameras from SECRET.csv", []byte("Location,Latitude,Longitude\nMarket,52.3731,4.8926\n"))
	check(t, s.OpenWith(nil, false))
	if got := s.ListName(nil); got != "places" {
		t.Errorf("ListName = %q, want places", got)
	}
}

func TestASheetWithAPrivateNameIsNotJoined(t *testing.T) {
	for _, name := range []string{"Non-public", "Sensitive", "Staff only", "Unpublished 2027"} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", workbookOf(t, "A", openHead+openRows), "public: yes\n"+openColumns))
		s := newSheet(t.TempDir(), "list.xlsx", workbookOf(t, "A", openHead+openRows, name, openHead+secretRow))
		if check(t, s.OpenWith(nil, false)); s.In.Table != nil {
			t.Errorf("the sheet %q is read unasked, with %q", name, s.In.Table.UsedSheets())
		}
	}
}

func TestANewSheetIsAskedAbout(t *testing.T) {
	const south = openHead + "Tree map,Counts trees.\n"
	for _, before := range [][]string{{"North", openHead + openRows}, {"North", openHead + openRows, "South", south}} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", workbookOf(t, before...), "public: yes\n"+openColumns))
		if _, drafts := c.update(openSheet(t, t.TempDir(), "", workbookOf(t, before...), "")); drafts != 0 {
			t.Errorf("the same workbook gives %d drafts", drafts)
		}

		next := workbookOf(t, append(before, "East", openHead+secretRow)...)
		s := openSheet(t, t.TempDir(), "", next, "")
		_, err := c.plan(s)
		asked, isAsked := errors.AsType[*importer.QuestionsError](err)
		if !isAsked {
			t.Fatalf("beside %d sheets: %v, want a question", len(before)/2, err)
		}

		readings := asked.Questions[0].Readings
		if c.update(openSheet(t, t.TempDir(), "", next, "sheet: "+readings[0].Value)); c.has("SECRET") {
			t.Errorf("the first answer %q reads the new sheet", readings[0].Value)
		}
		if c.update(openSheet(t, t.TempDir(), "", next, "sheet: "+readings[len(readings)-1].Value)); !c.has("SECRET") {
			t.Errorf("the last answer %q leaves the new sheet out", readings[len(readings)-1].Value)
		}
	}
}

func TestNoRuleLetsAHiddenRowOut(t *testing.T) {
	const head, open, secret = "Name,Marking\n", "Bin forecast,Open\n", "SECRET tips,Open"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", workbookOf(t, "A", head+open+"~"+secret), "public: {column: Marking, yes: [Open]}\ncolumns: {Name: name, Marking: unused}"))
	if plan, _ := c.update(openSheet(t, t.TempDir(), "", []byte(head+open+secret), "")); c.has("SECRET") || len(plan.Doubtful) != 1 {
		t.Errorf("%d rows wait, and this is signed:\n%s", len(plan.Doubtful), c.signed.String())
	}
}

const colourColumns = "public: yes\ncolumns: {Name: name, Description: summary, Colour: text}"

// hidingColour returns a table with a column Colour as a CSV file, and as a workbook that hides that column.
func hidingColour(t *testing.T) (shown, hiding []byte) {
	t.Helper()
	const file = "Name,Description,Colour\nBin forecast,Predicts full bins.,SECRET red\n"
	return []byte(file), hidingColumn(t, workbookOf(t, "A", file), "C")
}

func hidingColumn(t *testing.T, workbook []byte, letter string) []byte {
	t.Helper()
	f, err := excelize.OpenReader(bytes.NewReader(workbook))
	check(t, err)
	check(t, f.SetColVisible("A", letter, false))
	written, err := f.WriteToBuffer()
	check(t, err)
	return written.Bytes()
}

func TestAHiddenColumnWithAMeaningIsUndecided(t *testing.T) {
	shown, hiding := hidingColour(t)
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", hiding, colourColumns))
	if c.update(openSheet(t, t.TempDir(), "", shown, "")); c.has("SECRET") {
		t.Errorf("the CSV file gives\n%s", c.signed.String())
	}
}

func TestAPrivateColumnStaysSoForAnotherKindOfRows(t *testing.T) {
	s := asking(t, "list.csv", "Name,Description,Supplier\nBin forecast,Predicts full bins.,SECRET Ltd\n")
	check(t, s.Answer(tables.ColumnID(2), tables.ColumnName(mapping.Unused)))
	check(t, s.Answer("rows", string(mapping.DataUses)))
	if signed, _ := signedBy(t, s); s.In.Mapping.Rows != mapping.DataUses || strings.Contains(signed, "SECRET") {
		t.Errorf("as %s, this is signed:\n%s", s.In.Mapping.Rows, signed)
	}
}

func TestAnEmptyPublishCellStaysANoWithoutTheYeses(t *testing.T) {
	for as, lines := range map[string][3]string{
		"":        {"Name,Publish\n", "Bin forecast,yes\n", "SECRET tips,\n"},
		"cameras": {"Location,Latitude,Longitude,Publish\n", "Market,52.3731,4.8926,yes\n", "SECRET refuge,52.3611,4.8811,\n"},
	} {
		head, yes, blank := lines[0], lines[1], lines[2]
		filtered := workbookOf(t, "A", head+"~"+yes+blank)
		if signed, _ := signedBy(t, openSheet(t, t.TempDir(), as, filtered, "public: yes")); strings.Contains(signed, "SECRET") {
			t.Errorf("%q: a first import signs\n%s", as, signed)
		}

		for _, next := range [][]byte{filtered, workbookOf(t, "A", head+blank)} {
			c := newCity(t)
			c.update(openSheet(t, t.TempDir(), as, workbookOf(t, "A", head+yes), "table: list\npublic: yes"))
			plan, err := c.plan(openSheet(t, t.TempDir(), as, next, "table: list"))
			if check(t, err); plan.HasNewRows() {
				t.Errorf("%q: the row without a yes is among %+v", as, plan.Rows)
			}
		}
	}
}

func TestHidingAColumnChangesNoRecord(t *testing.T) {
	for rows, file := range map[string]string{
		"systems": "Name,Description,Purpose,Department,Supplier,Status,Type,Start date,Retention,Recipients,Legal basis,Contact\n" +
			"Bin forecast,Predicts full bins.,Plans routes.,Waste,Acme,Pilot,Camera,2024-05-01,30 days,Police,Public task,waste@town.example\n",
		"data_uses": "Name,Purpose,Department,Retention,Recipients,Legal basis\nPayroll,Pays staff.,Finance,7 years,Tax office,Contract\n",
		"services":  "Name,Description,Responsible office,Life event,Apply online\nRegister a birth,Within three days.,Registry,Birth,https://town.example/birth\n",
	} {
		whole := workbookOf(t, "A", file)
		head, _, _ := strings.Cut(file, "\n")
		for col, header := range strings.Split(head, ",")[1:] {
			c := newCity(t)
			c.update(openSheet(t, t.TempDir(), "", whole, "public: yes\nrows: "+rows))
			if plan, drafts := c.update(openSheet(t, t.TempDir(), "", hidingColumn(t, whole, string(rune('B'+col))), "")); drafts > 0 {
				t.Errorf("%s: hiding %q changes %q", rows, header, plan.Rows[0].Fields)
			}
		}
	}
}
