package desk_test

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// publishWithoutVendor publishes ownRegister, and keeps its column Vendor private.
func (o *workplace) publishWithoutVendor() *workplace {
	o.t.Helper()
	o.bringCameras(ownRegister).means(3, "").makeDrafts().finishTable().press("Check and sign").typePassphrase(passphrase).sign()
	return o
}

// publishWithoutCard publishes a table's rows as a release did that kept no cards.
func (o *workplace) publishWithoutCard(rows string) *workplace {
	o.t.Helper()
	dir := o.t.TempDir()
	drafts := filepath.Join(dir, "old.yaml")
	run(o.t, "import", "table", write(o.t, dir, "old.csv", []byte(rows)), "--out", drafts, "--mapping", o.allPublic(""),
		"--workspace", write(o.t, dir, "cityproof.yaml", []byte(o.saved("cityproof.yaml")))).exit(o.t, 0)

	officer := o.Office(o.t, towntest.Officer())
	officer.SkipsStopList = true
	sources, err := office.Load([]string{drafts}, officer.Workspace)
	must(o.t, err)
	plan, err := officer.Prepare(o.t.Context(), sources...)
	must(o.t, err)
	_, err = officer.Send(o.t.Context(), plan, nil)
	must(o.t, err)
	return o
}

// once fails unless the page has each text exactly once.
func (b *tab) once(texts ...string) *tab {
	b.t.Helper()
	for _, text := range texts {
		if n := strings.Count(b.text(), text); n != 1 {
			b.t.Errorf("%s says %q %d times:\n%s", b.url.Path, text, n, b.text())
		}
	}
	return b
}

// whichTable returns the chosen entry of the menu of tables, and then chooses another.
func (b *tab) whichTable(next string) (was string) {
	b.t.Helper()
	menu := b.field(b.doc, say("table.which"))
	for _, option := range elements(menu, "option") {
		if attr(option, "selected") != "" {
			was = textOf(option)
		}
	}
	enter(menu, attr(b.find(menu, "option", next), "value"))
	return was
}

func TestCardsCostAFirstTableAndNextYearsNoClick(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true)
	first := o.bringCameras(ownRegister).lacks(say("table.which")).makeDrafts().press("No time?").typePassphrase(passphrase).sign()
	next := o.upload("register 2.csv", edited(ownRegister, "28 days", "30 days")).because("Longer.").typePassphrase(passphrase).sign()
	if first.presses > 5 || next.presses > 2 {
		t.Errorf("a first table takes %d presses and next year's %d, want at most 5 and 2", first.presses, next.presses)
	}
}

func TestASuccessorUnlocksOnceAndIsAskedNothingAgain(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true).publishWithoutVendor()
	o.moveToNewFolder()
	next := edited(ownRegister, "28 days", "30 days")

	b := o.upload("mine.csv", next).once(say("table.unlock"))
	b.typePassphrase("wrong").press("Continue").shows(say("desk.wrong.passphrase"))
	b.typePassphrase(passphrase).press("Continue").counts("Changed1Unchanged2").lacks(say("desk.columns.each"), say("rows.title"))
	b.because("Longer.").typePassphrase(passphrase).sign()
	o.ask("show", "use/1", "--json").exit(t, 0, "P30D")
	o.hides("Sky Ltd")

	o.upload("mine.csv", next).shows(say("update.same"))
}

func TestASecondTableIsChosenInOneMenu(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false).publishWithoutVendor()
	const other = "Nr;Name;Description;Vendor;Retention;Status\n7;Zoo cameras;They watch the gate.;Sky Ltd;7 days;In use\n"

	b := o.upload("zoo.csv", other).once(say("table.which"))
	if was := b.whichTable("register"); was != say("table.which.new") {
		t.Errorf("%q is preselected for a file that shares no row", was)
	}

	b.press("Continue").chosen("Vendor", "")
	if was := b.whichTable("register"); !strings.Contains(was, "register") {
		t.Errorf("the menu says %q after she has chosen the first table", was)
	}
	b.makeDrafts().counts("New1No longer in the file3Unchanged0")
}

func TestOneButtonAdoptsRecordsAsTheyAre(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false).publishWithoutCard(ownRegister)
	before := o.records()
	next := edited(ownRegister, "the market.", "the old market.", parkRow, "")

	b := o.upload("register.csv", next).shows(say("desk.columns.each"))
	b.answerTheTable()
	b.once(say("table.warning.adoption")).press(say("update.keep.all")).lacks(say("table.warning.adoption"), say("update.keep.all"))
	if after := o.records(); !slices.Equal(before, after) {
		t.Errorf("the records were\n%s\nand are\n%s", before, after)
	}

	o.moveToNewFolder()
	o.upload("register.csv", next).shows(say("update.same"))
}

// With nothing to sign, Continue itself writes the first card, and the page after it must follow that card.
func TestAdoptingAnUnchangedFileOffersNoRowAgain(t *testing.T) {
	t.Parallel()
	const rows = "Name;Description;Status\nBins;Plans rounds.;In use\nPayroll;Pays staff.;In use\n"
	o := startDesk(t, false).publishWithoutCard(rows)
	o.moveToNewFolder()

	b := o.upload("register.csv", rows).shows(say("desk.columns.each"))
	b.answerTheTable()
	if !strings.HasSuffix(b.url.Path, "/update") {
		t.Fatalf("Continue has stored no card, and %s says:\n%s", b.url.Path, b.text())
	}
	b.shows(say("update.same")).lacks(say("table.warning.adoption"))
}

func TestALockedDeskKeepsADecisionWithNothingToSign(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true).publishRegister(ownRegister)
	before := o.records()
	next := edited(ownRegister, "Status\n", "Status;Xq\n", "use\n", "use;x\n")

	b := o.upload("register.csv", next).shows("Xq").makeDrafts().once(say("table.decide"))
	b.typePassphrase("wrong").press(say("table.decide.title")).shows(say("desk.wrong.passphrase"))
	b.typePassphrase(passphrase).press(say("table.decide.title")).shows(say("update.same")).lacks(say("table.decide"))
	if !slices.Equal(before, o.records()) {
		t.Error("the decision has changed a record")
	}

	o.moveToNewFolder()
	o.upload("register.csv", next).typePassphrase(passphrase).press("Continue").shows(say("update.same"))
}

// A locked desk plans by its folder's copy, which lacks what a colleague has decided since.
func TestAnOutdatedCardSignsNothing(t *testing.T) {
	t.Parallel()
	o := startDesk(t, true).publishRegister(ownRegister)
	before := o.records()
	next := edited(ownRegister, "Owl Ltd", "Secret Ltd")
	stale := o.upload("register.csv", next).counts("Changed1Unchanged2")

	o.moveToNewFolder()
	b := o.upload("register.csv", ownRegister).typePassphrase(passphrase).press("Continue").press(say("update.columns"))
	b.means(3, "").makeDrafts().shows(say("table.decide")).typePassphrase(passphrase).press(say("table.decide.title"))

	stale.because("A new supplier.").typePassphrase(passphrase).press(say("desk.sign.button")).shows(say("update.outdated"))
	if stale.status == http.StatusOK || !slices.Equal(before, o.records()) {
		t.Errorf("status %d, and the records are\n%s", stale.status, o.records())
	}
}

func TestARowThatTurnsPrivateIsToldOnce(t *testing.T) {
	t.Parallel()
	const rows = "Name;Description;Publish\nBins;Plans rounds.;yes\nPayroll;Pays staff.;yes\n"
	o := startDesk(t, false).publishRegister(rows)

	b := o.upload("register.csv", edited(rows, "staff.;yes", "staff.;no"))
	b.answerTheTable()
	b.once(say("update.note.private")).lacks("withdraws its record").tick("Payroll").because("It is private.").sign()
	o.ask("show", "dep/2").exit(t, 0, "WITHDRAWN")
}

func TestANoToAllRowsHoldsThemInEveryFolder(t *testing.T) {
	o := startDesk(t, false)
	o.bringCameras(ownRegister).choose(say("rows.public"), "No").makeDrafts()

	o.dir = filepath.Dir(write(t, t.TempDir(), "cityproof.yaml", []byte(o.saved("cityproof.yaml"))))
	o.command(ownRegister, "--mapping", o.allPublic("table: another\n")).exit(t, 0, "Nothing to publish")
}

func TestADraftForFilingsIsHeldInEveryFolderUntilItIsSigned(t *testing.T) {
	o := startDesk(t, false)
	b := o.bringCameras(ownRegister).makeDrafts().finishTable().press("Check and sign").press(say("desk.kept.do"))

	own := o.dir
	o.dir = filepath.Dir(write(t, t.TempDir(), "cityproof.yaml", []byte(o.saved("cityproof.yaml"))))
	o.command(ownRegister, "--mapping", o.allPublic("")).exit(t, 0, "Nothing to publish")

	o.dir = own
	before := o.records()
	b.press(say("desk.kept.undo")).sign()
	if slices.Equal(before, o.records()) {
		t.Errorf("the draft has lost its mark, and is not published:\n%s", b.text())
	}
}

func TestAColumnStaysPrivateAlthoughSheSignsNothing(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	next := edited(ownRegister, "Owl Ltd", "Secret Ltd", "In use", "Pilot")
	o.upload("register.csv", next).press(say("update.columns")).means(3, "").makeDrafts().shows(say("desk.sign.button"))

	o.moveToNewFolder()
	o.upload("register.csv", next).once("Secret Ltd").shows(say("ticks.margin") + " Vendor: Secret Ltd").because("On trial.").sign()
	o.hides("Secret Ltd")
}
