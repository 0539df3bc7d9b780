package integration_test

import (
	"bytes"
	"encoding/json"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// tablesID is a lone city that keeps its register in tables, and files from it.
const tablesID = "nl-tafeldam"

// The officer leaves out the last column of activitiesTable and of systemsTable. A guess would publish them.
const (
	activitiesTable = "Ref,Processing activity,Purpose of processing,Categories of individuals,Retention period,Security measures\n" +
		"A1,Allotments,Letting plots,Tenants,2 years,Secret drawer\n"
	staffTable  = "Processing activity,Purpose of processing,Lawful basis\nPayroll,Paying staff,Contract\n"
	nameInFiles = "The invented officer"
)

// playTables leaves a mapping of the command and one of the desk, the memory of both tables, a
// correction that only this memory explains, a draft that is only for filings, and filing.names.
func playTables(t *testing.T, a *alliance) *member {
	m, c := startLone(t, a, tablesID, "language: en\ncountry: NL\naccountable: Tafeldam\ncontact: open@tafeldam.example\n")
	c.write("systems.csv", systemsTable)
	c.must(0, "cityproof import table systems.csv --out guessed")
	guessed := string(read(t, c.file("guessed/systems.mapping.yaml")))
	contains(t, guessed, "Supplier: vendor")
	c.write("systems.mapping.yaml", answerPublic(strings.Replace(guessed, "Supplier: vendor", "Supplier: unused", 1), "yes"))
	noError(t, os.RemoveAll(c.file("guessed")))
	c.must(0, "cityproof import table systems.csv --update --yes")
	c.write("typo.yaml", "amend: dep/1\nreason: A typo.\nset: {summary: Predicts which bins will be full., type: sensor_network, "+
		"sector: environment, space: none, senses_people: no, impact: low, purpose: health, purpose_text: Clean streets, starts_on: 2021-05}\n")
	c.must(0, "cityproof amend typo.yaml --yes")

	desk, stop := c.openDesk()
	defer stop()
	c.write("activities.csv", activitiesTable)
	bring(t, desk, "activities.csv", activitiesTable).press("Continue", func(form url.Values) {
		form.Set("case", "other")
		form["column"][5] = ""
		sayYes(form)
	}).press("No time", nil).press("Sign and publish", nil)
	bring(t, desk, "staff.csv", staffTable).press("Continue", func(form url.Values) {
		form.Set("case", "other")
		sayYes(form)
	}).press("No time", nil).press("keep it only for filings", nil)
	loadPage(t, http.MethodGet, desk+"/filings/gdpr-30", "", nil).press("Save the answers", func(form url.Values) {
		form.Set("name:data_protection_officer", nameInFiles)
	})
	playAnswers(c, desk)
	return m
}

// answerPublic returns a saved mapping with another answer under public.
func answerPublic(mapping, answer string) string {
	return regexp.MustCompile(`(?m)^public:.*\n`).ReplaceAllString(mapping, "") + "public: " + answer + "\n"
}

// adoptionWarning is said of a table whose published records have no card.
const adoptionWarning = "These rows are published already"

// hasCards reports whether the release has kept a card for each table, so that none is adopted.
func (n *thawed) hasCards() bool { return n.want.Nodes[cardedID].URL != "" }

// newWorkspace makes a folder with none of the officer's files but cityproof.yaml.
func (n *thawed) newWorkspace(name string) {
	noError(n.t, os.Mkdir(n.file(name), 0o700))
	copyAll(n.t, n.file("cityproof.yaml"), n.file(name+"/cityproof.yaml"))
}

// adoptsOnce has a script bring a table as the release left it, and then again from a new folder
// without a mapping or a name. Only the first run of a table without a card is an adoption, and neither may publish.
func (n *thawed) adoptsOnce(table, flags string) {
	const update = " --update --yes --key ./officer.key --trust ./node/trust.json"
	t := n.t
	t.Helper()
	size := n.head("/log/checkpoint").Size

	first := n.cityproof(0, "import table ./"+table+update+" --workspace ./cityproof.yaml "+flags)
	contains(t, first, "Nothing to publish.")
	if isAdopted := strings.Contains(first, adoptionWarning); isAdopted == n.hasCards() {
		t.Errorf("the adoption of %s is %v, want %v:\n%s", table, isAdopted, !isAdopted, first)
	}

	folder := "after-" + table
	n.newWorkspace(folder)
	copyAll(t, n.file(table), n.file(folder+"/export.csv"))
	second := n.cityproof(0, "import table ./"+folder+"/export.csv"+update+" --workspace ./"+folder+"/cityproof.yaml")
	contains(t, second, "it is read as the town has decided", "Nothing to publish.")
	if strings.Contains(second, adoptionWarning) {
		t.Errorf("%s is adopted twice:\n%s", table, second)
	}

	if got := n.head("/log/checkpoint").Size; got != size {
		t.Errorf("adopting %s made the log grow from %d to %d", table, size, got)
	}
}

// tablesGoOn adopts one table by a script and one at the desk, and writes a filing. Nothing may reach the log.
func tablesGoOn(n *thawed) {
	const office = " --workspace ./cityproof.yaml --trust ./node/trust.json"
	t := n.t
	n.opensWhole()
	n.awaitReady()
	before := n.head("/log/checkpoint").Size

	if !n.hasCards() {
		// Nobody has answered under public in the release's mapping, so the script needs the upgrade step.
		refusal := n.cityproof(2, "import table ./systems.csv --mapping ./systems.mapping.yaml --update --yes --key ./officer.key"+office)
		contains(t, refusal, "nobody has said which rows of the table may be public")
		decided := answerPublic(string(read(t, n.file("systems.mapping.yaml"))), "ask")
		noError(t, os.WriteFile(n.file("systems.mapping.yaml"), []byte(decided), 0o600))
	}
	n.adoptsOnce("systems.csv", "--mapping ./systems.mapping.yaml")

	n.cityproof(0, "filing gdpr-30 --drafts --out ./filing.html"+office)
	contains(t, string(read(t, n.file("filing.html"))), nameInFiles, "Allotments", "Payroll")

	desk, stop := n.openDesk("./ --key ./officer.key" + office)
	defer stop()
	first := bring(t, desk, "activities.csv", activitiesTable)
	if !n.hasCards() {
		contains(t, textOf(first.doc), adoptionWarning)
		first = first.press("Continue", nil)
	}
	for _, shown := range []deskPage{first, bring(t, desk, "activities.csv", activitiesTable)} {
		// No row has changed. A release before schema 5 kept no words, so those of one cell are offered.
		page := textOf(shown.doc)
		if !strings.Contains(page, "This file changes nothing") {
			contains(t, page, "in your file Different from the record 1 Unchanged 0 Original text that your records lack",
				"Allotments line 2 Categories of individuals Tenants Publish this original text too")
		}
		if strings.Contains(page, adoptionWarning) || strings.Contains(page, "Secret drawer") {
			t.Errorf("the desk adopts the table twice, or offers a column that was left out:\n%s", page)
		}
	}

	marks, err := filepath.Glob(n.file("*.filings-only"))
	marks = slices.DeleteFunc(marks, func(file string) bool { return strings.Contains(file, "-not-published.") }) // See playAnswers.
	if err != nil || len(marks) != 1 {
		t.Fatalf("the marks are %q, %v; want one", marks, err)
	}
	marked := awaitPage(t, desk+"/drafts/"+strings.TrimSuffix(filepath.Base(marks[0]), ".filings-only")+"/check", `(?s).+`)
	if contains(t, marked, "Payroll"); strings.Contains(marked, "Sign and publish") {
		t.Error("the desk offers to sign a draft that is only for filings")
	}
	if size := n.head("/log/checkpoint").Size; size != before {
		t.Errorf("the same tables made the log grow from %d to %d", before, size)
	}
}

// hostedID is a city whose host has made its node, and whose officer has not come yet.
const hostedID = "nl-dorp"

// playHost returns that city, and the state of each of its invitations by the code.
func playHost(t *testing.T, host *member) (*member, map[string]string) {
	a := host.a
	m := &member{a: a, id: hostedID, dir: a.file("cityproof-" + hostedID)}
	a.house(m)
	states := map[string]string{}
	invite := func(state string, flags ...string) {
		var printed printedForHost
		args := []string{"host", m.id, "--config", host.config(), "--under", a.dir, "--json"}
		noError(t, json.Unmarshal([]byte(host.must(0, cityproofNode, append(args, flags...)...)), &printed))
		states[regexp.MustCompile(`[\w-]+$`).FindString(printed.Invitation)] = state
	}
	invite("replaced", "--url", m.url)
	invite("open", "--new-invitation")
	return m, states
}

func invitationsHold(n *thawed) {
	n.must(0, cityproofNode, "adopt", "--config", n.config(), "--yes-the-other-copy-is-destroyed")
	n.launch()
	awaitPage(n.t, n.url+"/healthz", "ok")
	for code, state := range n.want.Invitations {
		_, answer := callBy(n.t, n.client, http.MethodPost, n.url+"/api/v1/invitation", []byte(`{"code":"`+code+`"}`))
		contains(n.t, answer, `"`+state+`"`, "xx-secretariat")
	}
}

// deskPage is a page of a desk, as a browser without scripts has it.
type deskPage struct {
	t   testing.TB
	url *url.URL
	doc *html.Node
}

func loadPage(t testing.TB, method, address, media string, body io.Reader) deskPage {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, address, body)
	noError(t, err)
	req.Header.Set("Content-Type", media)
	req.Header.Set("Origin", "http://"+req.Host)
	resp, err := http.DefaultClient.Do(req)
	noError(t, err)
	defer resp.Body.Close()
	doc, err := html.Parse(resp.Body)
	noError(t, err)
	if resp.StatusCode != http.StatusOK {
		t.Fatalf("%s %s: %s\n%s", method, address, resp.Status, textOf(doc))
	}
	return deskPage{t, resp.Request.URL, doc}
}

// bring uploads a table.
func bring(t testing.TB, desk, name, content string) deskPage {
	t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", name)
	noError(t, err)
	_, _ = io.WriteString(file, content) // It goes to memory.
	noError(t, form.Close())
	return loadPage(t, http.MethodPost, desk+"/bring", form.FormDataContentType(), &body)
}

// press follows a link, or sends a button's form. change may be nil.
func (p deskPage) press(words string, change func(url.Values)) deskPage {
	p.t.Helper()
	var action, field string
	var inForm, sent *html.Node // sent is the form of the button, whose later fields count too
	form := url.Values{}
	address := func(ref string) string {
		to, err := p.url.Parse(ref)
		noError(p.t, err)
		return to.String()
	}
	for n := range p.doc.Descendants() {
		attr, has := map[string]string{}, map[string]bool{}
		for _, a := range n.Attr {
			attr[a.Key], has[a.Key] = a.Val, true
		}
		switch {
		case n.Type != html.ElementNode, sent != nil && !slices.Contains(slices.Collect(n.Ancestors()), sent):
		case n.Data == "form":
			action, form, inForm = attr["action"], url.Values{}, n
		case n.Data == "select", n.Data == "input" && (has["checked"] || attr["type"] != "radio" && attr["type"] != "checkbox"):
			field = attr["name"]
			form.Add(field, attr["value"])
		case has["selected"]:
			form[field][len(form[field])-1] = attr["value"]
		case sent != nil:
		case n.Data == "a" && strings.Contains(textOf(n), words):
			return loadPage(p.t, http.MethodGet, address(attr["href"]), "", nil)
		case n.Data == "button" && !has["tabindex"] && strings.Contains(textOf(n), words):
			form.Add(attr["name"], attr["value"])
			sent = inForm
		}
	}
	if sent == nil {
		p.t.Fatalf("%s has no link or button %q:\n%s", p.url, words, textOf(p.doc))
	}
	if change != nil {
		change(form)
	}
	return loadPage(p.t, http.MethodPost, address(action), "application/x-www-form-urlencoded", strings.NewReader(form.Encode()))
}

func textOf(n *html.Node) string {
	var words []string
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			words = append(words, strings.Fields(d.Data)...)
		}
	}
	return strings.Join(words, " ")
}
