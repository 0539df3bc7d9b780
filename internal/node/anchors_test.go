package node

import (
	"log/slog"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/bodystore"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestLogRestsOnlyWhileNothingWaits(t *testing.T) {
	n := alliancetest.NewInternet(t)
	c := (&world{Internet: n, city: n.Cities[busan], state: t.TempDir(), trust: &receipt.Trust{}}).open(t, nil)
	c.whole = &config.Config{Anchor: config.Anchor{Interval: config.Duration(time.Hour), Quiet: config.Duration(12 * time.Hour)}}
	c.bodies, c.logger, c.version = bodystore.New(c.db), slog.New(slog.DiscardHandler), n.Root.Version
	add := func(b []byte) uint64 {
		return must(c.log.Append(t.Context(), logstore.Group{Leaves: []logstore.Leaf{{Entry: b, Identity: proof.LeafHash(b)}}})).Index[0]
	}
	anchorAfter := func(d time.Duration) {
		n.Now = n.Now.Add(d)
		size, root := c.log.Head()
		note := n.Final(n.Cities[busan], size, root)
		c.remember(t.Context(), c.local.Entry(), c.alliance.Root().Version, add(note), note)
		c.anchored.Store(n.Now.Unix())
		c.cosigned = n.Now
	}
	want := func(rests bool, when string) {
		t.Helper()
		size, _ := c.log.Head()
		if anchor, cosigning := c.untilDue(size, n.Now); anchor > time.Hour != rests || cosigning != time.Hour {
			t.Errorf("%s: an anchor in %v and cosigning in %v, want a rest: %v", when, anchor, cosigning, rests)
		}
	}
	if anchor, _ := c.untilDue(1, n.Now); anchor > 0 {
		t.Errorf("the first anchor comes in %v, want it at once", anchor)
	}
	anchorAfter(2 * time.Hour)
	want(true, "after an anchor")
	c.last.version--
	want(false, "after a new root.json")
	anchorAfter(time.Hour)
	notice := add([]byte("{}"))
	want(false, "after an entry")
	if err := c.bodies.Erase([32]byte{1}, notice); err != nil {
		t.Fatal(err)
	}
	anchorAfter(time.Hour)
	want(false, "when an erasure is dated")
	anchorAfter(14*24*time.Hour - time.Second)
	want(false, "just before mirrors erase")
	anchorAfter(time.Second)
	want(true, "when mirrors erase")
}
