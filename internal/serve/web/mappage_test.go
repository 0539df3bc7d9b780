package web

import (
	"fmt"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func sitesAround(latitude, longitude float64, n int) (sites []*declarationv1.Site) {
	for i := range n {
		sites = append(sites, &declarationv1.Site{Label: new(fmt.Sprint("Pole ", i)), Point: pointAt(latitude+float64(i)/10_000, longitude)})
	}
	return sites
}

func TestTheMapOpensOnTheMembers(t *testing.T) {
	w := newWorld(t)
	w.sayPoles("kr-busan/dep/1", declaration.Publish, sitesAround(35.1, 129, 3))
	w.endDay()
	w.get("/en/map", ok).says("lists 3 places").lacks("Choose a city")

	w.sayPoles("jp-minato/dep/1", declaration.Publish, sitesAround(-31.9, 115.8, 1))
	w.sayPoles("xx-secretariat/dep/1", declaration.Publish, sitesAround(52, 4, 1))
	w.say("xx-secretariat/mem/1", declaration.Publish, `member {id: "xx-secretariat" names `+english("Observer")+` kind: MEMBER_KIND_SECRETARIAT}`)
	w.endDay()
	page := w.get("/en/map", ok).says("3 members list places", "Not on the map: Observer", "Natural Earth")
	if marks := strings.Count(page.Body.String(), `class="seat"`); marks != 2 {
		t.Errorf("the map has %d marks, want those of the 2 cities", marks)
	}
	page.within(`id="systems"`, "</section>").click("busan").says("lists 3 places")
	if got := len(page.click("CSV").csvRows()); got != 5 {
		t.Errorf("the map of the members leads to a file of %d places, want all 5", got)
	}
	for _, query := range []string{"city=jp-minato", "q=pole", "bbox=128,35,130,36", "record=kr-busan/dep/1"} {
		w.get("/en/map?"+query, ok).lacks("Choose a city")
	}

	w.sayPoles(town+"/dep/1", declaration.Publish, sitesAround(52, 4, 2))
	w.endDay()
	w.get("/en/map", ok).says("lists 2 places").lacks("Choose a city")
}

func TestStrayPlacesLeaveAMapReadable(t *testing.T) {
	w := newWorld(t)
	sites := sitesAround(52, 4, 300)
	w.sayPlaces(town+"/dep/1", append(sites, sitesAround(25, 4, 1)[0], sitesAround(52.01, 4.2, 1)[0]))
	w.sayPoles("kr-busan/dep/1", declaration.Publish, append(sitesAround(35.1, 129, 3), sitesAround(36, 129, 1)...))
	w.endDay()

	for _, path := range []string{"/en/map", "/en/cities/" + town, "/en/records/" + town + "/dep/1"} {
		w.get(path, ok).says("Places outside this view: 2", "1 km").click("Show all").says("302 places")
	}
	w.get("/en/map?city=kr-busan", ok).lacks("Places outside this view")
}
