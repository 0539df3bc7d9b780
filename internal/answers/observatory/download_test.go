package observatory

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

var krant = Observer{"Krant", "data@krant.example"}

// routes are the paths of a mock server. All others are not found.
type routes map[string]http.HandlerFunc

func serve(t *testing.T, paths routes) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if handle, ok := paths[r.URL.Path]; ok {
			handle(w, r)
		} else {
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func sends(text string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, text) }
}

func fails(status int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }
}

func redirects(to string) http.HandlerFunc {
	return http.RedirectHandler(to, http.StatusFound).ServeHTTP
}

// downloaded returns the file, or else the error's text.
func downloaded(t *testing.T, s *Store, address string) string {
	t.Helper()
	data, err := s.download(t.Context(), Source{From: address}, krant, time.Now())
	if err != nil {
		return "error: " + err.Error()
	}
	return string(data)
}

func TestDownloadIsPolite(t *testing.T) {
	var sent atomic.Int32
	server := serve(t, routes{
		"/robots.txt": sends("User-agent: *\nDisallow: /private\n"),
		"/busy": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Retry-After", "3600")
			w.WriteHeader(http.StatusTooManyRequests)
		},
		"/rows": func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("If-None-Match") == `"1"` {
				w.WriteHeader(http.StatusNotModified)
				return
			}
			w.Header().Set("ETag", `"1"`)
			fmt.Fprintln(w, sent.Add(1), r.UserAgent())
		},
	})
	s := openStore(t)
	for _, step := range [][2]string{{"/rows", "1 cityproof (Krant; data@krant.example)"}, {"/rows", "1 cityproof"},
		{"/private", "does not allow"}, {"/busy", "is busy"}, {"/rows", "not to be read before"}} {
		if got := downloaded(t, s, server+step[0]); !strings.Contains(got, step[1]) {
			t.Errorf("download(%s) = %q, want %q", step[0], got, step[1])
		}
	}
}

func TestRobotsAreFetchedAsTheRFCHasIt(t *testing.T) {
	const closed = "User-agent: *\nDisallow: /"
	other := serve(t, routes{"/rules": sends(closed)})
	for name, c := range map[string]struct {
		robots http.HandlerFunc
		want   string
	}{
		"404 allows":                           {fails(404), "the rows"},
		"403 allows":                           {fails(403), "the rows"},
		"500 forbids":                          {fails(500), "status 500, which does not allow"},
		"503 forbids":                          {fails(503), "is busy"},
		"a redirect to another host is obeyed": {redirects(other + "/rules"), "does not allow reading /rows"},
		"endless redirects are no file":        {redirects("/robots.txt"), "the rows"},
		"a large file is read in part":         {sends(closed + strings.Repeat("\n# more", maxRobots)), "does not allow"},
	} {
		server := serve(t, routes{"/robots.txt": c.robots, "/rows": sends("the rows")})
		if got := downloaded(t, openStore(t), server+"/rows"); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestASignedAddressIsFollowedAndNeverKept(t *testing.T) {
	bucket := serve(t, routes{
		"/robots.txt": sends("User-agent: *\nDisallow: /closed"),
		"/open":       sends("the rows"),
		"/closed":     sends("the rows"),
		"/expired":    fails(403),
		"/broken":     func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
	})
	for path, want := range map[string]string{"/open": "the rows", "/closed": "does not allow", "/expired": "status 403", "/broken": "EOF"} {
		server := serve(t, routes{"/rows": redirects(bucket + path + "?Signature=sesame")})
		s := openStore(t)
		got := downloaded(t, s, server+"/rows")
		if !strings.Contains(got, want) || strings.Contains(fmt.Sprint(got, s.State), "sesame") {
			t.Errorf("%s: got %q and the state %v, want %q and no signature", path, got, s.State, want)
		}
	}
}

func TestARedirectWithinTheServerObeysRobots(t *testing.T) {
	server := serve(t, routes{"/robots.txt": sends("User-agent: *\nDisallow: /private"), "/rows": redirects("/private"), "/private": sends("rows")})
	if got := downloaded(t, openStore(t), server+"/rows"); !strings.Contains(got, "does not allow") {
		t.Errorf("got %q, want a refusal", got)
	}
}

func TestAPublicRegisterCannotLeadIntoTheOwnNetwork(t *testing.T) {
	public := netip.MustParseAddr("203.0.113.1")
	// These addresses are only compared. The one request goes to our own server.
	for to, want := range map[string]bool{"203.0.113.2": true, "127.0.0.1": false, "::ffff:10.0.0.1": false, "fe80::1": false, "0.0.0.0": false} {
		if got := mayLead(public, netip.MustParseAddr(to)); got != want {
			t.Errorf("mayLead(%v, %s) = %v, want %v", public, to, got, want)
		}
	}
	inside, err := url.Parse(serve(t, routes{"/robots.txt": func(http.ResponseWriter, *http.Request) { t.Error("the server was asked") }}))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := newFetcher(&fence{home: public}, krant, time.Now()).get(t.Context(), inside, nil, 100); !errors.Is(err, errOwnNetwork) {
		t.Errorf("get = %v, want %v", err, errOwnNetwork)
	}
}

func TestAnAnnouncedSizeIsRefusedUnread(t *testing.T) {
	server := serve(t, routes{"/rows": func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "3221225472") }})
	if got := downloaded(t, openStore(t), server+"/rows"); !strings.Contains(got, "it has 3072 MiB, which is more than the limit of") {
		t.Errorf("got %q, want the size and the limit", got)
	}
	if _, err := readAtMost(strings.NewReader("12345"), -1, 4); err == nil {
		t.Error("a reply that announces no size may be of any length")
	}
}
