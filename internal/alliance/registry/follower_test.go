package registry_test

import (
	"crypto/sha256"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestFollowTakesOnlyFinalHeads(t *testing.T) {
	a := newAlliance(t)
	size, hash := a.Roster.Size(), a.Roster.TreeRoot()
	other := alliancetest.NewRegistry(t, "busan.example/registry/log")
	thief := a.Registry.City.Renew(t, "", map[string]string{"log": "thief"})
	for name, c := range map[string]struct {
		note []byte
		want string // in the error; empty: it is taken
	}{
		"all witnesses signed":             {a.RegistryNote(), ""},
		"a quorum did":                     {a.RegistryNote(a.Witnesses()[1:]...), ""},
		"one fewer did":                    {a.RegistryNote(a.Witnesses()[:2]...), "2 of 4 witnesses"},
		"one did, three times":             {a.RegistryNote(a.Witnesses()[0], a.Witnesses()[0], a.Witnesses()[0]), "signed twice"},
		"strangers did":                    {a.RegistryNote(alliancetest.NewCity(t, "fr-lyon"), alliancetest.NewCity(t, "es-sevilla"), a.Witnesses()[0]), "1 of 4 witnesses"},
		"another key signed as the log":    {a.Signed(thief, size, hash), "is missing"},
		"it is of another registry":        {a.Signed(other, size, hash), "by version 1 of root.json the registry is"},
		"it is larger than what is served": {a.Signed(a.Registry.City, 1<<10, hash), "no bundle"},
		"one did, of an endless registry":  {a.Signed(a.Registry.City, 1<<40, hash, a.Witnesses()[0]), "entries more than are known"},
		"it is empty":                      {a.Signed(a.Registry.City, 0, proof.EmptyRoot()), "is empty"},
		"it is no note":                    {[]byte("nothing"), "malformed"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFollower(t, a.Root)
			err := f.Follow(t.Context(), a.Registry, c.note)
			if c.want == "" {
				if err != nil || string(f.State().Note) != string(c.note) {
					t.Errorf("Follow = %v, the note is\n%s", err, f.State().Note)
				}
				stands(t, f, size, hash)
				return
			}
			var fork *registry.ForkError
			var invalid *registry.InvalidError
			if err == nil || !strings.Contains(err.Error(), c.want) || errors.As(err, &fork) || errors.As(err, &invalid) {
				t.Errorf("Follow = %v, want %q, and nobody accused", err, c.want)
			}
			if f.Roster().Size() != 0 || f.State().Note != nil {
				t.Errorf("the follower moved to size %d", f.Roster().Size())
			}
		})
	}
}

func TestFollowerGoesOnAndChangesNoRosterThatWasGiven(t *testing.T) {
	a := newAlliance(t)
	f := newFollower(t, a.Root)
	mustFollow(t, f, a.Registry, a.RegistryNote())
	before, size := f.Roster(), a.Roster.Size()
	a.Admit(alliancetest.NewCity(t, "fr-lyon"))
	mustFollow(t, f, a.Registry, a.RegistryNote())
	stands(t, f, size+1, a.Roster.TreeRoot())
	if f.Roster().Member("fr-lyon") == nil || before.Member("fr-lyon") != nil || before.Size() != size {
		t.Error("the new roster lacks the new member, or the old one has it")
	}
}

// An older head changes nothing, and reads nothing: a mirror that is behind is no liar. Of one size, what was signed last counts.
func TestOlderHeadsChangeNothing(t *testing.T) {
	a := newAlliance(t)
	src := &source{Log: a.Registry}
	f := newFollower(t, a.Root)
	first := a.RegistryNote()
	mustFollow(t, f, src, first)
	a.Now = a.Now.Add(time.Minute)
	again := a.RegistryNote()
	for _, c := range []struct {
		name        string
		shown, want []byte
	}{
		{"the same again", first, first},
		{"signed anew", again, again},
		{"signed before", first, again},
		{"a smaller one, signed later", headAt(t, a, a.Roster.Size()-1), again},
	} {
		src.bundles = 0
		mustFollow(t, f, src, c.shown)
		if string(f.State().Note) != string(c.want) || src.bundles != 0 {
			t.Errorf("%s: %d bundles were read, and the note is\n%s\nwant\n%s", c.name, src.bundles, f.State().Note, c.want)
		}
	}
	stands(t, f, a.Roster.Size(), a.Roster.TreeRoot())
}

// A source that lies is neither a fork of the registry nor an entry that breaks a rule: nobody is accused for it.
func TestLyingSourceAccusesNobody(t *testing.T) {
	a := newAlliance(t)
	for name, spoil := range map[string]func(s *source){
		"an entry is another": func(s *source) {
			s.entry = func(i int, b []byte) []byte {
				if i == 2 {
					return a.Registry.Entries[1]
				}
				return b
			}
		},
		"an entry is none": func(s *source) {
			s.entry = func(i int, b []byte) []byte {
				if i == 2 {
					return []byte("{}")
				}
				return b
			}
		},
		"a file is withheld": func(s *source) { s.file = func([]byte) []byte { return nil } },
		"a file is another":  func(s *source) { s.file = func(b []byte) []byte { return append(b[:len(b):len(b)], ' ') } },
		"an older registry":  func(s *source) { s.Log = a.Registry.GoOn(a.Registry.City, 2) },
		"two entries change places": func(s *source) {
			s.entry = func(i int, b []byte) []byte {
				if i == 2 || i == 3 {
					return a.Registry.Entries[5-i]
				}
				return b
			}
		},
		"nothing is there now": func(s *source) { s.Log = alliancetest.NewLog(t, a.Registry.City) },
	} {
		for _, known := range []uint64{0, 2} {
			f := newFollower(t, a.Root)
			if known > 0 {
				mustFollow(t, f, a.Registry, headAt(t, a, known))
			}
			liar := &source{Log: a.Registry}
			spoil(liar)
			for what, err := range map[string]error{
				"Follow": f.Follow(t.Context(), liar, a.RegistryNote()),
				"Check":  f.Check(t.Context(), liar, a.RegistryNote()),
			} {
				var fork *registry.ForkError
				var invalid *registry.InvalidError
				if err == nil || errors.As(err, &fork) || errors.As(err, &invalid) {
					t.Errorf("%s, from size %d: %s = %v, want an error that accuses nobody", name, known, what, err)
				}
			}
			if f.Roster().Size() != known {
				t.Errorf("%s: the follower moved from size %d to %d", name, known, f.Roster().Size())
			}
			mustFollow(t, f, a.Registry, a.RegistryNote())
		}
	}
}

// branch is the same registry as newAlliance's, with more members.
func branch(t *testing.T, ids ...string) *alliancetest.Alliance {
	t.Helper()
	b := newAlliance(t)
	for _, id := range ids {
		b.Admit(alliancetest.NewCity(t, id))
	}
	return b
}

// An entry that breaks a rule stops the registry, whoever has signed it: a witness refuses it for good.
func TestInvalidEntryIsTold(t *testing.T) {
	a := newAlliance(t)
	city := alliancetest.NewCity(t, "fr-lyon")
	alone := city.Act(t, a.Roster, act.Admit, append(city.AllKeys(), alliancetest.Named("secretariat 1")...)...).Format()
	for name, e := range map[string][]byte{
		"too few signed the act":   (&entry.Registry{File: sha256.Sum256(alone)}).Format(),
		"no entry":                 []byte("{}"),
		"the roster's hash is off": (&entry.Registry{File: sha256.Sum256(a.Registry.FileOf(1))}).Format(),
	} {
		log := a.Registry.GoOn(a.Registry.City, a.Roster.Size())
		log.Append(e, alone)
		size, hash := log.Head()
		note := a.Signed(log.City, size, hash)
		f := newFollower(t, a.Root)
		mustFollow(t, f, log, a.RegistryNote())
		for what, err := range map[string]error{"Follow": f.Follow(t.Context(), log, note), "Check": f.Check(t.Context(), log, note)} {
			var invalid *registry.InvalidError
			if !errors.As(err, &invalid) || invalid.Index != size-1 {
				t.Errorf("%s: %s = %v, want that entry %d breaks a rule", name, what, err, size-1)
			}
		}
		stands(t, f, size-1, a.Roster.TreeRoot())
	}
}

// T-14: two histories that the registry's key has signed are a fork, at whatever sizes they show. What nobody signed is none.
func TestT14ForkOfTheRegistryIsTold(t *testing.T) {
	ours, theirs := branch(t, "fr-lyon", "es-sevilla"), branch(t, "es-sevilla", "fr-lyon", "pt-porto")
	common := newAlliance(t).Roster.Size()
	for name, size := range map[string]uint64{"smaller": common + 1, "as large": common + 2, "larger": common + 3} {
		f := newFollower(t, ours.Root)
		mustFollow(t, f, ours.Registry, ours.RegistryNote())
		note := headAt(t, theirs, size)
		for what, err := range map[string]error{
			"Follow": f.Follow(t.Context(), theirs.Registry, note),
			"Check":  f.Check(t.Context(), theirs.Registry, note),
		} {
			var fork *registry.ForkError
			if !errors.As(err, &fork) {
				t.Errorf("%s: %s = %v, want a fork", name, what, err)
				continue
			}
			own, _ := ours.Roster.RootAt(fork.Size)
			other, _ := theirs.Roster.RootAt(fork.Size)
			if fork.Ours != own || fork.Theirs != other || own == other || string(fork.Note) != string(note) {
				t.Errorf("%s: %s tells the fork at size %d of %v and %v, want %v and %v", name, what, fork.Size, fork.Ours, fork.Theirs, own, other)
			}
		}
		hash, _ := theirs.Roster.RootAt(size)
		thief := theirs.Registry.City.Renew(t, "", map[string]string{"log": "thief"})
		var fork *registry.ForkError
		if err := f.Follow(t.Context(), theirs.Registry, theirs.Signed(thief, size, hash)); err == nil || errors.As(err, &fork) {
			t.Errorf("%s, made up: %v, want an error that is no fork", name, err)
		}
		stands(t, f, ours.Roster.Size(), ours.Roster.TreeRoot())
	}
}

// A witness checks heads before they are final; what it checked is not read again, and binds only itself.
func TestCheck(t *testing.T) {
	testenv.Variant(t)
	a, other := branch(t, "fr-lyon"), branch(t, "es-sevilla", "pt-porto")
	src := &source{Log: a.Registry}
	f := newFollower(t, a.Root)
	alone := a.RegistryNote(a.Witnesses()[0])
	if err := f.Check(t.Context(), src, alone); err != nil {
		t.Fatal(err)
	}
	if f.Roster().Size() != 0 || f.Newest().Size() != a.Roster.Size() || f.At(a.Roster.Size()) == nil {
		t.Errorf("after Check the final size is %d and the newest %d, want 0 and %d", f.Roster().Size(), f.Newest().Size(), a.Roster.Size())
	}
	src.bundles = 0
	if mustFollow(t, f, src, a.RegistryNote()); src.bundles != 0 {
		t.Errorf("%d bundles were read again", src.bundles)
	}

	f = newFollower(t, a.Root)
	if err := f.Check(t.Context(), a.Registry, alone); err != nil {
		t.Fatal(err)
	}
	// The others signed another history, and that is what became final.
	var fork *registry.ForkError
	if err := f.Check(t.Context(), other.Registry, headAt(t, other, a.Roster.Size())); !errors.As(err, &fork) {
		t.Errorf("Check of another history = %v, want a fork", err)
	}
	mustFollow(t, f, other.Registry, other.RegistryNote())
	stands(t, f, other.Roster.Size(), other.Roster.TreeRoot())
}

// TestManyFollowAtOnce: whatever ends last, the follower stands at the newest head.
func TestManyFollowAtOnce(t *testing.T) {
	a := branch(t, "fr-lyon", "es-sevilla", "pt-porto")
	f := newFollower(t, a.Root)
	var g sync.WaitGroup
	for size := uint64(1); size <= a.Roster.Size(); size++ {
		note := headAt(t, a, size)
		for range 3 {
			g.Go(func() {
				if err := errors.Join(f.Follow(t.Context(), a.Registry, note), f.Check(t.Context(), a.Registry, note)); err != nil {
					t.Error(err)
				}
			})
		}
	}
	g.Wait()
	stands(t, f, a.Roster.Size(), a.Roster.TreeRoot())
	if got := f.Newest().Size(); got != a.Roster.Size() {
		t.Errorf("the newest roster has size %d, want %d", got, a.Roster.Size())
	}
}

// A slow source must not be able to make a witness wait for what it already knows.
func TestCheckReadsNothingTwice(t *testing.T) {
	a := newAlliance(t)
	src, f := &source{Log: a.Registry}, newFollower(t, a.Root)
	earlier := a.RegistryNote()
	a.Admit(alliancetest.NewCity(t, "fr-lyon"))
	if err := f.Check(t.Context(), src, a.RegistryNote()); err != nil {
		t.Fatal(err)
	}
	if got := f.Newest().RootIndex(); got != 0 {
		t.Errorf("RootIndex = %d, want 0", got)
	}
	for i := range 2 {
		a.Registry.Append([]byte(strings.Repeat("x", 300)))
		size, hash := a.Registry.Head()
		src.bundles = 0
		err := f.Check(t.Context(), src, a.Signed(a.Registry.City, size, hash))
		if _, invalid := errors.AsType[*registry.InvalidError](err); !invalid || i > 0 && src.bundles > 0 {
			t.Errorf("oversized entry %d: Check = %v after %d bundles, want InvalidError, and no reading after the first", i, err, src.bundles)
		}
	}
	if err := f.Check(t.Context(), src, earlier); err != nil || src.bundles > 0 {
		t.Errorf("an earlier head: Check = %v after %d bundles, want nil and none", err, src.bundles)
	}
}

func TestFollowKeepsNoStrangersLine(t *testing.T) {
	a := newAlliance(t)
	f := newFollower(t, a.Root)
	want := string(a.RegistryNote())
	mustFollow(t, f, a.Registry, []byte(want+"— ANY-WORDS AAAAAAAA\n"))
	if note := f.State().Note; string(note) != want {
		t.Errorf("the follower keeps\n%s", note)
	}
}
