package operate

import (
	"strings"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

func TestLeavingSaysWhenRecordsMustBePublishedAnew(t *testing.T) {
	const city = "nl-kanaalstad"
	n := alliancetest.NewPilot(t)
	log := n.Logs[city]
	log.Declare(2, "officer-1")
	n.BeatOf(city)
	review := func(m *roster.Member) (string, error) {
		var out strings.Builder
		size, hash := log.Head()
		err := sayNeededKeys(t.Context(), &app.App{Out: &out}, m, tile.NewTree(log, size, hash))
		return out.String(), err
	}
	if out, err := review(n.Roster.Member(city)); err != nil || strings.Count(out, "officer-") != 1 || strings.Contains(out, "RETIRED") {
		t.Errorf("one of two keys has published: %q, %v", out, err)
	}
	n.Do(log.City.Edit(func(e *registryv1.Member) { e.Publishers = e.Publishers[1:] }), act.Change, city+" officer-1", city+" officer-2")
	if out, err := review(n.Roster.Member(city)); err != nil || !strings.Contains(out, "RETIRED") || !strings.Contains(out, "anew") {
		t.Errorf("that key is retired: %q, %v", out, err)
	}
}
