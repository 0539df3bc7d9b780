package integration_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// own has two keys of a member decide about its entry.
func (m *member) own(want int, args ...string) string {
	m.a.t.Helper()
	return m.must(want, cityproof, append(args, "--city", m.id, "--key", m.file("officer.key"), "--key", m.file("recovery.key"), "--root", m.a.root)...)
}

// newLogKeys makes the files of a log's next two keys, of which the node learns at its next start.
func (m *member) newLogKeys() (ed, pq string) {
	m.a.t.Helper()
	ed, pq = m.file("next-ed25519.key"), m.file("next-mldsa44.key")
	m.must(0, cityproof, "keygen", ed, "--role", "log", "--plain")
	m.must(0, cityproof, "keygen", pq, "--role", "log", "--plain", "--algorithm", "ml-dsa-44")
	m.configure(func(text string) string {
		return strings.Replace(text, "    url:", "    keys:\n      next_log_ed25519: "+ed+"\n      next_log_mldsa44: "+pq+"\n    url:", 1)
	})
	return ed, pq
}

// A city lets an officer in and retires one. Two of its own keys decide, and nobody else does. What the retired key signed before stays
// true.
func TestCityDecidesAboutItsOfficers(t *testing.T) {
	testenv.Long(t) // It needs processes: by a fake clock, the flood's work would delay nobody.
	t.Parallel()
	a := newAlliance(t, 3)
	m, second, request := a.all[1], a.all[1].file("officer-2.key"), a.all[1].file("officer-2.json")
	m.must(0, cityproof, "key", "request", "--label", "officer-2", "--key", second, "--plain", "--city", m.id, "--out", request, "--root", a.root)
	contains(t, m.must(1, cityproof, "key", "approve", request, "--key", a.all[2].file("officer.key"), "--root", a.root), "may not sign this")
	contains(t, m.must(0, cityproof, "key", "approve", request, "--key", m.file("officer.key"), "--root", a.root), "It has no effect yet", "next signer")
	contains(t, m.must(0, cityproof, "key", "approve", request, "--key", m.file("recovery.key"), "--root", a.root), "Done, as entry", "change the entry of nl-kanaalstad")
	m.must(0, cityproof, "key", "doctor", "--key", second, "--key", m.file("recovery.key"), "--root", a.root)
	until(t, "the node takes the new officer's declarations", func() bool { return m.takes(second) })
	before, code, out := m.sign(second, patience)
	if code != 0 {
		t.Fatal(out)
	}

	stop := a.floodDoor()
	contains(t, m.own(0, "key", "retire", "officer-2", "--reason", "a stolen laptop"), "Done")
	stop()
	until(t, "the node refuses the retired key", func() bool { return !m.takes(second) })
	until(t, "the registry says by itself where the key ends", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
	a.renew(before, m.declare(0, patience))
	contains(t, m.must(1, cityproof, "key", "request", "--label", "officer-2", "--key", second, "--key", m.file("officer.key"), "--key", m.file("recovery.key"), "--city", m.id, "--root", a.root),
		"the alliance's rules forbid this")
	a.audit(m)
}

// floodDoor has strangers hand in rubbish at the registry's door, as large as it takes, until stop is called.
func (a *alliance) floodDoor() (stop func()) {
	a.t.Helper()
	ctx, cancel := context.WithCancel(a.t.Context())
	rubbish := `{"payload":` + strings.Repeat("[", 250<<10)
	var strangers sync.WaitGroup
	var refused atomic.Int64
	for range 8 {
		strangers.Go(func() {
			for ctx.Err() == nil {
				r, err := http.NewRequestWithContext(ctx, http.MethodPost, a.all[0].url+"/registry/submit", strings.NewReader(rubbish))
				if err != nil {
					a.t.Error(err)
					return
				}
				if resp, err := a.all[0].client.Do(r); err == nil {
					_ = resp.Body.Close()
					if resp.StatusCode == http.StatusUnprocessableEntity {
						refused.Add(1)
					}
				}
			}
		})
	}
	until(a.t, "the door is flooded", func() bool { return refused.Load() > 100 })
	return func() {
		cancel()
		strangers.Wait()
		a.t.Logf("the door refused %d files", refused.Load())
	}
}

// One witness of four signs the registry's anchors, faster than an honest one, and refuses all heads of cities. It keeps no retired key
// alive.
func TestOneWitnessKeepsNoKeyAlive(t *testing.T) { inMemory(t, testOneWitnessKeepsNoKeyAlive) }

func testOneWitnessKeepsNoKeyAlive(t *testing.T) {
	a := onThisMachine(t, quick)
	house := a.house
	a.house = func(m *member) {
		house(m)
		hostile := len(a.all) == 3
		if !hostile && len(a.all) != 2 {
			return
		}
		node := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: m.http})
		node.Transport = m.client.Transport
		front := serveOn(t, m.machine, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, err := io.ReadAll(r.Body)
			asked, registry := err == nil && asksWitness(r), bytes.Contains(body, []byte("\n\n"+registryLog+"\n"))
			switch {
			case asked && hostile && !registry:
				http.Error(w, "this witness is hostile", http.StatusForbidden)
				return
			case asked && !hostile && registry:
				time.Sleep(time.Second)
			}
			r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
			node.ServeHTTP(w, r)
		}))
		m.url = front.URL
	}
	a.found(3)
	a.begin()
	m, second := a.all[1], a.all[1].file("officer-2.key")
	m.must(0, cityproof, "keygen", second, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", second)
	m.own(0, "key", "retire", "officer-2")
	until(t, "the registry says where the key ends", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
}

// A city gives its running node new log keys, moves to another address, and leaves. What it declared stays true.
func TestCityDecidesAboutItsLog(t *testing.T) { inMemory(t, testCityDecidesAboutItsLog) }

func testCityDecidesAboutItsLog(t *testing.T) {
	a := newAlliance(t, 3)
	m := a.all[1]
	before := m.declare(0, patience)
	ed, pq := m.newLogKeys()
	m.stop()
	m.start()
	m.declare(0, patience) // by the keys of before
	contains(t, m.own(2, "member", "change", "--new", ed), "changed together")
	contains(t, m.own(0, "member", "change", "--new", ed, "--new", pq), "log key", "Done")
	m.logged("the log is signed with its new keys")
	until(t, "its officer is shown the new keys", func() bool { return m.takes(m.file("officer.key")) })
	a.renew(before, m.declare(0, patience))
	until(t, "the registry says by itself where the old log keys end", func() bool { return strings.Contains(m.standing(), "it counts up to size") })

	at := freePorts(t, 2)
	m.own(0, "member", "change", "--set", "address=http://"+at[0], "--set", "grpc="+at[1])
	m.stop()
	m.configure(func(text string) string { return strings.NewReplacer(m.http, at[0], m.grpc, at[1]).Replace(text) })
	m.http, m.grpc, m.url = at[0], at[1], "http://"+at[0]
	m.start()
	a.verify(0, m.declare(0, patience)) // the others' mirrors find it

	contains(t, m.must(0, cityproof, "member", "leave", "--city", m.id, "--key", m.file("recovery.key"), "--root", a.root,
		"--out", a.file("leave.json")), "no effect yet")
	m.own(0, "member", "leave")
	m.says("the city has left the alliance")
	a.renew(before)
	a.audit(a.all[0], a.all[2], a.all[3])
}

// The holders of the root keys remove a member and take it back. One signs after another, on files.
func TestHoldersDecideAboutMembership(t *testing.T) {
	testenv.Long(t) // It needs processes, which have a working folder.
	t.Parallel()
	a := newAlliance(t, 4)
	m := a.all[4]
	before := m.declare(0, patience)
	contains(t, a.decide(1, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, "remove", m.id), "may not sign this")
	file := a.file("remove.json")
	contains(t, a.decide(0, []string{a.holder("root-1")}, "remove", m.id, "--reason", "no city any more"), "It has no effect yet", "alliance sign "+m.id+".remove.json")
	if err := os.Rename(a.file(m.id+".remove.json"), file); err != nil {
		t.Fatal(err)
	}
	a.must(0, "alliance", "sign", file, "--key", a.holder("root-2"))
	contains(t, a.must(1, "alliance", "submit", file, "--root", a.root), "too few have signed: 2 of the root keys, want 3")
	contains(t, a.must(0, "alliance", "sign", file, "--key", a.holder("root-5")), "Signed.", "alliance submit")
	a.must(0, "alliance", "submit", file, "--root", a.root)
	m.says("the city has left the alliance")
	contains(t, m.standing(), "was removed", "no city any more")
	a.renew(before)
	late := a.newMember("xx-late", "late.example")
	late.takesRoot()
	late.start()
	a.admit(late)
	until(t, "a member that came later holds what was final of the log, and can become its witness", func() bool { return late.holds(m).Size > 0 })
	contains(t, a.must(1, "alliance", "submit", file, "--root", a.root), "refuses") // T-10
	contains(t, a.decide(1, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, "admit", m.request()), "RESTORE")

	a.holders(0, "restore", m.id)
	m.awaitReady()
	a.renew(before, m.declare(0, patience))
	a.audit(m)
}

// A log goes on elsewhere: at another node, with another name and other keys. Its entries, their numbers and their receipts stay.
func TestLogGoesOnElsewhere(t *testing.T) { inMemory(t, testLogGoesOnElsewhere) }

func testLogGoesOnElsewhere(t *testing.T) {
	a := newAlliance(t, 4)
	m := a.all[4]
	before := m.declare(0, patience)
	late := m.declare(0, 0)
	m.awaitFinal()
	next := a.move(m)
	a.renew(before, late, next.declare(0, patience))
	contains(t, next.standing(), "before the log "+m.origin())
	contains(t, next.must(0, cityproof, "history", "not/1", "--node", next.url, "--root", a.root), "not/1 of "+m.id+", in "+next.origin())
	a.audit(next)
}

// move ends a member's node for ever and has its log go on at another one.
func (a *alliance) move(m *member) (next *member) {
	a.t.Helper()
	m.kill()
	next = &member{a: a, id: m.id, name: "new." + m.name, dir: a.file("next"), workspace: m.workspace}
	next.make("https://" + next.name)
	next.takesRoot()
	next.launch()
	next.says("by the registry the log of " + m.id + " is " + m.origin())
	request := a.file("move.json")
	contains(a.t, next.must(0, cityproof, "member", "change", "--config", next.config(), "--set", "address="+next.url, "--set", "grpc="+next.grpc, "--out", request, "--root", a.root), "go on elsewhere")
	a.holders(0, "move", request)
	next.awaitReady()
	copyAll(a.t, m.file("officer.key"), next.file("officer.key"))
	return next
}

// The operator of a city lets an officer go on whose key was stopped. Everybody sees the declaration, and nobody takes it for the city's.
func TestStoppedKeySignsNothingThatCounts(t *testing.T) {
	inMemory(t, testStoppedKeySignsNothingThatCounts)
}

func testStoppedKeySignsNothingThatCounts(t *testing.T) {
	a := newAlliance(t, 4)
	m, key := a.all[1], a.all[1].file("officer-2.key")
	m.must(0, cityproof, "keygen", key, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", key)
	before, code, out := m.sign(key, patience)
	if code != 0 {
		t.Fatal(out)
	}
	m.kill()
	m.own(0, "key", "retire", "officer-2")
	until(t, "the key has its end while the city's node is off", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })

	m.configure(func(text string) string { return strings.Replace(text, "    root: root.json\n", "", 1) })
	m.must(0, cityproofNode, "publisher", "add", strings.TrimSpace(m.must(0, cityproof, "keygen", key, "--public")), "--config", m.config())
	m.start()
	late := m.file("late.yaml")
	if err := errors.Join(os.WriteFile(late, []byte(notice("A late report.")), 0o600), os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600)); err != nil {
		t.Fatal(err)
	}
	m.must(0, cityproof, "publish", late, "--node", m.url, "--trust", m.file("node/trust.json"), "--key", key, "--yes")
	m.stop()
	m.configure(func(text string) string { return strings.Replace(text, "    url:", "    root: root.json\n    url:", 1) })
	m.start()
	a.renew(before, m.declare(0, patience)) // the log goes on
	if m.takes(key) {
		t.Error("the node takes what a stopped key signs")
	}
	contains(t, a.must(3, "receipt", "renew", m.file("late.receipt"), "--root", a.root), "signed by a key that may not sign here")
	a.verify(3, m.file("late.receipt"))
	_, out = a.audited(m)
	contains(t, out, "TRUE "+m.id+":", "signed with a key that had ended")
}
