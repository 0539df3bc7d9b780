package gate

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
)

func (s *scene) byMail(address string) []string {
	s.wants(200, "POST / address="+url.QueryEscape(address))
	return cookieIn(s.wants(303, "POST "+s.mailed()))
}

func (s *scene) shows(w *httptest.ResponseRecorder, texts ...string) {
	s.t.Helper()
	for _, text := range texts {
		if !strings.Contains(w.Body.String(), text) {
			s.t.Errorf("the page lacks %q:\n%s", text, w.Body)
		}
	}
}

func (s *scene) useNode(answer http.HandlerFunc) {
	node := httptest.NewServer(answer)
	s.t.Cleanup(node.Close)
	web, err := client.NewWeb(node.URL, client.HTTPOptions{Tries: 1})
	check(s.t, err)
	s.opts.Node, s.node = node.URL, web
}

// A login opens the places that its person had when it began, for as long as she keeps each, and never any other.
func TestNothingWidensALogin(t *testing.T) {
	s, draw := newScene(t), rand.New(rand.NewPCG(1, 2))
	f, cities, addresses := s.opts.Folder, []string{city, "nl-zee", "nl-beek"}, []string{"a@x.example", "b@x.example"}
	type place struct{ city, address string }
	has, logins := map[place]bool{}, map[string]map[place]bool{}
	lose := func(p place) {
		delete(has, p)
		for _, opens := range logins {
			delete(opens, p)
		}
	}
	for _, id := range cities {
		check(t, f.Appoint(t.Context(), id, officer))
	}
	for step := range 60 {
		n := draw.IntN(2)
		p := place{cities[draw.IntN(3)], addresses[n]}
		switch action := draw.IntN(4); {
		case !has[p]:
			check(t, f.Appoint(t.Context(), p.city, p.address))
			has[p] = true
		case action == 0:
			logins[s.loggedIn(p.city, p.address)[1]] = map[place]bool{p: true}
		case action == 1:
			opens := map[place]bool{}
			for other := range has {
				opens[other] = other.address == p.address
			}
			s.later.Add(int64(window))
			logins[s.byMail(p.address)[1]] = opens
		case action == 2:
			check(t, f.edit(t.Context(), p.city, func(staff *Staff) error { staff.remove(p.address); return nil }))
			lose(p)
		default:
			next := place{p.city, addresses[1-n]}
			check(t, f.ChangeAddress(t.Context(), p.city, p.address, next.address, s.opts.KeyIn))
			lose(p)
			lose(next)
			has[next] = true
		}
		for cookie, opens := range logins {
			v := &visit{gate: s.Gate, r: &http.Request{Header: http.Header{"Cookie": {cookie}}}}
			for other := range has {
				who, err := s.identify(v, other.city)
				if got := who != nil && who.Address == other.address; got != opens[other] || err != nil {
					t.Fatalf("step %d: a login for %v opens %v: %v, %v", step, opens, other, got, err)
				}
			}
		}
	}
}

func TestOnePageListsWhatWaitsAndOneLogoutEndsAll(t *testing.T) {
	s := newScene(t)
	s.useNode(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, "/nl-zee/") {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, `{"name": "Zee <b>", "open": 2, "overdue": 3, "next_due_on": "2030-05-01"}`)
	})
	check(t, s.opts.Folder.Appoint(t.Context(), "nl-zee", officer))
	check(t, s.opts.Folder.write(4, "cities", "nl-zee", "workspace", frame.FinishedFile))
	wide, narrow := s.byMail(officer), s.loggedIn(city, officer)
	page := s.wants(200, "GET /", wide...)
	s.shows(page, "Zee &lt;b&gt;", "2 complaints wait", "Overdue duties: 3", "Next date: 1", "Finished drafts: 4", "Complaints: unknown", "Dates: unknown", "drafts: unknown")
	if len(s.offices) > 0 || strings.Contains(s.wants(200, "GET /", narrow...).Body.String(), "nl-zee") {
		t.Error("the page has started a desk, or shows a city that the login does not open")
	}
	s.wants(303, "POST /nl-zee/logout", "Cookie", wide[1]+"; "+narrow[1])
	s.wants(403, "GET /nl-dorp/people", wide...)
	s.wants(403, "GET /nl-dorp/people", narrow...)
}

func TestLogoutSaysIfTheSignOnGoesOn(t *testing.T) {
	s := newScene(t)
	s.opts.Header, s.opts.ProxySecret = "X-Email", "the secret"
	proxy := []string{"X-Email", officer, ProxyHeader, "the secret"}
	_, next, _ := strings.Cut(s.wants(200, "POST /nl-dorp/logout", proxy...).Header().Get("Refresh"), "url=")
	s.shows(s.wants(200, "GET "+next, proxy...), "You are still logged in")
	s.shows(s.wants(200, "GET /logged-out"), "may still remember you")
	joined := s.wants(303, "POST /nl-zee/join address=alias@dorp.example&code=good111111111111", proxy...)
	s.wants(403, "POST /nl-zee/people", cookieIn(joined)...) // Her login at the sign-on has ended.
	s.shows(s.wants(200, "GET /", proxy...), `href="/nl-zee/"`)
}

func TestAHiddenOriginCountsOnlyFromTheGatesOwnPage(t *testing.T) {
	s := newScene(t)
	for site, status := range map[string]int{"same-origin": 303, "same-site": 403, "cross-site": 403, "none": 403, "": 403} {
		s.wants(status, "POST /logout", "Origin", "null", "Sec-Fetch-Site", site)
	}
}

func TestBothSpellingsOfADomainAreOnePerson(t *testing.T) {
	s := newScene(t)
	for stored, typed := range map[string]string{"a@súdwâl.example": "a@xn--sdwl-doa5l.example", "b@xn--sdwl-doa5l.example": "b@súdwâl.example"} {
		check(t, s.opts.Folder.Appoint(t.Context(), city, stored))
		cookie := s.byMail(typed)
		s.wants(200, "POST /nl-dorp/people role=none&address="+url.QueryEscape(typed), cookie...)
		s.wants(403, "GET /nl-dorp/people", cookie...)
	}
}

func TestANewAddressKeepsHerKeyAndTakesNobodyElses(t *testing.T) {
	f := newScene(t).opts.Folder
	keyIn := func(home string) (key string) { _ = Folder(home).read(&key, "key"); return key }
	const other = "other@dorp.example"
	check(t, f.Appoint(t.Context(), city, other))
	for _, address := range []string{officer, other} {
		check(t, Folder(f.home(city, address)).write(address, "key"))
	}
	if err := f.ChangeAddress(t.Context(), city, officer, other, keyIn); err == nil {
		t.Fatal("she has replaced an officer with a key")
	}
	check(t, f.edit(t.Context(), city, func(s *Staff) error { s.remove(other); return nil }))
	before, err := f.Staff(city)
	check(t, err)
	for range 2 { // The second run finds what one leaves that is killed before its last write.
		check(t, f.write(before, "cities", city, "people.json"))
		check(t, f.ChangeAddress(t.Context(), city, officer, other, keyIn))
		if keys, _ := filepath.Glob(f.path("cities", city, "homes", "*", "key")); len(keys) != 2 || keyIn(f.home(city, other)) != officer {
			t.Fatalf("she has the key of %q, and there are %q", keyIn(f.home(city, other)), keys)
		}
	}
}

func TestAnErasureAnywhereEmptiesEveryCacheOnce(t *testing.T) {
	s := newScene(t)
	var erased atomic.Int32
	s.useNode(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, `{"total": %d}`, erased.Load()) })
	file := []string{"cache", "nl-zee", hashOf(officer), "cityproof", "index"}
	for _, more := range []int32{0, 1, 0, 2} {
		check(t, s.opts.Folder.write("a name", file...))
		erased.Add(more)
		s.Sweep(t.Context())
		if _, err := os.Stat(s.opts.Folder.path(file...)); errors.Is(err, os.ErrNotExist) != (more > 0) {
			t.Errorf("after %d more erasures: %v", more, err)
		}
	}
}
