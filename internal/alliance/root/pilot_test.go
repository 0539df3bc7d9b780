package root_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// operators returns n members. The first runs the registry.
func operators(t *testing.T, n int) []*alliancetest.City {
	t.Helper()
	all := []*alliancetest.City{alliancetest.NewCity(t, "xx-secretariat")}
	for i := 1; i < n; i++ {
		all = append(all, alliancetest.NewCity(t, fmt.Sprint("xx-town-", i)))
	}
	return all
}

func TestOnlyTheRegistrysOperatorMayWitnessAlone(t *testing.T) {
	all := operators(t, 6)
	for first := range 2 {
		for n := range 6 {
			isPilot := first == 0 && n == 1
			v, err := root.New(alliancetest.Draft(t, all[first:first+n]...))
			if (err == nil) != (isPilot || n >= 4) || v.IsPilot() != isPilot {
				t.Fatalf("%d witnesses from %s on: IsPilot() = %v, error %v", n, all[first].ID, v.IsPilot(), err)
			}
			if err == nil && len(v.MirrorsBesides(all[first].ID)) != max(n-1, 1) {
				t.Errorf("%d witnesses: %d mirrors count for a witness's log", n, len(v.MirrorsBesides(all[first].ID)))
			}
		}
	}
}

func TestNoVersionCrossesBetweenPilotAndAlliance(t *testing.T) {
	all, holders := operators(t, 4), []string{"root 1", "root 2", "root 3"}
	for _, from := range []int{1, 4} {
		for _, to := range []int{1, 4} {
			first := alliancetest.SignRoot(t, nil, alliancetest.Draft(t, all[:from]...), holders...)
			d := alliancetest.NextDraft(first)
			var want error
			if from != to {
				alliancetest.SetWitnesses(&d, all[:to]...)
				want = root.ErrCrossing
			}
			if err := root.Accept([]*root.Root{first}, alliancetest.SignRoot(t, nil, d, holders...)); !errors.Is(err, want) {
				t.Errorf("from %d witnesses to %d: Accept() = %v, want %v", from, to, err, want)
			}
		}
	}
}
