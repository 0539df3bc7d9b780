package federation

import (
	"crypto/ed25519"
	"fmt"
	"slices"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// inAlliance is a member that knows the registry as it is now, and nothing else.
func inAlliance(t *testing.T, a *alliancetest.Alliance, city string) *Local {
	t.Helper()
	f, err := registry.NewFollower(a.Root)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Follow(t.Context(), a.Registry, a.RegistryNote()); err != nil {
		t.Fatal(err)
	}
	c := a.Cities[city]
	return &Local{
		origin: c.Origin, logKeys: [][]string{c.Entry.GetLogVkeys()}, cfg: config.Member{City: city}, wake: func() {},
		alliance: &Alliance{follower: f, cfg: &config.Config{}},
	}
}

func officers(l *Local) []ed25519.PublicKey { return l.alliance.Officers(l.Entry()) }

func found(t *testing.T) *alliancetest.Alliance {
	t.Helper()
	var cities []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	return alliancetest.Found(t, cities...)
}

// A node that was started anew knows an older final registry than the one that it checked as a
// witness: an officer's key that was stopped between the two declares nothing.
func TestStoppedOfficerStaysStoppedWhenTheFinalRegistryIsOld(t *testing.T) {
	a := found(t)
	m := inAlliance(t, a, "kr-busan")
	if got := officers(m); len(got) != 2 {
		t.Fatalf("%d officers, want 2", len(got))
	}
	c := a.Cities["kr-busan"]
	gone, stays := c.Entry.GetPublishers()[0].GetKey(), c.Entry.GetPublishers()[1].GetKey()
	a.Do(c.Edit(func(e *registryv1.Member) { e.Publishers = e.Publishers[1:] }), act.Change, "kr-busan officer-1", "kr-busan officer-2")
	if err := m.alliance.follower.Check(t.Context(), a.Registry, a.RegistryNote(a.Witnesses()[0])); err != nil {
		t.Fatal(err)
	}
	if m.alliance.Roster().Size() == a.Roster.Size() {
		t.Fatal("the stop is final: this test shows nothing")
	}
	if got := officers(m); len(got) != 1 || !got[0].Equal(ed25519.PublicKey(stays)) {
		t.Errorf("the officers are %x, want %x, without %x", got, stays, gone)
	}
}

// An alliance grows to more logs than each member mirrors: those that a member has go on, and no
// new ones begin, unless they are named.
func TestGrowingAllianceStopsNoCopy(t *testing.T) {
	testenv.Variant(t)
	a := found(t)
	for i := range mirrorAll {
		a.Admit(alliancetest.NewCity(t, fmt.Sprintf("xx-town-%03d", i)))
	}
	m := inAlliance(t, a, "xx-town-007")
	copies, err := mirrorstore.Open(t.TempDir(), mirrorstore.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer copies.Close()
	m.copies = copies
	has := a.Cities["jp-minato"].Origin
	log, err := copies.Log(originHash(has))
	if err != nil {
		t.Fatal(err)
	}
	if err := log.Append(&mirrorstore.Chunk{Entries: [][]byte{{1}}}); err != nil {
		t.Fatal(err)
	}
	named := a.Cities["nl-kanaalstad"].Origin
	m.alliance.cfg.Mirror.Logs = []string{named}
	want := []string{a.Registry.City.Origin, named, has} // in the order of their admission
	if got := (mirrored{m}).Origins(); !slices.Equal(got, want) {
		t.Errorf("it mirrors %q, want %q", got, want)
	}
}
