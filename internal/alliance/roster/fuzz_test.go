package roster_test

import (
	"crypto"
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// fuzzed is an alliance in which something of everything has happened, with the files that made it.
func fuzzed(f *testing.F) (*alliancetest.Alliance, [][]byte) {
	a := newAlliance(f)
	c := a.Cities[busan]
	a.Do(c.WithOfficer("officer-1", "officer-3"), act.Change, busan+" officer-1", busan+" officer-2", busan+" officer-3")
	a.End(a.Cities[busan], 7, seven)
	a.Put(c.TwoRoots(f, 9))
	a.Put(c.BothSides(f, a.Cities[victim]))
	a.Do(a.Cities["jp-minato"], act.Remove, "root 1", "root 2", "root 3")
	a.Do(a.Cities[victim].Edit(dropOfficer), act.Change, victim+" officer-1", victim+" officer-2")
	files := [][]byte{a.RegistryHead(), a.Final(a.Cities[victim], 9, nine), a.Cities[victim].TwoRoots(f, 9)}
	for i := range a.Registry.Entries {
		files = append(files, a.Registry.FileOf(i))
	}
	for _, kind := range []act.Kind{act.Change, act.Leave, act.Remove, act.Restore} {
		files = append(files, a.Cities[victim].Act(f, a.Roster, kind, alliancetest.Holders()...).Format())
	}
	return a, files
}

// state is all that a roster shows of itself.
func state(r *roster.Roster) string {
	out := fmt.Sprint(r.Size(), r.TreeRoot(), len(r.Roots()), r.Origins(), r.Anchor())
	for _, m := range r.Members() {
		out += string(r.Prove(m.ID()).Standing)
	}
	return out
}

// checkFile enters a file, and checks that one which is refused leaves no trace, and that one which is not makes a roster that
// holds together.
func checkFile(t *testing.T, r *roster.Roster, file []byte) {
	before := state(r)
	e, said, err := r.Entry(file)
	if after := state(r); after != before {
		t.Fatalf("Entry changes the roster from\n%s\nto\n%s", before, after)
	}
	next := r.Clone()
	if err != nil {
		last, _ := r.Last()
		was, err := entry.ParseRegistry(last)
		if err != nil {
			t.Fatal(err)
		}
		e = (&entry.Registry{File: sha256.Sum256(file), Roster: was.Roster}).Format()
	}
	done, applied := next.Apply(e, file)
	if (applied == nil) != (err == nil) || done != said {
		t.Fatalf("Entry gives %+v, %v, and Apply %+v, %v", said, err, done, applied)
	}
	if state(r) != before || err != nil && state(next) != before {
		t.Fatal("Apply changes a roster that it must leave as it was")
	}
	if err != nil {
		return
	}
	var tree proof.Range
	for _, m := range next.Members() {
		again, err := roster.ParseMember(next.Prove(m.ID()).Standing)
		if err != nil {
			t.Fatalf("the standing of %s can't be read: %v", m.ID(), err)
		}
		b, err := again.Format()
		if err != nil {
			t.Fatal(err)
		}
		tree.Append(proof.LeafHash(b))
	}
	p := next.Prove(next.Members()[0].ID())
	if err := proof.VerifyInclusion(p.Place, p.Members, proof.LeafHash(p.Standing), p.Path, tree.Root()); err != nil {
		t.Fatalf("the roster's tree is another than that of its members: %v", err)
	}
}

// FuzzFile enters any bytes.
func FuzzFile(f *testing.F) {
	a, files := fuzzed(f)
	for _, b := range files {
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, file []byte) { checkFile(t, a.Roster, file) })
}

// FuzzAct enters acts that say anything, signed by all who may have a say: so the fuzzer gets behind the signatures.
func FuzzAct(f *testing.F) {
	a, files := fuzzed(f)
	names := []string{"secretariat 1", "secretariat 2", victim + " officer-1", victim + " recovery", "root 1", "root 2", "root 3", "new"}
	for _, b := range files {
		if e, err := declaration.ParseEnvelope(b); err == nil {
			f.Add(e.Payload, byte(0x70))
			f.Add(e.Payload, byte(0x0c))
		}
	}
	f.Fuzz(func(t *testing.T, payload []byte, by byte) {
		var signers []crypto.Signer
		for i, n := range names {
			if by>>i&1 == 1 {
				signers = append(signers, alliancetest.Key(n))
			}
		}
		if e, err := declaration.Sign(act.PayloadType, payload, signers...); err == nil {
			checkFile(t, a.Roster, e.Format())
		}
	})
}
