package node

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/outbox"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const busan = "kr-busan"

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// world is an alliance in memory, and how one city's node is set up for it.
type world struct {
	*alliancetest.Internet
	city  *alliancetest.City
	state string
	trust *receipt.Trust
	hide  string // The node gets no URL that contains this.
}

// RoundTrip implements http.RoundTripper.
func (w *world) RoundTrip(r *http.Request) (*http.Response, error) {
	if w.hide != "" && strings.Contains(r.URL.Path, w.hide) {
		return nil, errors.New("no answer")
	}
	return w.Internet.RoundTrip(r)
}

// open returns the role of the city's empty log, after one look at the registry from before change
// and one from after it.
func (w *world) open(t *testing.T, change func()) *cityRole {
	t.Helper()
	dir := t.TempDir()
	cfg := config.Member{City: w.city.ID, State: w.state, Root: filepath.Join(dir, "root.json"), Trust: filepath.Join(dir, "trust.json")}
	cfg.Keys.TLS = filepath.Join(dir, "tls.key") // There is none, so the node does not gossip.
	vkeys := w.city.Entry.GetLogVkeys()
	w.trust.Origin, w.trust.City = w.city.Origin, w.city.ID
	for _, vkey := range vkeys {
		w.trust.Log = append(w.trust.Log, must(checkpoint.ParseVerifier(vkey)))
	}
	if err := errors.Join(os.WriteFile(cfg.Root, must(w.Root.Format()), 0o600), folder.WriteTrust(cfg.Trust, w.trust)); err != nil {
		t.Fatal(err)
	}
	m := &member{cfg: cfg, origin: w.city.Origin, db: must(pebbledb.Open(filepath.Join(dir, "data"), pebbledb.Options{}))}
	m.outbox = outbox.New(&config.Config{Members: []config.Member{cfg}}, slog.New(slog.DiscardHandler))
	m.log = must(logstore.Open(m.db, logstore.Options{}))
	t.Cleanup(func() { _ = m.close() })
	a := must(federation.Open(federation.Options{
		First: cfg, Config: &config.Config{}, Client: &http.Client{Transport: w}, Logger: slog.New(slog.DiscardHandler),
	}))
	local := a.Add(federation.LocalOptions{Config: cfg, Origin: m.origin, LogKeys: [][]string{vkeys}, Wake: func() {}})
	local.SetLedger(nil)
	if err := a.Connect(t.Context()); err != nil {
		t.Fatal(err)
	}
	_ = a.Update(t.Context()) // Some cases make it fail.
	if change != nil {
		change()
		_ = a.Update(t.Context())
	}
	s := &site{member: m, trust: must(folder.OpenTrust(cfg.Trust, m.origin, vkeys))}
	m.site = s
	return &cityRole{allied: &allied{member: m, alliance: a, local: local}, lone: &loneRole{site: s}}
}

func TestCityAnswersItsDoorByItsStanding(t *testing.T) {
	// The clerk is only in trust.json, and the officer only in the registry.
	clerk, officer := alliancetest.Public("clerk"), alliancetest.Public(busan+" officer-1")
	officers := []string{busan + " officer-1", busan + " officer-2"}
	retire := func(w *world) {
		w.Do(w.city.Edit(func(e *registryv1.Member) { e.Publishers = e.Publishers[1:] }), act.Change, officers...)
	}
	for _, tc := range []struct {
		name          string
		before, later func(*world) // the node's start
		final         uint64       // size of the log's final head

		publisher ed25519.PublicKey // which of the two may sign
		refusal   string
		erasure   string // what becomes of the officer's notice at index 0
	}{
		{name: "a member goes by the registry alone", publisher: officer, erasure: "later"},
		{name: "a member erases once the notice is final", final: 1, publisher: officer, erasure: "now"},
		{
			name:      "a city that is not admitted is a lone log",
			before:    func(w *world) { w.city = alliancetest.NewCity(t, "xx-newcomer") },
			publisher: clerk, erasure: "now",
		},
		{
			name:      "a node that never saw the registry goes by trust.json, and erases nothing",
			before:    func(w *world) { w.hide = "/" },
			publisher: clerk, erasure: "later",
		},
		{
			name: "a node that has forgotten the registry trusts no key",
			before: func(w *world) {
				w.hide = "/"
				dir := filepath.Join(w.state, "root")
				if err := errors.Join(os.Mkdir(dir, 0o700), os.WriteFile(filepath.Join(dir, "registry.note"), w.RegistryNote(), 0o600)); err != nil {
					t.Fatal(err)
				}
			},
			refusal: "as far as it had before its start", erasure: "later",
		},
		{
			name: "a node that can't follow a final head takes nothing",
			later: func(w *world) {
				retire(w)
				w.hide = "/tile/"
			},
			publisher: officer, refusal: "could read only", erasure: "later",
		},
		{name: "a retired officer signs nothing new", later: retire, erasure: "later"},
		{
			name: "the operator can end a key before the registry does",
			before: func(w *world) {
				w.trust.Publishers = append(w.trust.Publishers, receipt.Publisher{Key: officer, ToSize: new(uint64(0))})
			},
			erasure: "later",
		},
		{
			name:   "an entry with other log keys has no say on this disk",
			before: func(w *world) { w.city = w.city.Renew(t, "", map[string]string{"log": "another log key"}) },
			final:  1, publisher: clerk, refusal: "with other keys", erasure: "later",
		},
		{
			name: "a second log of a member takes nothing",
			before: func(w *world) {
				w.city = w.city.Renew(t, "busan.example/other", map[string]string{"log": "another log key"})
			},
			publisher: clerk, refusal: "and this one is busan.example/other", erasure: "now",
		},
		{
			name:      "a log in doubt takes nothing, and its erasures wait for no final head",
			later:     func(w *world) { w.Put(w.city.TwoRoots(t, 3)) },
			publisher: officer, refusal: "two histories", erasure: "now",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			others := alliancetest.NewInternet(t)
			w := &world{Internet: others, city: others.Cities[busan], state: t.TempDir()}
			w.trust = &receipt.Trust{Publishers: []receipt.Publisher{{Key: clerk}}}
			if tc.before != nil {
				tc.before(w)
			}
			var later func()
			if tc.later != nil {
				later = func() { tc.later(w) }
			}
			role := w.open(t, later)
			role.witnessed.Store(tc.final)

			for name, key := range map[string]ed25519.PublicKey{"clerk": clerk, "officer": officer} {
				want := key.Equal(tc.publisher)
				if _, ok := role.publisherAt(declaration.KeyIDOf(key), 0, 0); ok != want {
					t.Errorf("the %s may sign: %v, want %v", name, ok, want)
				}
			}
			if got := role.refusalReason(); (got == "") != (tc.refusal == "") || !strings.Contains(got, tc.refusal) {
				t.Errorf("refusalReason() = %q, want %q", got, tc.refusal)
			}
			log := alliancetest.NewLog(t, others.Cities[busan])
			log.Declare(1, "officer-1")
			now, never := role.obey(must(declaration.ParseSigned(log.Entries[0])), 0)
			if never || now != (tc.erasure == "now") {
				t.Errorf("obey() = now %v, never %v, want %s", now, never, tc.erasure)
			}
		})
	}
}

func TestConfigurationChoosesTheRole(t *testing.T) {
	testenv.Variant(t)
	first := must(alliancetest.NewInternet(t).Root.Format())
	for name, tc := range map[string]struct {
		init      admin.InitOptions
		roles     string
		served    []string
		notServed []string
	}{
		"alone":          {admin.InitOptions{}, "*node.loneRole", []string{"GET /trust.json"}, []string{"GET /root.json"}},
		"in an alliance": {admin.InitOptions{Alliance: true}, "*node.cityRole", []string{"GET /root.json"}, []string{"GET /trust.json", "POST /submit"}},
		"with the registry": {
			admin.InitOptions{Registry: true}, "*node.cityRole *node.registryRole",
			[]string{"GET /root.json", "GET /registry/root.json", "POST /registry/submit"}, []string{"POST /submit", "GET /registry/trust.json"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc.init.Dir, tc.init.City, tc.init.URL = t.TempDir(), "xx-secretariat", "https://secretariat.example"
			cfg := must(config.Load(must(admin.Init(tc.init)).Config))
			if err := os.WriteFile(filepath.Join(tc.init.Dir, "root.json"), first, 0o600); err != nil {
				t.Fatal(err)
			}
			logger := slog.New(slog.DiscardHandler)
			ms := must(openMembers(t.Context(), cfg, nil, nil, backupAtStart{}, Options{Logger: logger})) // Opening asks no other node.
			t.Cleanup(func() { _ = ms.close() })
			var roles []string
			mux, gate := http.NewServeMux(), priority.New()
			for _, m := range ms.all.All() {
				roles = append(roles, fmt.Sprintf("%T", m.role))
				m.role.routes(mux, tileserver.New(gate, logger), gate)
			}
			if got := strings.Join(roles, " "); got != tc.roles || len(ms.sites.All()) != 1 || len(ms.alliances) > 1 {
				t.Errorf("the roles are %s, with %d sites in %d alliances, want %s", got, len(ms.sites.All()), len(ms.alliances), tc.roles)
			}
			for _, route := range slices.Concat(tc.served, tc.notServed) {
				method, path, _ := strings.Cut(route, " ")
				_, pattern := mux.Handler(httptest.NewRequest(method, path, nil))
				if want := slices.Contains(tc.served, route); (pattern != "") != want {
					t.Errorf("%s is served: %v, want %v", route, !want, want)
				}
			}
		})
	}
}

func TestStartNeedsNoSourceForTheCachedRegistry(t *testing.T) {
	testenv.Variant(t)
	others := alliancetest.NewInternet(t)
	for range 24 {
		others.Anchor()
	}
	w := &world{Internet: others, city: others.Cities[busan], state: t.TempDir()}
	for _, w.hide = range []string{"", "/"} {
		w.trust = &receipt.Trust{}
		if got := w.open(t, nil).alliance.Roster().Size(); got != w.Roster.Size() {
			t.Errorf("with %q hidden, the node knows %d entries, want %d", w.hide, got, w.Roster.Size())
		}
	}
}
