package web

import (
	"crypto/rand"
	"crypto/sha256"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestCityShowsWhatExpires(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	day := w.Now.UTC().Format("2006-01-02")
	const crisis = `data_use {government_access {mode: ACCESS_MODE_CONDITIONAL circumstances: CIRCUMSTANCES_CRISIS_ONLY `
	w.say(town+"/com/1", declaration.Publish, `commitment {kind: COMMITMENT_KIND_STANDARD_CONFORMANCE conformity {certifier: "Keur BV" expires_on: "`+day+`"}}`)
	w.say(town+"/use/1", declaration.Publish, crisis+`crisis_ends_on: "`+day+`"}}`)
	w.say(town+"/use/2", declaration.Publish, crisis+`}}`)
	w.say(town+"/svc/1", declaration.Publish, `service {name `+english("Parking permit")+`}`)
	w.endDay()
	w.say(town+"/use/2", declaration.Withdraw, crisis+`}}`)
	w.endDay()
	w.get("/cities/"+town+"?as_of="+day, ok).says("Keur BV", "Expires on", "Ends on", "No end date").lacks("Expired on", "still declared")
	w.get("/cities/"+town, ok).says("Expired on", "still declared").lacks("No end date")
	w.get("/cities/"+town, ok).click("Show all 1").says("Parking permit")
	w.get("/cities/jp-minato", ok).lacks("Keur BV", "still declared")
}

func TestCityShowsWitnessesAndKeys(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.endDay("jp-minato")
	key := declaration.KeyIDOf(w.Roster.Member(town).Officers()[0]).String()
	w.get("/cities/"+town, ok).says("of 4 witnesses", key).lacks("more than a day")
	w.get("/cities/jp-minato", ok).says("no sign of life that witnesses").lacks("of 4 witnesses", key)
	w.Now = w.Now.AddDate(0, 0, 1)
	w.get("/cities/"+town, ok).says("more than a day")
}

func TestT36EveryListAdmitsErasures(t *testing.T) {
	w := newWorld(t)
	before, day, entry := w.square()
	log := w.Logs[town]
	log.Erase(sha256.Sum256(log.FileOf(entry)), proof.LeafHash(log.Entries[entry]))
	w.say(town+"/use/1", declaration.Amend, video("P1D"))
	w.endDay()
	for _, path := range []string{"/", "/records", "/changes", "/map", "/services", "/cities", "/cities/" + town, "/compare", "/who-uses-what", "/organisations"} {
		w.get(path+"?as_of="+day, ok).says("Erased texts: 1.").click("Which, and why").says("no. 1 · Version 2", "Erased on").click("Who ordered it")
	}
	w.get("/records?as_of="+before, ok).lacks("Erased texts")
	w.get("/cities/jp-minato", ok).lacks("Erased texts")
	w.get("/erased.csv", ok).says(town + "/use/1,2," + day)
	w.get("/records/"+town+"/use/1", ok).says("The text of version 2 was erased")
}

func TestT37PageChecksRevealedValues(t *testing.T) {
	w := newWorld(t)
	const path = "deployment.units"
	for number, units := range map[uint32]uint32{1: 12, 2: 3} {
		subject := declaration.Subject{Kind: declaration.Deployment, Number: number}
		body, secrets, err := withholding.Hide(&declarationv1.Body{
			Record:   &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{Units: proto.Uint32(12)}},
			Withheld: []*declarationv1.Withheld{{FieldPath: new(path), Reason: declarationv1.WithheldReason_WITHHELD_REASON_SECURITY.Enum()}},
		}, subject, 1, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		w.state(town+"/"+subject.String(), declaration.Publish, body)
		if err := withholding.Reveal(body, path, func(name string) ([]byte, error) { return secrets[name], nil }); err != nil {
			t.Fatal(err)
		}
		body.GetDeployment().Units = &units
		w.state(town+"/"+subject.String(), declaration.Amend, body)
	}
	w.endDay()
	w.get(cameras+"?revision=1", ok).says("is withheld since version 1 (security)")
	w.get(cameras, ok).says("12 devices", "matches the fingerprint in version 1")
	w.get("/records/"+town+"/dep/2", ok).says("matches no fingerprint").lacks("matches the fingerprint")
}

// People quote the pages of an earlier day, so these must warn too.
func TestEarlierDaysWarnOfALaterFork(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	day, _, _ := w.square()
	record := "/records/" + town + "/dep/1"
	w.get(record+"?as_of="+day, ok).lacks("histories")
	w.doubted = town
	w.endDay()
	w.get(record, ok).says("The log of Kanaalstad signed two different histories.").lacks("After this date", "were held by")
	w.get(record+"?as_of="+day, ok).says("After this date, it came out that the log of Kanaalstad signed two different histories.")
	for _, feed := range []string{"/records.atom?city=" + town, "/changes.atom", record + "/revisions.atom"} {
		w.get(feed, ok).says("The log of Kanaalstad signed two different histories.")
	}
	w.get("/records.atom?city=jp-minato", ok).lacks("histories")
	// Only this node has the proof so far, so the registry gives no day.
	w.get("/cities/"+town, ok).says("does not show which records differ", "Save the evidence", "not yet recorded a date")
	w.get("/scores?as_of="+day, ok).says("Its log was later found to have signed two histories")
	w.get("/cities/jp-minato?as_of="+day, ok).lacks("histories")
}

func TestAPromiseWarnsOfWhatItsSystemWeakenedSince(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.say(town+"/com/8", declaration.Publish, `commitment {kind: COMMITMENT_KIND_PLEDGE scope: "dep/1" text `+english("Never longer than 31 days.")+`}`)
	w.endDay()
	w.get("/records/"+town+"/com/8", ok).lacks("was weakened afterwards")
	w.say(town+"/com/9", declaration.Publish, `commitment {kind: COMMITMENT_KIND_PLEDGE scope: "dep/1" text `+english("Broken on the same day.")+`}`)
	w.say(town+"/use/1", declaration.Amend, video("P90D"))
	w.endDay()
	w.get("/records/"+town+"/com/8", ok).says("was weakened afterwards", "90 days instead of 28")
	w.get("/records/"+town+"/com/9", ok).says("was weakened afterwards")
	w.say(town+"/com/9", declaration.Amend, `commitment {kind: COMMITMENT_KIND_PLEDGE scope: "dep/1" state: COMMITMENT_STATE_DONE text `+english("Broken on the same day.")+`}`)
	w.endDay()
	w.get("/records/"+town+"/com/9", ok).says("was weakened afterwards")
}

func TestPagesSayWhoseCopyTheyAreAndWhatAnOldProofLacks(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	day, _, _ := w.square()
	w.get("/about", ok).says("This site, https://site.example/town, is run by Kanaalstad.")
	w.get("/records/"+town+"/dep/1", ok).lacks("how long it stood")
	past := w.get("/records/"+town+"/dep/1?as_of="+day, ok).says("how long it stood")
	if today := `/dep/1/revisions">Back to today`; !strings.Contains(past.Body.String(), today) {
		t.Errorf("the page has no link %s", today)
	}
}

func TestChangesCountDecisions(t *testing.T) {
	w := newWorld(t)
	w.square()
	w.get("/changes", ok).lacks("Decisions behind")
	w.say(town+"/use/1", declaration.Amend, strings.Replace(video("P90D"), "ACCESS_MODE_CONDITIONAL", "ACCESS_MODE_ROUTINE", 1))
	w.endDay()
	w.get("/changes?effect=WEAKENS", ok).says("3 promises weakened", "Decisions behind the weakened promises: 2.")
}

func TestNoPersonalDataIsAnAnswer(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	const system = `deployment {type: DEPLOYMENT_TYPE_ALGORITHM_OR_AI exemption {ground: EXEMPTION_GROUND_NO_PERSONAL_DATA} senses_people: SENSES_PEOPLE_`
	w.say(town+"/dep/1", declaration.Publish, system+"NO}")
	w.say(town+"/dep/2", declaration.Publish, system+"YES}")
	w.endDay()
	w.get("/records?identifiable=NO", ok).says("no. 1").lacks("dep/2")
	w.get("/records/"+town+"/dep/1", ok).says("The city says that it uses no personal data")
}

// A city that reports a data breach seldom uses those words.
func TestIncidentIsFoundWithoutItsOwnWords(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	const text = "A list lay open on a test server."
	w.say(town+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_INCIDENT incident_kinds: INCIDENT_KIND_CONFIDENTIALITY text `+english(text)+`}`)
	w.say(town+"/not/2", declaration.Publish, `notice {type: NOTICE_TYPE_CONSULTATION text `+english("Tell us what you think.")+`}`)
	w.endDay()
	for _, query := range []string{"q=data+breach", "q=incidents", "q=incident", "q=exposed", "q=datalek", "notice=INCIDENT"} {
		w.get("/records?"+query, ok).says(text).lacks("Tell us")
	}
	w.get("/cities/"+town, ok).says("Incidents that the city has reported", text).lacks("Tell us")
	w.get("/records.atom?notice=INCIDENT&city="+town, ok).says("City · City of kanaalstad – Kind of notice · Incident")
}

func TestCityFeedPutsAWeakeningIntoItsTitle(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.get("/records.atom?city="+town, ok).says("Weakens: Kanaalstad keeps video 28 days instead of 7")
	w.get("/records.atom?city="+town, ok, "Sec-Fetch-Dest", "document").says("does not report missed deadlines").click("Follow what is overdue")
}

// A list has room for one period, which readers take for that of the identifiable data.
func TestListSaysWhichDataAPeriodIsFor(t *testing.T) {
	w := newWorld(t)
	keeps := func(level, period string) string {
		return `retention {identifiability: IDENTIFIABILITY_` + level + ` mode: RETENTION_MODE_` + period + `} `
	}
	w.say(town+"/use/1", declaration.Publish, "data_use {"+keeps("IDENTIFIABLE", `FIXED duration: "P2Y"`)+keeps("DE_IDENTIFIED", `FIXED duration: "P5Y"`)+"}")
	w.say(town+"/use/2", declaration.Publish, "data_use {"+keeps("IDENTIFIABLE", "NOT_RETAINED")+keeps("NONE", `FIXED duration: "P3Y"`)+"}")
	w.endDay()
	w.get("/records", ok).says("5 years · de-identified", "Identifiable: 2 years", "Not kept · identifiable", "Not personal: 3 years")
}

func TestCityFeedTellsEveryWeakeningOfARevision(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.say(town+"/use/1", declaration.Amend, `reason `+english("The police asked.")+strings.Replace(video("P60D"), "CONDITIONAL", "ROUTINE", 1))
	w.endDay()
	w.get("/records.atom?city="+town, ok).says("60 days instead of 28", "at any time")
	w.say(town+"/use/1", declaration.Amend, strings.Replace(video("P59D"), "CONDITIONAL", "ROUTINE", 1))
	w.endDay()
	w.get("/records.atom?city="+town, ok).says("59 days instead of 60", "Weakens: Kanaalstad keeps video 60 days instead of 28")
}

func TestOrganisationsHaveTheirRoles(t *testing.T) {
	w := newWorld(t)
	w.square()
	w.get("/organisations", ok).says("eyes.json vendor")
	w.get("/organisations.csv", ok).says("Public space office,1,1,ACCOUNTABLE")
}

func TestARecordWarnsOfItsIncident(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.say(town+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_CONSULTATION about: "dep/1"}`)
	w.endDay()
	w.get(cameras, ok).lacks("reported an incident")
	w.say(town+"/not/2", declaration.Publish, `notice {type: NOTICE_TYPE_INCIDENT about: "dep/1" text `+english("A list lay open.")+`}`)
	w.endDay()
	w.get(cameras, ok).says("the city reported an incident about this. A list lay open.")
	w.say(town+"/not/2", declaration.Amend, `notice {type: NOTICE_TYPE_CORRECTION}`)
	w.endDay()
	w.get(cameras, ok).says("the city reported an incident about this. A list lay open.")
	w.say(town+"/not/3", declaration.Publish, `notice {type: NOTICE_TYPE_INCIDENT about: "use/1" text `+english("The video leaked.")+`}`)
	w.endDay()
	w.get(cameras, ok).says("the city reported an incident about this. The video leaked.")
	w.say(town+"/use/2", declaration.Publish, video("P28D"))
	w.say(town+"/dep/1", declaration.Amend, `deployment {data_uses: "use/2"}`)
	again := `deployment {name ` + english("New cameras") + ` data_uses: "use/2"}`
	w.say(town+"/dep/2", declaration.Publish, `replaces: "dep/1" `+again)
	w.say(town+"/dep/2", declaration.Withdraw, again)
	w.say(town+"/dep/3", declaration.Publish, again)
	w.endDay()
	w.get("/records/"+town+"/dep/3", ok).says("The video leaked.")
	w.get(cameras, ok).says("the city reported an incident about this. The video leaked.")
}
