package years_test

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// world is an alliance in a moment of its life.
type world struct {
	*alliancetest.Alliance // as the registry's node has it, with the time of the world
	t                      *testing.T
	rnd                    *rand.Rand
	events                 []string
	made                   int          // things that needed a new name
	versions               []*root.Root // of root.json
	nodes                  map[string]*node
	logs                   map[string]*alliancetest.Log   // by origin, as their owners have them
	branches               map[string][]*alliancetest.Log // by origin: other histories, which thieves show
	stolen                 map[string]bool                // by origin: a thief has the log's keys
	proofs                 []*evidence.Evidence
	final                  []byte              // the registry's newest final head
	gone                   map[string][]string // by member: officers whose keys were stopped
	declared               []*declared

	heads     map[string][]*head               // by origin: all that were ever signed
	histories map[proof.Hash]*alliancetest.Log // by the root of a head
	rosters   map[proof.Hash]*roster.Roster    // by the root of the registry
	signers   map[string]*checkpoint.Signer    // of witnesses, by vkey
}

// head is a head that a log has signed, with all lines by witnesses.
type head struct {
	checkpoint.Checkpoint
	log  *alliancetest.Log
	note []byte                            // with the lines of the log
	by   map[string][]checkpoint.Signature // by vkey
}

// declared is an entry, with its receipt if that was true.
type declared struct {
	id, officer string
	index       int
	entry       []byte
	receipt     *receipt.Receipt
}

// node is a member's witness with what it knows, put together as internal/node does it.
type node struct {
	*world
	*takeover.Witness
	store   *peerstore.Store
	keys    []checkpoint.VKey        // that have signed from the store
	last    map[string]evidence.Head // by origin: what it signed last
	skew    time.Duration            // of its clock
	away    bool
	corrupt bool // it signs anything at any time for anybody
}

// newWorld founds an alliance of six to eight cities, four to seven of which are its witnesses.
func newWorld(t *testing.T, seed uint64) *world {
	w := &world{
		t: t, rnd: rand.New(rand.NewPCG(seed, 12)), nodes: map[string]*node{}, logs: map[string]*alliancetest.Log{},
		branches: map[string][]*alliancetest.Log{}, stolen: map[string]bool{}, gone: map[string][]string{}, heads: map[string][]*head{},
		histories: map[proof.Hash]*alliancetest.Log{}, rosters: map[proof.Hash]*roster.Roster{}, signers: map[string]*checkpoint.Signer{},
	}
	var founders []*alliancetest.City
	for range 4 + w.rnd.IntN(4) {
		founders = append(founders, alliancetest.NewCity(t, w.name("nl-town")))
	}
	w.Alliance = alliancetest.Found(t, founders...)
	w.versions = w.Roster.Roots()
	for _, c := range founders {
		w.learn(c)
	}
	for n := 6 + w.rnd.IntN(3); len(w.Cities) < n; {
		w.admit("")
	}
	return w
}

func (w *world) check(ok bool, format string, args ...any) {
	w.t.Helper()
	if !ok {
		w.t.Fatalf(format, args...)
	}
}

func (w *world) must(err error) {
	w.t.Helper()
	w.check(err == nil, "%v", err)
}

func (w *world) say(format string, args ...any) {
	w.events = append(w.events, w.Now.Format("2006-01-02 15:04:05  ")+fmt.Sprintf(format, args...))
}

func (w *world) name(what string) string {
	w.made++
	return fmt.Sprintf("%s-%d", what, w.made)
}

// log is the log of a member as its owner has it; nil while it waits for the end of the one from which it goes on.
func (w *world) log(id string) *alliancetest.Log { return w.logs[w.Cities[id].Origin] }

// decide enters an act about a city, which has the entry of c after it. All new keys sign too.
func (w *world) decide(kind act.Kind, c *alliancetest.City, edit func(*registryv1.Act), by ...crypto.Signer) {
	w.t.Helper()
	old := w.Cities[c.ID].AllKeys()
	for _, k := range c.AllKeys() {
		if !slices.ContainsFunc(old, func(o crypto.Signer) bool { return k.(ed25519.PrivateKey).Equal(o) }) {
			by = append(by, k)
		}
	}
	w.say("%s: %s; officers %v, keys %.33s, %.37s", c.ID, act.Word(kind), officers(c), c.Entry.GetLogVkeys()[0], c.Entry.GetWitnessVkey())
	w.Put(c.ActWith(w.t, w.Roster, kind, edit, by...).Format())
	w.learn(c)
}

// learn notes how a city is after an act.
func (w *world) learn(c *alliancetest.City) {
	w.Cities[c.ID], w.signers[c.Entry.GetWitnessVkey()] = c, c.Witness(w.t)
	if l := w.logs[c.Origin]; l != nil {
		l.City = c
	} else if w.Roster.Member(c.ID).Earlier == nil {
		w.logs[c.Origin] = alliancetest.NewLog(w.t, c)
	}
	if w.nodes[c.ID] == nil {
		w.nodes[c.ID] = w.newNode(c)
		w.nodes[c.ID].corrupt = w.rnd.IntN(4) == 0 && w.mayFail(c.ID)
		w.say("%s is admitted; its witness is corrupt: %v", c.ID, w.nodes[c.ID].corrupt)
	}
}

func tree(l *alliancetest.Log) *alliancetest.Tree {
	t := &alliancetest.Tree{}
	for _, e := range l.Entries {
		t.Leaves = append(t.Leaves, proof.LeafHash(e))
	}
	return t
}

// begins reports whether a log begins with a head.
func begins(l *alliancetest.Log, c checkpoint.Checkpoint) bool {
	return l != nil && c.Size <= uint64(len(l.Entries)) && tree(l).Root(c.Size) == c.Root
}

// sign has a log sign its newest head.
func (w *world) sign(l *alliancetest.Log) *head {
	c := checkpoint.Checkpoint{Origin: l.City.Origin}
	c.Size, c.Root = l.Head()
	i := slices.IndexFunc(w.heads[c.Origin], func(h *head) bool { return h.Size == c.Size && h.Root == c.Root })
	if i < 0 {
		h := &head{Checkpoint: c, log: l, by: map[string][]checkpoint.Signature{}}
		if l == w.Registry {
			w.rosters[c.Root] = w.Roster.Clone()
		}
		w.histories[c.Root] = l
		i, w.heads[c.Origin] = len(w.heads[c.Origin]), append(w.heads[c.Origin], h)
	}
	h := w.heads[c.Origin][i]
	h.note = l.City.Note(w.t, c.Size, c.Root, w.Now) // the keys may have changed
	return h
}

// with is a note with these lines behind those that it has.
func (w *world) with(note []byte, lines ...checkpoint.Signature) []byte {
	n, err := checkpoint.ParseNote(note)
	w.must(err)
	n.Sigs = append(n.Sigs, lines...)
	note, err = checkpoint.FormatNote(n)
	w.must(err)
	return note
}

// finalize shows the witnesses the newest heads of logs, and before and after them the registry's. It returns them as they are final.
func (w *world) finalize(logs ...*alliancetest.Log) (notes [][]byte, err error) {
	var heads []*head
	for _, l := range slices.Concat([]*alliancetest.Log{w.Registry}, logs, []*alliancetest.Log{w.Registry}) {
		heads = append(heads, w.sign(l))
		notes = append(notes, heads[len(heads)-1].note)
	}
	signed := 0
	var why []error
	for _, p := range w.Root.Witnesses {
		var err error
		for _, h := range heads {
			err = errors.Join(err, w.nodes[p.Member].ask(h))
		}
		if why = append(why, err); err != nil {
			continue
		}
		signed++
		for i, h := range heads {
			notes[i] = w.with(notes[i], h.by[p.Witness][len(h.by[p.Witness])-1])
		}
	}
	if signed < w.Root.Terms.Quorum {
		return nil, fmt.Errorf("%d of %d witnesses signed it: %w", signed, len(w.Root.Witnesses), errors.Join(why...))
	}
	w.final = notes[0]
	return notes, nil
}

// prove makes the newest head of a member's log final, and proves by the registry whose it is.
func (w *world) prove(id string) ([]byte, *authority.Authority, error) {
	notes, err := w.finalize(w.log(id))
	if err != nil {
		return nil, nil, err
	}
	a, err := authority.New(w.Roster, id, notes[2])
	return notes[1], a, err
}

// receipt is that of an entry, by a head that the log has signed.
func (w *world) receipt(l *alliancetest.Log, index int, note []byte, a *authority.Authority) *receipt.Receipt {
	c, err := checkpoint.Unverified(note)
	w.must(err)
	r := receipt.New(l.Entries[index], l.FileOf(index), uint64(index), proof.InclusionPath(tree(l).Leaves[:c.Size], index), note)
	r.Authority = a
	return r
}

func (w *world) newNode(c *alliancetest.City) *node {
	n := &node{world: w, last: map[string]evidence.Head{}}
	var err error
	n.store, err = peerstore.Open(w.t.TempDir(), []string{c.Entry.GetWitnessVkey()}, peerstore.Options{FS: vfs.NewMem()})
	w.must(err)
	w.t.Cleanup(func() { _ = n.store.Close() })
	n.start(c, w.follower(1))
	return n
}

// follower is one that knows the first n versions of root.json, and no registry yet.
func (w *world) follower(n int) *registry.Follower {
	f, err := registry.NewFollower(w.versions[0])
	w.must(err)
	for _, v := range w.versions[1:n] {
		w.must(f.Adopt(v))
	}
	return f
}

// start starts the node with the keys of a city.
func (n *node) start(c *alliancetest.City, f *registry.Follower) {
	w, err := witness.New(witness.Options{
		Logs: n, Store: n.store, Signer: c.Witness(n.t), Labels: func() []string { return takeover.Labels(f) },
		Now: func() time.Time { return n.Now.Add(n.skew) }, Rate: 1e9, Burst: 1 << 30,
		Hold: func(ctx context.Context, c checkpoint.Checkpoint, note []byte) error {
			if c.Origin != f.Root().Terms.Registry.Origin {
				return nil
			}
			return f.Check(ctx, n.histories[c.Root], note)
		},
	})
	n.must(err)
	n.keys = append(n.keys, w.Key())
	n.Witness = &takeover.Witness{
		Witness: w, Member: c.ID, Follower: f, Signed: func(key checkpoint.VKey) bool { return slices.ContainsFunc(n.keys, key.Equal) },
		Ask: func(_ context.Context, member, origin string, version []byte) ([]byte, error) {
			if o := n.nodes[member]; o.away {
				return nil, errors.New("no answer")
			} else if !o.corrupt {
				return o.Last(origin, version)
			}
			if all := n.heads[origin]; len(all)%2 == 1 { // a corrupt one names what a thief has shown, or an old head
				return all[len(all)/2].note, nil
			}
			return nil, nil // or it says that it never signed any
		},
		Extends: func(_ context.Context, small, large checkpoint.Checkpoint) error {
			if !begins(n.histories[large.Root], small) {
				return takeover.ErrTwoHistories
			}
			return nil
		},
	}
}

// update has the node look for news, as it does all the time.
func (n *node) update() {
	for _, v := range n.versions {
		n.must(n.Follower.Adopt(v))
	}
	if n.final != nil && n.Root.Witness(n.Member) != nil {
		_ = n.Follower.Follow(n.t.Context(), n.Registry, n.final) // it may be by the witnesses before, or of the registry before
	}
	if n.Follower.Newest().Root() == nil { // after a start it reads what the registry's keys have signed
		_ = n.Follower.Check(n.t.Context(), n.Registry, n.sign(n.Registry).note)
	}
}

// Log implements witness.Logs.
func (n *node) Log(origin string) (witness.Log, bool) {
	v := n.Follower.Root()
	if p := v.Witness(n.Member); p == nil || !p.Key.Key().Equal(n.Key()) {
		return witness.Log{}, false
	}
	log, ok := takeover.Known(n.Follower, origin)
	log.Label = takeover.Label(v.Terms.WitnessesSince)
	log.Begin = func(ctx context.Context, c checkpoint.Checkpoint, last bool) error { return n.Accept(ctx, c, v, last) }
	for _, e := range n.proofs {
		if e.Origin() != origin {
			continue
		}
		if f, err := e.Verify(n.Follower.Newest().EvidenceKeys()); err == nil && f.Accused == evidence.AccusedLog {
			log.Frozen = f.String()
		}
	}
	return log, ok
}

// ask has the witness sign a head, and keeps the line, as a thief may. Nothing that an honest one signs speaks against it.
func (n *node) ask(h *head) error {
	if n.away || n.corrupt {
		return errors.New("no answer")
	}
	r := witness.Request{Old: h.Size, Note: h.note}
	line, err := n.AddCheckpoint(n.t.Context(), r.Format())
	var refused *witness.RefusedError
	if errors.As(err, &refused) && refused.Status == http.StatusConflict && refused.Size < h.Size {
		r.Old, r.Proof = refused.Size, tree(h.log).Consistency(refused.Size, h.Size)
		line, err = n.AddCheckpoint(n.t.Context(), r.Format())
	}
	if err != nil {
		return fmt.Errorf("%s: %w", n.Member, err)
	}
	sigs, err := checkpoint.ParseSignatures(line)
	n.must(err)
	key, err := checkpoint.NewVerifier(n.Key())
	n.must(err)
	vkey := checkpoint.FormatVKey(n.Key())
	h.by[vkey] = append(h.by[vkey], sigs[0])
	last, now := n.last[h.Origin], evidence.Head{Note: n.with(h.note, sigs[0]), Key: key}
	if n.last[h.Origin] = now; last.Note == nil || !last.Key.Key().Equal(n.Key()) {
		return nil
	}
	was, err := checkpoint.Unverified(last.Note)
	n.must(err)
	size := min(was.Size, h.Size)
	_, err = evidence.NewE4(last, now, &evidence.Fork{Root: tree(h.log).Root(size), Path: tree(h.log).Consistency(size, h.Size)})
	n.check(err != nil, "the honest witness of %s has signed size %d of %s, and then size %d, which contradicts that", n.Member, was.Size, h.Origin, h.Size)
	return nil
}
