package integration_test

import (
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// askToJoin restarts a copy with a request that carries a new root key, and returns that request's file.
func (f *follower) askToJoin(flags ...string) string {
	f.t.Helper()
	f.stop()
	f.must(0, cityproofNode, append([]string{"follow", "--dir", f.dir, "--name", "The " + f.id[3:], "--plain", "--root-key", f.newKey("root.key", "root"), "--no-start"}, flags...)...)
	f.start()
	return filepath.Join(f.dir, f.id+".join.json")
}

func (f *follower) rootKey() string {
	return strings.TrimSpace(f.must(0, cityproof, "keygen", "root.key", "--public"))
}

// findPartnersWithKeys is findPartners for requests that carry their root keys. Each copy has begun at another address.
func (p *pilotServer) findPartnersWithKeys() *growth {
	p.t.Helper()
	g := &growth{pilotServer: p, crossing: filepath.Join(p.home, "crossing.json")}
	g.plan = []string{"--grpc", p.freeAddress(), "--root-key", p.newKey("root.key", "root"),
		"--secretariat-key", p.newKey("admits-1.key", "secretariat") + "," + p.newKey("admits-2.key", "secretariat")}
	for _, id := range []string{"nl-library", "nl-newsroom", "nl-capital"} {
		f := p.follow(id)
		f.await("/en/cities/xx-secretariat", "")
		f.url = "http://" + p.freeAddress()
		f.direct = f.url
		g.partners = append(g.partners, f)
		g.requests = append(g.requests, f.askToJoin("--url", f.url))
	}
	for _, f := range g.partners {
		f.await("/en/records.csv", f.url+"/en/records/nl-dorp/not/1")
		f.awaitRegistry()
	}
	return g
}

// signReplacement has both people who admit, the host's holder and some partners sign.
func (g *growth) signReplacement(partners ...*follower) {
	g.t.Helper()
	for _, key := range []string{"admits-2.key", "root.key"} {
		g.must(1, cityproof, "alliance", "submit", "replacement.json", "--root", g.crossing)
		g.must(0, cityproof, "alliance", "sign", "replacement.json", "--key", key, "--root", g.crossing, "--yes")
	}
	for _, f := range partners {
		f.must(0, cityproof, "alliance", "sign", filepath.Join(g.home, "replacement.json"), "--key", "root.key", "--root", g.crossing, "--yes")
	}
}

// wantReplaced submits the replacement, and shows that the newcomer witnesses and holds a root key in the old partner's place.
func (g *growth) wantReplaced(old, newcomer *follower, town pilotCity) {
	g.t.Helper()
	for range 2 {
		g.wantIn(g.must(0, cityproof, "alliance", "submit", "replacement.json", "--root", g.crossing), "Every witness has begun every log")
	}
	var status struct {
		Members     map[string]string
		RootHolders map[string]string `json:"root_holders"`
	}
	noError(g.t, json.Unmarshal([]byte(g.must(0, cityproof, "alliance", "status", "--json", "--root", g.crossing)), &status))
	if status.Members[old.id] != "was removed" || status.Members[newcomer.id] != "member and witness" || status.RootHolders[newcomer.rootKey()] != newcomer.id {
		g.t.Fatalf("after the replacement, the status is %+v", status)
	}
	g.must(0, cityproof, "alliance", "next-root", "--root", g.crossing, "--out", "renewal.json")
	text, _ := newcomer.get("/root.json")
	noError(g.t, os.WriteFile(filepath.Join(g.home, "replaced.json"), []byte(text), 0o600))
	for f, want := range map[*follower]int{old: 1, newcomer: 0} {
		g.must(want, cityproof, "alliance", "sign", "renewal.json", "--key", filepath.Join(f.home, "root.key"), "--root", "replaced.json", "--yes")
	}
	g.partners[0].kill() // Nothing becomes final without the newcomer.
	g.publish(0, town, "afterwards")
}

func TestPartnerBringsItsRootKeyAndIsReplacedWithIt(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	p.publish(0, town, "bridges")
	g := p.findPartnersWithKeys()
	keyless := p.follow("nl-keyless")
	keyless.stop()
	contains(t, unwrap(keyless.must(0, cityproofNode, "follow", "--dir", keyless.dir, "--name", "Keyless", "--plain", "--no-start")), "no other machine can reach")
	contains(t, unwrap(g.draft(1, "--check", filepath.Join(keyless.dir, "nl-keyless.join.json"))), "carry no root key: nl-keyless")
	contains(t, g.draft(0), "of nl-library", "of nl-newsroom", "of nl-capital", "of xx-secretariat")
	g.complete()
	old := g.partners[2]
	old.kill()
	contains(t, old.must(1, cityproofNode, "follow", "--dir", old.dir, "--url", "https://elsewhere.example", "--no-start"), "is a partner")
	newcomer := p.follow("nl-archive")
	request := newcomer.askToJoin()
	g.root = filepath.Join(pilot.Workspace(p.dir), "root.json")
	out := g.must(0, cityproof, "alliance", "replace", old.id, request, "--root", g.root, "--key", "admits-1.key", "--yes")
	contains(t, out, "of nl-capital", "of nl-archive", "3 root holders and 1 key of the secretariat must still sign")
	sign := []string{"alliance", "sign", filepath.Join(g.home, "replacement.json"), "--key", "root.key", "--yes", "--root"}
	pilots, err := os.ReadFile(filepath.Join(g.partners[0].dir, "root.json"))
	noError(t, err)
	noError(t, os.WriteFile(filepath.Join(g.partners[0].home, "pilots.json"), pilots, 0o600))
	contains(t, unwrap(g.partners[0].must(3, cityproof, append(sign, "pilots.json")...)), "cityproof use") // Nobody has confirmed the crossing.
	g.partners[0].must(0, cityproof, append(sign, "copy/root.json")...)
	g.signReplacement(g.partners[1])
	g.wantReplaced(old, newcomer, town)
	newcomer.wantObserver()
}

// wantObserver publishes the record that follow has left, with the command in it.
func (f *follower) wantObserver() {
	f.t.Helper()
	home := f.home
	f.home = filepath.Join(f.dir, "observer")
	defer func() { f.home = home }()
	text, err := os.ReadFile(filepath.Join(f.home, "member.yaml"))
	noError(f.t, err)
	_, command, _ := strings.Cut(string(text), "#   cityproof ")
	command, _, _ = strings.Cut(command, "\n")
	f.must(0, cityproof, append(strings.Fields(command), "--yes", "--final")...)
	f.await("/en/scores.csv", "NOT_FULL")
}

// The requests and the folders are as 0.6.0 leaves them: nothing says who holds which root key.
func TestPartnerWithANamelessRootKeyIsReplaced(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	g := p.findPartners()
	g.draft(0)
	g.complete()
	old, stays := g.partners[2], g.partners[1]
	old.kill()
	newcomer := p.follow("nl-archive", "--name", "The archive", "--plain")
	replacing := []string{"alliance", "replace", old.id, filepath.Join(newcomer.dir, "nl-archive.join.json"), "--root", g.crossing,
		"--new-root-key", newcomer.newKey("root.key", "root"), "--key", "admits-1.key", "--yes"}
	contains(t, unwrap(g.must(2, cityproof, replacing...)), "not on file which root key nl-capital holds", old.rootKey())

	g.must(0, cityproof, slices.Concat(replacing, []string{"--old-root-key", stays.rootKey(), "--out", "mistaken.json"})...)
	out := stays.must(1, cityproof, "alliance", "sign", filepath.Join(g.home, "mistaken.json"), "--key", "root.key", "--root", g.crossing, "--yes")
	contains(t, unwrap(out), "drops your own root key")

	g.must(0, cityproof, append(replacing, "--old-root-key", old.rootKey())...)
	g.signReplacement(g.partners[:2]...)
	g.wantReplaced(old, newcomer, town)
}

func TestGrowRefusesWhatTheNodeCouldNotDo(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	g := p.findPartners()
	g.draft(0)
	for _, f := range g.partners {
		f.vouch(0, g.crossing)
	}
	wantRefusal := func(why string) {
		t.Helper()
		contains(t, unwrap(g.draft(1, "--check")), why)
		contains(t, unwrap(g.must(1, cityproofNode, "grow", "--dir", g.dir, "--finish", g.crossing)), why)
	}
	other, err := new(net.ListenConfig).Listen(t.Context(), "tcp", g.plan[1])
	noError(t, err)
	wantRefusal("can't listen on")
	noError(t, other.Close())

	noError(t, config.Edit(p.config, map[string]any{"peers.allow_private": false}))
	wantRefusal("peers.allow_private")
	noError(t, config.Edit(p.config, map[string]any{"peers.allow_private": true}))

	g.partners[0].stop()
	wantRefusal("must run and follow")
	g.partners[0].start()
	g.partners[0].awaitRegistry()
	g.must(0, cityproofNode, "grow", "--dir", g.dir, "--finish", g.crossing)
	g.restartAsHost()
}

func TestPartnerMayStopOnceARecoveredHostHasBegunAllLogs(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := &country{pilotServer: newPilot(t)}
	c.start()
	c.grow(testenv.PickDeep(12, 196))
	g := c.findPartners()
	g.draft(0)
	g.complete()
	c.backUp()
	c.loseDisk()
	g.prepareRecovery()
	g.launch()
	g.submitRecovery(g.signRecovery())
	g.wantIn(g.must(0, cityproof, "alliance", "submit", filepath.Join(g.dir, "recovery.json")), "Every witness has begun every log")
	g.wantIn(g.must(0, cityproof, "alliance", "status", "--root", g.crossing), "one partner at a time may stop")
	g.partners[0].kill()
	c.kill() // It forgets what the former witnesses have told it, and each log needs a round.
	c.start()
	g.awaitTrue()
}

func TestHostComesBackThatStartsAfterItsRecoveryWasSubmitted(t *testing.T) {
	inMemory(t, testHostComesBackThatStartsAfterItsRecoveryWasSubmitted)
}

func testHostComesBackThatStartsAfterItsRecoveryWasSubmitted(t *testing.T) {
	p := newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	p.publish(0, town, "bridges")
	g := p.findPartners()
	g.draft(0)
	g.complete()
	p.backUp()
	p.loseDisk()
	g.prepareRecovery()
	batch := g.signRecovery()
	contains(t, unwrap(g.must(3, cityproof, "alliance", "submit", batch)), "enters it by itself once it runs")
	g.launch()
	g.await("/root.json", "")
	g.submitRecovery(batch)
	g.publish(0, town, "afterwards")
}
