package audit_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// anchor is a head of the city's own, as its log writes it down: with the Ed25519 line alone.
func (c *city) anchor(h checkpoint.Checkpoint) []byte {
	c.t.Helper()
	var ed []*checkpoint.Signer
	for _, s := range c.signers {
		if s.Key().Type == checkpoint.TypeEd25519 {
			ed = append(ed, s)
		}
	}
	note, err := checkpoint.Sign(h, now, ed...)
	must(c.t, err)
	return note
}

func (c *city) head() checkpoint.Checkpoint {
	return checkpoint.Checkpoint{Origin: origin, Size: c.edge.Size(), Root: c.edge.Root()}
}

func TestAnchorsAreCheckedAgainstTheTree(t *testing.T) {
	c := newCity(t)
	c.append(c.anchor(c.head())) // of the empty log
	var heads []checkpoint.Checkpoint
	for range 700 { // over bundles
		heads = append(heads, c.head())
		c.append([]byte("{"))
	}
	good := []checkpoint.Checkpoint{heads[3], heads[300], heads[511], c.head()}
	for _, h := range good {
		c.append(c.anchor(h))
	}
	c.append(c.anchor(heads[600])) // an older head after a newer shows nothing, and breaks nothing
	wrong := c.head()
	wrong.Root[0] ^= 1
	lie := c.append(c.anchor(wrong))
	ahead := c.head()
	ahead.Size += 5
	future := c.append(c.anchor(ahead))
	stranger := c.append([]byte(strings.Replace(string(c.anchor(c.head())), origin, "elders.example/log", 1)))
	c.sign()
	r := run(t, c.options())
	if want := uint64(2 + len(good)); r.Anchors != want {
		t.Errorf("%d anchors, want %d", r.Anchors, want)
	}
	void := map[uint64]string{}
	for _, n := range r.VoidLeaves {
		void[n.Index] = n.Why
	}
	for index, why := range map[uint64]string{lie: "with the root", future: "an anchor of size", stranger: "of the log elders.example/log"} {
		if !strings.Contains(void[index], why) {
			t.Errorf("entry %d: %q, want it void: %s", index, void[index], why)
		}
	}
	if r.Verdict != audit.False || r.Void != 700+3 {
		t.Errorf("verdict %s, %d void", r.Verdict, r.Void)
	}
}

func TestLogOfAnchorsAloneIsTrue(t *testing.T) {
	c := newCity(t)
	for range 600 {
		c.append(c.anchor(c.head()))
	}
	c.sign()
	if r := run(t, c.options()); r.Verdict != audit.True || r.Anchors != 600 {
		t.Errorf("verdict %s: %v, %d anchors", r.Verdict, r.Reasons, r.Anchors)
	}
}

// An alliance replaces a log's keys from a size on. Anchors that the old ones signed below it count, and what the node still wrote
// with them before it knew is no fault.
func TestAnchorsOfALogWhoseKeysWereReplaced(t *testing.T) {
	n := newInternet(t)
	log := n.Logs[minato]
	old := log.City
	log.Declare(1, "officer-1")
	n.beats(minato, 1)
	renewed := old.Renew(t, "", map[string]string{"log": "jp-minato log 2"})
	size, root := log.Head()
	n.Do(renewed, act.Change, "root 1", "root 2", "root 3", "jp-minato log 2")
	n.End(old, size, root)
	log.Declare(1, "officer-1")
	n.beats(minato, 1) // by the old keys, above their end
	log.City = renewed
	log.Declare(1, "officer-1")
	n.beats(minato, 1)
	r := n.auditLog(minato)
	wantVerdict(t, r, audit.True)
	if r.LogTime.Anchors != 2 || r.LogTime.Uncounted != 1 || r.LogTime.WithoutTime[0].Index != 3 {
		t.Errorf("log time %+v, want two anchors, and not entry 3", r.LogTime)
	}
}
