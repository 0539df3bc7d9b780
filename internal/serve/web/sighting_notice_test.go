package web

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestTheAnswerToASightingLeadsToTheList(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	for i, observer := range []string{town, "nl-elsewhere"} {
		w.say(fmt.Sprint(town, "/not/", 50+i), declaration.Publish, `notice {type: NOTICE_TYPE_SIGHTING text `+english("It is the club's.")+`
			sighting {city: "`+observer+`" subject: "dep/1" id: "<b>7" ground: SIGHTING_GROUND_NOT_OURS
			point {latitude_e7: 521173000 longitude_e7: 46156000}}}`)
	}
	w.endDay()
	for i, links := range []bool{true, false} { // The site has no log of nl-elsewhere.
		page := w.get(fmt.Sprint("/en/records/", town, "/not/", 50+i), http.StatusOK).
			says("Answer to a sighting", "Not ours", "Listed by", "<b>7", "52.11730, 4.61560")
		found := false
		for n := range page.document().Descendants() {
			found = found || strings.HasSuffix(attribute(n, "href"), "/dep/1")
		}
		if found != links {
			t.Errorf("notice %d leads to the list: %v, want %v", i, found, links)
		}
	}
}
