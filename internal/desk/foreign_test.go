package desk_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// camerasDraft returns the two records about cameras, as somebody else might bring them.
func camerasDraft() (system, use string) {
	system, use, _ = strings.Cut(towntest.Cameras(), "---\n")
	return system, use
}

func TestDeskShowsEveryFieldOfABroughtDraft(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	system, use := camerasDraft()
	system += "sites:\n"
	for i := range 70 {
		system += fmt.Sprintf("  - {label: Place%dX, point: {latitude: 52.1%02[1]d, longitude: 4.1}}\n", i)
	}
	o.bring(system + "---\n" + strings.Replace(use, "They film the square.", "We sell the faces.", 1))
	o.visit("drafts/theirs/check").shows("Place69X", "We sell the faces.")

	o.bring(system + "provenance: imported_by_others\nsource_id: x\n---\n" + strings.Replace(use, "They film the square.", "We sell the faces.", 1))
	o.visit("drafts/theirs-2/check").shows("lists it, but not as its own", "We sell the faces.")
}

func TestDeskRefusesWhatCouldMeanSomethingElse(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	system, use := camerasDraft()
	o.bring(strings.Replace(system, "[station-square-cameras-data]", "[use/1]", 1) + "---\n" + use)
	o.visit("drafts/theirs/check").shows("use/1: no such record is published")

	o.promise().press("Sign and publish")
	o.draftCameras()
	b := o.visit("drafts/station-square-cameras/check")
	receipt := write(t, o.dir, "station-square-cameras.receipt", read(t, filepath.Join(o.dir, "promise.receipt")))
	b.press("Sign and publish").shows("nothing was signed")
	must(t, os.Remove(receipt))
	o.visit("drafts/station-square-cameras/check").sign()

	const disown = "amend: dep/1\nprovenance: imported_by_others\nreason: A typing error.\nset:\n  source_id: x\n"
	o.bring(disown).shows("can't call a published record a copy")
	o.ask("publish", write(t, o.dir, "disown.yaml", []byte(disown)), "--key", o.key, "--yes").exit(t, 0, "WEAKENS", "now calls its own record")
	o.ask("publish", write(t, o.dir, "copy.yaml", []byte(disown+"  source: {register: r, reader: 1, read_at: \"2026-12-01T00:00:00Z\"}\n")), "--key", o.key, "--yes").exit(t, 0, "now calls its own record", "notice (new)")
	write(t, o.dir, "mine.yaml", []byte("amend: dep/1\nreason: It is ours.\nset:\n  summary: They film the whole square.\n"))
	o.visit("drafts/mine/check").sign()
	if out := o.ask("show", "dep/1").out; strings.Contains(out, "imported by others") {
		t.Errorf("the desk showed the city's own record, and signed a copy:\n%s", out)
	}
}

func TestDeskComparesARecordWithItsWithdrawnNamesake(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	system, use := camerasDraft()
	o.ask("publish", write(t, o.dir, "first.yaml", []byte(system+"---\n"+use)), "--key", o.key, "--yes").exit(t, 0)
	o.ask("withdraw", write(t, o.dir, "gone.yaml", []byte("withdraw: dep/1\nreason: Gone.\n")), "--key", o.key, "--yes").exit(t, 0)
	o.bring(strings.NewReplacer("station-square-cameras", "again", "7 days", "60 days").Replace(system + "---\n" + use))
	b := o.visit("drafts/theirs/check").shows("You weaken 1 promise", "60 days instead of 7")
	b.find(b.doc, "section", "60 days instead of 7") // The preview of the public page says it too.
}

func TestDeskWritesThroughNoLink(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	key := read(t, o.key)
	must(t, os.Symlink(o.key, filepath.Join(o.dir, "promise.pending.new")))
	o.promise().sign()
	if !bytes.Equal(read(t, o.key), key) {
		t.Error("the officer's key was overwritten")
	}
}

func TestDeskBelievesNoPlantedPendingFile(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.promise().press("Sign and publish")
	old, err := o.Client.Revision(t.Context(), "com/1", "", 1)
	must(t, err)
	b := o.visit("change/com/1").press("Withdraw").fill("What is your reason?", "It is over.").press("Check what")
	planted, err := json.Marshal(map[string]any{"version": 1, "records": []draft.Submission{{Envelope: old.Envelope, Body: old.Raw}}})
	must(t, err)
	write(t, o.dir, "change-com-1.pending", planted)
	b.press("Sign and publish").shows("nothing was signed")
}

func TestDeskSignsTheLinkThatItShowed(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	system, use := camerasDraft()
	for i, text := range []string{
		strings.ReplaceAll(system+"---\n"+use, "station-square-cameras", "cams"),
		strings.NewReplacer("station-square-cameras", "harbour", "Station Square", "Harbour", "the square", "the harbour").Replace(system + "---\n" + use),
		"withdraw: dep/1\nreason: Gone.\n",
		"amend: dep/2\nreason: Tidy.\nset:\n  nickname: cams\n",
	} {
		o.ask("publish", write(t, o.dir, fmt.Sprint(i, ".yaml"), []byte(text)), "--key", o.key, "--yes").exit(t, 0)
	}
	o.bring("notice: suspension\nabout: cams\ntext: We switched these off.\n")
	o.visit("drafts/theirs/check").shows("AboutHarbour cameras").sign()
	o.ask("show", "not/2").exit(t, 0, "We switched", "dep/2")
}

func TestDeskSignsTheNoticeThatItShowed(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, useFirst := range []bool{true, false} {
		t.Run(fmt.Sprint(useFirst), func(t *testing.T) {
			o := startDesk(t, false)
			system, use := camerasDraft()
			o.ask("publish", write(t, o.dir, "a.yaml", []byte(system+"---\n"+use)), "--key", o.key, "--yes").exit(t, 0)
			parts := []string{"amend: dep/1\nreason: Tidy.\nset:\n  data_uses: [bad]\n", strings.NewReplacer("station-square-cameras-data", "bad", "7 days", "900 days").Replace(use)}
			if useFirst {
				slices.Reverse(parts)
			}
			o.bring(strings.Join(parts, "---\n"))
			o.visit("drafts/theirs/check").shows("900 days instead of 7").sign()
			o.ask("show", "not/1").exit(t, 0, "900")
			o.ask("changes", "--effect", "weakens").exit(t, 0, "900")
		})
	}
}

func TestOfficersSeeTheWeakeningsThatThePublicWill(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const want, data = "900 days instead of 7", "station-square-cameras-data"
	for _, name := range []string{"decoy", "swap", "namesake"} {
		t.Run(name, func(t *testing.T) {
			c := startSecondDesk(t)
			system, use := camerasDraft()
			bad := write(t, c.dir, "a.yaml", []byte(strings.NewReplacer(data, "bad", "7 days", "900 days").Replace(use)))
			c.ask("publish", bad, "--key", c.key, "--yes").exit(t, 0)
			text := map[string]string{
				"decoy": "amend: dep/1\nreason: Tidy.\nset:\n  data_uses: [bad]\n---\n" + fmt.Sprintf(policyDraft, "Fine.") + "nickname: bad\n",
				"swap": "amend: dep/1\nreason: Tidy.\nset:\n  data_uses: [" + data + "]\n  summary: They film the whole square.\n---\n" +
					"amend: use/1\nreason: Tidy.\nset:\n  nickname: old\n---\namend: use/2\nreason: Tidy.\nset:\n  nickname: " + data + "\n",
				"namesake": "withdraw: dep/1\nreason: Tidy.\n---\n" + strings.NewReplacer(data, "bad", "station-square-cameras", "again").Replace(system),
			}[name]
			c.bring(text)
			c.visit("drafts/theirs/check").shows("You weaken", "keeps video "+want)
			c.ask("publish", write(t, c.dir, "b.yaml", []byte(text)), "--key", c.key, "--yes").exit(t, 3, want)
			c.ask("approve", c.firstWaiting(), "--key", c.secondKey, "--yes").exit(t, 0, "WEAKENS", want)
			c.ask("changes", "--effect", "weakens").exit(t, 0, want)
		})
	}
}

func TestDeskRecallsAPromiseOnlyForItsSystem(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	system, use := camerasDraft()
	o.publishCameras()
	o.visit("new/promise").fill("What will your city do", "Never longer than 31 days.", "By when", inDays(90)).
		choose("Which of your systems", "Station Square cameras").choose("The consequence", "None").press("Check what").press("Sign and publish")
	o.visit("change/dep/1").press("How long").fill("For how long?", "90").press("Continue").
		fill("What is your reason?", "Reports reach us late.").press("Check what").shows(say("desk.check.promises"), "Never longer than 31 days.")
	o.bring(strings.NewReplacer("station-square", "harbour", "Station Square", "Harbour").Replace(system + "---\n" + use))
	if other := o.visit("drafts/theirs/check").shows(say("desk.sign.button")).text(); strings.Contains(other, "your promises") {
		t.Errorf("another system recalls the promise:\n%s", other)
	}
}

func TestDeskListsTheRowsThatItCut(t *testing.T) {
	t.Parallel()
	b := startDesk(t, false).visit("bring").attach("Choose a file", "list.csv", "Name,Summary,Purpose\nNorth Gate,"+strings.Repeat("word ", 1100)+",Safety.\nSouth Gate,Short.,Safety.\n").
		press("Continue").fill("What kind of system", "camera").makeDrafts().visit("check").shows(say("desk.table.shortened"))
	b.visit(attr(b.find(b.find(b.doc, "section", "a text that was cut"), "a", "North Gate"), "href")).shows("word word")
}

func TestDeskShowsWhatALaterRowHides(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	system, use := camerasDraft()
	var docs []string
	for _, name := range []string{"North", "South", "East", "West"} {
		rename := strings.NewReplacer("station-square", strings.ToLower(name), "Station Square", name)
		s, u := rename.Replace(system), rename.Replace(use)
		switch name {
		case "East":
			u = strings.Replace(u, "They film the square.", "We sell the faces.", 1)
		case "West":
			s = strings.Replace(s, "[west-cameras-data]", "[west-cameras-data, more]", 1)
			u += "---\n" + strings.NewReplacer("west-cameras-data", "more", "7 days", "900 days").Replace(u)
		}
		docs = append(docs, s, u)
	}
	o.bring(strings.Join(docs, "---\n"))
	b := o.visit("drafts/theirs/check").shows("We sell the faces.")
	b.find(b.doc, "section", "900 days") // not folded

	// West names only its second data use, so the first must not answer for it.
	o.bring(strings.Replace(strings.Join(docs, "---\n"), "[west-cameras-data, more]", "[more]", 1))
	b = o.visit("drafts/theirs-2/check")
	if b.find(b.doc, "section", "900 days"); strings.Contains(b.text(), "What the rows say") {
		t.Errorf("the file is summed up as a table:\n%s", b.text())
	}
}

func TestDeskKeepsACopyOfAFileWithComments(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	original := fmt.Sprintf(policyDraft, `"Fine." # ask the mayor`)
	write(t, o.dir, "ours.yaml", []byte(original))
	o.visit("drafts/ours/ask/promise").fill("By when", inDays(90)).press("Save and leave")
	if got := string(read(t, filepath.Join(o.dir, "ours.yaml.original"))); got != original {
		t.Errorf("the copy is\n%s", got)
	}
}
