package web

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestAPageLeadsToTheLanguageOfItsRecords(t *testing.T) {
	const korean, line = `texts {lang: "ko" value: "생활방범; 공원"}`, "To have your browser translate it"
	w := newWorld(t)
	w.say("kr-busan/dep/1", declaration.Publish, `deployment {name `+english("CCTV")+` summary {`+korean+`}}`)
	w.say("jp-minato/dep/1", declaration.Publish, `deployment {summary {`+korean+` texts {lang: "en" value: "Parks"}}}`)
	w.say(town+"/dep/1", declaration.Publish, `deployment {summary {texts {lang: "fi" value: "Puistot"}}}`)
	w.endDay()

	for _, path := range []string{"/records/kr-busan/dep/1", "/records?city=kr-busan"} {
		if to := w.get("/en"+path, ok).says(line).target("Open this page in Korean"); to != "/ko"+path {
			t.Errorf("%s leads to %s", path, to)
		}
		w.get("/ko"+path, ok).lacks("브라우저로 번역")
	}
	for _, path := range []string{"/records/jp-minato/dep/1", "/records/" + town + "/dep/1", "/records"} {
		w.get("/en"+path, ok).lacks(line)
	}

	w.get("/en/records/kr-busan/dep/1", ok).says("Crime prevention (생활방범); 공원")
	w.get("/ko/records/kr-busan/dep/1", ok).lacks("(생활방범)")
}

func TestTheListOfServicesPromisesOnlyWhatItHas(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/svc/1", declaration.Publish, `service {name `+english("Home Plus")+` summary `+english("Help with the rent.")+`
		competent_body {name: "Social office" role: PARTY_ROLE_ACCOUNTABLE}}`)
	w.endDay()
	w.get("/en/services", ok).says("Help with the rent.", "· Social office").lacks("Which data")

	w.say(town+"/use/1", declaration.Publish, `data_use {categories {scheme: SCHEME_DPV_PD code: "Name"}}`)
	w.say(town+"/svc/2", declaration.Publish, `service {name `+english("Births")+` data_uses: "use/1"}`)
	w.endDay()
	w.get("/en/services", ok).says("Which data")
}
