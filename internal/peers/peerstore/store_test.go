package peerstore_test

import (
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	key     = "witness.example/witness+00000001+AAAA"
	another = "witness.example/witness+00000002+BBBB"
)

var (
	origin = [32]byte{1}
	five   = peerstore.Head{Size: 5, Root: proof.LeafHash([]byte("x")), Time: 100, Note: []byte("note")}
)

// node is a state directory as a node has it, in which a witness signed.
func node(t *testing.T) (state string) {
	t.Helper()
	state = filepath.Join(t.TempDir(), "state")
	use(t, state, func(s *peerstore.Store) {
		put(t, s, five)
	})
	return state
}

// put stores a head in the place of whatever is there.
func put(t *testing.T, s *peerstore.Store, h peerstore.Head) {
	t.Helper()
	if err := s.Update(origin, func(peerstore.Head) (peerstore.Head, error) { return h, nil }); err != nil {
		t.Fatal(err)
	}
}

// use opens state as a node does, and closes it.
func use(t *testing.T, state string, f func(*peerstore.Store)) {
	t.Helper()
	st, err := signingkey.MakeState(state)
	if err != nil {
		t.Fatal(err)
	}
	s, err := peerstore.Open(state, []string{key}, peerstore.Options{})
	if err != nil {
		t.Fatal(err)
	}
	f(s)
	if err := errors.Join(s.Close(), st.Close()); err != nil {
		t.Fatal(err)
	}
}

// maySign says that a witness with this key would sign from size 0 or what else it finds: that neither the state directory
// nor the store objects.
func maySign(t *testing.T, state, vkey string) bool {
	t.Helper()
	st, err := signingkey.MakeState(state)
	if err != nil {
		t.Fatal(err)
	}
	defer st.Close()
	s, err := peerstore.Open(state, []string{vkey}, peerstore.Options{})
	if err != nil {
		return false
	}
	defer s.Close()
	return st.Foreign() == nil
}

// TestT35RestoredStoreSignsNothing puts back every part of the state that a copy, a backup or a tidy operator could.
func TestT35RestoredStoreSignsNothing(t *testing.T) {
	for name, restore := range map[string]func(state string) (string, error){
		"the whole state, copied": func(state string) (string, error) {
			return state + "2", os.CopyFS(state+"2", os.DirFS(state))
		},
		"the store, copied and put back": func(state string) (string, error) {
			w := filepath.Join(state, "witness")
			return state, errors.Join(os.CopyFS(w+".old", os.DirFS(w)), os.RemoveAll(w), os.CopyFS(w, os.DirFS(w+".old")))
		},
		"the database in it, copied and put back": func(state string) (string, error) {
			w := filepath.Join(state, "witness", "pebble")
			return state, errors.Join(os.CopyFS(w+".old", os.DirFS(w)), os.RemoveAll(w), os.Rename(w+".old", w))
		},
		"the store and its marker in a new state": func(state string) (string, error) {
			return state + "2", errors.Join(os.MkdirAll(state+"2/witness", 0o700), os.CopyFS(state+"2/witness", os.DirFS(state+"/witness")),
				os.Rename(state+"/witness-key", state+"2/witness-key"))
		},
		"the marker in a new state": func(state string) (string, error) {
			return state + "2", errors.Join(os.MkdirAll(state+"2", 0o700), os.Rename(state+"/witness-key", state+"2/witness-key"))
		},
		"the marker removed":   func(state string) (string, error) { return state, os.Remove(state + "/witness-key") },
		"the store removed":    func(state string) (string, error) { return state, os.RemoveAll(state + "/witness") },
		"its database removed": func(state string) (string, error) { return state, os.RemoveAll(state + "/witness/pebble") },
		"its FORMAT removed":   func(state string) (string, error) { return state, os.Remove(state + "/witness/FORMAT") },
		"its files removed": func(state string) (string, error) {
			return state, errors.Join(os.RemoveAll(state+"/witness/pebble"), os.Mkdir(state+"/witness/pebble", 0o700))
		},
		"the marker was damaged": func(state string) (string, error) { return state, os.WriteFile(state+"/witness-key", nil, 0o600) },
	} {
		t.Run(name, func(t *testing.T) {
			state, err := restore(node(t))
			if err != nil {
				t.Fatal(err)
			}
			for range 2 { // a refusal is not forgotten at the next start
				if maySign(t, state, key) {
					t.Error("the witness signs")
				}
			}
		})
	}
}

// TestI4HeadsNeverGoBack in size or time, and no size gets a second root.
func TestI4HeadsNeverGoBack(t *testing.T) {
	other := proof.LeafHash([]byte("y"))
	s, err := peerstore.Open(t.TempDir(), []string{key}, peerstore.Options{FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for name, c := range map[string]struct {
		next peerstore.Head
		ok   bool
	}{
		"the same again":              {five, true},
		"signed anew":                 {peerstore.Head{Size: 5, Root: five.Root, Time: 101, Note: []byte("later")}, true},
		"larger, in the same second":  {peerstore.Head{Size: 6, Root: other, Time: 100, Note: []byte("note")}, true},
		"smaller":                     {peerstore.Head{Size: 4, Root: other, Time: 101, Note: []byte("note")}, false},
		"larger, at an earlier time":  {peerstore.Head{Size: 6, Root: other, Time: 99, Note: []byte("note")}, false},
		"another root":                {peerstore.Head{Size: 5, Root: other, Time: 101, Note: []byte("note")}, false},
		"without a time":              {peerstore.Head{Size: 6, Root: other}, false},
		"none":                        {peerstore.Head{}, false},
		"larger, taken from others":   {peerstore.Head{Size: 6, Root: other, Time: 100}, true},
		"smaller, taken from others":  {peerstore.Head{Size: 4, Root: other, Time: 200}, false},
		"another root, from others":   {peerstore.Head{Size: 5, Root: other, Time: 200}, false},
		"an earlier time from others": {peerstore.Head{Size: 9, Root: other, Time: 9}, false},
	} {
		log := sha256.Sum256([]byte(name))
		if err := s.Update(log, func(peerstore.Head) (peerstore.Head, error) { return five, nil }); err != nil {
			t.Fatal(err)
		}
		want := five
		if c.ok {
			want = c.next
		}
		if err := s.Update(log, func(peerstore.Head) (peerstore.Head, error) { return c.next, nil }); (err == nil) != c.ok {
			t.Errorf("%s: Update = %v", name, err)
		}
		if got, ok, err := s.Head(log); !ok || err != nil || cmp.Diff(want, got, cmpopts.EquateEmpty()) != "" {
			t.Errorf("%s: Head = %+v, %v, %v, want %+v", name, got, ok, err, want)
		}
	}
}

// A witness that takes a log over from others knows size, root and time, and has no note yet: that outlasts a restart, too.
func TestHeadWithoutNote(t *testing.T) {
	state := filepath.Join(t.TempDir(), "state")
	want := peerstore.Head{Size: 40, Root: five.Root, Time: 100}
	use(t, state, func(s *peerstore.Store) { put(t, s, want) })
	use(t, state, func(s *peerstore.Store) {
		if got, ok, err := s.Head(origin); !ok || err != nil || cmp.Diff(want, got, cmpopts.EquateEmpty()) != "" {
			t.Errorf("Head = %+v, %v, %v, want %+v", got, ok, err, want)
		}
		put(t, s, peerstore.Head{Size: 40, Root: five.Root, Time: 100, Note: []byte("note")})
	})
}

// TestT35MirrorsKeyIsRetiredToo: the mirror's heads are lost with the witness's. A new key for one of the two is not enough.
func TestT35MirrorsKeyIsRetiredToo(t *testing.T) {
	for name, c := range map[string]struct {
		now []string
		ok  bool
	}{
		"both keys as before":  {[]string{key, another}, false},
		"a new witness key":    {[]string{"new", another}, false},
		"a new mirror key":     {[]string{key, "new"}, false},
		"new keys for both":    {[]string{"new", "new too"}, true},
		"the two have changed": {[]string{another, key}, false},
	} {
		state := t.TempDir()
		s, err := peerstore.Open(state, []string{key, another}, peerstore.Options{})
		if err != nil {
			t.Fatal(err)
		}
		put(t, s, five)
		if err := errors.Join(s.Close(), os.RemoveAll(filepath.Join(state, "witness"))); err != nil {
			t.Fatal(err)
		}
		s, err = peerstore.Open(state, c.now, peerstore.Options{})
		if (err == nil) != c.ok || err != nil && !errors.Is(err, peerstore.ErrLost) {
			t.Errorf("%s: Open = %v", name, err)
		}
		if err == nil {
			if err := s.Close(); err != nil {
				t.Error(err)
			}
		}
	}
}

func TestI4OnlyANewKeyBeginsItsOwnTime(t *testing.T) {
	city := alliancetest.NewCity(t, "nl-kanaalstad")
	renamed, rekeyed := city.Renew(t, "elsewhere.example/log", nil), city.Renew(t, "", map[string]string{"witness": "new"})
	state := t.TempDir()
	for _, c := range []struct {
		name       string
		by         *alliancetest.City
		latest, at uint64
		ok         bool
	}{
		{"it signs ahead", city, 0, 900, true},
		{"the same key", city, 900, 100, false},
		{"the same key with another name", renamed, 900, 100, false},
		{"a new key", rekeyed, 0, 100, true},
		{"that key again", rekeyed, 100, 50, false},
	} {
		s, err := peerstore.Open(state, []string{c.by.Entry.GetWitnessVkey()}, peerstore.Options{})
		if err != nil {
			t.Fatal(err)
		}
		latest, h := s.Latest(), five
		h.Time, h.Note = c.at, city.Note(t, h.Size, h.Root, time.Unix(int64(c.at), 0), c.by)
		err = s.Update(origin, func(peerstore.Head) (peerstore.Head, error) { return h, nil })
		if err = errors.Join(err, s.Close()); latest != c.latest || (err == nil) != c.ok {
			t.Errorf("%s: Latest() = %d, and signing at %d gives %v", c.name, latest, c.at, err)
		}
	}
}
