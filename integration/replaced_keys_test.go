package integration_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
)

// dismiss replaces the secretariat's keys in version 2, and gives that to all nodes but the registry's. The function that it returns
// serves a head of the registry with an admission by the old keys in front of that version.
func dismiss(t *testing.T) (*impostor, func() cosigning.Head) {
	a := fourWithoutAnchors(t)
	a.all[1].declare(0, patience)
	four := slices.Clone(a.all)
	request := a.newMember("xx-ghost", "ghost.example").request()
	a.all = four
	admission, err := act.Parse(read(t, request))
	noError(t, err)
	admission, err = admission.Countersign(keyIn(t, a.holder("secretariat-1")), keyIn(t, a.holder("secretariat-2")))
	noError(t, err)

	var args []string
	for i := range 3 {
		file := a.holder(fmt.Sprint("new-secretariat-", i))
		a.must(0, "keygen", file, "--role", "secretariat", "--plain")
		args = append(args, "--secretariat-key", base64.StdEncoding.EncodeToString(keyIn(t, file).Public().(ed25519.PublicKey)))
	}
	e := impersonate(t, four[0], "/registry")
	a.nextRoot(args...)
	var entries [][]byte
	for _, file := range [][]byte{admission.Format(), read(t, a.root)} {
		b, _, err := e.roster.Entry(file)
		noError(t, err)
		_, err = e.roster.Apply(b, file)
		noError(t, err)
		e.files.Store(fmt.Sprintf("%x", sha256.Sum256(file)), file)
		entries = append(entries, b)
	}
	for _, m := range four[1:] {
		copyAll(t, a.root, m.file("node/root.2.json"))
	}
	for _, m := range four[1:] {
		m.logged("a new version of root.json")
	}
	return e, func() cosigning.Head { return e.branch(entries...) }
}

func TestDismissedSecretariatAdmitsNobody(t *testing.T) {
	e, head := dismiss(t)
	others, came := e.a.all[1:], time.Now()
	until(t, "the mirrors' twelve polls of grace are over", func() bool { return time.Since(came) > 8*time.Second })
	others[0].stop()
	others[0].start() // This gives no more time.
	others[0].declare(0, patience)
	e.show(head(), "mirror", 0, others...)
}

// An honest registry may have taken an act just before it heard of the version.
func TestActOnItsWayStopsNoRegistry(t *testing.T) {
	e, head := dismiss(t)
	e.show(e.show(head(), "mirror", 3, e.a.all[1:]...), "witness", 3, e.a.all[1:]...)
}
