package node

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/telemetry"
)

func TestPublicPathsLeadToTheirMembers(t *testing.T) {
	for _, tc := range []struct {
		name    string
		members []string          // each has the path of its URL, a space, and its base path
		want    map[string]string // by request: the member and its route, or a redirect
	}{
		{"a city and a registry", []string{"/open ", "/open/registry /registry"}, map[string]string{
			"/open":                          "0 page /",
			"/open/en/a%2Fb":                 "0 page /en/a%2Fb",
			"/opening":                       "0 page /opening",
			"/open/log/checkpoint":           "0 log",
			"/log/checkpoint":                "0 log",
			"/open/registry/log/checkpoint":  "1 log",
			"/registry/log/checkpoint":       "1 log",
			"/open/api/v1":                   "to /open/api/v1/",
			"/api/v1":                        "to /open/api/v1/",
			"/open//en/":                     "to /open/en/",
			"/open/registry//log/checkpoint": "to /open/registry/log/checkpoint",
		}},
		{"a path that begins the log's routes", []string{"/log "}, map[string]string{
			"/log/log/checkpoint": "0 log",
			"/log/checkpoint":     "0 log",
			"/log/en/":            "0 page /en/",
		}},
		{"a path that begins the API's routes", []string{"/api "}, map[string]string{
			"/api/api/v1/log": "0 api",
			"/api/v1/log":     "0 api",
		}},
		{"a path that begins the witness's routes", []string{"/witness "}, map[string]string{
			"/witness/ab/checkpoint":         "0 witness",
			"/witness/witness/ab/checkpoint": "0 witness",
		}},
		{"a path that begins the outside witness's routes", []string{"/outside "}, map[string]string{
			"/outside/witness/ab/checkpoint":         "0 outside",
			"/witness/ab/checkpoint":                 "0 witness",
			"/outside/outside/witness/ab/checkpoint": "0 outside",
		}},
		{"a base path ends the doubt", []string{"/outside /outside"}, map[string]string{
			"/outside/witness/ab/checkpoint":         "0 witness",
			"/outside/outside/witness/ab/checkpoint": "0 outside",
		}},
		{"a path that is a language", []string{"/nl "}, map[string]string{
			"/nl/records":        "0 page /nl/records",
			"/nl/en/records":     "0 page /en/records",
			"/nl/log/checkpoint": "0 log",
		}},
		{"a path that is a page", []string{"/records "}, map[string]string{
			"/records/nl-town/dep/1":     "0 page /records/nl-town/dep/1",
			"/records/api/v1/log":        "0 api",
			"/records/en/cities/nl-town": "0 page /en/cities/nl-town",
			"/records/en/records":        "0 page /en/records",
		}},
		{"a path that begins the addresses on signs", []string{"/r "}, map[string]string{
			"/r/dep/1":   "0 page /r/dep/1",
			"/r/r/dep/1": "0 page /r/dep/1",
		}},
		{"a base path comes before another member's URL", []string{"/b ", " /b"}, map[string]string{
			"/b/log/checkpoint": "1 log",
			"/log/checkpoint":   "0 log",
		}},
		{"two hosts with one path are not guessed at", []string{"/open /a", "/open /b"}, map[string]string{
			"/open/log/checkpoint": "404 page not found\n",
			"/b/log/checkpoint":    "1 log",
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			n := &node{cfg: &config.Config{}, metrics: telemetry.New("test")}
			mux := http.NewServeMux()
			for i, member := range tc.members {
				path, base, _ := strings.Cut(member, " ")
				n.cfg.Members = append(n.cfg.Members, config.Member{City: "nl-town", URL: "https://town.example" + path, BasePath: base})
				for route, name := range map[string]string{
					"/log/checkpoint": "log", "/api/v1/": "api",
					"/witness/{origin}/checkpoint": "witness", "/outside/witness/{origin}/checkpoint": "outside",
				} {
					mux.HandleFunc(base+route, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, i, " ", name) })
				}
				mux.HandleFunc(base+"/", func(w http.ResponseWriter, r *http.Request) {
					fmt.Fprint(w, i, " page ", html.EscapeString(r.URL.EscapedPath()))
				})
			}
			handler := n.publicHandler(mux)
			for path, want := range tc.want {
				answer := httptest.NewRecorder()
				handler.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, path, nil))
				got := answer.Body.String()
				if to := answer.Header().Get("Location"); to != "" {
					got = "to " + to
				}
				if got != want {
					t.Errorf("GET %s = %q, want %q", path, got, want)
				}
			}
		})
	}
}
