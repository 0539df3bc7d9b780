package witness_test

import (
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func TestI4ConfirmSignsAPassedHeadWithItsTime(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	s, h, other := w.log(origin), alliancetest.NewTree(100, "a"), alliancetest.NewTree(100, "b")
	if _, err := w.w.Confirm(t.Context(), (&witness.Request{Note: signed(t, s, 5, h.Root(5))}).Format()); status(err) != 404 {
		t.Errorf("Confirm of a log that is not replayed = %v, want 404", err)
	}
	log, replayed := w.logs[origin], h
	log.Contains = func(heads ...checkpoint.Checkpoint) bool {
		return !slices.ContainsFunc(heads, func(c checkpoint.Checkpoint) bool { return c.Root != replayed.Root(c.Size) })
	}
	w.logs[origin] = log
	begun := w.now
	for i, c := range []struct {
		shown, replayed *alliancetest.Tree
		size            uint64
		status          int
		second          int64 // of the cosignature; each case takes one
	}{
		{h, h, 10, 200, 0},
		{h, h, 20, 200, 1},
		{h, h, 30, 200, 2},
		{h, h, 10, 200, 1},
		{h, h, 19, 200, 1},
		{h, h, 20, 200, 2},
		{h, h, 30, 200, 6},
		{h, h, 9, 409, 0},
		{other, h, 15, 422, 0},
		{other, h, 30, 422, 0},
		{other, h, 40, 422, 0},
		{other, other, 15, 422, 0},
		{other, other, 40, 422, 0},
	} {
		w.now, replayed = begun.Add(time.Duration(i)*time.Second), c.replayed
		note := signed(t, s, c.size, c.shown.Root(c.size))
		line, err := w.w.Confirm(t.Context(), (&witness.Request{Note: note}).Format())
		if status(err) != c.status {
			t.Fatalf("case %d: Confirm(size %d) = %v, want %d", i, c.size, err, c.status)
		}
		if err != nil {
			continue
		}
		if _, at := w.verified(origin, append(note, line...)); int64(at)-begun.Unix() != c.second {
			t.Errorf("case %d: size %d is signed in second %d, want %d", i, c.size, int64(at)-begun.Unix(), c.second)
		}
	}
	if c, _ := w.served(origin); c.Size != 30 {
		t.Errorf("served size %d, want 30", c.Size)
	}
}
