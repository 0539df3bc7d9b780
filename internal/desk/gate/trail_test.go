package gate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// keepTrail returns what the trail logs from now on, without the time.
func (s *scene) keepTrail() *bytes.Buffer {
	var log bytes.Buffer
	s.trail.logger = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{ReplaceAttr: func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey || a.Key == slog.LevelKey {
			return slog.Attr{}
		}
		return a
	}}))
	return &log
}

func TestLoginsAndChangesOfPeopleAreLoggedWithoutSecrets(t *testing.T) {
	s := newScene(t)
	log := s.keepTrail()
	cookie := s.loggedIn(city, officer)
	s.wants(200, "POST /nl-dorp/people address=new@dorp.example", cookie...)
	link := s.mailed()
	s.wants(200, "POST /nl-dorp/people role=officer&address=new@dorp.example", cookie...)
	s.wants(200, "POST /nl-dorp/people role=none&address=new@dorp.example", cookie...)
	s.wants(410, "GET "+link)
	s.wants(403, "POST /nl-zee/join address=first@zee.example&code=bad")
	s.wants(303, "POST /nl-zee/join address=first@zee.example&code=good"+strings.Repeat("A", membership.CodeLength-4))
	check(t, s.opts.Folder.Appoint(t.Context(), "nl-zee", "second@zee.example"))
	s.Sweep(t.Context())
	const changed, here = `msg="a city's people have changed" `, "from=192.0.2.1"
	want := []string{
		changed + "by=operator from=server result=added city=nl-dorp person=" + officer + " role=officer",
		"msg=login result=admitted way=link city=nl-dorp person=" + officer + " " + here,
		changed + "by=" + officer + " " + here + " result=added city=nl-dorp person=new@dorp.example role=colleague",
		changed + "by=" + officer + " " + here + ` result="new role" city=nl-dorp person=new@dorp.example role=officer`,
		changed + "by=" + officer + " " + here + " result=removed city=nl-dorp person=new@dorp.example role=officer",
		"msg=login result=refused way=link city=nl-dorp person=unknown " + here,
		"msg=login result=refused way=invitation city=nl-zee person=unknown " + here,
		changed + "by=first@zee.example " + here + " result=added city=nl-zee person=first@zee.example role=officer",
		"msg=login result=admitted way=invitation city=nl-zee person=first@zee.example " + here,
		changed + "by=operator from=server result=removed city=nl-zee person=first@zee.example role=officer",
		changed + "by=operator from=server result=added city=nl-zee person=second@zee.example role=officer",
	}
	if diff := cmp.Diff(want, strings.Split(strings.TrimSpace(log.String()), "\n")); diff != "" {
		t.Error(diff)
	}
}

func TestASignOnIsLoggedOnceInALoginsLife(t *testing.T) {
	s := newScene(t)
	s.opts.Header, s.opts.ProxySecret = "X-Email", "secret"
	log := s.keepTrail()
	for _, later := range []int64{0, 1, int64(loginLife)} {
		s.later.Store(later)
		s.wants(200, "GET /nl-dorp/people", "X-Email", officer, ProxyHeader, "secret")
	}
	s.wants(403, "GET /nl-dorp/people", "X-Email", "other@dorp.example", ProxyHeader, "secret")
	if strings.Count(log.String(), "admitted way=sign-on") != 2 || !strings.Contains(log.String(), "refused way=sign-on city=nl-dorp person=other@") {
		t.Errorf("the log is\n%s", log)
	}
}

func TestStrangersCannotFloodTheLog(t *testing.T) {
	s := newScene(t)
	log := s.keepTrail()
	const networks, tries = 20, 15
	for i := range networks * tries {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, origin+"/nl-dorp/enter?link=guess", nil)
		r.RemoteAddr = fmt.Sprintf("192.0.2.%d:1", 100+i/tries)
		s.ServeHTTP(httptest.NewRecorder(), r)
	}
	s.loggedIn(city, officer)
	s.Sweep(t.Context())
	for text, want := range map[string]int{
		"result=refused": maxStrangersLines, "from=192.0.2.100": maxLinesPerNetwork, "result=admitted": 1,
		fmt.Sprint("count=", networks*tries-maxStrangersLines): 1,
	} {
		if got := strings.Count(log.String(), text); got != want {
			t.Errorf("the log has %q %d times, want %d", text, got, want)
		}
	}
}

func TestTheLoginHasTheTownsLinksOrElseTheOperators(t *testing.T) {
	s := newScene(t)
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		about := client.About{Operator: "<b>League", Links: map[string]string{"contact": "mailto:a@league.example", "site": "javascript:x"}}
		switch r.URL.Path {
		case "/api/v1/about":
			about.Links["privacy"] = "https://league.example/privacy"
		case "/nl-dorp/api/v1/about":
			about.Links["privacy"] = "https://dorp.example/privacy"
		default:
			w.WriteHeader(http.StatusNotFound)
		}
		_ = json.NewEncoder(w).Encode(about)
	}))
	defer node.Close()
	var err error
	s.opts.Node = node.URL
	s.node, err = client.NewWeb(node.URL, client.HTTPOptions{Tries: 1})
	check(t, err)
	for path, owner := range map[string]string{"/": "league", "/nl-dorp/login": "dorp", "/nl-zee/join": "league"} {
		page := s.wants(200, "GET "+path).Body.String()
		if !strings.Contains(page, owner+".example/privacy") || !strings.Contains(page, "&lt;b&gt;League") || strings.Contains(page, "Website") {
			t.Errorf("%s is\n%s", path, page)
		}
	}
	if file := s.wants(200, "GET /.well-known/security.txt").Body.String(); !strings.HasPrefix(file, "Contact: mailto:a@league.example\n") {
		t.Errorf("security.txt is %q", file)
	}
}

func TestCrawlersAreKeptOut(t *testing.T) {
	w := newScene(t).wants(200, "GET /robots.txt")
	if got := w.Body.String(); got != "User-agent: *\nDisallow: /\n" || !strings.HasPrefix(w.Header().Get("Content-Type"), "text/plain") {
		t.Errorf("robots.txt is %q, with the header %v", got, w.Header())
	}
}

func TestOnlyAnAddressWithALanguageSetsItsCookie(t *testing.T) {
	s := newScene(t)
	for path, want := range map[string]bool{"/nl-dorp/login": false, "/nl-zee/join": false, "/nl-zee/join?lang=nl": true} {
		cookie := s.wants(200, "GET "+path, "Accept-Language", "fr").Header().Get("Set-Cookie")
		if strings.Contains(cookie, languageCookie) != want {
			t.Errorf("%s sets the cookie %q, want one for the language: %v", path, cookie, want)
		}
	}
}
