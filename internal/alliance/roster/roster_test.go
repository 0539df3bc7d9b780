package roster_test

import (
	"strings"
	"sync"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

var (
	founding sync.Once
	founded  *alliancetest.Alliance
)

// newAlliance has four witnesses, one of them the secretariat.
func newAlliance(t testing.TB) *alliancetest.Alliance {
	t.Helper()
	founding.Do(func() {
		var cities []*alliancetest.City
		for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
			cities = append(cities, alliancetest.NewCity(t, id))
		}
		founded = alliancetest.Found(t, cities...)
	})
	return founded.Copy(t)
}

// dropOfficer is the city's entry without its second officer.
func dropOfficer(m *registryv1.Member) { m.Publishers = m.Publishers[:1] }

func TestEveryoneComputesTheSame(t *testing.T) {
	a := newAlliance(t)
	kanaalstad := a.Cities["nl-kanaalstad"].Edit(dropOfficer)
	a.Do(kanaalstad, act.Change, "nl-kanaalstad officer-1", "nl-kanaalstad recovery")
	a.End(kanaalstad, 7, proof.LeafHash([]byte("seven")))

	r := &roster.Roster{}
	for i, e := range a.Registry.Entries {
		if _, err := r.Apply(e, a.Registry.FileOf(i)); err != nil {
			t.Fatalf("entry %d: %v", i, err)
		}
	}
	if got, want := r.TreeRoot(), a.Roster.TreeRoot(); got != want {
		t.Errorf("the replay has the root %v, want %v", got, want)
	}
	m := r.Member("nl-kanaalstad")
	if len(m.Stopped) != 1 || m.Stopped[0].End == nil || *m.Stopped[0].End != 7 {
		t.Errorf("stopped keys are %+v, want one that ends at 7", m.Stopped)
	}
	p := r.Prove("nl-kanaalstad")
	again, err := roster.ParseMember(p.Standing)
	if err != nil {
		t.Fatal(err)
	}
	if b, err := again.Format(); err != nil || string(b) != string(p.Standing) {
		t.Errorf("a standing that was read has other bytes: %v", err)
	}
}

func TestWhoMustSign(t *testing.T) {
	officer1, officer2, recovery := "nl-kanaalstad officer-1", "nl-kanaalstad officer-2", "nl-kanaalstad recovery"
	for name, c := range map[string]struct {
		kind    act.Kind
		edit    func(*registryv1.Member)
		signers []string
		refused string
	}{
		"two officers change the entry":      {act.Change, dropOfficer, []string{officer1, officer2}, ""},
		"an officer and the recovery key do": {act.Change, dropOfficer, []string{officer1, recovery}, ""},
		"the root holders do":                {act.Change, dropOfficer, []string{"root 1", "root 2", "root 3"}, ""},
		"one officer alone does not":         {act.Change, dropOfficer, []string{officer1}, "too few"},
		"the secretariat does not":           {act.Change, dropOfficer, []string{"secretariat 1", "secretariat 2"}, "may not sign"},
		"two root holders do not":            {act.Change, dropOfficer, []string{"root 1", "root 2"}, "too few"},
		"an officer and a stranger do not":   {act.Change, dropOfficer, []string{officer1, "jp-minato officer-1"}, "may not sign"},
		"two officers leave":                 {act.Leave, nil, []string{officer1, officer2}, ""},
		"one officer does not leave":         {act.Leave, nil, []string{officer1}, "too few"},
		"the secretariat removes nobody":     {act.Remove, nil, []string{"secretariat 1", "secretariat 2"}, "may not sign"},
		"the root holders remove a member":   {act.Remove, nil, []string{"root 1", "root 2", "root 3"}, ""},
		"officers do not remove":             {act.Remove, nil, []string{officer1, officer2}, "may not sign"},
		"leaving changes nothing else":       {act.Leave, dropOfficer, []string{officer1, officer2}, "changes nothing else"},
		"nobody restores who has not left":   {act.Restore, nil, []string{"root 1", "root 2", "root 3"}, "settles nothing"},
		"the id of a member never changes":   {act.Change, func(m *registryv1.Member) { id := "nl-other"; m.Id = &id }, []string{officer1, officer2}, "is no member"},
		"another's key can't be taken":       {act.Change, func(m *registryv1.Member) { m.TlsKey = alliancetest.Public("jp-minato tls") }, []string{officer1, officer2, "jp-minato tls"}, "already, or was"},
		"a new key must sign for itself":     {act.Change, func(m *registryv1.Member) { m.TlsKey = alliancetest.Public("new") }, []string{officer1, officer2}, "did not sign"},
		"a new key that signs comes in":      {act.Change, func(m *registryv1.Member) { m.TlsKey = alliancetest.Public("new") }, []string{officer1, officer2, "new"}, ""},
		"a key of the secretariat is no tls": {act.Change, func(m *registryv1.Member) { m.TlsKey = alliancetest.Public("secretariat 3") }, []string{officer1, officer2, "secretariat 3"}, "already, or was"},
		"an old key does not come back":      {act.Change, func(m *registryv1.Member) { m.RecoveryKey, m.TlsKey = m.TlsKey, m.RecoveryKey }, []string{officer1, officer2, recovery, "nl-kanaalstad tls"}, "already, or was"},
	} {
		t.Run(name, func(t *testing.T) {
			a := newAlliance(t)
			city := a.Cities["nl-kanaalstad"]
			if c.edit != nil {
				city = city.Edit(c.edit)
			}
			file := city.Act(t, a.Roster, c.kind, alliancetest.Named(c.signers...)...).Format()
			_, err := a.Try(file)
			if got := c.refused == ""; got != (err == nil) || err != nil && !strings.Contains(err.Error(), c.refused) {
				t.Errorf("the act gives %v, want %q", err, c.refused)
			}
		})
	}
}
