package desk_test

import (
	"bytes"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"golang.org/x/net/html"
	"golang.org/x/text/encoding/charmap"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func (o *workplace) upload(name, content string) *tab {
	o.t.Helper()
	return o.visit("bring").attach("Choose a file", name, content).press("Continue")
}

// makeDrafts sends the page about a file's columns, and sends it again if it shows a new account.
func (b *tab) makeDrafts() *tab {
	b.t.Helper()
	if b.press("Continue"); strings.Contains(b.text(), "This is what your choices give") {
		b.press("Continue")
	}
	return b.toQuestions()
}

// toQuestions opens all questions about a table, if the desk has led past them.
func (b *tab) toQuestions() *tab {
	b.t.Helper()
	if b.url.Query().Has("purpose") {
		b.press(say("complete.purpose.skip"))
	}
	if strings.Contains(b.text(), say("update.uses.complete")) {
		b.press(say("update.uses.complete"))
	}
	return b
}

func (b *tab) lacks(texts ...string) *tab {
	b.t.Helper()
	for _, text := range texts {
		if strings.Contains(b.text(), text) {
			b.t.Fatalf("%s says %q:\n%s", b.url.Path, text, b.text())
		}
	}
	return b
}

// chosen fails unless each menu has its value. It takes pairs of a label and a value.
func (b *tab) chosen(pairs ...string) *tab {
	b.t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		got := ""
		for _, o := range elements(b.field(b.doc, pairs[i]), "option") {
			if attr(o, "selected") != "" {
				got = attr(o, "value")
			}
		}
		if got != pairs[i+1] {
			b.t.Fatalf("%q is set to %q, want %q", pairs[i], got, pairs[i+1])
		}
	}
	return b
}

func (o *workplace) saved(name string) string { return string(read(o.t, filepath.Join(o.dir, name))) }

func (o *workplace) hasNoDraft() {
	o.t.Helper()
	if drafts, _ := filepath.Glob(filepath.Join(o.dir, "*.yaml")); len(drafts) != 1 {
		o.t.Fatalf("beside the workspace there is a draft: %v", drafts)
	}
}

func TestDeskAccountsForEveryRowBeforeDraftsAndBeforeSigning(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", "Our systems\nName;Start;Secret\n\"Bridge\ncontrol\";soon;w\n;2020;y\nLock;2021;z\nLock;2021;z\n")
	account := []string{"Rows read4", "Rows used2", "Rows left out2", "without a name (1)line 5", "the same as an earlier row (1)line 7",
		"line 3 Start: soon", "titles (1)line 1", "Columns that are not published: “Secret”"}
	shows := func(b *tab) {
		t.Helper()
		for _, want := range account {
			if !strings.Contains(strings.ReplaceAll(b.text(), " ", ""), strings.ReplaceAll(want, " ", "")) {
				t.Fatalf("%s does not say %q:\n%s", b.url.Path, want, b.text())
			}
		}
	}
	shows(b)
	o.hasNoDraft()
	b.fill("What kind of system", "algorithm").press("Continue").toQuestions().finishTable().press("Check and sign")

	o.home = openDesk(t, t.TempDir(), o.dir, "--key", o.key, "--trust", o.Trust)
	b = o.visit("drafts/list/check")
	shows(b)
	if text := b.text(); strings.Index(text, "Rows read") > strings.Index(text, "Sign and publish") {
		t.Error("the account stands below the button that signs")
	}
	o.visit("drafts/list/file?account=1").shows("row left out,,5", "not understood,,3,1,Start,soon")
	b.sign()
	o.ask("show", "dep/1").exit(t, 0, "Bridge control")
}

func TestDeskShowsANewAccountBeforeItMakesDrafts(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", "Name;Xq\nBridge;soon\n").fill("What kind of system", "app", "Xq", "start").press("Continue")
	b.shows(say("desk.columns.again"), "Xq: soon")
	o.hasNoDraft()
	b.press("Continue").toQuestions().shows("0 of 1 drafts")
}

func TestDeskMakesNoDraftOfWhatIsNoTable(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.upload("list.json", `{"error": {"code": 500, "message": "try later"}}`).shows(say("desk.error.upload"), "error reply")
	o.upload("list.csv", "<!doctype html><html><body>Not found</body></html>").shows(say("desk.error.upload"), "HTML")
	o.upload("list.csv", "Xq;Zq\na;b\n").fill("What kind of system", "app").press("Continue").shows(say("desk.columns.missing"))
	o.hasNoDraft()
}

func TestDeskAsksWhatAFileDoesNotSettleAndRemembersIt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	const heads = "Name;Start;Status;Owner;Xq\n"
	b := o.upload("a.csv", heads+"Bridge;03/04/2021;Wound down;Roads office;Sky Ltd\nLock;05/06/2021;Deployed;Harbour Ltd;\n")
	b.fill("What kind of system", "algorithm", "Xq", "vendor").press("Continue").shows(say("desk.columns.open"))
	b.choose("Which day is that?", "4 March 2021").choose("Which of these owners", "Roads office").fill("Wound down", "retired").makeDrafts()
	b.shows("Systems of other owners: 1", "1 of 2 drafts").lacks(say("desk.q.status")).finishTable().press("Check and sign").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "2021-03-04", "RETIRED", "Sky Ltd", "CITY_OWN")
	o.ask("show", "dep/2", "--json").exit(t, 0, "IN_USE", "IMPORTED_BY_OTHERS")

	b = o.upload("b.csv", heads+"Ferry;07/08/2022;Wound down;Roads office;\n").lacks("Which day is that?")
	b.chosen("What kind of system", "algorithm", "Xq", "vendor", "Wound down", "retired", "Order of dates", "month-first").press("Continue").toQuestions().shows("0 of 1 drafts")
	// A file's own proof counts more than what held for the last one.
	o.upload("c.csv", heads+"Tram;07/08/2022;;Roads office;\nBus;31/08/2022;;Roads office;\n").chosen("Order of dates", "day-first")
}

func TestDeskDoesNotAskAgainWhatTheFileSaid(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", "Name;Type;Status;Retention;Legal basis;Personal data;Recipients;DPIA\n"+
		"Bridge;Algorithm;Pilot;30 days;Consent;yes;Water board;yes\nGate;Cameras;In use;7 days;Consent;yes;Water board;yes\n").makeDrafts()
	asked := ""
	for pages := 0; pages < 15 && strings.Contains(b.text(), "All rows"); pages++ {
		asked += textOf(elements(b.find(b.doc, "table", "All rows"), "thead")[0])
		for _, row := range elements(b.doc, "tr") {
			if strings.HasPrefix(textOf(row), "Gate") && slices.Contains(labelsIn(row), "What else does it do?") {
				asked += "(the cameras' capabilities)"
			}
		}
		b.answerAllRows("Ireland")
		b.press("Save")
	}
	for _, question := range []string{"Is it in use?", "How long", "On which ground?", "data about people", "Who else gets", "harm"} {
		if strings.Contains(asked, question) {
			t.Errorf("the table asked %q", question)
		}
	}
	if !strings.Contains(asked, "(the cameras' capabilities)") {
		t.Errorf("the table did not ask what the cameras can do, only %s", asked)
	}
	b.shows("2 of 2 drafts").press("Check and sign").shows("30 days", "Water board").sign()
}

func labelsIn(row *html.Node) (all []string) {
	for _, cell := range elements(row, "td") {
		all = append(all, attr(cell, "data-label"))
	}
	return all
}

func TestDeskReadsAFileAsTheOfficerSays(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	polish, err := charmap.Windows1250.NewEncoder().String("Name;Summary\nŁódź;Mosty.\n")
	must(t, err)
	b := o.upload("list.csv", polish).shows(say("desk.ask.encoding"), "Łódź").press("Continue").shows("£ód").lacks("Łódź")
	b.fill("Character set", "cp1250").press("Show what").shows("Łódź")
	b.fill("Line with the column names", "9").press("Show what").shows(say("desk.columns.unread"), "Łódź")

	book := excelize.NewFile()
	for i, name := range []string{"Name", "Bridge", "Secret gate", "Lock"} {
		must(t, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &[]string{name, "Summary"}))
	}
	must(t, book.SetRowVisible("Sheet1", 3, false))
	saved, err := book.WriteToBuffer()
	must(t, err)
	b = o.upload("book.xlsx", saved.String()).shows(say("desk.ask.hidden"), "Left out: hidden (1)")
	b.fill("What kind of system", "app").choose("Parts of the file are hidden", "Yes, use").makeDrafts().shows("0 of 3 drafts", "Secret gate")
	o.upload("again.xlsx", saved.String()).shows("Left out: hidden (1)") // That yes was for one file.
}

func TestDeskMakesNoDraftThatItThenRefuses(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	for name, mark := range map[string]string{"a": "!", "b": "?"} { // No mark gets into a nickname.
		rows := strings.ReplaceAll("Name\nStation Square cameras#\nNorth gate#\n\"North\ngate##\"\n", "#", mark)
		o.upload(name+".csv", rows).fill("What kind of system", "camera").makeDrafts().shows("0 of 3 drafts")
	}
	for _, name := range []string{"b", "a"} {
		o.visit("drafts/" + name + "/check").sign()
	}
}

func TestDeskShowsEachKindOfRowOfALargeTable(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	var rows strings.Builder
	rows.WriteString("Name;Retention\n")
	for i := range 24 {
		fmt.Fprintf(&rows, "Gate %d;7 days\n", i)
	}
	b := startDesk(t, false).upload("list.csv", rows.String()+"Last gate;900 days\n").fill("What kind of system", "camera").makeDrafts()
	b.finishTable().press("Check and sign").shows(say("desk.check.sampled"), "Assess the impact (25 times)")
	shown := slices.DeleteFunc(elements(b.doc, "section"), func(n *html.Node) bool { return attr(n, "class") != "sheet" })
	if len(shown) != 2 || !strings.Contains(textOf(shown[1]), "900 days") {
		t.Errorf("%d pages are shown, want those of the first and the last row:\n%s", len(shown), b.text())
	}
	b.visit(attr(b.find(b.find(b.doc, "section", "Everything that you sign"), "a", "Gate 17"), "href")).shows("Gate 17", "7 days")
}

// cameraRows returns a list of n places with two cameras each.
func cameraRows(n int) string {
	var rows strings.Builder
	rows.WriteString("Location;Latitude;Longitude;Cameras;Password\n")
	for i := range n {
		fmt.Fprintf(&rows, "Street %d;52.%04d;4.9;2;hunter2\n", i, i)
	}
	return rows.String()
}

func TestDeskTakesALongListOfPlacesFromTheUploadToTheLog(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", cameraRows(places.MaxInBody+1)).chosen("Each row is", "places", "What kind of system", "camera").shows("2,001", "4,002")
	b.fill("What do people call it?", "Street cameras").makeDrafts().finishTable().press("Check and sign").shows("Places2,001")
	o.visit("drafts/list/ask/what").shows("An attached list has 2,001 entries")
	b.sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "4002")
}

func TestDeskReadsThePlacesOfOneSystemLikeAnyTable(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	o := startDesk(t, false)
	o.draftCameras()
	upload := func(content string) *tab {
		return o.visit("drafts/station-square-cameras/ask/what").attach("Or choose a file", "places.csv", content).press("Continue")
	}
	upload("Location;X;Y;Password\nDam;121347;487347;hunter2\n").shows(say("desk.columns.first"), "Amersfoort", "“Password”").press("Continue").shows("Dam, 52.37")
	upload(cameraRows(2)).shows("has places already (1)").press("Continue").shows("Dam, 52.37", "Street 1, 52.0001")
	if saved := o.saved("station-square-cameras.yaml"); !strings.Contains(saved, "units: 5") || strings.Contains(saved, "hunter2") {
		t.Errorf("the draft is\n%s", saved)
	}
	upload(cameraRows(places.MaxInBody+1)).choose("has places already (3)", "replace them").press("Continue").shows("An attached list has 2,001 entries").lacks("Dam")
	o.visit("drafts/station-square-cameras/check").shows("What became of the file “places.csv”").sign()

	b := o.visit("drafts/change-dep-1/ask/what").attach("Or choose a file", "places.csv", cameraRows(places.MaxInBody+13)).press("Continue")
	b.shows(say("desk.ask.replace.attached")).press("Continue").shows("2,013 entries").press("Continue")
	b.fill("What is your reason?", "More streets.").press("Check what").shows("12 places").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "4026")
}

func TestDeskKeepsTheLongListThatADraftNames(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.draftCameras()
	const name = "station-square-cameras"
	write(t, o.dir, "poles.csv", []byte(cameraRows(places.MaxInBody+1)))
	write(t, o.dir, name+".yaml", []byte(strings.Replace(o.saved(name+".yaml"), "\n", "\nsites: poles.csv\n", 1)))
	o.visit("drafts/" + name + "/check").shows("Password")
	o.visit("drafts/"+name+"/ask/what").fill("What does it do?", "They film.").press("Continue").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "2001")
}

func TestDeskAttachesALongFileAsOne(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	long := strings.Repeat("a line of the plan\n", testenv.Pick(11<<20, declaration.MaxFile)/19)
	o.promise()
	page := func() *tab { return o.visit("drafts/promise/ask/promise") }
	page().attach("Choose a file", "old.txt", long+".").press("Check what")
	b := page().shows("old.txt").lacks("(1/", "(2/")
	setAttr(b.field(b.doc, "old.txt"), "checked", "")
	b.attach("Choose a file", "plan.txt", long).press("Check what").lacks("old.txt")
	page().fill("By when", inDays(91)).press("Check what").shows("plan.txt").sign()
	o.ask("show", "com/1", "--json").exit(t, 0, "plan.txt (2/")

	o.visit("drafts/change-com-1/ask/promise").fill("By when", inDays(80)).press("Continue").
		fill("What is your reason?", "We are early.").press("Check what").sign()
	o.ask("show", "com/1", "--json").exit(t, 0, "plan.txt (2/", "We are early.")
}

func TestDeskAttachesALongReport(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	b := o.visit("new/assessment?about=dep/1").choose("written already", "Yes").press("Continue")
	long := strings.Repeat("a line of the report\n", 11<<20/21)
	b.attach("Choose a file", "first.txt", long+long).press("Save and leave")
	o.visit("drafts/station-square-cameras-assessment/ask/report").shows("first.txt").attach("Choose a file", "second.txt", long).press("Save and leave")
	if saved := o.saved("station-square-cameras-assessment.yaml"); !strings.Contains(saved, "file: second.txt") || strings.Contains(saved, "first") || strings.Contains(saved, "part") {
		t.Errorf("the draft is\n%s", saved)
	}
}

// post sends a form as a program would. A field named file becomes the file list.csv.
func (o *workplace) post(page string, form url.Values) *tab {
	o.t.Helper()
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	for name, values := range form {
		for _, value := range values {
			if name != "file" {
				must(o.t, w.WriteField(name, value))
				continue
			}
			file, err := w.CreateFormFile(name, "list.csv")
			must(o.t, err)
			_, _ = io.WriteString(file, value)
		}
	}
	must(o.t, w.Close())
	b := o.visit("bring")
	r := b.request(http.MethodPost, page, &body)
	r.Header.Set("Content-Type", w.FormDataContentType())
	r.Header.Set("Origin", "http://"+b.url.Host)
	return b.load(r)
}

func TestDeskUnderstandsTheFormsAndFilesOfItsRelease(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.post("bring", url.Values{"file": {"Xq,Yq,Zq\nGate,4.9,52.3\n"}, "format": {""}, "only": {""}})
	o.post("columns", url.Values{"case": {"camera"}, "column": {"name", "longitude", "latitude"}}).toQuestions().shows("0 of 1 drafts", "Gate")

	const register = `{"algoritmes": [{"id": "1", "title": "Bijstand", "organisatie": "Gemeente Kanaalstad", "doel": "Hulp.", "impactassessment": "Ja"},
		{"id": "2", "title": "Stemmen", "organisatie": "Gemeente Elders"}]}`
	o.post("bring", url.Values{"file": {register}, "format": {"nl-algorithm-register"}, "only": {"kanaalstad"}}).toQuestions().shows("0 of 1 drafts", "Bijstand")
	b := o.upload("nl.json", strings.ReplaceAll(register, "Kanaalstad", "Nergens")).shows("Dutch Algorithm Register").press("Continue").shows(say("desk.columns.open"))
	b.fill("Your organisation's name", "Gemeente Elders").makeDrafts().shows("0 of 1 drafts", "Stemmen", "of another organisation (1)")

	write(t, o.dir, ".cityproof-columns", []byte(`{"Aq": "name", "Bq": "place", "Summary": ""}`))
	o.upload("old.csv", "Aq,Bq,Summary\nBridge,Dam,Secret.\n").chosen("Aq", "name", "Bq", "place", "Summary", "")
}

func TestDeskNamesTheLimitOfAFileThatIsTooLarge(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	b := o.visit("bring").attach("Choose a file", "huge.csv", "CONTENT")
	r := b.pressing("Continue")
	form, err := io.ReadAll(r.Body)
	must(t, err)
	head, _, _ := bytes.Cut(form, []byte("CONTENT"))
	never, stop := io.Pipe() // The answer must not wait for the file.
	defer stop.Close()
	r.Body, r.GetBody, r.ContentLength = io.NopCloser(io.MultiReader(bytes.NewReader(head), never)), nil, 3<<30
	if b.load(r).shows("the limit is 256 MB"); b.status != http.StatusRequestEntityTooLarge {
		t.Errorf("status %d", b.status)
	}

	b = o.visit("new/promise").fill("What will your city do", "We publish our contracts.").attach("Choose a file", "plan.pdf", strings.Repeat("x", 50<<20+1))
	if b.press("Check what").shows("the limit is 50 MB", "We publish our contracts.").lacks("disk"); b.status != http.StatusRequestEntityTooLarge {
		t.Errorf("status %d", b.status)
	}

	must(t, os.Truncate(write(t, o.dir, "huge.yaml", nil), 3<<30))
	o.visit("drafts/huge").shows("the limit is 64 MB")
}

func TestDeskKeepsTheMenusThatChangeWithTheKindOfRows(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	b := startDesk(t, false).upload("list.csv", "Name,Xq,Zq\nGate,At the mill,NULL\nLock,At the quay,High\n")
	menus := slices.DeleteFunc(elements(b.doc, "select"), func(n *html.Node) bool { return attr(n, "name") != "column" })
	enter(menus[1], "site.address")
	enter(menus[2], "text")
	b.fill("Each row is", "places").press("Continue").answerTheTable()
	b.toQuestions().press("No time").shows("At the quay", "High").lacks("placeholder")
}

func TestWorkbookThatCallsRowsConfidentialIsAskedAbout(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	saved := func(second string, edit func(*excelize.File)) string {
		book := excelize.NewFile()
		_, err := book.NewSheet(second)
		must(t, err)
		for sheet, name := range map[string]string{"Sheet1": "Bridge", second: "Gate"} {
			must(t, book.SetSheetRow(sheet, "A1", &[]string{"Name", "Purpose", "Confidential", "Owner"}))
			must(t, book.SetSheetRow(sheet, "A2", &[]string{name, "Counts boats", "No", "Harbour"}))
		}
		edit(book)
		file, err := book.WriteToBuffer()
		must(t, err)
		return file.String()
	}
	hide := func(column string) func(*excelize.File) {
		return func(book *excelize.File) {
			must(t, book.SetColVisible("Sheet1", column, false))
			must(t, book.SetColVisible("South", column, false))
		}
	}

	o.upload("a.xlsx", saved("South", hide("D"))).shows("They come from several sheets").lacks(say("desk.columns.empty"))
	b := o.upload("b.xlsx", saved("South", hide("C")))
	if b.answerTheTable() {
		t.Fatal("a table whose column Confidential is hidden gives drafts")
	}
	b.shows("says which rows are private, and is hidden")
	o.upload("c.xlsx", saved("Confidential", func(*excelize.File) {})).shows("Confidential").lacks("Gate", say("rows.public"))
}
