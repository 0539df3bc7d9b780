package integration_test

import (
	"fmt"
	"testing"
)

// nextRoot has the root holders write and sign the next version of root.json, which readers use from then on. It is not in the registry yet.
func (a *alliance) nextRoot(args ...string) {
	a.t.Helper()
	file := a.root + ".next"
	a.must(0, append([]string{"alliance", "next-root", "--root", a.root, "--out", file}, args...)...)
	for _, key := range []string{"root-1", "root-2", "root-4"} {
		a.must(0, "alliance", "sign", file, "--root", a.root, "--key", a.holder(key))
	}
	a.root = file
}

// takeOver waits until the heads of all members are final by the newest root.json.
func (a *alliance) takeOver() {
	a.t.Helper()
	for _, m := range a.all {
		if m.run != nil {
			until(a.t, "heads of "+m.id+" are final by the new witnesses", func() bool { _, code, _ := m.sign(m.file("officer.key"), patience); return code == 0 })
		}
	}
}

// All witnesses are replaced, one version of root.json after another. Those of before sign no more, the new ones go on from the largest
// head, and a receipt of the first day is renewed by them. Whoever has the first root.json follows to the newest.
func TestWitnessesAreReplaced(t *testing.T) { inMemory(t, testWitnessesAreReplaced) }

func testWitnessesAreReplaced(t *testing.T) {
	a := newAlliance(t, 3)
	for i := 4; i < 8; i++ {
		m := a.newMember(fmt.Sprintf("xx-town-%02d", i), fmt.Sprintf("town-%02d.example", i))
		m.takesRoot()
		m.start()
	}
	a.admit(a.all[4:]...)
	firstRoot, first := a.root, a.all[1].declare(0, patience)
	for _, at := range []int{2, 4} {
		var args []string
		for _, m := range a.all[at : at+4] {
			args = append(args, "--witness", m.id)
		}
		a.nextRoot(args...)
		a.must(0, "alliance", "submit", a.root) // the nodes find it there, or at each other
		a.takeOver()
		a.verify(0, a.all[1].declare(0, patience), a.all[7].declare(0, patience))
		contains(t, a.verify(3, first), "renew the receipt")
	}
	a.must(0, "verify", "--root", firstRoot, first) // as a dossier has them
	contains(t, a.must(0, "alliance", "status", "--root", firstRoot), "root.json version 3")
	old, other := a.all[0], a.all[1]
	was := old.signed(other)
	for _, m := range a.all[:4] {
		m.kill() // nobody needs them
	}
	a.renew(first)
	a.verify(0, a.all[7].declare(0, patience))
	old.start()
	a.all[1].start()
	a.verify(0, other.declare(0, patience))
	if now := old.signed(other); now.Size != was.Size {
		t.Errorf("a witness of before has signed size %d after size %d", now.Size, was.Size)
	}
	a.audit(a.all[1], a.all[7])
}

// The registry's operator enters what breaks a rule. Witnesses refuse it, and all other logs go on. The holders of the root keys have the
// registry go on at a city's node, with all that was final. Then another member takes the secretariat's place as witness.
func TestRegistryThatBreaksARuleGoesOnElsewhere(t *testing.T) {
	inMemory(t, testRegistryThatBreaksARuleGoesOnElsewhere)
}

func testRegistryThatBreaksARuleGoesOnElsewhere(t *testing.T) {
	a := newAlliance(t, 4)
	secretariat, city := a.all[0], a.all[1]
	first := city.declare(0, patience)
	outsider := a.newMember("xx-outsider", "outsider.example")
	a.all = a.all[:5]
	secretariat.stop()
	lawless{secretariat}.enter(read(t, outsider.request())) // whom nobody has admitted
	for _, w := range a.all[1:] {
		w.logged("ALARM: the registry's node has appended an entry that breaks a rule")
	}
	a.verify(0, first, city.declare(0, patience))
	secretariat.kill()
	secretariat.run = nil

	next := &member{a: a, id: a.all[2].id, dir: a.file("registry")}
	a.house(next)
	next.make(next.url, "--registry")
	next.takesRoot()
	a.nextRoot("--registry-config", next.config())
	for _, m := range append(a.all[1:], next) {
		copyAll(t, a.root, m.file("node/root.2.json"))
	}
	next.launch()
	a.takeOver()
	a.renew(first, city.declare(0, patience))
	a.all = append(a.all, outsider)
	outsider.takesRoot()
	outsider.start()
	a.admit(outsider)
	a.nextRoot("--witness", a.all[1].id, "--witness", a.all[2].id, "--witness", a.all[3].id, "--witness", a.all[4].id, "--witness", outsider.id)
	a.must(0, "alliance", "submit", a.root)
	a.takeOver()
	a.verify(0, outsider.declare(0, patience))
	until(t, "the new witnesses have signed the registry too", func() bool {
		code, _ := a.audited(city, outsider)
		return code != 3
	})
	a.audit(city, outsider)
}

// All nodes are off when they get the next version of root.json, whose witnesses are all new and have signed nothing yet. They come back and
// go on.
func TestWitnessesChangeWhileAllNodesAreOff(t *testing.T) {
	inMemory(t, testWitnessesChangeWhileAllNodesAreOff)
}

func testWitnessesChangeWhileAllNodesAreOff(t *testing.T) {
	a := newAlliance(t, 3)
	var args []string
	for i := 4; i < 8; i++ {
		m := a.newMember(fmt.Sprintf("xx-town-%02d", i), fmt.Sprintf("town-%02d.example", i))
		m.takesRoot()
		m.start()
		args = append(args, "--witness", m.id)
	}
	a.admit(a.all[4:]...)
	first := a.all[1].declare(0, patience)
	a.nextRoot(args...)
	for _, m := range a.all {
		m.kill()
		copyAll(t, a.root, m.file("node/root.2.json"))
	}
	for _, m := range a.all {
		m.launch()
	}
	a.takeOver()
	a.renew(first)
	a.audit(a.all[1])
}
