package web

import (
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestPagesNameTheHostOfALogAndOfItsFork(t *testing.T) {
	const dorp, record = "nl-dorp", "/records/nl-dorp/use/1"
	w := newWorld(t)
	w.Admit(alliancetest.NewCity(t, dorp).Edit(func(e *registryv1.Member) { e.Operator = new("jp-minato") }))
	w.say(dorp+"/use/1", declaration.Publish, video("P1D"))
	w.say(town+"/use/1", declaration.Publish, video("P1D"))
	before := w.endDay()
	w.get(record, ok).says("log is run by City of minato")
	w.get("/records/"+town+"/use/1", ok).lacks("log is run by")
	w.get("/cities", ok).says("Hosted by City of minato")

	w.Put(w.Cities[dorp].TwoRoots(t, 7))
	w.HandOver(dorp, "kr-busan")
	w.endDay()
	w.get("/cities/"+dorp, ok).says("Hosted by City of busan")
	for _, path := range []string{"/", "/cities/" + dorp, record, record + "?as_of=" + before, "/changes.atom", "/board", "/rules/O-21?city=" + dorp} {
		w.get(path, ok).says("log of City of dorp signed two", "keys were held by City of minato.").lacks("Ask the city", "city may have")
	}
}
