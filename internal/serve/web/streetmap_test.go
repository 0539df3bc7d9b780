package web

import (
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/serve/streetmap"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestOnlyPagesWithAMapLoadItsFiles(t *testing.T) {
	testenv.Variant(t)
	const record = "/en/records/" + town + "/dep/1"
	for name, streets := range map[string]Streets{
		"no streets": {},
		"a file":     {File: base + "/map.pmtiles"},
		"a raster":   {Raster: "https://tiles.example/{z}/{x}/{y}.png"},
	} {
		w := newWorld(t)
		w.site.opts.Streets = func() Streets { return streets }
		w.square()
		for path, want := range map[string]bool{
			"/en/map":              true,
			"/en/map?bbox=1,1,2,2": true, // no place lies there, but a reader may move on
			record:                 streets != Streets{},
			record + "/revisions":  false,
			"/en/cities/" + town:   false,
			"/en/":                 false,
		} {
			page := w.get(path, http.StatusOK)
			if got := strings.Contains(page.Body.String(), streetmap.Prefix()); got != want {
				t.Errorf("with %s, %s loads the street map: %v, want %v", name, path, got, want)
			}
			policy := page.Header().Get("Content-Security-Policy")
			if got := strings.Contains(policy, "tiles.example"); got != (want && streets.Raster != "") {
				t.Errorf("with %s, %s has the policy %q", name, path, policy)
			}
		}
		w.get(streetmap.Prefix()+"site.js", http.StatusOK)
	}
}

func TestMapsHaveTheLayerOfWhatWasSeen(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.site.opts.Streets = func() Streets { return Streets{File: base + "/map.pmtiles"} }
	w.square()
	w.seen()
	w.endDay()
	for _, path := range []string{"/en/map", "/en/records/" + town + "/dep/1"} {
		var layer string
		for n := range w.get(path, http.StatusOK).document().Descendants() {
			layer += attribute(n, "data-seen")
		}
		if !strings.HasPrefix(layer, base+"/en/undeclared.geojson") {
			t.Fatalf("%s has the layer %q", path, layer)
		}
		w.get(strings.TrimPrefix(layer, base), http.StatusOK).says(`"observer"`)
	}
}
