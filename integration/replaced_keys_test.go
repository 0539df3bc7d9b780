package integration_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
)

// ghostAdmission returns the admission of an invented member, signed by the first secretariat.
func (a *alliance) ghostAdmission() []byte {
	members := slices.Clone(a.all)
	request, err := act.Parse(read(a.t, a.newMember("xx-ghost", "ghost.example").request()))
	noError(a.t, err)
	a.all = members
	admission, err := request.Countersign(keyIn(a.t, a.holder("secretariat-1")), keyIn(a.t, a.holder("secretariat-2")))
	noError(a.t, err)
	return admission.Format()
}

// replaceSecretariat signs a version of root.json with new keys for the secretariat.
func (a *alliance) replaceSecretariat() {
	var args []string
	for i := range 3 {
		file := a.holder(fmt.Sprint("new-secretariat-", i))
		a.must(0, "keygen", file, "--role", "secretariat", "--plain")
		args = append(args, "--secretariat-key", base64.StdEncoding.EncodeToString(keyIn(a.t, file).Public().(ed25519.PublicKey)))
	}
	a.nextRoot(args...)
}

// dismiss replaces the secretariat's keys in version 2, and gives that to all nodes but the registry's. The last off
// nodes are stopped before. The function that it returns serves a head of the registry with an admission by the old keys in front
// of that version.
func dismiss(t *testing.T, a *alliance, off int) (*impostor, func() cosigning.Head) {
	a.all[1].declare(0, patience)
	admission := a.ghostAdmission()
	e := impersonate(t, a.all[0], "/registry")
	a.replaceSecretariat()
	var entries [][]byte
	for _, file := range [][]byte{admission, read(t, a.root)} {
		b, _, err := e.roster.Entry(file)
		noError(t, err)
		_, err = e.roster.Apply(b, file)
		noError(t, err)
		e.files.Store(fmt.Sprintf("%x", sha256.Sum256(file)), file)
		entries = append(entries, b)
	}
	for _, m := range a.all[4-off:] {
		m.stop()
	}
	for _, m := range a.all[1:] {
		copyAll(t, a.root, m.file("node/root.2.json"))
	}
	for _, m := range a.all[1 : 4-off] {
		m.logged("a new version of root.json")
	}
	return e, func() cosigning.Head { return e.branch(entries...) }
}

func TestDismissedSecretariatAdmitsNobody(t *testing.T) {
	inMemory(t, testDismissedSecretariatAdmitsNobody)
}

func testDismissedSecretariatAdmitsNobody(t *testing.T) {
	e, head := dismiss(t, fourWithoutAnchors(t), 0)
	others, came := e.a.all[1:], time.Now()
	until(t, "the mirrors' twelve polls of grace are over", func() bool { return time.Since(came) > 8*time.Second })
	others[0].stop()
	others[0].start() // This gives no more time.
	others[0].declare(0, patience)
	e.show(head(), "mirror", 0, others...)
}

// An honest registry may have taken an act just before it heard of the version.
func TestActOnItsWayStopsNoRegistry(t *testing.T) { inMemory(t, testActOnItsWayStopsNoRegistry) }

func testActOnItsWayStopsNoRegistry(t *testing.T) {
	e, head := dismiss(t, fourWithoutAnchors(t), 0)
	e.show(e.show(head(), "mirror", 3, e.a.all[1:]...), "witness", 3, e.a.all[1:]...)
}

// One mirror was off, and signs the act in its own grace. The secretariat then names that head to the registry's successor.
func TestMoveImportsNoRefusedAct(t *testing.T) { inMemory(t, testMoveImportsNoRefusedAct) }

func testMoveImportsNoRefusedAct(t *testing.T) {
	e, head := dismiss(t, fourWithoutAnchors(t), 1) // Its grace lasts six seconds.
	a, came := e.a, time.Now()
	until(t, "the mirrors' twelve polls of grace are over", func() bool { return time.Since(came) > 8*time.Second })
	h := head()
	a.all[3].start()
	a.all[3].declare(0, patience)
	e.show(h, "mirror", 1, a.all[1:]...)

	e.files.Store("registry-before", h.Note) // as a witness
	e.files.Store("checkpoint", h.Note)      // as a mirror
	a.moveRegistry(3)
	a.must(0, "alliance", "show", a.all[1].id, "--root", a.root)
	if out, code := a.on(a.visitor, cityproof, "alliance", "show", "xx-ghost", "--root", a.root); code == 0 {
		t.Errorf("the ghost is a member:\n%s", out)
	}
}

// The mirrors would refuse the act, and the registry could never grow again.
func TestRegistryThatMayLackAVersionAdmitsNobody(t *testing.T) {
	inMemory(t, testRegistryThatMayLackAVersionAdmitsNobody)
}

func testRegistryThatMayLackAVersionAdmitsNobody(t *testing.T) {
	a := fourWithoutAnchors(t)
	admission := a.ghostAdmission()
	a.all[1].declare(0, patience)
	for _, m := range a.all[:3] {
		m.stop()
	}
	a.all[0].launch()
	until(t, "the registry's node answers", func() bool {
		_, code, _ := a.all[0].get(a.all[0], "/registry/log/checkpoint")
		return code == http.StatusOK
	})
	if code, answer := callBy(t, clientOn(a.visitor), http.MethodPost, a.all[0].url+"/registry/submit", admission); code != http.StatusServiceUnavailable {
		t.Errorf("without a quorum it answers %d %s", code, answer)
	}
	a.all[1].start()
	if code, answer := callBy(t, clientOn(a.visitor), http.MethodPost, a.all[0].url+"/registry/submit", admission); code != http.StatusOK {
		t.Errorf("with a quorum it answers %d %s", code, answer)
	}
}
