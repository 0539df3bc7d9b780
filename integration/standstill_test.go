package integration_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// Half of the witnesses are gone for good, so nothing can become final.
func TestHoldersReplaceLostWitnesses(t *testing.T) { inMemory(t, testHoldersReplaceLostWitnesses) }

func testHoldersReplaceLostWitnesses(t *testing.T) {
	a := newAlliance(t, 3)
	fifth, sixth := a.admitFifth(), a.newMember("xx-sixth", "sixth.example")
	sixth.takesRoot()
	sixth.start()
	a.admit(sixth)
	receipt := fifth.declare(0, patience)
	a.awaitEverywhere(a.sizes())
	for _, m := range a.all[2:4] {
		m.kill()
		m.run = nil
	}
	witnesses := []string{"--witness", a.all[0].id, "--witness", a.all[1].id, "--witness", fifth.id, "--witness", sixth.id}
	a.must(0, append([]string{"alliance", "next-root", "--root", a.root, "--out", a.file("some.json"), "--heads-of", fifth.id}, witnesses...)...)
	if some := string(read(t, a.file("some.json"))); !strings.Contains(some, fifth.origin()) || strings.Contains(some, sixth.origin()) {
		t.Errorf("--heads-of %s names other heads:\n%s", fifth.id, some)
	}
	a.nextRoot(append(witnesses, "--heads")...)
	a.must(0, "alliance", "submit", a.root)
	a.takeOver()
	a.renew(receipt)
}

// The registry moves to a node that never starts, and then to another.
func TestRegistryMovesAfterAFailedMove(t *testing.T) { inMemory(t, testRegistryMovesAfterAFailedMove) }

func testRegistryMovesAfterAFailedMove(t *testing.T) {
	a := fourWithoutAnchors(t)
	receipt := a.all[1].declare(0, patience)
	var next *member
	for version := 2; version <= 3; version++ {
		next = &member{a: a, id: a.all[version].id, dir: a.file(fmt.Sprint("registry-", version))}
		a.house(next)
		next.make(next.url, "--registry")
		next.takesRoot()
		a.nextRoot("--registry-config", next.config())
		for _, m := range append(slices.Clone(a.all), next) {
			copyAll(t, a.root, m.file(fmt.Sprintf("node/root.%d.json", version)))
		}
	}
	next.launch()
	a.takeOver()
	a.renew(receipt)
}

// A witness without its disk knows no head. If that counted as an answer, a city could sign a second history.
func TestI2RecoveryCountsNoWipedWitness(t *testing.T) {
	inMemory(t, testI2RecoveryCountsNoWipedWitness)
}

func testI2RecoveryCountsNoWipedWitness(t *testing.T) {
	a := newAlliance(t, 3)
	m, wiped := a.admitFifth(), a.all[2]
	m.declare(0, patience)
	a.all[1].kill()
	for _, lost := range []*member{m, wiped} {
		lost.kill()
		lost.loses("data", "state", "mirror")
	}
	m.keepsLogKeys()
	wiped.launch()
	m.launch()
	m.logged("has lost what its witness signed")
	a.all[1].launch()
	m.logged("the log is back and signs again")
}

// newWitnessKeys replaces the files of the witness and mirror keys, and changes the member's entry.
func (m *member) newWitnessKeys(args ...string) {
	m.a.t.Helper()
	for _, role := range []string{"witness", "mirror"} {
		file := m.file("node/keys/" + role + ".key")
		if err := os.Rename(file, file+".lost"); err != nil {
			m.a.t.Fatal(err)
		}
		m.must(0, cityproof, "keygen", file, "--role", role, "--plain")
		args = append(args, "--new", file)
	}
	m.own(0, append([]string{"member", "change"}, args...)...)
}

// Two of four members lose their disks, one of them with the registry. They return as witnesses with new keys.
func TestAllianceRestartsWithoutSpareMembers(t *testing.T) {
	inMemory(t, testAllianceRestartsWithoutSpareMembers)
}

func testAllianceRestartsWithoutSpareMembers(t *testing.T) {
	a := fourWithoutAnchors(t)
	lost := a.all[:2]
	receipt := lost[1].declare(0, patience)
	a.awaitEverywhere(a.sizes())
	args := []string{"--heads"}
	for _, m := range lost {
		m.kill()
		m.loses("data", "state", "mirror", "registry/data", "registry/state")
	}
	for _, m := range lost {
		m.launch()
		m.logged("this node witnesses nobody")
		m.newWitnessKeys("--no-submit", "--out", m.file("change.json"))
		args = append(args, "--update", m.file("change.json"))
	}
	a.nextRoot(args...)
	for _, m := range a.all {
		copyAll(t, a.root, m.file("node/root.2.json"))
	}
	for _, m := range lost {
		m.stop()
		m.launch()
	}
	lost[0].logged("the log is back and signs again") // the registry's
	a.all[2].declare(0, patience)
	for _, m := range lost {
		a.must(0, "alliance", "submit", m.file("change.json"), "--root", a.root)
		// submit does not wait for the witnesses, and the next act must follow this one.
		size := lost[0].head("/registry/log/checkpoint").Size
		until(t, "the change of "+m.id+" is final", func() bool { return lost[0].head("/registry/log/final").Size >= size })
		m.logged("the log needs new keys")
		m.replaceLogKeys()
		m.stop()
		m.start()
	}
	a.takeOver()
	a.renew(receipt)
}
