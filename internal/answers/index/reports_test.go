package index_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// newReportWorld has Kanaalstad's Permitwren, which Minato lists by its name and Quai by its
// description. Farol has retired it.
func newReportWorld(t *testing.T) *world {
	w := newWorld(t)
	w.publish("dep/1", system("Permitwren", "IN_USE", "", "Takes in permits."))
	w.publishIn(minato, "dep/4", system("PERMIT-wren", "IN_USE", "", "Handles applications."))
	w.publishIn("fr-quai", "dep/1", system("Guichet", "PLANNED", "", "Takes in permits."))
	w.publishIn("pt-farol", "dep/1", system("Permitwren", "RETIRED", "", "Takes in permits."))
	w.endDay()
	return w
}

func noticeAbout(kind, subject string, more ...string) string {
	return fmt.Sprintf(`"notice":{"type":"NOTICE_TYPE_%s","about":[%q]%s}`, kind, subject, strings.Join(append([]string{""}, more...), ","))
}

func assessmentWith(state, finding string) string {
	return fmt.Sprintf(`"assessment":{"covers":["dep/1"],"state":"ASSESSMENT_STATE_%s",%s}`, state, finding)
}

func (w *world) withdraw(subject, members string) {
	w.log.State(subject, declaration.Withdraw, w.body(members), "officer-1")
}

func (w *world) importAs(subject, members string) {
	w.log.State(subject, declaration.Publish, w.body(members), "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByCity })
}

// wantTold compares a city's fresh reports. A star marks one that causes a mail.
func (w *world) wantTold(city, want string) {
	w.t.Helper()
	w.update()
	w.read("", func(ctx context.Context, v *index.View) error {
		reports, err := v.ReportsFor(ctx, city)
		var lines []string
		for _, r := range reports {
			line := r.Key + " " + string(r.Kind)
			if r.IsWithdrawn {
				line += " withdrawn"
			}
			if r.IsCause {
				line += "*"
			}
			lines = append(lines, line)
		}
		w.want("the reports for "+city, strings.Join(lines, ", "), want)
		return err
	})
}

func (w *world) wantAbout(nameKey string, want int) {
	w.t.Helper()
	w.update()
	w.read("", func(ctx context.Context, v *index.View) error {
		reports, err := v.ReportsAbout(ctx, nameKey, "")
		w.want("the number of reports about "+nameKey, len(reports), fmt.Sprint(want))
		return err
	})
}

func TestWhatCountsAsAReport(t *testing.T) {
	const highRisk = `"outcome":"ASSESSMENT_OUTCOME_HIGH_RESIDUAL_RISK"`
	permitwren := func(status string) string { return system("Permitwren", status, "", "Takes in permits.") }
	withData := func(w *world) {
		w.publish("use/1", video("Letters", "P1D"))
		w.amend("dep/1", camera("Permitwren", "use/1"))
	}
	for name, c := range map[string]struct {
		say  func(*world)
		want string
	}{
		"a sanction is one":    {func(w *world) { w.publish("not/1", noticeAbout("SANCTION", "dep/1")) }, "not/1 SANCTION*"},
		"a correction is none": {func(w *world) { w.publish("not/1", noticeAbout("CORRECTION", "dep/1")) }, ""},
		"a retirement is none": {func(w *world) { w.amend("dep/1", permitwren("RETIRED")) }, ""},
		"each change to suspended is one": {func(w *world) {
			for _, status := range []string{"SUSPENDED", "SUSPENDED", "IN_USE", "SUSPENDED"} {
				w.amend("dep/1", permitwren(status))
			}
		}, "dep/1@5 STATUS*, dep/1@2 STATUS*"},
		"a system that begins as suspended is none": {func(w *world) { w.publish("dep/2", permitwren("SUSPENDED")) }, ""},
		"a notice and the status after it are one": {func(w *world) {
			w.publish("not/1", noticeAbout("SUSPENSION", "dep/1"))
			w.amend("dep/1", permitwren("SUSPENDED"))
		}, "not/1 SUSPENSION*"},
		"a status and the notice after it are one": {func(w *world) {
			w.amend("dep/1", permitwren("SUSPENDED"))
			w.publish("not/1", noticeAbout("SUSPENSION", "dep/1"))
		}, "dep/1@2 STATUS*"},
		"a second suspension in that week is another": {func(w *world) {
			for _, notice := range []string{"not/1", "not/2"} {
				w.publish(notice, noticeAbout("SUSPENSION", "dep/1"))
				w.amend("dep/1", permitwren("SUSPENDED"))
				w.amend("dep/1", permitwren("IN_USE"))
			}
		}, "not/2 SUSPENSION*, not/1 SUSPENSION*"},
		"only a completed assessment that warns is one": {func(w *world) {
			w.publish("asm/1", assessmentWith("COMPLETED", highRisk))
			w.publish("asm/2", assessmentWith("COMPLETED", `"recommendation":"RECOMMENDATION_DO_NOT_CONTINUE"`))
			w.publish("asm/3", assessmentWith("STARTED", highRisk))
			w.publish("asm/4", assessmentWith("COMPLETED", `"outcome":"ASSESSMENT_OUTCOME_RISKS_MITIGATED"`))
		}, "asm/2 ADVICE_AGAINST*, asm/1 HIGH_RISK*"},
		"an assessment that the system names is one": {func(w *world) {
			w.publish("asm/1", `"assessment":{"state":"ASSESSMENT_STATE_COMPLETED",`+highRisk+"}")
			w.amend("dep/1", `"deployment":{"name":`+text("Permitwren")+`,"assessments":["asm/1"]}`)
		}, "asm/1 HIGH_RISK*"},
		"an assessment is fresh from its completion": {func(w *world) {
			w.publish("asm/1", assessmentWith("STARTED", highRisk))
			w.endDay()
			w.Now = w.Now.AddDate(0, 0, 40)
			w.endDay()
			w.amend("asm/1", assessmentWith("COMPLETED", highRisk))
		}, "asm/1 HIGH_RISK*"},
		"imported ones are none, also once corrected": {func(w *world) {
			w.importAs("not/1", noticeAbout("INCIDENT", "dep/1"))
			w.importAs("asm/1", assessmentWith("COMPLETED", highRisk))
			w.amend("asm/1", assessmentWith("COMPLETED", highRisk))
		}, ""},
		"what is over a year old is not fresh": {func(w *world) {
			w.publish("not/1", noticeAbout("INCIDENT", "dep/1", `"discovered_on":"2025-11-20"`))
			w.publish("not/2", noticeAbout("INCIDENT", "dep/1", `"discovered_on":"2025"`))
			w.publish("asm/1", assessmentWith("COMPLETED", highRisk+`,"completed_on":"2024-01-01"`))
		}, "not/2 INCIDENT*"},
		"data of one system count for it": {func(w *world) {
			withData(w)
			w.publish("not/1", noticeAbout("INCIDENT", "use/1"))
		}, "not/1 INCIDENT*"},
		"data of two systems count for neither": {func(w *world) {
			withData(w)
			w.publish("dep/2", camera("Lanternplan", "use/1"))
			w.publish("not/1", noticeAbout("INCIDENT", "use/1"))
		}, ""},
		"a withdrawn one keeps its line": {func(w *world) {
			w.publish("not/1", noticeAbout("INCIDENT", "dep/1"))
			w.withdraw("not/1", noticeAbout("INCIDENT", "dep/1"))
		}, "not/1 INCIDENT withdrawn"},
		"an erased one disappears": {func(w *world) {
			w.publish("not/90", noticeAbout("INCIDENT", "dep/1"))
			w.erase(len(w.log.Entries) - 1)
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newReportWorld(t)
			c.say(w)
			w.wantTold(minato, c.want)
		})
	}
}

func TestAReportReachesThoseWithTheNameOrTheDescription(t *testing.T) {
	w := newReportWorld(t)
	w.publish("not/1", noticeAbout("INCIDENT", "dep/1"))
	for city, want := range map[string]string{minato: "not/1 INCIDENT*", "fr-quai": "not/1 INCIDENT*", "pt-farol": "", kanaalstad: ""} {
		w.wantTold(city, want)
	}
	w.read("", func(ctx context.Context, v *index.View) error {
		reports, err := v.ReportsBy(ctx, kanaalstad)
		must(t, err)
		told, err := v.CountTold(ctx, reports)
		w.want("CountTold", told, "2")
		return err
	})
}

func TestASuccessorInheritsNoReport(t *testing.T) {
	w := newReportWorld(t)
	w.publish("use/1", video("Letters", "P1D"))
	w.amend("dep/1", camera("Permitwren", "use/1"))
	w.publish("not/1", noticeAbout("INCIDENT", "use/1"))
	w.publish("not/2", noticeAbout("INCIDENT", "dep/1"))
	w.withdraw("dep/1", camera("Permitwren", "use/1"))
	w.publish("dep/2", `"replaces":["dep/1"],`+camera("Newleafer", "use/1"))
	w.amend("not/1", noticeAbout("INCIDENT", "use/1", `"incident_status":"INCIDENT_STATUS_CONCLUDED"`))
	w.wantAbout("newleafer", 0)
	w.wantAbout("permitwren", 2)
}

func TestAReportIsFreshForThirtyDaysHoweverItIsCorrected(t *testing.T) {
	w := newReportWorld(t)
	w.publish("not/90", noticeAbout("INCIDENT", "dep/1"))
	original := len(w.log.Entries) - 1
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 28)
	w.amend("not/90", noticeAbout("INCIDENT", "dep/1", `"incident_status":"INCIDENT_STATUS_CONCLUDED"`))
	w.erase(original)
	w.endDay()
	w.wantTold(minato, "not/90 INCIDENT*")
	w.endDay()
	w.wantTold(minato, "")
	w.wantAbout("permitwren", 1)
}

func TestOnlyThreeReportsOfADayCauseMail(t *testing.T) {
	w := newReportWorld(t)
	w.publish("dep/2", system("Lanternplan", "IN_USE", "", "Plans repairs."))
	w.publish("not/9", noticeAbout("INCIDENT", "dep/2")) // It does not concern the reader.
	for n := 1; n <= 4; n++ {
		w.publish(fmt.Sprint("not/", n), noticeAbout("INCIDENT", "dep/1"))
	}
	w.withdraw("not/1", noticeAbout("INCIDENT", "dep/1"))
	w.endDay()
	w.publish("not/5", noticeAbout("INCIDENT", "dep/1"))
	w.endDay()
	w.wantTold(minato, "not/5 INCIDENT*, not/4 INCIDENT, not/3 INCIDENT*, not/2 INCIDENT*, not/1 INCIDENT withdrawn")
}
