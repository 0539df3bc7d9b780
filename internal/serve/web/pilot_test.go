package web

import (
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestPilotsPagesAndListsSaySo(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const record = "/records/" + town + "/dep/1"
	for isPilot, w := range map[bool]*world{true: worldOf(t, alliancetest.NewPilot(t)), false: newWorld(t)} {
		w.square()
		says := func(path, text string, want bool) {
			if got := strings.Contains(w.get("/en"+path, http.StatusOK).Body.String(), text); got != want {
				t.Errorf("pilot %v: %s has %q: %v", isPilot, path, text, got)
			}
		}
		for _, path := range []string{"/", record, "/about", "/verify", "/cities", "/records.json", "/changes.json", "/map.geojson"} {
			says(path, root.PilotNotice, isPilot)
		}
		for _, path := range []string{"/", "/cities", "/cities/" + town} {
			if n := strings.Count(w.get("/en"+path, http.StatusOK).Body.String(), root.PilotNotice); n > 1 {
				t.Errorf("%s says %d times that this is a pilot", path, n)
			}
		}
		says(record, "/pilot.js", isPilot)
		says("/cities/"+town, "Watched by the alliance", !isPilot)
		says("/cities/"+town, "They vouch that", !isPilot)
	}
}
