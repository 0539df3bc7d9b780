package witness_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// least accepts a first head of at least a size, and of no other if it must be the last one.
func least(size uint64) func(context.Context, checkpoint.Checkpoint, bool) error {
	return func(_ context.Context, c checkpoint.Checkpoint, last bool) error {
		if c.Size < size || last && c.Size > size {
			return errors.New("the others have signed another one")
		}
		return nil
	}
}

// New witnesses sign a first head if it holds what the old ones have signed, and look only once.
func TestNewWitnessesGoOnWhereTheOldOnesEnded(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	s, h := w.log(origin), alliancetest.NewTree(100, "a")
	w.edit(origin, func(l *witness.Log) { l.Label, l.Begin = "version 2", least(40) })
	w.labels = func() []string { return []string{"version 2", ""} }
	w.reopen()
	var refused *witness.RefusedError
	if _, err := w.ask(s, h, 40, 50); !errors.As(err, &refused) || refused.Status != 409 || refused.Size != 0 {
		t.Errorf("from size 40: %v, want 409 and size 0", err)
	}
	if _, err := w.ask(s, h, 0, 30); status(err) != 503 || !strings.Contains(err.Error(), "signed another one") {
		t.Errorf("an older head: %v, want 503 with the reason", err)
	}
	if note, ok, err := w.w.Checkpoint(sum(origin)); ok || err != nil {
		t.Errorf("Checkpoint = %q, %v, %v before anything was signed", note, ok, err)
	}
	if _, err := w.ask(s, h, 0, 40); err != nil || w.at(origin) != 40 {
		t.Errorf("the first head: %v, cosigned size %d", err, w.at(origin))
	}
	w.edit(origin, func(l *witness.Log) { l.Begin = least(1000) })
	if _, err := w.ask(s, h, 40, 50); err != nil || w.at(origin) != 50 {
		t.Errorf("the next one: %v, cosigned size %d", err, w.at(origin))
	}
}

// TestI4NewLabelForgetsNothing: a witness that belongs to both groups signs no earlier by its clock, and shows its last head until it has
// signed another one.
func TestI4NewLabelForgetsNothing(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	s, h := w.log(origin), alliancetest.NewTree(100, "a")
	if _, err := w.ask(s, h, 0, 60); err != nil {
		t.Fatal(err)
	}
	w.labels = func() []string { return []string{"version 2", ""} }
	w.edit(origin, func(l *witness.Log) { l.Label, l.Begin = "version 2", least(70) })
	w.reopen()
	w.now = w.now.Add(-time.Hour)
	for _, step := range []struct{ size, served uint64 }{{65, 60}, {80, 80}} {
		if _, err := w.ask(s, h, 0, step.size); (err == nil) != (step.size == step.served) {
			t.Errorf("size %d: %v", step.size, err)
		}
		if head, signed := w.served(origin); head.Size != step.served || signed < uint64(start.Unix()) {
			t.Errorf("size %d is served, signed at %d; want %d, and nothing before %d", head.Size, signed, step.served, start.Unix())
		}
	}
}

// A log that is frozen gets its last head signed anew, and no other.
func TestFrozenLog(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	s, h := w.log(origin), alliancetest.NewTree(10, "a")
	if _, err := w.ask(s, h, 0, 5); err != nil {
		t.Fatal(err)
	}
	w.edit(origin, func(l *witness.Log) { l.Frozen = "there is a proof of two histories" })
	w.now = w.now.Add(time.Hour)
	if _, err := w.ask(s, h, 5, 7); status(err) != 403 || !strings.Contains(err.Error(), "two histories") {
		t.Errorf("a larger head: %v, want 403 with the reason", err)
	}
	if _, err := w.ask(s, h, 5, 5); err != nil {
		t.Errorf("the last head: %v", err)
	}
	if c, at := w.served(origin); c.Size != 5 || at != uint64(w.now.Unix()) {
		t.Errorf("size %d signed at %d is served, want 5 at %d", c.Size, at, w.now.Unix())
	}
	w.edit(origin, func(l *witness.Log) { l.Label, l.Begin = "version 2", least(5) })
	if _, err := w.ask(s, h, 0, 7); status(err) != 503 {
		t.Errorf("a larger head, by new witnesses: %v, want 503", err)
	}
	if _, err := w.ask(s, h, 0, 5); err != nil {
		t.Errorf("the last head, by new witnesses: %v", err)
	}
}

// While keys are replaced, those before them and those after them may sign: all of one group, and never some of each.
func TestKeysInGroups(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	h := alliancetest.NewTree(10, "a")
	city := alliancetest.NewCity(t, "nl-kanaalstad")
	next := city.Renew(t, "", map[string]string{"log": "the next one"})
	var log witness.Log
	for _, c := range []*alliancetest.City{next, city} {
		var keys []*checkpoint.Verifier
		for _, s := range c.Log(t) {
			v, err := checkpoint.NewVerifier(s.Key())
			if err != nil {
				t.Fatal(err)
			}
			keys = append(keys, v)
		}
		log.Keys = append(log.Keys, keys)
	}
	w.logs[city.Origin] = log
	old, now := city.Log(t), next.Log(t)
	for i, c := range []struct {
		name    string
		signers []*checkpoint.Signer
		want    int
	}{
		{"the keys before", old, 200},
		{"the keys after", now, 200},
		{"all of them", append(now, old...), 200},
		{"one of each", []*checkpoint.Signer{old[0], now[1]}, 403},
		{"one alone", now[:1], 403},
	} {
		size := uint64(i + 1)
		note, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: city.Origin, Size: size, Root: h.Root(size)}, start, c.signers...)
		if err != nil {
			t.Fatal(err)
		}
		r := witness.Request{Old: min(size-1, 3), Note: note}
		r.Proof = h.Consistency(r.Old, size)
		if _, err := w.w.AddCheckpoint(t.Context(), r.Format()); status(err) != c.want {
			t.Errorf("%s: %v, want %d", c.name, err, c.want)
		}
	}
	if _, _, err := (&witness.Log{}).Verify(city.Note(t, 1, h.Root(1), start)); !errors.Is(err, checkpoint.ErrSignature) {
		t.Errorf("a log without keys: Verify = %v, want ErrSignature", err)
	}
}

// A log's keys were stolen and replaced. What the thief signs with them must not make the log larger, and its last head can still be
// signed anew.
func TestReplacedKeysSignNoLargerHead(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	s, h := w.log(origin), alliancetest.NewTree(10, "a")
	if _, err := w.ask(s, h, 0, 5); err != nil {
		t.Fatal(err)
	}
	w.edit(origin, func(log *witness.Log) {
		next, err := checkpoint.NewSigner(origin, checkpoint.TypeEd25519, alliancetest.Key("the next one"))
		if err != nil {
			t.Fatal(err)
		}
		v, err := checkpoint.NewVerifier(next.Key())
		if err != nil {
			t.Fatal(err)
		}
		log.Keys, log.Replaced = [][]*checkpoint.Verifier{{v}}, log.Keys
	})
	if _, err := w.ask(s, h, 5, 6); status(err) != 403 {
		t.Errorf("a larger head by replaced keys: %v, want 403", err)
	}
	w.now = w.now.Add(time.Hour)
	if _, err := w.ask(s, h, 5, 5); err != nil {
		t.Errorf("the last head by replaced keys: %v", err)
	}
	w.edit(origin, func(log *witness.Log) { log.Ended = func(checkpoint.VKey, uint64) bool { return true } })
	if _, err := w.ask(s, h, 5, 5); status(err) != 403 {
		t.Errorf("the last head by keys that ended before it: %v, want 403", err)
	}
}

// Keys without an end may still get one below this head. Recovery could then not verify a note that has only their lines.
func TestReplacedKeysDoNotOverwriteTheStoredNote(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	current, h := w.log(origin), alliancetest.NewTree(10, "a")
	old, _ := checkpoint.NewSigner(origin, checkpoint.TypeEd25519, alliancetest.Key("stolen"))
	v, _ := checkpoint.NewVerifier(old.Key())
	var keys []*checkpoint.Verifier
	w.edit(origin, func(log *witness.Log) { keys, log.Replaced = log.Keys[0], [][]*checkpoint.Verifier{{v}} })
	for _, s := range []*checkpoint.Signer{current, old} {
		w.now = w.now.Add(time.Hour)
		stored, _, _ := w.w.Head(sha256.Sum256([]byte(origin)), "")
		if _, err := w.ask(s, h, stored.Size, 5); err != nil {
			t.Fatal(err)
		}
	}
	note, _, _ := w.w.Checkpoint(sha256.Sum256([]byte(origin)))
	if _, err := checkpoint.Verify(note, keys, nil); err != nil {
		t.Errorf("the stored note by the current keys: %v", err)
	}
}
