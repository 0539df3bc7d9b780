package tables_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// drawnColumn is a column of a drawn table, with what its first officer made of it.
type drawnColumn struct {
	header, meaning string
	// cell returns a value that no other cell has, and what the log then has of it.
	cell func() (written, published string)
}

type drawnTable struct {
	rows    string
	columns []drawnColumn
	cells   [][][2]string
}

func (d *drawnTable) addRow() {
	var row [][2]string
	for _, c := range d.columns {
		written, published := c.cell()
		row = append(row, [2]string{written, published})
	}
	d.cells = append(d.cells, row)
}

func (d *drawnTable) file() []byte {
	var headers []string
	for _, c := range d.columns {
		headers = append(headers, c.header)
	}
	lines := []string{strings.Join(headers, ",")}
	for _, row := range d.cells {
		var cells []string
		for _, cell := range row {
			cells = append(cells, cell[0])
		}
		lines = append(lines, strings.Join(cells, ","))
	}
	return []byte(strings.Join(lines, "\n") + "\n")
}

func (d *drawnTable) mapping(isAttended bool) string {
	text := "rows: " + d.rows + "\n"
	if isAttended {
		text += "ours: yes\npublic: yes\nhave: yes\n"
	}
	text += "columns:\n"
	for _, c := range d.columns {
		text += fmt.Sprintf("  %s: %s\n", c.header, c.meaning)
	}
	return text
}

// drawTable returns a table in which each column is published under its own header, published under
// a header that no guess knows, published as text, or kept private although a guess would publish it.
func drawTable(r *rand.Rand, rows string) *drawnTable {
	serial := 0
	text := func() (string, string) {
		serial++
		word := fmt.Sprintf("Qu%c%c%c", 'a'+serial/26, 'a'+serial%26, 'x')
		return word + " house", word
	}
	day := func() (string, string) {
		serial++
		written := fmt.Sprintf("%d-03-15", 1900+serial)
		return written, written
	}
	period := func() (string, string) {
		serial++
		return fmt.Sprint(400+serial, " days"), fmt.Sprintf("P%dD", 400+serial)
	}
	degrees := func(whole string) func() (string, string) {
		return func() (string, string) {
			serial++
			return fmt.Sprintf("%s%03d1", whole, serial), fmt.Sprintf("%03d100", serial)
		}
	}
	d := &drawnTable{rows: rows, columns: []drawnColumn{{"Name", "name", text}, {"Description", "summary", text}}}
	optional := []drawnColumn{{"Supplier", "vendor", text}, {"Department", "office", text}, {"Purpose", "purpose", text},
		{"Start date", "start", day}, {"Retention", "retention", period}, {"Reference", "id", text}}
	if rows == "places" {
		d.columns = []drawnColumn{{[]string{"Location", "Spot"}[r.IntN(2)], "site.label", text}}
		optional = []drawnColumn{{"Address", "site.address", text}, {"Camera ID", "site.id", text}}
		if position := []string{"site.", "unused", ""}[r.IntN(3)]; position != "" {
			meaning := func(axis string) string { return strings.Replace(position, "site.", "site."+axis, 1) }
			d.columns = append(d.columns, drawnColumn{"Latitude", meaning("latitude"), degrees("53.4")}, drawnColumn{"Longitude", meaning("longitude"), degrees("-2.3")})
		}
	}
	for i, c := range append(optional, drawnColumn{"Xq", "text", text}) {
		switch r.IntN(4) {
		case 0:
			c.meaning = "unused"
		case 1:
			c.meaning = fmt.Sprintf("{to: text, label: Heading %d}", i)
		case 2:
			if c.header != "Address" { // Without a known column for its places, a table is not read at all.
				c.header = fmt.Sprintf("Zx%c", 'a'+i)
			}
		}
		d.columns = append(d.columns, c)
	}
	for range 4 + r.IntN(3) {
		d.addRow()
	}
	return d
}

func TestAnotherFolderPublishesWhatTheFirstDid(t *testing.T) {
	for seed := range testenv.Pick[uint64](16, 200) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { bringFromOtherFolders(t, seed) })
	}
}

func bringFromOtherFolders(t *testing.T, seed uint64) {
	r := rand.New(rand.NewPCG(seed, 7))
	rows, as := "systems", ""
	if seed%2 == 1 {
		rows, as = "places", "cameras"
	}
	d, c := drawTable(r, rows), newCity(t)
	chosen := d.mapping(seed%4 < 2)
	fail := func(format string, args ...any) {
		t.Helper()
		t.Fatalf("%s\n%s\n%s\n%s", fmt.Sprintf(format, args...), chosen, d.file(), c.signed.String())
	}
	bring := func(folder, yaml string) int {
		s := openSheet(t, folder, as, d.file(), yaml)
		s.Options.IsAsGiven = as != "" && seed%8 < 4 // The desk has no nickname to go by.
		_, drafts := c.update(s)
		return drafts
	}
	bring(t.TempDir(), chosen)
	hers := t.TempDir()
	if bring(hers, "") > 0 {
		fail("an unchanged table gives drafts in a new folder")
	}
	for _, folder := range []string{hers, t.TempDir()} {
		last := len(d.columns) - 1
		d.cells[0][last][0], d.cells[0][last][1] = d.columns[last].cell()
		d.addRow()
		bring(folder, "")
		for _, row := range d.cells {
			for i, column := range d.columns {
				if isPublic := column.meaning != "unused"; (c.has(row[i][0]) || c.has(row[i][1])) != isPublic {
					fail("the cell %q under %s is public: want %t", row[i][0], column.header, isPublic)
				}
			}
		}
		if bring(folder, "") > 0 {
			fail("a table that is brought twice gives drafts")
		}
	}
}

func TestAdoptionPublishesNoPrivateCell(t *testing.T) {
	for seed := range testenv.Pick[uint64](16, 200) {
		rows, as := "systems", ""
		if seed%2 == 1 {
			rows, as = "places", "cameras"
		}
		d, c := drawTable(rand.New(rand.NewPCG(seed, 7)), rows), newCity(t)
		chosen := d.mapping(seed%4 < 2)
		c.update(openSheet(t, t.TempDir(), as, d.file(), chosen))
		records := len(c.revisions)
		clear(c.cards) // An earlier release wrote none.

		s := openSheet(t, t.TempDir(), as, d.file(), "")
		s.HasPerson = true
		s.Options.IsAsGiven = as != ""
		s.Edits[d.columns[0].header] = mapping.Field(d.columns[0].meaning) // She says which column names the rows.
		tables.Give(s.In.Mapping, s.Edits)
		plan, err := c.plan(s)
		check(t, err)
		choices := update.Choices{Keep: plan.KeepAll().Keep, Shown: keysOf(plan.Rows)}
		if drafts := c.take(plan, choices); !plan.IsAdoption || drafts > 0 || len(c.revisions) != records {
			t.Fatalf("seed %d: it is an adoption: %t, and keeping all gives %d drafts\n%s\n%s", seed, plan.IsAdoption, drafts, chosen, d.file())
		}

		d.addRow()
		s = openSheet(t, t.TempDir(), as, d.file(), "")
		s.Options.IsAsGiven = as != ""
		c.update(s)
		for _, row := range d.cells {
			for i, column := range d.columns {
				if column.meaning == "unused" && (c.has(row[i][0]) || c.has(row[i][1])) {
					t.Fatalf("seed %d: the cell %q under %s is public\n%s\n%s", seed, row[i][0], column.header, chosen, d.file())
				}
			}
		}
	}
}

const (
	suppliers = "Name,Description,Supplier\nPermit check,Compares applications.,Nimbrel\nBin forecast,Predicts full bins.,Corvane\nHelp chat,Answers questions.,Nimbrel\n"
	noVendor  = "public: yes\ncolumns: {Name: name, Description: summary, Supplier: unused}"
	potholes  = "Pothole finder,Finds damage.,Tarvex\n"
)

func TestAHeaderThatACardKeepsPrivateIsSuggestedAsPrivate(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	plan, _ := c.update(openSheet(t, t.TempDir(), "", []byte("Name,Description,Supplier\n"+potholes), ""))
	if want := (tables.Warning{Kind: "unpublished_column", Name: "Supplier"}); !slices.Contains(plan.Warnings, want) {
		t.Errorf("another table warns of %v, want %v", plan.Warnings, want)
	}
	if len(c.cards) != 2 || !c.has("Pothole") || c.has("Tarvex") {
		t.Errorf("want a second card and its row without the supplier, got %d cards and\n%s", len(c.cards), c.signed.String())
	}
}

func TestAScriptLeavesOutAColumnThatNobodyHasSeen(t *testing.T) {
	withoutColumn := "Name,Description\nPermit check,Compares applications.\nBin forecast,Predicts full bins.\n"
	emptyColumn := strings.NewReplacer("Nimbrel", "", "Corvane", "").Replace(suppliers)
	for name, first := range map[string]string{"a new column": withoutColumn, "a column that was empty": emptyColumn} {
		c, folder := newCity(t), t.TempDir()
		c.update(openSheet(t, folder, "", []byte(first), ""))
		plan, _ := c.update(openSheet(t, folder, "", []byte(suppliers), ""))
		if !slices.Contains(plan.Warnings, tables.Warning{Kind: "new_column", Name: "Supplier"}) || c.has("Nimbrel") {
			t.Errorf("the run with %s warns of %v, and signs\n%s", name, plan.Warnings, c.signed.String())
		}
	}
}

func TestOnlyAMappingWithTheCardsVersionPublishesAPrivateColumn(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	first := c.versionLine(suppliers)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), ""))
	if !c.has("Pothole") || c.has("Tarvex") || c.has("Nimbrel") {
		t.Fatalf("want the new row without any supplier:\n%s", c.signed.String())
	}

	wider := strings.Replace(noVendor, "unused", "vendor", 1)
	for _, version := range []string{"", first, "version: 2\n"} {
		_, err := c.plan(openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), version+wider))
		if found, ok := errors.AsType[*tables.VersionError](err); !ok || fmt.Sprintf("version: %d\n", found.Version) != c.versionLine(suppliers) {
			t.Errorf("the plan with %q: %v, want a VersionError with the card's version", version, err)
		}
	}
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), c.versionLine(suppliers)+wider))
	if !c.has("Tarvex") {
		t.Error("a mapping with the card's version does not publish the column")
	}
}

func TestAScriptDoesNotFollowAnUnvouchedCard(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	c.cards["list"].IsVouched = false
	if _, err := c.plan(openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), "")); !errors.Is(err, tables.ErrUnvouched) {
		t.Errorf("a script's plan: %v, want %v", err, tables.ErrUnvouched)
	}

	s := openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), "")
	s.HasPerson = true
	plan, _ := c.update(s)
	if !slices.Contains(plan.Warnings, tables.Warning{Kind: "unvouched"}) || !c.has("Pothole") || c.has("Tarvex") {
		t.Errorf("a person is warned of %v, and publishes\n%s", plan.Warnings, c.signed.String())
	}
}

func TestAScriptDoesNotChooseBetweenTwoTables(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	c.update(openSheet(t, t.TempDir(), "", []byte("Name,Description,Supplier\n"+potholes), "table: roads\n"+noVendor))
	if _, err := c.plan(openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), "")); !errors.Is(err, tables.ErrWhichTable) {
		t.Errorf("the plan of both tables' rows: %v, want %v", err, tables.ErrWhichTable)
	}
	if plan, _ := c.update(openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), "table: roads")); plan.Known != 1 || len(c.revisions) != 4 {
		t.Errorf("the named table finds %d records, and the city has %d; want 1 and 4", plan.Known, len(c.revisions))
	}
}

func TestAnImportThatWasNotPublishedDecidesNothing(t *testing.T) {
	c, hers := newCity(t), t.TempDir()
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	imported := openSheet(t, hers, "", []byte(suppliers+potholes), "")
	check(t, draftsOf(t, imported).Commit())
	s := newSheet(hers, "list.csv", []byte(suppliers+potholes))
	check(t, s.OpenWith(imported.In.Mapping, false)) // An update finds the mapping that the import has saved.
	if c.update(s); !c.has("Pothole") || c.has("Tarvex") || c.has("Nimbrel") {
		t.Errorf("want the new row without any supplier:\n%s", c.signed.String())
	}
}

func TestAScriptStopsWithoutAPublishedColumn(t *testing.T) {
	const first = "Name,Xn,Xc\nAlder,yes,yes\nBirch,yes,no\nCedar,no,no\n"
	const next = "Name,Xc\nAlder,yes\nBirch,no\nCedar,no\n"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(first), "columns: {Name: name, Xn: {to: text, label: Runs at night}, Xc: unused}"))
	s := openSheet(t, t.TempDir(), "", []byte(next), "")
	if _, err := c.plan(s); !errors.As(err, new(*importer.MissingColumnsError)) || s.In.Mapping.Column("Xc").To != mapping.Unused {
		t.Errorf("the plan: %v, and the private column has the meaning %s", err, s.In.Mapping.Column("Xc").To)
	}
}

func TestAScriptDoublesNoList(t *testing.T) {
	const cameras = "Location,Latitude,Longitude\nMarket,53.41,-2.31\nStation,53.42,-2.32\n"
	for _, tt := range []struct {
		as, file string
		want     update.Doubt
	}{
		{"cctv", cameras, update.Namesake},
		{"cctv", cameras + "Quay,53.43,-2.33\n", update.Namesake},
	} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "cameras", []byte(cameras), "public: yes"))
		s := openSheet(t, t.TempDir(), tt.as, []byte(tt.file), "public: yes")
		s.Options.IsAsGiven = true
		plan, drafts := c.update(s)
		waiting := plan.Undecided(update.Choices{})
		if drafts > 0 || !slices.ContainsFunc(waiting, func(row update.Row) bool { return row.Doubt == tt.want }) {
			t.Errorf("%q as %s gives %d drafts while %+v wait, want none and the doubt %s", tt.file, tt.as, drafts, waiting, tt.want)
		}
	}
}

func TestAChangedDetailIsAChangedRow(t *testing.T) {
	const cameras, chosen = "Location,Xq\nMarket,The lane\nStation,The quay\nMill,The door\n", "columns: {Location: site.label, Xq: text}"
	c, folder := newCity(t), t.TempDir()
	c.update(openSheet(t, folder, "cameras", []byte(cameras), strings.Replace(chosen, "text", "unused", 1)))
	offered, _ := c.update(openSheet(t, folder, "cameras", []byte(cameras), c.versionLine(cameras)+chosen))
	if cells := offered.Report.Cells; cells.Published != 3 || cells.LeftOut != 3 {
		t.Errorf("while a column is only offered, the account is %+v", cells)
	}
	offered, err := c.plan(openSheet(t, folder, "cameras", []byte(cameras), chosen))
	check(t, err)
	c.take(offered, update.Choices{AddWords: true})

	plan, _ := c.update(openSheet(t, folder, "cameras", []byte(strings.Replace(cameras, "lane", "school", 1)), chosen))
	if plan.Count(update.Changed) != 1 || plan.Unchanged != 2 || plan.Rows[0].Name != "Market" || !c.has("The school") {
		t.Errorf("the rows %+v have changed, and %d have not", plan.Rows, plan.Unchanged)
	}
}

func TestAWrongNicknamePublishesNoPrivateColumn(t *testing.T) {
	const cameras = "Location,Address,Latitude,Longitude\nMarket,Keyholder Close,53.41,-2.31\nStation,Warden Way,53.42,-2.32\n"
	for _, label := range []string{"site.label", "unused"} {
		c := newCity(t)
		chosen := "columns: {Location: " + label + ", Address: unused, Latitude: site.latitude, Longitude: site.longitude}"
		c.update(openSheet(t, t.TempDir(), "cameras", []byte(cameras), chosen))
		s := openSheet(t, t.TempDir(), "cctv", []byte(cameras+"Quay,Porter Row,53.43,-2.33\n"), "")
		s.Options.IsAsGiven = true
		plan, err := c.plan(s)
		check(t, err)
		c.take(plan, update.Choices{Confirm: keysOf(plan.Doubtful)})
		if !c.has("534300000") || c.has("Keyholder") || c.has("Porter") || c.has("Quay") != (label != "unused") {
			t.Errorf("with Location as %s, a list under another nickname gives:\n%s", label, c.signed.String())
		}
	}
}

func TestAColumnThatAlsoFillsEachPlaceKeepsItsGuess(t *testing.T) {
	const cameras = "Location,Start date,Retention\nMarket,2019-03-15,30 days\nStation,2020-04-16,14 days\nMill,2021-05-17,7 days\n"
	c := newCity(t)
	for range 2 {
		s := newSheet(t.TempDir(), "list.csv", []byte(cameras))
		s.Options.As, s.Options.Country = "cameras", "KR" // There each place keeps all that its row says.
		check(t, s.OpenWith(nil, false))
		c.update(s)
		if m := s.In.Mapping; !m.Has(mapping.Start) || !m.Has(mapping.Retention) || !c.has(`"installed_on":"2021-05-17"`) {
			t.Errorf("the mapping is\n%s\nand the log has %s", m.Format(nil), c.signed.String())
		}
	}
}

func keysOf(rows []update.Row) (keys []string) {
	for _, row := range rows {
		keys = append(keys, row.Key)
	}
	return keys
}

// versionLine returns the line with which a mapping replaces the card of a file's table.
func (c *city) versionLine(file string) string {
	s := openSheet(c.t, c.t.TempDir(), "", []byte(file), "")
	_, _ = c.plan(s) // It finds the card, even if that is not confirmed.
	return fmt.Sprintf("version: %d\n", s.CardVersion())
}

func TestAVersionFromBeforeALossReplacesNoRestoredCard(t *testing.T) {
	c, wider := newCity(t), strings.Replace(noVendor, "unused", "vendor", 1)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	stale, saved := c.versionLine(suppliers), *c.cards["list"]

	c.cards["list"].IsVouched = false
	if _, err := c.plan(openSheet(t, t.TempDir(), "", []byte(suppliers), stale+noVendor)); !errors.Is(err, tables.ErrUnvouched) {
		t.Errorf("the old line confirms the restored card: %v", err)
	}
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), c.versionLine(suppliers)+strings.Replace(noVendor, "summary", "unused", 1)))

	c.cards["list"].Version = saved.Version // as if the town had counted up to it again
	if _, err := c.plan(openSheet(t, t.TempDir(), "", []byte(suppliers), stale+wider)); !errors.As(err, new(*tables.VersionError)) {
		t.Errorf("the old line replaces other decisions of the same count: %v", err)
	}
}
