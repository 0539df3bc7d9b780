package gossip_test

import (
	"testing"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// follow lets a node's own copy of the last city's log grow to a size of a history, and compares what waits.
func (p *pair) follow(i int, history *alliancetest.Tree, size uint64) {
	p.t.Helper()
	p.nodes[i].Grown(p.head(i, history, size))
	p.check(i, history)
}

// check answers a node's questions for its own copy, which has this history.
func (p *pair) check(i int, history *alliancetest.Tree) {
	p.t.Helper()
	for _, q := range p.nodes[i].Checks() {
		root := history.Root(q.Small.Size)
		p.must(p.nodes[i].Proven(q, &root, history.Consistency(q.Small.Size, q.Large.Size)))
	}
}

// unbacked is a head of the last city's log whose entries nobody has.
func (p *pair) unbacked(i int, size uint64) *gossip.Head {
	p.t.Helper()
	h, err := p.views[i].Verify(p.cities[3].Note(p.t, size, proof.Hash{byte(size)}, p.now))
	p.must(err)
	return h
}

// deliver lets the log's own node bring heads to the first node.
func (p *pair) deliver(heads ...*gossip.Head) {
	p.t.Helper()
	r := &gossipv1.DeliverRequest{}
	for _, h := range heads {
		r.Heads = append(r.Heads, h.Note)
	}
	_, err := p.nodes[0].Delivered(p.cities[3].ID, r, p.now)
	p.must(err)
}

// proofs are the kinds of the proofs of the first node, which all accuse the last city's log.
func (p *pair) proofs() (kinds []evidence.Kind) {
	p.t.Helper()
	for _, proof := range p.nodes[0].Proofs() {
		e, err := evidence.Parse(proof.Bytes)
		p.must(err)
		f, err := e.Verify(p.r.EvidenceKeys())
		p.must(err)
		if f.Accused != evidence.AccusedLog || f.Origin != p.cities[3].Origin {
			p.t.Errorf("a proof says: %v", f)
		}
		kinds = append(kinds, f.Kind)
	}
	return kinds
}

// T-15: a log shows somebody a head of a second history once. No number of other heads has it forgotten: when this node's own copy covers
// it, it is evidence.
func TestT15ForkIsNotWashedOut(t *testing.T) {
	truth, fork := alliancetest.NewTree(120, "truth"), alliancetest.NewTree(120, "fork")
	for name, others := range map[string]func(p *pair) []*gossip.Head{
		"nothing else is shown": func(*pair) []*gossip.Head { return nil },
		"true heads follow": func(p *pair) (out []*gossip.Head) {
			for size := uint64(41); size < 80; size++ {
				if size != 70 {
					out = append(out, p.head(0, truth, size))
				}
			}
			return out
		},
		"larger heads that nobody can back follow": func(p *pair) (out []*gossip.Head) {
			for i := range uint64(40) {
				out = append(out, p.unbacked(0, 1000+i))
			}
			return out
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPair(t)
			p.follow(0, truth, 40)
			p.deliver(p.head(0, fork, 70))
			p.deliver(others(p)...)
			if p.follow(0, truth, 69); len(p.proofs()) != 0 {
				t.Fatal("a proof is there before the copy covers the head")
			}
			p.follow(0, truth, 100)
			if got := p.proofs(); len(got) != 1 || got[0] != evidence.Rewritten {
				t.Errorf("the proofs are %v, want E2", got)
			}
		})
	}
}

// Whoever fills all places first with heads that he can't back keeps no smaller head out.
func TestUnbackedHeadsGiveWayToSmallerOnes(t *testing.T) {
	truth, fork := alliancetest.NewTree(60, "truth"), alliancetest.NewTree(60, "fork")
	p := newPair(t)
	p.follow(0, truth, 20)
	for i := range uint64(40) {
		p.deliver(p.unbacked(0, 1000+i))
	}
	p.deliver(p.head(0, fork, 30))
	p.follow(0, truth, 60)
	if got := p.proofs(); len(got) != 1 {
		t.Errorf("the proofs are %v, want one", got)
	}
}

// Heads that the own copy covers are compared at once, however many come together.
func TestEachHeadIsComparedWithTheOwnCopy(t *testing.T) {
	truth, fork := alliancetest.NewTree(60, "truth"), alliancetest.NewTree(60, "fork")
	p := newPair(t)
	p.follow(0, truth, 60)
	var heads []*gossip.Head
	for size := uint64(1); size < 60; size++ {
		if size == 40 {
			heads = append(heads, p.head(0, fork, size))
		} else {
			heads = append(heads, p.head(0, truth, size))
		}
	}
	p.deliver(heads...)
	p.check(0, truth)
	if got := p.proofs(); len(got) != 1 || got[0] != evidence.Rewritten {
		t.Errorf("the proofs are %v, want E2", got)
	}
	if q := questions(p.nodes[0]); len(q) != 0 {
		t.Errorf("others are asked %d questions, want none", len(q))
	}
}

// A copy that can't be read accuses nobody and forgets nothing.
func TestUnreadableCopyIsAskedAgain(t *testing.T) {
	truth, fork := alliancetest.NewTree(60, "truth"), alliancetest.NewTree(60, "fork")
	p := newPair(t)
	p.follow(0, truth, 50)
	p.deliver(p.head(0, fork, 30))
	for _, q := range p.nodes[0].Checks() {
		p.nodes[0].Unanswered(q)
	}
	if got := p.proofs(); len(got) != 0 {
		t.Fatalf("the proofs are %v, want none yet", got)
	}
	p.follow(0, truth, 50)
	if got := p.proofs(); len(got) != 1 {
		t.Errorf("the proofs are %v, want one", got)
	}
}

// One head that nobody can back must not stop others from hearing of the log: two nodes whose copies have two histories still meet.
func TestUnbackedHeadMutesNoLog(t *testing.T) {
	histories := []*alliancetest.Tree{alliancetest.NewTree(60, "one"), alliancetest.NewTree(60, "two")}
	p := newPair(t)
	for i, n := range p.nodes {
		p.follow(i, histories[i], 20)
		n.Learn(p.unbacked(i, 1<<40))
		p.follow(i, histories[i], 21+uint64(i))
		for _, q := range questions(n) {
			n.Unanswered(q)
		}
		p.follow(i, histories[i], 31+uint64(i))
		n.Learn(p.unbacked(i, 1<<41)) // nor does the next one
	}
	p.must(p.exchange())
	for _, q := range questions(p.nodes[0]) { // the first node is behind: the second one's mirror answers
		root := histories[1].Root(q.Small.Size)
		if q.Large.Size > 60 || p.nodes[0].Proven(q, &root, histories[1].Consistency(q.Small.Size, q.Large.Size)) != nil {
			p.nodes[0].Unanswered(q)
		}
	}
	p.follow(0, histories[0], 40)
	if got := p.proofs(); len(got) != 1 || got[0] != evidence.Rewritten {
		t.Errorf("the proofs are %v, want E2", got)
	}
}

// Without a copy of its own a node has others prove heads. What was asked for in vain is asked for again when a newer head is there.
func TestOthersProveWhereThereIsNoCopy(t *testing.T) {
	truth, fork := alliancetest.NewTree(60, "truth"), alliancetest.NewTree(60, "fork")
	p := newPair(t)
	n := p.nodes[0]
	n.Learn(p.head(0, fork, 30))
	n.Learn(p.head(0, truth, 40))
	for _, q := range questions(n) {
		n.Unanswered(q)
	}
	n.Learn(p.head(0, truth, 50))
	for q, ok := n.Question(); ok; q, ok = n.Question() {
		root := truth.Root(q.Small.Size)
		p.must(n.Proven(q, &root, truth.Consistency(q.Small.Size, q.Large.Size)))
	}
	if got := p.proofs(); len(got) != 1 {
		t.Errorf("the proofs are %v, want one", got)
	}
}

// One proof against a key is enough. One against a key that was stopped keeps none out that accuses the new key.
func TestOneProofForEachKey(t *testing.T) {
	p := newPair(t)
	fork := func(size uint64) {
		t.Helper()
		for _, name := range []string{"one", "two"} {
			p.nodes[0].Learn(p.head(0, alliancetest.NewTree(60, name), size))
		}
	}
	for size := uint64(5); size < 10; size++ {
		if fork(size); len(p.nodes[0].Proofs()) != 1 {
			t.Fatalf("%d proofs against one key", len(p.nodes[0].Proofs()))
		}
	}
	a := p.alliance
	renewed := p.cities[3].Renew(t, "", map[string]string{"log": "kr-busan new log"})
	a.Put(renewed.Act(t, a.Roster, act.Change, append(alliancetest.Holders(), renewed.Keys("log")...)...).Format())
	p.cities[3] = renewed
	p.views[0].Update(a.Roster.Clone())
	if fork(10); len(p.nodes[0].Proofs()) != 2 {
		t.Errorf("%d proofs, want one against each key", len(p.nodes[0].Proofs()))
	}
}

// A node gossips before it has read the registry, and learns of the registry's log with it.
func TestRosterComesLater(t *testing.T) {
	p := newPair(t)
	v := gossip.NewRosterView(p.cities[0].ID, nil)
	if _, err := v.Verify(p.alliance.RegistryHead()); err == nil || len(v.Peers()) != 0 {
		t.Errorf("without a roster Verify gives %v, and there are %d peers", err, len(v.Peers()))
	}
	v.Update(p.r)
	h, err := v.Verify(p.alliance.RegistryHead())
	p.must(err)
	if h.Size != p.r.Size() || v.Origin(h.Log) != alliancetest.RegistryOrigin || len(v.Peers()) != 3 {
		t.Errorf("a head of %s, size %d; %d peers", v.Origin(h.Log), h.Size, len(v.Peers()))
	}
}

func TestHeadByAStoppedKeyHidesNoFork(t *testing.T) {
	truth, fork := alliancetest.NewTree(8, "truth"), alliancetest.NewTree(8, "fork")
	p := newPair(t)
	p.follow(0, truth, 2)
	p.deliver(p.head(0, fork, 4))
	p.replaceLogKeys(t)
	p.deliver(p.head(0, fork, 4))
	if p.follow(0, truth, 8); len(p.proofs()) != 1 {
		t.Errorf("the proofs are %v, want one against the log", p.proofs())
	}
}

func TestCopyByAStoppedKeyHidesNoFork(t *testing.T) {
	type head struct {
		history string
		size    uint64
	}
	for _, shown := range [][]head{
		{{"one", 4}, {"other", 4}}, {{"one", 3}, {"other", 3}}, {{"one", 3}, {"copy", 4}}, {{"copy", 3}, {"copy", 1}, {"one", 2}},
	} {
		p := newPair(t)
		p.follow(0, alliancetest.NewTree(4, "copy"), 4)
		p.replaceLogKeys(t)
		for _, h := range shown {
			p.deliver(p.head(0, alliancetest.NewTree(4, h.history), h.size))
			for range 2 { // One answer may raise another question.
				p.check(0, alliancetest.NewTree(4, "copy"))
			}
		}
		accused := false
		for _, proof := range p.nodes[0].Proofs() {
			e, err := evidence.Parse(proof.Bytes)
			p.must(err)
			f, err := e.Verify(p.r.EvidenceKeys())
			p.must(err)
			accused = accused || f.Accused == evidence.AccusedLog
		}
		if !accused {
			t.Errorf("after %v no proof accuses the log", shown)
		}
	}
}

func (p *pair) replaceLogKeys(t *testing.T) {
	city := p.cities[3].Renew(t, "", map[string]string{"log": "a new log key"})
	p.alliance.Put(city.Act(t, p.r, act.Change, append(alliancetest.Holders(), city.Keys("log")...)...).Format())
	p.cities[3], p.r = city, p.alliance.Roster
	p.views[0].Update(p.r)
}

// Stopped implements gossip.View for the simulation, whose logs keep their keys.
func (view) Stopped(*gossip.Head) bool { return false }
