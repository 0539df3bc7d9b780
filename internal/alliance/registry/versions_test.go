package registry_test

import (
	"context"
	"crypto/ed25519"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

var holders = []string{"root 1", "root 2", "root 3"}

func later(d *root.Draft) { d.Expires = d.Expires.AddDate(0, 1, 0) }

// sign makes the version after one, signed by the keys of these names.
func sign(t *testing.T, prev *root.Root, edit func(*root.Draft), names ...string) *root.Root {
	t.Helper()
	d := alliancetest.NextDraft(prev)
	edit(&d)
	return alliancetest.SignRoot(t, prev, d, names...)
}

func TestAdopt(t *testing.T) {
	v1 := newAlliance(t).Root
	same := func(*root.Draft) {}
	v2, other2 := sign(t, v1, same, holders...), sign(t, v1, later, holders...)
	v3, other3 := sign(t, v2, same, holders...), sign(t, other2, same, holders...)
	for name, c := range map[string]struct {
		known []*root.Root // from the first on
		next  *root.Root
		newer bool
		want  string // in the error
	}{
		"the next one":                      {[]*root.Root{v1}, v2, true, ""},
		"the newest again":                  {[]*root.Root{v1, v2}, v2, false, ""},
		"an older one":                      {[]*root.Root{v1, v2, v3}, v2, false, ""},
		"one before the first that is here": {[]*root.Root{v2}, v1, false, ""},
		"one too far":                       {[]*root.Root{v1}, v3, false, "want 2"},
		"another of the newest's number":    {[]*root.Root{v1, v2}, other2, false, "two were signed"},
		"another of an older one's number":  {[]*root.Root{v1, v2, v3}, other2, false, "two were signed"},
		"the next one of another branch":    {[]*root.Root{v1, v2, v3}, other3, false, "two were signed"},
		"too few signed":                    {[]*root.Root{v1}, sign(t, v1, same, holders[:2]...), false, "lacks a required signature"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFollower(t, c.known[0])
			for _, v := range c.known[1:] {
				if err := f.Adopt(v); err != nil {
					t.Fatal(err)
				}
			}
			err := f.Adopt(c.next)
			if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
				t.Errorf("Adopt = %v, want %q", err, c.want)
			}
			want := c.known[len(c.known)-1]
			if c.newer {
				want = c.next
			}
			if got := f.Root(); !got.Same(want) || f.Versions()[0] != c.known[0] {
				t.Errorf("the newest version is %d %s, want %d %s", got.Version, got.ID, want.Version, want.ID)
			}
		})
	}
}

// The secretariat shows the holders an invented version 1, against which their version 2 seems to change nothing.
func TestVersionAfterAnInventedOneIsWorthless(t *testing.T) {
	a := newAlliance(t)
	d := alliancetest.Draft(t, a.Witnesses()...)
	d.Terms.Name = "An alliance that never was"
	invented := alliancetest.SignRoot(t, nil, d)
	next := alliancetest.SignRoot(t, invented, alliancetest.NextDraft(invented), holders...)
	if err := newFollower(t, a.Root).Adopt(next); err == nil || !strings.Contains(err.Error(), "it follows another version 1") {
		t.Errorf("Adopt = %v", err)
	}
}

func TestNobodyForgesThePast(t *testing.T) {
	a := newAlliance(t)
	first := a.Root
	a.Next(func(*root.Draft) {})
	f := newFollower(t, a.Root)
	d := alliancetest.Draft(t, a.Witnesses()...)
	d.Keys, d.Threshold = nil, 3
	for _, k := range []string{"root 1", "root 2", "root 3", "forger 1", "forger 2", "forger 3"} { // the first three signed the next version
		d.Keys = append(d.Keys, alliancetest.Public(k))
	}
	forged := alliancetest.SignRoot(t, nil, d, "forger 1", "forger 2", "forger 3")
	if have, want := a.Root.Signed(forged); have < want {
		t.Fatal("the signatures alone would tell")
	}
	if _, err := f.Precede(func(int64) (*root.Root, error) { return forged, nil }); err == nil || f.Version(1) != nil {
		t.Errorf("a forged version 1 is believed: %v", err)
	}
	r := &roster.Roster{}
	for _, v := range []*root.Root{forged, a.Root} {
		file, err := v.Format()
		if err != nil {
			t.Fatal(err)
		}
		e, _, err := r.Entry(file)
		if err == nil {
			_, err = r.Apply(e, file)
		}
		if v == a.Root {
			if err == nil || !strings.Contains(err.Error(), "it follows another version 1") {
				t.Errorf("a registry goes on from a forged version: %v", err)
			}
		} else if err != nil {
			t.Fatal(err)
		}
	}
	if _, err := f.Precede(func(int64) (*root.Root, error) { return first, nil }); err != nil || !f.Version(1).Same(first) {
		t.Errorf("version 1 is not believed: %v", err)
	}
}

// A log that moves to another host renames the witness key beside it. That makes no new key: the old signatures hold under the new name.
func TestRenamedKeyIsNoNewKey(t *testing.T) {
	var cities []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan", "fr-lyon", "de-ulm", "it-pisa"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	a := alliancetest.Found(t, cities...)
	f := newFollower(t, a.Root)
	d := alliancetest.NextDraft(a.Root)
	alliancetest.SetWitnesses(&d, cities[1:5]...)
	for i := range d.Terms.Witnesses {
		k, err := checkpoint.ParseVKey(d.Terms.Witnesses[i].Witness)
		if err != nil {
			t.Fatal(err)
		}
		k.Name = "moved." + k.Name
		d.Terms.Witnesses[i].Witness = checkpoint.FormatVKey(k)
	}
	if err := f.Adopt(alliancetest.SignRoot(t, a.Root, d, holders...)); err == nil || !strings.Contains(err.Error(), "4 witnesses are too few after the 7") {
		t.Errorf("Adopt = %v", err)
	}
}

// A registry brings its versions of root.json along. They must be those that are known.
func TestVersionsComeWithTheRegistry(t *testing.T) {
	a := newAlliance(t)
	v1 := a.Root
	without := a.RegistryNote()
	a.Next(func(*root.Draft) {})
	f := newFollower(t, v1)
	mustFollow(t, f, a.Registry, a.RegistryNote())
	if !f.Root().Same(a.Root) || f.Roster().Root().Version != 2 {
		t.Errorf("the newest version is %d, want 2", f.Root().Version)
	}

	f = newFollower(t, v1)
	if err := f.Adopt(sign(t, v1, later, holders...)); err != nil {
		t.Fatal(err)
	}
	if err := f.Follow(t.Context(), a.Registry, a.RegistryNote()); err == nil || !strings.Contains(err.Error(), "two were signed") || f.Roster().Size() != 0 {
		t.Errorf("another version 2 is known here: Follow = %v, and size %d is taken", err, f.Roster().Size())
	}

	// Mirrors sign no head without the newest version. The registry may still enter it: it breaks no rule.
	f = newFollower(t, v1)
	if err := f.Adopt(a.Root); err != nil {
		t.Fatal(err)
	}
	var invalid *registry.InvalidError
	if err := f.CheckVersion(t.Context(), a.Registry, without, v1, 0); err == nil || errors.As(err, &invalid) || !strings.Contains(err.Error(), "version 2 of root.json yet") {
		t.Errorf("CheckVersion of a head without the newest version = %v", err)
	}
	if err := f.Check(t.Context(), a.Registry, without); err != nil {
		t.Errorf("a witness that catches up with such a head: Check = %v", err)
	}
	if err := f.CheckVersion(t.Context(), a.Registry, a.RegistryNote(), v1, 0); err != nil {
		t.Errorf("CheckVersion of a head with it = %v", err)
	}
	if err := f.Check(t.Context(), a.Registry, a.RegistryNote()); err != nil {
		t.Errorf("Check of a head with it = %v", err)
	}

	without = a.RegistryNote()
	fifth := alliancetest.NewCity(t, "de-hafen")
	a.Admit(fifth)
	a.Next(func(d *root.Draft) { alliancetest.SetWitnesses(d, append(a.Witnesses(), fifth)...) })
	if err := f.Adopt(a.Root); err != nil {
		t.Fatal(err)
	}
	if err := f.Check(t.Context(), a.Registry, without); err == nil {
		t.Error("new witnesses accept a head without the version that names them")
	}
}

// A registry that goes on elsewhere is followed there, from its first entry on, and never back.
func TestRegistryThatMoved(t *testing.T) {
	a := newAlliance(t)
	v1, before := a.Root, a.RegistryNote()
	old := a.Registry.GoOn(a.Registry.City, a.Roster.Size())
	next := alliancetest.NewRegistry(t, "busan.example/registry/log")
	a.Next(func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	})
	moved := a.Registry.GoOn(next, a.Roster.Size())
	after := a.Signed(next, a.Roster.Size(), a.Roster.TreeRoot())
	f := newFollower(t, v1)
	mustFollow(t, f, old, before)
	if err := f.Follow(t.Context(), moved, after); err == nil {
		t.Error("it was followed elsewhere before root.json said so")
	}
	if err := f.Adopt(a.Root); err != nil {
		t.Fatal(err)
	}
	mustFollow(t, f, moved, after)
	for what, follow := range map[string]func(context.Context, registry.Source, []byte) error{"Follow": f.Follow, "Check": f.Check} {
		if err := follow(t.Context(), old, before); err == nil || !strings.Contains(err.Error(), "by version 2 of root.json the registry is busan.example") {
			t.Errorf("%s of a head of the registry before = %v", what, err)
		}
	}
	stands(t, f, a.Roster.Size(), a.Roster.TreeRoot())
	if got := f.Newest(); got.Root().Version != 2 {
		t.Errorf("the newest roster is of version %d, want 2", got.Root().Version)
	}

	// The move becomes known while the registry before is still being read.
	late := newFollower(t, v1)
	slow := &source{Log: old, entry: func(i int, b []byte) []byte {
		if i == 0 {
			if err := late.Adopt(a.Root); err != nil {
				t.Error(err)
			}
			mustFollow(t, late, moved, after)
		}
		return b
	}}
	if err := late.Follow(t.Context(), slow, before); err == nil {
		t.Error("a head of the registry before was taken after the move")
	}
	stands(t, late, a.Roster.Size(), a.Roster.TreeRoot())
}

// The old registry enters the version that replaces it, after an entry of its own.
func TestOldRegistryCannotPassForItsSuccessor(t *testing.T) {
	a := newAlliance(t)
	f, hostile := newFollower(t, a.Root), a.Copy(t)
	mustFollow(t, f, a.Registry, a.RegistryNote())
	old, next := a.Registry.City, alliancetest.NewRegistry(t, "busan.example/registry/log")
	a.Next(func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	})
	version, err := a.Root.Format()
	if err != nil {
		t.Fatal(err)
	}
	hostile.Anchor()
	hostile.Put(version)
	if err := f.Check(t.Context(), hostile.Registry, old.Note(t, hostile.Roster.Size(), hostile.Roster.TreeRoot(), a.Now)); err == nil {
		t.Error("a witness may sign the old registry with the version that replaces it")
	}
	if err := f.Check(t.Context(), a.Registry.GoOn(next, a.Roster.Size()), a.Signed(next, a.Roster.Size(), a.Roster.TreeRoot())); err != nil {
		t.Errorf("Check of the new registry = %v", err)
	}
}

func TestAssumedRegistryDecidesNoKeys(t *testing.T) {
	a := newAlliance(t)
	f := newFollower(t, a.Root)
	if err := f.Assume(t.Context(), a.Registry, a.Registry.City.Note(t, a.Roster.Size(), a.Roster.TreeRoot(), a.Now)); err != nil {
		t.Fatal(err)
	}
	if f.Newest().Size() != 0 || f.Directory().Size() != a.Roster.Size() {
		t.Errorf("Newest has %d entries and Directory %d, want 0 and %d", f.Newest().Size(), f.Directory().Size(), a.Roster.Size())
	}
}

func TestReplacedKeysSignNoNewAct(t *testing.T) {
	testenv.Variant(t)
	admit := func(a *alliancetest.Alliance) { a.Admit(alliancetest.NewCity(t, "xx-ghost")) }
	remove := func(a *alliancetest.Alliance) { a.Do(a.Cities["jp-minato"], act.Remove, holders...) }
	leave := func(a *alliancetest.Alliance) {
		c := a.Cities["jp-minato"]
		a.Put(c.Act(t, a.Roster, act.Leave, c.Keys("officer-1", "recovery")...).Format())
	}
	stricter := func(d *root.Draft) { d.Terms.Secretariat.Threshold++ }
	fewerHolders := func(d *root.Draft) {
		d.Keys = slices.DeleteFunc(slices.Clone(d.Keys), func(k ed25519.PublicKey) bool { return k.Equal(alliancetest.Public("root 5")) })
	}
	for _, c := range []struct {
		name                    string
		act                     func(*alliancetest.Alliance)
		edit                    func(*root.Draft)
		fresh, signed, refusing bool // The version has just come; the mirror has signed the act; it must refuse.
	}{
		{name: "the secretariat admits", act: admit, edit: stricter, refusing: true},
		{name: "the holders remove", act: remove, edit: fewerHolders, refusing: true},
		{name: "the act was on its way", act: admit, edit: stricter, fresh: true},
		{name: "the act is old", act: admit, edit: stricter, signed: true},
		{name: "the keys stay", act: admit, edit: later},
		{name: "a city acts", act: leave, edit: stricter},
	} {
		var cities []*alliancetest.City
		for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
			cities = append(cities, alliancetest.NewCity(t, id))
		}
		a := alliancetest.Found(t, cities...)
		f, settled, signed := newFollower(t, a.Root), a.Root, a.Roster.Size()
		c.act(a)
		a.Next(c.edit)
		if err := f.Adopt(a.Root); err != nil {
			t.Fatal(err)
		}
		if !c.fresh {
			settled = a.Root
		}
		if c.signed {
			signed++
		}
		err := f.CheckVersion(t.Context(), a.Registry, a.RegistryNote(), settled, signed)
		if (err != nil) != c.refusing || err != nil && !strings.Contains(err.Error(), "entry 5 is a new act") {
			t.Errorf("%s: CheckVersion = %v", c.name, err)
		}
	}
}
