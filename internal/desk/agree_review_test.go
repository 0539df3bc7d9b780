package desk_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// reviewedTown is published beside the cameras.
const reviewedTown = `pledge: pledge
text: Pledge for all records.
due: 2099-01-01
consequence: none
---
pledge: pledge
text: Pledge for the cameras.
scope: [station-square-cameras]
due: 2099-01-01
consequence: none
---
declares_none: [gunshot_detection]
since: 2020
---
notice: incident
about: station-square-cameras
discovered: %s
kind: confidentiality
status: mitigated
people: 100-1000
text: A supplier saw pictures.
`

const reviewedAssessment = `assessment: square-pia
kind: PIA
covers: [station-square-cameras]
completed: %s
assessor: {party: {name: Privacy Advies, role: auditor}, independence: external}
lifecycle: all
method: Guided interview
criteria:
  - {id: need, text: It is needed, result: met, note: Thefts have doubled.}
  - {id: least, text: Nothing less will do, result: met, note: More light.}
  - {id: told, text: Signs are up, result: partly}
risks: [{harm: civil_liberties_harm, text: A leak, likelihood: 2, severity: 4, mitigation: Blurring, residual: 1}]
asked: [{group: residents, held_on: 2020-09-10}]
outcome: risks_mitigated
recommendation: continue
public_summary: All is well.
`

const reviewedReport = `notice: report
text: A quiet year.
report:
  year: %d
  systems: [{system: dep/1, violations: 0}]
  policies: [{policy: privacy_impact_assessment, stage: written}]
`

// anyNote matches the telling part of each note that a review can give.
var anyNote = regexp.MustCompile(`Pledge for [a-z ]+\.|Not used: [A-Z][a-z]+|Is this still true after your change\? “[^”]*”|more than six months from today` +
	`|“[^”]*” looks like “[^”]*”|You have published “[^”]*” already|description mentions “[^”]*”|your record “[^”]*” \(\S+\) says|It has your own words` +
	`|What looks like a [^(]*\([^)]*\)|counts in no score|the report gives \d+`)

func notesIn(text string) []string {
	notes := anyNote.FindAllString(strings.Join(strings.Fields(text), " "), -1)
	slices.Sort(notes)
	return slices.Compact(notes)
}

func TestDeskAndCommandGiveTheSameNotes(t *testing.T) {
	t.Parallel()
	const forAll, forCameras = "Pledge for all records.", "Pledge for the cameras."
	const oldWords = "Is this still true after your change? “They film the square.”"
	now := time.Now().UTC()
	today := now.Format(time.DateOnly)
	lastYear := now.AddDate(-1, 0, 0).Format(time.DateOnly)
	cameras := func(nickname, name string, more ...string) string {
		return strings.NewReplacer(append(more, "station-square-cameras", nickname, "Station Square cameras", name)...).Replace(towntest.Cameras())
	}
	amend := func(record, set string) string {
		return "amend: " + record + "\nreason: It was decided.\nset:\n  " + set + "\n"
	}

	o := startDesk(t, false)
	town := towntest.Cameras() + "---\n" + cameras("park", "Park watch", "They film the square.", "Drones fly here.") + "---\n" + fmt.Sprintf(reviewedTown, today)
	o.ask("publish", write(t, o.dir, "town.yaml", []byte(town)), "--key", o.key, "--yes").exit(t, 0)

	for name, c := range map[string]struct {
		draft string
		want  []string
	}{
		"longer":    {amend("use/1", "keeps[video]: 60 days"), []string{forAll, forCameras, oldWords}},
		"shorter":   {amend("use/1", "keeps[video]: 3 days"), []string{oldWords}},
		"elsewhere": {amend("use/2", "keeps[video]: 60 days"), []string{forAll, "Is this still true after your change? “Drones fly here.”"}},
		"last-year": {"amend: use/1\nreason: Less.\neffective: " + lastYear + "\nset:\n  keeps[video]: 3 days\n", []string{oldWords, "more than six months from today"}},
		"named":     {amend("dep/1", "summary: They film the whole square."), []string{forCameras}},
		"alike":     {cameras("twin", "Station-Square camera"), []string{forAll, "You have published “Station Square cameras” already"}},
		"spelling":  {cameras("quay", "Quay", "space office", "space ofice"), []string{forAll, "“Public space ofice” looks like “Public space office”"}},
		"mentions":  {cameras("gate", "Facial recognition"), []string{forAll, "description mentions “Face recognition”"}},
		"phone":     {cameras("pier", "Pier", "purpose_text: They film the square.", "purpose_text: Call +31 20 555 0123."), []string{forAll, "What looks like a telephone number will be public (why it is used)"}},
		"several":   {cameras("east", "East") + "---\n" + cameras("west", "West"), []string{forAll, "Not used: Gunshot"}},
		"denial":    {"declares_none: [unmanned_aircraft_system]\nsince: 2020\n", []string{"your record “Park watch” (dep/2) says"}},
		"assessed":  {fmt.Sprintf(reviewedAssessment, today), []string{"It has your own words"}},
		"report":    {fmt.Sprintf(reviewedReport, now.Year()), []string{"counts in no score", "the report gives 0"}},
	} {
		t.Run(name, func(t *testing.T) {
			file := write(t, o.dir, name+".yaml", []byte(c.draft))
			asked := run(t, "publish", file, "--key", o.key, "--node", o.URL, "--trust", o.Trust)
			page := newTab(t).visit(o.home + "drafts/" + name + "/check").text()
			asked.exit(t, 2, "needs a terminal")

			slices.Sort(c.want)
			for frontEnd, shown := range map[string]string{"command": asked.out, "desk": page} {
				notes := slices.DeleteFunc(notesIn(shown), func(note string) bool { return name == "denial" && strings.HasPrefix(note, "Not used") }) // its own name
				if diff := cmp.Diff(c.want, notes); diff != "" {
					t.Errorf("the notes of the %s (-want +got):\n%s\n%s", frontEnd, diff, shown)
				}
			}
		})
	}
}

func TestDeskAndCommandGiveTheSameNotesOnAnUpdate(t *testing.T) {
	o := startDesk(t, false)
	o.upload("register.csv", mixedRegister).fill("What kind of system", "mixed").makeDrafts().press("No time?").sign()
	next := edited(mixedRegister, "Counts shoppers", "Counts shoppers. Call +31 20 555 0123.")

	page := o.upload("register.csv", next).text()
	asked := o.command(next)
	asked.exit(t, 0)
	want := notesIn(asked.out)
	if diff := cmp.Diff(want, notesIn(page)); diff != "" || len(want) == 0 {
		t.Errorf("the command has %d notes, and the desk differs so:\n%s\n%s\n%s", len(want), diff, asked.out, page)
	}
}
