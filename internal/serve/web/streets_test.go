package web

import (
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestOnlyPagesWithAMapMayReachTheRasterServer(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.site.opts.Streets = func() Streets {
		return Streets{Raster: "https://maps.example:8443/grey/{z}/{x}/{y}.png", Attribution: "Town"}
	}
	const record, server = "/en/records/" + town, " https://maps.example:8443"
	for path, want := range map[string]int{
		"/en/map": 2, record + "/dep/1": 2, // for img-src and connect-src
		"/en/": 0, "/en/records": 0, record + "/use/1": 0, "/en/verify": 0, "/en/map.json": 0,
	} {
		policy := w.get(path, http.StatusOK).Header().Get("Content-Security-Policy")
		if strings.Count(policy, server+";") != want || strings.ReplaceAll(policy, server, "") != contentSecurityPolicy {
			t.Errorf("the policy of %s is %q, want the usual one with the server %d times", path, policy, want)
		}
	}
}

func TestPagesFollowTheStreetFile(t *testing.T) {
	w := newWorld(t)
	w.square()
	var streets Streets
	w.site.opts.Streets = func() Streets { return streets }
	file := Streets{File: base + "/map.pmtiles", Attribution: `"><script>Town`}
	for _, streets = range []Streets{{}, file, {}} {
		r := w.get("/en/map", http.StatusOK)
		if page := r.Body.String(); strings.Contains(page, file.File) != (streets == file) || strings.Contains(page, "<script>Town") {
			t.Errorf("the page does not fit %+v", streets)
		}
		if policy := r.Header().Get("Content-Security-Policy"); policy != contentSecurityPolicy {
			t.Errorf("with %+v the policy is %q", streets, policy)
		}
	}
}
