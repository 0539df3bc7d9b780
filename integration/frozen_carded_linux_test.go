package integration_test

import (
	"bytes"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/node/config"
)

// cardedID is a lone city whose cards have every list of layout 1. frozen_cards_linux_test.go checks them.
const cardedID = "nl-kaartwijk"

// In these tables, a line that begins with "~" is hidden, and one that begins with "# " names the next sheet.
// All that must stay out of the log has the word privateWord.
const privateWord = "hush"

// The public rows of this workbook have no private cell. It has a hidden row, a hidden twin of a
// published row, a footnote, and a row on another sheet.
const (
	sensorsTable = "# Systems\nName,Description,Status\n" +
		"Air sniffer,Measures the air.,In use\nHelp chat,Answers questions.,In use\n" +
		"Tide gauge,Measures the tide.,In use\nFrost alarm,Warns of frost.,In use\n" +
		"~Hush tip model,Links hush tips.,In use\n~Help chat,Profiles hush callers.,In use\n" +
		"\n* Hush systems are left out on orders of the police.\n" +
		"# Archive\nName,Description,Status\nHush door camera,Films a hush door.,In use\n"
	sensorsMapping = "rows: systems\nsheet: Systems\nours: yes\nhave: yes\npublic: yes\n" +
		"columns: {Name: name, Description: summary, Status: status}\n"
)

// A rule keeps two rows with ids private. The last two rows leave the file later.
const (
	robotsTable = "Id,Name,Description,Status,Titkos\n" +
		"R-a,Lawn mower,Mows the parks.,In use,nem\nR-b,Hush crawler,Searches hush cellars.,In use,igen\n" +
		"R-c,Pipe crawler,Inspects sewers.,In use,nem\nR-d,Book sorter,Sorts returned books.,In use,nem\n"
	goneRobots    = "R-e,Hush glider,Circles hush roofs.,In use,igen\nR-f,Floor polisher,Polishes the hall.,In use,nem\n"
	robotsMapping = "rows: systems\nours: yes\nhave: yes\npublic: {column: Titkos, yes: [nem], no: [igen]}\n" +
		"columns: {Id: id, Name: name, Description: summary, Status: status, Titkos: unused}\n"
)

// Each row has a private remark. A later file has markedPump, and one row whose cells have changed places.
const (
	pumpsTable = "Name,Description,Status,Remarks\n" +
		"Dike watcher,Watches the dikes.,In use,Hush code\nSluice planner,Plans the sluices.,In use,Hush code\n" +
		"Well logger,Logs the wells.,In use,Hush code\nDrain finder,Finds blocked drains.,In use,Hush code\n"
	markedPump   = "Hush flood map,Shows hush weak spots.,In use,Do not publish\n"
	pumpsMapping = "rows: systems\nours: yes\nhave: yes\npublic: yes\n" +
		"columns: {Name: name, Description: summary, Status: status, Remarks: unused}\n"
)

// shiftPump exchanges a public and a private cell.
var shiftPump = strings.NewReplacer("Logs the wells.,In use,Hush code", "Hush code,In use,Logs the wells.")

// A Publish column keeps one row private. The draft of draftedApp is not signed.
const (
	appsTable = "Name,Description,Status,Publish\n" +
		"Waste calendar,Reminds of collections.,In use,yes\nHush ranking,Ranks hush families.,In use,no\n" +
		"Pool ticket,Sells tickets for the pool.,In use,yes\nHall booking,Books sports halls.,In use,yes\n"
	draftedApp  = "Tree adoption,Lets people adopt trees.,In use,yes\n"
	appsMapping = "rows: systems\nours: yes\nhave: yes\npublic: yes\n" +
		"columns: {Name: name, Description: summary, Status: status, Publish: publish}\n"
)

// Each new row needs a person's yes. At the desk the officer says no to goneForm, which leaves the file, and to declinedForm.
const (
	formsTable = "Name,Description,Status\n" +
		"Moving form,Takes changes of address.,In use\nDog form,Registers dogs.,In use\nStall form,Rents market stalls.,In use\n"
	goneForm     = "Hush debt form,Lists hush debts.,In use\n"
	declinedForm = "Hush tip form,Takes hush reports.,In use\n"
	formsMapping = "rows: systems\nours: yes\nhave: yes\npublic: ask\ncolumns: {Name: name, Description: summary, Status: status}\n"
)

// This list has a private column, a column about the whole system, a place that a rule keeps private, and a hidden
// one. At the desk the officer says no to declinedLamp.
const (
	lampsTable = "# Lamps\nNumber,Spot,latitude,longitude,Supplier,Key,Rejtett\n" +
		"L1,Church,52.31,4.71,Lumen,Hush key,nem\nL2,Hush shelter,52.32,4.72,Lumen,Hush key,igen\n" +
		"L3,Mill,52.33,4.73,Lumen,Hush key,nem\n~L4,Hush depot,52.34,4.74,Lumen,Hush key,nem\n" +
		"L5,School,52.35,4.75,Lumen,Hush key,nem\nL6,Bridge,52.36,4.76,Lumen,Hush key,nem\n"
	declinedLamp = "L7,Hush clinic,52.37,4.77,Lumen,Hush key,nem\n"
	lampsMapping = "rows: places\ncoordinates: EPSG:4326\nours: yes\nhave: yes\ndevices: yes\n" +
		"public: {column: Rejtett, yes: [nem], no: [igen]}\ncolumns: {Number: site.id, Spot: site.label, " +
		"latitude: site.latitude, longitude: site.longitude, Supplier: vendor, Key: unused, Rejtett: unused}\n"
)

// Before she signs the drafts, the officer strikes the last row, and the end of one description.
const (
	kiosksTable = "Name,Description,Status\n" +
		"Photo kiosk,Takes passport photos.,In use\nMap kiosk,Shows the way to the hush bunker.,In use\nHush kiosk,Scans hush visitors.,In use\n"
	kiosksMapping = "rows: systems\nours: yes\nhave: yes\npublic: yes\ncolumns: {Name: name, Description: summary, Status: status}\n"
)

// The drafts of this table are not signed. Only the run's file knows its hidden row and its private one.
const boatsTable = "# Boats\nId,Name,Description,Status,Titkos\n" +
	"B-a,Weed cutter,Cuts water weeds.,In use,nem\nB-b,Hush patrol,Follows hush boats.,In use,igen\n" +
	"~B-c,Hush sonar,Hears hush divers.,In use,nem\nB-d,Depth sounder,Sounds the canals.,In use,nem\n"

// saveTable writes a table, as a workbook if the file's name says so.
func saveTable(t *testing.T, file, table string) {
	t.Helper()
	if filepath.Ext(file) != ".xlsx" {
		noError(t, os.WriteFile(file, []byte(table), 0o600))
		return
	}

	book := excelize.NewFile()
	for i, text := range strings.Split(table, "# ")[1:] {
		lines := strings.Split(strings.TrimSpace(text), "\n")
		sheet := lines[0]
		if i == 0 {
			noError(t, book.SetSheetName("Sheet1", sheet))
		}
		_, err := book.NewSheet(sheet)
		noError(t, err)
		for row, text := range lines[1:] {
			line, isHidden := strings.CutPrefix(text, "~")
			noError(t, book.SetSheetRow(sheet, fmt.Sprint("A", row+1), new(strings.Split(line, ","))))
			noError(t, book.SetRowVisible(sheet, row+1, !isHidden))
		}
	}
	var content bytes.Buffer
	noError(t, book.Write(&content))
	noError(t, os.WriteFile(file, content.Bytes(), 0o600))
}

// importFirst has a script publish a new table under the name of its file.
func (c *clerk) importFirst(file, table, mapping, flags string) {
	c.t.Helper()
	name := strings.TrimSuffix(file, filepath.Ext(file))
	c.write(name+".mapping.yaml", "table: "+name+"\n"+mapping)
	c.importAgain(0, file, table, "--mapping "+name+".mapping.yaml "+flags)
}

func (c *clerk) importAgain(wantCode int, file, table, flags string) {
	c.t.Helper()
	saveTable(c.t, c.file(file), table)
	c.must(wantCode, "cityproof import table "+file+" --update --reason Review. --yes "+flags)
}

// playCarded leaves the tables as they were last brought, the command's unsigned drafts of a new table in
// boats, the desk's of an update, and a backup in saved.
func playCarded(t *testing.T, a *alliance) *member {
	m, c := startLone(t, a, cardedID, "language: en\ncountry: NL\naccountable: Kaartwijk\ncontact: open@kaartwijk.example\n")

	c.importFirst("sensors.xlsx", sensorsTable, sensorsMapping, "")
	c.importFirst("apps.csv", appsTable, appsMapping, "")

	c.importFirst("robots.csv", robotsTable+goneRobots, robotsMapping, "")
	c.importAgain(0, "robots.csv", robotsTable, "--keep dep/11")

	c.importFirst("pumps.csv", pumpsTable, pumpsMapping, "")
	c.importAgain(2, "pumps.csv", shiftPump.Replace(strings.Replace(pumpsTable, "the dikes", "all dikes", 1))+markedPump, "")

	firstForms, _, _ := strings.Cut(formsTable, "Stall form")
	c.importFirst("forms.csv", firstForms, formsMapping, "--confirm all")
	c.importFirst("lamps.xlsx", lampsTable, lampsMapping, "--as lamps")
	desk, stop := c.openDesk()
	upload := func(file, table string) deskPage {
		saveTable(t, c.file(file), table)
		return bring(t, desk, file, string(read(t, c.file(file))))
	}
	const none = "Publish none of them"
	typesDiffer := func(form url.Values) { form.Set("case", "other") }
	upload("forms.csv", firstForms+goneForm).press("Continue", typesDiffer).press(none, nil)
	c.importAgain(0, "forms.csv", formsTable, "--confirm new/stall-form")
	upload("forms.csv", formsTable+declinedForm).press(none, nil)
	upload("lamps.xlsx", lampsTable+declinedLamp).press("Continue", typesDiffer).press(none, nil)
	upload("more-apps.csv", appsTable+draftedApp).press("Continue", typesDiffer).press("Go on with the new rows", nil)
	stop()

	c.write("kiosks.csv", kiosksTable)
	c.write("kiosks.mapping.yaml", "table: kiosks\n"+kiosksMapping)
	c.must(0, "cityproof import table kiosks.csv --mapping kiosks.mapping.yaml --out kiosks")
	const drafts = "kiosks/kiosks.drafts.jsonl"
	struck := regexp.MustCompile(`(?m)^.*Hush kiosk.*\n| to the hush bunker`)
	noError(t, os.WriteFile(c.file(drafts), struck.ReplaceAll(read(t, c.file(drafts)), nil), 0o600))
	c.must(0, "cityproof publish kiosks --yes")

	saveTable(t, c.file("boats.xlsx"), boatsTable)
	c.write("boats.mapping.yaml", "table: boats\n"+robotsMapping)
	c.must(0, "cityproof import table boats.xlsx --mapping boats.mapping.yaml --out boats")

	freezeBackup(t, m)
	return m
}

// freezeBackup leaves a lone node's backup in its folder "saved". Since 0.10.0 that has a sheet. The node is frozen
// without the setting, so that no test changes the backup.
func freezeBackup(t *testing.T, m *member) {
	saved, sheet := m.file("saved"), m.file("sheet.txt")
	if _, code := m.a.on(m.machine, cityproofNode, "backup", saved, "--config", m.config()); code == 0 {
		return
	}

	m.must(0, cityproofNode, "set-backup", saved, "--dir", m.file("node"), "--sheet", sheet)
	noError(t, config.Edit(m.config(), map[string]any{"backup.folder": "../saved"}))
	noError(t, os.WriteFile(sheet, bytes.ReplaceAll(read(t, sheet), []byte(m.dir+"/"), nil), 0o600))
	m.stop() // It saves everything once more.
	noError(t, config.Edit(m.config(), map[string]any{"backup": nil}))
	m.start()
}

// playPilotsCards gives a city in a pilot two of those tables.
func playPilotsCards(c *clerk) {
	c.importFirst("sensors.xlsx", sensorsTable, sensorsMapping, "--key officer.key --final")
	c.importFirst("lamps.xlsx", lampsTable, lampsMapping, "--as lamps --key officer.key --final")
}
