package integration_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// A stopped key counts below its end, and the log's node can put that end off. Here the witnesses hold it back instead, by
// refusing this log. Whatever the key signs meanwhile must not count, and the log must go on afterwards.
func TestStoppedKeyGainsNothingFromALateEnd(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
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
	testenv.Long(t)
	t.Parallel()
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
func TestHiddenRetirementStopsNoCity(t *testing.T) {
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
