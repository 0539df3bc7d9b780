package web

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestTheYearIsADraftUntilItIsOver(t *testing.T) {
	w := newWorld(t)
	w.eventfulYear()
	w.get("/reports", ok).click("The year’s report: 2026").says("up to 31 December 2026", "We opened our data.").lacks("Draft")
	w.get("/reports/summary", ok).says("Draft: ", "The year is not over", "Of another year.", "same fingerprint")
	w.get("/reports/summary?as_of=2027-01-01", ok).says("Draft: ", "up to 1 January 2027")
	w.get("/reports/summary?as_of=2026-12-31", ok).says("Draft: ", "up to 30 December 2026").lacks("We opened our data.")
	w.get("/reports/summary?year=2025", http.StatusNotFound).says("had no members")
	w.get("/reports?year=2025", ok).lacks("/reports/summary?")
	w.get("/reports/summary?year=2028", http.StatusBadRequest)
}

func TestADraftOfTodayClaimsNoFingerprint(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.askForReports()
	w.say(town+"/not/1", declaration.Publish, yearlyReport(2026, "We began."))
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, -1)
	w.get("/reports/summary", ok).says("Draft: ", "We began.", "1 of 3 received", "have no fingerprint yet").lacks("same fingerprint")
}

func TestARegisterThatBeginsInSpringIsAskedAboutThatYear(t *testing.T) {
	w := newWorld(t)
	w.Now = time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC)
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	w.endDay()
	w.get("/reports", ok).says("No reports on 2027 yet")
}

func TestOneDecisionCountsOnce(t *testing.T) {
	testenv.Variant(t)
	const records = index.MaxLimit + 10 // The largest decision is read in two parts.
	w := newWorld(t)
	use := func(n int) string { return fmt.Sprintf("%s/use/%d", town, n+1) }
	for n := range records {
		w.say(use(n), declaration.Publish, video("P7D"))
	}
	w.endDay()
	police := `reason ` + english("The police asked.")
	for n := range records {
		reason, isOther := map[int]string{1: "", 2: "", 3: `reason ` + english("A court asked.")}[n]
		if !isOther {
			reason = police
		}
		w.say(use(n), declaration.Amend, reason+video("P28D"))
	}
	w.endDay()
	w.say(use(0), declaration.Amend, police+video("P90D"))
	w.say(use(1), declaration.Amend, police+video("P1D"))
	w.say(use(2), declaration.Amend, police+video("P2D"))
	w.endDay()
	made, page := w.year("en", nil)
	page.says("A court asked.", "90 days", fmt.Sprint(records-3-listing.PageRows, " more"))
	var members map[string]struct {
		Strengthened, Weakened int
		Weakenings             []struct{ Sentence string }
	}
	if file, err := json.Marshal(made.Data["members"]); err != nil || json.Unmarshal(file, &members) != nil {
		t.Fatalf("the members are %s (%v)", file, err)
	}
	if got := members[town]; got.Weakened != 5 || len(got.Weakenings) != 5 || got.Strengthened != 1 {
		t.Errorf("the year is %+v, want 5 weakenings (the police's on two days, the court's, two without a reason) and 1 strengthening", got)
	}
}
