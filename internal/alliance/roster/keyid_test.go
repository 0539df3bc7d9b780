package roster_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestNewLogKeyNeedsItsOwnShortID(t *testing.T) {
	// Birthday searches found these seeds.
	for name, seeds := range map[string][2]string{
		"of one type":                 {"log 122301", "log 45029"},
		"ML-DSA-44, and then Ed25519": {"kr-busan log 2997", "kr-busan log 108935"},
		"Ed25519, and then ML-DSA-44": {"kr-busan log 108935", "kr-busan log 2997"},
	} {
		var cities []*alliancetest.City
		for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
			cities = append(cities, alliancetest.NewCity(t, id))
		}
		cities[3] = cities[3].Renew(t, "", map[string]string{"log": seeds[0]})
		a := alliancetest.Found(t, cities...)
		twin := cities[3].Renew(t, "", map[string]string{"log": seeds[1]})
		_, _, err := a.Roster.Entry(twin.Act(t, a.Roster, act.Change, append(alliancetest.Holders(), twin.Keys("log")...)...).Format())
		if err == nil || !strings.Contains(err.Error(), "same short id") {
			t.Errorf("twins %s: %v", name, err)
		}
	}
}
