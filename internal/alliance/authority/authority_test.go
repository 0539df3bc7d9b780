package authority_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const kanaalstad = "nl-kanaalstad"

// found makes an alliance of n cities, all of them witnesses.
func found(t testing.TB, n int) *alliancetest.Alliance {
	t.Helper()
	cities := []*alliancetest.City{alliancetest.NewCity(t, kanaalstad)}
	for i := range n - 1 {
		cities = append(cities, alliancetest.NewCity(t, fmt.Sprintf("nl-city-%d", i)))
	}
	return alliancetest.Found(t, cities...)
}

// text is the authority of Kanaalstad now, under a head of the registry that these witnesses signed.
func text(t testing.TB, a *alliancetest.Alliance, by ...*alliancetest.City) []byte {
	t.Helper()
	made, err := authority.New(a.Roster, kanaalstad, a.RegistryHead(by...))
	if err != nil {
		t.Fatal(err)
	}
	b, err := made.Format()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// verify is what somebody does who has root.json and the text.
func verify(b []byte, v *root.Root) (*authority.Verified, error) {
	a, err := authority.Parse(b)
	if err != nil {
		return nil, err
	}
	return a.Verify(v)
}

func TestAuthorityProvesAStanding(t *testing.T) {
	a := found(t, 5)
	before := text(t, a)
	officer := a.Cities[kanaalstad].Edit(func(m *registryv1.Member) { m.Publishers = m.Publishers[:1] })
	a.Do(officer, act.Change, kanaalstad+" officer-1", kanaalstad+" recovery")
	after := text(t, a)
	for name, c := range map[string]struct {
		text          []byte
		size          uint64
		officers, old int
	}{
		"before an officer left": {before, 6, 2, 0}, // root.json and five members
		"after":                  {after, 7, 1, 1},
	} {
		got, err := verify(c.text, a.Root)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		m := got.Member
		if m.ID() != kanaalstad || len(m.Officers()) != c.officers || len(m.Stopped) != c.old || got.Registry.Head.Size != c.size {
			t.Errorf("%s: %s has %d officers and %d stopped keys at size %d, want %d and %d at %d", name, m.ID(), len(m.Officers()), len(m.Stopped), got.Registry.Head.Size, c.officers, c.old, c.size)
		}
	}
}

// TestEveryByteCounts changes each byte in turn. The head has no more cosignatures than it needs, so that none can be missing.
func TestEveryByteCounts(t *testing.T) {
	a := found(t, 4)
	b := text(t, a, a.Witnesses()[:3]...)
	if _, err := verify(b, a.Root); err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(b); i += testenv.PickDeep(7, 1) {
		b[i] ^= 1
		if _, err := verify(b, a.Root); err == nil {
			t.Errorf("byte %d can be changed: %q", i, b[max(0, i-20):min(len(b), i+20)])
		}
		b[i] ^= 1
	}
}

// What the witnesses did not vouch for is false, not just unknown.
func TestForgedAuthorityIsFalse(t *testing.T) {
	a := found(t, 4)
	good := string(text(t, a))
	earlier := string(text(t, a))
	a.Anchor()
	later := string(text(t, a))
	field := func(text, name string) string {
		_, rest, ok := strings.Cut(text, `"`+name+`":`)
		if !ok {
			t.Fatalf("no %s", name)
		}
		value, _, _ := strings.Cut(rest, `,"`)
		return value
	}
	for name, forged := range map[string]string{
		"another officer":                strings.Replace(good, `officer-1`, `officer-9`, 1),
		"another member's place":         strings.Replace(good, `"place":"`+strings.Trim(field(good, "place"), `"`), `"place":"0`, 1),
		"an older entry, newer head":     strings.Replace(later, field(later, "entry"), field(earlier, "entry"), 1),
		"a newer entry, older head":      strings.Replace(earlier, field(earlier, "entry"), field(later, "entry"), 1),
		"a proof of nothing":             strings.Replace(good, field(good, "path"), `["AA=="]`, 1),
		"a head that the log signed not": strings.Replace(good, `/registry/log\n5\n`, `/registry/log\n6\n`, 1),
	} {
		if forged == good || forged == later || forged == earlier {
			t.Fatalf("%s: nothing to change", name)
		}
		if got, err := verify([]byte(forged), a.Root); err == nil || errors.Is(err, authority.ErrCouldNotTell) {
			t.Errorf("%s: Verify = %v, %v, want that it is false", name, got, err)
		}
	}
}

// A reader judges by the version that he has: keys of former witnesses are worth nothing to him.
func TestOtherWitnessesCouldNotBeTold(t *testing.T) {
	a := found(t, 8) // six must sign
	first, all := a.Root, a.Witnesses()
	old := text(t, a, all[2:]...)
	few := text(t, a, all[:5]...)
	a.Next(func(d *root.Draft) { alliancetest.SetWitnesses(d, all[:5]...) })
	now := text(t, a)
	moved := alliancetest.NextDraft(a.Root)
	registry := alliancetest.NewRegistry(t, "secretariat.example/2/registry/log")
	moved.Terms.Registry.Origin, moved.Terms.Registry.VKeys = registry.Origin, registry.Entry.GetLogVkeys()
	for name, c := range map[string]struct {
		text  []byte
		by    *root.Root
		known bool
	}{
		"by the version of its time":   {old, first, true},
		"by one with other witnesses":  {old, a.Root, false},
		"by one before its witnesses":  {now, first, false},
		"by its own":                   {now, a.Root, true},
		"by one with another registry": {now, alliancetest.SignRoot(t, a.Root, moved, "root 1", "root 2", "root 3"), false},
		"with one witness too few":     {few, first, false},
	} {
		if _, err := verify(c.text, c.by); (err == nil) != c.known || err != nil && !errors.Is(err, authority.ErrCouldNotTell) {
			t.Errorf("%s: Verify = %v", name, err)
		}
	}
}

// A receipt must stay small: an authority has less than 10 KB, however large the alliance.
func TestAuthorityIsSmall(t *testing.T) {
	a := found(t, root.MaxWitnesses)
	b := text(t, a, a.Witnesses()[:a.Root.Terms.Quorum]...)
	if _, err := verify(b, a.Root); err != nil {
		t.Fatal(err)
	}
	const hash = len(`,"er5d2vIm8cyDl9tktg0worm8ihvdbFH50VejnKFhEME="`)
	large := len(b) + (20-4)*hash + (14-4)*hash // a million entries instead of 16, 10,000 members instead of 15
	t.Logf("%d bytes with %d witnesses; %d in an alliance of 10,000 with a million entries", len(b), len(a.Root.Witnesses), large)
	if large >= 10_000 {
		t.Errorf("%d bytes, want less than 10,000", large)
	}
}

func TestNewWantsTheHeadOfTheRoster(t *testing.T) {
	a := found(t, 4)
	head := a.RegistryHead()
	if _, err := authority.New(a.Roster, "nl-nowhere", head); err == nil {
		t.Error("New makes an authority of somebody who is no member")
	}
	a.Anchor()
	if _, err := authority.New(a.Roster, kanaalstad, head); err == nil {
		t.Error("New takes a head of another size than the roster's")
	}
}

func FuzzParse(f *testing.F) {
	a := found(f, 4)
	f.Add(text(f, a))
	f.Add([]byte(`{"registry":"","entry":"","members":"1","place":"0","standing":"{}"}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		got, err := authority.Parse(b)
		if err != nil {
			return
		}
		if again, err := got.Format(); err != nil || string(again) != string(b) {
			t.Errorf("Format(Parse(%q)) = %q, %v", b, again, err)
		}
		if v, err := got.Verify(a.Root); err == nil && v.Member.ID() != kanaalstad {
			t.Errorf("%q proves the standing of %s, which nobody made", b, v.Member.ID())
		}
	})
}

func TestFormatShowsAnAuthority(t *testing.T) {
	a := found(t, 4)
	alliancetest.CheckExample(t, "../../../docs/spec/README.md", text(t, a, a.Witnesses()[:3]...))
}

func TestFormatOfTheRosterShowsAStanding(t *testing.T) {
	a := found(t, 4)
	c := a.Cities[kanaalstad].Edit(func(m *registryv1.Member) { m.Publishers = m.Publishers[:1] })
	a.Do(c, act.Change, kanaalstad+" officer-1", kanaalstad+" recovery")
	a.End(c, 40, proof.LeafHash(nil))
	alliancetest.CheckExample(t, "../../../docs/spec/registry.md", a.Registry.Entries[len(a.Registry.Entries)-1])
	alliancetest.CheckExample(t, "../../../docs/spec/README.md", a.Roster.Prove(kanaalstad).Standing)
}
