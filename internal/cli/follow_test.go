package cli_test

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/api/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestI10FollowTellsMaintenanceFromForgery(t *testing.T) {
	t.Parallel()
	const city, short = "nl-kanaalstad", "<h1>Back soon</h1>"
	long := "\uFEFF\n<!-- The hosting company's own page. -->\n<!DOCTYPE html>" + strings.Repeat(short, 500)
	for _, tc := range []struct {
		name, paths, answer string
		status              int
		lone                bool
		want                string
	}{
		{"a lone head", "/checkpoint", short, 200, true, "unknown"},
		{"a lone node", ".", short, 503, true, "unknown"},
		{"all nodes", ".", long, 200, false, "unknown"},
		{"all tiles", "/tile/[01]", long, 200, false, "unknown"},
		{"all entries", "/tile/entries", short, 200, false, "unknown"},
		{"all bodies", "/bodies", long, 200, false, "unknown"},
		{"the city's node", city, long, 200, false, "true"},
		{"its node and a mirror", city + "|minato", short, 503, false, "true"},
		{"its bodies", "/log/bodies", short, 200, false, "true"},
		{"a forged body", "/log/bodies", `{"a":"<html>"}`, 200, false, "false"},
		{"a forged tile", "/log/tile/[01]", "<p>" + strings.Repeat("x", 200), 200, false, "false"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			w, paths := &world{t: t, logs: map[string]*alliancetest.Log{}}, regexp.MustCompile(tc.paths)
			server := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
				rw.Header().Set("Content-Type", "text/html")
				if !paths.MatchString(r.URL.Path) {
					w.ServeHTTP(rw, r)
					return
				}
				rw.WriteHeader(tc.status)
				_, _ = io.WriteString(rw, tc.answer)
			}))
			defer server.Close()
			w.url = server.URL
			w.Alliance = alliancetest.Found(t, w.city("xx-secretariat"), w.city(city), w.city("jp-minato"), w.city("ke-mwambao"))
			size := 3
			if strings.Contains(tc.name, "tile") {
				size = 257 // A single bundle is verified without tiles.
			}
			w.logs[w.Cities[city].Origin].Declare(size, "officer-1")
			opts := client.Options{Node: w.url + "/" + city}
			trust, err := receipt.TrustIn(w.Roster.Member(city))
			must(t, err)
			if tc.lone {
				opts.Trust, err = trust.Format()
			} else {
				opts.City = city
				opts.Root, err = w.Root.Format()
			}
			must(t, err)
			log, err := client.New(opts)
			must(t, err)
			defer log.Close()
			n := 0
			_, err = log.Follow(t.Context(), nil, func(client.Entry) error { n++; return nil })
			if (err == nil) != (tc.want == "true") || (err == nil) != (n == size) || errors.Is(err, client.ErrFalse) != (tc.want == "false") {
				t.Errorf("Follow gave %d entries and %v, want %s", n, err, tc.want)
			}
		})
	}
}
