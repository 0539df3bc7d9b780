package integration_test

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// The secretariat drafts by hand a version that the registry refuses: its mirror gets a key that version 1 used. The
// holders have only version 2, and sign.
func TestVersionThatTheRegistryRefusesStopsNobody(t *testing.T) {
	inMemory(t, testVersionThatTheRegistryRefusesStopsNobody)
}

func testVersionThatTheRegistryRefusesStopsNobody(t *testing.T) {
	a, hooks := fronted(t)
	secretariat, m := a.all[0], a.all[1]
	public := func(holder string) []byte { return keyIn(t, a.holder(holder)).Public().(ed25519.PublicKey) }
	a.must(0, "keygen", a.holder("secretariat-4"), "--role", "secretariat", "--plain")
	var flags []string
	for _, holder := range []string{"secretariat-1", "secretariat-2", "secretariat-4"} {
		flags = append(flags, "--secretariat-key", base64.StdEncoding.EncodeToString(public(holder)))
	}
	a.nextRoot(flags...)
	a.must(0, "alliance", "submit", a.root)
	third := read(t, a.redraft(func(own *root.Party) {
		own.Mirror = cosignerKey(t, secretariat.name+"/mirror", public("secretariat-3"))
	}))
	var served atomic.Int64
	hooks.Store(secretariat.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == "/roots/3.json" {
			served.Add(1)
			_, _ = w.Write(third)
		}
		return r.URL.Path == "/roots/3.json"
	}))
	for _, o := range a.all[1:3] { // They sign only after a quorum has said that there is no newer version.
		o.stop()
		o.start()
	}
	a.verify(0, m.declare(0, patience))
	for _, o := range a.all[1:] {
		if _, code, _ := o.get(o, "/roots/3.json"); code != http.StatusNotFound {
			t.Errorf("%s answers %d for the version", o.id, code)
		}
		hooks.Store(o.id, hook(func(_ http.ResponseWriter, r *http.Request) bool { // The liar answers first.
			if r.URL.Path == "/roots/3.json" {
				time.Sleep(100 * time.Millisecond)
			}
			return false
		}))
	}
	a.must(0, "alliance", "next-root", "--root", a.root, "--out", a.file("repair.json"))
	if served.Load() == 0 {
		t.Error("nobody asked for the version")
	}
}

func cosignerKey(t *testing.T, name string, key ed25519.PublicKey) string {
	k, err := checkpoint.NewVKey(name, checkpoint.TypeEd25519Cosignature, key)
	noError(t, err)
	return checkpoint.FormatVKey(k)
}

// redraft writes by hand the next root.json, with a change to the secretariat's witness, and has the holders sign it.
func (a *alliance) redraft(change func(own *root.Party)) (file string) {
	prev, err := root.Parse(read(a.t, a.root))
	noError(a.t, err)
	d := root.Draft{Version: prev.Version + 1, Expires: prev.Expires, Keys: prev.Keys, Threshold: prev.Threshold, Terms: prev.Terms}
	d.Terms.Previous, d.Terms.WitnessesSince, d.Terms.Witnesses = prev.ID[:], d.Version, slices.Clone(prev.Terms.Witnesses)
	change(&d.Terms.Witnesses[slices.IndexFunc(d.Terms.Witnesses, func(p root.Party) bool { return p.Member == a.all[0].id })])
	next, err := root.New(d)
	noError(a.t, err)
	text, err := next.Format()
	noError(a.t, err)
	file = a.file("redrafted.json")
	noError(a.t, os.WriteFile(file, text, 0o600))
	for _, key := range []string{"root-1", "root-2", "root-4"} {
		a.must(0, "alliance", "sign", file, "--root", a.root, "--key", a.holder(key))
	}
	return file
}

func TestWitnessWithACitysLogKeyStopsNoCity(t *testing.T) {
	inMemory(t, testWitnessWithACitysLogKeyStopsNoCity)
}

func testWitnessWithACitysLogKeyStopsNoCity(t *testing.T) {
	a := fourWithoutAnchors(t)
	victim := a.all[1]
	old := victim.declare(0, patience)
	stolen := keyIn(t, victim.file("node/keys/log-ed25519.key")).Public().(ed25519.PublicKey)
	a.root = a.redraft(func(own *root.Party) { own.Witness = cosignerKey(t, a.all[0].name+"/witness", stolen) })
	a.must(0, "alliance", "submit", a.root)
	a.renew(old)
	a.verify(0, victim.declare(0, patience))
}

// forgetful is an invented witness that knows no head of any log.
type forgetful struct {
	gossipv1.UnimplementedGossipServiceServer
	key crypto.Signer
}

func (f forgetful) GetHead(_ context.Context, r *gossipv1.GetHeadRequest) (*gossipv1.GetHeadResponse, error) {
	return gossipnet.Answer(r, nil, f.key)
}

// invent returns the ADMIT of a member whose keys the secretariat has made, and serves its gossip.
func invent(t *testing.T, a *alliance, id, name string) []byte {
	key := func(r signingkey.Role, alg signingkey.Algorithm) *signingkey.Key {
		k, err := signingkey.Generate(r, "k", alg)
		noError(t, err)
		return k
	}
	const ed = signingkey.Ed25519
	witness, tls, officer, recovery := key(signingkey.Witness, ed), key(signingkey.TLS, ed), key(signingkey.Publisher, ed), key(signingkey.Recovery, ed)
	n := &joining.Node{City: id, Origin: name + "/log", URL: "http://127.0.0.1:1", GRPC: freePorts(t, 1)[0], Keys: []*signingkey.Key{
		key(signingkey.Node, ed), key(signingkey.Log, ed), key(signingkey.Log, signingkey.MLDSA44), witness, key(signingkey.Mirror, ed), tls,
	}}
	wish := &registryv1.Member{Name: &id}
	noError(t, membership.PutKeys(wish, officer, recovery))
	request, err := n.Request(registryLog, wish, time.Now())
	noError(t, err)
	signed, err := request.Countersign([]crypto.Signer{officer.Signer(), recovery.Signer(), keyIn(t, a.holder("secretariat-1")), keyIn(t, a.holder("secretariat-2"))}...)
	noError(t, err)
	cert, err := gossipnet.Certificate(tls.Signer())
	noError(t, err)
	g := grpc.NewServer(grpc.Creds(gossipnet.ServerCredentials(cert, nil, func(ed25519.PublicKey) bool { return true })))
	gossipv1.RegisterGossipServiceServer(g, forgetful{key: witness.Signer()})
	l := listenOn(t, a.all[0].machine, n.GRPC)
	go func() { _ = g.Serve(l) }()
	t.Cleanup(g.Stop)
	return signed.Format()
}

// A city loses its disk while nothing is final under new witnesses. The secretariat shows it a registry in which it has
// admitted those witnesses with keys of its own.
func TestI2SecretariatCannotAnswerForTheWitnesses(t *testing.T) {
	inMemory(t, testI2SecretariatCannotAnswerForTheWitnesses)
}

func testI2SecretariatCannotAnswerForTheWitnesses(t *testing.T) {
	a := fourWithoutAnchors(t)
	for i := 4; i < 7; i++ {
		m := a.newMember(fmt.Sprintf("xx-town-%02d", i), fmt.Sprintf("town-%02d.example", i))
		m.takesRoot()
		m.start()
	}
	a.admit(a.all[4:]...)
	victim := a.all[1]
	victim.declare(0, patience)
	files := [][]byte{read(t, a.root)}
	a.nextRoot("--witness", a.all[3].id, "--witness", a.all[4].id, "--witness", a.all[5].id, "--witness", a.all[6].id)
	e := impersonate(t, a.all[0], "/registry") // It does not enter version 2.
	for _, m := range a.all[1:] {
		copyAll(t, a.root, m.file("node/root.2.json"))
	}
	for _, m := range a.all[4:] {
		files = append(files, invent(t, a, m.id, m.name))
	}
	for i := len(files); i <= len(e.base); i++ { // The invented registry must be the larger one.
		files = append(files, invent(t, a, fmt.Sprintf("xx-town-%02d", 2*i+10), fmt.Sprintf("filler-%d.example", i)))
	}
	r := &roster.Roster{}
	var entries [][]byte
	for _, f := range files {
		b, _, err := r.Entry(f)
		noError(t, err)
		_, err = r.Apply(b, f)
		noError(t, err)
		e.files.Store(fmt.Sprintf("%x", sha256.Sum256(f)), f)
		entries = append(entries, b)
	}
	e.base = nil
	head := e.branch(entries...)
	noError(t, e.server.Close())
	e.serve("/registry/log", head.Note)
	victim.killFinal()
	victim.loses("data", "state", "mirror")
	victim.launch()
	until(t, "the city refuses all three answers", func() bool {
		why, ready := victim.ready()
		if ready {
			t.Fatalf("the city signs again from size %d", victim.head("/log/checkpoint").Size)
		}
		return strings.Count(why, "not signed by the witness key") == 3
	})
}

// A witness that has not read a log's admission can't know that the log has no head.
func TestI2WitnessNamesNoHeadOfALogThatItDoesNotKnow(t *testing.T) {
	inMemory(t, testI2WitnessNamesNoHeadOfALogThatItDoesNotKnow)
}

func testI2WitnessNamesNoHeadOfALogThatItDoesNotKnow(t *testing.T) {
	a := fourWithoutAnchors(t)
	got, err := a.all[1].callsOf(a.all[2]).GetHead(t.Context(), &gossipv1.GetHeadRequest{Origin: "admitted-later.example/log"})
	if err == nil || !strings.Contains(err.Error(), "does not have that log") {
		t.Errorf("GetHead = %v, %v", got, err)
	}
}

// The secretariat enters no version with new witnesses, so nothing becomes final. Its witness serves version 1 without signatures.
func TestSpoiltOldVersionStopsNoHolder(t *testing.T) { inMemory(t, testSpoiltOldVersionStopsNoHolder) }

func testSpoiltOldVersionStopsNoHolder(t *testing.T) {
	a, hooks := fronted(t)
	a.admitFifth()
	first := string(read(t, a.root))
	var flags []string
	for _, m := range a.all {
		flags = append(flags, "--witness", m.id)
	}
	a.nextRoot(flags...)
	a.all[0].kill()
	for _, m := range a.all {
		copyAll(t, a.root, m.file("node/root.2.json"))
		hooks.Store(m.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			lies := m == a.all[0] && r.URL.Path == "/roots/1.json"
			if lies {
				fmt.Fprint(w, `{"signatures":[]`+first[strings.Index(first, `,"signed":`):])
			} else if r.URL.Path == "/roots/1.json" { // The liar answers first.
				time.Sleep(100 * time.Millisecond)
			}
			return lies
		}))
	}
	for _, m := range a.all[1:] {
		until(t, m.id+" has version 2", func() bool { _, code, _ := m.get(m, "/roots/2.json"); return code == http.StatusOK })
	}
	a.must(0, "alliance", "next-root", "--root", a.root, "--out", a.file("repair.json"))
}
