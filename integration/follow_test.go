package integration_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func TestFollowerBringsALostPilotBack(t *testing.T) { inMemory(t, testFollowerBringsALostPilotBack) }

func testFollowerBringsALostPilotBack(t *testing.T) {
	p := newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	p.backUp()
	f := p.follow("nl-library")
	p.publish(0, town, "plums")
	p.publish(0, town, "pears")
	p.must(0, cityproof, "erase", "not/2", "--revision", "1", "--ground", "personal_data", "--authority", "The town", "--reason", "It names a person.",
		"--workspace", filepath.Join(town.dir, "cityproof.yaml"), "--dir", p.home, "--root", p.root, "--key", town.key, "--final", "--yes")
	f.await("/en/records/nl-dorp/not/1", "plums")
	f.awaitLastFinal(p, town)
	f.await("/en/records/nl-dorp/not/3", "")
	if page, _ := f.get("/en/records/nl-dorp/not/2"); strings.Contains(page, "pears") {
		t.Error("the copy shows an erased text")
	}
	if page, _ := f.get("/en/cities"); strings.Contains(page, "/cities/"+f.id) {
		t.Error("the copy lists itself as a member")
	}
	p.loseDisk()
	f.kill()
	f.start()
	p.must(0, cityproofNode, p.restoring(f.url)...)
	p.start()
	p.await("/en/records/nl-dorp/not/1", "plums")
}

// awaitLastFinal waits until the copy keeps the town's final head, and returns that.
func (f *follower) awaitLastFinal(p *pilotServer, town pilotCity) checkpoint.Checkpoint {
	note, _ := p.get("/" + town.id + "/log/final")
	head, err := checkpoint.Unverified([]byte(note))
	noError(f.t, err)
	f.await("/last-"+client.FinalPath(head.Origin), fmt.Sprintf(`\n%d\n`, head.Size))
	return head
}

func TestFollowerKeepsWhatALossDropsAndDoesNotServeIt(t *testing.T) {
	inMemory(t, testFollowerKeepsWhatALossDropsAndDoesNotServeIt)
}

func testFollowerKeepsWhatALossDropsAndDoesNotServeIt(t *testing.T) {
	p := newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	p.backUp()
	for i := range 6 { // The restored registry is then the smaller one.
		p.addCity(fmt.Sprint("nl-town-", i))
	}
	p.publish(0, town, "plums")
	f := p.follow("nl-library")
	head := f.awaitLastFinal(p, town)
	entries := fmt.Sprintf("%s/tile/entries/000.p/%d", client.MirrorURL("", head.Origin), head.Size)
	f.await(entries, "")
	p.loseDisk()
	p.must(0, cityproofNode, p.restoring(p.file("saved"))...)
	p.start()
	p.await("/nl-dorp/log/final", "")
	p.publish(0, town, "pears")
	f.await("/en/records/nl-dorp/not/100001", "pears")
	contains(t, f.output(), "ALARM: the pilot has declared a loss")
	for _, path := range []string{entries, "/en/records/nl-dorp/not/1", "/en/cities/nl-town-0"} {
		if _, status := f.get(path); status != http.StatusNotFound {
			t.Errorf("%s answers %d", path, status)
		}
	}
	f.stop()
	store, err := mirrorstore.Open(filepath.Join(f.dir, "mirror"), mirrorstore.Options{})
	noError(t, err)
	kept, err := store.Log(sha256.Sum256([]byte(head.Origin)))
	noError(t, err)
	if size, _ := kept.Head(); size < head.Size {
		t.Errorf("it keeps %d of %d entries", size, head.Size)
	}
	noError(t, store.Close())
}

func TestFollowerRaisesTheAlarmAtASecondHistory(t *testing.T) {
	inMemory(t, testFollowerRaisesTheAlarmAtASecondHistory)
}

func testFollowerRaisesTheAlarmAtASecondHistory(t *testing.T) {
	p := newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	p.stop()
	p.must(0, "cp", "-a", "pilot", "snapshot")
	p.start()
	p.publish(0, town, "plums")
	f := p.follow("nl-library")
	f.await("/en/records/nl-dorp/not/1", "plums")
	p.stop()
	p.must(0, "bash", "-c", "rm -rf pilot .local .cache nl-dorp/plums* && mv snapshot pilot")
	p.must(0, cityproofNode, "adopt", "--config", p.config, "--yes-the-other-copy-is-destroyed")
	p.start()
	officer := &place{t: t, dir: town.dir}
	// This is refused if the log has gone back visibly enough already.
	officer.run(cityproof, "publish", officer.write("pears.yaml", notice("Report on pears.")), "--root", p.root, "--key", town.key, "--yes")
	f.await("/api/v1/evidence", "/nl-dorp/log")
	contains(t, f.output(), "ALARM")
	f.await("/en/records/nl-dorp/not/1", "plums")
}
