package keeper

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// registryNode is a keeper over a real log. It has reached no other node.
type registryNode struct {
	*Keeper
	mux *http.ServeMux
}

// open returns the keeper of an empty log that knows an alliance's first root.json.
func open(t *testing.T, a *alliancetest.Internet, origin string) registryNode {
	t.Helper()
	dir, logger := t.TempDir(), slog.New(slog.DiscardHandler)
	cfg := config.Member{
		City: "xx-secretariat", Registry: true,
		Root: filepath.Join(dir, "root.json"), State: filepath.Join(dir, "state"), Tray: filepath.Join(dir, "tray"),
	}
	if err := os.WriteFile(cfg.Root, a.Registry.FileOf(0), 0o600); err != nil {
		t.Fatal(err)
	}
	state := must(signingkey.MakeState(cfg.State))
	db := must(pebbledb.Open(filepath.Join(dir, "data"), pebbledb.Options{}))
	log := must(logstore.Open(db, logstore.Options{PureIdentity: true}))
	t.Cleanup(func() {
		log.Close()
		if err := errors.Join(db.Close(), state.Close()); err != nil {
			t.Error(err)
		}
	})
	ed := must(signingkey.Generate(signingkey.Log, "log", signingkey.Ed25519))
	pq := must(signingkey.Generate(signingkey.Log, "log", signingkey.MLDSA44))
	k := must(Open(t.Context(), Options{
		Member: cfg, Origin: origin, Poll: time.Second, Wake: func() {}, Now: time.Now, Logger: logger,
		Alliance: must(federation.Open(federation.Options{First: cfg, Config: &config.Config{}, Client: &http.Client{Transport: a}, Logger: logger})),
		Ledger: must(ledger.Open(t.Context(), ledger.Options{
			City: cfg.City, DB: db, Log: log, Bodies: bodystore.New(db), Signer: must(signingkey.NewTurningLogSigner(origin, ed, pq, nil, nil, state)),
			Publisher: func(declaration.KeyID, uint64) (ed25519.PublicKey, bool) { return nil, false },
		})),
	}))
	n := registryNode{k, http.NewServeMux()}
	k.Routes(n.mux, "")
	return n
}

// founded returns a keeper that has entered root.json and admitted the alliance's members.
func founded(t *testing.T, a *alliancetest.Internet) registryNode {
	t.Helper()
	n := open(t, a, alliancetest.RegistryOrigin)
	if err := n.EnterRoot(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i := 1; i < len(a.Registry.Entries); i++ {
		n.want(t, "POST /submit", a.Registry.FileOf(i), http.StatusOK, fmt.Sprintf(`"index":%d`, i))
	}
	return n
}

// want sends a request, and checks the status and a part of the answer.
func (n registryNode) want(t *testing.T, route string, body []byte, status int, part string) {
	t.Helper()
	method, path, _ := strings.Cut(route, " ")
	w := httptest.NewRecorder()
	n.mux.ServeHTTP(w, httptest.NewRequest(method, path, bytes.NewReader(body)))
	if w.Code != status || !strings.Contains(w.Body.String(), part) {
		t.Errorf("%s = %d %.200q, want %d %.200q", route, w.Code, w.Body, status, part)
	}
}

// change returns an act by which Busan retires its first officer, signed by some of its officers.
func change(t *testing.T, a *alliancetest.Internet, officers ...string) *act.Act {
	t.Helper()
	city := a.Cities["kr-busan"].Edit(func(e *registryv1.Member) { e.Publishers = e.Publishers[1:] })
	return city.Act(t, a.Roster, act.Change, city.Keys(officers...)...)
}

func TestDoorAppendsOnlyWhatKeepsTheRegistryGoing(t *testing.T) {
	a := alliancetest.NewInternet(t)
	n := founded(t, a)
	for name, tc := range map[string]struct {
		file   []byte
		status int
		part   string
	}{
		"a file of no known kind":       {[]byte("hello"), http.StatusUnprocessableEntity, ""},
		"a file that is too large":      {make([]byte, maxSubmitted+1), http.StatusBadRequest, "more than"},
		"an admission a second time":    {a.Registry.FileOf(1), http.StatusUnprocessableEntity, ""},
		"an act that lacks a signature": {change(t, a, "officer-1").Format(), http.StatusUnprocessableEntity, ""},
		"a valid anchor by a stranger":  {a.RegistryHead(), http.StatusUnprocessableEntity, "writes the anchors itself"},
	} {
		t.Run(name, func(t *testing.T) { n.want(t, "POST /submit", tc.file, tc.status, tc.part) })
	}
	if size, root := n.ledger.Head(); size != a.Roster.Size() || root != a.Roster.TreeRoot() {
		t.Errorf("the registry has size %d and root %v, want only root.json and the admissions", size, root)
	}
	n.want(t, "POST /submit", change(t, a, "officer-1", "officer-2").Format(), http.StatusOK, "kr-busan")
	if err := n.Append(t.Context(), a.RegistryHead()); err != nil {
		t.Errorf("Anchor() = %v, want that the keeper itself may write one", err)
	}
}

func TestActWaitsUntilTheRegistryHasTheNewestRoot(t *testing.T) {
	a := alliancetest.NewInternet(t)
	n := founded(t, a)
	a.Next(func(*root.Draft) {})
	if err := n.alliance.Adopt(a.Root); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if n.awaitFreshness(ctx) {
		t.Error("the registry lacks version 2, and would take an act")
	}
	if err := n.EnterRoot(t.Context()); err != nil || !n.awaitFreshness(ctx) {
		t.Errorf("EnterRoot() = %v, and the registry has version %d, want 2", err, n.door.Roster().Root().Version)
	}
}

func TestOnlyTheRegistryThatRootNamesTakesFiles(t *testing.T) {
	a := alliancetest.NewInternet(t)
	if why := open(t, a, alliancetest.RegistryOrigin).RefusalReason(); why != "" {
		t.Errorf("RefusalReason() = %q, want none", why)
	}
	const other = "elsewhere.example/registry/log"
	if why := open(t, a, other).RefusalReason(); !strings.Contains(why, "this one is "+other) {
		t.Errorf("RefusalReason() = %q, want that root.json names another registry", why)
	}
}

func TestMemberChangesItsEntryOnlySoOften(t *testing.T) {
	var limits changes
	event := roster.Event{What: act.Word(act.Change), Member: "kr-busan"}
	for i := range changesAtOnce + 1 {
		if got, want := limits.may(event), i < changesAtOnce; got != want {
			t.Errorf("change %d is allowed: %v, want %v", i+1, got, want)
		}
	}
	for _, e := range []roster.Event{{What: event.What, Member: "jp-minato"}, {What: act.Word(act.Leave), Member: event.Member}} {
		if !limits.may(e) {
			t.Errorf("%s of %s is refused", e.What, e.Member)
		}
	}
}

func TestWaitingActLosesNoSignature(t *testing.T) {
	a := alliancetest.NewInternet(t)
	n := founded(t, a)
	one := &act.Request{Act: change(t, a, "officer-1")}
	both := &act.Request{Act: change(t, a, "officer-1", "officer-2")}
	path := "/requests/" + string(one.Number(a.Root.ID))
	n.want(t, "GET "+path, nil, http.StatusNotFound, "no request")
	for _, step := range []struct{ sent, kept *act.Request }{{one, one}, {both, both}, {one, both}} {
		n.want(t, "POST "+path, step.sent.Format(), http.StatusOK, "")
		n.want(t, "GET "+path, nil, http.StatusOK, string(step.kept.Format()))
	}
	n.want(t, "POST /requests/"+string(one.Number(root.Hash{1})), one.Format(), http.StatusUnprocessableEntity, "another root.json")
}
