package web

import (
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAYearlyReportHasItsOwnPage(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	report := func(uses string) string {
		return `attachments {title: "Our <i>rules" url: "https://town.example/rules"} notice {type: NOTICE_TYPE_REPORT
			text ` + english("We mended the <b>quay.") + ` report {year: 2025 currency: "EUR"
			systems {system: "dep/1" uses: ` + uses + ` violations: 0 spending: "48000"}
			policies {policy {scheme: SCHEME_GSCA_POLICY code: "open_data"} stage: POLICY_STAGE_PRACTISED document: "Our <i>rules"}
			policies {policy {scheme: SCHEME_GSCA_POLICY code: "dig_once"} stage: POLICY_STAGE_WRITTEN}}}`
	}
	w.say(town+"/not/50", declaration.Publish, `notice {type: NOTICE_TYPE_INCIDENT about: "dep/1" discovered_on: "2025-03-01"}`)
	w.say(town+"/not/51", declaration.Publish, report("12"))
	w.say(town+"/not/52", declaration.Publish, `notice {type: NOTICE_TYPE_REPORT_REQUEST requested_year: 2025 due_on: "2027-03-01"}`)
	w.endDay()
	w.say(town+"/not/51", declaration.Amend, report("1200"))
	w.endDay()

	w.get("/en/records/"+town+"/not/51", http.StatusOK).says("Yearly report 2025", "We mended the <b>quay.", "1,200", "EUR 48,000",
		"the report gives 0. Incidents in the city's own log for that year: 1.", "Our <i>rules", "Written, no document given")
	w.get("/en/records/"+town+"/not/51/revisions", http.StatusOK).says("changes “times used (", ")” in “Yearly report 2025” from 12 to 1,200")
	w.get("/en/records/"+town+"/not/52", http.StatusOK).says("Request for the yearly reports of 2025", "nobody owes an answer")
	w.get("/en/records?q=quay", http.StatusOK).says("Yearly report 2025")
	leads := false
	for n := range w.get("/en/records/"+town+"/dep/1", http.StatusOK).says("Times used: 1,200").document().Descendants() {
		leads = leads || strings.HasSuffix(attribute(n, "href"), "/not/51#system-1")
	}
	if !leads {
		t.Error("the system's page does not lead to its part of the report")
	}
}
