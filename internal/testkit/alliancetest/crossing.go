package alliancetest

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Crossing is the draft of a version that makes a pilot an alliance. A test may change it.
type Crossing struct {
	root.Draft
	registry  *City
	witnesses []*City
}

// GrownHolders returns the names of the root keys of a Crossing, of which three decide.
func GrownHolders() []string { return []string{"grown 1", "grown 2", "grown 3", "grown 4"} }

// DraftCrossing seals a pilot at some heads, by member. The other logs are sealed as empty.
func (a *Alliance) DraftCrossing(heads map[string]roster.End, witnesses ...*City) *Crossing {
	c := &Crossing{NextDraft(a.Root), a.Registry.City.Renew(a.t, "", map[string]string{"log": "grown registry"}), witnesses}
	SetWitnesses(&c.Draft, witnesses...)
	t := &c.Terms
	t.Grown, t.Sealed, t.Registry.VKeys = c.Version, a.Now.UTC().Format(time.RFC3339), c.registry.Entry.GetLogVkeys()
	c.Keys, c.Threshold = nil, 3
	for _, name := range GrownHolders() {
		c.Keys = append(c.Keys, Public(name))
	}
	t.Secretariat = root.Secretariat{Keys: [][]byte{Public("admits 1"), Public("admits 2")}, Threshold: 2}
	slices.SortFunc(t.Secretariat.Keys, bytes.Compare)
	t.Heads = []root.Head{root.HeadAt(t.Registry.Origin, a.Roster.Size(), a.Roster.TreeRoot())}
	for _, m := range a.Roster.Members() {
		head := cmp.Or(heads[m.ID()], roster.End{Root: proof.EmptyRoot()})
		t.Heads = append(t.Heads, root.HeadAt(m.Origin(), head.Size, head.Root))
	}
	root.SortHeads(t.Heads)
	return c
}

// SignCrossing has the old and the new root holders sign.
func (a *Alliance) SignCrossing(c *Crossing) *root.Root {
	a.t.Helper()
	return SignRoot(a.t, a.Root, c.Draft, append(GrownHolders()[:3], "root 1", "root 2", "root 3")...)
}

// Cross enters a crossing into the registry, which its witnesses sign from then on.
func (a *Alliance) Cross(c *Crossing) {
	a.t.Helper()
	a.Root = a.SignCrossing(c)
	a.Put(a.rootFile(a.Root))
	a.Registry.City = c.registry
	for _, w := range c.witnesses {
		a.Cities[w.ID] = w
	}
}

// Grow makes a pilot an alliance in which all four members are witnesses.
func (n *Internet) Grow() {
	n.t.Helper()
	heads := map[string]roster.End{}
	var witnesses []*City
	for id, log := range n.Logs {
		size, hash := log.Head()
		heads[id] = roster.End{Size: size, Root: hash}
		witnesses = append(witnesses, n.Cities[id].Renew(n.t, "", map[string]string{"witness": id + " grown witness", "mirror": id + " grown mirror"}))
	}
	n.Cross(n.DraftCrossing(heads, witnesses...))
}
