package desk_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

const reportedSystem = `deployment: counter-%[1]d
name: Counter %[2]s
summary: It counts bicycles.
type: sensor_network
sectors: [mobility_delivery]
status: in_use
starts_on: 2020-01-01
space: public_space
senses_people: no
tech: [induction_loop]
impact_class: not_assessed
purpose: [mobility]
purpose_text: It counts bicycles.
parties: [{name: Traffic office, role: accountable, country: NL, contact: traffic@city.example}]
---
`

const reportedYear = `notice: incident
text: A counter was open to the internet.
about: counter-1
incident_kinds: [confidentiality]
discovered_on: %[1]d-01-01
people_affected: none
incident_status: concluded
---
pledge: adopt_policy
target: open_data
state: done
consequence: none
attachments: [{file: open-data.txt, title: Open data decision}]
---
pledge: pledge
text: We publish every counter.
due_on: %[1]d-12-31
state: done
consequence: none
attachments: [{file: open-data.txt, title: The list}]
`

var counters = strings.Fields("Alder Birch Cedar Elm Fir Hazel Larch Maple Oak Pine")

// startReporting returns a desk whose city has some systems, an incident, a policy and a kept promise.
func startReporting(t *testing.T, systems int, setup ...towntest.Setup) (o *workplace, year string) {
	t.Helper()
	o = startDesk(t, false, setup...)
	var text []byte
	for i, name := range counters[:systems] {
		text = fmt.Appendf(text, reportedSystem, i+1, name)
	}
	write(t, o.dir, "open-data.txt", []byte("The council decides."))
	now := time.Now().UTC().Year()
	o.ask("publish", write(t, o.dir, "city.yaml", fmt.Appendf(text, reportedYear, now)), "--key", o.key, "--yes").exit(t, 0)
	return o, strconv.Itoa(now)
}

// under gives a value to a field of one system or policy.
func (b *tab) under(legend, label, value string) *tab {
	b.t.Helper()
	enter(b.field(b.find(b.doc, "legend", legend).Parent, label), value)
	return b
}

// entered counts the fields of the page that the test has changed, by comparing it with a new copy.
func (b *tab) entered() int {
	b.t.Helper()
	state := func(page *tab) (out []string) {
		for _, f := range elements(page.doc, "input textarea option") {
			out = append(out, attr(f, "value")+attr(f, "checked")+attr(f, "selected"))
		}
		return out
	}
	n, shown := len(b.files), state(newTab(b.t).visit(b.url.String()))
	for i, value := range state(b) {
		if value != shown[i] {
			n++
		}
	}
	return n
}

func TestTheReportOfTenSystemsNeedsAtMost30Values(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, year := startReporting(t, 10)
	b := o.visit("report/"+year).shows("Counter Pine", "Counter Alder: 1", "We publish every counter.", "Open data decision", say("annual.from.adopted"))
	b.press(say("annual.start"))
	o.draftSays("report-"+year, false, "complaints", "violations", "absent", ": 0")
	values := 0
	for page := range slices.Chunk(counters, 5) {
		for _, name := range page {
			b.under(name, say("annual.q.results"), "It showed where "+name+" Street needs a lane.")
		}
		values += b.entered()
		b.press("Continue")
	}
	b.under("Privacy impact", "Stage", "practised").under("Cyber", "Stage", "written").under("Dig once", "Stage", "absent").
		under("ccessib", "Stage", "absent").under("Open data", "Stage", "practised").attach(say("desk.upload"), "method.txt", "Our method.")
	values += b.entered()
	b.press("Continue").fill(say("annual.q.activities"), "We built two lanes.", say("annual.q.achievements"), "Fewer accidents.")
	values += b.entered()
	b.press("Check what").shows("We built two lanes.", "Pine Street", "method.txt", "Open data decision").sign()
	if t.Logf("%d values were typed or chosen", values); values < len(counters) || values > 30 {
		t.Errorf("the report took %d values, want one for each system and at most 30", values)
	}
	o.ask("show", "not/2").exit(t, 0, "Fewer accidents.", "Pine Street")
	o.visit("report/"+year).shows(say("desk.overview"), "We built two lanes.")
	o.visit("records").shows("Yearly report " + year)
}

func TestAReportIsHeldAgainstTheLogAndChangedWithTwoSignatures(t *testing.T) {
	t.Parallel()
	o, year := startReporting(t, 1, towntest.TwoSignatures(t))
	if b := o.visit(fmt.Sprint("report/", time.Now().Year()+1)).shows("has not begun"); b.status != http.StatusUnprocessableEntity {
		t.Errorf("a future year has the status %d", b.status)
	}
	o.visit("report/26").shows(say("desk.error.missing"))
	b := o.visit("report/" + year).press(say("annual.start"))
	b.fill("Violations", "0", "Spending", "12.500").press("Continue").shows(say("annual.wrong.amount"))
	b.fill("Spending", "12500").press("Continue").under("Open data", "Stage", "")
	setAttr(b.field(b.doc, "Open data decision"), "checked", "")
	b.press("Continue").fill(say("annual.q.activities"), "We counted.").press("Check what").shows(say("desk.wrong.missing"))
	o.draftSays("report-"+year, false, "open_data", "Open data decision")
	o.visit("report/" + year).shows(say("annual.q.currency")) // It goes on with the draft.
	b.fill(say("annual.q.currency"), "eur").press("Check what").shows("the report gives 0").press("the report gives 0").
		fill("Violations", "1").press("Continue").shows(say("desk.check")).lacks("the report gives").sign()

	b = o.visit("report/"+year).press("Counter Alder").fill("Times used", "40").press("Continue")
	b.fill("What is your reason?", "We have counted.").press("Check what").press("Sign and publish").shows(say("desk.held"))
}

func TestAColleagueAnswersForOneSystemOfAReport(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, year := startReporting(t, 2)
	c := o.visit("report/" + year).press(say("annual.start")).press(say("colleague.ask")).askColleague(t)
	rows, err := c.GetRows("Questions")
	must(t, err)
	at := slices.IndexFunc(rows, func(row []string) bool {
		return len(row) > 0 && strings.Contains(row[0], "Birch") && strings.Contains(row[0], "Times used")
	})
	if at < 0 {
		t.Fatalf("the workbook does not ask how often Birch was used: %q", rows)
	}
	must(t, c.SetCellStr("Questions", fmt.Sprint("C", at+1), "77"))
	o.bringFiles("back.xlsx", c.saved()).shows("Birch", "77").press(say("colleague.take"))
	draft := strings.Join(strings.Fields(string(read(t, filepath.Join(o.dir, "report-"+year+".yaml")))), " ")
	if !strings.Contains(draft, "dep/2 uses: 77") {
		t.Errorf("the answer is not with the second system: %s", draft)
	}
}

func TestTheSurveillanceReportIsFiledForOneYear(t *testing.T) {
	t.Parallel()
	const kind, report = "us-surveillance-report", "notice: report\ntext: We counted.\nreport: {year: %d, systems: [%s]}\n"
	o, _ := startReporting(t, 2)
	o.visit("filings/" + kind).shows(say("annual.filing.first"))
	both := fmt.Sprintf(report+"---\n"+report, 2024, "{system: dep/1, results: Older.}", 2025, "{system: dep/1, complaints: 0}, {system: dep/2, results: Newer.}")
	o.ask("publish", write(t, o.dir, "reports.yaml", []byte(both)), "--key", o.key, "--yes").exit(t, 0)
	o.ask("withdraw", write(t, o.dir, "gone.yaml", []byte("withdraw: dep/2\nreason: Gone.\n")), "--key", o.key, "--yes").exit(t, 0)

	b := o.visit("filings/"+kind).fill("Counter Alder · Spending", "900", "urrency", "USD", "Counter Birch · How it was used", "Daily.")
	b.press(say("filing.save")).lacks("reinstate").sign()
	o.visit("filings/"+kind+"?as=html").shows("Counter Birch", "Newer.", "Daily.", "900 USD", "Summary of complaintsNone", "violations[not said]").lacks("Older.")
	o.visit("filings/" + kind + "?year=2024").press(say("filing.get.html")).shows("Older.").lacks("Birch")
	o.visit("filings/" + kind + "?year=2023").shows(say("annual.filing.none", "year", "2023"))
	out := filepath.Join(t.TempDir(), "report.html")
	o.ask("filing", kind, "--out", out).exit(t, 0, "year: 2025, rows: 2")
	if !strings.Contains(string(read(t, out)), "Counter Birch") {
		t.Error("the command's filing does not name the withdrawn system")
	}
	o.ask("filing", kind, "--year", "2024").exit(t, 0, "year: 2024, rows: 1")
	o.ask("filing", kind, "--year", "2023").exit(t, 2, "only for 2025, 2024")
	o.ask("filing", "gdpr-30", "--year", "2025").exit(t, 2, "leave --year out")
}
