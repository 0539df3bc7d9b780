package desk_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/net/html"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// answerPlainly says yes to each open question about a table's rows, and no to each technology.
func (b *tab) answerPlainly(form *html.Node) {
	isAnswered := map[string]bool{}
	for _, f := range elements(form, "input") {
		isAnswered[attr(f, "name")] = isAnswered[attr(f, "name")] || attr(f, "checked") != ""
	}
	for _, f := range elements(form, "input") {
		name, plain := attr(f, "name"), "yes"
		if strings.HasPrefix(name, "rows.uses.") {
			plain = "no"
		}
		if !b.isLiteral && !isAnswered[name] && attr(f, "type") == "radio" && strings.HasPrefix(name, "rows.") && attr(f, "value") == plain {
			setAttr(f, "checked", "checked")
		}
	}
}

// literally makes the tab send only the answers that a test gives.
func (b *tab) literally() *tab {
	b.isLiteral = true
	return b
}

// dependsOn lets the answer to a question about the rows depend on a column.
func (b *tab) dependsOn(question, head string) *tab {
	b.t.Helper()
	menu := elements(b.choose(question, say("rows.depends")).find(b.doc, "legend", question).Parent, "select")[0]
	enter(menu, attr(b.find(menu, "option", head), "value"))
	return b
}

const hungarian = "Megnevezés;Leírás;Gazda;Titkos;Felelős\n" +
	"Kuka;Predicts full bins.;Város;nem;eva@town.example\nKapu;Uses face recognition.;Város;nem;eva@town.example\n" +
	"Les;Films the lay-by.;Város;igen;eva@town.example\nRadar;Measures speed.;Megye;nem;eva@town.example\n"

func TestDeskAsksAboutATableInAnUnknownLanguage(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("lista.csv", hungarian).literally().fill("What kind of system", "other").means(0, "name")
	b.press("Continue").press("Continue").shows(say("desk.columns.open"), "Város (3), Megye (1)")
	o.hasNoDraft()
	b.dependsOn(say("rows.ours"), "Gazda").dependsOn(say("rows.public"), "Titkos").choose(say("rows.have"), "Yes").fill("Leírás", "text").press("Show its values")
	b.choose("mark your city", "Város").choose("that may be public", "nem").press("Continue").shows("2 of 4", "line 44 Private", "line 55 Left out")
	b.choose("Does “Kapu” use", "Yes").makeDrafts().press("No time").sign()
	o.ask("show", "dep/2", "--json").exit(t, 0, "FaceRecognition", "Uses face recognition.")
	for _, text := range []string{"lay-by", "Radar", "Felelős"} {
		o.hides(text)
	}
	o.upload("next.csv", hungarian).shows(say("update.same"))
	o.upload("next.csv", hungarian+"Drón;Flies.;Város;talán;\n").shows(say("rows.new"))
}

func TestDeskSignsNoImportWithoutItsAnswers(t *testing.T) {
	o := startDesk(t, false)
	t.Chdir(o.dir)
	file := write(t, t.TempDir(), "list.csv", []byte("Name,Description\nGate,Uses face recognition.\nBins,Plans rounds.\n"))
	run(t, "import", "table", file, "--out", "list.jsonl").exit(t, 0, "Assumed", "All rows may be public")
	b := o.visit("drafts/list/check").literally().press("Sign and publish").shows(say("desk.columns.open"))
	b.choose(say("rows.ours"), "Yes").choose(say("rows.public"), "No").press("Sign and publish").shows(say("rows.refused"))
	o.hides("Gate")
	b.choose(say("rows.public"), "Yes").choose(say("rows.have"), "Yes").choose("Does “Gate” use", "Yes").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "FaceRecognition")
	if !strings.Contains(o.saved("list.jsonl"), "FaceRecognition") {
		t.Error("the draft's file lacks the code that was signed")
	}
}

func TestDeskTurnsATable(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	b := startDesk(t, false).upload("list.csv", "Name,Bins,Permits\nDescription,Plans.,Checks.\nPurpose,Fewer rounds,Speed\nSupplier,Acme,Bolt\n")
	b.choose("one system in each column", "Yes").press("Continue").fill("What kind of system", "other").makeDrafts().shows("0 of 2 drafts", "Permits")
}

func TestDeskKeepsOwnersAndCountsNoDevices(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const list = "Location,Latitude,Longitude,Force,Looks\nMarket,52.1,5.1,Wardens,Eastbound\nBridge,52.2,5.2,Wardens,Westbound\nHarbour,52.3,5.3,Port Police,Seaward\n"
	o := startDesk(t, false)
	b := o.bringCameras(list).dependsOn(say("rows.ours"), "Force").choose(say("rows.devices"), "No, or").fill("Looks", "text").press("Show its values")
	b.choose("mark your city", "Wardens").tick("This column names the owners").makeDrafts().press("No time").sign()
	o.ask("show", "dep/2", "--json").exit(t, 0, "IMPORTED_BY_OTHERS", "Port Police", "Harbour")
	o.hides(`"units"`)
	o.awaitPage("/en/records/nl-kanaalstad/dep/1", "Westbound")
	newTab(t).visit(o.URL+"/en/records/nl-kanaalstad/dep/1").shows("Looks", "Eastbound").lacks("×)", "cannot show")
	o.upload("next.csv", list).shows(say("update.same"))
	o.upload("next.csv", edited(list, "Eastbound", "Northbound")).because("It was turned.").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "Northbound (1×); Westbound (1×)")
}

func TestPagesTellFieldsWordsAndSilenceApart(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const extract = `{"algoritmes": [{"id": "1", "title": "Balie", "organisatie": "Gemeente Dorp", "status": "in_gebruik", "impactassessment": "Ja",
		"juridische_basis": "Paspoortwet", "doel": "Er is geen gezichtsherkenning."}, {"id": "2", "title": "Vegen", "organisatie": "Gemeente Dorp"}]}`
	o := startDesk(t, false)
	o.upload("extract.json", extract).makeDrafts().press("No time").sign()
	o.awaitPage("/en/records/nl-kanaalstad/dep/2", say("quoted.not_imported"))
	b := newTab(t)
	b.visit(o.URL+"/en/records/nl-kanaalstad/dep/1").shows(say("quoted.assessed"), "Paspoortwet").lacks("Not said")
	b.visit(o.URL + "/en/records?assessed=yes").shows("Balie").lacks("Vegen")
	b.visit(o.URL + "/en/who-uses-what?by=status").shows("Counted in all: 6").lacks("Without a status")
	for _, page := range []string{"", "cities/nl-kanaalstad", "compare"} {
		b.visit(o.URL+"/en/"+page).shows("Er is geen gezichtsherkenning.").lacks("silent on face", "Not said")
	}
}

func TestCompletingIsOneLineAndFailsNoCheck(t *testing.T) {
	testenv.Variant(t)
	rows := "Processing activity,Purpose of processing,Categories of personal data,Lawful basis,Transfers to third countries,Retention period\n"
	const n = 60 // more than a page of changes
	for i := range n {
		rows += fmt.Sprintf("Market %d,Licensing,Name,Public task,USA (standard contractual clauses),31 days unless a court asks\n", i)
	}
	o := startDesk(t, false)
	write(t, o.dir, "register.mapping.yaml", []byte(yesToAll))
	o.command(rows, "--complete").exit(t, 2, say("complete.abroad"))
	columns, _, _ := strings.Cut(o.saved("register.mapping.yaml"), "answers:")
	write(t, o.dir, "register.mapping.yaml", []byte(columns+`answers:
  "data_use.purposes[0].term": commerce
  data_use.identifiability: identifiable
  data_use.automated_decision: none
  data_use.source: data_subject
  data_use.special_category: no
  refusal: denied
  "data_use.legal_basis[0].citation": Market Stalls Act
  "data_use.retention[0]": fixed
  "data_use.retention[0]/fixed/data_use.retention[0].duration": 31 years
  "data_use.rights[0].contact": info@town.example
  "data_use.storage[0].where": third_party_cloud
  data_use.architecture: single_operator
  "data_use.storage[0].legal_basis.term": A46-2-c
`))
	o.command(rows, "--complete").exit(t, 0, "Your answer is 31 years")
	o.ask("query", "SELECT count(*) || ' have one' FROM flow WHERE legal_basis = 'A46-2-c'").exit(t, 0, fmt.Sprint(n, " have one"))
	filed := filepath.Join(t.TempDir(), "filing.html")
	o.ask("filing", "gdpr-30", "--out", filed).exit(t, 0)
	for _, want := range []string{"Public task", "Market Stalls Act", "unless a court asks", "years"} {
		if !strings.Contains(string(read(t, filed)), want) {
			t.Errorf("the filing lacks %q", want)
		}
	}
	for _, page := range []string{"", "changes", "new"} {
		o.awaitPage("/en/"+page, fmt.Sprintf("completed %d records", n))
		newTab(t).visit(o.URL + "/en/" + page).lacks("now states")
	}
	o.command(strings.ReplaceAll(rows, "31 days", "32 days")).exit(t, 0)
	o.awaitPage("/en/", fmt.Sprintf("updates its list: %d changed", n))
}

func TestASecondListKeepsTheDetailsOfTheFirstAndCountsNoDevices(t *testing.T) {
	d := &draft.Draft{Operation: declaration.Publish, Body: &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{}}}}
	b := interview.Of(&interview.City{}, words.English(), []*draft.Draft{d})
	for i, head := range []string{"Looks", "Mount"} {
		m := &mapping.Mapping{Rows: mapping.Places, Columns: []mapping.Column{{Head: "Location", To: mapping.Label}, {Head: head, To: mapping.Text}}}
		m.AnswerRows(mapping.Devices, mapping.RowAnswer{All: i == 1})
		opt := importer.Options{Mapping: m}
		in, err := importer.Open(importer.Table, fmt.Appendf(nil, "Location,%s\n=Gate %d,High\n", head, i), opt)
		must(t, err)
		sites, report, err := in.Sites(opt)
		must(t, err)
		_, err = b.PutPlaces("cams", sites, report.Details, report.Devices, false)
		must(t, err)
	}
	if cells := declaration.Words(d.Body); len(cells) != 2 || d.Body.GetDeployment().Units != nil {
		t.Errorf("the system has the words %v and %d devices, want both columns and no number", cells, d.Body.GetDeployment().GetUnits())
	}
}
