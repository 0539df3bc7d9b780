package receipt_test

import (
	"slices"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// TestSecretariatForgesNoReceipt: a thief has every key of the secretariat (those that admit members, the registry's, those of
// its node, which is a witness) and one officer's key of Kanaalstad. He can't make a receipt of Kanaalstad's.
func TestSecretariatForgesNoReceipt(t *testing.T) {
	for name, forge := range map[string]func(*alliance) *receipt.Receipt{
		"a registry of his own says that his log keys are the city's": func(a *alliance) *receipt.Receipt {
			a.takeLog()
			return a.receipt(3, a.head(a.Cities["xx-secretariat"]), a.ownRegistry(a.Cities["xx-secretariat"]))
		},
		"as before, cosigned by witnesses of his own": func(a *alliance) *receipt.Receipt {
			a.takeLog()
			by := []*alliancetest.City{a.Cities["xx-secretariat"]}
			for _, id := range []string{"jp-minato", "kr-busan", city} {
				by = append(by, a.Cities[id].Renew(a.t, "", map[string]string{"witness": "thief " + id}))
			}
			return a.receipt(3, a.head(by...), a.ownRegistry(by...))
		},
		"the true registry, his own log keys": func(a *alliance) *receipt.Receipt {
			a.takeLog()
			return a.receipt(3, a.head(a.Cities["xx-secretariat"]), a.authority())
		},
		"the true registry, the city's last head": func(a *alliance) *receipt.Receipt {
			head := a.head()
			a.log.Declare(1, "officer-1")
			return a.receipt(3, head, a.authority())
		},
		"the city's true log keys, and no other witness": func(a *alliance) *receipt.Receipt {
			a.log.Declare(1, "officer-1")
			return a.receipt(3, a.head(a.Cities["xx-secretariat"]), a.authority())
		},
	} {
		a := newAlliance(t)
		if got, v := verdict(t, forge(a), a.Root); got == "true" {
			t.Errorf("%s: the receipt verifies: %+v", name, v.Claims)
		}
	}
	// Nor does the registry take what would make it true.
	a := newAlliance(t)
	thief := a.Cities[city].Renew(t, "", map[string]string{"log": "thief"})
	for _, kind := range []act.Kind{act.Change, act.Restore, act.Remove} {
		file := thief.Act(t, a.Roster, kind, slices.Concat(alliancetest.Secretariat(), alliancetest.Named("secretariat 3", city+" officer-1", "thief"))...).Format()
		if _, err := a.Try(file); err == nil {
			t.Errorf("the registry takes a %s by the secretariat and one officer", act.Word(kind))
		}
	}
}

// takeLog goes on with the city's log under the thief's keys, and declares something.
func (a *alliance) takeLog() {
	a.t.Helper()
	a.log = a.log.GoOn(a.log.City.Renew(a.t, "", map[string]string{"log": "thief"}), 3)
	a.log.Declare(1, "officer-1")
}

// ownRegistry is an authority by a registry that nobody else has seen: it has one entry, and the thief's entry of the city.
func (a *alliance) ownRegistry(by ...*alliancetest.City) *authority.Authority {
	a.t.Helper()
	m, err := act.NewMember(a.log.City.Entry)
	if err != nil {
		a.t.Fatal(err)
	}
	standing, err := (&roster.Member{Member: m}).Format()
	if err != nil {
		a.t.Fatal(err)
	}
	last := (&entry.Registry{Roster: proof.LeafHash(standing)}).Format()
	note := a.Final(a.Registry.City, 1, proof.LeafHash(last), by...)
	b, err := canonical.MustCodec(&registryv1.Authority{}).Marshal(&registryv1.Authority{
		Registry: new(string(note)), Entry: new(string(last)), Standing: new(string(standing)), Place: new(uint64(0)), Members: new(uint64(1)),
	})
	if err != nil {
		a.t.Fatal(err)
	}
	out, err := authority.Parse(b)
	if err != nil {
		a.t.Fatal(err)
	}
	return out
}

// TestStoppedOfficerFindsNoOlderRegistry: a thief goes on with a key that has its END, and the city's log takes it. With one corrupt
// witness of four he looks for a head of the registry from before the stop that passes as newer than the city's head
// (docs/spec/registry.md, "Order").
func TestStoppedOfficerFindsNoOlderRegistry(t *testing.T) {
	a := newAlliance(t)
	corrupt := a.Witnesses()[3]
	size, hash := a.Roster.Size(), a.Roster.TreeRoot()
	old, before := a.RegistryHead(), a.Roster.Clone()
	a.stop()
	a.End(a.log.City, 3, a.rootAt(3))
	a.log.Declare(1, "officer-2")
	head := a.head()
	a.wait(1)
	late := a.Final(a.Registry.City, size, hash, corrupt) // signs the old head once more
	for name, c := range map[string]struct {
		r    *roster.Roster
		note []byte
		want string
	}{
		"the registry as it was":                 {before, old, "untold: authority"},
		"the same, by the corrupt witness alone": {before, late, "untold: authority"},
		"the same, by it and two of before":      {before, replaceLine(t, old, late), "untold: authority"},
		"the registry as it is":                  {a.Roster, a.RegistryHead(), "false: signature"},
	} {
		by, err := authority.New(c.r, city, c.note)
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := verdict(t, a.receipt(3, head, by), a.Root); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

// replaceLine is a note with the last line of another one in the place of its own.
func replaceLine(t *testing.T, note, other []byte) []byte {
	t.Helper()
	a, err := checkpoint.ParseNote(note)
	if err != nil {
		t.Fatal(err)
	}
	b, err := checkpoint.ParseNote(other)
	if err != nil {
		t.Fatal(err)
	}
	a.Sigs[len(a.Sigs)-1] = b.Sigs[len(b.Sigs)-1]
	out, err := checkpoint.FormatNote(a)
	if err != nil {
		t.Fatal(err)
	}
	return out
}
