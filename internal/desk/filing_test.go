package desk_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const officersName = "NAME-OF-A-PERSON"

// inSection narrows a tab's page to the section with a heading, for fill and choose.
func (b *tab) inSection(heading string) *tab {
	b.t.Helper()
	return &tab{t: b.t, url: b.url, doc: b.find(b.doc, "h2", heading).Parent}
}

// filed runs cityproof filing in the desk's folder.
func (o *workplace) filed(args ...string) ran {
	o.t.Helper()
	return o.ask(append([]string{"filing", "--workspace", filepath.Join(o.dir, "cityproof.yaml")}, args...)...)
}

func TestFilingAsksForItsGapsWithOneSignature(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	second := strings.NewReplacer("station-square", "harbour", "Station Square", "Harbour").Replace(string(read(t, o.draftCameras())))
	o.ask("publish", write(t, o.dir, "harbour.yaml", []byte(second)), "--key", o.key, "--yes").exit(t, 0)

	b := o.visit("filings").press("Record of processing").shows("not legal advice", "Categories of data subjects: not said")
	b.fill("Controller", "The city", "Postal address", "1 Square", "Email or telephone", "info@city.example",
		"Name of the data protection officer", officersName, "Contact details of the data", "dpo@city.example")
	for _, name := range []string{"Station Square", "Harbour"} {
		b.inSection(name).choose("Whose data", "Citizen").choose("Safeguards", "ncryption")
	}
	b.inSection("Station Square").fill("Nobody else", "yes")
	b.inSection("Harbour").fill("Recipients: name", "Port authority", "Recipients: role", "data_controller", "Recipients: country", "Atlantis")
	b.press("Save the answers").shows(say("desk.wrong.country")).inSection("Harbour").fill("Recipients: country", "Japan")
	b.press("Save the answers").shows("Details added for: Record of processing activities.")
	o.visit("filings/gdpr-30").shows(say("filing.unsigned"))
	b.sign()
	o.visit("filings/gdpr-30").shows("Entries: 2. Nothing is open.").press("Open the page").shows(officersName, "None", "Japan, Port authority")
	o.filed("gdpr-30", "--out", filepath.Join(t.TempDir(), "record.xlsx")).exit(t, 0, "rows: 2", "no gaps", "not legal advice")

	// The name is in one file, which is no draft and can't be attached.
	files, err := os.ReadDir(o.dir)
	must(t, err)
	for _, f := range files {
		if has := strings.Contains(string(read(t, filepath.Join(o.dir, f.Name()))), officersName); has != (f.Name() == "filing.names") {
			t.Errorf("%s has the name: %v", f.Name(), has)
		}
	}
	for _, record := range []string{"use/1", "use/2"} {
		if shown := o.ask("show", record, "--json"); shown.code != 0 || strings.Contains(shown.out, officersName) {
			t.Errorf("%s: %s", record, shown.out)
		}
	}
	if checked := run(t, "validate", o.dir); strings.Contains(checked.out, "filing.names") {
		t.Errorf("the names are taken for a draft:\n%s", checked.out)
	}
	attaching := write(t, o.dir, "p.yaml", fmt.Appendf(nil, policyDraft+"attachments: [{file: filing.names, title: X}]\n", "Fine."))
	o.ask("publish", attaching, "--key", o.key, "--yes").exit(t, 2, "filing.names", "nothing was published")
}

func TestFilingFromDraftsThatAreNeverPublished(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	payroll := write(t, o.dir, "payroll.yaml", []byte("use: payroll\nname: Payroll\n"))
	const byHand = "use:   leave\nname:  Leave\n"
	untouched := write(t, o.dir, "leave.yaml", []byte(byHand))
	write(t, o.dir, "broken.yaml", []byte("use: [\n"))
	o.visit("filings/jp-file-register").shows(say("filing.empty"))

	b := o.visit("filings/jp-file-register?drafts=1").shows("Entries: 2.", "broken.yaml")
	b.inSection("[Draft] Payroll").fill("What is recorded", "氏名、給与", "Data controller: name", "市長", "Data controller: department", "人事課", "Not in the list", "employee")
	b.press("Save the answers").inSection("Payroll").choose("Whose data", "Employee") // That was a search.
	b.press("Save the answers").press("Open the page").shows("[下書き] Payroll", "氏名、給与", "人事課", "法的助言ではありません")
	if got := string(read(t, payroll)); !strings.Contains(got, "Employee") || string(read(t, untouched)) != byHand {
		t.Errorf("the drafts are now\n%s\n%s", got, read(t, untouched))
	}
	o.ask("show", "use/1").exit(t, 3, "is not in this log")
	o.filed("jp-file-register").exit(t, 0, "rows: 0")
	o.filed("jp-file-register", "--drafts").exit(t, 0, "of them drafts: 2", "broken.yaml", "data_use.file_form of payroll.yaml")

	o.cut.Store(true)
	if b.visit(o.home + "filings/jp-file-register?as=xlsx"); b.status != http.StatusServiceUnavailable {
		t.Errorf("a filing without the node's records has the status %d", b.status)
	}
}

func TestFilingAsksForTheGapsOfEveryKind(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	write(t, o.dir, "gate.yaml", []byte("deployment: gate\nname: Gate\ntype: camera_system\nsites: [{label: North}]\n"))
	var models []string
	for i := range 21 {
		models = append(models, fmt.Sprintf("deployment: m%d\nname: Model %[1]d.\ntype: algorithm_or_ai\n", i))
	}
	write(t, o.dir, "models.yaml", []byte(strings.Join(models, "---\n")))

	o.visit("filings/kr-cctv?drafts=1").fill("North: number of devices", "3").press("Save the answers")
	b := o.visit("filings/nl-algorithm-register?drafts=1")
	b.inSection("Model 0.").fill("Status", "in_use")
	b.press("Save and show the next").shows("Model 20.")
	if strings.Contains(b.text(), "Model 19.") {
		t.Error("the second page repeats the first")
	}
	for file, want := range map[string]string{"gate.yaml": "units: 3", "models.yaml": "status: in"} {
		if got := string(read(t, filepath.Join(o.dir, file))); strings.Count(got, want) != 1 {
			t.Errorf("%s does not have %q once:\n%s", file, want, got)
		}
	}
}

func TestAnotherFilingNeedsNoGo(t *testing.T) {
	t.Parallel()
	o, dir := startDesk(t, false), t.TempDir()
	o.publishCameras()
	kind := write(t, dir, "mine.yaml", []byte(`
kind: mine
title: Our cameras
source: By-law 12
read_on: 2026-12-30
outputs: [csv]
rows: deployment
items:
  - {key: system, from: name}
  - {key: days, from: data_uses.retention.duration, as: days}
  - {key: appeal, from: appeal}
`))
	out := filepath.Join(dir, "mine.csv")
	var got struct {
		Disclaimer string
		Gaps       []struct{ Record, Item, Reason string }
	}
	must(t, json.Unmarshal([]byte(o.filed(kind, "--out", out, "--json").out), &got))
	if fmt.Sprint(got.Gaps) != "[{dep/1 appeal missing}]" || !strings.Contains(got.Disclaimer, "By-law 12") {
		t.Errorf("--json prints %+v", got)
	}
	if got, want := string(read(t, out)), "\uFEFFsystem,days,appeal\nStation Square cameras,7,\n"; got != want {
		t.Errorf("the file is %q, want %q", got, want)
	}
	write(t, dir, "mine.csv", []byte("the officer's own"))
	o.filed(kind, "--out", out).exit(t, 2, "is there already", "--force")
	if got := string(read(t, out)); got != "the officer's own" {
		t.Errorf("without --force, the file has become %q", got)
	}
	o.filed(kind, "--out", out, "--force").exit(t, 0, "rows: 1")
	if got := string(read(t, out)); !strings.Contains(got, "Station Square") {
		t.Errorf("with --force, the file is %q", got)
	}
	o.filed(kind, "--out", filepath.Join(dir, "mine.xlsx")).exit(t, 2, "end in .csv")
	o.filed("gdpr-31").exit(t, 2, "lists the kinds")
	run(t, "filing").exit(t, 0, "gdpr-30", "jp-file-register")
}

func TestASystemWithoutATypeIsAskedAboutAndThenFiled(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	untyped := write(t, o.dir, "gate.yaml", []byte(importedWithoutType))
	o.ask("publish", untyped, "--key", o.key, "--yes").exit(t, 0)
	o.filed("nl-algorithm-register").exit(t, 0, "rows: 0", "Gate")
	b := o.visit("filings/nl-algorithm-register").shows("Gate", say("filing.gap.undecided"))
	b.fill("Type", "algorithm_or_ai").press("Save the answers")
	o.filed("nl-algorithm-register").exit(t, 0, "rows: 0")
	b.sign()
	if text := o.visit("filings/nl-algorithm-register").shows("Entries: 1.").text(); strings.Contains(text, say("filing.gap.undecided")) {
		t.Errorf("the gap is still there:\n%s", text)
	}
	o.filed("nl-algorithm-register").exit(t, 0, "rows: 1")
}

const importedWithoutType = "deployment: gate\nname: Gate\nprovenance: imported_by_city\nimported_from: https://city.example/register\n"

func TestFilingAsksOnceWhatIsTheSameForAllRecords(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	var uses []string
	for i := range 25 {
		uses = append(uses, fmt.Sprintf("use: u%d\nname: File %[1]d.\nprovenance: imported_by_city\nimported_from: https://city.example/%[1]d\n"+
			"parties: [{name: %s, role: data_processor}]\n", i, []string{"Near", "Far"}[i%2]))
	}
	uses[3] += "requests_address: Library\n"
	o.ask("publish", write(t, o.dir, "uses.yaml", []byte(strings.Join(uses[:24], "---\n"))), "--key", o.key, "--yes").exit(t, 0)
	write(t, o.dir, "private.yaml", []byte(uses[24]))
	filed := func(kind string, counts map[string]int) {
		t.Helper()
		text := o.visit("filings/" + kind + "?drafts=1&as=html").text()
		for value, want := range counts {
			if got := strings.Count(text, value); got != want {
				t.Errorf("%s has %q %d times, want %d", kind, value, got, want)
			}
		}
	}
	label := func(field string) string { return say("field." + field)[1:] } // without its capital

	b := o.visit("filings/jp-file-register?drafts=1")
	b.inSection(say("filing.shared")).fill(label("requests_address"), "Town hall", label("sensitive_by_local_law"), "no")
	b.inSection("File 1.").fill(label("requests_address"), "Clinic")
	b.press(say("filing.save")).sign()
	filed("jp-file-register", map[string]int{"Town hall": 23, "Clinic": 1, "Library": 1, "含まない": 25})

	b = o.visit("filings/gdpr-30?drafts=1").fill("Far: country", "Atlantis").press(say("filing.save"))
	if n := strings.Count(b.text(), say("desk.wrong.country")); n != 1 {
		t.Errorf("the mistake is shown %d times", n)
	}
	b.fill("Far: country", "Japan").press(say("filing.save")).sign()
	o.visit("filings/gdpr-30").fill(label("transfer_safeguard"), "Adequacy").press(say("filing.save")).sign()
	filed("gdpr-30", map[string]int{"Japan": 12, "Japan, Far, Adequacy": 12})
}
