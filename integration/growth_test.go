package integration_test

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

// follower is a server that runs cityproof-node follow.
type follower struct {
	*pilotServer
	id string
}

// follow starts a copy of the pilot, on a machine of its own.
func (p *pilotServer) follow(id string, flags ...string) *follower {
	p.t.Helper()
	f := &follower{newPilot(p.t), id}
	f.url = "http://" + p.freeAddress()
	f.dir, f.direct = filepath.Join(f.home, "copy"), f.url
	f.config = filepath.Join(f.dir, "node.yaml")
	f.must(0, cityproofNode, append([]string{"follow", p.url, "--dir", f.dir, "--id", id, "--url", f.url, "--grpc", p.freeAddress(), "--yes", "--no-start"}, flags...)...)
	if _, isBenchmark := p.t.(*testing.B); !isBenchmark {
		noError(p.t, config.Edit(f.config, map[string]any{"peers.poll": "1s"}))
	}
	f.start()
	return f
}

func (f *follower) start(flags ...string) {
	f.t.Helper()
	f.launchAs(append([]string{"follow", "--dir", f.dir}, flags...))
	f.await("/root.json", "")
}

// growth is a pilot with three partners, and their people's keys.
type growth struct {
	*pilotServer
	partners []*follower
	requests []string
	plan     []string // the flags of grow
	crossing string
}

func (p *pilotServer) newKey(name, role string) string {
	file := p.file(name)
	p.must(0, cityproof, "keygen", file, "--role", role, "--plain")
	return strings.TrimSpace(p.must(0, cityproof, "keygen", file, "--public"))
}

func (p *pilotServer) findPartners() *growth {
	p.t.Helper()
	g := &growth{pilotServer: p, crossing: filepath.Join(p.home, "crossing.json")}
	g.plan = []string{"--grpc", p.freeAddress(), "--root-key", p.newKey("root.key", "root"),
		"--secretariat-key", p.newKey("admits-1.key", "secretariat") + "," + p.newKey("admits-2.key", "secretariat")}
	for _, id := range []string{"nl-library", "nl-newsroom", "nl-capital"} {
		f := p.follow(id, "--name", "The "+id[3:], "--plain")
		g.partners, g.requests = append(g.partners, f), append(g.requests, filepath.Join(f.dir, id+".join.json"))
		g.plan = append(g.plan, "--root-key", f.newKey("root.key", "root"))
	}
	for _, f := range g.partners {
		f.await("/en/cities/xx-secretariat", "")
		f.awaitRegistry()
	}
	return g
}

// awaitRegistry waits for what grow asks for, which may come after the pages.
func (f *follower) awaitRegistry() {
	file, _ := f.get("/root.json")
	v, err := root.Parse([]byte(file))
	noError(f.t, err)
	f.await("/"+client.FinalPath(v.Terms.Registry.Origin), "")
}

func (g *growth) draft(want int, flags ...string) string {
	g.t.Helper()
	return g.must(want, cityproofNode, slices.Concat([]string{"grow", "--dir", g.dir, "--out", g.crossing, "--yes"}, g.requests, g.plan, flags)...)
}

func (f *follower) vouch(want int, file string) string {
	f.t.Helper()
	return unwrap(f.must(want, cityproofNode, "vouch", file, "--dir", f.dir, "--key", f.file("root.key"), "--yes"))
}

// complete takes a drafted crossing to its end.
func (g *growth) complete() {
	g.t.Helper()
	for _, f := range g.partners {
		g.must(1, cityproofNode, "grow", "--dir", g.dir, "--finish", g.crossing)
		f.vouch(0, g.crossing)
	}
	g.must(0, cityproofNode, "grow", "--dir", g.dir, "--finish", g.crossing)
	g.restartAsHost()
}

func (g *growth) restartAsHost() {
	g.t.Helper()
	g.kill()
	g.start()
	g.root = g.crossing
	g.admit(g.requests...)
	g.awaitTrue()
}

func (g *growth) admit(requests ...string) {
	g.t.Helper()
	for _, key := range []string{"admits-1.key", "admits-2.key"} {
		g.must(0, cityproof, append([]string{"alliance", "admit", "--root", g.crossing, "--yes", "--key", g.file(key)}, requests...)...)
	}
}

// awaitTrue waits until the host serves a final head of each of its logs, and a stranger's audit says TRUE.
func (g *growth) awaitTrue() {
	g.t.Helper()
	v, err := folder.ReadRoot(g.crossing)
	noError(g.t, err)
	nodes := &remote.Nodes{Network: networkOf(g.machine)}
	defer nodes.Close()
	var report *audit.AllianceReport
	for begun := time.Now(); time.Since(begun) < 5*patience; time.Sleep(2 * time.Second) {
		report, err = audit.Alliance(g.t.Context(), audit.AllianceOptions{Root: v, Open: nodes.Open, AsOf: time.Now()})
		noError(g.t, err)
		if report.Verdict == audit.False || report.Verdict == audit.True && g.isServing(report) {
			break
		}
	}
	if report.Verdict != audit.True || !g.isServing(report) {
		g.t.Fatalf("the host does not serve all logs, or the audit says %s: %q", report.Verdict, report.Reasons)
	}
}

func (g *growth) isServing(report *audit.AllianceReport) bool {
	return !slices.ContainsFunc(report.Members, func(m audit.MemberReport) bool {
		_, status := g.get("/" + client.FinalPath(m.Origin))
		return status != http.StatusOK
	})
}

func (g *growth) fingerprint() string {
	text, _ := g.partners[0].get("/root.json")
	v, err := root.Parse([]byte(text))
	noError(g.t, err)
	return v.ID.String()
}

func (g *growth) holders() (keys []string) {
	for _, f := range g.partners {
		keys = append(keys, filepath.Join(f.home, "root.key"))
	}
	return keys
}

// prepareRecovery goes on from a folder that holds only the keys and settings.
func (g *growth) prepareRecovery() {
	g.t.Helper()
	if out := g.must(1, cityproofNode, g.restoring(g.file("saved"))...); !strings.Contains(out, "recover-host") {
		g.t.Fatalf("a restore with a loss says:\n%s", out)
	}
	g.must(0, cityproofNode, "recover-host", "--dir", g.dir)
}

// signRecovery has all partners sign, and returns the file.
func (g *growth) signRecovery() string {
	g.t.Helper()
	batch := filepath.Join(g.dir, "recovery.json")
	for _, f := range g.partners {
		f.must(0, cityproof, "use", f.url, "--yes")
		f.must(0, cityproof, "alliance", "sign", batch, "--key", f.file("root.key"), "--yes")
	}
	return batch
}

func (g *growth) submitRecovery(batch string) {
	g.t.Helper()
	g.must(0, cityproof, "alliance", "submit", batch)
	g.must(0, cityproof, "alliance", "submit", batch)
	g.awaitTrue()
}
