package index_test

import (
	"reflect"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Whatever the first reader has accepted, the second judges as it would alone.
func TestI10SharedSignaturesChangeNoVerdict(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(1, "officer-1")
	size, root := w.log.Head()
	for _, officer := range []string{"officer-1", "officer-3", "stranger"} {
		w.log.Declare(1, officer)
	}
	forged, err := declaration.ParseEnvelope(w.log.Entries[0])
	must(t, err)
	forged.Signatures[0].Sig[40] ^= 1
	w.log.Append(forged.Format())
	w.anchor(w.log)
	w.log.Append(w.Final(w.log.City, size, root, w.log.City)) // too few witnesses
	before := w.Copy(t).Roster
	w.Do(w.log.City.WithOfficer("officer-1", "officer-3"), act.Change, kanaalstad+" officer-2", kanaalstad+" recovery", kanaalstad+" officer-3")
	w.End(w.log.City, size, root)
	check := func(v *audit.Verified, r *roster.Roster) (out []audit.Checked) {
		trust, err := receipt.TrustIn(r.Member(kanaalstad))
		must(t, err)
		for i, b := range w.log.Entries {
			out = append(out, v.Check(trust, r, tile.Entry{Index: uint64(i), Leaf: proof.LeafHash(b), Bytes: b}))
		}
		return out
	}
	if reflect.DeepEqual(check(nil, before), check(nil, w.Roster)) {
		t.Fatal("the keys make no difference")
	}
	for i, pair := range [][2]*roster.Roster{{before, before}, {before, w.Roster}, {w.Roster, before}, {w.Roster, w.Roster}} {
		shared := new(audit.Verified)
		for _, r := range pair {
			if got, want := check(shared, r), check(nil, r); !reflect.DeepEqual(got, want) {
				t.Errorf("pair %d: got %+v, want %+v", i, got, want)
			}
		}
	}
}
