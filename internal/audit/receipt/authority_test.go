package receipt_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// alliance has four witnesses, three of which must sign. Kanaalstad has three declarations in its log, the last by officer-2.
type alliance struct {
	*alliancetest.Alliance
	t   testing.TB
	log *alliancetest.Log
}

func newAlliance(t testing.TB) *alliance {
	t.Helper()
	var cities []*alliancetest.City
	for _, id := range []string{"jp-minato", "kr-busan", city, "xx-secretariat"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	a := &alliance{Alliance: alliancetest.Found(t, cities...), t: t, log: alliancetest.NewLog(t, cities[2])}
	a.log.Declare(2, "officer-1")
	a.log.Declare(1, "officer-2")
	return a
}

// wait lets seconds pass before the next signature.
func (a *alliance) wait(seconds int) { a.Now = a.Now.Add(time.Duration(seconds) * time.Second) }

// head is the newest head of the city's log, signed now by these witnesses or by all.
func (a *alliance) head(by ...*alliancetest.City) []byte {
	a.t.Helper()
	if by == nil {
		by = a.Witnesses()
	}
	size, hash := a.log.Head()
	return a.log.City.Note(a.t, size, hash, a.Now, by...)
}

// authority is the city's, under a head of the registry of now.
func (a *alliance) authority(by ...*alliancetest.City) *authority.Authority {
	a.t.Helper()
	out, err := authority.New(a.Roster, city, a.RegistryHead(by...))
	if err != nil {
		a.t.Fatal(err)
	}
	return out
}

// receipt is that of an entry, as it comes out of a file.
func (a *alliance) receipt(index int, head []byte, by *authority.Authority) *receipt.Receipt {
	a.t.Helper()
	var leaves []proof.Hash
	for _, e := range a.log.Entries {
		leaves = append(leaves, proof.LeafHash(e))
	}
	r := receipt.New(a.log.Entries[index], a.log.FileOf(index), uint64(index), inclusion(leaves, index), head)
	r.Authority = by
	again, err := receipt.Parse(format(a.t, r))
	if err != nil {
		a.t.Fatal(err)
	}
	return again
}

// final is the receipt of an entry as of now.
func (a *alliance) final(index int) *receipt.Receipt {
	a.t.Helper()
	return a.receipt(index, a.head(), a.authority())
}

// stop takes officer-2 out of the city's entry.
func (a *alliance) stop() {
	a.t.Helper()
	c := a.Cities[city].Edit(func(m *registryv1.Member) { m.Publishers = m.Publishers[:1] })
	a.Do(c, act.Change, city+" officer-1", city+" recovery")
}

// verdict is what a reader finds: "true", "false: CLAIM" or "untold: CLAIM".
func verdict(t *testing.T, r *receipt.Receipt, by *root.Root) (string, *receipt.Verdict) {
	t.Helper()
	v, err := receipt.VerifyIn(r, by)
	var no *receipt.FalseError
	var unknown *receipt.CouldNotTellError
	switch {
	case err == nil:
		return "true", v
	case errors.As(err, &no):
		return "false: " + no.Claim, v
	case errors.As(err, &unknown):
		return "untold: " + unknown.Claim, v
	}
	t.Fatalf("VerifyIn = %v, want an error about the receipt", err)
	return "", nil
}

// claims are the texts of a claim, those that could not be told with "not told: " before them.
func claims(v *receipt.Verdict, name string) (out []string) {
	for _, c := range v.Claims {
		if c.Name == name && c.Told {
			out = append(out, c.Text)
		} else if c.Name == name {
			out = append(out, "not told: "+c.Text)
		}
	}
	return out
}

func TestReceiptIsTrueByRootAlone(t *testing.T) {
	a := newAlliance(t)
	got, v := verdict(t, a.final(1), a.Root)
	if got != "true" {
		t.Fatalf("the receipt is %s", got)
	}
	if w := claims(v, receipt.ClaimWitness); len(w) != 1 || !strings.HasPrefix(w[0], "jp-minato, kr-busan, nl-kanaalstad, xx-secretariat saw") {
		t.Errorf("witnesses: %q", w)
	}
	for _, c := range v.Claims {
		if !c.Told || c.RestsOn == "" || strings.Contains(c.RestsOn, "trust file") {
			t.Errorf("claim %s is told: %v, and rests on %q", c.Name, c.Told, c.RestsOn)
		}
	}
}

// TestReceiptMustBeFinal: a quorum must have signed the city's head, and the registry's no earlier.
func TestReceiptMustBeFinal(t *testing.T) {
	testenv.Variant(t)
	for name, c := range map[string]struct {
		make func(*alliance) *receipt.Receipt
		want string
	}{
		"three of four": {func(a *alliance) *receipt.Receipt { return a.receipt(1, a.head(a.Witnesses()[1:]...), a.authority()) }, "true"},
		"two of four":   {func(a *alliance) *receipt.Receipt { return a.receipt(1, a.head(a.Witnesses()[2:]...), a.authority()) }, "untold: witness"},
		"nobody": {func(a *alliance) *receipt.Receipt {
			return a.receipt(1, a.head([]*alliancetest.City{}...), a.authority())
		}, "untold: witness"},
		"the registry by two of four": {func(a *alliance) *receipt.Receipt {
			return a.receipt(1, a.head(), a.authority(a.Witnesses()[2:]...))
		}, "untold: authority"},
		"the registry a second later": {func(a *alliance) *receipt.Receipt {
			head := a.head()
			a.wait(1)
			return a.receipt(1, head, a.authority())
		}, "true"},
		"the registry a second earlier": {func(a *alliance) *receipt.Receipt {
			old := a.authority()
			a.wait(1)
			return a.receipt(1, a.head(), old)
		}, "untold: authority"},
		"each head by three, both by two": {func(a *alliance) *receipt.Receipt {
			return a.receipt(1, a.head(a.Witnesses()[1:]...), a.authority(a.Witnesses()[:3]...))
		}, "untold: authority"},
		"no authority": {func(a *alliance) *receipt.Receipt { return a.receipt(1, a.head(), nil) }, "untold: authority"},
	} {
		a := newAlliance(t)
		if got, _ := verdict(t, c.make(a), a.Root); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
