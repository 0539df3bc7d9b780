package integration_test

import (
	"net/url"
	"os"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// No program knows the head or the values of the last column, which says whether a row is secret.
const (
	gatesTable = "Name,Description,Titkos\n" +
		"Gate helper,Uses face recognition.,nem\nLay-by camera,Films the lay-by.,igen\n"
	locksTable = "Name,Purpose,Bizalmas\n" +
		"Lock timer,Opens the lock.,nem\nLock listener,Listens at the lock.,igen\n"
)

// sayYes answers the questions about a table's rows at the desk.
func sayYes(form url.Values) {
	for _, question := range []string{"ours", "public", "have"} {
		form.Set("rows."+question, "yes")
	}
}

// choose gives a field the value of its choice with these words.
func (p deskPage) choose(form url.Values, field, words string) {
	p.t.Helper()
	for n := range p.doc.Descendants() {
		attr := map[string]string{}
		for _, a := range n.Attr {
			attr[a.Key] = a.Val
		}
		isTick := attr["name"] == field && strings.HasPrefix(textOf(n.Parent), words)
		isColumn := n.Data == "option" && strings.HasPrefix(textOf(n), words) && slices.Contains(n.Parent.Attr, html.Attribute{Key: "name", Val: field + ".column"})
		if isTick || isColumn {
			form.Set(field, attr["value"])
			return
		}
	}
	p.t.Fatalf("%s has no choice %q for %s:\n%s", p.url, words, field, textOf(p.doc))
}

// playAnswers leaves two mappings in which a column decides what is public: one of the desk, and one
// with a technology that was written for the command. A script's drafts still have their open questions.
func playAnswers(c *clerk, desk string) {
	c.write("gates.csv", gatesTable)
	c.must(0, "cityproof import table gates.csv --out open")
	c.write("gates.mapping.yaml", answerPublic(string(read(c.t, c.file("open/gates.mapping.yaml"))), "{column: Titkos, yes: [nem], no: [igen]}")+
		"ours: yes\nhave: yes\nuses: {face recognition: {Gate helper: yes}}\n")
	noError(c.t, os.RemoveAll(c.file("open")))
	c.must(0, "cityproof import table gates.csv --update --yes")

	page := bring(c.t, desk, "locks.csv", locksTable)
	page = page.press("Continue", func(form url.Values) {
		form.Set("case", "other")
		sayYes(form)
		page.choose(form, "rows.public", "Bizalmas")
		form.Set("again", "rows") // as by the button that shows the column's values
	})
	page = page.press("Continue", func(form url.Values) { page.choose(form, "rows.public.value", "nem") })
	page.press("Continue", nil).press("No time", nil).press("Sign and publish", nil)

	c.write("ferries.csv", "Name,Status,Remarks\nFerry counter,In use,None\n")
	c.must(0, "cityproof import table ferries.csv --out ferries")
}

// answersHold adopts both tables, and brings them with new rows. Then it publishes the script's drafts.
func answersHold(n *thawed) {
	const office = " --key ./officer.key --workspace ./cityproof.yaml --trust ./node/trust.json"
	const assumedPublic = "All rows may be public"
	t := n.t
	n.opensWhole()
	n.awaitReady()
	size := n.head("/log/checkpoint").Size
	n.adoptsOnce("gates.csv", "--mapping ./gates.mapping.yaml")

	// Without a card, the desk shows the officer's answers once, and she changes none of them.
	const moreLocks = locksTable + "Lock lamp,Lights the lock.,nem\nLock drone,Flies over the lock.,igen\n"
	desk, stop := n.openDesk("./" + office)
	same := bring(t, desk, "locks.csv", locksTable)
	if !n.hasCards() {
		same = same.press("Continue", nil)
	}
	contains(t, textOf(same.doc), "This file changes nothing")
	page := textOf(bring(t, desk, "locks.csv", moreLocks).doc)
	stop()
	if contains(t, page, "Lock lamp"); strings.Contains(page, "May all these rows be public?") || strings.Contains(page, adoptionWarning) {
		t.Errorf("the desk asks again what the officer has answered:\n%s", page)
	}

	noError(t, os.WriteFile(n.file("gates.csv"), []byte(gatesTable+"Barrier,Lifts for buses.,nem\nHidden mast,Finds telephones.,igen\n"), 0o600))
	noError(t, os.WriteFile(n.file("locks.csv"), []byte(moreLocks), 0o600))
	for table, secret := range map[string]string{"./gates.csv --mapping ./gates.mapping.yaml": "Hidden mast", "./locks.csv": "Lock drone"} {
		out := n.cityproof(0, "import table "+table+" --update --dry-run"+office)
		contains(t, out, "1 new, 0 changed, 0 missing, 1 unchanged", `it may not be public: "`+secret+`"`)
		if strings.Contains(out, assumedPublic) {
			t.Errorf("the command assumes what the officer has answered:\n%s", out)
		}
	}
	n.cityproof(0, "import table ./gates.csv --mapping ./gates.mapping.yaml --out ./again.jsonl --workspace ./cityproof.yaml")
	contains(t, string(read(t, n.file("again.jsonl"))), "FaceRecognition")

	// Nobody has said that these rows may be public, so only a person can sign them.
	contains(t, n.cityproof(2, "publish ./ferries --yes"+office), "nobody has said which rows of the table may be public")
	if got := n.head("/log/checkpoint").Size; got != size {
		t.Errorf("the log has grown from %d to %d before anybody said yes", size, got)
	}
	contains(t, n.agrees("publish ./ferries"+office), "May all these rows be public?")
	awaitPage(t, n.url+"/en/records.csv", "Ferry counter")
}
