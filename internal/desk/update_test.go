package desk_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

const ownRegister = "Nr;Name;Description;Vendor;Retention;Status\n" +
	"1;Market cameras;They film the market.;Sky Ltd;28 days;In use\n" +
	"2;Harbour cameras;They film the quay.;Sky Ltd;7 days;In use\n" +
	"3;Park cameras;They film the pond.;Owl Ltd;7 days;In use\n"

// edited returns a text with some words replaced, in pairs of the old and the new.
func edited(text string, pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }

const parkRow = "3;Park cameras;They film the pond.;Owl Ltd;7 days;In use\n"

// publishRegister brings a table of cameras, answers its questions, and signs it.
func (o *workplace) publishRegister(rows string) *workplace {
	o.t.Helper()
	b := o.upload("register.csv", rows).fill("What kind of system", "camera").makeDrafts().finishTable().press("Check and sign")
	b.typePassphrase(passphrase).sign()
	return o
}

func (b *tab) typePassphrase(text string) *tab {
	if strings.Contains(b.text(), say("desk.passphrase")) {
		b.fill(say("desk.passphrase"), text)
	}
	return b
}

func (b *tab) because(reason string) *tab { return b.fill(say("desk.q.reason"), reason) }

func (b *tab) tick(label string) *tab {
	b.t.Helper()
	setAttr(b.field(b.doc, label), "checked", "checked")
	return b
}

func (b *tab) untick(label string) *tab {
	b.t.Helper()
	setAttr(b.field(b.doc, label), "checked", "")
	return b
}

// isTicked fails unless the box with each label is.
func (b *tab) isTicked(labels ...string) *tab { b.t.Helper(); return b.hasTicks(true, labels) }

func (b *tab) isUnticked(labels ...string) *tab { b.t.Helper(); return b.hasTicks(false, labels) }

func (b *tab) hasTicks(want bool, labels []string) *tab {
	b.t.Helper()
	for _, label := range labels {
		if got := attr(b.field(b.doc, label), "checked") != ""; got != want {
			b.t.Fatalf("%q is ticked: %t, want %t:\n%s", label, got, want, b.text())
		}
	}
	return b
}

// counts fails unless the page begins with these sums.
func (b *tab) counts(want string) *tab {
	b.t.Helper()
	if got := textOf(elements(b.shows(say("update.title")).doc, "dl")[0]); got != want {
		b.t.Fatalf("the sums are %q, want %q:\n%s", got, want, b.text())
	}
	return b
}

// unfinished returns the drafts that have no receipt.
func (o *workplace) unfinished() (names []string) {
	all, _ := filepath.Glob(filepath.Join(o.dir, "*.yaml"))
	for _, name := range all {
		if _, err := os.Stat(strings.TrimSuffix(name, ".yaml") + ".receipt"); err != nil && filepath.Base(name) != "cityproof.yaml" {
			names = append(names, filepath.Base(name))
		}
	}
	return names
}

func TestDeskSignsTheDifferencesOfATable(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, true).publishRegister(ownRegister)
	o.upload("copy.csv", ownRegister).shows(say("update.same")).lacks(say("desk.sign.button"))

	next := edited(ownRegister, "the market.", "the old market.", "Sky Ltd;7 days", "Sky Ltd;90 days", parkRow, "3;Zoo cameras;They film the gate.;;7 days;In use\n")
	b := o.upload("register 2.csv", next).isTicked("Market cameras", "Harbour cameras").isUnticked("Zoo cameras", "Park cameras")
	b.counts("Changed2New1No longer in the file1Unchanged0").shows("was 7 days now 90 days", "Zoo cameras")
	if text := b.text(); strings.Index(text, "Harbour cameras") > strings.Index(text, "Market cameras") || !strings.Contains(text, "Weakens") {
		t.Errorf("what weakens is not marked and first:\n%s", text)
	}
	b.tick("Zoo cameras").typePassphrase(passphrase).press(say("desk.sign.button")).shows(say("desk.wrong.missing"))
	b.because("The police\r\nasked.").typePassphrase("wrong").press(say("desk.sign.button")).shows(say("desk.wrong.passphrase"), "The police asked.")
	if left := o.unfinished(); left != nil {
		t.Errorf("nothing is signed, and the folder has %v", left)
	}
	twice := b.typePassphrase(passphrase).pressing(say("desk.sign.button"))
	b.sign()
	newTab(t).load(twice).shows(say("desk.done"))
	o.ask("show", "use/2", "--json").exit(t, 0, "P90D", "The police asked.", "CITY_OWN", "Our own words.", `"revision": 2`)
	o.ask("show", "dep/1", "--json").exit(t, 0, "the old market")

	o.ask("show", "dep/4", "--json").exit(t, 0, "Zoo cameras", "IMPORTED_BY_CITY")
	b.shows(say("complete.later"))

	// The missing row got no yes.
	b = o.upload("register.csv", next).counts("No longer in the file1Unchanged3")
	b.because("Taken down.").typePassphrase(passphrase).press(say("desk.sign.button")).shows(say("update.nothing"))
	b.tick("Park cameras").typePassphrase(passphrase).sign()
	o.ask("show", "dep/3", "--json").exit(t, 0, "WITHDRAW")
	o.upload("register.csv", next).shows(say("update.same"))
	if left := o.unfinished(); left != nil {
		t.Errorf("all is signed, and the folder has %v", left)
	}
}

func TestDeskAsksAboutAFamiliarTableOnlyWhatIsInDoubt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	lines := strings.SplitAfter(ownRegister, "\n")
	for _, c := range []struct{ name, rows, asks string }{
		{"sorted and renumbered", lines[0] + "1" + lines[3][1:] + "2" + lines[1][1:] + "3" + lines[2][1:], ""},
		{"another separator", edited(ownRegister, ";", "\t"), ""},
		{"an unknown word", edited(ownRegister, "Owl Ltd;7 days;In use", "Owl Ltd;7 days;Xyzzy"), "Xyzzy"},
		{"a further column", edited(ownRegister, "Status\n", "Status;Xq\n", "use\n", "use;x\n"), "Xq"},
	} {
		t.Log(c.name)
		b := o.upload("register.csv", c.rows)
		if c.asks != "" {
			b.shows(say("desk.columns.each"), c.asks).press("Continue")
		}
		if c.asks == "Xyzzy" {
			b.counts("Changed1Unchanged2").shows("Status now Xyzzy", say("update.note.coded"))
			continue
		}
		b.shows(say("update.same"))
	}
	// Another table of the city neither continues this one nor misses its rows.
	o.bringAlgorithms("Bin routes;Plans rounds.\n").shows("0 of 1 drafts")
}

// keepData changes a period as a colleague would, with further lines for the amendment.
func (o *workplace) keepData(use, period, lines string) {
	o.t.Helper()
	text := fmt.Sprintf("amend: %s\nreason: By hand.\n%sset:\n  keeps[the data of this system]: %s\n", use, lines, period)
	o.ask("publish", write(o.t, o.dir, "by-hand.yaml", []byte(text)), "--key", o.key, "--yes").exit(o.t, 0)
}

func TestDeskSignsOnlyTheDifferencesThatItShowed(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	first := o.upload("register.csv", edited(ownRegister, "28 days", "30 days")).because("Longer.")
	second := o.upload("register.csv", edited(ownRegister, "28 days", "300 days", parkRow, "")).because("Much longer.").tick("Park cameras")
	first.press(say("desk.sign.button")).shows(say("update.stale"), "300 days")

	o.keepData("use/1", "3 days", "")
	second.press(say("desk.sign.button")).shows(say("update.stale"), "3 days")
	if attr(second.field(second.doc, "Park cameras"), "checked") != "" {
		t.Error("a yes has outlived the page that it was given on")
	}
	second.tick(say("update.keep")).press(say("desk.sign.button")).counts("No longer in the file1Unchanged2")
	o.ask("show", "use/1", "--json").exit(t, 0, "P3D")
}

func TestDeskCallsNothingNewWhileTheNodeIsAway(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	o.cut.Store(true)
	o.home = openDesk(t, t.TempDir(), o.dir, "--key", o.key, "--trust", o.Trust)
	o.upload("other.csv", "Name;Summary\nBin routes;Plans rounds.\n").shows(say("update.offline"), say("desk.columns.each"))
	b := o.upload("register.csv", edited(ownRegister, "28 days", "30 days")).shows(say("update.offline")).lacks("Market cameras")
	if b.status != http.StatusServiceUnavailable {
		t.Errorf("status %d", b.status)
	}
	o.cut.Store(false)
	b.press(say("update.retry")).counts("Changed1Unchanged2").because("Longer.")
	o.cut.Store(true)
	b.press(say("desk.sign.button")).shows(say("update.offline"))
	if left := o.unfinished(); left != nil {
		t.Errorf("the folder has %v", left)
	}
}

func TestDeskHoldsAnUpdateForASecondSignature(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false, towntest.TwoSignatures(t)).publishRegister(ownRegister)
	next := edited(ownRegister, "28 days", "30 days", parkRow, "")
	b := o.upload("register.csv", next).because("Longer.").tick("Park cameras").press(say("desk.sign.button")).shows(say("desk.held"))
	b.press("Take it back").shows(say("desk.held.returned"), "30 days", "Longer.").press(say("desk.sign.button")).shows(say("desk.held"))
	b = o.upload("register.csv", next).shows(say("update.pending")).press("Continue")

	dir := t.TempDir()
	write(t, dir, "cityproof.yaml", []byte(o.saved("cityproof.yaml")))
	key := write(t, t.TempDir(), "second.key", towntest.KeyFile(towntest.Colleague()))
	newTab(t).visit(openDesk(t, t.TempDir(), dir, "--key", key, "--trust", o.Trust) + "waiting").shows("Longer.").press(say("desk.sign.button"))
	b.press("See whether").shows(say("desk.done"))
	o.upload("register.csv", next).shows(say("update.same"))
}

func TestDeskSignsTheOtherRowsIfOneCannotBePublished(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	o.keepData("use/2", "14 days", "effective: "+time.Now().AddDate(0, 1, 0).Format(time.DateOnly)+"\n")
	next := edited(ownRegister, "28 days", "30 days", "Sky Ltd;7 days", "Sky Ltd;8 days")
	o.upload("register.csv", next).shows(say("update.held"), "You have announced").because("Longer.").sign()
	for use, period := range map[string]string{"use/1": "P30D", "use/2": "P14D", "use/3": "P7D"} {
		o.ask("show", use, "--json").exit(t, 0, period)
	}
	o.upload("register.csv", next).counts("Changed1Unchanged2").shows(say("update.held")).lacks(say("desk.sign.button"))
}

func TestDeskShowsHiddenRowsBeforeTheyAreSigned(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	book := excelize.NewFile()
	for i, line := range strings.Split(strings.TrimSpace(edited(ownRegister, "Owl Ltd;7", "Owl Ltd;700")), "\n") {
		must(t, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), new(strings.Split(line, ";"))))
	}
	must(t, book.SetRowVisible("Sheet1", 4, false))
	saved, err := book.WriteToBuffer()
	must(t, err)
	b := o.upload("register.xlsx", saved.String())
	b.shows(say("update.same"), "Left out: hidden (1)").lacks(say("update.missing"))
	b.press(say("update.columns")).choose("Parts of the file are hidden", "Yes, use").press("Continue")
	b.counts("Changed1Unchanged2").shows(say("update.hidden"), "700 days", "Hidden rows that are used (1)")
}

func TestDeskSignsTheDifferencesOfAListOfPlaces(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, n := range testenv.Pick([]int{30}, []int{30, places.MaxInBody + 5}) {
		o, list := startDesk(t, false), cameraRows(n)
		o.upload("list.csv", list).fill("What do people call it?", "Street cameras").makeDrafts().press("No time?").sign()
		lines := strings.SplitAfter(list, "\n")
		slices.Reverse(lines[1:])
		o.upload("list.csv", strings.Join(lines, "")).shows(say("update.same"))

		next := edited(list, "Street 1;52.0001;4.9;2", "Street 1;52.0001;4.9;5", "Street 2;52.0002;4.9;2;hunter2\n", "", "Street 3;52.0003;4.9;2;hunter2\n", "") +
			"Dam;52.5;4.8;1;hunter2\n"
		b := o.upload("list.csv", next).counts(fmt.Sprint("Changed1New1No longer in the file2Unchanged", commas(n-3))).shows("Dam")
		b.because("Counted again.").tick("Street 3").tick("Dam").sign()
		o.ask("show", "dep/1", "--json").exit(t, 0, "Street cameras", fmt.Sprintf(`"units": %d`, 2*n+3+1-2), "IMPORTED_BY_CITY")
		o.upload("list.csv", next).counts(fmt.Sprint("No longer in the file1Unchanged", commas(n-1))).because("Gone.").tick("Street 2").sign()
		o.upload("list.csv", next).shows(say("update.same"))
	}
}

func TestAListKeepsItsPlacesWhenItOutgrowsItsRecordAndShrinksAgain(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.upload("list.csv", cameraRows(places.MaxInBody-2)).makeDrafts().press("No time?").sign()

	o.upload("list.csv", cameraRows(places.MaxInBody+2)).press("Tick all").because("More.").sign()
	o.has("Street 7", fmt.Sprint("Street ", places.MaxInBody+1))

	o.upload("list.csv", cameraRows(places.MaxInBody-1)).tick("Withdraw all of them").because("Fewer.").sign()
	o.has("Street 7", fmt.Sprint("Street ", places.MaxInBody-2))
	o.upload("list.csv", cameraRows(places.MaxInBody-1)).shows(say("update.same"))
}

func commas(n int) string {
	if n < 1000 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%d,%03d", n/1000, n%1000)
}

func TestDeskSignsMoreTicksThanAUsualFormHasFields(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	const n = 10_500
	o, list := startDesk(t, false), cameraRows(n+3000)
	o.upload("list.csv", list).makeDrafts().press("No time?").sign()
	next := edited(cameraRows(n), ";2;hunter2", ";3;hunter2")
	b := o.upload("list.csv", next).counts("Changed10,500No longer in the file3,000Unchanged0").shows("Rows: 10,500", "Street 10499", "Street 13499")
	o.visit("update?all=1").shows("Street 2999", "Street 5999")
	b.because("Half of them went.").tick("Withdraw all of them").sign()
	o.upload("list.csv", next).shows(say("update.same"))
}

func TestDeskHoldsBackARowThatBreaksARule(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const rows = "Name;Summary;Personal data\nBin routes;Plans rounds.;no\nFerry times;Plans trips.;no\n"
	o := startDesk(t, false)
	o.upload("list.csv", rows).fill("What kind of system", "algorithm").makeDrafts().finishTable().press("Check and sign").sign()
	next := edited(rows, "rounds.;no", "rounds.;yes", "trips", "crossings")
	o.upload("list.csv", next).shows(say("update.held")).because("Checked again.").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, `"revision": 1`)
	o.ask("show", "dep/2", "--json").exit(t, 0, "crossings")
	o.upload("list.csv", next).press(say("update.held.open")).shows("Bin routes", "identifiable instead of not personal")
}

func TestDeskFilesThatNobodyGetsTheDataOfATable(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false).publishRegister(ownRegister)
	o.visit("filings/gdpr-30?as=html").shows("Park cameras", "28 days").lacks("Recipients: not said")
}

func TestLongUpdateBeginsWithItsMostTellingChanges(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	register := ownRegister + "4;Zoo cameras;They film the gate.;;7 days;In use\n"
	o := startDesk(t, true).publishRegister(register)
	o.upload("one.csv", edited(register, "the gate.", "the old gate.")).lacks(say("lists.telling"))
	o.upload("all.csv", strings.ReplaceAll(register, "They film", "They record")).shows(say("lists.telling"))
}
