package registry_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// skim follows a registry as a search does.
func skim(t *testing.T, a *alliancetest.Alliance, log *alliancetest.Log, cached *roster.Roster) (*roster.Roster, error) {
	t.Helper()
	f := newFollower(t, a.Roster.Roots()[0])
	f.Skim = true
	f.SetCached(cached)
	for _, v := range a.Roster.Roots() {
		if err := f.Adopt(v); err != nil {
			t.Fatal(err)
		}
	}
	size, hash := log.Head()
	err := f.Follow(t.Context(), log, a.Signed(log.City, size, hash))
	return f.Roster(), err
}

// A snapshot holds every act, and the size and time of every anchor.
func TestI10SkimmedRosterIsTheVerifiedOne(t *testing.T) {
	for seed := range uint64(testenv.Pick(1, 8)) {
		a, r := newAlliance(t), rand.New(rand.NewPCG(seed, 3))
		for i := range 80 {
			a.Now = a.Now.Add(time.Duration(r.IntN(12)-2) * time.Hour) // Some anchors are backdated.
			switch r.IntN(20) {
			case 0:
				a.Admit(alliancetest.NewCity(t, fmt.Sprint("fr-ville", i)))
			case 1:
				a.ReplaceWitness(alliancetest.NewCity(t, fmt.Sprint("fr-ville", i)))
			default:
				a.Anchor()
			}
		}

		got, err := skim(t, a, a.Registry, &roster.Roster{})
		if err != nil || !got.Skimmed() || !bytes.HasSuffix(got.Snapshot(), a.Roster.Snapshot()) {
			t.Fatalf("seed %d: Follow = %v, skimmed: %v; want a skimmed roster with the verified one's snapshot", seed, err, got.Skimmed())
		}
	}
}

// withAnchors returns a registry with anchors after its acts, of which one has a forged signature.
func withAnchors(t *testing.T, a *alliancetest.Alliance, count, forged int) *alliancetest.Log {
	t.Helper()
	log := a.Registry.GoOn(a.Registry.City, a.Roster.Size())
	last, err := entry.ParseRegistry(log.Entries[len(log.Entries)-1])
	if err != nil {
		t.Fatal(err)
	}
	for i := range count {
		size, hash := log.Head()
		note, err := checkpoint.ParseNote(a.Final(log.City, size, hash))
		if err != nil {
			t.Fatal(err)
		}
		if i == forged {
			note.Sigs[1].Sig[20] ^= 1
		}
		file, err := checkpoint.FormatNote(note)
		if err != nil {
			t.Fatal(err)
		}
		log.Append((&entry.Registry{File: sha256.Sum256(file), Roster: last.Roster}).Format(), file)
	}
	return log
}

func isInvalid(err error) bool { return errors.As(err, new(*registry.InvalidError)) }

func TestSkimVerifiesBothEndsOfARun(t *testing.T) {
	a := newAlliance(t)
	for forged, want := range []bool{true, false, false, true} {
		if _, err := skim(t, a, withAnchors(t, a, 4, forged), &roster.Roster{}); isInvalid(err) != want {
			t.Errorf("anchor %d of 4 is forged: Follow = %v, want it refused: %v", forged, err, want)
		}
	}
}

func TestI10NobodyWhoSignsTrustsASkimmedRoster(t *testing.T) {
	a := newAlliance(t)
	log := withAnchors(t, a, 3, 1)
	size, hash := log.Head()
	skimmed, err := skim(t, a, log, &roster.Roster{})
	if err == nil {
		skimmed, err = roster.Restore(skimmed.Snapshot())
	}
	if err != nil {
		t.Fatal(err)
	}

	f := newFollower(t, a.Root)
	f.SetCached(skimmed)
	if err := f.Follow(t.Context(), log, a.Signed(log.City, size, hash)); !isInvalid(err) {
		t.Errorf("Follow without Skim = %v, want an invalid entry", err)
	}
	if err := registry.NewDoor(&ownLog{log: log}, skimmed).Update(t.Context()); !isInvalid(err) {
		t.Errorf("the door's Update = %v, want an invalid entry", err)
	}

	f = newFollower(t, a.Root)
	f.Skim = true
	if err := f.Check(t.Context(), log, log.City.Note(t, size, hash, a.Now)); !isInvalid(err) {
		t.Errorf("Check of a head that is not final = %v, want an invalid entry", err)
	}
}

func TestFewNewAnchorsLeaveAVerifiedRosterVerified(t *testing.T) {
	a := newAlliance(t)
	for count, want := range map[int]bool{4: false, 8: true} {
		if r, err := skim(t, a, withAnchors(t, a, count, -1), a.Roster); err != nil || r.Skimmed() != want {
			t.Errorf("%d anchors after %d entries: Follow = %v, skimmed: %v, want %v", count, a.Roster.Size(), err, r.Skimmed(), want)
		}
	}
}

// metered serves a limited number of files.
type metered struct {
	*alliancetest.Log
	left int
}

func (m *metered) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	if m.left == 0 {
		return nil, errNotHere
	}
	m.left--
	return m.Log.File(ctx, sum)
}

func TestReplayGoesOnWhereItWasCutOff(t *testing.T) {
	testenv.Variant(t)
	a := newAlliance(t)
	for a.Roster.Size() < 260 {
		a.Anchor()
	}
	f := newFollower(t, a.Root)
	if err := f.Follow(t.Context(), &metered{a.Registry, 256}, a.RegistryNote()); !errors.Is(err, errNotHere) || f.Roster().Size() != 0 {
		t.Fatalf("Follow = %v with %d entries, want a missing file and none", err, f.Roster().Size())
	}

	mustFollow(t, f, &metered{a.Registry, 4}, a.RegistryNote())
	stands(t, f, a.Roster.Size(), a.Roster.TreeRoot())
}

func TestDoorStartsFromACachedRosterOfItsOwnHistory(t *testing.T) {
	a, other, longer := newAlliance(t), newAlliance(t), newAlliance(t)
	earlier := a.Roster.Clone()
	a.Anchor()
	other.Admit(alliancetest.NewCity(t, "fr-lyon"))
	longer.Anchor()
	longer.Anchor()

	all := len(a.Registry.Entries)
	for _, c := range []struct {
		name   string
		cached *roster.Roster
		files  int
	}{{"the same", a.Roster, 0}, {"an earlier one", earlier, 1}, {"another history", other.Roster, all}, {"a longer one", longer.Roster, all}} {
		log := &meteredLog{&ownLog{log: a.Registry}, &metered{a.Registry, c.files}}
		d := registry.NewDoor(log, c.cached)
		if err := d.Update(t.Context()); err != nil || d.Roster().TreeRoot() != a.Roster.TreeRoot() {
			t.Errorf("%s: Update with %d files = %v at size %d, want the log's roster", c.name, c.files, err, d.Roster().Size())
		}
	}
}

type meteredLog struct {
	*ownLog
	files *metered
}

func (l *meteredLog) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	return l.files.File(ctx, sum)
}
