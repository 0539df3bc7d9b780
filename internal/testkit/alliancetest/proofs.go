package alliancetest

import (
	"maps"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Cosignature is one that a witness makes at a time of its own clock, Unix seconds.
type Cosignature struct {
	By *City
	At int64
}

// Cosigned is a head of the city's log, signed by its Ed25519 key alone, with these cosignatures.
func (c *City) Cosigned(t testing.TB, size uint64, root proof.Hash, by ...Cosignature) []byte {
	t.Helper()
	return c.signed(t, size, root, FoundedAt, by, c.logEd(t))
}

// signed is a head of the city's log, signed by these keys of it at a time.
func (c *City) signed(t testing.TB, size uint64, root proof.Hash, now time.Time, by []Cosignature, keys ...*checkpoint.Signer) []byte {
	t.Helper()
	b, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: c.Origin, Size: size, Root: root}, now, keys...)
	if err != nil {
		t.Fatal(err)
	}
	n, err := checkpoint.ParseNote(b)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range by {
		sig, err := s.By.Witness(t).Sign(n.Text, time.Unix(s.At, 0))
		if err != nil {
			t.Fatal(err)
		}
		n.Sigs = append(n.Sigs, sig)
	}
	if b, err = checkpoint.FormatNote(n); err != nil {
		t.Fatal(err)
	}
	return b
}

// TwoRoots proves that the city's log signed two histories of a size (E1).
func (c *City) TwoRoots(t testing.TB, size uint64) []byte {
	t.Helper()
	key := verifier(t, c.logEd(t))
	var heads []evidence.Head
	for _, name := range []string{"one", "other"} {
		heads = append(heads, evidence.Head{Note: c.Cosigned(t, size, proof.LeafHash([]byte(name))), Key: key})
	}
	e, err := evidence.NewE1(heads[0], heads[1])
	if err != nil {
		t.Fatal(err)
	}
	return e.Format()
}

// BothSides proves that the city's witness vouched for two histories of a log (E4).
func (c *City) BothSides(t testing.TB, log *City) []byte {
	t.Helper()
	key := verifier(t, c.Witness(t))
	var heads []evidence.Head
	for _, name := range []string{"one", "other"} {
		heads = append(heads, evidence.Head{Note: log.Cosigned(t, 7, proof.LeafHash([]byte(name)), Cosignature{c, FoundedAt.Unix()}), Key: key})
	}
	e, err := evidence.NewE4(heads[0], heads[1], nil)
	if err != nil {
		t.Fatal(err)
	}
	return e.Format()
}

func verifier(t testing.TB, s *checkpoint.Signer) *checkpoint.Verifier {
	t.Helper()
	v, err := checkpoint.NewVerifier(s.Key())
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// WithOfficer is the city with another officer in the place of one: the new key is named "<id> <label>".
func (c *City) WithOfficer(old, label string) *City {
	return c.Edit(func(m *registryv1.Member) {
		for i, p := range m.GetPublishers() {
			if p.GetLabel() == old {
				m.Publishers[i] = c.Publisher(label)
			}
		}
	})
}

// Copy is the alliance as it is now, for another test. The first one may go on.
func (a *Alliance) Copy(t testing.TB) *Alliance {
	n := *a
	n.t, n.Cities, n.Roster, n.Registry = t, maps.Clone(a.Cities), a.Roster.Clone(), NewLog(t, a.Registry.City)
	for i, e := range a.Registry.Entries {
		n.Registry.Append(e, a.Registry.FileOf(i))
	}
	return &n
}
