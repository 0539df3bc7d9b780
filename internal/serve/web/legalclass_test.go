package web

import (
	"net/http"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestTheLegalClassIsTheCitysOwnWord(t *testing.T) {
	w := newWorld(t)
	w.importRow(town+"/dep/1", `deployment {name `+english("Ranker")+` type: DEPLOYMENT_TYPE_ALGORITHM_OR_AI legal_class: LEGAL_CLASS_HIGH_RISK_AI}`)
	w.importRow(town+"/dep/2", `deployment {name `+english("Sorter")+` type: DEPLOYMENT_TYPE_ALGORITHM_OR_AI impact_class: IMPACT_CLASS_HIGH}`)
	w.endDay()
	w.get("/records/"+town+"/dep/1", ok).says("High-risk under the EU AI Act · the city’s own statement").lacks("Dutch")
	w.get("/records/"+town+"/dep/2", ok).lacks("EU AI Act", "Legal class")
	w.get("/records", ok).says("Legal class (own statement)").click("High-risk under the EU AI Act").says("Ranker").lacks("Sorter")
	for _, format := range []string{"", ".csv", ".json", ".atom"} {
		w.get("/records"+format+"?legal_class=high_risk_ai", ok).says("Ranker").lacks("Sorter")
		w.get("/records"+format+"?legal_class=other", ok).lacks("Ranker", "Sorter")
	}
	w.get("/records?legal_class=high", http.StatusBadRequest).says("HIGH_RISK_AI")
}

func TestAChangeOfTheLegalClassIsNotCalledAnAssessment(t *testing.T) {
	w := newWorld(t)
	ranker := `deployment {name ` + english("Ranker of the applications for benefits") + ` type: DEPLOYMENT_TYPE_ALGORITHM_OR_AI`
	w.say(town+"/dep/1", declaration.Publish, ranker+"}")
	w.endDay()
	w.say(town+"/dep/1", declaration.Amend, ranker+" legal_class: LEGAL_CLASS_HIGH_RISK_AI}")
	w.endDay()
	w.get("/nl/records/"+town+"/dep/1", ok).says("Neutrale wijziging (juridische klasse)").lacks("(beoordeling)")
}
