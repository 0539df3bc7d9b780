package web

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/yearly"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func yearlyReport(year int, activities string) string {
	return fmt.Sprintf(`notice {type: NOTICE_TYPE_REPORT text %s report {year: %d achievements %s
		policies {policy {scheme: SCHEME_GSCA_POLICY code: "open_data"} stage: POLICY_STAGE_PRACTISED}
		policies {policy {scheme: SCHEME_GSCA_POLICY code: "dig_once"} stage: POLICY_STAGE_ABSENT}}}`,
		english(activities), year, english("Fewer <b>cameras</b>."))
}

// askForReports admits a secretariat and more cities, and asks on 25 November 2026 for reports by 31 January.
func (w *world) askForReports(more ...string) {
	w.Admit(alliancetest.NewCity(w.t, office).Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() }))
	for _, id := range more {
		w.Admit(alliancetest.NewCity(w.t, id))
	}
	for id, region := range map[string]string{town: "Europe", "jp-minato": "asia", "kr-busan": "asia"} {
		w.say(id+"/mem/1", declaration.Publish, fmt.Sprintf(`member {id: %q region: %q}`, id, region))
	}
	w.say("xx-secretariat/mem/1", declaration.Publish, `member {id: "xx-secretariat" kind: MEMBER_KIND_OBSERVER}`)
	w.say(office+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_REPORT_REQUEST requested_year: 2026 due_on: "2027-01-31" text `+english("Tell us.")+`}`)
}

// states returns the state of each row of a list of reports.
func (w *world) states(path string) string {
	w.t.Helper()
	var list struct {
		Rows []struct{ City, State string }
	}
	if err := json.Unmarshal(w.get(path, ok).Body.Bytes(), &list); err != nil {
		w.t.Fatal(err)
	}
	return fmt.Sprint(list.Rows)
}

func TestReportsCallOnlyTheSilentSilent(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.askForReports("fr-gone", "fr-erased", "fr-unread", "fr-withdrawn")
	w.say(town+"/not/1", declaration.Publish, yearlyReport(2025, "We began."))
	w.say(town+"/not/2", declaration.Publish, yearlyReport(2026, "We mended the quay."))
	w.say("fr-withdrawn/not/1", declaration.Publish, yearlyReport(2026, "Wrong."))
	w.say("fr-erased/not/1", declaration.Publish, yearlyReport(2026, "A name."))
	asked := w.endDay("fr-unread")
	w.get("/reports?region=Asia", ok).says("0 of 2 received", "Not yet; there is still time", "“Tell us.”").lacks("has passed", "/cities/"+town)
	w.get("/reports?year=2025", ok).says("Reports on 2025: 1", "nobody is listed as silent").lacks("minato")

	w.say("fr-withdrawn/not/1", declaration.Withdraw, yearlyReport(2026, "Wrong."))
	erased := w.Logs["fr-erased"]
	erased.Erase(sha256.Sum256(erased.FileOf(0)), proof.LeafHash(erased.Entries[0]))
	w.Do(w.Cities["fr-gone"], act.Leave, "fr-gone officer-1", "fr-gone officer-2")
	w.Now = w.Now.AddDate(0, 3, 0)
	w.Admit(alliancetest.NewCity(t, "fr-new"))
	w.say("jp-minato/not/1", declaration.Publish, yearlyReport(2026, "We opened our data."))
	w.say(town+"/not/3", declaration.Publish, yearlyReport(2027, "Early."))
	w.endDay("fr-unread")
	want := "[{kr-busan overdue} {fr-erased erased} {nl-kanaalstad answered} {jp-minato answered} {fr-new not_asked} {fr-unread unknown} {fr-withdrawn withdrawn}]"
	if got := w.states("/reports.json"); got != want {
		t.Errorf("the states are %s, want %s", got, want)
	}
	w.get("/board", ok).says("Reports on 2026: 2 of 4 received · Was due 31 January 2027").click("Reports on 2026").
		says("No report, and the date has passed", "The count leaves out").click("Reported").says("We mended the quay.")
	w.get("/reports.csv?as_of="+asked, ok).says("2026,"+town+",City of kanaalstad,answered,"+asked, "minato,awaited,,")
	for _, query := range []string{"year=2028", "year=0", "year=26", "year=x", "year=2025&year=2026", "size=huge"} {
		w.get("/reports?"+query, http.StatusBadRequest)
	}
}

// eventfulYear has two answers and a silence, of which one comes after the end of 2026.
func (w *world) eventfulYear() {
	w.askForReports()
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	w.say(town+"/dep/1", declaration.Publish, `deployment {name `+english("Square cameras")+` status: STATUS_IN_USE data_uses: "use/1"}`)
	w.say(town+"/asm/1", declaration.Publish, `assessment {kind: ASSESSMENT_KIND_DPIA state: ASSESSMENT_STATE_COMPLETED completed_on: "2026-05-01" covers: "dep/1"}`)
	w.say("jp-minato/use/1", declaration.Publish, video("P30D"))
	w.say("jp-minato/com/1", declaration.Publish, `attachments {title: "Report"} commitment {kind: COMMITMENT_KIND_PLEDGE state: COMMITMENT_STATE_DONE text `+english("Signs at all cameras")+`}`)
	w.say("kr-busan/com/1", declaration.Publish, `commitment {kind: COMMITMENT_KIND_PLEDGE due_on: "2026-12-01" text `+english("A public list")+`}`)
	w.say(town+"/not/1", declaration.Publish, yearlyReport(2026, "We mended the quay."))
	w.endDay()
	w.say(town+"/use/1", declaration.Amend, `reason `+english("Reports come late.")+video("P28D"))
	w.say("jp-minato/use/1", declaration.Amend, video("P3D"))
	w.say("kr-busan/asm/1", declaration.Publish, `assessment {kind: ASSESSMENT_KIND_DPIA based_on {origin: "`+w.Cities[town].Origin+`" subject: "asm/1"}}`)
	w.endDay()
	w.Now = w.Now.AddDate(0, 3, 0)
	w.say("jp-minato/not/1", declaration.Publish, yearlyReport(2026, "We opened our data."))
	w.say("jp-minato/use/1", declaration.Amend, `reason `+english("Of another year.")+video("P90D"))
	w.endDay()
}

// year returns the report on 2026 without its stylesheet.
func (w *world) year(lang string, unsure func(string) bool) (*yearly.Report, reply) {
	w.t.Helper()
	report, err := w.site.judge.Report(w.t.Context(), "2026-12-31", 0)
	if err != nil {
		w.t.Fatal(err)
	}
	made, err := yearly.Make(w.t.Context(), w.site.register(), lang, report, unsure)
	if err != nil {
		w.t.Fatal(err)
	}
	r := reply{httptest.NewRecorder(), w, "the year's report"}
	r.Body.WriteString(string(made.Body))
	return made, r
}

func TestYearBeginsWithWhatMembersDid(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.eventfulYear()
	made, page := w.year("en", nil)
	text := textOf(page.document())
	rest := text
	for _, want := range []string{
		"What members did", "Asia: 1.0 (members: 2)", "“We mended the quay.”", "“Fewer <b>cameras</b>.”", "(no document attached)", "Square cameras · ", "“We opened our data.”", "Signs at all cameras", "3 days instead of 30",
		"busan says that", "2 of 3 received", "Asia: 1 of 2", "28 days instead of 7", "“Reports come late.”", "A public list", "Count it yourself",
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("the report lacks %q in its place:\n%s", want, text)
		}
	}
	page.lacks("Of another year", "dig", "href=", "⟦")
	if id := regexp.MustCompile(`\b([a-z]{3}/\d+|[OS]-\d\d)\b`).FindString(text); id != "" {
		t.Errorf("the report names %s by its id", id)
	}
	data, err := json.Marshal(made.Data)
	for _, want := range []string{`"reason":"Reports come late."`, `"based_on":"` + town + `/asm/1"`, `{"city":"kr-busan","state":"overdue"}`, `"pledges_kept":["jp-minato/com/1"]`} {
		if err != nil || !strings.Contains(string(data), want) {
			t.Errorf("the data lack %s: %s, %v", want, data, err)
		}
	}

	_, page = w.year("en", func(city string) bool { return city == "kr-busan" })
	page.says("2 of 2 received", "Nothing is known about what City of busan owes").lacks("A public list", "has passed")
}

func TestARegionHasItsOwnBoard(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.eventfulYear()
	w.get("/board?since=2026-11-01&region=Asia", ok).says("1 of 2 received", "A public list", "90 days").lacks("Square cameras", "28 days")
	w.get("/board?since=2026-11-01&region=Europe", ok).says("1 of 1 received", "Square cameras", "28 days").lacks("A public list", "90 days")
	w.get("/board?since=2026-11-01&size=LARGE", ok).lacks("Square cameras", "28 days", "A public list")
}

func TestYearKeepsItsHeadingWithTheFigures(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.eventfulYear()
	_, page := w.year("en", nil)
	page.says("What members did")
	if !regexp.MustCompile(`<div class="together"><h2>What members did</h2>\s*<dl class="figures">`).MatchString(page.Body.String()) {
		t.Error("a printer may break the page between the heading and its figures")
	}
}
