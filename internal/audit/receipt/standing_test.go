package receipt_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// rootAt is the root over the first entries of the city's log.
func (a *alliance) rootAt(size int) proof.Hash {
	var leaves []proof.Hash
	for _, e := range a.log.Entries[:size] {
		leaves = append(leaves, proof.LeafHash(e))
	}
	return treeRoot(leaves)
}

// TestT13StoppedOfficer: entry 2 is by officer-2, whose key was stopped.
func TestT13StoppedOfficer(t *testing.T) {
	for name, c := range map[string]struct {
		stop  func(*alliance)
		entry int
		want  string
	}{
		"not stopped":                   {func(*alliance) {}, 2, "true"},
		"stopped, and no END yet":       {(*alliance).stop, 2, "untold: signature"},
		"by another officer, no END":    {(*alliance).stop, 1, "true"},
		"END just above the entry":      {func(a *alliance) { a.stop(); a.End(a.log.City, 3, a.rootAt(3)) }, 2, "true"},
		"END at the entry":              {func(a *alliance) { a.stop(); a.End(a.log.City, 2, a.rootAt(2)) }, 2, "false: signature"},
		"by another officer, END below": {func(a *alliance) { a.stop(); a.End(a.log.City, 1, a.rootAt(1)) }, 1, "true"},
	} {
		a := newAlliance(t)
		c.stop(a)
		if got, v := verdict(t, a.final(c.entry), a.Root); got != c.want {
			t.Errorf("%s: %s, want %s; %q", name, got, c.want, claims(v, receipt.ClaimSignature))
		}
	}
}

// What was final before the key was stopped stays so, with the authority that came with it.
func TestReceiptOfBeforeTheStopStaysTrue(t *testing.T) {
	a := newAlliance(t)
	old := a.final(2)
	a.stop()
	a.End(a.log.City, 3, a.rootAt(3))
	if got, _ := verdict(t, old, a.Root); got != "true" {
		t.Errorf("the old receipt is %s", got)
	}
}

func TestLogThatMoved(t *testing.T) {
	a := newAlliance(t)
	before := a.final(1)
	oldHead := a.head()
	next := a.Cities[city].Renew(t, "kanaalstad.example/log-2", map[string]string{"log": "kanaalstad log 2"})
	a.Do(next, act.Move, "root 1", "root 2", "root 3", "kanaalstad log 2")
	old, pending := a.receipt(1, oldHead, a.authority()), a.log.GoOn(next, 3)
	check := func(name string, r *receipt.Receipt, want string) {
		t.Helper()
		if got, v := verdict(t, r, a.Root); got != want {
			t.Errorf("%s: %s, want %s; %+v", name, got, want, v.Claims)
		}
	}
	check("made before the move", before, "true")
	check("a head of the old log, as of today", old, "untold: checkpoint")
	a.log = pending
	check("the new log, before the registry says where the old one ended", a.final(1), "untold: place")
	a.End(a.Cities[city].Renew(t, origin, map[string]string{"log": city + " log"}), 3, a.rootAt(3))
	a.log.Declare(1, "officer-1")
	check("an old entry in the new log", a.final(1), "true")
	check("a new entry in the new log", a.final(3), "true")
	check("a head of the old log, when it has ended", a.receipt(1, oldHead, a.authority()), "untold: checkpoint")
}

func TestReceiptSaysWhatCameLater(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*alliance)
		says   string
	}{
		"the member left":     {func(a *alliance) { a.Do(a.Cities[city], act.Leave, city+" officer-1", city+" officer-2") }, "has left the alliance since"},
		"the log is in doubt": {func(a *alliance) { a.Put(a.log.City.TwoRoots(t, 1)) }, "this receipt stays true"},
	} {
		a := newAlliance(t)
		c.change(a)
		got, v := verdict(t, a.final(1), a.Root)
		if said := claims(v, receipt.ClaimAuthority); got != "true" || len(said) != 1 || !strings.Contains(said[0], c.says) {
			t.Errorf("%s: %s, and says %q, want true and %q", name, got, said, c.says)
		}
	}
}

// A reader judges by the version of root.json that he has.
func TestReceiptByAnotherVersion(t *testing.T) {
	a := newAlliance(t)
	old, first := a.final(1), a.Root
	var renewed []*alliancetest.City
	for _, c := range a.Witnesses() {
		n := c.Renew(t, "", map[string]string{"witness": c.ID + " witness 2"})
		a.Do(n, act.Change, c.ID+" officer-1", c.ID+" officer-2", c.ID+" witness 2")
		renewed = append(renewed, n)
	}
	a.Next(func(d *root.Draft) { alliancetest.SetWitnesses(d, renewed...) })
	a.log.City = a.Cities[city]
	now := a.final(1)
	for name, c := range map[string]struct {
		r    *receipt.Receipt
		by   *root.Root
		want string
	}{
		"old, by the version of its time":      {old, first, "true"},
		"old, by a version with new witnesses": {old, a.Root, "untold: authority"},
		"renewed":                              {now, a.Root, "true"},
		"renewed, by an old version":           {now, first, "untold: authority"},
	} {
		if got, _ := verdict(t, c.r, c.by); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestExpiredRootWarnsAndVoidsNothing(t *testing.T) {
	a := newAlliance(t)
	a.Now = a.Root.Expires.AddDate(0, 0, 1)
	got, v := verdict(t, a.final(1), a.Root)
	warned := slices.ContainsFunc(claims(v, receipt.ClaimAuthority), func(s string) bool { return strings.Contains(s, "had expired") })
	if got != "true" || !warned {
		t.Errorf("the receipt is %s, claims %+v", got, v.Claims)
	}
}
