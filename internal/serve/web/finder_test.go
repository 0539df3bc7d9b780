package web

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// newCountry returns a world with 35 more towns, which are silent.
func newCountry(t *testing.T) *world {
	w := newWorld(t)
	for i := range 35 {
		w.Admit(alliancetest.NewCity(t, fmt.Sprintf("nl-dorp%02d", i)))
	}
	w.square()
	return w
}

func TestAResidentFindsHerTownAmongMany(t *testing.T) {
	testenv.Variant(t)
	w := newCountry(t)
	for _, list := range []string{"/cities", "/scores"} {
		one := w.get(list, ok).says("Find your city")
		two := one.click("Next")
		file := w.get(list+".csv", ok).Body.String()
		for i := range 35 {
			id := fmt.Sprintf("nl-dorp%02d", i)
			if link := "/cities/" + id; strings.Contains(one.Body.String(), link) == strings.Contains(two.Body.String(), link) || !strings.Contains(file, id) {
				t.Errorf("%s: %s is not on exactly one page, or is not in the file", list, id)
			}
		}
		found := w.get(list+"?q=DORP34", ok).Body.String()
		if !strings.Contains(found, "/cities/nl-dorp34") || strings.Contains(found, "/cities/nl-dorp33") {
			t.Errorf("%s does not find just the one town", list)
		}
		w.get(list+"?q=atlantis", ok).says("No name in this list fits")
	}
	w.get("/who-uses-what?q=DORP34&answer=silent", ok).says("Nothing was found for 1 of 1: dorp34").lacks("nl-dorp33")
	w.get("/who-uses-what?q=atlantis", ok).says("No name in this list fits")
	home := w.get("/", ok)
	home.lacks("/cities/nl-dorp20")
	if !strings.Contains(home.Body.String(), "/cities?letter=D") {
		t.Error("the home page does not lead to the cities under D, although all names begin with “City of”")
	}
	letter := w.get("/cities?letter=d", ok)
	letter.click("dorp34").says("No systems of")
	letter.lacks("/cities/" + town)
}

func TestATownsOwnAddressIsAboutIt(t *testing.T) {
	w := newWorld(t)
	w.square()
	opts := w.site.opts
	opts.Host, opts.City = w.site, "kr-busan"
	w.site = New(w.index, opts)
	w.get("/", ok).says("No systems of City of busan").lacks("28 days")
}

func TestATownIsOneOrganisation(t *testing.T) {
	w := newWorld(t)
	const system = `deployment {parties {role: PARTY_ROLE_ACCOUNTABLE name: "City of Kanaalstad"}}`
	w.say(town+"/mem/1", declaration.Publish, `member {id: "`+town+`" names `+english("Kanaalstad")+`}`)
	w.say(town+"/dep/1", declaration.Publish, system)
	w.endDay()
	w.get("/organisations", ok).says("1 organisation").lacks("/organisations/cityofkanaalstad")
	w.say("kr-busan/dep/1", declaration.Publish, system) // Nothing proves that this means the member.
	w.endDay()
	w.get("/organisations", ok).says("3 organisations")
}
