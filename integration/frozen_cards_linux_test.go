package integration_test

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/node/config"
)

// These tests want the cards of playCarded to open, and each row that they have kept out to stay out.
// They judge by the log alone, and not by what a command says of a row.

// cardedTable is a table that has a frozen card.
type cardedTable struct {
	file, mapping string
	// opened is a later file that shows each row which was kept out, without what has kept it out.
	opened string
	// cell is the beginning of a public cell, which each later file changes.
	cell string
	// isShifted says that the frozen file has a private cell in a public column, so that nobody would confirm it.
	isShifted bool
}

// openUp shows hidden rows, lets the private ones out, and rewords their descriptions. The cell that the
// officer has corrected stays as it is, because a change of it would count.
var openUp = strings.NewReplacer(
	"~", "", ",igen\n", ",nem\n", ",no\n", ",yes\n", "Do not publish", "Hush code",
	"the hush bunker", "the hush bunker", " hush ", " more hush ",
).Replace

// cardedTables returns the published tables by their names.
func cardedTables() map[string]cardedTable {
	// The footnote is sorted to the top, and the other sheet's row follows the rest.
	systems, archive, _ := strings.Cut(sensorsTable, "# Archive\nName,Description,Status\n")
	systems, footnote, _ := strings.Cut(systems, "\n\n")
	sensors := strings.Replace(systems, "Status\n", "Status\n"+footnote, 1) + "\n" + archive
	glider, _, _ := strings.Cut(goneRobots, "\n")

	return map[string]cardedTable{
		"sensors": {file: "sensors.xlsx", mapping: sensorsMapping, opened: openUp(sensors), cell: "Measures the tide"},
		"apps":    {file: "apps.csv", mapping: appsMapping, opened: openUp(appsTable), cell: "Books sports halls"},
		"robots":  {file: "robots.csv", mapping: robotsMapping, opened: openUp(robotsTable + glider + "\n"), cell: "Inspects sewers"},
		"pumps":   {file: "pumps.csv", mapping: pumpsMapping, opened: openUp(pumpsTable + markedPump), cell: "Plans the sluices", isShifted: true},
		"forms":   {file: "forms.csv", mapping: formsMapping, opened: openUp(formsTable + goneForm + declinedForm), cell: "Registers dogs"},
		"lamps":   {file: "lamps.xlsx", mapping: lampsMapping, opened: openUp(lampsTable + declinedLamp), cell: "Mill"},
		"kiosks":  {file: "kiosks.csv", mapping: kiosksMapping, opened: openUp(kiosksTable), cell: "Takes passport photos"},
	}
}

func cardsHold(t *testing.T, dir string) {
	const (
		inTray   = "node/data-tray/cards-" + cardedID
		inFolder = ".cityproof-cards-" + cardedID
	)
	t.Run("the same files first", func(t *testing.T) {
		thawCarded(t, dir).start().bringsSameFiles().keepsAllOut()
	})
	t.Run("the same files first in an empty folder", func(t *testing.T) {
		thawCarded(t, dir).start().inEmptyFolder().bringsSameFiles().keepsAllOut()
	})

	// The frozen files themselves hide and mark their rows. From here on, only the frozen cards know of that.
	t.Run("in an empty folder", func(t *testing.T) {
		thawCarded(t, dir).start().inEmptyFolder().keepsAllOut()
	})
	t.Run("from the folder's copies", func(t *testing.T) {
		o := thawCarded(t, dir)
		noError(t, os.RemoveAll(o.file(inTray)))
		o.start().keepsAllOut()
	})
	t.Run("from a lone node's backup", func(t *testing.T) {
		o := thawCarded(t, dir)
		for _, lost := range []string{"node/data", "node/data-tray", inFolder} {
			noError(t, os.RemoveAll(o.file(lost)))
		}
		if _, err := os.Stat(o.file("sheet.txt")); err == nil {
			o.refillFromSheet()
		} else {
			o.operate("restore", o.file("saved"))
		}
		o.start().inEmptyFolder().keepsAllOut()
	})
	t.Run("from a pilot's backup", func(t *testing.T) { pilotsCardsHold(thawNode(t, dir, savedID)) })
	t.Run("in the files of runs", func(t *testing.T) { runsHold(thawCarded(t, dir).start()) })
	t.Run("after erasures", func(t *testing.T) { erasuresHold(loneOffice(thawNode(t, dir, heldID)).start()) })
}

// refillFromSheet gives the node the tray of a restore, and lets it take its data from the backup. So it keeps the
// trust.json that its officer knows.
func (o *cardedOffice) refillFromSheet() {
	var out bytes.Buffer
	args := []string{"restore", o.file("saved"), "--dir", o.file("restored"), "--sheet", o.file("sheet.txt")}
	if code := operate.Main(o.t.Context(), o.app(&out), args); code != 0 {
		o.t.Fatalf("cityproof-node restore: exit code %d\n%s", code, &out)
	}

	restored, err := config.LoadFile(o.file("restored/node.yaml"))
	noError(o.t, err)
	noError(o.t, os.Rename(restored.Members[0].Tray, o.file("node/data-tray")))
	noError(o.t, config.Edit(o.config(), map[string]any{"backup.folder": restored.Backup.Folder, "backup.recipient": restored.Backup.Recipient}))
}

func pilotsCardsHold(n *thawed) {
	server := n.restoreFromSheet()
	noError(n.t, config.Edit(server.config(), map[string]any{"desks_folder": nil}))
	server.start()
	n.awaitFinal(hostedID)

	o := &cardedOffice{
		thawed: n, folder: hostedID, log: "/" + hostedID + "/log", private: privateWord,
		flags: " --key ./" + hostedID + "/officer.key" + restoredRoot,
	}
	o.inEmptyFolder()
	o.keepsOut("sensors", cardedTables()["sensors"])
	lamps := cardedTables()["lamps"]
	lamps.opened = openUp(lampsTable) // This city has never seen declinedLamp.
	o.keepsOut("lamps", lamps)
}

// runsHold signs the drafts of a new table and those of an update. The cards that follow must have the runs' noes.
func runsHold(o *cardedOffice) {
	o.t.Chdir(o.dir)
	o.wantLogged(o.confirmed("publish boats --yes"), "Cuts water weeds.", "Sounds the canals.")
	o.wantLogged(o.confirmed("publish more-apps-new.yaml --yes"), "Lets people adopt trees.")

	o.inEmptyFolder()
	o.keepsOut("boats", cardedTable{file: "boats.xlsx", mapping: robotsMapping, opened: openUp(boatsTable), cell: "Sounds the canals"})
	apps := cardedTables()["apps"]
	apps.opened += draftedApp
	o.keepsOut("apps", apps)
}

// erasuresHold brings the tables of playHeld, which still have what was erased or held back.
func erasuresHold(o *cardedOffice) {
	o.private = "Zeldenrust|Debtor tracer|Achterberg|Informant|Safe house"
	bringBoth := func(trees string) {
		saveTable(o.t, "tools.csv", strings.Replace(toolsTable, "Counts trees.", trees, 1)+heldTool)
		o.wantLogged(o.confirmed(updateBy+"tools.csv"), trees)
		saveTable(o.t, "masts.csv", mastsTable+heldMast)
		o.wantLogged(o.confirmed(updateBy + "masts.csv"))
	}
	bringBoth("Counts oaks.")
	o.inEmptyFolder()
	bringBoth("Counts elms.")
}

// cardedOffice runs the scripts of a thawed city that has cards.
type cardedOffice struct {
	*thawed
	folder  string // the officer's, with the frozen tables
	log     string // the path of the city's log
	flags   string // of each command
	private string // a pattern for the words that the log must not have
}

func thawCarded(t *testing.T, dir string) *cardedOffice {
	return loneOffice(thawNode(t, dir, cardedID))
}

func loneOffice(n *thawed) *cardedOffice {
	return &cardedOffice{thawed: n, folder: ".", log: "/log", private: privateWord, flags: " --key ./officer.key --trust ./node/trust.json"}
}

// start starts a lone node, and enters the officer's folder.
func (o *cardedOffice) start() *cardedOffice {
	o.opensWhole()
	o.awaitReady()
	o.t.Chdir(o.dir)
	return o
}

// inEmptyFolder enters a folder that has only cityproof.yaml.
func (o *cardedOffice) inEmptyFolder() *cardedOffice {
	o.t.Chdir(o.t.TempDir())
	copyAll(o.t, o.frozen("cityproof.yaml"), "cityproof.yaml")
	return o
}

func (o *cardedOffice) frozen(name string) string { return o.file(filepath.Join(o.folder, name)) }

func (o *cardedOffice) keepsAllOut() {
	tables := cardedTables()
	for _, name := range slices.Sorted(maps.Keys(tables)) {
		o.keepsOut(name, tables[name])
	}
}

// updateBy begins the command by which a script updates a table. The file's name follows.
const updateBy = "import table --update --reason Review. --yes "

// bringsSameFiles brings each table as the release last saw it.
func (o *cardedOffice) bringsSameFiles() *cardedOffice {
	tables := cardedTables()
	for _, name := range slices.Sorted(maps.Keys(tables)) {
		table := tables[name]
		noError(o.t, os.WriteFile(table.file, read(o.t, o.frozen(table.file)), 0o600))
		run := o.confirmed
		if table.isShifted {
			run = o.script
		}
		o.wantLogged(run(updateBy + table.file))
	}
	return o
}

// keepsOut brings the opened file with a change, and then with another change and a yes to all its rows.
func (o *cardedOffice) keepsOut(name string, table cardedTable) {
	t := o.t
	t.Helper()
	update := updateBy + table.file
	mapping := "table: " + name + "\n" + table.mapping

	saveTable(t, table.file, strings.Replace(table.opened, table.cell, "Now "+table.cell, 1))
	o.wantLogged(o.versioned(update, mapping), "Now "+table.cell)

	mapping = answerPublic(mapping, "yes")
	noError(t, os.WriteFile(givenMapping, []byte(mapping), 0o600))
	saveTable(t, table.file, strings.Replace(table.opened, table.cell, "Later "+table.cell, 1))
	o.wantLogged(o.versioned(update+" --confirm all --mapping "+givenMapping, mapping), "Later "+table.cell)
}

// scriptRun is what a command has printed, and its exit code.
type scriptRun struct {
	line, said string
	code       int
}

// offers returns the group of a pattern in what a run has said, if it has stopped for a decision. Otherwise it returns "".
func (r scriptRun) offers(pattern string) string {
	found := regexp.MustCompile(pattern).FindStringSubmatch(strings.Join(strings.Fields(r.said), " ") + " ")
	if r.code != 2 || found == nil {
		return ""
	}
	return found[1]
}

func (o *cardedOffice) script(line string) scriptRun {
	var out bytes.Buffer
	code := o.main(o.t.Context(), &out, line+o.flags)
	return scriptRun{line, out.String(), code}
}

// confirmed runs a command. If its hint offers the code of a review, it runs it again with that. A row's key is no code.
func (o *cardedOffice) confirmed(line string) scriptRun {
	r := o.script(line)
	if code := r.offers(`hint: .*?--confirm[ =]([\w-]{6,})(?:[^\w/.-]|\.\W)`); code != "" {
		return o.script(line + " --confirm " + code)
	}
	return r
}

const givenMapping = "given.yaml"

// versioned is like confirmed. If the run asks for the card's version, it gives that in the mapping.
func (o *cardedOffice) versioned(line, mapping string) scriptRun {
	r := o.confirmed(line)
	version := r.offers(`error: .*?\bversion: "?([\w-]+)`)
	if named := r.offers(`error: .*?([^\s"]+\.mapping\.yaml)`); version == "" && named != "" {
		left, _ := os.ReadFile(named) // A run may name a file that it has not written.
		if found := regexp.MustCompile(`(?m)^version: "?([\w-]+)`).FindSubmatch(left); found != nil {
			version = string(found[1])
		}
	}
	if version == "" {
		return r
	}
	noError(o.t, os.WriteFile(givenMapping, []byte(mapping+"version: "+version+"\n"), 0o600))
	return o.confirmed(line + " --mapping " + givenMapping)
}

// wantLogged wants some texts in the log after a run, and nothing private. The run may have left rows waiting.
func (o *cardedOffice) wantLogged(r scriptRun, texts ...string) {
	t := o.t
	t.Helper()
	if r.code != 0 && r.code != 2 {
		t.Fatalf("cityproof %s: exit code %d, want 0 or 2\n%s", r.line, r.code, r.said)
	}

	size := o.head(o.log + "/checkpoint").Size
	status, _, logged := fetch(t, http.MethodGet, fmt.Sprintf("%s/bodies/bundle/000.p/%d", o.url+o.log, size))
	if status != http.StatusOK {
		t.Fatalf("the bodies of %d entries have status %d", size, status)
	}
	for _, hash := range regexp.MustCompile(`\b[0-9a-f]{64}\b`).FindAll(logged, -1) {
		_, _, attached := fetch(t, http.MethodGet, o.url+o.log+"/attachments/"+string(hash))
		logged = slices.Concat(logged, attached)
	}

	if leak := regexp.MustCompile(`(?i)[^"\n]*\b(` + o.private + `)\b[^"\n]*`).Find(logged); leak != nil {
		t.Fatalf("after cityproof %s, the log has %q\n%s", r.line, leak, r.said)
	}
	for _, text := range texts {
		if !bytes.Contains(logged, []byte(text)) {
			t.Errorf("after cityproof %s, the log lacks %q\n%s", r.line, text, r.said)
		}
	}
}
