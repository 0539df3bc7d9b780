package desk_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const mixedRegister = "No.,System,What it is for,Dept,State,Live since,Personal data?,Kept for\n" +
	"1,Footfall counter,Counts shoppers,Planning,Live,18/07/2021,No,2 years\n" +
	"2,Body cameras,Worn by wardens,Parking,Live,15/01/2024,Yes,28 days\n" +
	"3,Body cameras,Worn by dog wardens,Environment,Live,16/02/2025,Yes,28 days\n"

func TestDeskGivesAMixedTableNoType(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("register.csv", mixedRegister).fill("What kind of system", "mixed").makeDrafts()
	b.shows("Type", "Camera system", "Algorithm or AI")
	o.visit("").shows("Footfall counter, Body cameras").lacks("register.yaml")
	b.press("No time?").shows("“Body cameras” (Parking) has the same name").sign()
	if strings.Contains(o.saved("register.yaml"), "type:") {
		t.Error("a row has a type")
	}
	o.ask("show", "dep/2", "--json").exit(t, 0, "Worn by wardens", "Parking", "2024-01-15")
	o.visit("records").shows("Body cameras · Parking", "Body cameras · Environment").lacks("Footfall counter · Planning")
	o.upload("register.csv", mixedRegister).shows(say("update.same"))

	next := edited(mixedRegister, "No,2 years", "Yes,2 years")
	b = o.upload("register.csv", next).shows(say("update.held")).press(say("update.held.open"))
	o.draftSays("change-dep-1", true, "identifiability: identifiable")
	b.because("It tells phones apart.").press("Check what").shows("identifiable instead of not personal")
	b.press("Has its possible harm").shows(say("desk.page.refuse"))
	o.upload("register.csv", next).shows(say("update.held")).lacks(say("update.held.open"))
}

func TestDeskTakesADepartmentAsTheCitys(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	write(t, o.dir, "cityproof.yaml", []byte(strings.ReplaceAll(o.saved("cityproof.yaml"), "accountable:", "# accountable:")))
	o.home = openDesk(t, t.TempDir(), o.dir, "--key", o.key, "--trust", o.Trust)
	o.upload("register.csv", mixedRegister).fill("What kind of system", "mixed", "Dept", "department").makeDrafts().lacks("no accountable body")
	o.draftSays("register", true, "department: Parking")
}

func TestDeskDoesNotSignADraftThatIsOnlyForFilings(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.bringAlgorithms("Payroll;Pays staff.\n").finishTable().press("Check and sign")
	stale := b.pressing(say("desk.sign.button"))
	b.press(say("desk.kept.do")).shows(say("desk.kept.text")).lacks(say("desk.sign.button"))
	newTab(t).load(stale).shows(say("desk.kept.text"))
	o.ask("show", "dep/1").exit(t, 3, "is not in this log")
	o.visit("").shows(say("desk.kept"), "Payroll").lacks(say("desk.home.drafts"))
	b.press(say("desk.kept.undo")).sign()
}

func TestAChangeOfAnImportNeedNotCompleteIt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.upload("register.csv", mixedRegister).fill("What kind of system", "mixed").makeDrafts().press("No time?").sign()
	next := edited(mixedRegister, "No,2 years", "Yes,2 years")
	b := o.upload("register.csv", next).press(say("update.held.open")).because("It tells phones apart.").press("Check what")
	b.press(say("update.imported.button")).press("Check what").shows("1 thing must").press(say("desk.page.refuse")).
		choose("refuses", "can't refuse").choose("harm", "Not yet").fill("When will the assessment be public?", inDays(15)).press("Continue")
	o.visit("drafts/change-dep-1/ask/why").fill("What is your reason?", "It tells phones apart.").press("Check what").
		shows("identifiable instead of not personal").sign()
	o.ask("show", "use/1", "--json").exit(t, 0, "IDENTIFIABILITY_IDENTIFIABLE", "IMPORTED_BY_CITY")
	o.upload("register.csv", next).shows(say("update.same"))
}
