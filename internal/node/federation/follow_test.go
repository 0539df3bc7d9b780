package federation

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// internet carries a node's requests to an alliance in memory. It refuses URLs that contain hide.
type internet struct {
	*alliancetest.Internet
	hide string
}

func (n *internet) RoundTrip(r *http.Request) (*http.Response, error) {
	if n.hide != "" && strings.Contains(r.URL.Path, n.hide) {
		return &http.Response{StatusCode: http.StatusNotFound, Body: http.NoBody}, nil
	}
	return n.Internet.RoundTrip(r)
}

// afterRetirement returns a member that knows the registry from before one of its two officers was
// retired. The registry's node and the named witnesses still show that old registry.
func afterRetirement(t *testing.T, stale ...string) (*Local, *internet) {
	t.Helper()
	n := &internet{Internet: alliancetest.NewInternet(t)}
	m := inAlliance(t, n.Alliance, "kr-busan")
	m.alliance.nodes = remote.New(client.HTTPOptions{Transport: n, Tries: 1})
	m.alliance.versions.first.State = t.TempDir()
	if err := os.Mkdir(m.alliance.versions.dir(), 0o700); err != nil {
		t.Fatal(err)
	}
	n.show(t, alliancetest.RegistryURL, n.RegistryNote())
	for _, id := range stale {
		n.show(t, n.Cities[id].Entry.GetHttp(), n.RegistryNote())
	}
	retired := n.Cities["kr-busan"].Edit(func(e *registryv1.Member) { e.Publishers = e.Publishers[1:] })
	n.Do(retired, act.Change, "kr-busan officer-1", "kr-busan officer-2")
	return m, n
}

// show makes a node claim that note is the registry's newest final head.
func (n *internet) show(t *testing.T, node string, note []byte) {
	t.Helper()
	b, err := (&client.Final{Checkpoint: note}).Format()
	if err != nil {
		t.Fatal(err)
	}
	n.Instead[fmt.Sprintf("%s/final/%x", node, originHash(n.Registry.City.Origin))] = b
}

func TestT32OldRegistryRevivesNoKey(t *testing.T) {
	witnesses := []string{"jp-minato", "kr-busan", "nl-kanaalstad", "xx-secretariat"}
	for i, honest := range witnesses {
		m, _ := afterRetirement(t, slices.Concat(witnesses[:i], witnesses[i+1:])...)
		if err := m.alliance.askAround(t.Context()); err != nil || len(officers(m)) != 1 {
			t.Errorf("only %s is up to date: %d officers after the first look (%v), want 1", honest, len(officers(m)), err)
		}
	}
}

func TestT32NodeTakesNothingWhileItsRegistryIsBehind(t *testing.T) {
	m, n := afterRetirement(t)
	n.hide = "/tile/"
	_ = m.alliance.askAround(t.Context())
	if err := m.alliance.Freshness().MayPublish(); !strings.Contains(fmt.Sprint(err), "could read only") {
		t.Errorf("MayPublish() = %v, want that the registry is behind", err)
	}
	n.hide = ""
	n.show(t, alliancetest.RegistryURL, n.Lie(n.Registry.City, 1000, n.Witnesses()[0]))
	if err := m.alliance.askAround(t.Context()); err != nil || m.alliance.Freshness().MayPublish() != nil {
		t.Errorf("after catching up, with a larger head that is not final: %v, %v", err, m.alliance.Freshness().MayPublish())
	}
}

// Strangers cause looks with unknown keys. If those used up turns, every poll could come back to
// one lying witness.
func TestT32OnlyPollsTakeTurnsAmongWitnesses(t *testing.T) {
	m, _ := afterRetirement(t, "jp-minato", "kr-busan", "xx-secretariat")
	a := m.alliance
	a.learned.known.heardQuorum = true
	a.local.Add(m)
	a.looking, a.logger = make(chan struct{}, 1), slog.New(slog.DiscardHandler)
	late, cancel := context.WithCancel(t.Context())
	cancel()
	for range 3 {
		_ = a.look(late)
	}
	if turn := a.turn.Load(); turn != 0 {
		t.Errorf("three looks took %d turns", turn)
	}
	for range 4 {
		_ = a.Update(t.Context())
	}
	if len(officers(m)) != 1 {
		t.Error("four polls did not reach the one honest witness")
	}
}

// start opens a node's alliance from a folder, as a process does that has no copy of the registry.
func start(t *testing.T, n *internet, dir string) *Alliance {
	t.Helper()
	cfg := config.Member{City: "xx-newcomer", State: dir, Root: filepath.Join(dir, "root.json")}
	cfg.Keys.TLS = filepath.Join(dir, "tls.key") // There is none, so the node does not gossip.
	if err := os.WriteFile(cfg.Root, n.Registry.FileOf(0), 0o600); err != nil {
		t.Fatal(err)
	}
	a, err := Open(Options{First: cfg, Config: &config.Config{}, Client: &http.Client{Transport: n}, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	a.Add(LocalOptions{Config: cfg, Origin: "newcomer.example/log", Wake: func() {}}).SetLedger(nil)
	if err := a.Connect(t.Context()); err != nil {
		t.Fatal(err)
	}
	return a
}

// allowed lists what a node may do now.
func allowed(a *Alliance) string {
	f := a.Freshness()
	var out []string
	for name, err := range map[string]error{"publish": f.MayPublish(), "witness": f.MayWitness(), "mirror": f.MayMirror(), "refill": f.MayRefill()} {
		if err == nil {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

func TestT32EachAnswerOfAWitnessAllowsMore(t *testing.T) {
	n := &internet{Internet: alliancetest.NewInternet(t)}
	witnesses := n.Witnesses()
	for _, w := range witnesses {
		n.Away[w.Entry.GetHttp()] = true
	}
	a := start(t, n, t.TempDir())
	// Of four witnesses one may lie, and three are a quorum. The registry's own node always
	// answers.
	for answering, want := range []string{"publish", "publish", "publish refill", "mirror publish refill witness"} {
		if answering > 0 {
			delete(n.Away, witnesses[answering-1].Entry.GetHttp())
		}
		_ = a.Update(t.Context()) // Silent witnesses are errors.
		if got := allowed(a); got != want {
			t.Errorf("%d witnesses answer: the node may %q, want %q", answering, got, want)
		}
	}
}

func TestT32RestartedNodeGoesBackToNoOlderRegistry(t *testing.T) {
	n := &internet{Internet: alliancetest.NewInternet(t)}
	dir, old := t.TempDir(), n.RegistryNote()
	n.Admit(alliancetest.NewCity(t, "xx-town"))
	if err := start(t, n, dir).Update(t.Context()); err != nil {
		t.Fatal(err)
	}
	n.show(t, alliancetest.RegistryURL, old)
	for _, w := range n.Witnesses() {
		n.show(t, w.Entry.GetHttp(), old)
	}
	a := start(t, n, dir)
	if got := allowed(a); got != "" {
		t.Errorf("before its first poll the node may %q, want nothing", got)
	}
	member := n.Cities["kr-busan"].Origin
	for _, step := range []struct {
		shown, want string
		knowsMember bool
	}{
		{"the old registry", "mirror witness", false},
		{"the new registry", "mirror publish refill witness", true},
	} {
		if err := a.Update(t.Context()); err != nil {
			t.Fatal(err)
		}
		if got := allowed(a); got != step.want {
			t.Errorf("all show %s: the node may %q, want %q", step.shown, got, step.want)
		}
		_, knowsRegistry := a.known(alliancetest.RegistryOrigin)
		if _, ok := a.known(member); ok != step.knowsMember || !knowsRegistry {
			t.Errorf("all show %s: it would sign a member's log: %v, the registry: %v", step.shown, ok, knowsRegistry)
		}
		clear(n.Instead)
	}
}

func TestRegistryWithNewKeysResumesFromItsWitnesses(t *testing.T) {
	for name, c := range map[string]struct {
		origin  string // of the node's log
		away    int    // witnesses
		resumes bool
	}{
		"the registry's node":   {alliancetest.RegistryOrigin, 0, true},
		"a quorum answers":      {alliancetest.RegistryOrigin, 1, true},
		"only the liars answer": {alliancetest.RegistryOrigin, 2, false},
		"another node":          {"town.example/log", 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			n := &internet{Internet: alliancetest.NewInternet(t)}
			witnesses := n.Witnesses()
			n.show(t, witnesses[0].Entry.GetHttp(), n.RegistryNote())
			n.Admit(alliancetest.NewCity(t, "xx-town"))
			n.show(t, witnesses[1].Entry.GetHttp(), n.Lie(n.Registry.City, 1000, witnesses[1]))
			for _, w := range witnesses[len(witnesses)-c.away:] {
				n.Away[w.Entry.GetHttp()] = true
			}
			a := start(t, n, t.TempDir())
			a.local.All()[0].origin = c.origin
			d := alliancetest.NextDraft(n.Root)
			renewed := n.Registry.City.Renew(t, alliancetest.RegistryOrigin, map[string]string{"log": "after the loss"})
			d.Terms.Registry.VKeys = renewed.Entry.GetLogVkeys()
			if err := a.Adopt(alliancetest.SignRoot(t, n.Root, d, "root 1", "root 2", "root 3")); err != nil {
				t.Fatal(err)
			}
			if err := a.askAround(t.Context()); err == nil {
				t.Fatal("a head by the former keys is followed: this test shows nothing")
			}
			if c.origin == alliancetest.RegistryOrigin { // A whole look would need that log's ledger.
				resumeLostRegistry(t.Context(), a.follower, a.nodes, a.remoteURLs(a.Root().Witnesses), a.CopiesOf(c.origin))
			} else if err := a.look(t.Context()); err == nil {
				t.Error("the node follows a registry that has no head by its new keys")
			}
			want := uint64(0)
			if c.resumes {
				want = n.Roster.Size()
			}
			if got := a.Roster().Size(); got != want {
				t.Errorf("the node knows %d entries of the registry, want %d", got, want)
			}
		})
	}
}
