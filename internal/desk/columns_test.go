package desk_test

import (
	"strings"
	"testing"
)

func TestDeskAsksAboutOwnersStatusesAndTheGridOnOnePage(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	const list = "Camera location;Status;Operator;X;Y\nGate;A;;2520000;5790000\nPark;R;;2520100;5790100\nQuay;A;Police;2520200;5790200\n"
	b := o.upload("list.csv", list).press("Continue").shows(say("desk.columns.open"))
	o.hasNoDraft()
	b.fill("“A” mean", "in_use", "“R” mean", "retired", "In which coordinate system", "31466")
	b.choose(say("desk.ask.owners"), say("desk.ask.owners.unnamed")).makeDrafts().shows("Systems of other owners: 1")
	for _, answer := range []string{"R: retired", "EPSG:31466", "own:"} {
		if saved := o.saved(".cityproof-mappings"); !strings.Contains(saved, answer) {
			t.Errorf("the saved choices lack %q: %s", answer, saved)
		}
	}
	o.upload("next.csv", list).lacks("In which coordinate system", "“R” mean")
}

func TestDeskReadsAProcessingRecordAsDataUses(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", "Processing activity;Purpose;Special category data?;Xq\nPayroll;Pays staff.;No;Monthly\nGates;Entry by facial recognition.;Yes;Daily\n")
	b.chosen("Each row is", "data_uses", "Special category data?", "special_categories").lacks(say("desk.columns.case"))
	b.fill("Xq", "text").choose(say("desk.ask.systems"), "Gates").press("Show what").chosen("Xq", "text").shows(say("desk.columns.case"))
}
