package desk_test

import (
	"path/filepath"
	"slices"
	"testing"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestSecretariatAsksForAPolicyAndWritesToAll(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newRoundWorld(t)
	home := w.deskOf(asker)
	newTab(t).visit(home + "policies").shows("next-root --book 3").lacks("By when")
	rules, err := rulebook.Third().Terms("2027-01-01")
	must(t, err)
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
	w.endDay()
	w.Now = w.Now.AddDate(0, 2, 0)
	b := newTab(t).visit(home+"policies").fill("By when", "2027-02-01").press("Check what").shows("at least 30 days", say("desk.wrong.missing"))
	b.fill("By when", "March 2027", "Policy", "dig_once").press("Check what")

	const name = "ask-dig-once-2027-03-31"
	o := startDesk(t, false) // A real node takes the draft.
	write(t, o.dir, name+".yaml", read(t, filepath.Join(w.dir, name+".yaml")))
	o.visit("drafts/"+name+"/check").shows("Please adopt the model policy “Dig once”", "31 March 2027").sign()

	w.say(asker, "not/1", `notice {type: NOTICE_TYPE_TEMPLATE template {commitment {kind: COMMITMENT_KIND_ADOPT_POLICY target {code: "dig_once"}}}}`)
	w.say(asker, "not/2", `notice {type: NOTICE_TYPE_DECISION about: "not/1" due_on: "2027-03-31"}`)
	w.endDay()
	w.Now = w.Now.AddDate(0, 3, 0)
	w.endDay()
	newTab(t).visit(home+"policies").shows("Dig once", "0 of 3", "Late members: 3")
	newTab(t).visit(home+"letters?rule=O-34&file=1").shows("kr-busan,City of busan,desk@busan.example", "Dig once: due on 31 March 2027", "담당자님께")
	b = newTab(t).visit(home + "letters?rule=O-34")
	for _, box := range elements(b.doc, "input") {
		box.Attr = slices.DeleteFunc(box.Attr, func(a html.Attribute) bool { return a.Key == "checked" })
	}
	b.press("I sent these today").shows(say("policy.letters.none"))
	newTab(t).visit(home+"late?rule=O-34").press("Write to all").press("I sent these today").shows("You sent a letter on", say("policy.untold"))
	newTab(t).visit(home + "late").lacks("You sent a letter on").press("Name who answers for security").shows("City of busan")
}

func TestDeskSaysThatAPolicyNeedsAConsequence(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	write(t, o.dir, "policy.yaml", []byte("pledge: adopt_policy\ntarget: open_data\n"))
	o.visit("drafts/policy/ask/promise").shows("breaks this policy?", "counts as not met at once").lacks(say("desk.q.consequence"))
	o.visit("new/promise").shows(say("desk.q.consequence")).lacks("not met at once")
}

func TestDeskNamesTheLaterDateOfNewMembers(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newRoundWorld(t)
	rules, err := rulebook.Third().Terms("2027-01-01")
	must(t, err)
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
	w.say(asker, "not/1", `notice {type: NOTICE_TYPE_TEMPLATE template {commitment {kind: COMMITMENT_KIND_ADOPT_POLICY target {code: "dig_once"}}}}`)
	w.say(asker, "not/2", `notice {type: NOTICE_TYPE_DECISION about: "not/1" due_on: "2027-01-31"}`)
	w.say(asker, "not/3", `notice {type: NOTICE_TYPE_REPORT_REQUEST requested_year: 2026 due_on: "2027-01-31"}`)
	w.endDay()
	w.Now = w.Now.AddDate(0, 2, 10)
	w.endDay()
	const later = "For new members the date is"
	newTab(t).visit(w.deskOf(asker)+"policies").shows("31 January 2027", later).lacks("Late members:")
	newTab(t).visit(w.deskOf(asker)+"round").shows("31 January 2027", later)
}
