package integration_test

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"testing"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// moveRegistry moves the registry away from the first member, whose node is not the honest one any more. It waits until the others
// get receipts again.
func (a *alliance) moveRegistry(version int) {
	a.t.Helper()
	next := &member{a: a, id: a.all[2].id, dir: a.file("registry")}
	a.house(next)
	next.make(next.url, "--registry")
	next.takesRoot()
	a.nextRoot("--registry-config", next.config())
	for _, m := range append(slices.Clone(a.all[1:]), next) {
		copyAll(a.t, a.root, m.file(fmt.Sprintf("node/root.%d.json", version)))
	}
	next.launch()
	a.all[0].run = nil
	for _, m := range a.all[1:] {
		until(a.t, m.id+" knows of the move", func() bool {
			_, code, _ := m.get(m, fmt.Sprintf("/roots/%d.json", version))
			return code == http.StatusOK
		})
	}
	a.takeOver()
}

// leaveAhead has one witness sign a head, and gives it the next root.json at once, so that it can't bring the others along.
func (e *impostor) leaveAhead(h cosigning.Head, witness *member, next ...string) {
	a := e.a
	first := a.root
	a.nextRoot(next...)
	second, calls := a.root, e.callsOf(witness)
	_, _ = calls.GetHead(e.t.Context(), &gossipv1.GetHeadRequest{Origin: registryLog}) // This only opens the connection.
	a.root = first
	e.show(h, "witness", 1, witness)
	a.root = second
	// The witness takes the version even if it has no answer.
	_, _ = calls.GetHead(e.t.Context(), &gossipv1.GetHeadRequest{Origin: registryLog, Root: read(e.t, second)})
	for _, m := range a.all[1:] {
		m.logged("a new version of root.json")
	}
}

// The registry's node never enters a change of witnesses, and leaves one of the former ones ahead.
func TestRegistryMovesDuringAChangeOfWitnesses(t *testing.T) {
	for name, leaves := range map[string]int{"the secretariat leaves": 0, "the one that is ahead leaves": 1} {
		t.Run(name, func(t *testing.T) {
			a := fourWithoutAnchors(t)
			a.admitFifth().declare(0, patience)
			var witnesses []string
			for _, m := range slices.Delete(slices.Clone(a.all), leaves, leaves+1) {
				witnesses = append(witnesses, "--witness", m.id)
			}
			e := impersonate(t, a.all[0], "/registry")
			e.leaveAhead(e.show(e.anchor(""), "mirror", 2, a.all[1:3]...), a.all[1], witnesses...)
			noError(t, e.server.Close())
			a.moveRegistry(3)
		})
	}
}

// A witness must keep the mirrors' signatures when new keys sign its head again. The next registry needs them.
func TestRegistryMovesDuringAChangeOfItsKeys(t *testing.T) {
	a := fourWithoutAnchors(t)
	a.all[1].declare(0, patience)
	e := impersonate(t, a.all[0], "/registry")
	fresh := &member{a: a, id: a.all[0].id, dir: a.file("fresh-keys")}
	fresh.make("https://"+a.all[0].name, "--registry")
	e.leaveAhead(e.show(e.anchor(""), "mirror", 3, a.all[1:]...), a.all[1], "--registry-config", fresh.config())
	e.keys = thiefOf(t, registryLog, fresh.file("node/registry/keys"))
	again := append([]byte("old 0\n\n"), e.anchor("").Note...)
	stored := func() []byte {
		note, _, _ := a.all[1].get(a.all[1], client.WitnessURL("", registryLog)+"/checkpoint")
		return note
	}
	before := stored()
	until(t, "the witness signs its head again", func() bool {
		call(t, http.MethodPost, a.all[1].url+"/witness/confirm-checkpoint", again)
		return !bytes.Equal(stored(), before)
	})
	if n := bytes.Count(stored(), []byte("/mirror ")); n != 3 {
		t.Fatalf("the witness has kept %d mirrors' signatures, want 3", n)
	}
	noError(t, e.server.Close())
	a.moveRegistry(3)
}

func TestMovedRegistryIsLargerThanTheDailyLimit(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	e := impersonate(t, a.all[0], "/registry")
	v, err := root.Parse(read(t, a.root))
	noError(t, err)
	for range 25 {
		h := e.show(e.show(e.anchor(""), "mirror", 3, a.all[1:]...), "witness", 3, a.all[1:]...)
		h.Held, err = v.Trim(h.Held, v.Log[:]...)
		noError(t, err)
		e.goOn(h)
	}
	noError(t, e.server.Close())
	for _, m := range a.all[1:] {
		until(t, m.id+" knows the final head", func() bool {
			f, _, _ := m.get(m, "/"+client.FinalPath(registryLog))
			return bytes.Contains(f, fmt.Appendf(nil, `%s\n%d\n`, registryLog, len(e.base)))
		})
	}
	for _, m := range a.all[1:] {
		m.stop()
		m.configure(func(text string) string { return text + "mirror:\n  daily_bytes_per_log: 100000\n" })
		m.start()
	}
	a.moveRegistry(2)
}
