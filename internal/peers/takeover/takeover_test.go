package takeover_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

const origin = "kanaalstad.example/log"

// group is an alliance of eight cities, of which four are the witnesses, and all have a witness that is ready.
type group struct {
	*alliancetest.Alliance
	t     *testing.T
	tree  *alliancetest.Tree // the history of the log that they witness
	nodes map[string]*node
}

type node struct {
	*takeover.Witness
	*group
	away, lost bool
	says       []byte // in place of the truth
}

func newGroup(t *testing.T) *group {
	t.Helper()
	var cities []*alliancetest.City
	for _, id := range []string{"nl-kanaalstad", "jp-minato", "kr-busan", "fr-lyon", "de-ulm", "it-pisa", "es-jerez", "pt-faro"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	g := &group{Alliance: alliancetest.Found(t, cities[:4]...), t: t, tree: alliancetest.NewTree(100, "a"), nodes: map[string]*node{}}
	for _, c := range cities[4:] {
		g.Admit(c)
	}
	for _, c := range cities {
		n := &node{group: g}
		store, err := peerstore.Open(t.TempDir(), []string{c.Entry.GetWitnessVkey()}, peerstore.Options{FS: vfs.NewMem()})
		must(t, err)
		t.Cleanup(func() { _ = store.Close() })
		f, err := registry.NewFollower(g.Root)
		must(t, err)
		w, err := witness.New(witness.Options{Logs: n, Store: store, Signer: c.Witness(t), Labels: func() []string { return takeover.Labels(f) }})
		must(t, err)
		n.Witness = &takeover.Witness{
			Witness: w, Member: c.ID, Follower: f, Signed: func(checkpoint.VKey) bool { return !n.lost }, Ask: g.ask,
			Extends: func(_ context.Context, small, large checkpoint.Checkpoint) error {
				if large.Size > uint64(len(g.tree.Leaves)) || g.tree.Root(small.Size) != small.Root || g.tree.Root(large.Size) != large.Root {
					return takeover.ErrTwoHistories
				}
				return nil
			},
		}
		g.nodes[c.ID] = n
	}
	g.follow()
	return g
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (g *group) ask(_ context.Context, member, origin string, version []byte) ([]byte, error) {
	if g.nodes[member].away {
		return nil, errors.New("it is away")
	}
	if says := g.nodes[member].says; says != nil {
		return says, nil
	}
	return g.nodes[member].Last(origin, version)
}

// Log implements witness.Logs.
func (n *node) Log(origin string) (witness.Log, bool) {
	log, ok := takeover.Known(n.Follower, origin)
	v := n.Follower.Root()
	log.Label = takeover.Label(v.Terms.WitnessesSince)
	log.Begin = func(ctx context.Context, c checkpoint.Checkpoint, last bool) error { return n.Accept(ctx, c, v, last) }
	return log, ok
}

// follow lets all nodes read the registry.
func (g *group) follow() {
	g.t.Helper()
	for _, n := range g.nodes {
		must(g.t, n.Follower.Follow(g.t.Context(), g.Registry, g.RegistryNote()))
	}
}

// change names other witnesses.
func (g *group) change(edit func(*root.Draft), ids ...string) {
	g.t.Helper()
	g.Next(func(d *root.Draft) {
		var cities []*alliancetest.City
		for _, id := range ids {
			cities = append(cities, g.Cities[id])
		}
		alliancetest.SetWitnesses(d, cities...)
		edit(d)
	})
	g.follow()
}

func same(*root.Draft) {}

// sign has members' witnesses sign a size of the log.
func (g *group) sign(size uint64, ids ...string) {
	g.t.Helper()
	for _, id := range ids {
		r := witness.Request{Note: g.Cities["nl-kanaalstad"].Note(g.t, size, g.tree.Root(size), g.Now)}
		_, err := g.nodes[id].AddCheckpoint(g.t.Context(), r.Format())
		must(g.t, err)
	}
}

var (
	old   = []string{"nl-kanaalstad", "jp-minato", "kr-busan", "fr-lyon"}
	newer = []string{"de-ulm", "it-pisa", "es-jerez", "pt-faro"}
)

// accepts checks that a member's witness takes a size of the log, and what follows, for the first head that it signs, and nothing smaller; or
// why it takes none.
func (g *group) accepts(id string, size uint64, why string) {
	g.t.Helper()
	g.acceptsOf(origin, g.nodes[id].Witness, size, why)
}

func (g *group) acceptsOf(origin string, w *takeover.Witness, size uint64, why string) {
	g.t.Helper()
	accept := func(size uint64) error {
		return w.Accept(g.t.Context(), checkpoint.Checkpoint{Origin: origin, Size: size, Root: g.tree.Root(size)}, g.Root, false)
	}
	newest := uint64(len(g.tree.Leaves))
	if why != "" {
		if err := accept(newest); err == nil || !strings.Contains(err.Error(), why) {
			g.t.Errorf("%s: a new head of %s: %v, want %q", w.Member, origin, err, why)
		}
		return
	}
	for _, s := range []uint64{size - 1, size, newest} {
		if err := accept(s); (err == nil) != (s >= size) {
			g.t.Errorf("%s: size %d of %s: %v, want those from %d on accepted", w.Member, s, origin, err, size)
		}
	}
}

func TestNewWitnessesGoOnFromAQuorum(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(40, old[:3]...)
	g.sign(30, old[3])
	g.change(same, newer...)
	g.accepts("de-ulm", 40, "")
	g.nodes[old[0]].away = true
	g.accepts("it-pisa", 40, "")
	g.nodes[old[1]].away = true
	g.accepts("es-jerez", 0, "2 witnesses have named the log's newest head, want 3")
	g.nodes[old[1]].away, g.nodes[old[1]].lost = false, true // what it would say is that it never signed any
	g.accepts("es-jerez", 0, "has lost what its witness signed")
}

// Nobody shows the log to the second group: the third one must not begin it anew.
func TestQuietLogIsNotForgotten(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(40, old...)
	g.change(same, newer...)
	for _, id := range []string{"ch-chur", "at-graz"} {
		g.Admit(alliancetest.NewCity(t, id))
	}
	g.change(same, "de-ulm", "it-pisa", "ch-chur", "at-graz")
	g.accepts("de-ulm", 40, "")
}

// A witness that stays has one key for both groups: it never contradicts with it what it has signed, nor goes back.
func TestOneKeySignsOneHistory(t *testing.T) {
	for size, why := range map[uint64]string{30: "", 50: "", 60: "this witness has signed size 60 of it before"} {
		g := newGroup(t)
		g.sign(40, old[:3]...)
		ours := g.tree
		if size == 60 {
			g.tree = alliancetest.NewTree(100, "b")
		}
		g.sign(size, old[3])
		g.tree = ours
		g.change(same, append(newer[:3:3], old[3])...)
		g.accepts(old[3], max(size, 40), why)
		g.accepts(newer[0], 40, "")
	}
}

// A thief of the log's keys had one witness sign another history, and nobody shows the log to the second group. Neither that honest witness,
// when it is one again, nor a corrupt one of the second group keeps the third one from going on.
func TestOtherHistoryHoldsUpNobody(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(40, old[:3]...)
	ours, theirs := g.tree, alliancetest.NewTree(100, "b")
	g.tree = theirs
	g.sign(30, old[3])
	g.tree = ours
	g.change(same, newer...)
	g.nodes[newer[0]].says = g.Cities["nl-kanaalstad"].Note(t, 50, theirs.Root(50), g.Now)
	g.Do(g.Cities[old[3]].Renew(t, "", map[string]string{"witness": "new"}), act.Change, old[3]+" officer-1", old[3]+" officer-2", "new")
	g.Admit(alliancetest.NewCity(t, "ch-chur"))
	g.change(same, old[3], newer[1], newer[2], "ch-chur")
	g.accepts(old[3], 40, "")
	g.accepts(newer[1], 40, "")
}

// A thief has a key of the log that was stopped, and one of the witnesses before. He stops nobody with a head of another history.
func TestStoppedKeyHoldsUpNobody(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	c := g.Cities["nl-kanaalstad"]
	g.sign(40, old...)
	g.Do(c.Renew(t, "", map[string]string{"log": "log 2"}), act.Change, "root 1", "root 2", "root 3", "log 2")
	g.End(c, 40, g.tree.Root(40))
	g.follow()
	g.nodes[old[3]].says = c.Note(t, 30, alliancetest.NewTree(100, "b").Root(30), g.Now)
	g.change(same, newer...)
	g.accepts("de-ulm", 40, "")
}

// A registry goes on elsewhere. Its witnesses demand all that they have signed of the one before, and nothing else that its old keys or
// other witnesses may still sign.
func TestRegistryThatMoves(t *testing.T) {
	g := newGroup(t)
	before := g.Registry.City
	size, hash := g.Roster.Size(), g.Roster.TreeRoot()
	note := before.Note(t, size, hash, g.Now)
	for _, id := range old[:3] {
		_, err := g.nodes[id].AddCheckpoint(t.Context(), (&witness.Request{Note: note}).Format())
		must(t, err)
	}
	next := alliancetest.NewRegistry(t, "busan.example/registry/log")
	g.Next(func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	})
	for _, n := range g.nodes {
		must(t, n.Follower.Adopt(g.Root))
	}
	// One of four witnesses shows a larger head by the old keys, whose last entry breaks the rules.
	g.tree = &alliancetest.Tree{Leaves: tile.LeafHashes(g.Registry.Entries[:size])}
	g.nodes[old[2]].says = before.Note(t, size+1, proof.LeafHash(nil), g.Now, g.Cities[old[2]])
	copied := func(_ context.Context, _ *root.Root, c checkpoint.Checkpoint) bool { return c.Size <= size }
	node := &takeover.Witness{Follower: g.nodes[newer[0]].Follower, Ask: g.ask, Extends: g.nodes[newer[0]].Extends, Copied: copied}
	if c, err := node.Beginning(t.Context(), next.Origin); err != nil || c.Origin != next.Origin || c.Size != size || c.Root != hash {
		t.Errorf("the new registry begins at size %d, %v, want %d", c.Size, err, size)
	}
	// The mirrors are too slow for any head but an old one, which a liar names.
	g.nodes[old[2]].says = before.Note(t, 2, g.tree.Root(2), g.Now)
	node.Copied = func(_ context.Context, _ *root.Root, c checkpoint.Checkpoint) bool { return c.Size == 2 }
	node.Follower, _ = registry.NewFollower(g.Roster.Roots()[0])
	must(t, node.Follower.Adopt(g.Root))
	if c, err := node.Beginning(t.Context(), next.Origin); err == nil {
		t.Errorf("the new registry begins at size %d, and %d entries were final", c.Size, size)
	}
	g.nodes[old[2]].says = nil
	for _, id := range []string{old[0], old[3]} { // the latter has signed nothing
		g.acceptsOf(next.Origin, g.nodes[id].Witness, size, "")
	}
	r := witness.Request{Note: g.Signed(before, size, hash)}
	if _, err := g.nodes[old[0]].AddCheckpoint(t.Context(), r.Format()); err == nil {
		t.Error("a witness signs a head of the registry before")
	}
}

// Whoever knows only the version that moved the registry can't tell what was final before, and signs nothing.
func TestNewestRootAloneBeginsNoRegistry(t *testing.T) {
	g := newGroup(t)
	next := alliancetest.NewRegistry(t, "busan.example/registry/log")
	g.Next(func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	})
	f, err := registry.NewFollower(g.Root)
	must(t, err)
	w := *g.nodes["jp-minato"].Witness
	w.Follower = f
	g.acceptsOf(next.Origin, &w, 0, "the versions of root.json before 2 are not known here yet")
	if c, err := w.Beginning(t.Context(), next.Origin); err == nil {
		t.Errorf("the new registry begins at size %d", c.Size)
	}
}

// A log that must not grow any more: new witnesses sign what those before them have signed, and nothing that follows.
func TestLogThatEndedGrowsNoMore(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(40, old...)
	g.change(same, newer...)
	check := func(what string, accepted map[uint64]bool) {
		t.Helper()
		for size, want := range accepted {
			c := checkpoint.Checkpoint{Origin: origin, Size: size, Root: g.tree.Root(size)}
			if err := g.nodes["de-ulm"].Accept(t.Context(), c, g.Root, true); (err == nil) != want {
				t.Errorf("%s, size %d: %v, want it accepted: %t", what, size, err, want)
			}
		}
	}
	check("a member", map[uint64]bool{39: false, 40: true, 41: false})
	g.Do(g.Cities["nl-kanaalstad"], act.Leave, "nl-kanaalstad officer-1", "nl-kanaalstad officer-2")
	g.follow()
	check("a former member, whose mirrors had more", map[uint64]bool{39: false, 40: true, 41: false})
}

func TestContradictingAnswersWait(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(40, old[:2]...)
	g.tree = alliancetest.NewTree(100, "b")
	g.sign(50, old[2:]...)
	g.change(same, newer...)
	g.accepts("de-ulm", 0, "signed two histories of the log: it must move")
}

// The holders name heads where too few of the witnesses before are left. That holds for later versions, too.
func TestNamedHeadIsTheBeginning(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(40, old...)
	for _, id := range old {
		g.nodes[id].away = true
	}
	hash := g.tree.Root(40)
	g.change(func(d *root.Draft) { d.Terms.Heads = []root.Head{{Origin: origin, Size: 40, Root: hash[:]}} }, newer...)
	g.Next(same)
	g.follow()
	g.accepts("de-ulm", 40, "")
}

// The witnesses before come back while the holders sign a version that names heads. What they made final meanwhile is not forgotten.
func TestNamedHeadForgetsNothing(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(50, old...)
	hash := g.tree.Root(40)
	g.change(func(d *root.Draft) { d.Terms.Heads = []root.Head{{Origin: origin, Size: 40, Root: hash[:]}} }, newer...)
	g.accepts("de-ulm", 50, "")
}

// Where a head is named, two honest ones of the witnesses before are still heard, though they are too few to go on by themselves.
func TestNamedHeadStandsBelowWhatTwoSigned(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	g.sign(50, old...)
	hash := g.tree.Root(40)
	g.change(func(d *root.Draft) { d.Terms.Heads = []root.Head{{Origin: origin, Size: 40, Root: hash[:]}} }, newer...)
	g.nodes[old[0]].away, g.nodes[old[1]].away = true, true
	g.accepts("de-ulm", 50, "")
	for _, id := range old {
		g.nodes[id].away = true
	}
	for size, want := range map[uint64]bool{39: false, 40: true, 41: false} {
		c := checkpoint.Checkpoint{Origin: origin, Size: size, Root: g.tree.Root(size)}
		if err := g.nodes["it-pisa"].Accept(t.Context(), c, g.Root, true); (err == nil) != want {
			t.Errorf("a log that must not grow, with 40 named, size %d: %v, want it accepted: %t", size, err, want)
		}
	}
}

// The head that holders have named of the registry binds its witnesses also when a version without heads has followed.
func TestNamedHeadOfTheRegistryStays(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	first, size, hash := g.Root, g.Roster.Size(), g.Roster.TreeRoot()
	g.change(func(d *root.Draft) {
		d.Terms.Heads = []root.Head{{Origin: g.Registry.City.Origin, Size: int64(size), Root: hash[:]}}
	}, newer...)
	w := *g.nodes["de-ulm"].Witness
	var err error
	w.Follower, err = registry.NewFollower(first)
	must(t, err)
	must(t, w.Follower.Adopt(g.Root))
	g.Next(same)
	must(t, w.Follower.Adopt(g.Root))
	for _, id := range old {
		g.nodes[id].away = true
	}
	g.acceptsOf(g.Registry.City.Origin, &w, 0, "signed two histories")
}

// A lying registry shows new witnesses, which know no final head of it yet, that a log was admitted after they came.
func TestOrderOfEntriesForgetsNothing(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	liar, c := g.Copy(t), alliancetest.NewCity(t, "at-graz")
	g.Admit(c)
	g.follow()
	for _, id := range old {
		_, err := g.nodes[id].AddCheckpoint(t.Context(), (&witness.Request{Note: c.Note(t, 40, g.tree.Root(40), g.Now)}).Format())
		must(t, err)
	}
	first := g.Root
	g.change(same, newer...)
	version, err := g.Root.Format()
	must(t, err)
	liar.Put(version)
	liar.Root = g.Root
	liar.Admit(c)
	w := *g.nodes["de-ulm"].Witness
	w.Follower, err = registry.NewFollower(first)
	must(t, err)
	must(t, w.Follower.Adopt(g.Root))
	must(t, w.Follower.Check(t.Context(), liar.Registry, liar.Registry.City.Note(t, liar.Roster.Size(), liar.Roster.TreeRoot(), g.Now)))
	g.acceptsOf(c.Origin, &w, 40, "")
}

// A log that goes on from another one can't be begun before that has its end: it could have other entries.
func TestMovedLogWaitsForTheEnd(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	c := g.Cities["nl-kanaalstad"]
	next := c.Renew(t, "kanaalstad.example/log2", map[string]string{"log": "another log key"})
	g.Put(next.ActWith(t, g.Roster, act.Move, func(*registryv1.Act) {}, append(next.Keys("log"), alliancetest.Holders()...)...).Format())
	g.follow()
	n := g.nodes["jp-minato"]
	g.acceptsOf(next.Origin, n.Witness, 0, "does not say yet where that one ended")
	g.End(c, 40, g.tree.Root(40))
	g.follow()
	g.acceptsOf(next.Origin, n.Witness, 40, "")
}

// The holders name the registry's head, and then move it before the new witnesses have signed anything.
func TestNamedHeadBindsAMovedRegistry(t *testing.T) {
	testenv.Variant(t)
	g := newGroup(t)
	size, hash := g.Roster.Size(), g.Roster.TreeRoot()
	g.change(func(d *root.Draft) {
		d.Terms.Heads = []root.Head{{Origin: g.Registry.City.Origin, Size: int64(size), Root: hash[:]}}
	}, newer...)
	next := alliancetest.NewRegistry(t, "busan.example/registry/log")
	g.Next(func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	})
	g.tree = &alliancetest.Tree{Leaves: tile.LeafHashes(g.Registry.Entries)}
	for _, id := range old {
		g.nodes[id].away = true
	}
	w := *g.nodes["de-ulm"].Witness // as one that knows no final head
	w.Follower, _ = registry.NewFollower(g.Roster.Roots()[0])
	for _, v := range g.Roster.Roots() {
		must(t, w.Follower.Adopt(v))
	}
	g.acceptsOf(next.Origin, &w, size, "")
}
