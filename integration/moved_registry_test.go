package integration_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// moveRegistry moves the registry away from the first member, whose node is not the honest one any more. It waits until the others
// get receipts again.
func (a *alliance) moveRegistry(version int) {
	a.t.Helper()
	a.startMove(version)
	a.takeOver()
}

// startMove is moveRegistry without waiting for receipts.
func (a *alliance) startMove(version int) {
	a.t.Helper()
	next := &member{a: a, id: a.all[2].id, dir: a.file(fmt.Sprint("registry-", version))}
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
}

// leaveAhead has witnesses sign a head, and gives them the next root.json at once, so that they can't bring the others along.
func (e *impostor) leaveAhead(h cosigning.Head, ahead []*member, next ...string) {
	a := e.a
	first := a.root
	a.nextRoot(next...)
	second := a.root
	var calls []gossipv1.GossipServiceClient
	tell := func(version []byte) {
		for _, c := range calls { // A witness takes the version even if it has no answer.
			_, _ = c.GetHead(e.t.Context(), &gossipv1.GetHeadRequest{Origin: registryLog, Root: version})
		}
	}
	for _, m := range ahead {
		calls = append(calls, e.callsOf(m))
	}
	tell(nil) // This only opens the connections.
	a.root = first
	e.show(h, "witness", len(ahead), ahead...)
	a.root = second
	tell(read(e.t, second))
	for _, m := range a.all[1:] {
		m.logged("a new version of root.json")
	}
}

// The registry's node never enters a change of witnesses, and leaves one of the former ones ahead.
func TestRegistryMovesDuringAChangeOfWitnesses(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for name, leaves := range map[string]int{"the secretariat leaves": 0, "the one that is ahead leaves": 1} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T) {
				a := fourWithoutAnchors(t)
				a.admitFifth().declare(0, patience)
				witnesses := a.witnessFlags(slices.Delete([]int{0, 1, 2, 3, 4}, leaves, leaves+1)...)
				e := impersonate(t, a.all[0], "/registry")
				e.leaveAhead(e.show(e.anchor(""), "mirror", 2, a.all[1:3]...), a.all[1:2], witnesses...)
				noError(t, e.server.Close())
				a.moveRegistry(3)
			})
		})
	}
}

// A witness must keep the mirrors' signatures when new keys sign its head again. The next registry needs them.
func TestRegistryMovesDuringAChangeOfItsKeys(t *testing.T) {
	inMemory(t, testRegistryMovesDuringAChangeOfItsKeys)
}

func testRegistryMovesDuringAChangeOfItsKeys(t *testing.T) {
	a := fourWithoutAnchors(t)
	a.all[1].declare(0, patience)
	e := impersonate(t, a.all[0], "/registry")
	fresh := &member{a: a, id: a.all[0].id, dir: a.file("fresh-keys")}
	fresh.make("https://"+a.all[0].name, "--registry")
	e.leaveAhead(e.show(e.anchor(""), "mirror", 3, a.all[1:]...), a.all[1:2], "--registry-config", fresh.config())
	e.keys = thiefOf(t, registryLog, fresh.file("node/registry/keys"))
	again := append([]byte("old 0\n\n"), e.anchor("").Note...)
	stored := func() []byte {
		note, _, _ := a.all[1].get(a.all[1], client.WitnessURL("", registryLog)+"/checkpoint")
		return note
	}
	before := stored()
	until(t, "the witness signs its head again", func() bool {
		callBy(t, e.client, http.MethodPost, a.all[1].url+"/witness/confirm-checkpoint", again)
		return !bytes.Equal(stored(), before)
	})
	if n := bytes.Count(stored(), []byte("/mirror ")); n != 3 {
		t.Fatalf("the witness has kept %d mirrors' signatures, want 3", n)
	}
	noError(t, e.server.Close())
	a.moveRegistry(3)
}

func TestMovedRegistryIsLargerThanTheDailyLimit(t *testing.T) {
	inMemory(t, testMovedRegistryIsLargerThanTheDailyLimit)
}

func testMovedRegistryIsLargerThanTheDailyLimit(t *testing.T) {
	a := fourWithoutAnchors(t)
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

// witnessFlags names some members as the witnesses.
func (a *alliance) witnessFlags(members ...int) (flags []string) {
	for _, i := range members {
		flags = append(flags, "--witness", a.all[i].id)
	}
	return flags
}

// sixFronted is an alliance of four witnesses and two spare members.
func sixFronted(t *testing.T) (*alliance, *sync.Map) {
	a, hooks := fronted(t)
	a.admitFifth().declare(0, patience)
	m := a.newMember("xx-sixth", "sixth.example")
	m.takesRoot()
	m.start()
	a.admit(m)
	return a, hooks
}

// dropLiar replaces the first member's witness, and names the heads.
func (a *alliance) dropLiar(version int) {
	a.nextRoot(append(a.witnessFlags(1, 2, 4, 5), "--heads")...)
	for _, m := range a.all[1:] {
		copyAll(a.t, a.root, m.file(fmt.Sprintf("node/root.%d.json", version)))
		until(a.t, m.id+" has the version", func() bool {
			_, code, _ := m.get(m, fmt.Sprintf("/roots/%d.json", version))
			return code == http.StatusOK
		})
	}
}

// The secretariat leaves an old witness on one branch and the new mirrors on another, and names both. This rehearses
// "The registry does not go on" in docs/alliance.md.
func TestRegistryMovesAfterALiarHasSplitIt(t *testing.T) {
	inMemory(t, testRegistryMovesAfterALiarHasSplitIt)
}

func testRegistryMovesAfterALiarHasSplitIt(t *testing.T) {
	a, hooks := sixFronted(t)
	e := impersonate(t, a.all[0], "/registry")
	// The hooks only remove races that a liar can win: mirrors take heads from each other, and until the new version comes
	// every city helps a signed head to become final.
	var ahead atomic.Bool
	for _, m := range a.all[1:] {
		hooks.Store(m.id, hook(func(_ http.ResponseWriter, r *http.Request) bool {
			helps := r.URL.Path == client.WitnessURL("", registryLog)+"/checkpoint" || r.Method == http.MethodPost && m != a.all[1]
			return ahead.Load() && helps || r.URL.Path == client.MirrorURL("", registryLog)+"/checkpoint"
		}))
	}
	x := e.show(e.anchor(""), "mirror", 2, a.all[1], a.all[3])
	branchX := e.shown.Load()
	ahead.Store(true)
	e.leaveAhead(x, a.all[1:2], a.witnessFlags(0, 1, 2, 4)...)
	ahead.Store(false)
	for _, m := range []*member{a.all[2], a.all[4]} {
		until(t, m.id+" may sign again", func() bool {
			code, _ := callBy(t, e.client, http.MethodPost, client.MirrorURL(m.url, registryLog)+"/add-checkpoint", fmt.Appendf(nil, "old %d\n\n%s", len(e.base), e.signed))
			return code == http.StatusOK
		})
	}
	y := e.show(e.enters(read(t, a.root)), "mirror", 2, a.all[2], a.all[4])
	hooks.Clear()
	noError(t, e.server.Close())
	hooks.Store(a.all[0].id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		head, ok := map[string][]byte{
			"/roots/2/registry-before": x.Held, "/roots/3/registry-before": y.Held, client.WitnessURL("", registryLog) + "/checkpoint": x.Held,
		}[r.URL.Path]
		if ok {
			_, _ = w.Write(head)
		}
		return ok
	}))
	a.startMove(3)

	// It also names x for the new registry, and serves its file there only once.
	v, err := root.Parse(read(t, a.root))
	noError(t, err)
	e.shown.Store(branchX)
	lie, _ := hooks.Load(a.all[0].id)
	moved, file := v.Terms.Registry.Origin, fmt.Sprintf("%x", sha256.Sum256(e.signed))
	var serves atomic.Bool
	hooks.Store(a.all[0].id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == client.WitnessURL("", moved)+"/checkpoint" {
			serves.Store(true)
			_, _ = w.Write(x.Held)
			return true
		}
		return (path.Base(r.URL.Path) != file || serves.Swap(false)) && e.serveAsMirror(w, r, moved) || lie.(hook)(w, r)
	}))
	a.dropLiar(4)
	a.moveRegistry(5)
}

// serveAsMirror answers a request for a mirror's copy of a registry with the impostor's branch.
func (e *impostor) serveAsMirror(w http.ResponseWriter, r *http.Request, origin string) bool {
	rest, ok := strings.CutPrefix(r.URL.Path, client.MirrorURL("", origin))
	_, own := e.files.Load(path.Base(rest))
	if !ok || r.Method != http.MethodGet || rest == "/checkpoint" || strings.HasPrefix(rest, "/bodies/") && !own {
		return false
	}
	r = r.Clone(r.Context())
	r.URL.Path = "/registry/log" + rest
	e.server.Handler.ServeHTTP(w, r)
	return true
}

// The secretariat makes a retirement final, and keeps that head to itself. It also runs the witness that replaces its own, and
// both name a head without the retirement.
func TestNamedHeadKeepsASecretFinalOne(t *testing.T) { inMemory(t, testNamedHeadKeepsASecretFinalOne) }

func testNamedHeadKeepsASecretFinalOne(t *testing.T) {
	a, hooks := sixFronted(t)
	m := a.all[4]
	key := m.file("officer-2.key")
	m.must(0, cityproof, "keygen", key, "--label", "officer-2", "--plain")
	m.own(0, "member", "change", "--new", key)
	m.declare(0, patience)
	m.own(0, "member", "change", "--drop", "officer-2", "--no-submit", "--out", a.file("retire.json"))
	e, signers := impersonate(t, a.all[0], "/registry"), []*member{a.all[1], a.all[3]}
	e.leaveAhead(e.show(e.enters(read(t, a.file("retire.json"))), "mirror", 2, signers...), signers, a.witnessFlags(1, 2, 3, 5)...)
	without := e.enters(read(t, a.root))
	for _, liar := range []*member{a.all[0], a.all[5]} {
		hooks.Store(liar.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			if r.URL.Path != client.WitnessURL("", registryLog)+"/checkpoint" {
				return e.serveAsMirror(w, r, registryLog)
			}
			_, _ = w.Write(without.Note)
			return true
		}))
	}
	noError(t, e.server.Close())
	a.dropLiar(3)
	a.moveRegistry(4)
	if _, code, out := m.sign(key, 0); code == 0 {
		t.Errorf("the city's node takes the retired key:\n%s", out)
	}
}

// The secretariat's witness shows a head that no browser could read, for a member whose log keys it holds.
func TestNamedHeadIsNotOversized(t *testing.T) { inMemory(t, testNamedHeadIsNotOversized) }

func testNamedHeadIsNotOversized(t *testing.T) {
	a, hooks := sixFronted(t)
	own := a.newMember("xx-invented", "invented.example")
	a.all = a.all[:6]
	a.decide(0, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, "admit", own.request())
	huge := checkpoint.Checkpoint{Origin: own.origin(), Size: root.MaxHeadSize + 1, Root: [32]byte{1}}
	note, err := checkpoint.Sign(huge, time.Now(), thiefOf(t, own.origin(), own.file("node/keys"))...)
	noError(t, err)
	for _, m := range a.all[:4] {
		hooks.Store(m.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			asked := r.URL.Path == client.WitnessURL("", own.origin())+"/checkpoint"
			if asked && m == a.all[0] {
				_, _ = w.Write(note)
			} else if asked {
				time.Sleep(100 * time.Millisecond) // The liar answers first.
			}
			return asked && m == a.all[0]
		}))
	}
	a.dropLiar(2)
	v, err := root.Parse(read(t, a.root))
	noError(t, err)
	if h := v.HeadOf(own.origin()); h == nil || h.Size != 0 {
		t.Errorf("root.json names the head %v, want an empty one", h)
	}
}
