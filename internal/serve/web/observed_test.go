package web

import (
	"fmt"
	"net/http"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAnObservedOrganisationNeverSpeaks(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	const attack = `<script>alert(1)</script>`
	read := func(op declaration.Operation, day int, assessed string) {
		body := &declarationv1.Body{}
		if err := prototext.Unmarshal(fmt.Appendf(nil, `nonce: "%16d" language: "nl" imported_from: "javascript:alert(1)"
			source {register: %q reader: 1 registered: "2026-05-11" said {column: "impactassessment" value: %q} said {column: %[2]q value: %[2]q}}
			deployment {name %[4]s parties {name: "Oeverdam" role: PARTY_ROLE_ACCOUNTABLE}}`, day, attack, assessed, english("Benefit check")), body); err != nil {
			t.Fatal(err)
		}
		w.Logs[town].State("dep/1", op, body, "officer-1", func(s *declaration.Statement) {
			s.Provenance, s.EffectiveOn = declaration.ImportedByOthers, declaration.Date{Year: 2026, Month: 5, Day: day}
		})
		w.endDay()
	}
	const path, headline = "/en/organisations/Oeverdam", "The register no longer mentions an impact assessment for “Benefit check” of Oeverdam"
	w.say(town+"/mem/1", declaration.Publish, `member {id: "`+town+`" kind: MEMBER_KIND_OBSERVER contact: "data@krant.example" names `+english("De Krant")+`}`)
	read(declaration.Publish, 1, "Ja")
	w.get(path, http.StatusOK).says("One system of Oeverdam is copied here", "Oeverdam has not said this here. De Krant copied it", "data@krant.example")

	w.say(town+"/not/1", declaration.Publish, `notice {type: NOTICE_TYPE_RESPONSE in_reply_to: "dep/1" text `+english("It still applies."+attack)+`}`)
	read(declaration.Amend, 21, "Onbekend")
	w.get(path, http.StatusOK).says(headline, "does not tell us that an assessment was withdrawn", "It still applies.", "own date, 11 May 2026").
		click("The whole entry").says("Oeverdam, as the register said on 21 May 2026", "It still applies.", attack)
	w.get("/en/", http.StatusOK).says(headline)
	for _, page := range []string{path, "/ar/organisations/Oeverdam", "/en/", "/en/records", "/en/records/" + town + "/dep/1", "/en/records/" + town + "/dep/1/revisions"} {
		w.get(page, http.StatusOK).lacks(attack, `href="javascript`, "⟦", "Weakened")
	}

	read(declaration.Withdraw, 23, "Onbekend")
	w.get(path, http.StatusOK).says("The register no longer lists “Benefit check” of Oeverdam", "may still run")
}

func TestARenamedMemberKeepsItsAddresses(t *testing.T) {
	w := newWorld(t)
	w.square()
	for _, name := range []string{"Oudmeer", "Minato", "Nieuwmeer"} {
		w.say(town+"/mem/1", declaration.Amend, `member {id: "`+town+`" names `+english(name)+`}`)
	}
	w.say("jp-minato/mem/1", declaration.Publish, `member {id: "jp-minato" names `+english("Minato")+`}`)
	w.endDay()
	w.get("/en/organisations/oudmeer", http.StatusOK).says("Square cameras")
	w.get("/en/records?organisation=Oudmeer", http.StatusOK).says("Square cameras")
	w.get("/en/organisations.json?q=oudm", http.StatusOK).says(town)
	w.get("/en/organisations/minato", http.StatusOK).lacks("Square cameras")
}

func TestMapFilesAgreeWithTheMap(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	w.say(town+"/dep/1", declaration.Publish, `deployment {name `+english("Lock")+` status: STATUS_RETIRED data_uses: "use/1"
		sites {label: "Quay" point {latitude_e7: 520100000 longitude_e7: 44000000}}}`)
	w.endDay()
	for _, file := range []string{"/en/map.csv", "/en/map.geojson"} {
		for _, view := range []string{"-215,-60,224,82", "364,50,365,53", "-356,50,-355,53", "100,0,400,60"} {
			w.get(file+"?bbox="+view, http.StatusOK).says("Quay", geo.NotRunning).lacks("YES")
		}
		w.get(file+"?bbox=170,0,200,60", http.StatusOK).lacks("Quay")
	}
}

func TestAnObservatoryNamesItsRegistersAndChartsOnlyTheirRows(t *testing.T) {
	w := newWorld(t)
	w.site.opts.Root = nil
	w.say(town+"/mem/1", declaration.Publish, `member {id: "`+town+`" kind: MEMBER_KIND_OBSERVER names `+english("De Krant")+`}`)
	w.readInMay(1, 1, declaration.Publish, "Oeverdam", "Ja")
	w.endDay()
	w.get("/en/", http.StatusOK).says("Registers followed").click("rows").says("System 1")
	for _, by := range []string{listing.ByOrganisation, listing.ByStatus, listing.ByMonth} {
		if got := w.chartFile("/en/records?by=" + by).Counted; got != 1 {
			t.Errorf("the chart by %s counts %d, want 1", by, got)
		}
	}
}
