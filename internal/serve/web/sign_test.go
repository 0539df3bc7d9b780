package web

import (
	"crypto/sha256"
	"encoding/xml"
	"net/http"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const signMarkup = `<article class="sign"`

func TestSignGivesTheRecordsAnswersInTwoLanguages(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	day, _, _ := w.square()
	w.say(town+"/mem/1", declaration.Amend, `member {id: "`+town+`" languages: "nl"}`)
	w.endDay()
	sign := w.get("/en"+cameras, ok).click("Sign for the street").says("Camera system Square cameras · Face recognition", "Purpose Not said",
		"Hoe lang wordt het bewaard? 28 dagen", "How long is data kept? 28 days", "authorities on request The police", "Responsible Public space office",
		"site.example/town/r/dep/1", "dep/1 v1 · use/1 v2", "Sign of "+words.English().Day(w.Now))
	if code, err := newQR("https://site.example/town/r/dep/1"); err != nil || !strings.Contains(sign.Body.String(), code.Path) {
		t.Errorf("the sign lacks the QR code of its short address (%v)", err)
	}
	w.get("/ja"+cameras+"/sign", ok).says("28日", "28 days").lacks("28 dagen", "⟦", "example.com")
	w.get(cameras+"/sign?as_of="+day, ok).says("only what holds today").lacks(signMarkup)
}

func TestSignNamesThePoliceAndTheOtherCity(t *testing.T) {
	w := newWorld(t)
	const other = "jp-minato"
	w.say(other+"/use/1", declaration.Publish, `data_use {government_access {mode: ACCESS_MODE_CONDITIONAL levels: GOVERNMENT_LEVEL_LAW_ENFORCEMENT
		authorisation: AUTHORISATION_COURT_ORDER}}`)
	w.say(other+"/use/2", declaration.Publish, `data_use {government_access {mode: ACCESS_MODE_CONDITIONAL levels: GOVERNMENT_LEVEL_NATIONAL
		levels: GOVERNMENT_LEVEL_LAW_ENFORCEMENT authorisation: AUTHORISATION_NONE}}`)
	w.say(other+"/use/3", declaration.Publish, `data_use {government_access {mode: ACCESS_MODE_ROUTINE levels: GOVERNMENT_LEVEL_LAW_ENFORCEMENT
		authorisation: AUTHORISATION_CONTRACT}}`)
	w.say(other+"/dep/2", declaration.Publish, `deployment {data_uses: "use/2" data_uses: "use/3"}`)
	w.say(other+"/dep/1", declaration.Publish, `deployment {data_uses: "use/1" data_uses: "use/2" purpose_text `+english("To find stolen boats")+`}`)
	w.endDay()
	w.get("/records/"+other+"/dep/2/sign", ok).says("The police, under a contract")
	w.get("/records/"+other+"/dep/1/sign", ok).
		says("The police and 1 more, without having to ask", "Purpose To find stolen boats", "site.example/town/r/jp-minato/dep/1").lacks("court order")
}

func TestPagesSayWhenAnAnswerBeginsToHold(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.get(cameras+"/sign", ok).lacks("holds only from")
	w.Logs[town].State("use/1", declaration.Amend, &declarationv1.Body{Record: &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{}}}, "officer-1",
		func(s *declaration.Statement) { s.EffectiveOn = declaration.Date{Year: 2027, Month: 2, Day: 1} })
	w.endDay()
	for _, path := range []string{cameras + "/sign", cameras, "/records", "/records.atom"} {
		w.get(path, ok).says("part of this holds only from 1 February 2027.")
	}
	w.get("/changes", ok).says("(from 1 February 2027)")
	w.get("/changes.atom", ok).says("(from 1 February 2027)")
	w.get("/records.csv", ok).says("2027-02-01")
	w.get(cameras, ok).click("What holds until then").says("version 2, which still holds", "28 days")
	if got := w.dossierOf(town+"/dep/1", w.endDay()); !strings.Contains(got, "use/1@3") || !strings.Contains(got, "use/1@2") {
		t.Errorf("the dossier holds %s, want the later text and the one in force", got)
	}

	w.say(town+"/use/1", declaration.Amend, video("P28D")) // The city drops the plan.
	w.endDay()
	w.get(cameras, ok).lacks("holds only from")
	w.get("/changes", ok).says("(dated 1 February 2027; a later version holds from ")
}

// A city whose node ignores rule V-07 announces the end of a use, and then says that it meant 2099.
func TestAPlanToStopDoesNotCountAsStopping(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	stopped := &declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{}}}
	for _, from := range []declaration.Date{declaration.DateOf(w.Now.AddDate(0, 0, 2)), {Year: 2099}} {
		w.Logs[town].State("dep/1", declaration.Amend, stopped, "officer-1", func(s *declaration.Statement) { s.EffectiveOn, s.DeclaredAt = from, w.Now })
	}
	w.endDay()
	w.endDay()
	w.get("/who-uses-what.csv", ok).says("USES")
	w.get(cameras, ok).click("What holds until then").says("version 1, which still holds")
}

func TestASystemWarnsOfAPostdatedAssessment(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	body := &declarationv1.Body{Record: &declarationv1.Body_Assessment{Assessment: &declarationv1.Assessment{Covers: []string{"dep/1"}}}}
	w.Logs[town].State("asm/1", declaration.Publish, body, "officer-1", func(s *declaration.Statement) { s.EffectiveOn = declaration.Date{Year: 2090} })
	w.endDay()
	w.get(cameras, ok).says("holds only from 1 January 2090")
}

func TestSignHasEveryPeriodAndTheCompany(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, `data_use {retention {what `+english("plates")+` mode: RETENTION_MODE_FIXED duration: "P90D"}
		retention {what `+english("video")+` mode: RETENTION_MODE_FIXED duration: "P28D"} recipients {party {name: "Sky Ltd"}}
		government_access {mode: ACCESS_MODE_CONDITIONAL levels: GOVERNMENT_LEVEL_LAW_ENFORCEMENT}}`)
	w.say(town+"/dep/1", declaration.Publish, `deployment {data_uses: "use/1" purpose_text `+english("To "+strings.Repeat("enforce ", 20))+`}`)
	w.endDay()
	w.get(cameras+"/sign", ok).says("90 days", "Video: 28 days", "The police · Shared with Sky Ltd", "enforce…")
}

func TestSignShrinksItsTypeForLongTexts(t *testing.T) {
	w := newWorld(t)
	w.square()
	long := strings.Repeat("広場", 90)
	w.say(town+"/dep/2", declaration.Publish, `deployment {name `+english(long)+` purpose_text `+english(long)+` parties {name: "`+long+`" role: PARTY_ROLE_ACCOUNTABLE}}`)
	w.endDay()
	const largest = `data-density="0"`
	if !strings.Contains(w.get(cameras+"/sign", ok).Body.String(), largest) {
		t.Error("a short sign does not have the largest type")
	}
	w.get("/ja/records/"+town+"/dep/2/sign", ok).lacks(largest, long)
}

func TestNoSignThatWouldMislead(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	log := w.Logs[town]
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	w.say(town+"/use/2", declaration.Publish, video("P7D"))
	w.say(town+"/use/2", declaration.Withdraw, video("P7D"))
	w.say(town+"/dep/1", declaration.Publish, `deployment {}`)
	w.say(town+"/dep/1", declaration.Withdraw, `deployment {}`)
	erased := w.say(town+"/dep/2", declaration.Publish, `deployment {}`)
	log.Erase(sha256.Sum256(log.FileOf(erased)), proof.LeafHash(log.Entries[erased]))
	w.say(town+"/dep/3", declaration.Publish, `deployment {status: STATUS_RETIRED}`)
	w.say(town+"/dep/4", declaration.Publish, `deployment {data_uses: "use/1" data_uses: "use/2"}`)
	copied := &declarationv1.Body{Language: new("en"), Nonce: make([]byte, 16), Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{}}}
	log.State("dep/5", declaration.Publish, copied, "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
	w.endDay()
	for subject, why := range map[string]string{
		"dep/1": "was withdrawn", "dep/2": "was erased", "dep/3": "out of use", "dep/4": "incomplete", "dep/5": "has not said this here", "use/1": "no system",
	} {
		record := "/records/" + town + "/" + subject
		w.get(record+"/sign", http.StatusNotFound).says("There is no sign", why).lacks(signMarkup)
		w.get(record, ok).lacks(`/sign"`)
	}
}

func TestI10BadgeShowsTheScoreAndClaimsNoProof(t *testing.T) {
	w := newWorld(t)
	w.square()
	const name, picture = "<evil a=\"&'>\uffff", "/en/cities/" + town + "/badge.svg"
	w.say(town+"/mem/1", declaration.Amend, `member {id: "`+town+`" names `+english(name)+`}`)
	w.endDay()
	w.get("/cities/"+town, ok).click("What it was asked").click("Badge for your website").
		says(`<a href="https://site.example/town/en/cities/`+town+`"><img src="https://site.example/town`+picture+`"`, `alt="&lt;evil a=&#34;&amp;&#39;&gt;`).lacks("<evil")
	r := w.get(picture, ok)
	var svg struct {
		Lines []string `xml:"text"`
	}
	if err := xml.Unmarshal(r.Body.Bytes(), &svg); err != nil || len(svg.Lines) != 3 || r.Header().Get("Content-Type") != "image/svg+xml" {
		t.Fatalf("the badge has the type %q and the lines %q (%v)", r.Header().Get("Content-Type"), svg.Lines, err)
	}
	score, found := strings.CutPrefix(svg.Lines[1], "Score: ")
	if !found || !strings.HasPrefix(svg.Lines[0], `<evil a="&'>`) || !strings.HasSuffix(svg.Lines[2], words.English().Day(w.Now)) {
		t.Errorf("the badge says %q, want name, score and day", svg.Lines)
	}
	w.get("/scores.atom", ok).says(score)
	r.lacks("verif", "Verif", "<script", "style")
	w.get("/cities/xx-secretariat/badge.svg", ok).says("Not ranked")
	for _, path := range []string{"/cities/xx-atlantis/badge.svg", "/cities/" + town + "/badge.csv", "/about.svg"} {
		w.get(path, http.StatusNotFound)
	}
}

func TestAtFirstMeansADayAtMost(t *testing.T) {
	testenv.Variant(t)
	for raw, want := range map[string]bool{"PT1H": true, "P10Y": false} {
		w := newWorld(t)
		w.square()
		w.say(town+"/use/1", declaration.Amend, `data_use {identifiability: IDENTIFIABILITY_IDENTIFIABLE
			retention {identifiability: IDENTIFIABILITY_IDENTIFIABLE mode: RETENTION_MODE_FIXED duration: "`+raw+`"}
			retention {identifiability: IDENTIFIABILITY_DE_IDENTIFIED mode: RETENTION_MODE_FIXED duration: "P11Y"}}`)
		w.endDay()
		if got := strings.Contains(textOf(w.get(cameras, ok).document()), "Yes, at first"); got != want {
			t.Errorf("with faces kept for %s, the page says \"at first\": %v", raw, got)
		}
	}
}
