package check

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/app"
)

func noLicences([]index.City) map[string]string { return nil }

func TestACatalogueHasOnlyTheLicenceThatItsOwnNodeStates(t *testing.T) {
	const licence = "https://licence.example/open"
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		stated := map[string]string{"/open/api/v1/about": licence, "/odd/api/v1/about": "javascript:x"}[r.URL.Path]
		fmt.Fprintf(w, `{"links": {"licence": %q}}`, stated)
	}))
	defer node.Close()
	for only, want := range map[string]int{"": 1, node.URL: 1, "a-folder": 0} {
		var out, notes bytes.Buffer
		a := &app.App{Err: &notes, Now: time.Now}
		g := &graph{w: &out, datasets: map[string][]thing{}}
		g.licencesOf = func(cities []index.City) map[string]string { return askLicences(t.Context(), a, only, cities) }
		for _, id := range []string{"open", "odd", "none"} {
			g.cities = append(g.cities, index.City{ID: id, URL: node.URL + "/" + id})
			g.datasets[id] = []thing{{}}
		}
		err := g.flush()
		a.Nodes.Close()
		if err != nil || notes.Len() > 0 || strings.Count(out.String(), `"dct:license"`) != want || strings.Count(out.String(), licence) != want {
			t.Errorf("from %q it writes (%v, %s)\n%s\nwant %d licences", only, err, &notes, &out, want)
		}
	}
}
