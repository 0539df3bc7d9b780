package web

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// promise publishes more commitments than a page of a list holds.
func (w *world) promise() {
	pledge := func(text, due string) string {
		return `commitment {kind: COMMITMENT_KIND_PLEDGE state: COMMITMENT_STATE_PLANNED due_on: "` + due + `" text ` + english(text) + `}`
	}
	w.say(town+"/com/1", declaration.Publish, pledge("Every camera will have a sign that says who films and why.", "2020-03-01"))
	w.say(town+"/com/1", declaration.Amend, pledge("Some cameras will have a sign.", "2020-03-01"))
	w.say(town+"/com/2", declaration.Publish, pledge("=<evil>", "2020-04-01"))
	w.say(town+"/com/2", declaration.Withdraw, pledge("=<evil>", "2020-04-01"))
	for n := range listing.PageRows {
		w.say(fmt.Sprint(town, "/com/", n+3), declaration.Publish, pledge("We will hold a hearing.", "2099-01-01"))
	}
}

func (r reply) isWholeList() {
	r.w.t.Helper()
	r.says("Overdue · Weakened", "Withdrawn", "had already passed", "=<evil>").lacks("<evil")
	if page := r.Body.String(); !strings.Contains(page, `data-city="`+town) || strings.Count(page, `data-record="`+town) != listing.PageRows+2 {
		r.w.t.Errorf("%s is not the city's whole list:\n%s", r.path, page)
	}
}

func TestCommitments(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.promise()
	w.square()
	w.get("/en/cities/"+town, ok).click("What it was asked").says("has promised").click("All its promises").isWholeList()
	w.get("/en/about", ok).click("Promises").click("own promises").click("Overdue · Weakened").says("Keep a pledge")
	w.get("/en/commitments?page=2", ok).says("Not used: Face recognition").lacks("data-city")
	w.get("/en/commitments?state=WEAKENED&city="+town, ok).says("Some cameras").lacks("hearing", "data-city")
	w.get("/en/commitments?city=kr-busan", ok).says("No commitment was found")
	w.get("/en/commitments.csv?since=2020-04-01&until=2020-04-01", ok).says("'=", "2020-04-01,withdrawn").lacks("cameras", "hearing")
	w.get("/en/commitments.json?state=overdue", ok).says(`"total":1`, `"weakened":true`, `"rule":"O-10"`)
	w.get("/en/commitments.json?state=overdue,withdrawn", ok).says(`"total":2`)
	w.get("/en/commitments.xlsx?state=overdue", ok).unzipped().says("Some cameras")
	w.get("/en/commitments.ics", ok).says("20200301").lacks("20200401")
	for _, query := range []string{"state=tardy", "since=soon", "since=2030-01-01&until=2020-01-01"} {
		w.get("/en/commitments?"+query, http.StatusBadRequest)
	}
	w.get("/en/commitments?city=nl-nowhere", http.StatusNotFound)
}

func TestCommitmentsOfALoneCity(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.promise()
	w.leaveAlliance()
	w.get("/en/commitments", ok).isWholeList()
}

func TestCommitmentsOfALogThatCopies(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.readInMay(20, 1, declaration.Publish, "Tolhuis", "Nee")
	w.say(town+"/com/1", declaration.Publish, `commitment {kind: COMMITMENT_KIND_PLEDGE due_on: "2099"}`)
	w.leaveAlliance()
	w.get("/en/about", ok).click("Promises").says("1 January 2099 by the rules").lacks(`datetime="2099-01-01"`, `/en/services"`)
}
