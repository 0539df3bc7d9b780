package desk_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// erasing fills in the form that erases the versions whose titles begin as given, and returns the page that signs it.
func (o *workplace) erasing(subject string, versions ...string) *tab {
	o.t.Helper()
	b := o.visit("erase/" + subject)
	for _, version := range versions {
		b.choose(say("order.erase.which"), version)
	}
	return b.choose(say("order.erase.ground"), "Personal data").
		fill(say("order.erase.authority"), "Privacy office", say("order.erase.reason"), "It named a <resident>.").
		press("Continue").shows(say("order.erase.warning"), say("order.erase.absence"), "It named a <resident>.")
}

func TestDeskErasesTheVersionsThatWereTicked(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.ask("publish", write(t, o.dir, "a.yaml", []byte("amend: use/1\nreason: Shorter.\nset:\n  keeps[video]: 1 day\n")), "--key", o.key, "--yes").exit(t, 0)
	o.ask("publish", write(t, o.dir, "b.yaml", []byte("amend: dep/1\nreason: Reworded.\nset:\n  summary: They film a square.\n")), "--key", o.key, "--yes").exit(t, 0)

	// The data use and the notice that quotes its old value are offered too.
	o.visit("change/dep/1").press(say("order.erase")).shows("They film the square.", "Data use, version 2", "Notice, version 1").
		press("Continue").shows("4 answers")

	b := o.erasing("dep/1", "System, version 1").lacks(say("order.erase.stands")).press(say("order.back"))
	b.fill(say("order.erase.words"), "film  THE square").press(say("desk.search.button")).shows("have these words: 4")
	b.press("Continue").shows("Data use, version 1", say("order.erase.kept"), say("stop.notice")).lacks(say("order.erase.missed")).press(say("order.back"))
	for _, input := range elements(b.doc, "input") { // What she unticks stays so.
		if attr(input, "type") == "checkbox" && attr(input, "value") != "dep/1@1" {
			input.Attr = slices.DeleteFunc(input.Attr, func(a html.Attribute) bool { return a.Key == "checked" })
		}
	}
	b.press("Continue").shows(say("order.erase.missed"), "Data use, version 1")
	o.ask("show", "dep/1", "--revision", "1").exit(t, 0, "They film the square.")
	again := b.pressing(say("desk.sign.button"))
	b.press(say("desk.sign.button")).shows("published the notice of its erasure")
	if got := o.ask("show", "dep/1", "--revision", "1"); strings.Contains(got.out, "They film the square.") {
		t.Errorf("the node still serves the text:\n%s", got.out)
	}
	o.ask("show", "dep/1").exit(t, 0, "They film a square.")
	newTab(t).load(again).shows("published the notice of its erasure")
	o.ask("show", "not/3").exit(t, 3, "is not in this log")

	// The receipt of the first erasure must not pass for that of the second.
	b = o.erasing("dep/1", "System, version 2").shows(say("order.erase.stands"))
	b.press(say("order.back")).press("Continue").press(say("desk.sign.button")).lacks("They film a square.")
}

func TestDeskOffersTheNoticesThatQuoteAVersion(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.ask("publish", write(t, o.dir, "a.yaml", []byte("amend: use/1\nreason: Shorter.\nset:\n  keeps[video]: 1 day\n")), "--key", o.key, "--yes").exit(t, 0)
	b := o.erasing("dep/1", "Data use, version 1").shows("Notice, version 1").lacks(say("order.erase.missed")).press(say("order.back"))
	for _, input := range elements(b.doc, "input") { // She may keep the notice.
		if attr(input, "value") == "not/1@1" {
			input.Attr = slices.DeleteFunc(input.Attr, func(a html.Attribute) bool { return a.Key == "checked" })
		}
	}
	b.press("Continue").shows(say("order.erase.quotes")).press(say("order.erase.also")).lacks(say("order.erase.missed"))
	o.ask("show", "not/1").exit(t, 0, "instead of 7")
	b.press(say("desk.sign.button"))
	o.ask("show", "not/1").exit(t, 0, "The body is erased")
}

func TestDeskErasesNothingButWhatItShowed(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, true)
	o.ask("publish", o.draftCameras(), "--key", o.key, "--yes", "--passphrase-file", write(t, t.TempDir(), "p", []byte(passphrase))).exit(t, 0)
	b := o.erasing("dep/1", "System, version 1")
	b.fill(say("desk.passphrase"), "wrong").press(say("desk.sign.button")).shows(say("desk.wrong.passphrase"), say("order.erase.warning"))
	for _, input := range elements(b.doc, "input") {
		for i, a := range input.Attr {
			if a.Val == "dep/1@1" {
				input.Attr[i].Val = "use/1@1"
			}
		}
	}
	b.fill(say("desk.passphrase"), passphrase).press(say("desk.sign.button")).shows(say("desk.error.changed"))
	o.ask("show", "not/1").exit(t, 3, "is not in this log")
}

func TestAnErasureWaitsForTheSecondOfficer(t *testing.T) {
	t.Parallel()
	c := startSecondDesk(t)
	first := c.erasing("dep/1", "System, version 1").press(say("desk.sign.button")).shows(say("desk.held"))
	first.press("Take it back").shows(say("order.returned"))
	c.erasing("dep/1", "System, version 1").press(say("desk.sign.button"))
	first = c.tab().shows(say("desk.held")).press(say("desk.action.continue") + ": " + say("order.erase"))
	newTab(t).visit(c.colleague + "waiting").shows(say("desk.waiting.erases")).press(say("desk.sign.button"))
	first.press("See whether").shows("published the notice of its erasure")
	c.tab().lacks(say("desk.held"))
}

func TestDeskWithholdsAndReveals(t *testing.T) {
	t.Parallel()
	for name, isPublished := range map[string]bool{"a new record": false, "a change": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := startDesk(t, false)
			page, text := "drafts/station-square-cameras/check", string(read(t, o.draftCameras()))
			if isPublished {
				o.publishCameras()
				page = "drafts/change-dep-1/check"
				write(t, o.dir, "change-dep-1.yaml", []byte("amend: dep/1\nreason: We counted.\nset:\n  units: 73519\n"))
			} else {
				write(t, o.dir, "station-square-cameras.yaml", []byte(strings.Replace(text, "\nname:", "\nunits: 73519\nname:", 1)))
			}
			b := o.visit(page).press(say("order.withhold")).choose(say("order.withhold.which"), "Number of devices: 73519").
				press("Continue").shows("1 answer")
			b.choose(say("order.withhold.reason"), "Security").press("Continue").shows(say("order.withhold.kept"), "Number of devices: 73519").sign()
			for _, subject := range []string{"dep/1", "not/1"} {
				if got := o.ask("show", subject); strings.Contains(got.out, "73519") || strings.Contains(got.out, "73,519") {
					t.Fatalf("the value is public:\n%s", got.out)
				}
			}
			revealWithAColleaguesFile(t, o)
		})
	}
}

func revealWithAColleaguesFile(t *testing.T, o *workplace) {
	t.Helper()
	secrets, err := filepath.Glob(filepath.Join(o.dir, "*.secret"))
	if err != nil || len(secrets) != 1 {
		t.Fatalf("the secrets are %q: %v", secrets, err)
	}
	mailed := strings.ReplaceAll(string(read(t, secrets[0])), "\n", "\r\n")
	must(t, os.Remove(secrets[0]))
	b := o.visit("change/dep/1").press(say("order.reveal")).shows(filepath.Base(secrets[0]))
	b.attach(say("order.reveal.file"), "other.secret", "something else").press("Continue").shows("other.secret holds no value")
	b.attach(say("order.reveal.file"), "hers.secret", mailed).press("Continue").
		choose(say("order.reveal.which"), "Number of devices: 73519").fill(say("order.reveal.reason"), "The trial has ended.").
		press("Continue").shows(say("order.reveal.warning")).
		press(say("desk.sign.button")).shows(say("order.reveal.done"), say("order.reveal.none"))
	o.ask("show", "dep/1").exit(t, 0, "73519")
}

// Each kind of value must keep its path through the draft's file, and the record must stay open to changes.
func TestDeskWithholdsEveryKindOfValue(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	more := "\nunits: 73519\nsites: [{label: SECRET corner}]\nparties:\n  - {name: Lens Ltd, role: vendor, contract_ref: SECRET-7}"
	write(t, o.dir, "station-square-cameras.yaml", []byte(strings.Replace(string(read(t, o.draftCameras())), "\nparties:", more, 1)))
	b := o.visit("drafts/station-square-cameras/withhold")
	for _, value := range []string{"Lens Ltd", "Number of devices", "Sites: SECRET corner", "Storage"} {
		b.choose(say("order.withhold.which"), value)
	}
	b.choose(say("order.withhold.reason"), "Security").press("Continue").shows("SECRET-7").sign()
	o.visit("change/dep/1").press("How long").fill("For how long?", "5").press("Continue").
		fill("What is your reason?", "We keep less.").press("Check what").sign()
	for _, subject := range []string{"dep/1", "use/1", "not/1"} {
		got := o.ask("show", subject)
		if got.exit(t, 0); strings.Contains(got.out, "SECRET") || strings.Contains(got.out, "Storage ") {
			t.Errorf("a value is public:\n%s", got.out)
		}
	}
	o.visit("change/dep/1").shows("Where is it? Withheld", "Where are the data stored? Withheld Change")
	b = o.visit("reveal/dep/1").shows("SECRET-7")
	for _, value := range []string{"Lens Ltd", "Number of devices: 73519", "Sites: SECRET corner", "Storage"} {
		b.choose(say("order.reveal.which"), value)
	}
	b.fill(say("order.reveal.reason"), "Over.").press("Continue").press(say("desk.sign.button")).shows(say("order.reveal.none"))
	for _, subject := range []string{"not/2", "not/3"} { // Nothing is added by being revealed.
		got := o.ask("show", subject)
		if got.exit(t, 0, "no longer withholds"); strings.Contains(got.out, "adds") || strings.Contains(got.out, "“deployment”") {
			t.Errorf("the values are told as new:\n%s", got.out)
		}
	}
}

func TestDeskTakesWordsOutOfARecordInOneStep(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	b := o.erasing("dep/1", "System, version 1").press(say("order.back")).tick("Keep the record").press("Continue").shows(say("order.erase.keep.wrong"))
	b.fill(say("order.erase.words"), "THE  square").press("Continue").shows("They film […].").lacks(say("order.erase.stands"))
	b.press(say("desk.sign.button")).press(say("order.served")).shows(say("order.served.all.stopped"), "Station Square cameras")
	o.ask("show", "dep/1").exit(t, 0, "They film […].")
	o.ask("show", "use/1").exit(t, 0, "They film […].")
	o.ask("show", "not/3").exit(t, 3, "is not in this log") // There are two notices of erasure, and none of change.
}
