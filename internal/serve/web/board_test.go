package web

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"testing"

	ics "github.com/arran4/golang-ical"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const office = "xx-office"

// finding returns a finding that the town's drone is overdue.
func finding(told string) string {
	return `finding {type: FINDING_TYPE_OBLIGATION rule_id: "O-01" about {city: "` + town + `" subject: "dep/2"} verdict: VERDICT_OVERDUE due_on: "2026-11-30" notified_on: "` + told + `"}`
}

// notice returns a notice about an entry of another log.
func (w *world) notice(kind, city string, entry int, text string) string {
	leaf := proof.LeafHash(w.Logs[city].Entries[entry])
	return fmt.Sprintf(`notice {type: NOTICE_TYPE_%s text %s about_ref {leaf: %+q}}`, kind, english(text), leaf[:])
}

// overdueDrone admits a secretariat, which finds that a drone has no assessment. It returns the entry of that finding.
func (w *world) overdueDrone() int {
	w.Admit(alliancetest.NewCity(w.t, office).Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() }))
	w.square()
	w.say(town+"/dep/2", declaration.Publish, `deployment {name `+english("Harbour drone")+` status: STATUS_IN_USE senses_people: SENSES_PEOPLE_YES
		parties {name: "Sky Ltd" role: PARTY_ROLE_VENDOR} exemption {ground: EXEMPTION_GROUND_NOT_YET_ASSESSED review_on: "2026-11-30"}}`)
	entry := w.say(office+"/fin/1", declaration.Publish, finding("2026-11-01"))
	w.endDay()
	return entry
}

func TestSecretariatSeesWhatIsLateAndWhatItOwes(t *testing.T) {
	w := newWorld(t)
	found := w.overdueDrone()
	disputed := w.say(town+"/not/1", declaration.Publish, w.notice("DISPUTE", office, found, "It never flew."))
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 32)
	w.endDay()
	board := w.get("/overdue", ok).says("31 days late", "the city disputes").click("Board for the meeting").says(
		"3 duties are overdue", "On 3 December 2026 there was 1.", "2 new", "1 still open", "0 settled",
		"Follow up with Kanaalstad: Assess the impact", "the city disputes the finding of 26 November 2026",
		"Other duties that are not met or unknown: ", "Not checked in the last year: Kanaalstad", "Answer the dispute of Kanaalstad", "“It never flew.” · 4 days late", "Answer a disputeMet: 0 of 1")
	board.click("Follow up with Kanaalstad").says("Harbour drone", "Was due 30 November 2026", "Logged by Kanaalstad on 26 November 2026",
		"cityproof findings --city "+town+" --rule O-01 --show all --as-of 2026-12-31", "NOT_YET_ASSESSED").lacks("Not checked yet")

	w.get("/records/"+town+"/dep/2", ok).says("The city is late with the duty “Assess the impact” · 31 days late · the city has disputed this").click("What this rests on").says("Was due")
	w.get("/records/"+town+"/dep/2?as_of=2026-11-27", ok).lacks("days late")
	w.get("/records/"+town+"/dep/1", ok).lacks("31 days late")
	w.get("/overdue.csv", ok).says("It never flew.")
	w.get("/rules/O-01?city="+town, ok).says("the city disputes", "“It never flew.”")
	w.say(office+"/not/1", declaration.Publish, w.notice("DECISION", town, disputed, "It is declared as in use."))
	day := w.endDay()
	w.get("/board?since=2026-12-30", ok).says("1 settled", "No dispute waits", "Answer a disputeMet: 0 of 1",
		"the secretariat answered on", "by the secretariat’s own word").lacks("the city disputes")
	w.get("/records/"+office+"/fin/1", ok).says("Kanaalstad disputed this", "“It never flew.”", "“It is declared as in use.”")
	w.get("/records/"+town+"/not/1", ok).says("“It is declared as in use.”")
	w.get("/board?since=2026-11-01", ok).says("Systems declared since 1 November 2026: 2", "Harbour droneKanaalstad · 26 November 2026")
	w.get("/board?since=2026-12-30", ok).lacks("Systems declared")
	w.get("/scores", ok).says("Not checked in the last year: Kanaalstad").lacks("Its node was not checked")
	w.get("/cities/"+town+"/asked", ok).says("2 late", "Harbour drone · overdue", "“It never flew.”")
	w.get("/findings", ok).says("Kanaalstad: Assess the impact · Harbour drone · overdue", "By the secretariat", "“It never flew.”", "“It is declared as in use.”").lacks("Void")
	w.get("/board?since="+day+"&as_of="+day, http.StatusBadRequest)
	w.get("/records/"+office+"/fin/1", ok).says("Kanaalstad: Assess the impact · Harbour drone · overdue")
	w.get("/board", ok).lacks("findings withdrawn")
	w.say(office+"/fin/1", declaration.Withdraw, finding("2026-11-01"))
	w.endDay()
	w.get("/board", ok).says("findings withdrawn: 1")
	w.get("/board?since=yesterday", http.StatusBadRequest)
}

func TestFindingsOutlastAHandover(t *testing.T) {
	testenv.Variant(t)
	for _, successor := range []string{"xx-earlier", "xx-second"} { // before and after office
		w := newWorld(t)
		w.say(town+"/not/1", declaration.Publish, w.notice("DISPUTE", office, w.overdueDrone(), "It never flew."))
		w.Admit(alliancetest.NewCity(t, successor).Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() }))
		w.Do(w.Cities[office], act.Leave, office+" officer-1", office+" officer-2")
		w.endDay()
		w.Now = w.Now.AddDate(0, 0, 32)
		w.endDay()
		w.get("/board", ok).says("the city disputes the finding of 26 November 2026").lacks("Answer a disputeMet: 0 of 1")
	}
}

func TestBoardNamesWhatNeedsANewRoot(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.get("/board", ok).lacks("as a witness", "Renew the founding file")
	w.Do(w.Cities[town], act.Leave, town+" officer-1", town+" officer-2")
	w.endDay()
	w.get("/board", ok).says("Replace Kanaalstad as a witness").lacks("Renew the founding file")
	w.Now = w.Root.Expires.AddDate(0, 0, -50)
	w.endDay()
	w.get("/board", ok).says("Renew the founding file by")
}

func TestFindingsSayWhoseTheyAre(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.overdueDrone()
	w.say(office+"/fin/2", declaration.Publish, finding("2026-11-26"))
	w.say("xx-secretariat/fin/1", declaration.Publish, finding("2026-11-01")) // The registry has this member as a city.
	w.endDay()
	page := w.get("/findings", ok).says("3 findings", "Void: the city was not told in time.", "not of the secretariat · 27 November 2026")
	if n := strings.Count(page.Body.String(), "Void:"); n != 1 {
		t.Errorf("%d findings are void, want 1", n)
	}
}

func TestBoardCitesNoVoidOrWithdrawnFinding(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.overdueDrone()
	w.say(office+"/fin/1", declaration.Withdraw, finding("2026-11-01"))
	w.say(office+"/fin/2", declaration.Publish, finding("2026-11-26"))
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 9)
	w.endDay()
	w.get("/board", ok).says("Assess the impact new", "withdrew its finding on").lacks("finding published on", "Follow up with Kanaalstad")

	w.say(town+"/dep/3", declaration.Publish, `deployment {name `+english("Older drone")+` status: STATUS_IN_USE senses_people: SENSES_PEOPLE_YES
		exemption {ground: EXEMPTION_GROUND_NOT_YET_ASSESSED review_on: "2026-11-29"}}`)
	w.endDay()
	w.get("/board", ok).says("Older drone", "Harbour drone · the secretariat withdrew").lacks("the earliest of 2")
}

func TestScoreLeadsDownToTheProof(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.overdueDrone()
	why := w.get("/scores", ok).says("Each ranked city scores", "No system in use counts yet").
		click("%").says("Why Kanaalstad has", "cityproof scores --city nl-kanaalstad --principle 0 --as-of")
	mark := why.click("Assess the impact").click("Harbour drone").says("has a completed impact assessment", "Logged by Kanaalstad")
	mark.lacks("Not checked yet") // A receipt proves a record, and would seem to prove the mark.
	mark.click("The query behind this rule").says("FROM as_of, needs_pia")
	for _, query := range []string{"principle=6", "principle=-1", "city=" + town + "&rule=O-99"} {
		w.get("/scores?"+query, http.StatusBadRequest)
	}
	w.get("/rules/O-99", http.StatusNotFound)
	w.get("/scores.ics", http.StatusNotFound)
	w.get("/overdue.sql", http.StatusNotFound)
}

func TestBoardTellsWhoJoinedAndLeft(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	founded, _, _ := w.square()
	w.get("/board?since="+founded, ok).lacks("Membership since")
	w.Admit(alliancetest.NewCity(t, "xx-new"))
	joined := w.endDay()
	w.Do(w.Cities[town], act.Leave, town+" officer-1", town+" officer-2")
	w.endDay()
	w.get("/board?since="+founded, ok).says("new was admitted", "Kanaalstad has left").lacks("Kanaalstad was admitted")
	w.get("/board?since="+founded+"&as_of="+joined, ok).says("new was admitted").lacks("Kanaalstad has left")
	w.get("/board?since="+joined, ok).lacks("was admitted")
}

func TestUnreadLogIsNotCalledPunctual(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.endDay(town)
	w.get("/board", ok).says("Nothing is known about what City of kanaalstad owes").lacks("kanaalstad</bdi> and", "kanaalstad</bdi>, ")
	w.get("/scores", ok).says("Its log could not be read")
}

func TestCalendarAndFeedFollowAnySearch(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.overdueDrone()
	for query, want := range map[string]int{"": 3, "city=" + town: 3, "city=jp-minato": 0, "rule=O-01": 1, "q=drone": 1, "party=Sky+Ltd": 1, "watch=face+recognition": 1} {
		calendar, err := ics.ParseCalendar(w.get("/overdue.ics?"+query, ok).Body)
		if err != nil {
			t.Fatal(err)
		}
		feed := w.get("/overdue.atom?due=all&"+query, ok).Body.String()
		if events, entries := len(calendar.Events()), strings.Count(feed, "<entry>"); events != want || entries != want {
			t.Errorf("?%s gives %d events and %d entries, want %d", query, events, entries, want)
		}
	}
	if body := w.get("/overdue.ics?q=drone", ok).Body.String(); !strings.Contains(body, "\r\nDTSTART;VALUE=DATE:20261130\r\nSUMMARY:Kanaalstad: Assess the impact – Harbour drone\r\n") {
		t.Errorf("the calendar lacks the drone's day:\n%s", body)
	}
}

func TestBoardCallsNoPostponedDutySettled(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	crisis := func(end string) string {
		return `data_use {name ` + english("Phone locations") + ` government_access {mode: ACCESS_MODE_CONDITIONAL crisis_ends_on: "` + end + `"}}`
	}
	w.say(town+"/use/1", declaration.Publish, crisis("2026-11-01"))
	day := w.endDay()
	w.say(town+"/use/1", declaration.Amend, crisis("2030-01-01"))
	w.endDay()
	w.get("/board?since="+day, ok).says("1 put off after being overdue", "0 settled", "Check the new date of", "End crisis powersPhone locations", "now due on 1 January 2030")
}

func TestNobodyMovesAReplyUnderOtherWords(t *testing.T) {
	const small = `finding {type: FINDING_TYPE_OBLIGATION rule_id: "O-02" about {city: "` + town + `" subject: "dep/1"} verdict: VERDICT_OVERDUE notified_on: "2026-11-01"}`
	w := newWorld(t)
	drone := w.overdueDrone()
	minor := w.say(office+"/fin/2", declaration.Publish, small)
	dispute := w.say(town+"/not/1", declaration.Publish, w.notice("DISPUTE", office, minor, "Wrong camera."))
	w.say(office+"/not/1", declaration.Publish, w.notice("DECISION", town, dispute, "Our mistake."))
	w.say(town+"/not/1", declaration.Amend, w.notice("DISPUTE", office, drone, "It needs no assessment."))
	w.endDay()
	w.get("/records/"+office+"/fin/1", ok).says("It needs no assessment.").lacks("Our mistake.")
	w.get("/board", ok).says("1 dispute waits")

	minor = w.say(office+"/fin/3", declaration.Publish, small)
	dispute = w.say(town+"/not/2", declaration.Publish, w.notice("DISPUTE", office, minor, "Only by one day."))
	w.say(office+"/not/2", declaration.Publish, w.notice("DECISION", town, dispute, "It stands."))
	grave := w.say(office+"/fin/3", declaration.Amend, finding("2026-11-01"))
	w.endDay()
	w.get("/findings", ok).lacks("Only by one day.")
	w.get("/records/"+office+"/fin/3", ok).lacks("Only by one day.")
	w.get("/records/"+office+"/fin/3", ok).click("Kanaalstad disputed version 1").says("Only by one day.", "It stands.")
	w.say(town+"/not/3", declaration.Publish, w.notice("DISPUTE", office, grave, "That is another charge."))
	w.endDay()
	w.get("/board", ok).says("2 disputes wait")
}

func TestNoMemberCrowdsOutAnothersDispute(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.overdueDrone()
	scorecard := w.say(office+"/fin/2", declaration.Publish, `finding {type: FINDING_TYPE_SCORECARD as_of: "2026-11-25"}`)
	for i := range 25 {
		w.say(fmt.Sprint("jp-minato/not/", i+1), declaration.Publish, w.notice("DISPUTE", office, scorecard, "Fine."))
	}
	w.endDay()
	w.say(town+"/not/1", declaration.Publish, w.notice("DISPUTE", office, scorecard, "The count is false."))
	w.endDay()
	w.get("/records/"+office+"/fin/2", ok).says("The count is false.")
}

func TestSecretariatCannotShakeOffADispute(t *testing.T) {
	w := newWorld(t)
	found := w.overdueDrone()
	dispute := w.say(town+"/not/1", declaration.Publish, w.notice("DISPUTE", office, found, "It never flew."))
	w.say(office+"/not/1", declaration.Publish, w.notice("DECISION", town, dispute, "It stands."))
	w.say(office+"/not/1", declaration.Withdraw, w.notice("DECISION", town, dispute, "It stands."))
	for i := range 6 {
		decoy := w.say(office+"/fin/1", declaration.Amend, `finding {type: FINDING_TYPE_SCORECARD}`)
		w.say(fmt.Sprint(office, "/not/", i+2), declaration.Publish, w.notice("DISPUTE", office, decoy, "Decoy."))
	}
	w.say(office+"/fin/1", declaration.Amend, finding("2026-11-01"))
	log := w.Logs[office]
	log.Erase(sha256.Sum256(log.FileOf(found)), proof.LeafHash(log.Entries[found]))
	w.endDay()
	w.get("/board", ok).says("1 dispute waits", "It never flew.")
	w.get("/records/"+office+"/fin/1", ok).click("Kanaalstad disputed version 1").says("It never flew.")
}

func TestHiddenDisputeMakesNobodyLate(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	found := w.overdueDrone()
	first := w.say(town+"/not/1", declaration.Publish, w.notice("DISPUTE", office, found, "It never flew."))
	w.say(town+"/not/2", declaration.Publish, w.notice("DISPUTE", office, found, "Sleeper."))
	w.say(office+"/not/1", declaration.Publish, w.notice("DECISION", town, first, "It stands."))
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, 90)
	log := w.Logs[town]
	log.Erase(sha256.Sum256(log.FileOf(first)), proof.LeafHash(log.Entries[first]))
	w.endDay()
	w.get("/board", ok).says("1 dispute waits", "Sleeper.").lacks("Answer the dispute of")
}

func TestDisputeIsQuotedInAllItsLanguages(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	dispute := w.notice("DISPUTE", office, w.overdueDrone(), "A typo.")
	w.say(town+"/not/1", declaration.Publish, strings.Replace(dispute, "texts", `texts {lang: "nl" value: "Vervalst."} texts`, 1))
	w.endDay()
	w.get("/en/board", ok).says("A typo.", "Vervalst.")
	w.get("/nl/records/"+office+"/fin/1", ok).says("A typo.", "Vervalst.")
}

func TestQuietBoardCountsOnlyCitiesAndSaysThatNothingIsToDecide(t *testing.T) {
	testenv.Variant(t)
	w := regions(t)
	w.endDay()
	_, rest, found := strings.Cut(textOf(w.get("/board", ok).says("finds nothing to decide").document()), "Nothing overdue:")
	names, _, _ := strings.Cut(strings.ToLower(rest), ".")
	if !found || !strings.Contains(names, "kanaalstad") || strings.Contains(names, "office") {
		t.Errorf("nothing is overdue at %q, want only cities", names)
	}
}
