package integration_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

func TestRegistryThatIgnoresANewRootStopsNoCity(t *testing.T) {
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	a.all[1].declare(0, patience)
	first := a.root
	a.nextRoot() // the yearly renewal: same witnesses, same registry
	next := a.root
	a.root = first
	e := impersonate(t, a.all[0], "/registry")
	two := a.all[1:3]
	head := e.show(e.show(e.anchor(""), "mirror", 2, two...), "witness", 2, two...)
	copyAll(t, next, a.all[3].file("node/root.2.json")) // or the hostile witness serves it
	for _, m := range a.all[1:] {
		m.logged("a new version of root.json")
	}
	for _, m := range a.all[1:] {
		m.declare(0, patience)
	}
	// Without the new version the registry can't grow, so keys that it replaced can sign no act.
	e.goOn(head)
	e.show(e.anchor(""), "mirror", 0, a.all[1:]...)
}

func TestWitnessCatchesUpWithAFormerMember(t *testing.T) {
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	m := a.newMember("xx-gone", "gone.example")
	m.takesRoot()
	m.start()
	a.admit(m)
	m.declare(0, patience)
	a.all[3].stop()
	r := m.declare(0, patience)
	m.killFinal()
	m.own(0, "member", "leave")
	a.all[3].start()
	witnessed := client.WitnessURL("", m.name+"/log") + "/checkpoint"
	until(t, "the witness that was away has the last head", func() bool { return a.all[3].head(witnessed).Size == a.all[1].head(witnessed).Size })
	a.all[2].kill()
	a.renew(r)
}

func asksWitness(r *http.Request) bool {
	return r.Method == http.MethodPost && strings.HasPrefix(r.URL.Path, "/witness/")
}

// near marks the attacker's requests, which are not delayed.
type near struct{ http.RoundTripper }

func (n near) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Near", "1") // stands for pipelining: the attacker need not wait for answers
	return n.RoundTripper.RoundTrip(r)
}

func TestRegistryThatGrowsFastStopsNoCity(t *testing.T) {
	a := onThisMachine(t, noAnchors)
	house := a.house
	var far atomic.Bool
	a.house = func(m *member) {
		house(m)
		proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: m.http})
		proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(502) }
		front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			if far.Load() && r.Header.Get("Near") == "" && asksWitness(r) {
				time.Sleep(400 * time.Millisecond)
			}
			r.Body = io.NopCloser(bytes.NewReader(body))
			proxy.ServeHTTP(w, r)
		}))
		t.Cleanup(front.Close)
		m.url = front.URL
	}
	a.found(3)
	a.begin()
	e := impersonate(t, a.all[0], "/registry")
	far.Store(true)
	m, two := a.all[3], a.all[1:3]
	e.asks = &http.Client{Transport: near{http.DefaultTransport}}
	grow := func() { e.goOn(e.show(e.show(e.anchor(""), "mirror", 2, two...), "witness", 2, two...)) }
	grow()
	done := make(chan string, 1)
	go func() {
		_, code, out := m.sign(m.file("officer.key"), patience)
		done <- fmt.Sprintf("exit %d: %s", code, out)
	}()
	for tick := time.Tick(100 * time.Millisecond); len(done) == 0 && len(e.base) < tile.FullWidth-1; <-tick {
		grow()
	}
	if late, out := len(done) == 0, <-done; late || !strings.HasPrefix(out, "exit 0") {
		t.Errorf("the declaration did not become final while the registry grew to %d entries; %s", len(e.base), out)
	}
}
