package membership

import (
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestBatchHidesNoOtherChange(t *testing.T) {
	n := alliancetest.NewInternet(t)
	admit := func(id, operator string) (*alliancetest.City, *act.Act) {
		c := alliancetest.NewCity(t, id).Edit(func(m *registryv1.Member) { m.Operator = &operator })
		admission := c.Act(t, n.Roster, act.Admit, append(c.AllKeys(), alliancetest.Secretariat()...)...)
		n.Put(admission.Format())
		return c.Renew(t, "", map[string]string{"log": id + " new log"}), admission
	}
	hosted, before := admit("nl-dorp", n.Root.Terms.Registry.Operator)
	foreign, foreignBefore := admit("nl-stad", "nl-stad")
	stolen := hosted.WithOfficer("officer-1", "thief")
	change := func(c *alliancetest.City, kind act.Kind) *act.Act { return c.Act(t, n.Roster, kind, c.Keys("log")...) }
	for name, pair := range map[string][2]*act.Act{
		"new log keys":     {before, change(hosted, act.Change)},
		"a new officer":    {before, change(stolen, act.Change)},
		"an invented past": {change(stolen, act.Change), change(stolen, act.Change)},
		"a removal":        {before, change(hosted, act.Remove)},
		"another's node":   {foreignBefore, change(foreign, act.Change)},
	} {
		file, err := (&Batch{n.Root, []Change{{pair[0], &Paper{Signed: pair[1]}}}}).Format()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := ParseBatch(file); (err == nil) != (name == "new log keys") {
			t.Errorf("a batch with %s: %v", name, err)
		}
	}
}
