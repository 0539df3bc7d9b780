package integration_test

import (
	"fmt"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// hook answers in place of a node if it returns true.
type hook = func(w http.ResponseWriter, r *http.Request) bool

// fronted founds an alliance of four. Each node is behind a proxy, which takes a hook by member id.
func fronted(t *testing.T) (*alliance, *sync.Map) {
	hooks := new(sync.Map)
	return frontedBy(t, hooks), hooks
}

// frontedBy is like fronted, with hooks that hold from the founding on.
func frontedBy(t testing.TB, hooks *sync.Map) *alliance {
	a := onThisMachine(t, noAnchors)
	house := a.house
	a.house = func(m *member) {
		house(m)
		proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: m.http})
		proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
		proxy.Transport = m.client.Transport
		front := serveOn(t, m.machine, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if h, ok := hooks.Load(m.id); !ok || !h.(hook)(w, r) {
				proxy.ServeHTTP(w, r)
			}
		}))
		m.url = front.URL
	}
	a.found(3)
	a.begin()
	return a
}

func (a *alliance) admitFifth() *member {
	m := a.newMember("xx-fifth", "fifth.example")
	m.takesRoot()
	m.start()
	a.admit(m)
	return m
}

// refusing answers 404 for the paths of a city's log that contain part.
func refusing(part string) hook {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, part) || strings.Contains(r.URL.Path, client.FinalPath(registryLog)[6:]) || strings.Contains(r.URL.Path, "/bundle/") {
			return false
		}
		w.WriteHeader(http.StatusNotFound)
		return true
	}
}

func TestRetiredKeyFramesNoCity(t *testing.T) { inMemory(t, testRetiredKeyFramesNoCity) }

func testRetiredKeyFramesNoCity(t *testing.T) {
	a, hooks := fronted(t)
	evil, m := a.admitFifth(), a.all[1]
	m.declare(0, patience)
	old := thiefOf(t, m.origin(), m.file("node/keys"))
	ed, pq := m.newLogKeys()
	m.stop()
	m.start()
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	until(t, "the old keys have ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })
	m.declare(0, patience)
	a.audit(m)
	note, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: m.origin(), Size: 1, Root: proof.Hash{1}}, time.Now(), old...)
	noError(t, err)
	hooks.Store(evil.id, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != client.WitnessURL("", m.origin())+"/checkpoint" {
			return false
		}
		_, _ = w.Write(note)
		return true
	})
	if code, out := a.audited(m); code != 0 {
		t.Errorf("exit %d\n%s", code, out)
	}
}

func TestStrangerCannotPassForACity(t *testing.T) { inMemory(t, testStrangerCannotPassForACity) }

func testStrangerCannotPassForACity(t *testing.T) {
	a, _ := fronted(t)
	f := &member{a: a, id: city, dir: a.file("fake"), workspace: a.all[1].workspace}
	a.house(f)
	t.Cleanup(f.kill)
	key := a.file("fake.key")
	a.must(0, "keygen", key, "--plain")
	f.must(0, cityproofNode, "init", "--city", city, "--url", "https://www.kanaalstad.example", "--dir", f.file("node"), "--http", f.http, "--grpc", f.grpc,
		"--publisher", strings.TrimSpace(a.must(0, "keygen", key, "--public")))
	f.start()
	if _, code, out := f.sign(key, 0); code != 1 || !strings.Contains(out, "claims to be "+city) {
		t.Errorf("publish: exit %d\n%s", code, out)
	}
}

func TestWatchIsNotMisled(t *testing.T) { inMemory(t, testWatchIsNotMisled) }

func testWatchIsNotMisled(t *testing.T) {
	a, hooks := fronted(t)
	m := a.admitFifth()
	publish := func(key, text string) {
		if _, code, out := m.publish(m.file(key), patience, map[string]string{"air.yaml": text}, "air.yaml"); code != 0 {
			t.Fatal(out)
		}
	}
	publish("officer.key", strings.Replace(fmt.Sprintf(sensors, time.Now().Format(time.DateOnly)), "mode: endless", "mode: fixed, duration: 14 days", 1))
	w := a.watch(t, "--every", "2s", m.id)
	w.want(m.id, watch.State, m.origin())

	// A new officer weakens a promise, and the city withholds the bodies.
	m.must(0, cityproof, "keygen", m.file("officer-2.key"), "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", m.file("officer-2.key"))
	hooks.Store(m.id, refusing("/log/bodies/"))
	publish("officer-2.key", "amend: air-measurements\nreason: It takes longer.\nset:\n  keeps[quarter hour values]: 60 days\n")
	w.want(m.id, watch.Weakened, "60")
	if n := w.count(m.id, watch.Alarm); n > 0 {
		t.Errorf("%d alarms about the new officer", n)
	}

	for _, o := range append(a.all[:4:4], m) {
		hooks.Store(o.id, refusing("/tile/"))
	}
	if out, code := a.on(a.visitor, cityproof, "watch", "--once", "--root", a.root, m.id); code != 3 {
		t.Errorf("watch --once of a log that nobody serves: exit %d, want 3\n%s", code, out)
	}
}
