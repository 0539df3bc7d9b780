package desk_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestATypoIsCorrectedOnTwoPages(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	b := o.visit("change/dep/1?page=texts")
	b.fill("What is your reason?", "A typo.").press("Check what").shows(say("desk.wrong.unchanged"))
	b.fill("What does it do?", "They film the whole square.", "Which law and article?", "Municipalities Act, 151d", "What is your reason?", " ").
		press("Check what").shows(say("desk.wrong.missing"))
	b.fill("What is your reason?", "A typo.").press("Check what").
		shows(say("desk.check.corrections"), "They film the whole square.", "151d", "A typo.").lacks("7 days")
	if got := textOf(elements(b.doc, "ins")[0]); got != "whole" {
		t.Errorf("the first word that is marked as new is %q", got)
	}
	b.sign()
	o.ask("show", "dep/1").exit(t, 0, "whole square", "A typo.")
	o.ask("show", "use/1").exit(t, 0, "151d", "A typo.")
}

// The short last page must never stand for a draft that changes more than words.
func TestACorrectionHidesNoOtherChange(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	const typo = "amend: dep/1\nreason: A typo.\nset:\n  summary: They film the whole square.\n"
	for _, c := range [][2]string{
		{"  units: 40\n", "40 devices"},
		{"  review_on: 2099-01-01\n", "2099"},
		{"---\namend: use/1\nreason: A typo.\nset:\n  keeps[video]: 70 days\n", "70 days instead of 7"},
		{"---\nwithdraw: use/1\nreason: A typo.\n", "withdrawn"},
		{"---\npledge: adopt_policy\ntarget: open_data\ntext: HIDDEN\nstate: planned\ndue_on: 2099-06-01\nconsequence: none\n", "HIDDEN"},
	} {
		write(t, o.dir, "change-dep-1.yaml", []byte(typo+c[0]))
		o.visit("drafts/change-dep-1/check").lacks(say("desk.check.corrections")).shows(c[1])
	}
	o.visit("change/dep/1?page=texts").press(say("desk.texts.other")).shows(say("desk.overview"))
}

func TestATypedDateIsShownBackInWords(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.visit("new/promise").fill("What will your city do", "We publish every camera.", "By when", "7/14/2031").
		choose("The consequence", "None").press("Check what").shows("Do you mean 14 July 2031?")
	b.fill("By when", "4/3/2031").press("Check what").shows(say("desk.check"), "4 March 2031")
	b.press(say("desk.page.promise")).shows("4 March 2031")
}

func TestNobodyElseIsSaidUntilSomebodyIsNamed(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	saysNobody := func() bool {
		return strings.Contains(string(read(t, filepath.Join(o.dir, "station-square-cameras.yaml"))), "no_recipients")
	}
	b := o.cameras()
	if !saysNobody() {
		t.Error("the draft does not say that nobody else gets the data")
	}
	b.press(say("desk.page.access")).choose("Who else", "maker").fill("What is its name?", "Clear Systems")
	setAttr(b.field(b.doc, "Nobody"), "checked", "")
	if b.press("Continue").shows(say("desk.check")); saysNobody() {
		t.Error("the draft names a recipient, and says that there is none")
	}
}
