package audit

import (
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// anchor is an entry that timestamps a log: one of its earlier heads, cosigned by the witnesses.
type anchor struct {
	checkpoint.Checkpoint
	seen logtime.Anchor
	err  error // why it makes no log time
}

var errNoWitnesses = errors.New("the log's witnesses are not known")

// readAnchor parses an entry that is not an envelope.
func (a *auditor) readAnchor(index uint64, b []byte) (*anchor, error) {
	head, err := checkpoint.Unverified(b)
	if err != nil {
		return nil, fmt.Errorf("neither an envelope nor an anchor: %w", err)
	}
	if want := a.opts.Trust.OriginAt(index); head.Origin != want {
		return nil, fmt.Errorf("an anchor of the log %s in %s", head.Origin, want)
	}
	out := &anchor{Checkpoint: head, err: errNoWitnesses}
	if a.member != nil {
		out.seen, out.err = a.opts.Roster.Heartbeat(a.member, index, b)
	}
	return out, nil
}

// trail is a log's tree, and enough of its past to tell the root at any size since the last anchor.
type trail struct {
	now, past proof.Range
	between   []proof.Hash // leaves that past does not have yet
}

// maxTrail limits the leaves that a trail keeps between anchors. It is many times what the busiest city writes in an
// hour.
const maxTrail = 1 << 20

func (t *trail) append(leaf proof.Hash) {
	if len(t.between) == maxTrail {
		t.root(t.past.Size() + maxTrail/2)
	}
	t.now.Append(leaf)
	t.between = append(t.between, leaf)
}

// root returns the root at a size and discards earlier leaves. ok is false if the size was discarded or not reached
// yet.
func (t *trail) root(size uint64) (root proof.Hash, ok bool) {
	if size < t.past.Size() || size > t.now.Size() {
		return root, false
	}
	n := size - t.past.Size()
	for _, leaf := range t.between[:n] {
		t.past.Append(leaf)
	}
	t.between = t.between[n:]
	return t.past.Root(), true
}
