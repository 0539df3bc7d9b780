package witness_test

import (
	"bytes"
	"crypto/mldsa"
	"slices"
	"testing"
	"time"

	"github.com/transparency-dev/formats/log"
	tnote "github.com/transparency-dev/formats/note"
	"golang.org/x/mod/sumdb/note"

	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func mldsaSigner(name string) *checkpoint.Signer {
	key := must(mldsa.GenerateKey(mldsa.MLDSA44()))
	return must(checkpoint.NewSigner(name, checkpoint.TypeMLDSA44, key))
}

// wantCosigners checks a note with the public implementation. After the log's line it must have one
// of each cosigner, in this order and of the world's time, and no other.
func (w *world) wantCosigners(b []byte, by *checkpoint.Signer, cosigners ...*checkpoint.Signer) {
	w.t.Helper()
	var keys []note.Verifier
	for _, vkey := range vkeys(cosigners...) {
		keys = append(keys, must(tnote.NewVerifierForCosignatureV1(vkey)))
	}
	_, _, n, err := log.ParseCheckpoint(b, origin, must(note.NewVerifier(vkeys(by)[0])), keys...)
	if err != nil {
		w.t.Fatalf("ParseCheckpoint(%q): %v", b, err)
	}
	if lines := bytes.Count(b, []byte("— ")); lines != 1+len(keys) || len(n.Sigs) != lines {
		w.t.Fatalf("%d lines, of which %d verify, want %d", lines, len(n.Sigs), 1+len(keys))
	}
	for i, line := range n.Sigs[1:] {
		at := time.Unix(int64(must(tnote.CosignatureTimestamp(line))), 0)
		if line.Hash != keys[i].KeyHash() || !at.Equal(w.now) {
			w.t.Errorf("cosignature %d is by %08x at %v, want %v at %v", i, line.Hash, at, cosigners[i].Key(), w.now)
		}
	}
}

// TestI4SecondKeyJoinsAStoredHead gives a witness its ML-DSA-44 key after it has signed a head.
func TestI4SecondKeyJoinsAStoredHead(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	s, h := w.log(origin), alliancetest.NewTree(9, "a")
	// With Keep, a renewed head takes over the lines of the stored note.
	w.edit(origin, func(l *witness.Log) { l.Keep = func([]byte) []checkpoint.Signature { return nil } })
	first := must(w.ask(s, h, 0, 5))
	w.second = mldsaSigner(w.own.Key().Name)
	w.reopen()

	if again := must(w.ask(s, h, 5, 5)); !bytes.Equal(again, first) {
		t.Errorf("in the same second the head gets %q, want the stored %q", again, first)
	}
	if _, err := w.ask(s, alliancetest.NewTree(9, "b"), 5, 9); status(err) != 422 {
		t.Errorf("another history: %v, want 422", err)
	}
	old := uint64(5)
	for _, size := range []uint64{5, 5, 9} {
		w.now = w.now.Add(time.Second)
		lines := must(w.ask(s, h, old, size))
		w.wantCosigners(slices.Concat(signed(t, s, size, h.Root(size)), lines), s, w.own, w.second)
		served, _, err := w.w.Checkpoint(sum(origin))
		w.wantCosigners(must(served, err), s, w.second, w.own)
		// ML-DSA-44 signatures are random, so equal bytes show that nothing was signed anew.
		if again := must(w.ask(s, h, size, size)); !bytes.Equal(again, lines) {
			t.Errorf("size %d gets other lines in the same second", size)
		}
		old = size
	}
}

func TestSecondKeyIsMLDSA44UnderTheSameName(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	for _, second := range []*checkpoint.Signer{mldsaSigner("other.example"), w.key("another key")} {
		if _, err := witness.New(witness.Options{Signer: w.own, MLDSA44: second}); err == nil {
			t.Errorf("New accepts %v beside %v", second.Key(), w.own.Key())
		}
	}
}
