package roster_test

import (
	"slices"
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// rule is a file that a test makes after what went before, and a part of the error that it gives; "" where it comes in.
type rule struct {
	file    func(t *testing.T, a *alliancetest.Alliance) []byte
	refused string
}

func checkRules(t *testing.T, rules map[string]rule) {
	t.Helper()
	for name, c := range rules {
		t.Run(name, func(t *testing.T) {
			a := newAlliance(t)
			_, err := a.Try(c.file(t, a))
			if (err == nil) != (c.refused == "") || err != nil && !strings.Contains(err.Error(), c.refused) {
				t.Errorf("the file gives %v, want %q", err, c.refused)
			}
		})
	}
}

// admission is the act that admits a city, signed by all its keys, the secretariat and these.
func admission(t *testing.T, a *alliancetest.Alliance, c *alliancetest.City, more ...string) []byte {
	t.Helper()
	signers := append(c.AllKeys(), alliancetest.Secretariat()...)
	first := func(m *registryv1.Act) { m.Previous = nil }
	return c.ActWith(t, a.Roster, act.Admit, first, append(signers, alliancetest.Named(more...)...)...).Format()
}

func TestAdmit(t *testing.T) {
	admits := func(id string, edit func(t *testing.T, c *alliancetest.City) *alliancetest.City, more ...string) func(*testing.T, *alliancetest.Alliance) []byte {
		return func(t *testing.T, a *alliancetest.Alliance) []byte {
			c := alliancetest.NewCity(t, id)
			if edit != nil {
				c = edit(t, c)
			}
			return admission(t, a, c, more...)
		}
	}
	checkRules(t, map[string]rule{
		"a new city comes in":             {admits("fr-lyon", nil), ""},
		"an id that looks like another's": {admits("nl-kanaa1stad", nil), "can be taken for nl-kanaalstad"},
		"the id of a member":              {admits("nl-kanaalstad", nil), "was used before"},
		"a member's origin":               {admits("fr-lyon", renewed("busan.example/log", nil)), "origin busan.example/log was used before"},
		"an origin like evidence":         {admits("fr-lyon", renewed("cityproof/evidence/log", nil)), "is reserved"},
		"an origin like a witness":        {admits("fr-lyon", renewed("lyon.example/witness", nil)), "is reserved"},
		"an origin whose short name is taken": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			a.Admit(alliancetest.NewCity(t, "fr-lcamfbbedlemehpa"))
			return admission(t, a, alliancetest.NewCity(t, "fr-gdkmhlnbeijgancg"))
		}, "the same short name"},
		"a member's key, which signs":            {admits("fr-lyon", renewed("", map[string]string{"tls": "kr-busan tls"})), "already, or was"},
		"a member's key in another role":         {admits("fr-lyon", renewed("", map[string]string{"node": "kr-busan officer-2"})), "already, or was"},
		"a root key":                             {admits("fr-lyon", renewed("", map[string]string{"recovery": "root 4"})), "already, or was"},
		"a signature by somebody who has no say": {admits("fr-lyon", nil, "root 1"), "may not sign"},
		"the secretariat's second key is missing": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c := alliancetest.NewCity(t, "fr-lyon")
			return c.Act(t, a.Roster, act.Admit, append(c.AllKeys(), alliancetest.Key("secretariat 1"))...).Format()
		}, "too few"},
		"a key of the city did not sign": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c := alliancetest.NewCity(t, "fr-lyon")
			return c.Act(t, a.Roster, act.Admit, append(c.AllKeys()[1:], alliancetest.Secretariat()...)...).Format()
		}, "did not sign"},
		"a city that left": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			a.Do(a.Cities["kr-busan"], act.Leave, "kr-busan officer-1", "kr-busan officer-2")
			return admission(t, a, a.Cities["kr-busan"])
		}, "returns by RESTORE"},
	})
}

// renewed gives a city other keys, or its log another origin.
func renewed(origin string, names map[string]string) func(*testing.T, *alliancetest.City) *alliancetest.City {
	return func(t *testing.T, c *alliancetest.City) *alliancetest.City { return c.Renew(t, origin, names) }
}

func TestAFounderHasTheKeysOfRootJSON(t *testing.T) {
	var founders []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
		founders = append(founders, alliancetest.NewCity(t, id))
	}
	r := &roster.Roster{}
	first := alliancetest.SignRoot(t, nil, alliancetest.Draft(t, founders...), "root 1", "root 2", "root 3")
	file, err := first.Format()
	if err != nil {
		t.Fatal(err)
	}
	enter(t, r, file)
	for name, c := range map[string]struct {
		city    *alliancetest.City
		refused string
	}{
		"its own keys":                       {founders[3], ""},
		"another witness key":                {founders[3].Renew(t, "", map[string]string{"witness": "new"}), "differs between its entry and root.json"},
		"another operator":                   {founders[3].Edit(func(m *registryv1.Member) { m.Operator = &founders[1].ID }), "differs between its entry and root.json"},
		"the witness key of another founder": {alliancetest.NewCity(t, "fr-lyon").Renew(t, "", map[string]string{"witness": "kr-busan witness"}), "already, or was"},
	} {
		t.Run(name, func(t *testing.T) {
			signers := append(c.city.AllKeys(), alliancetest.Secretariat()...)
			_, _, err := r.Entry(c.city.Act(t, r, act.Admit, signers...).Format())
			if (err == nil) != (c.refused == "") || err != nil && !strings.Contains(err.Error(), c.refused) {
				t.Errorf("ADMIT gives %v, want %q", err, c.refused)
			}
		})
	}
}

// enter puts a file into a registry.
func enter(t testing.TB, r *roster.Roster, file []byte) roster.Event {
	t.Helper()
	e, _, err := r.Entry(file)
	if err != nil {
		t.Fatal(err)
	}
	out, err := r.Apply(e, file)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// restore is RESTORE by the root holders that settles these proofs.
func restore(t *testing.T, a *alliancetest.Alliance, c *alliancetest.City, proofs [][]byte, more ...string) []byte {
	t.Helper()
	settle := func(m *registryv1.Act) {
		for _, p := range proofs {
			m.Settled = append(m.Settled, alliancetest.Sum(p))
		}
		slices.SortFunc(m.Settled, slices.Compare[[]byte])
	}
	return c.ActWith(t, a.Roster, act.Restore, settle, append(alliancetest.Holders(), alliancetest.Named(more...)...)...).Format()
}

func TestRestore(t *testing.T) {
	left := func(t *testing.T, a *alliancetest.Alliance) *alliancetest.City {
		c := a.Cities["kr-busan"]
		a.Do(c, act.Remove, "root 1", "root 2", "root 3")
		return c
	}
	accused := func(t *testing.T, a *alliancetest.Alliance) (*alliancetest.City, []byte) {
		c := a.Cities["kr-busan"]
		p := c.TwoRoots(t, 7)
		a.Put(p)
		return c, p
	}
	newLog := map[string]string{"log": "kr-busan log 2"}
	checkRules(t, map[string]rule{
		"a former member comes back": {func(t *testing.T, a *alliancetest.Alliance) []byte { return restore(t, a, left(t, a), nil) }, ""},
		"a former member comes back with new keys": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return restore(t, a, left(t, a).Renew(t, "", newLog), nil, "kr-busan log 2")
		}, ""},
		"a former member does nothing else": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return left(t, a).Edit(dropOfficer).Act(t, a.Roster, act.Change, alliancetest.Holders()...).Format()
		}, "no member any more"},
		"a proof whose key is still there": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c, p := accused(t, a)
			return restore(t, a, c, [][]byte{p})
		}, "change the key first"},
		"a proof whose key is changed at once": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c, p := accused(t, a)
			return restore(t, a, c.Renew(t, "", newLog), [][]byte{p}, "kr-busan log 2")
		}, ""},
		"a proof whose key was changed before": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c, p := accused(t, a)
			a.Do(c.Renew(t, "", newLog), act.Change, "root 1", "root 2", "root 3", "kr-busan log 2")
			return restore(t, a, a.Cities[c.ID], [][]byte{p})
		}, ""},
		"a proof against a witness that root.json still names": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c := a.Cities["kr-busan"]
			p := c.BothSides(t, a.Cities["jp-minato"])
			a.Put(p)
			return restore(t, a, c.Renew(t, "", map[string]string{"witness": "new"}), [][]byte{p}, "new")
		}, "replace the witness first"},
		"a proof against a witness that was replaced": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c := a.Cities["kr-busan"]
			p := c.BothSides(t, a.Cities["jp-minato"])
			a.Put(p)
			a.Admit(alliancetest.NewCity(t, "fr-lyon"))
			a.Next(func(d *root.Draft) {
				alliancetest.SetWitnesses(d, a.Cities["fr-lyon"], a.Cities["jp-minato"], a.Cities["nl-kanaalstad"], a.Cities["xx-secretariat"])
			})
			return restore(t, a, c.Renew(t, "", map[string]string{"witness": "new"}), [][]byte{p}, "new")
		}, ""},
		"a proof that is not open": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c, _ := accused(t, a)
			return restore(t, a, c.Renew(t, "", newLog), [][]byte{c.TwoRoots(t, 8)}, "kr-busan log 2")
		}, "settles 1 proofs that are not open"},
	})
}
