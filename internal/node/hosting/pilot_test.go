package hosting_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestTheHeadsOfAllTownsFitIntoRootJSON(t *testing.T) {
	var witnesses []*alliancetest.City
	for i := range root.MaxWitnesses {
		witnesses = append(witnesses, alliancetest.NewCity(t, fmt.Sprintf("nl-witness-%02d", i)))
	}
	for length, isAll := range map[int]bool{59: true, 60: false, 170: false} {
		host := strings.Repeat("h", length)
		towns := hosting.MaxCitiesAt(host + "/log")
		if (towns == hosting.MaxCities) != isAll {
			t.Errorf("an address of %d characters leaves room for %d towns", length, towns)
		}
		d := alliancetest.Draft(t, witnesses...)
		for i := range towns + 2 {
			origin := fmt.Sprintf("%s/nl-%061d/log-%s", host, i, hosting.Unique())
			d.Terms.Heads = append(d.Terms.Heads, root.Head{Origin: origin, Size: root.MaxHeadSize, Root: make([]byte, 32)})
		}
		if _, err := root.New(d); err != nil {
			t.Errorf("%d towns at an address of %d characters: %v", towns, length, err)
		}
	}
}
