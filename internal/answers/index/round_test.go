package index_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func yearlyReport(year int, more string) string {
	return fmt.Sprintf(`"notice":{"type":"NOTICE_TYPE_REPORT","text":%s,"report":{"year":%d%s}}`, text("We mended the quay."), year, more)
}

func reportRequest(year int, due string) string {
	return fmt.Sprintf(`"notice":{"type":"NOTICE_TYPE_REPORT_REQUEST","requested_year":%d,"due_on":%q}`, year, due)
}

func (w *world) wantRound(day string, year int, want string) {
	w.t.Helper()
	w.read(day, func(ctx context.Context, v *index.View) error {
		round, err := v.Round(ctx, year)
		got := "due " + round.DueOn
		for _, m := range round.Members {
			got += fmt.Sprint(" ", m.City.ID[:2], ":", m.State, m.FirstOn, map[bool]string{true: "(late)"}[m.Late])
		}
		w.want(fmt.Sprintf("Round(%s, %d)", day, year), got, want)
		return err
	})
}

func TestARoundSaysWhoHasAnswered(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	secretariat := alliancetest.NewCity(t, "xx-office").Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() })
	w.Admit(secretariat)
	office := alliancetest.NewLog(t, secretariat)
	w.logs[secretariat.ID] = office
	say := func(l *alliancetest.Log, op declaration.Operation, subject, members string) {
		l.State(subject, op, w.body(members), "officer-1")
	}
	say(w.logs["fr-quai"], declaration.Publish, "not/1", reportRequest(2026, day1))
	w.publish("not/1", yearlyReport(2025, ""))
	w.update()
	w.wantRound("", 2026, "due  fr:not_asked jp:not_asked nl:not_asked pt:not_asked")

	say(office, declaration.Publish, "not/1", reportRequest(2026, "2026-01-01")) // Nobody is late before being asked.
	say(office, declaration.Publish, "not/2", reportRequest(2025, day3))         // All have joined after that year.
	say(w.logs[minato], declaration.Publish, "not/1", yearlyReport(2026, ""))
	w.anchor(office)
	w.anchor(w.logs[minato])
	w.endDay()
	w.wantRound(day1, 2026, "due "+day1+" fr:awaited jp:answered"+day1+" nl:awaited pt:unknown")
	w.wantRound("", 2025, "due "+day3+" fr:not_asked jp:not_asked nl:answered"+day1+" pt:not_asked")

	w.amend("not/1", yearlyReport(2026, "")) // It does not get the date of the other year's report.
	say(w.logs[minato], declaration.Withdraw, "not/1", yearlyReport(2026, ""))
	w.endDay()
	w.wantRound("", 2026, "due "+day1+" fr:overdue jp:withdrawn nl:answered"+day2+"(late) pt:unknown")
	w.wantSQL("", "SELECT subject, revision, year, first_on FROM report", "[[not/1 2 2026 "+day2+"]]")
	w.wantSQL("", "SELECT city, year, due_on FROM report_request ORDER BY year", "[[xx-office 2025 "+day3+"] [xx-office 2026 "+day1+"]]")
	w.read("", func(ctx context.Context, v *index.View) error {
		years, err := v.RoundYears(ctx)
		w.want("RoundYears", years, "[2026 2025]")
		return err
	})

	w.publish("not/2", yearlyReport(2026, ""))
	erased := len(w.log.Entries) - 1
	say(w.log, declaration.Withdraw, "not/1", yearlyReport(2025, ""))
	w.erase(erased)
	w.update()
	w.wantRound("", 2026, "due "+day1+" fr:overdue jp:withdrawn nl:erased pt:unknown")
	w.wantRebuilt()
}

func TestAnErasedVersionKeepsTheDateOfAReport(t *testing.T) {
	w := newWorld(t)
	w.publish("not/1", yearlyReport(2026, ""))
	w.endDay()
	w.amend("not/1", yearlyReport(2026, `,"currency":"EUR"`))
	w.erase(0)
	w.endDay()
	w.wantSQL("", "SELECT revision, first_on FROM report", "[[2 "+day1+"]]")
}

func TestTheListsOfAReportAreViews(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	policy := func(code, stage, document string) string {
		return fmt.Sprintf(`{"policy":{"scheme":"SCHEME_GSCA_POLICY","code":%q},"stage":"POLICY_STAGE_%s"%s}`, code, stage, document)
	}
	w.publish("not/1", `"attachments":[{"title":"a.pdf"},{"title":"b.pdf (1/2)","part":{"number":1,"parts":2}}],`+yearlyReport(2026,
		`,"currency":"EUR","systems":[{"system":"dep/1","complaints":0,"spending":"12.50"}],"policies":[`+strings.Join([]string{
			policy("open_data", "PRACTISED", `,"document":"a.pdf"`),
			policy("dig_once", "WRITTEN", `,"document":"b.pdf"`),
			policy("data_structure", "WRITTEN", `,"document":"c.pdf"`),
			policy("ict_accessibility", "ABSENT", ""),
		}, ",")+"]"))
	w.update()
	w.wantSQL("", "SELECT policy, stage, has_document FROM report_policy",
		"[[open_data PRACTISED 1] [dig_once WRITTEN 1] [data_structure WRITTEN 0] [ict_accessibility ABSENT 0]]")
	w.wantSQL("", "SELECT system, uses, complaints, spending, currency FROM report_system", "[[dep/1 <nil> 0 12.5 EUR]]")
	w.erase(0)
	w.update()
	w.wantSQL("", "SELECT (SELECT count(*) FROM report_policy), (SELECT count(*) FROM link WHERE field = 'report_systems')", "[[0 0]]")
}

func TestAReportIsHeldAgainstItsOwnLog(t *testing.T) {
	w := newWorld(t)
	for i, system := range []string{
		`"status":"STATUS_IN_USE","starts_on":"2020"`,
		`"status":"STATUS_RETIRED","starts_on":"2020","ends_on":"2026-03"`,
		`"status":"STATUS_RETIRED","starts_on":"2020","ends_on":"2025"`,
		`"status":"STATUS_PLANNED","starts_on":"2026-12-30"`,
		`"status":"STATUS_PILOT","starts_on":"2026-02"`,
	} {
		w.publish(fmt.Sprint("dep/", i+1), camera("Plaza", "use/1", system))
	}
	const incident = `"notice":{"type":"NOTICE_TYPE_INCIDENT","about":["dep/1"],"discovered_on":"2026-01-02"%s}`
	w.publish("not/1", fmt.Sprintf(incident, ""))
	w.publish("not/2", fmt.Sprintf(incident, `,"occurred_on":"2025-12-30"`))
	w.publish("asm/1", `"assessment":{"state":"ASSESSMENT_STATE_COMPLETED","completed_on":"2026-05"}`)
	w.publish("asm/2", `"assessment":{"state":"ASSESSMENT_STATE_COMPLETED","completed_on":"2025-05"}`)
	w.publish("com/1", `"attachments":[{"title":"Report"}],"commitment":{"kind":"COMMITMENT_KIND_PLEDGE","state":"COMMITMENT_STATE_DONE"}`)
	w.publish("com/2", `"commitment":{"kind":"COMMITMENT_KIND_ADOPT_POLICY","state":"COMMITMENT_STATE_DONE"}`)
	w.publish("com/3", `"commitment":{"kind":"COMMITMENT_KIND_ADOPT_POLICY","state":"COMMITMENT_STATE_PARTLY"}`)
	w.list(day1, 1, 2)
	for i, numbers := range []string{`,"complaints":1,"violations":0`, `,"complaints":2,"violations":5`, ""} {
		w.publish(fmt.Sprint("not/", i+3), yearlyReport(2026, `,"systems":[{"system":"dep/1"`+numbers+"}]"))
	}
	w.list(day1, 3) // It came after the reports.
	w.endDay()
	w.read("", func(ctx context.Context, v *index.View) error {
		for year, want := range map[int]string{
			2025: "dep/1 true 0 1, dep/2 true 0 0, dep/3 true 0 0, [asm/2@1] [] []",
			2026: "dep/1 true 3 1, dep/2 true 0 0, dep/5 true 0 0, [asm/1@1] [com/1@1] [com/2@1]",
		} {
			f, err := v.YearFacts(ctx, kanaalstad, year)
			must(t, err)
			got := ""
			for _, s := range f.Systems {
				got += fmt.Sprint(s.Subject, s.InUse, s.Complaints, s.Incidents, ", ")
			}
			w.want(fmt.Sprint("YearFacts of ", year), got+fmt.Sprint(keys(f.Assessments, nil), keys(f.PledgesKept, nil), keys(f.Policies, nil)), want)
		}
		for subject, want := range map[string]string{"not/3": "[{dep/1 Plaza complaints 1 2} {dep/1 Plaza violations 0 1}]", "not/4": "[]", "not/5": "[]"} {
			r, err := v.Record(ctx, kanaalstad+"/"+subject)
			must(t, err)
			found, err := v.Contradictions(ctx, r)
			must(t, err)
			w.want("Contradictions of "+subject, found, want)
			if len(found) > 0 {
				w.want("Sentence", found[0].Sentence(words.English()), "Complaints about “Plaza”: the report gives 1, but the city's own log lists 2 for that year.")
			}
		}
		return nil
	})
}

func TestANewMemberHasLongerUnderALaterBook(t *testing.T) {
	ctx, w := t.Context(), &world{t: t, log: &alliancetest.Log{}}
	s, err := index.OpenScratch(ctx, "2027-02-01")
	must(t, err)
	defer s.Close()
	must(t, s.Admit(ctx, "xx-office", "SECRETARIAT", "2026-01-01"))
	must(t, s.Admit(ctx, kanaalstad, "CITY", "2026-01-01"))
	must(t, s.Admit(ctx, minato, "CITY", "2026-12-01"))
	request := index.Invented{City: "xx-office", Day: "2026-12-02", Subject: declaration.Subject{Kind: declaration.Notice, Number: 1},
		Body: w.body(reportRequest(2026, "2027-01-15"))}
	book := index.Invented{City: "xx-office", Book: &index.RuleBook{Version: 2, LoggedOn: "2026-01-01", FromOn: "2026-01-01"}}
	for want, entries := range map[string][]index.Invented{"[2027-01-15 2027-01-15]": {request}, "[2027-03-01 2027-01-15]": {request, book}} {
		must(t, s.Try(ctx, entries, false, func() error {
			return s.Read(ctx, func(v *index.View) error {
				round, err := v.Round(ctx, 2026)
				var due []string
				for _, m := range round.Members {
					due = append(due, m.DueOn)
				}
				w.want("the due dates", due, want)
				return err
			})
		}))
	}
}
