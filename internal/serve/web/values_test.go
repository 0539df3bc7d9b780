package web

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestARefusedValueComesWithThePossibleOnes(t *testing.T) {
	w := newWorld(t)
	day, _, _ := w.square()
	for address, want := range map[string]string{
		"/who-uses-what?term=cats":             "face recognition, licence plates",
		"/who-uses-what?answer=maybe":          "USES, PLANNED OR PAUSED",
		"/records?status=foo":                  "IN_USE",
		"/records?assessed=maybe":              "YES, NO, NOT_SAID",
		"/records?order=odd":                   "best, kept, name, newest",
		"/records?organisation_kind=club":      "municipality",
		"/changes?effect=odd":                  "WEAKENS",
		"/records?as_of=" + day + "&as_of=foo": "gives as_of several values",
		"/records?q=one&q=other":               "gives q several values",
	} {
		w.get(address, http.StatusBadRequest).says(want)
	}
	w.get("/records?as_of="+day+"&as_of="+day, http.StatusOK)
}

func TestAFilterTakesEachLabelOfATechnology(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	for _, term := range vocabulary.WatchTerms() {
		for _, tag := range words.Tags() {
			for _, id := range []string{describe.TechnologyID(term.Name), describe.TechnologyID(term.Name) + ".short"} {
				label := words.In(tag).Text(id)
				if got := w.watchRows("term="+url.QueryEscape(label), "technology"); len(got) == 0 || got[0] != term.Name {
					t.Errorf("term=%s gives %q, want %s", label, got, term.Name)
				}
			}
		}
	}
}

func TestAPartOfAFormerNameFindsAnOrganisation(t *testing.T) {
	w := worldWithRegister(t, "names:\n  Gemeente Oudwal: Gemeente Nieuwal")
	if got := w.get("/organisations.csv?q=oudwal", http.StatusOK).cellsOf("name"); got != "Gemeente Nieuwal" {
		t.Errorf("oudwal finds %q", got)
	}
}
