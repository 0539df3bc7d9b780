package integration_test

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestPilotsCityJoinsAnAllianceWithItsWholeLog(t *testing.T) {
	inMemory(t, testPilotsCityJoinsAnAllianceWithItsWholeLog)
}

func testPilotsCityJoinsAnAllianceWithItsWholeLog(t *testing.T) {
	const notice = "nobody independent"
	has := func(out string, texts ...string) {
		t.Helper()
		for _, text := range texts {
			if !strings.Contains(unwrap(out), text) {
				t.Errorf("%q is missing in:\n%s", text, out)
			}
		}
	}
	p := newPilot(t)
	p.start()
	c, other := p.addCity("nl-dorp"), p.addCity("nl-veen")
	has(p.publish(0, c, "bridges"), notice)
	receipt := filepath.Join(c.dir, "bridges.receipt")
	scores := p.must(0, cityproof, "scores", "--root", p.root)

	a := newAlliance(t, 3)
	ports := freePorts(t, 2)
	leave := func(want int, city, join string, flags ...string) string {
		t.Helper()
		return p.must(want, cityproofNode, append([]string{"leave-pilot", city, "--dir", p.dir, "--join", join}, flags...)...)
	}
	has(leave(2, "xx-secretariat", a.all[0].url, "--yes"), "no city of this pilot")
	has(leave(2, c.id, p.url, "--yes"), p.url+" is a pilot")
	has(leave(2, c.id, a.all[0].url), "officer", "publish its records anew", "needs a terminal")
	has(leave(1, c.id, a.all[0].url, "--yes", "--fingerprint", "00"), "another fingerprint")
	out := leave(0, c.id, a.all[0].url, "--yes", "--http-port", strings.Split(ports[0], ":")[1], "--grpc-port", strings.Split(ports[1], ":")[1])
	has(out, "cityproof audit --root ")
	invitation := regexp.MustCompile(`http\S+/#\w+`).FindString(out)
	has(leave(0, c.id, a.all[0].url), "already", invitation)
	if _, status := p.get("/" + c.id + "/log/checkpoint"); status != http.StatusBadGateway {
		t.Errorf("before its node runs, the city's address answers %d", status)
	}

	m := &member{machine: newMachine(t), a: a, id: c.id, dir: c.dir, url: c.url, client: clientOn(a.visitor)}
	noError(t, os.Symlink(filepath.Join(p.dir, "cities", c.id), m.file("node")))
	t.Cleanup(m.end)
	m.start()
	p.must(0, cityproof, "join-request", invitation, "--name", "Dorp", "--key", c.key, "--key", m.file("recovery.key"), "--out", m.request())
	a.admit(m)
	p.must(3, cityproof, "verify", receipt, "--root", a.root)
	a.renew(receipt)
	pilotRoot := p.root
	p.root = a.root
	out = p.publish(0, c, "locks") + p.must(0, cityproof, "verify", receipt, "--root", a.root) + p.must(0, cityproof, "audit", "--root", a.root)
	if has(out, "not/2", "TRUE: the registry and these logs verify, and"); strings.Contains(out, notice) {
		t.Error("the alliance is called a pilot")
	}
	p.await("/"+c.id+"/en/records/"+c.id+"/not/1", "/line.js")

	// The pilot goes on, and the next city can leave it too.
	p.root = pilotRoot
	p.publish(0, other, "dikes")
	if out := p.must(0, cityproof, "audit", "--root", p.root); strings.Contains(out, "Problems") {
		t.Errorf("the audit of a healthy pilot:\n%s", out)
	}
	leave(0, other.id, a.all[0].url, "--yes")
	p.await("/en/records/"+other.id+"/not/1", notice)

	p.stop()
	archives, err := filepath.Glob(filepath.Join(p.dir, "archives", "*"+c.id))
	if err != nil || len(archives) != 1 {
		t.Fatalf("archives: %q, %v", archives, err)
	}
	a.must(0, "audit", "--root", p.root, "--from", archives[0])
	if again := a.must(0, "scores", "--root", p.root, "--node", archives[0]); again != scores {
		t.Errorf("the archive's scores:\n%s\nthe pilot's:\n%s", again, scores)
	}
}

func TestPilotsProofLineIsNeverGreen(t *testing.T) {
	run := testenv.Browser(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "bridges")
	const record = "/nl-dorp/en/records/nl-dorp/not/1"
	p.await(record, "bridges")
	run(t, "pilot.js", map[string]any{"record": p.url + record})
}
