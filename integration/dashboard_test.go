package integration_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// withMetrics gives the node a debug port from its next start on, and returns that address as a member's.
func (m *member) withMetrics() *member {
	addr := freePorts(m.a.t, 1)[0]
	m.configure(func(text string) string { return text + "debug:\n  listen: " + addr + "\n" })
	return &member{http: addr, url: "http://" + addr}
}

// pilotsMetrics returns the lines of a running pilot whose help says that only a pilot has them.
func pilotsMetrics(t *testing.T) string {
	p, addr := newPilot(t), freePorts(t, 1)[0]
	p.start()
	p.stop()
	noError(t, config.Edit(p.config, map[string]any{"debug.listen": addr}))
	p.start()
	all, _ := (&pilotServer{t: t, machine: newMachine(t), direct: "http://" + addr}).get("/metrics")
	return strings.Join(regexp.MustCompile(`# HELP \S+ Only in a pilot:(.*\n){3}`).FindAllString(all, -1), "")
}

// metric returns the value of a metric at the node's debug port.
func (m *member) metric(debug *member, name string) float64 {
	t := m.a.t
	t.Helper()
	metrics, _, err := m.get(debug, "/metrics")
	noError(t, err)
	found := regexp.MustCompile(`(?m)^` + name + `(?:\{.*\})? (\S+)`).FindSubmatch(metrics)
	if found == nil {
		t.Fatalf("the node has no metric %s", name)
	}
	value, err := strconv.ParseFloat(string(found[1]), 64)
	noError(t, err)
	return value
}

// A rule or panel that names no metric of ours stays silent for ever.
func TestAlertsAndDashboardNameRealMetrics(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := newAlliance(t, 3)
	m := a.all[1]
	debug := m.withMetrics()
	m.stop()
	m.start()
	m.declare(0, patience)
	callBy(t, m.client, "POST", m.url+"/api/v1/declarations", []byte("{}")) // A counter appears with its first count.
	metrics, _, err := m.get(debug, "/metrics")
	noError(t, err)
	if free := m.metric(debug, "cityproof_disk_free_bytes"); free <= 0 || free > 1<<60 {
		t.Errorf("the node says that %v bytes are free", free)
	}
	metrics = append(metrics, pilotsMetrics(t)...)
	for _, file := range []string{"../deploy/alerts.yaml", "../deploy/grafana.json"} {
		names := regexp.MustCompile(`\b(cityproof|process)_[a-z_]+`).FindAllString(string(read(t, file)), -1)
		if len(names) == 0 {
			t.Errorf("%s names no metric", file)
		}
		for _, name := range names {
			if !regexp.MustCompile(`(?m)^`+name+`[{ ]`).Match(metrics) && name != "cityproof_standby_stuck" && name != "cityproof_store_alone" { // Those need a store.
				t.Errorf("%s names %s, which the node does not have", file, name)
			}
		}
	}
}

// An operator's walk heard nothing of either fault.
func TestOperatorHearsOfLostKeysAndSilentWitnesses(t *testing.T) {
	inMemory(t, testOperatorHearsOfLostKeysAndSilentWitnesses)
}

func testOperatorHearsOfLostKeysAndSilentWitnesses(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	debug := m.withMetrics()
	await := func(name string, want float64) {
		t.Helper()
		until(t, fmt.Sprint(name, " is ", want), func() bool { return m.metric(debug, name) == want })
	}
	m.declare(0, patience)
	m.killFinal()
	m.loses("state")
	m.start()
	await("cityproof_witness_down", 1)
	m.newWitnessKeys()
	m.stop()
	m.start()
	await("cityproof_witness_down", 0)
	await("cityproof_witnesses_spare", 1)
	a.all[2].kill()
	a.all[3].kill()
	await("cityproof_witnesses_spare", -1)
	m.stop()
	m.start() // It asks the witnesses at once, as it otherwise does every hour.
	await("cityproof_log_not_cosigned", 1)
	a.all[2].start()
	await("cityproof_witnesses_spare", 0)
	await("cityproof_log_not_cosigned", 0)
}

// An operator's walk was told to replace the keys of a healthy witness, and was not told that its own lost one left no spare.
func TestWitnessIsReportedOnlyIfItCannotSign(t *testing.T) {
	inMemory(t, testWitnessIsReportedOnlyIfItCannotSign)
}

func testWitnessIsReportedOnlyIfItCannotSign(t *testing.T) {
	hooks := new(sync.Map)
	refusing := hook(func(w http.ResponseWriter, r *http.Request) bool {
		refuses := r.Method == http.MethodPost && strings.HasPrefix(r.URL.Path, "/witness/")
		if refuses {
			http.NotFound(w, r)
		}
		return refuses
	})
	hooks.Store(city, refusing)
	a := frontedBy(t, hooks)
	m := a.all[1]
	m.declare(0, patience)
	status := func() string {
		out, _ := a.on(a.visitor, cityproof, "alliance", "status", "--root", a.root)
		return unwrap(out)
	}
	contains(t, status(), "the witness "+m.id+" signs nothing")
	hooks.Store(city, hook(func(w http.ResponseWriter, _ *http.Request) bool { fmt.Fprint(w, "<html>hello</html>"); return true }))
	contains(t, status(), "the node of "+m.id+" does not answer")
	hooks.Clear() // Now it could sign, but no round has needed it.
	if out := status(); strings.Contains(out, "the witness ") || !strings.Contains(out, "root.json version 1") {
		t.Errorf("the status of a healthy alliance:\n%s", out)
	}
	hooks.Store(city, refusing)
	contains(t, status(), "the witness "+m.id+" has stopped signing; it last signed on")
	hooks.Clear()

	debug := m.withMetrics()
	m.killFinal()
	m.loses("state")
	m.start()
	contains(t, status(), "the witness "+m.id+" signs nothing")
	until(t, "no witness is spare", func() bool { return m.metric(debug, "cityproof_witnesses_spare") == 0 })
	m.newWitnessKeys() // root.json still names the old ones.
	m.stop()
	m.start()
	contains(t, status(), "the witness "+m.id+" signs nothing")
	a.all[2].kill()
	until(t, "a witness is missing", func() bool { return m.metric(debug, "cityproof_witnesses_spare") == -1 })
}
