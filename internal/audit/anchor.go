package audit

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// anchor is an entry that timestamps a log: one of its earlier heads, cosigned by the witnesses.
type anchor struct {
	checkpoint.Checkpoint
	index uint64
	// claimed is the time that it gives if its signatures are valid, or 0 if it can give none.
	claimed int64
	// verify checks its signatures at the first call.
	verify func() (logtime.Anchor, error)
	// old says that an earlier anchor was larger. It is set when the entry is placed.
	old bool
}

var errNoWitnesses = errors.New("the log's witnesses are not known")

// readAnchor parses an entry that is not an envelope. It verifies no signature.
func (a *auditor) readAnchor(index uint64, b []byte) (*anchor, error) {
	var head checkpoint.Checkpoint
	note, err := checkpoint.ParseNote(b)
	if err == nil {
		head, err = checkpoint.ParseCheckpoint(note.Text)
	}
	if err != nil {
		return nil, fmt.Errorf("neither an envelope nor an anchor: %w", err)
	}
	if want := a.opts.Trust.OriginAt(index); head.Origin != want {
		return nil, fmt.Errorf("an anchor of the log %s in %s", head.Origin, want)
	}

	out := &anchor{Checkpoint: head, index: index}
	if a.member == nil {
		out.verify = func() (logtime.Anchor, error) { return logtime.Anchor{}, errNoWitnesses }
		return out, nil
	}
	out.claimed, _ = a.opts.Roster.ClaimedTime(a.member, note)
	out.verify = sync.OnceValues(func() (logtime.Anchor, error) { return a.opts.Roster.Heartbeat(a.member, index, b) })
	return out, nil
}

// coversAll reports whether a is an anchor of the whole log before it. a may be nil.
func (a *anchor) coversAll() bool { return a != nil && a.Size == a.index }

// addTo verifies a placed anchor and adds it to a clock. The results are as in Entry.
func (a *anchor) addTo(clock *logtime.Clock) (witnessed int64, noTime error) {
	seen, err := a.verify()
	if err != nil {
		return 0, err
	}
	if a.old {
		return 0, logtime.ErrOldHead
	}
	if err := clock.Add(seen); err != nil {
		return 0, err
	}

	if last, _ := clock.Last(); last.Time-seen.Time > int64(logtime.MaxLead/time.Second) {
		return seen.Time, nil
	}
	return 0, nil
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
