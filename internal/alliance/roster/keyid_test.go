package roster_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestNewLogKeyNeedsItsOwnShortID(t *testing.T) {
	var cities []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	// A birthday search found these two seeds.
	cities[3] = cities[3].Renew(t, "", map[string]string{"log": "log 122301"})
	a := alliancetest.Found(t, cities...)
	twin := cities[3].Renew(t, "", map[string]string{"log": "log 45029"})
	_, _, err := a.Roster.Entry(twin.Act(t, a.Roster, act.Change, append(alliancetest.Holders(), twin.Keys("log")...)...).Format())
	if err == nil || !strings.Contains(err.Error(), "same short id") {
		t.Errorf("a key with the id of the old one: %v", err)
	}
}
