package federation

import (
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestOwnFinalHeadTellsALaterDoubt(t *testing.T) {
	world := found(t)
	city, m := world.Cities["kr-busan"], inAlliance(t, world, "kr-busan")
	a := m.alliance
	a.Crossing.alliance = a
	a.local.Add(m)
	note := city.Note(t, 1, proof.LeafHash(nil), world.Now, world.Witnesses()...)
	before, err := client.FinalUnder(a.follower.State(), world.Root, city.ID, note)
	if err != nil {
		t.Fatal(err)
	}
	m.final.Store(before)
	world.Put(city.TwoRoots(t, 9))
	if err := a.follower.Follow(t.Context(), world.Registry, world.RegistryNote()); err != nil {
		t.Fatal(err)
	}
	served, err := a.Final(t.Context(), city.Origin)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := served.Verify(world.Root); err != nil || !got.City.Member.InDoubt() {
		t.Errorf("the served head has no standing that is in doubt (%v)", err)
	}
}
