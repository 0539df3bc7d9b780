package gate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	origin  = "https://desks.example"
	city    = "nl-dorp"
	officer = "officer@dorp.example"
)

// With the argument "seat", the test's program is a desk that does whatever it is asked.
func TestMain(m *testing.M) {
	if !slices.Contains(os.Args, "seat") {
		os.Exit(m.Run())
	}
	s, err := TakeSeat(os.Stdin)
	if err != nil {
		panic(err)
	}
	listener, err := net.Listen("unix", s.Socket())
	if err != nil {
		panic(err)
	}
	go func() {
		_ = http.Serve(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { //nolint:gosec // Only the test calls it.
			_, unread := os.ReadFile(r.FormValue("file"))
			if r.FormValue("greedy") != "" {
				defer runtime.KeepAlive(bytes.Repeat([]byte{1}, maxMemory))
				time.Sleep(time.Minute)
			}
			fmt.Fprintln(w, os.Getpid(), "read:", unread, "write:", os.WriteFile(r.FormValue("file")+".new", nil, 0o600), r.Header) //nolint:gosec // No browser reads it.
		}))
	}()
	fmt.Println()
	_, _ = io.Copy(io.Discard, os.Stdin)
}

type scene struct {
	*Gate
	t     *testing.T
	mail  *inbox.Server
	later atomic.Int64
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newScene has a pilot that knows the codes that begin with "good", and refuses all others as an old node does.
func newScene(t *testing.T) *scene {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if b, _ := io.ReadAll(r.Body); !bytes.Contains(b, []byte(`"good`)) {
			w.WriteHeader(http.StatusNotFound)
		}
		_ = json.NewEncoder(w).Encode(client.Invited{State: client.InvitationOpen, City: "nl-zee", Pilot: true})
	}))
	t.Cleanup(node.Close)
	s := &scene{t: t, mail: inbox.Start(t)}
	self, err := os.Executable()
	check(t, err)
	s.Gate, err = Open(t.Context(), Options{
		Settings: Settings{URL: origin, Node: node.URL}, Folder: Folder(t.TempDir()), Command: []string{self, "seat"},
		Mail: &notify.Mail{Server: s.mail.Address, From: "desks@pilot.example"}, KeyIn: func(string) string { return "" },
		Now: func() time.Time { return time.Now().Add(time.Duration(s.later.Load())) }, Logger: slog.New(slog.DiscardHandler),
	})
	check(t, err)
	t.Cleanup(s.Close)
	check(t, s.opts.Folder.Appoint(t.Context(), city, officer))
	return s
}

// wants sends a request such as "POST /path a=b", with pairs of a header and its value.
func (s *scene) wants(status int, request string, headers ...string) *httptest.ResponseRecorder {
	s.t.Helper()
	parts := append(strings.Fields(request), "")
	r := httptest.NewRequestWithContext(s.t.Context(), parts[0], origin+strings.TrimPrefix(parts[1], origin), strings.NewReader(parts[2]))
	for pair := range slices.Chunk(append(headers, "Origin", origin, "Content-Type", "application/x-www-form-urlencoded"), 2) {
		r.Header.Add(pair[0], pair[1])
	}
	w := httptest.NewRecorder()
	if s.ServeHTTP(w, r); w.Code != status {
		s.t.Fatalf("%s = %d, want %d\n%s", request, w.Code, status, w.Body)
	}
	return w
}

func cookieIn(w *httptest.ResponseRecorder) []string {
	value, _, _ := strings.Cut(w.Header().Get("Set-Cookie"), ";")
	return []string{"Cookie", value}
}

func (s *scene) mailed() string {
	return regexp.MustCompile(`https://\S+`).FindString(s.mail.Next(s.t))
}

func (s *scene) loggedIn(city, address string) []string {
	to, err := s.opts.Folder.Link(origin, city, address, s.opts.Now().Add(time.Hour))
	check(s.t, err)
	return cookieIn(s.wants(303, "POST "+to))
}

func TestALinkWorksOnceAndALoginEightHours(t *testing.T) {
	s := newScene(t)
	ask := func() string {
		s.wants(200, "POST /nl-dorp/login page=//elsewhere.example&address="+officer)
		return s.mailed()
	}
	to, late := ask(), ask()
	s.wants(200, "HEAD "+to)
	s.wants(403, "GET /nl-dorp/people", cookieIn(s.wants(200, "GET "+to))...) // a mail scanner
	s.wants(403, "GET /nl-dorp/people", "Cookie", "__Host-nl-dorp"+to[strings.IndexByte(to, '='):])
	s.wants(410, "POST "+strings.Replace(to, city, "nl-zee", 1))
	entered := s.wants(303, "POST "+to)
	if h := entered.Header(); !strings.HasPrefix(h.Get("Location"), origin+"/nl-dorp/") || !strings.Contains(h.Get("Set-Cookie"), "HttpOnly; Secure; SameSite=Lax") {
		t.Errorf("the headers are %v", h)
	}
	s.wants(410, "POST "+to)
	s.later.Store(int64(15 * time.Minute))
	s.wants(410, "POST "+late)
	s.Sweep(t.Context())
	s.wants(200, "GET /nl-dorp/people", cookieIn(entered)...)
	s.later.Store(int64(8 * time.Hour))
	s.wants(403, "GET /nl-dorp/people", cookieIn(entered)...)

	cookie := s.loggedIn(city, officer)
	s.wants(303, "POST /nl-dorp/logout", cookie...)
	s.wants(403, "GET /nl-dorp/people", cookie...)
}

func TestTheLoginPageDoesNotTellWhoHasAnAccount(t *testing.T) {
	s := newScene(t)
	for _, status := range []int{200, 200, 200, 200, 200, 429} {
		if a, b := s.wants(status, "POST / address="+officer), s.wants(status, "POST / address=stranger@dorp.example"); a.Body.String() != b.Body.String() {
			t.Fatalf("the answers differ:\n%s\n%s", a.Body, b.Body)
		}
	}
	for range 5 {
		s.mail.Next(t, officer)
	}
	s.later.Store(int64(window))
	for i := range maxPerNetwork {
		s.wants(200, fmt.Sprintf("POST / address=%d@dorp.example", i))
	}
	s.wants(429, "POST / address="+officer)
}

func TestTheManualNeedsNoLogin(t *testing.T) {
	s := newScene(t)
	s.shows(s.wants(200, "GET /logged-out"), `href="/help"`)
	s.shows(s.wants(200, "GET /help?q=backup"), `href="/help/backups"`)
}

func TestNothingOutlivesARemoval(t *testing.T) {
	s := newScene(t)
	cookie := s.loggedIn(city, officer)
	const change = "POST /nl-dorp/people address=b@dorp.example&role="
	s.wants(200, change+"officer", cookie...)
	to, other := s.mailed(), s.loggedIn(city, "b@dorp.example")
	s.wants(200, change, cookie...)
	s.wants(200, "GET /nl-dorp/people", other...)
	s.wants(200, change+"none", cookie...)
	s.wants(200, change+"officer", cookie...)
	s.wants(410, "POST "+to)
	s.wants(403, "GET /nl-dorp/people", other...)
	for _, bad := range []string{"", "root", "A <a@b.example>", "a@b.example,c@d.example", "a@b.example\r\nBcc: c@d.example", "a\u202e@b.example", "a@b.example\u200b"} {
		s.wants(422, "POST /nl-dorp/people address="+url.QueryEscape(bad), cookie...)
	}
}

func TestThePageOfPeopleWarnsOfTheOnlySigner(t *testing.T) {
	s := newScene(t)
	s.opts.KeyIn = func(string) string { return "a key" }
	cookie := s.loggedIn(city, officer)
	for role, want := range map[string]int{"colleague": 1, "officer": 0} {
		page := s.wants(200, "POST /nl-dorp/people address=b@dorp.example&role="+role, cookie...).Body.String()
		if got := strings.Count(page, "No other officer has a key"); got != want {
			t.Errorf("beside another %s, the page warns %d times, want %d", role, got, want)
		}
	}
}

func TestAnInvitationOpensOnlyItsOwnCityOnce(t *testing.T) {
	s := newScene(t)
	s.wants(502, "POST /nl-dorp/join address=a@b.example&code=wrong11111111111")
	s.wants(403, "POST /nl-dorp/join address=a@b.example&code=good111111111111")
	stranger := cookieIn(s.wants(303, "POST /nl-zee/join address="+officer+"&code=good111111111111"))
	s.wants(403, "POST /nl-zee/join address=c@b.example&code=good111111111111")
	s.wants(403, "POST /nl-zee/join address=c@b.example&code=good111111111111%20.")
	s.wants(303, "POST /nl-zee/people address=friend@b.example&role=officer", stranger...) // She must join first.
	s.wants(403, "GET /nl-dorp/people", stranger...)
	second := cookieIn(s.wants(303, "POST /nl-zee/join address=c@b.example&code=good222222222222"))
	s.wants(403, "GET /nl-zee/people", stranger...)
	check(t, s.opts.Folder.Appoint(t.Context(), "nl-zee", "real@zee.example"))
	s.wants(403, "GET /nl-zee/people", second...)
}

func TestAHeaderCountsOnlyFromTheProxy(t *testing.T) {
	s := newScene(t)
	const page = "GET /nl-dorp/people"
	s.wants(403, page, "X-Email", officer, ProxyHeader, "")
	s.opts.Header, s.opts.ProxySecret = "X-Email", "the secret"
	s.wants(403, page, "X-Email", officer)
	s.wants(403, page, "X-Email", officer, ProxyHeader, "a guess")
	s.wants(403, page, "X-Email", officer, "X-Email", "stranger@dorp.example", ProxyHeader, "the secret")
	s.wants(403, page, "X-Email", "stranger@dorp.example", ProxyHeader, "the secret")
	s.wants(200, page, "X-Email", strings.ToUpper(officer), ProxyHeader, "the secret")
	cookie := s.loggedIn(city, officer)
	s.wants(200, page, cookie...)
	s.wants(403, page, append(cookie, "X-Email", "", ProxyHeader, "the secret")...)
}

func TestWithoutConfinementOnlyOneCityIsServed(t *testing.T) {
	s, said := newScene(t), &strings.Builder{}
	opts := s.opts
	opts.Folder, opts.Unconfined, opts.Logger = Folder(t.TempDir()), errors.New("no Landlock"), slog.New(slog.NewTextHandler(said, nil))
	_, err := Open(t.Context(), opts)
	if !errors.Is(err, opts.Unconfined) {
		t.Fatalf("Open() for a pilot = %v", err)
	}
	opts.City = city
	if s.Gate, err = Open(t.Context(), opts); err != nil || !strings.Contains(said.String(), "no Landlock") {
		t.Fatalf("Open() for one city = %v, and says %q", err, said)
	}
	defer s.Close()
	s.wants(404, "POST /nl-zee/join address=a@b.example&code=good111111111111")
}

func TestADeskCanHarmOnlyItsOwnCity(t *testing.T) {
	testenv.SkipInRace(t) // The detector needs more memory than a desk gets.
	testenv.Require(t, "landlock", CheckConfinement() == nil, "a kernel with Landlock")
	s := newScene(t)
	f := s.opts.Folder
	check(t, f.Appoint(t.Context(), "nl-zee", officer))
	cookie, neighbour := s.loggedIn(city, officer), s.loggedIn("nl-zee", officer)
	process := func() string { return strings.Fields(s.wants(200, "POST /nl-zee/", neighbour...).Body.String())[0] }
	before := process()
	for dir, want := range map[string]int{
		"cities/nl-dorp/workspace": 0, "cities/nl-dorp/homes/" + hashOf(officer): 0,
		"cities/nl-dorp": 2, "cities/nl-dorp/homes/other": 2, "cities/nl-zee/workspace": 2, "passes": 2, ".": 2,
	} {
		check(t, f.write("", dir, "file"))
		if got := s.wants(200, "GET /nl-dorp/?file="+f.path(dir, "file"), cookie...).Body.String(); strings.Count(got, "denied") != want || strings.Contains(got, "Cookie") {
			t.Errorf("in %s, want %d refusals and no cookie: %s", dir, want, got)
		}
	}
	s.wants(502, "POST /nl-dorp/ greedy=1", cookie...)
	s.dismiss(city, officer) // It waits for the end.

	check(t, os.Truncate(f.path("cities/nl-dorp/workspace/file"), maxDisk))
	s.later.Store(int64(time.Minute))
	s.wants(507, "POST /nl-dorp/bring", cookie...)
	s.wants(200, "POST /nl-dorp/files", cookie...)
	unlock, err := f.lock(t.Context(), city)
	check(t, err)
	defer unlock()
	if s.Sweep(t.Context()); process() != before {
		t.Error("the other city's desk was ended")
	}
	s.later.Store(int64(2 * idle))
	if s.Sweep(t.Context()); process() == before {
		t.Error("an idle desk still runs")
	}
}

func TestAHarmedBackupRestoresAllOrNothing(t *testing.T) {
	f, file := newScene(t).opts.Folder, filepath.Join(t.TempDir(), "desks.zip")
	check(t, f.write("a value", "cities", city, "workspace", "withheld.secret"))
	_, err := f.Backup(t.Context(), file)
	check(t, err)
	if cities, err := Folder(t.TempDir()).Restore(t.Context(), file); len(cities) != 1 {
		t.Fatalf("Restore() = %v, %v", cities, err)
	}
	whole, err := os.ReadFile(file)
	check(t, err)
	for i := 0; i < len(whole); i += testenv.Pick(7, 1) {
		flipped := bytes.Clone(whole)
		flipped[i] ^= 1
		for _, harmed := range [][]byte{whole[:i], flipped} {
			check(t, os.WriteFile(file, harmed, 0o600))
			to, value := Folder(t.TempDir()), ""
			_, err := to.Restore(t.Context(), file)
			cities, _ := to.Cities()
			s, _ := to.Staff(city)
			_ = to.read(&value, "cities", city, "workspace", "withheld.secret")
			if err != nil && cities != nil || err == nil && (value != "a value" || s.find(officer) == nil) {
				t.Fatalf("byte %d: Restore() = %v, with %v, %v and %q", i, err, cities, s, value)
			}
		}
	}
}
