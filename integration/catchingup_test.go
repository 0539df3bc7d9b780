package integration_test

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/tile"
)

func TestRegistryThatIgnoresANewRootStopsNoCity(t *testing.T) {
	inMemory(t, testRegistryThatIgnoresANewRootStopsNoCity)
}

func testRegistryThatIgnoresANewRootStopsNoCity(t *testing.T) {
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
	// Without the new version the registry can't grow.
	e.goOn(head)
	e.show(e.anchor(""), "mirror", 0, a.all[1:]...)
}

func TestWitnessCatchesUpWithAFormerMember(t *testing.T) {
	inMemory(t, testWitnessCatchesUpWithAFormerMember)
}

func testWitnessCatchesUpWithAFormerMember(t *testing.T) {
	a, hooks := fronted(t)
	m := a.admitFifth()
	m.declare(0, patience)
	a.all[3].stop()
	r := m.declare(0, patience)
	m.own(0, "member", "leave")
	hooks.Store(a.all[2].id, func(w http.ResponseWriter, _ *http.Request) bool { w.WriteHeader(http.StatusForbidden); return true })
	a.all[3].start()
	a.all[1].declare(0, patience)
	m.kill()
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
	inMemory(t, testRegistryThatGrowsFastStopsNoCity)
}

func testRegistryThatGrowsFastStopsNoCity(t *testing.T) {
	a, hooks := fronted(t)
	e := impersonate(t, a.all[0], "/registry")
	for _, m := range a.all {
		hooks.Store(m.id, func(_ http.ResponseWriter, r *http.Request) bool {
			if r.Header.Get("Near") == "" && asksWitness(r) {
				time.Sleep(400 * time.Millisecond) // The witnesses are far from the city.
			}
			return false
		})
	}
	m, two := a.all[3], a.all[1:3]
	e.asks = &http.Client{Transport: near{cmp.Or(e.client.Transport, http.DefaultTransport)}}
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
