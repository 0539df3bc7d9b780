package integration_test

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// noAnchors are settings under which logs grow only when the test makes them.
const noAnchors = "peers:\n  allow_private: true\n  poll: 500ms\n  gossip: 2s\n"

// lie answers a request to cosign a note.
type lie func(w http.ResponseWriter, note *checkpoint.Note)

// withLiar founds an alliance of four. Once a lie is stored, it answers for the last witness, and faster than the others.
func withLiar(t *testing.T) (*alliance, *atomic.Pointer[lie]) {
	a, lies := onThisMachine(t, noAnchors), new(atomic.Pointer[lie])
	house := a.house
	a.house = func(m *member) {
		house(m)
		liar := len(a.all) == 3
		proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: m.http})
		proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
		front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			if answer := lies.Load(); answer != nil && r.URL.Path == "/witness/add-checkpoint" {
				_, text, _ := bytes.Cut(body, []byte("\n\n"))
				if note, err := checkpoint.ParseNote(text); liar && err == nil {
					(*answer)(w, note)
					return
				}
				time.Sleep(100 * time.Millisecond) // The honest witnesses are far away.
			}
			r.Body = io.NopCloser(bytes.NewReader(body))
			proxy.ServeHTTP(w, r)
		}))
		t.Cleanup(front.Close)
		m.url = front.URL
	}
	a.found(3)
	a.begin()
	return a, lies
}

func TestLyingWitnessStopsNothing(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, lies := withLiar(t)
	m, liar := a.all[1], a.all[3]
	m.awaitFinal()

	// It claims a larger registry in every round.
	lies.Store(new(lie(func(w http.ResponseWriter, note *checkpoint.Note) {
		if strings.HasPrefix(note.Text, registryLog+"\n") {
			http.Error(w, "999999", http.StatusConflict)
			return
		}
		w.WriteHeader(http.StatusForbidden)
	})))
	m.declare(0, patience)

	// It signs everything with the same time, which can end no key.
	key, err := signingkey.ReadFile(liar.file("node/keys/witness.key"), nil)
	if err != nil {
		t.Fatal(err)
	}
	signer, err := checkpoint.NewSigner(liar.name+"/witness", checkpoint.TypeEd25519Cosignature, key.Signer())
	if err != nil {
		t.Fatal(err)
	}
	at := time.Now()
	lies.Store(new(lie(func(w http.ResponseWriter, note *checkpoint.Note) {
		sig, _ := signer.Sign(note.Text, at)
		line, _ := checkpoint.FormatSignatures([]checkpoint.Signature{sig})
		_, _ = w.Write(line)
	})))
	m.must(0, cityproof, "keygen", m.file("officer-2.key"), "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", m.file("officer-2.key"))
	m.own(0, "key", "retire", "officer-2")
	until(t, "the key has ended", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
}

// The registry's node shows a valid head to only two witnesses, then moves the mirrors past it and disappears.
func TestRegistryThatSplitsTheWitnessesStopsNoCity(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	a.all[1].declare(0, patience)
	m := lawless{a.all[0]}
	until(t, "the registry is final", func() bool { return m.head("/registry/log/final").Size == m.head("/registry/log/checkpoint").Size })
	anchor, _, err := m.get(m.member, "/registry/log/final")
	if err != nil {
		t.Fatal(err)
	}
	web, err := client.NewWeb(m.url+"/registry/log", client.HTTPOptions{})
	if err != nil {
		t.Fatal(err)
	}
	r := &roster.Roster{}
	if err := registry.Replay(t.Context(), r, client.NewLogReader(web), m.head("/registry/log/checkpoint")); err != nil {
		t.Fatal(err)
	}
	valid, _, err := r.Entry(anchor)
	if err != nil {
		t.Fatal(err)
	}
	m.stop()
	if round := m.show(valid, anchor, 2); round.Signed != 2 {
		t.Fatalf("%d witnesses signed the valid head, want 2: %v", round.Signed, round.Missing)
	}
	m.stop()
	m.enter([]byte("rubbish"))
	m.kill()
	for _, o := range a.all[1:] {
		o.declare(0, patience)
	}
}

// Two members leave in ways that once made their receipts impossible to renew. Then a new witness comes.
func TestFormerMembersReceiptsAreRenewed(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	join := func(name string) *member {
		m := a.newMember("xx-"+name, name+".example")
		m.takesRoot()
		m.start()
		a.admit(m)
		return m
	}

	// The first lets the mirrors copy an entry that no witness sees.
	m := join("ahead")
	first := m.declare(0, patience)
	m.awaitFinal()
	m.stop()
	m.configure(func(text string) string { return strings.Replace(text, "    root: root.json\n", "", 1) })
	m.must(0, cityproofNode, "publisher", "add", strings.TrimSpace(m.must(0, cityproof, "keygen", m.file("officer.key"), "--public")), "--config", m.config())
	m.start()
	if err := errors.Join(os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600), os.WriteFile(m.file("late.yaml"), []byte(notice("One more.")), 0o600)); err != nil {
		t.Fatal(err)
	}
	m.must(0, cityproof, "publish", m.file("late.yaml"), "--node", m.url, "--trust", m.file("node/trust.json"), "--key", m.file("officer.key"), "--yes")
	for _, w := range a.all[:4] {
		until(t, "the entry is mirrored", func() bool { return w.holds(m).Size == m.head("/log/checkpoint").Size })
	}
	m.kill()
	m.own(0, "member", "leave")

	// The second changes its log keys, and never signs with the new ones.
	m = join("rekeyed")
	second := m.declare(0, patience)
	m.killFinal()
	ed, pq := m.newLogKeys()
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	until(t, "the old keys have ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })
	m.own(0, "member", "leave")
	late := join("late")
	a.renew(first, second)

	a.nextRoot("--witness", a.all[0].id, "--witness", a.all[1].id, "--witness", a.all[2].id, "--witness", a.all[3].id, "--witness", late.id)
	a.must(0, "alliance", "submit", a.root)
	a.takeOver()
	a.renew(first, second)
	until(t, "the new witness has a copy", func() bool { return late.holds(m).Size > 0 })
}
