package witness_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// TestSlowLogDelaysNobody: while a log hands out nothing, few of its requests wait. Other logs grow, and its own last head is
// signed anew.
func TestSlowLogDelaysNobody(t *testing.T) {
	const slow = "slow.example/log"
	w := newWorld(t, peerstore.Options{})
	here, release := make(chan struct{}, 300), make(chan struct{})
	w.hold = func(_ context.Context, c checkpoint.Checkpoint, _ []byte) error {
		if c.Origin == slow && c.Size > 5 {
			here <- struct{}{}
			<-release
		}
		return nil
	}
	w.reopen()
	s, other, h := w.log(slow), w.log(origin), alliancetest.NewTree(10, "a")
	if _, err := w.ask(s, h, 0, 5); err != nil {
		t.Fatal(err)
	}
	answers := make(chan error, 300)
	for range 300 {
		go func() {
			_, err := w.ask(s, h, 5, 7)
			answers <- err
		}()
	}
	for range 4 {
		<-here
	}
	for range 296 {
		if err := <-answers; status(err) != 503 || !strings.Contains(err.Error(), "other heads") {
			t.Fatalf("beside four that wait: %v, want 503", err)
		}
	}
	if _, err := w.ask(other, h, 0, 5); err != nil {
		t.Errorf("another log: %v", err)
	}
	w.now = w.now.Add(time.Minute)
	if _, err := w.ask(s, h, 5, 5); err != nil {
		t.Errorf("the last head of the slow log: %v", err)
	}
	close(release)
	got := map[int]int{}
	for range 4 {
		got[status(<-answers)]++
	}
	if got[200] != 1 || got[409] != 3 || w.at(slow) != 7 {
		t.Errorf("those that waited for one head got %v, and size %d is cosigned; want one 200, three 409, and 7", got, w.at(slow))
	}
}

func TestAnswersOfHold(t *testing.T) {
	h := alliancetest.NewTree(10, "a")
	for name, c := range map[string]struct {
		answer error
		want   int
	}{
		"it is there":               {nil, 200},
		"it can't be fetched now":   {errors.New("the source is away"), 503},
		"it will never be signed":   {&witness.RefusedError{Status: http.StatusForbidden, Err: errors.New("an entry breaks a rule")}, 403},
		"that, with words before":   {errors.Join(errors.New("registry"), &witness.RefusedError{Status: http.StatusForbidden, Err: errors.New("an entry breaks a rule")}), 403},
		"the caller's time is over": {context.DeadlineExceeded, 503},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, peerstore.Options{})
			s := w.log(origin)
			if _, err := w.ask(s, h, 0, 5); err != nil {
				t.Fatal(err)
			}
			w.hold = func(context.Context, checkpoint.Checkpoint, []byte) error { return c.answer }
			w.reopen()
			_, err := w.ask(s, h, 5, 7)
			if want := map[bool]uint64{true: 7, false: 5}[c.want == 200]; status(err) != c.want || w.at(origin) != want {
				t.Errorf("%v, and size %d is cosigned; want %d and size %d", err, w.at(origin), c.want, want)
			}
		})
	}
}

// TestHoldIsAskedOnce for a head: again only for one that others signed, or where what it got is gone.
func TestHoldIsAskedOnce(t *testing.T) {
	w := newWorld(t, peerstore.Options{})
	asked, kept := 0, true
	w.hold = func(context.Context, checkpoint.Checkpoint, []byte) error { asked++; return nil }
	w.kept = func(checkpoint.Checkpoint) bool { return kept }
	w.reopen()
	s, h := w.log(origin), alliancetest.NewTree(10, "a")
	step := func(what string, old, size uint64, want int) {
		t.Helper()
		w.now, asked = w.now.Add(time.Second), 0
		if _, err := w.ask(s, h, old, size); err != nil || asked != want {
			t.Errorf("%s: %v, Hold was asked %d times, want %d", what, err, asked, want)
		}
	}
	step("a larger head", 0, 5, 1)
	step("the last head", 5, 5, 0)
	kept = false
	step("the last head, whose entries are lost", 5, 5, 1)
	kept = true
	w.edit(origin, func(l *witness.Log) { l.Label, l.Begin = "version 2", least(5) })
	step("the last head, which others signed", 0, 5, 1)
	step("the same, signed here by now", 5, 5, 0)
}

// TestRequestIsJudgedByWhatIsKnownAtItsEnd: fetching may take minutes, and what the registry says meanwhile counts.
func TestRequestIsJudgedByWhatIsKnownAtItsEnd(t *testing.T) {
	h := alliancetest.NewTree(10, "a")
	for name, c := range map[string]struct {
		edit func(w *world)
		want int
	}{
		"nothing new":             {func(*world) {}, 200},
		"the log is frozen":       {func(w *world) { w.edit(origin, func(l *witness.Log) { l.Frozen = "a proof came" }) }, 403},
		"the log is gone":         {func(w *world) { delete(w.logs, origin) }, 404},
		"its keys were replaced":  {func(w *world) { w.edit(origin, func(l *witness.Log) { l.Keys = w.logs["other.example/log"].Keys }) }, 503},
		"there are new witnesses": {func(w *world) { w.edit(origin, func(l *witness.Log) { l.Label = "version 2" }) }, 503},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, peerstore.Options{})
			w.hold = func(context.Context, checkpoint.Checkpoint, []byte) error { c.edit(w); return nil }
			w.reopen()
			w.log("other.example/log")
			s := w.log(origin)
			if _, err := w.ask(s, h, 0, 5); status(err) != c.want {
				t.Errorf("%v, want %d", err, c.want)
			}
			if _, ok, err := w.store.Head(sum(origin)); ok != (c.want == 200) || err != nil {
				t.Errorf("a head is stored: %v, %v", ok, err)
			}
		})
	}
}

// TestFloodForOneLogDelaysNoOther: the requests of one log are verified one at a time, and those of other logs pass them.
func TestFloodForOneLogDelaysNoOther(t *testing.T) {
	const flooded, requests = "flooded.example/log", 300
	w := newWorld(t, peerstore.Options{})
	var verified atomic.Int32
	release := make(chan struct{})
	w.seen = func(note []byte) {
		if strings.HasPrefix(string(note), flooded) {
			verified.Add(1)
			<-release
		}
	}
	w.reopen()
	s, other, h := w.log(flooded), w.log(origin), alliancetest.NewTree(10, "a")
	request := (&witness.Request{Note: signed(t, s, 0, proof.EmptyRoot())}).Format()
	ctx, leave := context.WithCancel(t.Context())
	var flood sync.WaitGroup
	defer flood.Wait()
	defer close(release)
	defer leave()
	answers := make(chan error, requests)
	for range requests {
		flood.Go(func() {
			_, err := w.w.AddCheckpoint(ctx, request)
			answers <- err
		})
	}
	for verified.Load() == 0 {
		time.Sleep(time.Millisecond)
	}
	if _, err := w.ask(other, h, 0, 5); err != nil {
		t.Errorf("another log: %v", err)
	}
	leave()
	for range requests - 1 {
		select {
		case err := <-answers:
			if status(err) != http.StatusServiceUnavailable {
				t.Fatalf("a request whose sender left while it waited: %v, want 503", err)
			}
		case <-time.After(30 * time.Second):
			t.Fatalf("%d requests of one log were verified at once, want 1", verified.Load())
		}
	}
}
