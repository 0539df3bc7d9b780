package desk_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// answerAllRows fills in the row "All rows" of an import's table.
func (b *tab) answerAllRows(country string) {
	for _, field := range elements(b.find(b.doc, "tr", "All rows"), "input select") {
		if attr(field, "type") == "checkbox" {
			setAttr(elements(field.Parent.Parent, "input")[0], "checked", "checked")
			continue
		}
		value := "Our own words."
		for question, answer := range map[string]string{"On which day": "?", "For how long": "31", "ask": "office@city.example", "When": inDays(30), "country": country} {
			if strings.Contains(attr(field, "aria-label"), question) {
				value = answer
			}
		}
		if options := elements(field, "option"); options != nil {
			at := slices.IndexFunc(options, func(o *html.Node) bool {
				return slices.Contains([]string{"none", "nobody", "days", "never", "low"}, attr(o, "value"))
			})
			if strings.Contains(attr(field, "aria-label"), "How long") {
				at = 1
			}
			value = attr(options[max(1, at)], "value")
		}
		enter(field, value)
	}
}

// The other answers of the page once made the desk assume the city's own country, and drop the mistake.
func TestDeskRefusesAMisspeltCountryInATable(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.visit("bring").attach("Choose a file", "list.csv", "Name\nNorth Gate\nSouth Gate\n").press("Continue").
		fill("What kind of system", "camera").makeDrafts()
	for pages := 0; pages < 10 && !strings.Contains(b.text(), "In which country"); pages++ {
		b.answerAllRows("")
		b.press("Save")
	}
	b.answerAllRows("Irland")
	b.press("Save").shows("1 answer needs another look").answerAllRows("Ireland")
	b.press("Save")
	if saved := string(read(t, filepath.Join(o.dir, "list.yaml"))); !strings.Contains(saved, "country: IE") {
		t.Errorf("the draft is\n%s", saved)
	}
}

func TestDeskAsksEachQuestionOfATableOnce(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, kind := range []string{"camera", "algorithm"} {
		b := startDesk(t, false).visit("bring").attach("Choose a file", "list.csv", "Name\nNorth Gate\nSouth Gate\n").press("Continue").
			fill("What kind of system", kind).makeDrafts().shows("Step 1 of 6")
		asked := 0
		for pages := 0; pages < 15 && strings.Contains(b.text(), "All rows"); pages++ {
			asked += strings.Count(b.text(), "What else does it do?")
			b.answerAllRows("Ireland")
			b.press("Save")
		}
		if b.shows("2 of 2 drafts are complete"); asked != 1 {
			t.Errorf("%s: the table asked %d times what else it does, want once", kind, asked)
		}
	}
}

func TestDeskShowsWhatOnlyTheLastRowSays(t *testing.T) {
	t.Parallel()
	b := startDesk(t, false).visit("bring").attach("Choose a file", "list.csv", "Name;Firm\nA;\nB;\nC;\nD;\nE;\nF;\nG;Sky Ltd\n").press("Continue").
		fill("What kind of system", "algorithm", "Firm", "vendor").makeDrafts()
	b.press("No time?").shows("Sky Ltd")
}

// bringAlgorithms brings a spreadsheet with the columns Name and Summary.
func (o *workplace) bringAlgorithms(rows string) *tab {
	return o.visit("bring").attach("Choose a file", "list.csv", "Name;Summary\n"+rows).press("Continue").
		fill("What kind of system", "algorithm").makeDrafts()
}

// finishTable gives all rows the same answers until no question is open.
func (b *tab) finishTable() *tab {
	for pages := 0; pages < 15 && strings.Contains(b.text(), "All rows"); pages++ {
		b.answerAllRows("Ireland")
		b.press("Save")
	}
	return b
}

func TestDeskWarnsOfARowWhoseNameContradictsTheAnswerForAll(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.visit("new/none").choose("", "Face recognition").press("Check what").sign()
	b := o.bringAlgorithms("Bin routes;Plans rounds.\nFacial Recognition Technology;Finds suspects.\n")
	b.answerAllRows("")
	b.press("Save").shows("Your file says: Face recognition").finishTable().press("Check and sign").
		shows("Facial Recognition Technology: Its name or description mentions “Face recognition”", "Not used: Face recognition")
	b.press("Facial Recognition Technology: Its").press("What else does it do?: Its").shows(say("desk.page.uses"))
}

func TestTheTableThatWasCheckedIsSignedUnlessItsFileHasChanged(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	stale := o.bringAlgorithms("Bin routes;Plans rounds.\nSalt routes;Plans gritting.\n").finishTable().press("Check and sign")
	if !o.desk().KeepsTable() {
		t.Error("signing would read the file again")
	}

	edited := strings.ReplaceAll(string(read(t, filepath.Join(o.dir, "list.yaml"))), "Salt routes", "Grit routes")
	write(t, o.dir, "list.yaml", []byte(edited))
	stale.press(say("desk.sign.button")).shows(say("desk.error.changed"))

	// The seal is made before the page is, so it would not fit if the page had changed a kept row.
	o.visit("drafts/list/check").shows("Grit routes").sign()
	o.visit("records").shows("Bin routes", "Grit routes").lacks("Salt routes")
}

func TestDeskGoesOnWithSomeRowsOfATable(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.bringAlgorithms("Bridge;Opens it.\nLock;Closes it.\nFerry;Sails.\n")
	purpose := elements(b.find(b.find(b.doc, "table", "All rows"), "tr", "Lock"), "select")[0]
	enter(purpose, attr(elements(purpose, "option")[1], "value"))
	b.press("Save").shows("0 of 3 drafts", "have answered “What is it for?”").press("Go on with only").shows("0 of 1 drafts").finishTable()
	// The last page's address must not publish complete rows as incomplete.
	b.visit("check").shows("1 of 1 drafts").press("Check and sign").sign()
	o.ask("show", "dep/1").exit(t, 0, "Lock")
	if home := o.tab().shows("2 systems from a file").text(); strings.Contains(home, "Complete imported records") {
		t.Errorf("the desk says %s", home)
	}
}

func TestDeskCompletesAnImportedRecordWithoutAChange(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	t.Chdir(o.dir) // The command writes its review there.
	b := o.visit("bring").attach("Choose a file", "list.csv", "Name\nNorth Gate\n").press("Continue").
		fill("What kind of system", "camera").makeDrafts().finishTable()
	publish := []string{"publish", "list.yaml", "--key", o.key, "--yes"}
	o.ask(append(publish, o.ask(publish...).confirming()...)...).exit(t, 0, "imported")
	b.visit(o.home).press("Change: Complete imported records").shows("imported, not complete").press("Continue").
		fill("What is your reason?", "We checked it.").press("Check what").shows("North Gate: video", say("desk.check.completes")).sign()
	if home := o.tab().text(); strings.Contains(home, "Complete imported records") {
		t.Errorf("the desk says %s", home)
	}
}

func TestDeskKnowsAListByItsPlaces(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, list := startDesk(t, false), cameraRows(3)
	o.upload("a.csv", list).makeDrafts().press("No time?").sign()
	o.upload("b.csv", list).shows(say("update.same"))
	b := o.upload("c.csv", edited(list, "4.9", "4.8", "Street", "Quay")).shows(say("desk.columns.each"))
	b.fill("What do people call it?", "Harbour cameras").makeDrafts().shows("0 of 1 drafts")
}

func TestDeskGivesNoPersonalDataToARowThatHasNone(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", "Name;Type;Retention;Personal data\nBenefits;Algorithm;7 days;yes\nBins;Algorithm;7 days;no\n").makeDrafts()
	b.finishTable().press("Check and sign").shows(say("desk.sign.button")).lacks("no personal data, but")
	saved := o.saved("list.yaml")
	if strings.Count(saved, "code: Name\n") != 1 || strings.Count(saved, "code: NonPersonalData\n") != 1 {
		t.Fatalf("the draft is\n%s", saved)
	}
	o.upload("other.yaml", strings.ReplaceAll(saved, "NonPersonalData", "Name"))
	o.visit("drafts/other/check").shows("Bins: It is said to use no personal data, but")
}

func TestDeskSumsUpEveryRecipient(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	b := startDesk(t, false).upload("list.csv", "Name,Type,Personal data,Recipients\nBenefits,Algorithm,yes,UWV; Tax office\nBins,Algorithm,yes,UWV\n").makeDrafts()
	b.finishTable().press("Check and sign").lacks("Another company")
	if told := textOf(b.find(b.doc, "section", "Who else gets the data")); !strings.Contains(told, "UWV") || !strings.Contains(told, "Tax office") {
		t.Errorf("the summary is %s", told)
	}
}

func TestDeskShowsEverySystemOfASmallList(t *testing.T) {
	t.Parallel()
	const list = "Camera;Latitude;Longitude;Status\nA;52.1;4.9;Active\nB;52.2;4.9;Removed\nC;52.3;4.9;Planned\n"
	b := startDesk(t, false).upload("list.csv", list).fill("Each row is", "places").press("Show what").makeDrafts().press("No time?")
	shown := slices.DeleteFunc(elements(b.doc, "section"), func(n *html.Node) bool { return attr(n, "class") != "sheet" })
	if len(shown) != 3 {
		t.Errorf("%d pages are shown, want 3:\n%s", len(shown), b.text())
	}
}
