package integration_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// A stopped key counts below its end, and the log's node can put that end off. Here the witnesses hold it back instead, by
// refusing this log. Whatever the key signs meanwhile must not count, and the log must go on afterwards.
func TestStoppedKeyGainsNothingFromALateEnd(t *testing.T) {
	inMemory(t, testStoppedKeyGainsNothingFromALateEnd)
}

func testStoppedKeyGainsNothingFromALateEnd(t *testing.T) {
	a, hooks := fronted(t)
	var debug []*member
	for _, o := range a.all {
		debug = append(debug, o.withMetrics())
		o.stop()
		o.start()
	}
	allKnowTheRegistry := func() {
		for _, d := range debug {
			until(t, "a witness has the whole registry", func() bool {
				metrics, _, _ := a.all[0].get(d, "/metrics")
				size := a.all[0].head("/registry/log/checkpoint").Size
				return regexp.MustCompile(fmt.Sprintf(`(?m)^cityproof_registry_size.* %d$`, size)).Match(metrics)
			})
		}
	}
	m := a.admitFifth()
	key := m.file("officer-2.key")
	m.must(0, cityproof, "keygen", key, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", key)
	pledgeToErase(t, m)
	e := impersonate(t, m, "")
	leaf, sum := findEntry(t, e.base, "com/1")
	e.show(e.show(e.branch(), "mirror", 4, a.all[:4]...), "witness", 4, a.all[:4]...)
	var held atomic.Bool
	held.Store(true)
	for _, o := range a.all[:4] {
		hooks.Store(o.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			request, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(request))
			return held.Load() && bytes.Contains(request, []byte(m.origin())) && refusing("/witness/add-checkpoint")(w, r)
		}))
	}
	m.own(0, "key", "retire", "officer-2")
	allKnowTheRegistry()
	stop := a.all[0].head("/registry/log/checkpoint").Size
	until(t, "the registry has dated the stop", func() bool { return a.all[0].head("/registry/log/final").Size > stop })
	allKnowTheRegistry()
	dated := time.Now()
	until(t, "the mirrors' twelve polls of grace are over", func() bool { return time.Since(dated) > 8*time.Second })
	noError(t, os.Rename(key, m.file("officer.key")))
	late := e.branch(erasureNotice(t, e, 9, leaf, sum))
	e.show(late, "mirror", 0, a.all[:4]...)
	held.Store(false)
	until(t, "the key has its end", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
	contains(t, m.standing(), fmt.Sprint("it counts for entries below ", len(e.base)))
	allKnowTheRegistry()
	e.show(e.show(late, "mirror", 2, a.all[1:3]...), "witness", 4, a.all[:4]...)
}

// The new log's mirrors meet the key's old entries for the first time, and the key can end only once they have signed.
func TestMovedLogStartsWhileAKeyWaitsForItsEnd(t *testing.T) {
	inMemory(t, testMovedLogStartsWhileAKeyWaitsForItsEnd)
}

func testMovedLogStartsWhileAKeyWaitsForItsEnd(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	key := m.file("officer-2.key")
	m.must(0, cityproof, "keygen", key, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", key)
	receipt, code, out := m.sign(key, patience)
	if code != 0 {
		t.Fatal(out)
	}
	next, request := m.askToMove("second")
	a.holders(0, "move", request)
	until(t, "the old log has ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })
	m.kill()
	m.own(0, "key", "retire", "officer-2")
	stopped := time.Now()
	until(t, "the mirrors' twelve polls of grace are over", func() bool { return time.Since(stopped) > 12*time.Second })
	next.start()
	next.declare(0, patience)
	a.renew(receipt)
}

// A thief can leave the witnesses at two heads just when the mirrors stop signing. The key must still end.
func TestKeyEndsWhileTheWitnessesAreSplit(t *testing.T) {
	inMemory(t, testKeyEndsWhileTheWitnessesAreSplit)
}

func testKeyEndsWhileTheWitnessesAreSplit(t *testing.T) {
	a, hooks := fronted(t)
	m := a.admitFifth()
	m.must(0, cityproof, "keygen", m.file("officer-2.key"), "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", m.file("officer-2.key"))
	m.declare(0, patience)
	e := impersonate(t, m, "")
	var closed atomic.Bool
	for _, o := range a.all[:4] {
		hooks.Store(o.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			return closed.Load() && refusing(client.MirrorURL("", m.origin())+"/add-checkpoint")(w, r)
		}))
	}
	held := e.show(e.branch([]byte("one more")), "mirror", 2, a.all[1:3]...)
	closed.Store(true)
	e.show(held, "witness", 2, a.all[1:3]...)
	m.own(0, "key", "retire", "officer-2")
	until(t, "the key has its end", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
	contains(t, m.standing(), fmt.Sprint("it counts for entries below ", len(e.base)+1))
}

// The registry's node shows a retirement only to the witnesses, and falls silent. Their mirrors then refuse that key, so the
// city's node must refuse it too.
func TestHiddenRetirementStopsNoCity(t *testing.T) { inMemory(t, testHiddenRetirementStopsNoCity) }

func testHiddenRetirementStopsNoCity(t *testing.T) {
	a := fourWithoutAnchors(t)
	m, witnesses := a.admitFifth(), a.all[1:4]
	key := m.file("officer-2.key")
	m.must(0, cityproof, "keygen", key, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", key)
	until(t, "the key counts", func() bool { return m.takes(key) })
	m.declare(0, patience)
	m.own(0, "member", "change", "--drop", "officer-2", "--no-submit", "--out", a.file("retire.json"))
	retire := read(t, a.file("retire.json"))
	e := impersonate(t, a.all[0], "/registry")
	h := e.show(e.show(e.enters(retire), "mirror", 3, witnesses...), "witness", 3, witnesses...)
	e.base, e.signed = e.shown.Load().Entries, h.Held
	_, err := e.roster.Apply(e.base[len(e.base)-1], retire)
	noError(t, err)
	e.show(e.show(e.anchor(""), "mirror", 3, witnesses...), "witness", 3, witnesses...)
	noError(t, e.server.Close())
	stopped := time.Now()
	until(t, "the mirrors' twelve polls of grace are over", func() bool { return time.Since(stopped) > 8*time.Second })
	if _, code, out := m.sign(key, 0); code == 0 {
		t.Errorf("the city's node takes the retired key:\n%s", out)
	}
	m.declare(0, patience)
}

// The registry's node shows a city's new log keys to one witness only, which then refuses the old ones.
func TestChangeThatOneWitnessKnowsBecomesFinal(t *testing.T) {
	inMemory(t, testChangeThatOneWitnessKnowsBecomesFinal)
}

func testChangeThatOneWitnessKnowsBecomesFinal(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	m.declare(0, patience)
	ed, pq := m.newLogKeys()
	m.stop()
	m.start()
	m.own(0, "member", "change", "--new", ed, "--new", pq, "--no-submit", "--out", a.file("keys.json"))
	e := impersonate(t, a.all[0], "/registry")
	e.show(e.show(e.enters(read(t, a.file("keys.json"))), "mirror", 3, a.all[1:4]...), "witness", 1, a.all[1])
	noError(t, e.server.Close())
	until(t, "the city's node has the change", func() bool {
		f, _, _ := m.get(m, "/"+client.FinalPath(registryLog))
		return bytes.Contains(f, fmt.Appendf(nil, `%s\n%d\n`, registryLog, len(e.base)+1))
	})
	m.declare(0, patience)
}

// What a mirror signs under an origin stays. So it must not sign for a member whose admission a move of the registry can drop.
func TestMirrorWaitsForAFinalAdmission(t *testing.T) { inMemory(t, testMirrorWaitsForAFinalAdmission) }

func testMirrorWaitsForAFinalAdmission(t *testing.T) {
	a, hooks := fronted(t)
	four := slices.Clone(a.all)
	ghost := a.newMember("xx-ghost", "applicant.example")
	a.all = four
	admission := make(chan []byte, 1)
	hooks.Store(four[0].id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/registry/submit" {
			return false
		}
		b, _ := io.ReadAll(r.Body)
		admission <- b
		w.WriteHeader(http.StatusUnprocessableEntity)
		return true
	}))
	a.on(a.visitor, cityproof, "alliance", "admit", ghost.request(), "--key", a.holder("secretariat-1"), "--key", a.holder("secretariat-2"), "--root", a.root)
	e := impersonate(t, four[0], "/registry")
	hooks.Store(four[3].id, refusing("/witness/"))
	e.show(e.show(e.enters(<-admission), "mirror", 3, four[1:]...), "witness", 2, four[1:3]...)
	g := &impostor{member: ghost, t: t, log: ghost.origin(), keys: thiefOf(t, ghost.origin(), ghost.file("node/keys"))}
	junk := g.branch([]byte("junk"))
	g.serve("/log", nil)
	g.show(junk, "mirror", 0, four[1:3]...)
	hooks.Clear()
	until(t, "the admission is final", func() bool {
		code, _ := callBy(t, ghost.client, http.MethodPost, four[1].url+client.MirrorURL("", ghost.origin())+"/add-checkpoint", append([]byte("old 0\n\n"), junk.Note...))
		return code == http.StatusOK
	})
}

// A city's last final head knows that a key was stopped, and then other witnesses sign that key's end. The
// node's receipts must not wait for its next round, which may be an hour away.
func TestReceiptsLearnOfAnEndThatOtherWitnessesSigned(t *testing.T) {
	inMemory(t, testReceiptsLearnOfAnEndThatOtherWitnessesSigned)
}

func testReceiptsLearnOfAnEndThatOtherWitnessesSigned(t *testing.T) {
	a := fourWithoutAnchors(t)
	m, key := a.all[1], a.file("officer-2.key")
	m.must(0, cityproof, "keygen", key, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", key)
	until(t, "the second officer publishes", func() bool { _, code, _ := m.sign(key, patience); return code == 0 })
	path := fmt.Sprintf("/api/v1/receipts/%s/%d.receipt", m.id, m.final().Size-1)
	verdict := func() (string, int) {
		file, _, err := m.get(m, path)
		noError(t, errors.Join(err, os.WriteFile(a.file("served.receipt"), file, 0o600)))
		return a.on(a.visitor, cityproof, "verify", "--root", a.root, a.file("served.receipt"))
	}

	mend := a.refuse(a.all[3])
	m.own(0, "key", "retire", "officer-2")
	m.declare(0, patience)
	out, _ := verdict()
	contains(t, out, "does not say yet from which entry on")
	mend()
	a.refuse(a.all[2])
	until(t, "the key has its end", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
	until(t, "the node's receipt is true", func() bool { _, code := verdict(); return code == 0 })
}
