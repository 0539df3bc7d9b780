package desk_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestLettersComeInPartsAndKeepTheirTicks(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newRoundWorld(t)
	for i := range 20 {
		w.Admit(alliancetest.NewCity(t, fmt.Sprintf("nl-town%02d", i)))
	}
	w.say(asker, "not/1", `notice {type: NOTICE_TYPE_REPORT_REQUEST requested_year: 2026 due_on: "2027-01-31"}`)
	w.endDay()
	write(t, w.dir, invitees.MemoryFile, []byte("id,mail,language\nnl-town00,private@town.example,nl\n"))
	home := w.deskOf(asker)
	sent := func(b *tab) int {
		b.press("I sent these today")
		copies, err := filepath.Glob(filepath.Join(w.dir, "letter-report-2026-*"))
		must(t, err)
		for _, file := range copies {
			must(t, os.Remove(file))
		}
		return len(copies)
	}
	open := func() *tab { return newTab(t).visit(home + "round?year=2026").press(say("secretariat.remind_all")) }

	newTab(t).visit(home + "round?year=2026").shows("1 to 20 of 23").press("Next page").shows("21 to 23 of 23")
	newTab(t).visit(home + "round?year=2026&page=99").shows("21 to 23 of 23")
	open().shows("There is no address for: ", "City of town19 (nl-town19)", say("secretariat.invited")).lacks("private@", "(nl-town00)", "(kr-busan)")
	newTab(t).visit(home+"letters?year=2026&file=1").shows("nl-town00,City of town00,private@town.example,Uw", "Beste collega’s", "담당자님께")
	if got := sent(open()); got != 2 {
		t.Errorf("at first %d letters are ticked, want the 2 with an address", got)
	}
	if got := sent(open().press("Tick all (23)").shows("Ticked on other pages: 3")); got != 23 {
		t.Errorf("Tick all keeps %d copies, want 23", got)
	}
	if got := sent(open().press("Tick none").tick("City of town01").press("Next page").shows("Ticked on other pages: 1").tick("City of town19")); got != 2 {
		t.Errorf("one tick in each part keeps %d copies, want 2", got)
	}
}

func TestALateDutyCountsOnceAndItsLetterIsInTheCitysLanguage(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newRoundWorld(t)
	for i := range 3 {
		w.say("kr-busan", fmt.Sprint("com/", i+1), `commitment {kind: COMMITMENT_KIND_PLEDGE due_on: "2026-12-20"}`)
	}
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 30)
	w.endDay()
	b := newTab(t).visit(w.deskOf(asker) + "late").shows("1 duty is overdue").lacks("3 duties")
	b.press("Continue: City of busan").shows("desk@busan.example", "담당자님께", "기한 2026년 12월 20일", "Dear colleagues", "due on 20 December 2026")
	b.press("I sent it today")
	copies, err := filepath.Glob(filepath.Join(w.dir, "letter-kr-busan-*"))
	if err != nil || len(copies) != 1 || strings.Contains(string(read(t, copies[0])), "Dear colleagues") {
		t.Errorf("the copies are %v, %v; want the Korean letter", copies, err)
	}
}

func TestTheDocumentsStandBeforeTheScoresToSign(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newRoundWorld(t)
	rules, err := rulebook.Third().Terms("2027-01-01")
	must(t, err)
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
	w.endDay()
	w.Now = w.Now.AddDate(0, 5, 0)
	const policy = `kind: COMMITMENT_KIND_ADOPT_POLICY target {code: "dig_once"}`
	w.say(asker, "not/1", `notice {type: NOTICE_TYPE_TEMPLATE template {commitment {`+policy+`}}}`)
	w.say(asker, "not/2", `notice {type: NOTICE_TYPE_DECISION about: "not/1" due_on: "2027-09-30"}`)
	w.say("jp-minato", "com/1", `attachments {title: "Lunch menu" url: "https://minato.example/lunch"} commitment {state: COMMITMENT_STATE_DONE `+policy+`}`)
	w.say("nl-kanaalstad", "com/1", `attachments {title: "Only a plan" url: "https://kanaalstad.example/plan"} commitment {state: COMMITMENT_STATE_PLANNED `+policy+`}`)
	w.say("kr-busan", "not/1", `attachments {title: "Annex" url: "https://busan.example/annex"} attachments {title: "Digging bylaw" url: "https://busan.example/dig"}
		notice {type: NOTICE_TYPE_REPORT report {year: 2026 policies {policy {code: "dig_once"} stage: POLICY_STAGE_PRACTISED document: "Digging bylaw"}}}`)
	w.endDay()
	w.endDay()
	b := newTab(t).visit(w.deskOf(asker)+"scores").shows("2 of 3", "Lunch menu", "https://minato.example/lunch", "Digging bylaw").lacks("Only a plan", "Annex")
	if text := b.text(); strings.Index(text, "Lunch menu") > strings.Index(text, say("office.scores.publish")) {
		t.Errorf("the documents stand after the form:\n%s", text)
	}
	if columns := len(elements(elements(b.doc, "thead")[0], "th")); columns != 2 {
		t.Errorf("the scores have %d columns, want the member and its overall score", columns)
	}
}
