package roster_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// version is the next version of root.json, signed by enough holders.
func version(t *testing.T, a *alliancetest.Alliance, edit func(*root.Draft)) []byte {
	t.Helper()
	d := alliancetest.NextDraft(a.Root)
	edit(&d)
	b, err := alliancetest.SignRoot(t, a.Root, d, "root 1", "root 2", "root 3").Format()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// witnesses replaces the last witness by a city.
func witnesses(a *alliancetest.Alliance, c *alliancetest.City) func(*root.Draft) {
	return func(d *root.Draft) { alliancetest.SetWitnesses(d, append(a.Witnesses()[:3], c)...) }
}

// moveRegistry lets the registry go on under another origin.
func moveRegistry(t *testing.T, origin string) func(*root.Draft) {
	t.Helper()
	next := alliancetest.NewRegistry(t, origin)
	return func(d *root.Draft) {
		d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
	}
}

func TestRoot(t *testing.T) {
	checkRules(t, map[string]rule{
		"the next version": {func(t *testing.T, a *alliancetest.Alliance) []byte { return version(t, a, func(*root.Draft) {}) }, ""},
		"a version twice": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			b := version(t, a, func(*root.Draft) {})
			a.Put(b)
			return b
		}, "version 2 follows version 2"},
		"a version is missing": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return version(t, a, func(d *root.Draft) { d.Version = 3 })
		}, "version 3 follows version 1"},
		"two holders": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			b, err := alliancetest.SignRoot(t, a.Root, alliancetest.NextDraft(a.Root), "root 1", "root 2").Format()
			if err != nil {
				t.Fatal(err)
			}
			return b
		}, "lacks a required signature"},
		"a new member as witness": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			a.Admit(alliancetest.NewCity(t, "fr-lyon"))
			return version(t, a, witnesses(a, a.Cities["fr-lyon"]))
		}, ""},
		"a witness that is no member": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return version(t, a, witnesses(a, alliancetest.NewCity(t, "fr-lyon")))
		}, ""},
		"a witness with a key that its entry does not have yet": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			last := a.Witnesses()[3].Renew(t, "", map[string]string{"witness": "new"})
			return version(t, a, witnesses(a, last))
		}, ""},
		"a root key that was the secretariat's": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return version(t, a, func(d *root.Draft) {
				was := alliancetest.Public("secretariat 1")
				d.Keys = append(d.Keys[:4:4], was)
				d.Terms.Secretariat.Keys = slices.DeleteFunc(slices.Clone(d.Terms.Secretariat.Keys), func(k []byte) bool { return string(k) == string(was) })
			})
		}, "a root key in it is a key of the secretariat, or was"},
		"the registry goes on elsewhere": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return version(t, a, moveRegistry(t, "busan.example/registry/log"))
		}, ""},
	})
}

func TestDraftNamesOnlyMembersAsWitnesses(t *testing.T) {
	a := newAlliance(t)
	draft, err := root.Parse(version(t, a, witnesses(a, alliancetest.NewCity(t, "fr-lyon"))))
	if err != nil {
		t.Fatal(err)
	}
	if err := a.Roster.CheckDraft(draft); err == nil || !strings.Contains(err.Error(), "was never a member") {
		t.Errorf("CheckDraft = %v", err)
	}
}

func TestTheRegistryGoesOnElsewhere(t *testing.T) {
	a := newAlliance(t)
	a.Next(moveRegistry(t, "busan.example/registry/log"))
	old := a.RegistryHead()
	if _, err := a.Try(old); err == nil {
		t.Error("a head of the old registry is an anchor")
	}
	a.Registry.City = alliancetest.NewRegistry(t, "busan.example/registry/log")
	c := a.Cities["kr-busan"].Edit(dropOfficer)
	a.Do(c, act.Change, "kr-busan officer-1", "kr-busan officer-2")
	a.End(c, 7, seven)
	if end := a.Roster.Member("kr-busan").Stopped[0].End; end == nil || *end != 7 {
		t.Errorf("the officer's key ends at %v, want 7", end)
	}
}

func TestProof(t *testing.T) {
	changeLog := func(t *testing.T, a *alliancetest.Alliance, c *alliancetest.City) {
		a.Do(c.Renew(t, "", map[string]string{"log": "log 2"}), act.Change, "root 1", "root 2", "root 3", "log 2")
	}
	checkRules(t, map[string]rule{
		"two roots of a log (E1)": {func(t *testing.T, a *alliancetest.Alliance) []byte { return a.Cities["kr-busan"].TwoRoots(t, 7) }, ""},
		"both sides of a fork by a witness (E4)": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return a.Cities["kr-busan"].BothSides(t, a.Cities["jp-minato"])
		}, ""},
		"a second proof against a key": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			a.Put(a.Cities["kr-busan"].TwoRoots(t, 7))
			return a.Cities["kr-busan"].TwoRoots(t, 8)
		}, "there is an open proof against"},
		"a proof against a log's key that was stopped": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c := a.Cities["kr-busan"]
			changeLog(t, a, c)
			return c.TwoRoots(t, 7)
		}, "which was stopped: it says nothing against its owner"},
		"a proof against a former witness": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			a.Admit(alliancetest.NewCity(t, "fr-lyon"))
			last := a.Witnesses()[3]
			a.Next(witnesses(a, a.Cities["fr-lyon"]))
			return last.BothSides(t, a.Cities["jp-minato"])
		}, "which was stopped"},
		"a proof against a member that is no witness": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			a.Admit(alliancetest.NewCity(t, "fr-lyon"))
			return a.Cities["fr-lyon"].BothSides(t, a.Cities["jp-minato"])
		}, "key is not known"},
		"a proof against the registry": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return a.Registry.City.TwoRoots(t, 7)
		}, "the root holders answer it"},
		"a proof by a key that is nobody's": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return a.Cities["kr-busan"].Renew(t, "", map[string]string{"log": "thief"}).TwoRoots(t, 7)
		}, "key is not known"},
	})
}

func TestAProofSaysWhomItIsAbout(t *testing.T) {
	a := newAlliance(t)
	busan, minato := a.Cities["kr-busan"], a.Cities["jp-minato"]
	a.Put(busan.BothSides(t, minato))
	if m := a.Roster.Member(busan.ID); len(m.Doubts) != 1 || m.InDoubt() || a.Roster.Member(minato.ID).Doubts != nil {
		t.Errorf("a fault of a witness leaves %+v, in doubt: %t", m.Doubts, m.InDoubt())
	}
	a.Put(busan.TwoRoots(t, 7))
	if m := a.Roster.Member(busan.ID); len(m.Doubts) != 2 || !m.InDoubt() {
		t.Errorf("a fork of the log leaves %+v, in doubt: %t", m.Doubts, m.InDoubt())
	}
}

// A witness chooses its key's name, and may take another's.
func TestProofNamesTheWitnessByItsMember(t *testing.T) {
	a := newAlliance(t)
	e, err := evidence.Parse(a.Cities["kr-busan"].BothSides(t, a.Cities["jp-minato"]))
	if err != nil {
		t.Fatal(err)
	}
	if f, err := e.Verify(a.Roster.EvidenceKeys()); err != nil || !strings.HasPrefix(f.String(), "the witness of kr-busan ") {
		t.Errorf("Verify = %v, %v", f, err)
	}
}
