package memory_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestVerifiedRosterReplacesASkimmedOneForGood(t *testing.T) {
	n, cache := alliancetest.NewInternet(t), memory.Cache(t.TempDir())
	for range 3 {
		n.Anchor()
	}
	for i, c := range []struct{ skim, want bool }{{true, true}, {false, false}, {true, false}} {
		f, err := registry.NewFollower(n.Root)
		must(t, err)
		f.Skim = c.skim
		cache.Load(f)
		must(t, f.Follow(t.Context(), n.Registry, n.RegistryNote()))
		cache.Save(f)
		if r := cache.Roster(n.Root); r.Size() != n.Roster.Size() || r.Skimmed() != c.want {
			t.Errorf("after reader %d the cache has %d entries, skimmed: %v; want %d, %v", i, r.Size(), r.Skimmed(), n.Roster.Size(), c.want)
		}
	}
}
