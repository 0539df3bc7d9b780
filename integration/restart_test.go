package integration_test

import (
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	protocol "github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func keyIn(t testing.TB, file string) crypto.Signer {
	key, err := signingkey.ReadFile(file, nil)
	noError(t, err)
	return key.Signer()
}

// enters branches the registry with a valid file.
func (e *impostor) enters(file []byte) cosigning.Head {
	b, _, err := e.roster.Entry(file)
	noError(e.t, err)
	e.files.Store(fmt.Sprintf("%x", sha256.Sum256(file)), file)
	return e.branch(b)
}

// forkMirror gives the last witness's mirror one next entry of the registry, and makes another one final.
func (e *impostor) forkMirror(hooks *sync.Map, shown, final []byte) {
	a := e.a
	for _, m := range a.all[1:4] { // This only removes a race: mirrors poll each other every 500 ms here, not every 10 s.
		hooks.Store(m.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			return r.URL.Path == client.MirrorURL("", registryLog)+"/checkpoint"
		}))
	}
	e.show(e.enters(shown), "mirror", 1, a.all[3])
	held := e.show(e.enters(final), "mirror", 2, a.all[1:3]...)
	hooks.Clear()
	e.show(held, "witness", 3, a.all[1:4]...)
	time.Sleep(1100 * time.Millisecond) // Within this second the witnesses would still confirm the head before.
	for _, m := range a.all[1:4] {
		m.declare(0, patience) // Each now knows the true entry as final.
	}
}

// stall answers first when a node asks for the registry's final head, with one whose entries never come.
func (e *impostor) stall(hooks *sync.Map) {
	far, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: registryLog, Size: 200, Root: [32]byte{1}}, time.Now(), e.keys...)
	noError(e.t, err)
	answer, err := (&client.Final{Checkpoint: far}).Format()
	noError(e.t, err)
	e.hangs.Store(true)
	hooks.Store(e.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasSuffix(r.URL.Path, client.FinalPath(registryLog)) {
			return false
		}
		_, _ = w.Write(answer)
		return true
	}))
	for _, m := range e.a.all[1:4] {
		hooks.Store(m.id, hook(func(_ http.ResponseWriter, r *http.Request) bool {
			if strings.HasSuffix(r.URL.Path, client.FinalPath(registryLog)) {
				time.Sleep(100 * time.Millisecond) // The honest witnesses are far away.
			}
			return false
		}))
	}
}

// The secretariat admits a city, and shows one witness's mirror an ADMIT of the same id and origin with keys of its own.
// After a restart that witness must not believe its copy, and sign the secretariat's head of the city's log.
func TestSecretariatSignsForNoCityAfterARestart(t *testing.T) {
	inMemory(t, testSecretariatSignsForNoCityAfterARestart)
}

func testSecretariatSignsForNoCityAfterARestart(t *testing.T) {
	a, hooks := fronted(t)
	a.all[1].declare(0, patience)
	e, w := impersonate(t, a.all[0], "/registry"), a.all[3]
	secretariat := []crypto.Signer{keyIn(t, a.holder("secretariat-1")), keyIn(t, a.holder("secretariat-2"))}

	victim := a.newMember("xx-fifth", "fifth.example")
	victim.takesRoot()
	request, err := act.Parse(read(t, victim.request()))
	noError(t, err)
	admit, err := request.Countersign(secretariat...)
	noError(t, err)
	at := freePorts(t, 1)[0]
	twin := alliancetest.NewCity(t, victim.id).Edit(func(m *registryv1.Member) { m.Http = proto.String("http://" + at) })
	forged := twin.ActWith(t, e.roster, act.Admit, func(m *registryv1.Act) { m.Alliance = proto.String(registryLog) }, append(twin.AllKeys(), secretariat...)...)
	e.forkMirror(hooks, forged.Format(), admit.Format())

	victim.start()
	until(t, "the city is a member", func() bool { return victim.final().Size > 0 })
	a.verify(0, victim.declare(0, patience))
	size := victim.final().Size
	until(t, "the witness has the city's log", func() bool { return w.holds(victim).Size == size && w.signed(victim).Size == size })

	web, err := client.NewWeb(victim.url+"/log", client.HTTPOptions{Network: networkOf(e.machine)})
	noError(t, err)
	f := &impostor{member: &member{machine: e.machine, client: e.client, a: a, name: e.name, dir: e.dir, http: at}, t: t, log: victim.origin(), keys: twin.Log(t)}
	f.base, err = client.NewLogReader(web).Bundle(t.Context(), 0, int(size))
	noError(t, err)
	head := f.branch([]byte("the secretariat's entry"))
	f.serve("/log", head.Note)

	e.stall(hooks)
	w.stop() // an upgrade, a reboot
	w.start()
	ask := &protocol.Request{Old: size, Note: head.Note}
	ask.Proof, err = head.Prover.ConsistencyProof(t.Context(), size, size+1)
	noError(t, err)
	for start := time.Now(); time.Since(start) < 3*time.Second; time.Sleep(50 * time.Millisecond) {
		if code, _ := callBy(t, e.client, http.MethodPost, w.copyOf(victim)+"/add-checkpoint", ask.Format()); code == http.StatusOK {
			f.show(f.show(head, "mirror", 1, w), "witness", 1, w)
			t.Errorf("%v after its start, an honest witness signed size %d of %s by keys that no final registry has",
				time.Since(start).Round(time.Millisecond), w.signed(victim).Size, victim.origin())
			break
		}
	}
	hooks.Clear()
	e.server.Close() // From now on the secretariat does nothing at all.
	until(t, "the witness knows the final registry again", func() bool { _, code, _ := w.get(w, "/"+client.FinalPath(registryLog)); return code == http.StatusOK })
	a.all[1].declare(0, patience)
	w.declare(0, patience)
	for range 2 {
		if _, code, out := victim.sign(victim.file("officer.key"), 15*time.Second); code != 0 {
			t.Errorf("the city is stopped: exit code %d\n%s", code, out)
		}
	}
}

// The registry's node keeps the act that retires a key out of the city's own mirror. The key must stay retired after a restart.
// It runs with processes, as one test of each promise does.
func TestT32ForkedCopyRevivesNoKey(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, hooks := fronted(t)
	m, key := a.all[3], a.all[3].file("officer-2.key")
	m.must(0, cityproof, "keygen", key, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", key)
	m.own(0, "member", "change", "--drop", "officer-2", "--no-submit", "--out", a.file("retire.json"))
	e := impersonate(t, a.all[0], "/registry")
	e.forkMirror(hooks, e.signed, read(t, a.file("retire.json")))

	// The thief's own trust file only keeps his command from refusing.
	trust, err := receipt.ParseTrust(read(t, m.file("node/trust.json")))
	noError(t, err)
	trust.Publishers = append(trust.Publishers, receipt.Publisher{Key: keyIn(t, key).Public().(ed25519.PublicKey)})
	b, err := trust.Format()
	noError(t, errors.Join(err, os.WriteFile(a.file("thief.json"), b, 0o600), os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600)))
	publishes := func(name string) (string, bool) {
		noError(t, os.WriteFile(m.file(name), []byte(notice("A thief's "+name)), 0o600))
		out, code := a.on(m.machine, cityproof, "publish", m.file(name), "--node", m.url, "--trust", a.file("thief.json"), "--key", key, "--yes")
		return out, code == 0
	}
	if out, ok := publishes("before.yaml"); ok {
		t.Fatalf("the key is not retired:\n%s", out)
	}
	e.stall(hooks)
	m.stop()
	m.start()
	if out, ok := publishes("after.yaml"); ok {
		t.Errorf("the node took a declaration by a key whose retirement it had seen final:\n%s", out)
	}
}

// An operator may delete mirror/ (docs/security/registry.md). The node then has no registry until
// its first poll, which one witness can delay. Meanwhile trust.json must not decide who may publish.
func TestT32DeletedMirrorRevivesNoKey(t *testing.T) { inMemory(t, testT32DeletedMirrorRevivesNoKey) }

func testT32DeletedMirrorRevivesNoKey(t *testing.T) {
	a, hooks := fronted(t)
	m := a.all[1]
	// A city that ran alone before it joined has its first officer in trust.json.
	first := strings.TrimSpace(m.must(0, cityproof, "keygen", m.file("officer.key"), "--public"))
	m.must(0, cityproofNode, "publisher", "add", first, "--config", m.config())
	m.must(0, cityproof, "keygen", m.file("officer-2.key"), "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", m.file("officer-2.key"))
	m.own(0, "key", "retire", "officer-1")
	until(t, "the key has ended", func() bool { return strings.Contains(m.standing(), "it counts for entries below") })
	noError(t, os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600))
	publishes := func(name string) (string, bool) {
		noError(t, os.WriteFile(m.file(name), []byte(notice("A thief's "+name)), 0o600))
		out, code := a.on(m.machine, cityproof, "publish", m.file(name), "--node", m.url, "--trust", m.file("node/trust.json"), "--key", m.file("officer.key"), "--yes")
		return out, code == 0
	}
	if out, ok := publishes("before.yaml"); ok {
		t.Fatalf("the key is not retired:\n%s", out)
	}
	hooks.Store(a.all[3].id, hook(func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.HasPrefix(r.URL.Path, "/roots/") {
			<-r.Context().Done()
		}
		return false
	}))
	m.stop()
	m.loses("mirror")
	m.start()
	if out, ok := publishes("after.yaml"); ok {
		t.Errorf("the node took a declaration by a key that has ended:\n%s", out)
	}
}
