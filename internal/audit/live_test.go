package audit_test

import (
	"errors"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// spoil flips a bit of the last byte of a file.
func (n *internet) spoil(base, path string) {
	n.t.Helper()
	get, err := n.Open(base)
	must(n.t, err)
	b, err := get.Get(n.t.Context(), path, 1<<20)
	must(n.t, err)
	b = append([]byte(nil), b...)
	b[len(b)-1] ^= 1
	n.Instead[base+"/"+path] = b
}

// follow has a Live take what a node shows of a member's log, up to a head.
func (n *internet) follow(l *audit.Live, id, node string, head []byte) (out []audit.Entry, err error) {
	n.t.Helper()
	m := n.Roster.Member(id)
	log, _, err := client.LogAt(n.t.Context(), n.Open, node, m.Origin())
	must(n.t, err)
	err = l.Update(n.t.Context(), n.Roster, m, log, head, func(e audit.Entry) { out = append(out, e) })
	return out, err
}

// newest is the newest final head of a member's log.
func (n *internet) newest(id string) []byte {
	n.t.Helper()
	size, root := n.Logs[id].Head()
	return n.Final(n.Logs[id].City, size, root)
}

const (
	minatoNode = "https://minato.example"
	busanNode  = "https://busan.example"
)

func TestLiveFollowsFromHeadToHeadAtAnyNode(t *testing.T) {
	testenv.Variant(t)
	n := newInternet(t)
	l := audit.NewLive()
	if out, err := n.follow(l, minato, minatoNode, n.newest(minato)); err != nil || len(out) != 0 {
		t.Fatalf("an empty log: %v, %v", out, err)
	}
	total := 0
	for i, step := range []int{1, 3, 300, 0, 255, 256, 257} {
		n.Logs[minato].Declare(step, "officer-1")
		n.beats(minato, 1)
		total += step + 1
		out, err := n.follow(l, minato, []string{minatoNode, busanNode}[i%2], n.newest(minato))
		must(t, err)
		if len(out) != step+1 || l.Size() != uint64(total) {
			t.Fatalf("step %d: %d entries, size %d", i, len(out), l.Size())
		}
		for j, e := range out {
			if e.Void != "" || e.Newer != "" || (e.Statement != nil) != (j < step) || e.Anchor != (j == step) {
				t.Fatalf("entry %d: %+v", e.Index, e)
			}
		}
		if last, _ := l.Clock().Last(); last.Time != n.Now.Unix() {
			t.Errorf("the heartbeat is %+v, want %v", last, n.Now)
		}
		if out, err := n.follow(l, minato, busanNode, n.newest(minato)); err != nil || len(out) != 0 {
			t.Errorf("nothing new: %v, %v", out, err)
		}
	}
}

func TestLiveTakesNothingThatIsDamagedOrNotFinal(t *testing.T) {
	n := newInternet(t)
	l := audit.NewLive()
	log := n.Logs[minato]
	log.Declare(2, "officer-1")
	_, err := n.follow(l, minato, minatoNode, n.newest(minato))
	must(t, err)
	log.Declare(1, "officer-1")
	size, root := log.Head()
	if out, err := n.follow(l, minato, minatoNode, log.City.Note(t, size, root, n.Now, n.Witnesses()[:2]...)); err == nil || len(out) != 0 {
		t.Errorf("a head that two of four witnesses signed: %v, %v", out, err)
	}
	n.spoil(minatoNode+"/log", "tile/entries/000.p/3")
	var damaged *client.DamagedError
	if out, err := n.follow(l, minato, minatoNode, n.newest(minato)); !errors.As(err, &damaged) || len(out) != 0 {
		t.Errorf("a damaged entry: %v, %v", out, err)
	}
	if out, err := n.follow(l, minato, busanNode, n.newest(minato)); err != nil || len(out) != 1 || out[0].Statement == nil {
		t.Errorf("from the mirror: %+v, %v", out, err)
	}
}

func TestLiveSaysWhatCountsForNothing(t *testing.T) {
	n := newInternet(t)
	log := n.Logs[minato]
	log.Declare(2, "officer-1")
	log.Append([]byte("{"))
	log.Append(n.Final(log.City, 2, [32]byte{1}))
	log.Append(log.Entries[0])
	n.anchorOf(minato, n.Witnesses()[:2]...)
	l := audit.NewLive()
	out, err := n.follow(l, minato, minatoNode, n.newest(minato))
	must(t, err)
	if out[2].Void == "" || out[3].Void == "" {
		t.Errorf("junk and an anchor of another history are not void: %+v, %+v", out[2], out[3])
	}
	if r := out[4]; r.Void != "" || r.Statement != nil || r.Repeats == nil || *r.Repeats != 0 {
		t.Errorf("a repeat of entry 0: %+v", r)
	}
	if a := out[5]; a.Void != "" || !a.Anchor || a.NoTime == nil || l.Clock().Len() != 0 {
		t.Errorf("an anchor without a quorum: %+v", a)
	}
}

// T-14, T-15: a second history comes with what proves it.
func TestT15LiveFindsTwoHistories(t *testing.T) {
	n := newInternet(t)
	l := audit.NewLive()
	n.Logs[minato].Declare(5, "officer-1")
	old := n.newest(minato)
	n.Logs[minato].Declare(3, "officer-1")
	_, err := n.follow(l, minato, minatoNode, n.newest(minato))
	must(t, err)
	if out, err := n.follow(l, minato, minatoNode, old); err != nil || len(out) != 0 {
		t.Errorf("an older head of the same history: %v, %v", out, err)
	}
	for size, kind := range map[uint64]string{8: "E1", 4: "E2"} {
		lie := alliancetest.WithoutPQ(t, n.Lie(n.Cities[minato], size, n.Witnesses()...), n.Cities[minato])
		var two *audit.TwoHistoriesError
		if _, err := n.follow(l, minato, minatoNode, lie); !errors.As(err, &two) {
			t.Errorf("a second history at size %d: %v", size, err)
		} else if f, err := two.Evidence.Verify(n.Roster.EvidenceKeys()); err != nil || f.Kind.String() != kind || audit.Accused(n.Roster, f) != minato {
			t.Errorf("the proof of size %d: %+v, %v, want %s", size, f, err, kind)
		}
	}
	n.Now = n.Now.Add(time.Hour)
	if _, err := n.follow(l, minato, minatoNode, n.newest("kr-busan")); err == nil || l.Size() != 8 {
		t.Errorf("the head of another log: %v", err)
	}
}
