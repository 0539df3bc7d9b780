package web

import (
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestListsNameAnOfficeThatIsNotTheCityItself(t *testing.T) {
	w := newWorld(t)
	for i, office := range []string{"Harbour Police", "Gemeente Kanaalstad", "KANAALSTAD City Council"} {
		system := fmt.Sprintf(`deployment {name %s parties {role: PARTY_ROLE_ACCOUNTABLE name: %q}}`, english("Photo matcher"), office)
		w.say(fmt.Sprint(town, "/dep/", i+1), declaration.Publish, system)
	}
	w.endDay()
	for path, want := range map[string]string{
		"/en/records":          "City of kanaalstad · Harbour Police",
		"/en/search?q=matcher": "City of kanaalstad · Harbour Police",
		"/en/cities/" + town:   "Harbour Police",
	} {
		w.get(path, ok).says(want).lacks("Gemeente Kanaalstad", "City Council")
	}
}
