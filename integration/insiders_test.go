package integration_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/peers/mirror"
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
		proxy.Transport = m.client.Transport
		front := serveOn(t, m.machine, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			if answer := lies.Load(); answer != nil && asksWitness(r) {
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
		m.url = front.URL
	}
	a.found(3)
	a.begin()
	return a, lies
}

func TestLyingWitnessStopsNothing(t *testing.T) { inMemory(t, testLyingWitnessStopsNothing) }

func testLyingWitnessStopsNothing(t *testing.T) {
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
	signer, at := liar.cosigner(t, "witness"), time.Now()
	lies.Store(new(lie(func(w http.ResponseWriter, note *checkpoint.Note) { _, _ = w.Write(cosignature(signer, note, at)) })))
	m.must(0, cityproof, "keygen", m.file("officer-2.key"), "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", m.file("officer-2.key"))
	m.own(0, "key", "retire", "officer-2")
	until(t, "the key has ended", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
}

// The secretariat, with the registry's keys and its own witness, leaves one honest witness behind the other two. All
// three are needed for a quorum, so the cities must bring that one along.
func TestRegistryThatSplitsTheWitnessesStopsNoCity(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	split := func(e *impostor) cosigning.Head {
		two := e.a.all[1:3]
		return e.show(e.show(e.anchor(""), "mirror", 2, two...), "witness", 2, two...)
	}
	for name, attack := range map[string]func(e *impostor, victim *member){
		"it moves the mirrors on": func(e *impostor, _ *member) {
			split(e)
			e.base = e.shown.Load().Entries
			e.show(e.branch([]byte("rubbish")), "mirror", 3, e.a.all[1:]...)
		},
		"it hangs": func(e *impostor, _ *member) {
			for range 3 {
				h := split(e)
				e.base = e.shown.Load().Entries
				_, err := e.roster.Apply(e.base[len(e.base)-1], e.signed)
				noError(e.t, err)
				e.signed = h.Held
			}
			e.hangs.Store(true)
		},
		"the victim restarts with another branch": func(e *impostor, victim *member) {
			signal := func(s syscall.Signal) {
				for _, m := range e.a.all[1:3] {
					noError(e.t, m.run.signal(s))
				}
			}
			signal(syscall.SIGSTOP) // The other two would copy the victim's branch.
			e.show(e.anchor("— x AAAAAAAA\n"), "mirror", 1, victim)
			victim.stop()
			e.branch()
			signal(syscall.SIGCONT)
			split(e)
			victim.start()
		},
		"it withholds entries from the victim for an hour": func(e *impostor, victim *member) {
			far := e.branch(slices.Repeat([][]byte{[]byte("never served")}, 50)...)
			e.branch()
			e.show(far, "mirror", 0, victim)
			victim.stop()
			backdateChallenge(e.t, victim)
			victim.start()
			split(e)
		},
		"all restart": func(e *impostor, _ *member) {
			split(e)
			for _, m := range e.a.all[1:] {
				m.stop()
			}
			for _, m := range e.a.all[1:] {
				m.start()
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T) {
				a := fourWithoutAnchors(t)
				a.all[1].declare(0, patience)
				attack(impersonate(t, a.all[0], "/registry"), a.all[3])
				for _, m := range a.all[1:] {
					m.declare(0, patience)
				}
			})
		})
	}
}

// backdateChallenge makes a stopped node's challenge against the registry an hour older.
func backdateChallenge(t *testing.T, m *member) {
	store, err := mirrorstore.Open(m.file("node/mirror"), mirrorstore.Options{})
	noError(t, err)
	defer store.Close()
	log, err := store.Log(sha256.Sum256([]byte(registryLog)))
	noError(t, err)
	var c mirror.Challenge
	b, err := log.Challenge()
	noError(t, errors.Join(err, json.Unmarshal(b, &c)))
	c.Since = c.Since.Add(-time.Hour)
	b, err = json.Marshal(c)
	noError(t, errors.Join(err, log.SetChallenge(b)))
}

// Two members leave in ways that once made their receipts impossible to renew. Then a new witness comes.
func TestFormerMembersReceiptsAreRenewed(t *testing.T) {
	inMemory(t, testFormerMembersReceiptsAreRenewed)
}

func testFormerMembersReceiptsAreRenewed(t *testing.T) {
	a := fourWithoutAnchors(t)
	join := func(name string) *member {
		m := a.newMember("xx-"+name, name+".example")
		m.takesRoot()
		m.start()
		a.admit(m)
		return m
	}

	// The first leaves each mirror at another head, which no witness sees.
	m := join("ahead")
	first := m.declare(0, patience)
	e := impersonate(t, m, "")
	for i, w := range a.all[:4] {
		e.show(e.branch(slices.Repeat([][]byte{[]byte("an entry")}, i+1)...), "mirror", 1, w)
	}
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
