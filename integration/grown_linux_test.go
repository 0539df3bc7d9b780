package integration_test

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// startEarlier starts the pilot with programs whose clocks are some days behind, for its people too.
func (p *pilotServer) startEarlier(days int) {
	p.setClockBack(days)
	p.start()
}

// setClockBack holds for the pilot and the commands that start afterwards.
func (p *pilotServer) setClockBack(days int) {
	programs, err := clocked()
	noError(p.t, err)
	p.bin = p.t.TempDir()
	p.clockLag = time.Duration(days) * 24 * time.Hour
	clock := filepath.Join(p.bin, "clock")
	noError(p.t, os.WriteFile(clock, fmt.Appendf(nil, "%d 0", -days*24*60*60), 0o600))
	for _, name := range []string{"cityproof", "cityproof-node"} {
		script := fmt.Sprintf("#!/bin/sh\n%s='%s' exec '%s/%s' \"$@\"\n", clockVar, clock, programs, name)
		// A file that this process has written may be busy in a child of another test.
		p.must(0, "sh", "-c", `printf %s "$0" >"$1" && chmod +x "$1"`, script, filepath.Join(p.bin, name))
	}
	p.program = filepath.Join(p.bin, "cityproof-node")
}

func daysAgo(n int) string { return time.Now().UTC().AddDate(0, 0, -n).Format(time.DateOnly) }

// liveThroughAPilot gives towns a past of 120 days, with a broken pledge, a lost key and a restore.
func liveThroughAPilot(t *testing.T, towns int) (*country, *place) {
	c := quietCountry(t, 120, towns)
	officer := &place{t: t, dir: filepath.Join(c.home, "nl-town-1")}
	officer.write("signs.yaml", "pledge: pledge\nnickname: signs\ntext: We put up signs.\nconsequence: none\ndue: "+daysAgo(81)+"\n")
	c.run("nl-town-1", "publish", "signs.yaml", "--yes", "--final")
	c.run("nl-town-2", "keygen", "officer-2.key", "--plain")
	c.run("nl-town-2", "member", "change", "--new", "officer-2.key", "--drop", "officer-1", "--yes",
		"--key", pilot.KeyFile(c.dir, "root-1"), "--key", pilot.KeyFile(c.dir, "root-2"))
	c.restart() // It dates the records.
	c.bin, c.program = "", cityproofNode
	c.restart()
	c.backUp()
	c.loseDisk()
	c.must(0, cityproofNode, c.restoring("saved")...)
	c.start()
	c.restart()
	return c, officer
}

func TestFortyTownsCrossWithTheirPast(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c, officer := liveThroughAPilot(t, 40)
	day, pilotsRoot := daysAgo(2), filepath.Join(c.home, "pilot.json")
	c.must(0, "cp", pilot.NewestRootFile(c.dir), pilotsRoot)
	c.asSecretariat(0, "scores", "publish", "--as-of", day)
	officer.must(0, cityproof, "receipt", "renew", "signs.receipt")
	answers := func(root string) (all string) {
		reader := laptop(t)
		for _, question := range []string{"scores", "commitments"} {
			out, err := reader.command(t.Context(), cityproof, question, "--as-of", day, "--root", root).Output()
			if failed, ok := errors.AsType[*exec.ExitError](err); ok {
				t.Fatalf("%s: %v\n%s", question, err, failed.Stderr)
			}
			noError(t, err)
			all += string(out)
		}
		return all
	}
	before := answers(pilotsRoot)
	contains(t, before, "nl-town-40", "overdue; due ", "has the same scorecard")

	g := c.findPartners()
	g.draft(0)
	g.complete()
	if after := answers(g.crossing); after != before {
		t.Errorf("the pilot said:\n%s\nThe alliance says:\n%s", before, after)
	}
	towns := c.must(0, cityproof, "scores", "--root", g.crossing) + c.must(0, cityproofNode, "invite", "--list", "--dir", c.dir)
	if strings.Contains(towns, "nl-library") {
		t.Errorf("a partner counts as a town:\n%s", towns)
	}
	contains(t, c.must(0, cityproof, "scores", "--city", "nl-library", "--root", g.crossing), "no such score")
	g.partners[0].await("/en/records/nl-town-1/com/1", "only the word of the pilot")
	g.partners[0].await("/en/", ">All 40<")
	for _, page := range []string{"cities", "cities/nl-library", "scores", "board"} {
		g.partners[0].await("/en/"+page, "was a pilot")
	}
	officer.must(0, cityproof, "use", c.url, "--fingerprint", g.fingerprint())
	laptop(t).must(0, cityproof, "verify", filepath.Join(officer.dir, "signs.receipt"), "--root", pilotsRoot)
	laptop(t).must(3, cityproof, "verify", filepath.Join(officer.dir, "signs.receipt"), "--root", g.crossing)
	officer.must(0, cityproof, "receipt", "renew", "signs.receipt")
	officer.must(0, cityproof, "verify", "signs.receipt", "--root", g.crossing)
	c.kill()
	contains(t, laptop(t).must(0, cityproof, "audit", "--root", g.crossing, "--from", g.partners[0].url), "nl-town-40", "was a pilot")
}

// The pilot's operator keeps a copy of its keys, and later shows one reader a pilot that has had a loss.
func TestReaderOfARivalLossStillConfirmsTheCrossing(t *testing.T) {
	inMemory(t, testReaderOfARivalLossStillConfirmsTheCrossing)
}

func testReaderOfARivalLossStillConfirmsTheCrossing(t *testing.T) {
	p, rival, reader := newPilot(t), newPilot(t), laptop(t)
	p.start()
	town := p.addCity("nl-dorp")
	p.backUp()
	p.publish(0, town, "plums")
	watch := []string{"watch", "--once", "--state", filepath.Join(reader.dir, "state")}
	reader.must(0, cityproof, "use", p.url, "--yes")
	reader.must(0, cityproof, "audit")
	g := p.findPartners()
	g.draft(0)
	g.complete()

	rival.must(0, "bash", "-c", `mkdir pilot && tar xf "$0/keys.tar" -C pilot`, p.home)
	rival.must(0, cityproofNode, rival.restoring(filepath.Join(p.home, "saved"), "--url", rival.url)...)
	rival.start()
	rival.awaitFinal("nl-dorp")
	reader.must(0, cityproof, "use", rival.url, "--yes")
	contains(t, unwrap(reader.must(0, cityproof, "audit")), "restored from a backup")
	reader.must(0, cityproof, watch...)

	contains(t, unwrap(reader.must(0, cityproof, "use", p.url, "--fingerprint", g.fingerprint())), "root.2.json.rival-")
	reader.must(0, cityproof, "audit")
	contains(t, reader.must(0, cityproof, "search", "plums"), "not/1")
	contains(t, unwrap(reader.must(1, cityproof, watch...)), "signed two versions 2")
	reader.run(cityproof, "use", rival.url, "--yes")
	contains(t, unwrap(reader.must(0, cityproof, "audit")), "was a pilot until")
}

func TestHostedTownMovesToANodeOfItsOwn(t *testing.T) {
	inMemory(t, testHostedTownMovesToANodeOfItsOwn)
}

func testHostedTownMovesToANodeOfItsOwn(t *testing.T) {
	p, own := newPilot(t), newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	p.publish(0, town, "plums")
	g := p.findPartners()
	g.draft(0)
	g.complete()

	grpc, settings := freePorts(t, 1)[0], filepath.Join(own.home, "node", "node.yaml")
	own.must(0, cityproofNode, "init", "--dir", own.file("node"), "--city", town.id, "--url", own.url, "--alliance")
	own.must(0, "cp", g.crossing, "node/root.json")
	noError(t, config.Edit(settings, map[string]any{"grpc.listen": grpc, "peers.allow_private": true}))
	own.must(0, cityproof, "member", "change", "--config", settings, "--root", g.crossing, "--out", own.file("move.json"),
		"--set", "address="+own.url, "--set", "grpc="+grpc, "--set", "operator="+town.id)
	for _, key := range g.holders() {
		own.must(0, cityproof, "alliance", "move", own.file("move.json"), "--root", g.crossing, "--key", key, "--yes")
	}
	own.launchAs([]string{"run", "--config", settings})
	own.await("/log/final", "")
	noError(t, os.Rename(filepath.Join(p.dir, "cities", town.id), filepath.Join(p.home, "moved")))
	noError(t, os.WriteFile(filepath.Join(town.dir, "cityproof.yaml"), []byte("language: en\ncity: nl-dorp\nnode: "+own.url+"\n"), 0o600))
	p.publish(0, town, "pears")
	p.await("/nl-dorp/log/checkpoint", strings.TrimPrefix(own.url, "http://")+"/log\n")
	p.await("/nl-dorp/r/not/2", "pears") // as on a sign in the street
	if _, status := p.get("/nl-nobody/r/not/1"); status != http.StatusNotFound {
		t.Errorf("the address of no member answers %d", status)
	}
	p.must(0, cityproof, "receipt", "renew", filepath.Join(town.dir, "plums.receipt"), "--root", g.crossing)
	g.awaitTrue()
}
