package audit_test

import (
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// hear reads the end of a member's log at its node. It counts the anchors that are judged.
func (n *internet) hear(id string, before audit.Heard) (heard audit.Heard, judged int, err error) {
	n.t.Helper()
	m := n.Roster.Member(id)
	size, root := n.Logs[id].Head()
	heard, err = audit.Tail(n.t.Context(), n.reader(id), client.Head{Origin: m.Origin(), Size: size, Root: root}, before,
		func(index uint64, note []byte) (logtime.Anchor, error) {
			judged++
			return n.Roster.Heartbeat(m, index, note)
		})
	return heard, judged, err
}

// beats lets a member's log write so many anchors, one an hour.
func (n *internet) beats(id string, count int) {
	n.t.Helper()
	for range count {
		n.Now = n.Now.Add(time.Hour)
		n.BeatOf(id)
	}
}

func TestTailTellsTheHeartbeatOfALongLog(t *testing.T) {
	testenv.Variant(t)
	n := newInternet(t)
	if heard, _, err := n.hear(minato, audit.Heard{}); err != nil || heard.Clock.Len() != 0 {
		t.Errorf("of an empty log: %d anchors, %v", heard.Clock.Len(), err)
	}
	log := n.Logs[minato]
	n.beats(minato, 1)
	log.Declare(70, "officer-1")
	n.beats(minato, 1)
	want, index := n.Now, uint64(71)
	for _, behind := range []int{0, 1, 255, 300, 600} { // beyond the first attempt, too
		log.Declare(behind, "officer-1")
		heard, _, err := n.hear(minato, audit.Heard{})
		must(t, err)
		if last, ok := heard.Clock.Last(); !ok || last.Time != want.Unix() || last.Index != index {
			t.Errorf("%d leaves behind: %+v, %v, want index %d and %v", behind, last, ok, index, want)
		}
	}
	// Anchors of another history, the second of a head from before what is read.
	size, _ := log.Head()
	n.Now = n.Now.Add(time.Hour)
	for _, s := range []uint64{size, 400} {
		log.Append(n.Final(log.City, s, [32]byte{1}))
	}
	heard, _, err := n.hear(minato, audit.Heard{})
	must(t, err)
	if last, ok := heard.Clock.Last(); ok && last.Time != want.Unix() {
		t.Errorf("an anchor of another history shows life: %+v", last)
	}
	n.BeatOf(minato)
	heard, _, err = n.hear(minato, audit.Heard{})
	must(t, err)
	if last, _ := heard.Clock.Last(); last.Time != n.Now.Unix() {
		t.Errorf("a true one behind them: %+v", last)
	}
}

// What was heard is not judged again, what is behind it is, and a log that shows less than before is read anew.
func TestTailGoesOnFromWhatWasHeard(t *testing.T) {
	testenv.Variant(t)
	n := newInternet(t)
	n.beats(minato, 70)
	before, judged, err := n.hear(minato, audit.Heard{})
	must(t, err)
	if size, _ := n.Logs[minato].Head(); judged != 70 || before.Clock.Len() != 70 || before.Size != size {
		t.Fatalf("%d anchors were judged and %d heard up to size %d", judged, before.Clock.Len(), before.Size)
	}
	n.Logs[minato].Declare(300, "officer-1")
	n.beats(minato, 1)
	heard, judged, err := n.hear(minato, before)
	must(t, err)
	last, _ := heard.Clock.Last()
	if judged != 1 || last.Time != n.Now.Unix() || heard.Clock.Len() != 65 {
		t.Errorf("%d anchors were judged, %d are kept, the last is of %d, want %d", judged, heard.Clock.Len(), last.Time, n.Now.Unix())
	}
	if again, judged, err := n.hear(minato, heard); err != nil || judged != 0 || again.Clock.Len() != 64 {
		t.Errorf("of the same head: %d judged, %d kept, %v", judged, again.Clock.Len(), err)
	}
	ahead := heard
	ahead.Size++
	if anew, judged, err := n.hear(minato, ahead); err != nil || judged != 71 || anew.Size != heard.Size {
		t.Errorf("a log that shows less: %d judged up to size %d, %v", judged, anew.Size, err)
	}
	if last, _ := before.Clock.Last(); last.Time == n.Now.Unix() {
		t.Error("what was heard before has changed")
	}
}

func TestTailBelievesNoServer(t *testing.T) {
	n := newInternet(t)
	n.Logs[minato].Declare(300, "officer-1")
	n.BeatOf(minato)
	n.spoil(minatoNode+"/log", "tile/entries/001.p/45")
	if heard, _, err := n.hear(minato, audit.Heard{}); err == nil {
		t.Errorf("a changed entry was read: %d anchors", heard.Clock.Len())
	}
	n.Away[minatoNode] = true
	if _, _, err := n.hear(minato, audit.Heard{}); err == nil {
		t.Error("a node that is away was read")
	}
}
