package web

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// askedToDigOnce brings book 3, and asks for a policy by 1 March 2027.
func askedToDigOnce(t *testing.T) *world {
	t.Helper()
	w := regions(t)
	rules, err := rulebook.Third().Terms("2027-01-15")
	if err != nil {
		t.Fatal(err)
	}
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
	w.say(office+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_TEMPLATE template {commitment {`+digOnce+`}}}`)
	w.say(office+"/not/2", declaration.Publish, `notice {type: NOTICE_TYPE_DECISION about: "not/1" due_on: "2027-03-01" text `+english("Please dig once.")+`}`)
	w.endDay()
	return w
}

// adopted claims a day long before the request, and shows a document.
func adopted(title string) string {
	return fmt.Sprintf(`commitment {%s state: COMMITMENT_STATE_DONE due_on: "2026-06-01"} attachments {title: %q url: "https://town.example/%x"}`, digOnce, title, title)
}

func TestAnAnswerHasTheDayOfItsEntry(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := askedToDigOnce(t)
	w.until("2027-02-09")
	w.say(town+"/com/1", declaration.Publish, adopted("Minutes <b>"))
	w.say("kr-busan/com/1", declaration.Publish, `commitment {`+digOnce+` due_on: "2099"}`)
	erasable := w.say("jp-minato/com/1", declaration.Publish, adopted("A name"))
	w.endDay()
	w.until("2027-04-04")
	w.get("/promises", ok).says("4 cities were asked to do", "Adopt the policy “Dig once”", "Was due 1 March 2027", "Met by 2 of 4 cities",
		"Kanaalstad 10 February 2027 Minutes <b>", "Overdue: 2 of 4 · Busan (Promised)", "Nobody has judged the documents.").lacks("After the due date", "%")

	w.Admit(alliancetest.NewCity(t, "be-nieuw"))
	w.say("be-nieuw/com/1", declaration.Publish, adopted("Besluit"))
	w.say("kr-busan/com/1", declaration.Amend, adopted("Ordinance"))
	w.say(town+"/com/1", declaration.Amend, adopted("Minutes, second edition"))
	w.say(town+"/com/2", declaration.Publish, adopted("The same again"))
	w.say("jp-minato/com/1", declaration.Amend, adopted("No name"))
	w.Logs["jp-minato"].Erase(sha256.Sum256(w.Logs["jp-minato"].FileOf(erasable)), proof.LeafHash(w.Logs["jp-minato"].Entries[erasable]))
	w.endDay()
	const after = "After the due date, 1 March 2027."
	for _, path := range []string{"/promises", "/promises?ask=policy-dig_once", "/policies?policy=dig_once", "/commitments"} {
		text := textOf(w.get(path, ok).says("10 February 2027", "5 April 2027", "The document was replaced on 5 April 2027.").document())
		if n := strings.Count(text, after); n != 1 { // Only Busan's: a new member has longer, and an erased answer may have been in time.
			t.Errorf("%s calls %d answers late, want 1:\n%s", path, n, text)
		}
	}
	w.get("/cities/kr-busan/asked", ok).says(after, "Ordinance", "What Busan has promised")
	w.get("/promises.csv?ask=policy-dig_once", ok).says("met,2027-03-01,2027-04-05,true,kr-busan/com/1,Ordinance,https://town.example/", "met,2027-03-01,2027-02-10,false,"+town+"/com/1")
	w.get("/promises?ask=policy-dig_once&q=busan", ok).says("Met by 4 of 5 cities", after).lacks("Besluit")
	w.get("/promises?ask=policy-open_data", http.StatusNotFound)
	w.get("/promises?q=busan", http.StatusBadRequest)
	w.get("/cities/xx-atlantis/asked", http.StatusNotFound)
}

func TestAPartOfADutyDoesNotMeetIt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := askedToDigOnce(t)
	w.say(town+"/com/1", declaration.Publish, adopted("Minutes"))
	w.until("2027-01-20")
	w.get("/promises?ask=O-26", ok).says("Met by 0 of 4 cities", "Still has time: 4")
	w.get("/promises?ask=O-18", ok).says("Met by 1 of 4 cities", "Busan 24 November 2026")
	w.Admit(alliancetest.NewCity(t, "fr-unread"))
	w.endDay("fr-unread")
	w.get("/promises?ask=O-18", ok).says("Met by 1 of 5 cities", "Not known here: 1")
	w.get("/cities/fr-unread/asked", ok).says("Nothing is known about what").lacks("0 late")
}

// drone is a system whose assessment was due on a day.
func drone(dueOn string) string {
	return `deployment {name ` + english("Drone") + ` status: STATUS_IN_USE senses_people: SENSES_PEOPLE_YES
		exemption {ground: EXEMPTION_GROUND_NOT_YET_ASSESSED review_on: "` + dueOn + `"}}`
}

func TestADutyCountsOnceForACityOnEveryPage(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for seed := range uint64(testenv.Pick(2, 10)) {
		random := rand.New(rand.NewPCG(seed, 0))
		w := newWorld(t)
		late, dates := map[string]int{}, 0
		for _, city := range []string{town, "kr-busan", "jp-minato"} {
			for i := range random.IntN(4) + oneIf(city == town)*2 {
				w.say(fmt.Sprint(city, "/dep/", i+1), declaration.Publish, drone(fmt.Sprint("2026-11-1", random.IntN(10))))
				late[city], dates = 1, dates+1
			}
		}
		w.endDay()
		w.endDay()
		headline := fmt.Sprint(len(late), " dut")
		w.get("/overdue", ok).says(headline, "the earliest of")
		w.get("/board?since=2026-11-01", ok).says(headline, fmt.Sprint(len(late), " new"))
		w.get("/reports/summary", ok).says(headline)
		w.get("/promises", ok).says(fmt.Sprint("Overdue: ", len(late)))
		w.get("/cities/"+town+"/asked", ok).says("1 late, 0 to come")
		w.get("/compare?city="+town, ok).says("each counted once 1").lacks("%<")
		if got := len(w.get("/overdue.csv", ok).csvColumn("ask")); got != dates {
			t.Errorf("seed %d: the file has %d rows, want all %d dates", seed, got, dates)
		}
	}
}

func TestALoneCityIsAskedOnlyWhatFallsDue(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.say(town+"/dep/1", declaration.Publish, drone("2026-11-10"))
	w.say(town+"/dep/2", declaration.Publish, drone("2026-11-12"))
	w.endDay()
	w.leaveAlliance()
	for _, path := range []string{"/promises", "/cities/" + town + "/asked"} {
		w.get(path, ok).says("outside any alliance", "days lateAssess the impact", "the earliest of 2", "Add the dates to a calendar").
			lacks("Name who answers for security", "of 1 city", "/scores", "/board")
	}
}

func TestNoCityIsNamedByTheAlphabet(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	const many = listing.PageRows + 1
	for i := range many {
		id := fmt.Sprintf("nl-alike%02d", i)
		w.Admit(alliancetest.NewCity(t, id))
		w.say(id+"/dep/1", declaration.Publish, drone("2026-11-20"))
	}
	w.say(town+"/dep/1", declaration.Publish, drone("2026-11-10"))
	w.endDay()
	w.endDay()
	w.get("/board?since=2026-11-01", ok).above("Membership since").says("Remind City of kanaalstad: Assess", "Remind 21 cities: Assess").lacks("alike")
	w.get("/promises", ok).says("Not met: 25 of 25").lacks("alike")
	w.get("/reports/summary", ok).says("21 cities: Assess the impact", "22 duties are overdue").lacks("alike")
	w.get("/promises?ask=O-01", ok).says("Overdue: 22", "alike00").click("Next page").says("alike20")
	if got := w.get("/reports/summary.csv?table=overdue", ok).csvColumn("city"); len(got) != many+1 {
		t.Errorf("the report's table has %v, want all that it counts", got)
	}
	if got := w.get("/reports/summary", ok).click("members.csv").csvColumn("log_root"); len(got) != many+4 || got[0] == "" {
		t.Errorf("the report's table has the heads %v, want one for each member", got)
	}
	w.get("/reports/summary.csv?table=nothing", http.StatusBadRequest).says("members")
	w.get("/reports/summary?table=members", http.StatusBadRequest)
}

func TestOnlyASignedScorecardGivesARank(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := regions(t)
	day := w.endDay()
	report, err := w.site.judge.Report(t.Context(), day, 0)
	if err != nil {
		t.Fatal(err)
	}
	table := report.Format()
	sum := sha256.Sum256(table)
	w.site.opts.Attachments = func(string, [sha256.Size]byte) ([]byte, error) { return table, nil }
	card := fmt.Sprintf(`finding {type: FINDING_TYPE_SCORECARD as_of: %q scorecard_sha256: %+q}`, day, sum[:])
	unranked := func() {
		t.Helper()
		w.get("/scores", ok).says("(provisional)", "until the secretariat signs").lacks("Rank 1", "Signed rank")
		w.get("/cities/kr-busan/asked", ok).lacks("Signed rank", "%")
	}
	w.say(town+"/fin/1", declaration.Publish, card)
	w.endDay()
	unranked()

	w.say(office+"/fin/1", declaration.Publish, card)
	w.say("jp-minato/mem/1", declaration.Amend, `member {id: "jp-minato" membership: MEMBERSHIP_FULL responsible_roles {scope: ROLE_SCOPE_CYBERSECURITY}}`)
	w.endDay()
	w.get("/cities/jp-minato/asked", ok).says("Rank 2 of 3", "Rank 2 is shared by 2", "signed the scorecard of 25 November 2026").
		click("Rank 2 of 3").says("Rank 1 of 3").lacks("(provisional)", "is a recount")
	w.get("/scores", ok).says("(provisional)", "Rank 1 of 3")
	w.get("/records/"+office+"/fin/1", ok).says("Signed score", "Rank 1 of 3")
	w.get("/records/"+town+"/fin/1", ok).says("Signed score").lacks("Rank 1")
	w.get("/cities/kr-busan/badge.svg", ok).says("Provisional count")

	w.doubted = "kr-busan"
	w.endDay()
	w.get("/cities/kr-busan/asked", ok).lacks("Signed rank")
	w.say(office+"/fin/1", declaration.Withdraw, card)
	w.endDay()
	unranked()
	w.get("/records/"+office+"/fin/1", ok).lacks("Rank 2")
}

func TestNoPageHasAScoreByTopic(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := regions(t)
	w.endDay()
	var file struct{ Rows []map[string]any }
	if err := json.Unmarshal(w.get("/scores.json", ok).Body.Bytes(), &file); err != nil || file.Rows[0]["privacy"] == nil || file.Rows[0]["rank"] == nil {
		t.Fatalf("the file lacks the topics or the ranks: %v, %v", file.Rows, err)
	}
	overall := map[string]bool{"0": true, "50": true, "100": true} // These label the trend's axis.
	for _, row := range file.Rows {
		whole, _, _ := strings.Cut(fmt.Sprint(row["all"]), ".")
		overall[whole] = true
	}
	percent := regexp.MustCompile(`(\d+)(\.\d+)?%`)
	for _, path := range []string{"/scores", "/scores?principle=1&city=" + town, "/compare", "/rules/O-01", "/board", "/reports/summary", "/cities/" + town + "/asked"} {
		for _, found := range percent.FindAllStringSubmatch(textOf(w.get(path, ok).above(`id="trend"`).document()), -1) {
			if !overall[found[1]] || !strings.HasPrefix(path, "/scores") {
				t.Errorf("%s shows %s", path, found[0])
			}
		}
	}
}

func TestMembersAreComparedByTheirAssessments(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := regions(t)
	w.say(town+"/asm/1", declaration.Publish, `assessment {kind: ASSESSMENT_KIND_DPIA state: ASSESSMENT_STATE_COMPLETED covers: "dep/1"}`)
	w.endDay()
	const both = "?city=" + town + "&city=kr-busan"
	w.get("/compare"+both, ok).above("<summary>Answers that are the same").says("In use, with an impact assessment 1of 1 in use; not said: 0 0of 1")
	w.get("/compare.csv"+both, ok).says(`"In use, with an impact assessment",1,0`, "Score: checks that are met,", "Overdue duties,")
}

func TestTheYearSaysWhatWasDeclared(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := regions(t)
	w.say(town+"/asm/1", declaration.Publish, `assessment {kind: ASSESSMENT_KIND_DPIA state: ASSESSMENT_STATE_COMPLETED covers: "dep/1"}`)
	w.say(town+"/dep/2", declaration.Publish, `deployment {name `+english("Desk")+` status: STATUS_IN_USE summary `+english("It has face recognition.")+`}`)
	w.say("kr-busan/dep/2", declaration.Publish, `deployment {name `+english("DESK")+` status: STATUS_RETIRED}`)
	w.endDay()
	w.get("/reports/summary", ok).says("3 cities tell the public about 4 systems", "Together 4 in 3 cities 1 of 4", "former ones, the list has 5 systems",
		"5 of the 5 systems have the same name", "Gate cameras 3 cities", "at least one system in use: 1 of 3", "1 yes 2 no 1 not known here",
		"Face recognition 1 of 3 cities", "only found in its words: 1", "a single system: 1 of 3")
	w.get("/reports/summary.csv?table=shared", ok).says("Gate cameras,3,1,2,0,3")

	w.Do(w.Cities[town], act.Leave, town+" officer-1", town+" officer-2")
	w.endDay()
	w.get("/reports/summary", ok).says("2 cities tell the public about 2 systems", "2 of the 3 systems", "in use: 0 of 2", "0 yes 2 no 0 not known here").lacks("Face recognition")
}

func TestARequestNamesTheLaterDatesOfNewMembers(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := askedToDigOnce(t)
	w.say(office+"/not/3", declaration.Publish, `notice {type: NOTICE_TYPE_REPORT_REQUEST requested_year: 2026 due_on: "2027-01-31"}`)
	w.endDay()
	w.until("2027-02-09")
	w.get("/policies", ok).says("1 March 2027").lacks("For new members")
	for _, path := range []string{"/reports", "/board", "/promises?ask=report-2026"} {
		w.get(path, ok).says("31 January 2027", "For new members the date is")
	}
	w.Admit(alliancetest.NewCity(t, "be-nieuw"))
	w.endDay()
	w.until("2027-04-04")
	for _, path := range []string{"/promises", "/promises?ask=policy-dig_once", "/policies", "/policies?policy=dig_once"} {
		w.get(path, ok).says("1 March 2027 · For new members the date is 11 May 2027.")
	}
	w.get("/policies", ok).says("Late members: 4", "“Adopted, with a document” is the sum of “Practised” and “Written”.")
	w.get("/cities/be-nieuw/asked", ok).says("Due 11 May 2027").lacks("Was due 1 March 2027")
	w.Admit(alliancetest.NewCity(t, "be-later"))
	w.endDay()
	w.get("/promises", ok).says("For new members the dates run from 11 May 2027 to 4 July 2027.")
}
