package root_test

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// moveRegistry names another registry, whose keys have this name.
func moveRegistry(t *testing.T, d *root.Draft, origin, key string) {
	t.Helper()
	c := alliancetest.NewRegistry(t, alliancetest.RegistryOrigin).Renew(t, origin, map[string]string{"log": key})
	d.Terms.Registry.Origin, d.Terms.Registry.VKeys = origin, c.Entry.GetLogVkeys()
}

func TestT11VersionsFollowEachOther(t *testing.T) {
	const moved = "secretariat.example/2/registry/log"
	holders := []string{"root 1", "root 2", "root 3"}
	witnesses := append(cities(t), alliancetest.NewCity(t, "fr-lyon"))
	newKeys := func(d *root.Draft) {
		d.Keys = slices.Clone(d.Keys)
		for i := range 3 {
			d.Keys[i] = alliancetest.Public("new " + "abc"[i:i+1])
		}
	}
	for name, c := range map[string]struct {
		edit    func(*root.Draft)
		signers []string
		refused string
	}{
		"the same for another year":           {func(*root.Draft) {}, holders, ""},
		"signed by too few":                   {func(*root.Draft) {}, holders[:2], "by the keys of version 1"},
		"signed by one key twice":             {func(*root.Draft) {}, []string{"root 1", "root 2", "root 2"}, "by the keys of version 1"},
		"other holders, both signed":          {newKeys, append([]string{"new a"}, "root 1", "root 2", "root 3", "root 4", "root 5"), ""},
		"other holders, only old ones signed": {newKeys, holders, "by its own keys"},
		"other holders, only new ones signed": {newKeys, []string{"new a", "new b", "new c"}, "by the keys of version 1"},
		"a version is left out":               {func(d *root.Draft) { d.Version = 3 }, holders, "want 2"},
		"the same version again":              {func(d *root.Draft) { d.Version, d.Terms.Previous = 1, nil }, holders, "want 2"},
		"another alliance":                    {func(d *root.Draft) { d.Terms.Alliance = "other.example/log" }, holders, "another alliance"},
		"one more witness":                    {func(d *root.Draft) { alliancetest.SetWitnesses(d, witnesses...) }, holders, ""},
		"the same witnesses said to be new":   {func(d *root.Draft) { d.Terms.WitnessesSince = 2 }, holders, "witnesses_since 2, want 1"},
		"new witnesses said to be the old": {func(d *root.Draft) {
			alliancetest.SetWitnesses(d, witnesses...)
			d.Terms.WitnessesSince = 1
		}, holders, "witnesses_since 1, want 2"},
		"a witness with another key is new": {func(d *root.Draft) {
			d.Terms.Witnesses = slices.Clone(d.Terms.Witnesses)
			d.Terms.Witnesses[0].Witness = cities(t)[0].Renew(t, "", map[string]string{"witness": "renewed"}).Entry.GetWitnessVkey()
		}, holders, "witnesses_since 1, want 2"},
		"the registry moves": {func(d *root.Draft) { moveRegistry(t, d, moved, "registry 2") }, holders, ""},
		"it moves with its old keys": {func(d *root.Draft) {
			moveRegistry(t, d, moved, "registry "+alliancetest.RegistryOrigin)
		}, holders, "needs new keys"},
		"it moves and the witnesses change": {func(d *root.Draft) {
			moveRegistry(t, d, moved, "registry 2")
			alliancetest.SetWitnesses(d, witnesses...)
		}, holders, "keeps the witnesses"},
		"it gets new keys and stays": {func(d *root.Draft) {
			moveRegistry(t, d, alliancetest.RegistryOrigin, "registry 2")
		}, holders, ""},
	} {
		t.Run(name, func(t *testing.T) {
			r := first(t)
			d := alliancetest.NextDraft(r)
			c.edit(&d)
			next := alliancetest.SignRoot(t, r, d, c.signers...)
			err := r.VerifyNext(next)
			if (err == nil) != (c.refused == "") || err != nil && !strings.Contains(err.Error(), c.refused) {
				t.Errorf("VerifyNext = %v, want %q", err, c.refused)
			}
			unsigned := c.refused == "" || strings.Contains(c.refused, "keys of") || strings.Contains(c.refused, "own keys")
			if err := r.CheckNext(next); (err == nil) != unsigned {
				t.Errorf("CheckNext, which asks for no signature, = %v", err)
			}
		})
	}
}

// TestFewerWitnessesNeedNewKeys: four honest witnesses of thirteen may have signed what was never final. They must not be enough later.
func TestFewerWitnessesNeedNewKeys(t *testing.T) {
	all := cities(t)
	for _, id := range []string{"fr-ab", "fr-eb", "fr-fb", "fr-gb", "fr-hb", "fr-kb", "fr-pb", "fr-qb", "fr-tb"} {
		all = append(all, alliancetest.NewCity(t, id))
	}
	// A step names the witnesses of a version: how many of all, from the first one, and how many of these have a new key.
	type step struct{ witnesses, renewed int }
	for _, c := range []struct {
		steps   []step
		refused string
	}{
		{[]step{{5, 0}, {4, 0}}, ""},
		{[]step{{6, 0}, {4, 0}}, ""},
		{[]step{{7, 0}, {4, 0}}, "4 witnesses are too few after the 7 of version 1, unless 3 of jp-minato, kr-busan, nl-kanaalstad, xx-secretariat get"},
		{[]step{{7, 0}, {4, 2}}, "unless 1 of nl-kanaalstad, xx-secretariat get"},
		{[]step{{7, 0}, {4, 3}}, ""},
		{[]step{{13, 0}, {10, 0}}, "unless 7 of"},
		{[]step{{13, 0}, {11, 0}, {9, 0}}, ""},
		{[]step{{13, 0}, {9, 0}, {7, 0}}, "7 witnesses are too few after the 13 of version 1"},
		{[]step{{5, 0}, {4, 0}, {5, 0}}, "fr-ab was a witness until after version 1"},
	} {
		var versions []*root.Root
		var err error
		for i, s := range c.steps {
			if err != nil {
				t.Fatalf("%v: step %d: %v", c.steps, i, err)
			}
			witnesses := slices.Clone(all[:s.witnesses])
			for j := range s.renewed {
				witnesses[j] = witnesses[j].Renew(t, "", map[string]string{"witness": "renewed " + witnesses[j].ID})
			}
			d := alliancetest.Draft(t, witnesses...)
			if d.Version, d.Terms.WitnessesSince = int64(i+1), int64(i+1); i > 0 {
				d.Terms.Previous = versions[i-1].ID[:]
			}
			v := alliancetest.SignRoot(t, nil, d)
			if i > 0 {
				err = root.CheckHistory(versions, v)
			}
			versions = append(versions, v)
		}
		if (err == nil) != (c.refused == "") || err != nil && !strings.Contains(err.Error(), c.refused) {
			t.Errorf("%v: CheckHistory = %v, want %q", c.steps, err, c.refused)
		}
	}
}

// withWitnessKey returns a draft of a version whose first witness has a key.
func withWitnessKey(t *testing.T, version int64, name, key string) root.Draft {
	t.Helper()
	k, err := checkpoint.NewVKey(name, checkpoint.TypeEd25519Cosignature, ed25519.PublicKey(alliancetest.Public(key)))
	if err != nil {
		t.Fatal(err)
	}
	d := alliancetest.Draft(t, cities(t)...)
	d.Terms.Witnesses[0].Witness = checkpoint.FormatVKey(k)
	if d.Version, d.Terms.WitnessesSince = version, version; version > 1 {
		d.Terms.Previous = make([]byte, 32)
	}
	return d
}

func TestWitnessKeyHasNoTwinInAnEarlierVersion(t *testing.T) {
	before := []*root.Root{alliancetest.SignRoot(t, nil, withWitnessKey(t, 1, "twin.example/witness", "twin 6197"))}
	for key, isTwin := range map[string]bool{"twin 37862": true, "twin 37863": false} {
		err := root.CheckHistory(before, alliancetest.SignRoot(t, nil, withWitnessKey(t, 2, "twin.example/witness", key)))
		if (err != nil) != isTwin || isTwin && !strings.Contains(err.Error(), "same name and short id") {
			t.Errorf("%s: CheckHistory = %v", key, err)
		}
	}
}

func TestWitnessKeyIsNamedAsOne(t *testing.T) {
	for _, name := range []string{"minato.example/log", "\u009b3F\u009bJ.example/witness", "\u202e.example/witness"} {
		if _, err := root.New(withWitnessKey(t, 1, name, "a key")); err == nil || !strings.Contains(err.Error(), "want a host in ASCII") {
			t.Errorf("%+q: New = %v", name, err)
		}
	}
}

func TestSignTakesNoStranger(t *testing.T) {
	r := first(t)
	d := alliancetest.NextDraft(r)
	gone := func(k ed25519.PublicKey) bool { return k.Equal(alliancetest.Public("root 1")) }
	d.Keys = append(slices.DeleteFunc(slices.Clone(d.Keys), gone), alliancetest.Public("root 6"))
	next := alliancetest.SignRoot(t, r, d)
	for name, good := range map[string]bool{"root 1": true, "root 6": true, "secretariat 1": false} {
		if _, err := next.Sign(r, alliancetest.Key(name)); (err == nil) != good {
			t.Errorf("Sign with %s = %v", name, err)
		}
	}
	if _, err := next.Sign(nil, alliancetest.Key("root 1")); err == nil {
		t.Error("a key of the version before signs without that version")
	}
}

func TestNobodyAddsToTheSignatures(t *testing.T) {
	a := alliancetest.Found(t, cities(t)...)
	first := a.Roster.Root()
	b, err := alliancetest.SignRoot(t, first, alliancetest.NextDraft(first), "root 1", "root 2", "root 3").Format()
	if err != nil {
		t.Fatal(err)
	}
	for _, junk := range []string{"", `,{"keyid":"é","sig":""}`, `,{"keyid":"ffffff","sig":"00"}`} {
		next, err := root.Parse(bytes.Replace(b, []byte(`],"signed"`), []byte(junk+`],"signed"`), 1))
		if err == nil {
			err = first.VerifyNext(next)
		}
		if (err == nil) != (junk == "") {
			t.Errorf("with %q among the signatures: %v", junk, err)
		}
	}
}
