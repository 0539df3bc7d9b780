package web

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// followed lets another member follow an assessment of the town, and returns the follower's key.
func (w *world) followed() (key, record string) {
	w.say(town+"/asm/1", declaration.Publish, `assessment {kind: ASSESSMENT_KIND_DPIA completed_on: "2026-03-04" method: "ISO/IEC 29134"
		assessor {party {name: "Eyeworks"}} criteria {text `+english("Signs stand at every entrance.")+` result: CRITERION_RESULT_MET}
		risks {text `+english("Staff of Kanaalstad look up a neighbour")+` likelihood: 3 mitigation `+english("Each look is logged.")+`}}`)
	for city := range w.Logs {
		if city != town {
			key = max(key, city+"/asm/1")
		}
	}
	record = fmt.Sprintf(`assessment {kind: ASSESSMENT_KIND_PIA based_on {origin: %q subject: "asm/1"}
		based_on {origin: "elsewhere.example/log" subject: "asm/9"}}`, w.Logs[town].City.Origin)
	w.say(key, declaration.Publish, record)
	w.endDay()
	return key, record
}

func TestOriginalAndFollowerNameEachOther(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	key, record := w.followed()
	const original = "/en/records/" + town + "/asm/1"
	start := w.get(original, ok).says("These say that they are based on it", "Privacy impact assessment").click("Use as a starting point")
	start.says("Each look is logged.", "The text still names").lacks("Eyeworks", "ikelihood")
	start.click("Download the draft").says("Signs stand", w.Logs[town].City.Origin).lacks("Eyeworks", "2026", "result")
	w.get("/en/records/"+key, ok).says("It says that it is based on", "4 March 2026", "This site has no such record.")

	w.say(key, declaration.Withdraw, record)
	w.endDay()
	w.get(original, ok).lacks("These say")
	w.get("/en/records/"+key, ok).lacks("Use as a starting point")
	w.get("/en/records/"+key+"/start.yaml", http.StatusNotFound)
	w.get("/en/records.yaml", http.StatusNotFound)
}

func TestATemplateIsNoSystemInUse(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	pages := []string{"/en/scores.csv", "/en/overdue.csv", "/en/who-uses-what.csv", "/en/map.csv", "/en/records.csv?kind=deployment", "/en/organisations.csv?role=VENDOR"}
	before := map[string]string{}
	for _, page := range pages {
		before[page] = w.try(page).Body.String()
	}
	w.say(town+"/not/9", declaration.Publish, `notice {type: NOTICE_TYPE_TEMPLATE text `+english("For gates.")+` template {name `+english("Face gates")+`
		deployment {name `+english("Face recognition at gates")+` status: STATUS_IN_USE senses_people: SENSES_PEOPLE_YES
		capabilities {scheme: SCHEME_DPV_AI code: "FaceRecognition"} parties {name: "Gateworks" role: PARTY_ROLE_VENDOR}
		sites {point {latitude_e7: 520000000 longitude_e7: 50000000}}}}}`)
	now := w.Now
	w.endDay()
	w.Now = now
	for _, page := range pages {
		if after := w.get(page, ok).Body.String(); after != before[page] {
			t.Errorf("%s was\n%s\nand is\n%s", page, before[page], after)
		}
	}
	w.get("/en/records/"+town+"/not/9", ok).says("This is a template").click("All templates").says("Face gates")
	w.get("/en/records/"+town+"/not/9/start.yaml", ok).says("deployment: system", "Face recognition at gates").lacks("Gateworks", "in_use")
}
