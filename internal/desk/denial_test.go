package desk_test

import (
	"strings"
	"testing"
)

func TestOfficerReadsHerOwnRecordBeforeSheDeniesIt(t *testing.T) {
	t.Parallel()
	const sentence = "De balie past gezichtsvergelijking toe."
	o := startDesk(t, false)
	o.upload("extract.json", `{"algoritmes": [{"id": "1", "title": "Baliehulp", "organisatie": "Gemeente Dorp", "status": "in_gebruik", "impactassessment": "Ja",
		"doel": "Het is druk. `+sentence+`"}]}`).makeDrafts().press("No time").sign()

	o.visit("new/none").choose("", "Gunshot").press("Check what").lacks("Baliehulp")
	o.visit("new/none").choose("", "Face recognition").press("Check what").shows("“Baliehulp” (dep/1) says: “" + sentence).sign()

	publish := func(name, term string) ran {
		file := write(t, o.dir, name, []byte("declares_none: ["+term+"]\nsince: 2020\n"))
		return o.ask("publish", file, "--key", o.key, "--yes")
	}
	denied := publish("faces.yaml", "FaceRecognition")
	denied.exit(t, 0, "In the log")
	before, _, _ := strings.Cut(strings.Join(strings.Fields(denied.out), " "), "Will publish")
	if !strings.Contains(before, "“Baliehulp” (dep/1)") || !strings.Contains(before, sentence) {
		t.Errorf("the command does not quote the record before it signs:\n%s", denied.out)
	}
	other := publish("shots.yaml", "gunshot_detection")
	if other.exit(t, 0); strings.Contains(other.out, "Baliehulp") {
		t.Errorf("the command quotes a record that mentions another technology:\n%s", other.out)
	}
}
