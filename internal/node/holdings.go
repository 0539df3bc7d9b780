package node

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// holding is what one member has on this node's disk. It knows nothing of the alliance, which reads from it.
type holding struct {
	cfg     config.Member
	origin  string
	logKeys [][]string // the log's current vkeys, and the next ones if there are any; nil for a registry
	ledger  *ledger.Ledger
	peers   *peerstore.Store   // nil without a witness
	witness *witness.Witness   // nil without its key or its heads
	copies  *mirrorstore.Store // nil without a mirror
	mirror  *mirror.Mirror

	final   atomic.Pointer[client.Final] // the newest final head, with its authority
	changed chan struct{}                // signals that the log has a new head, or that others must sign it
}

// wake starts a round of cosigning.
func (h *holding) wake() {
	select {
	case h.changed <- struct{}{}:
	default: // a wake-up is already pending
	}
}

// lost reports whether a part of the log is lost on this disk and is being recovered.
func (h *holding) lost() bool {
	loss, _ := h.ledger.Lost()
	return loss != ledger.NotLost
}

// signedFor reports whether this log's keys have signed an act about a member. The secretariat can admit any id and origin with
// keys of its own, and such an entry must have no say on this disk.
func (h *holding) signedFor(e *roster.Member) bool {
	return slices.ContainsFunc(h.logKeys, func(vkeys []string) bool { return e.HadLogKey(vkeys[0]) })
}

// holdings lists one alliance's stores on this node. The first member speaks for them in gossip.
type holdings []*holding

// own returns the holding whose own log has this origin, or nil.
func (hs holdings) own(origin string) *holding {
	for _, h := range hs {
		if h.origin == origin {
			return h
		}
	}
	return nil
}

// hasCity reports whether a city's log, witness and mirror run here. Its registry may run on another node.
func (hs holdings) hasCity(city string) bool {
	return slices.ContainsFunc(hs, func(h *holding) bool { return h.cfg.City == city && !h.cfg.Registry })
}

// log returns a log from this node's disk: the original, or else a copy.
func (hs holdings) log(origin string) (ledger.Stored, error) {
	if h := hs.own(origin); h != nil {
		return h.ledger, nil
	}
	for _, h := range hs {
		if h.copies == nil {
			continue
		}
		if log, err := h.copies.Find(originHash(origin)); err == nil && log != nil {
			return log, nil
		}
	}
	return nil, fmt.Errorf("this node has no copy of %s", origin)
}

// note returns the newest head up to which this node has all of a log, or nil.
func (hs holdings) note(origin string) []byte {
	if h := hs.own(origin); h != nil {
		if p := h.ledger.Published(); p != nil {
			return p.Note
		}
		return nil
	}
	for _, h := range hs {
		if h.mirror == nil {
			continue
		}
		if note, ok, err := h.mirror.Checkpoint(originHash(origin)); err == nil && ok {
			return note
		}
	}
	return nil
}

// newest says which log and head stand for a member on the pages. A mirror's head may lie beyond its keys' end, and a
// moved log may not have begun. toEnd then says to read up to the member's LastEnd, so that nothing final disappears.
func (hs holdings) newest(m *roster.Member) (origin string, note []byte, toEnd bool) {
	origin = m.Origin()
	if from := m.From(origin); from != nil && from.End == nil {
		origin = from.Origin
	}
	note, end := hs.note(origin), m.LastEnd()
	if end.Size == 0 {
		return origin, note, false
	}
	head, _ := checkpoint.Unverified(note)
	if _, err := m.LogKeys(note); err != nil || head.Size < end.Size {
		if root, err := hs.rootAt(context.Background(), end.Origin, end.Size); err == nil && root == end.Root {
			return end.Origin, nil, true
		}
		if head.Size == 0 { // This copy of the former log is behind its end.
			return end.Origin, hs.note(end.Origin), false
		}
	}
	return origin, note, false
}

// lastFinal returns the final note that is kept with a copy of a log, or nil.
func (hs holdings) lastFinal(origin string) []byte {
	log, _ := hs.log(origin)
	if copied, ok := log.(*mirrorstore.Log); ok {
		note, _ := copied.Final()
		return note
	}
	return nil
}

// rootAt returns the root of a log at a size.
func (hs holdings) rootAt(ctx context.Context, origin string, size uint64) (proof.Hash, error) {
	log, err := hs.log(origin)
	if err != nil {
		return proof.Hash{}, err
	}
	return tile.Root(ctx, log, size)
}

// consistencyProof proves that a log only grew between two sizes. It never asks another node.
func (hs holdings) consistencyProof(ctx context.Context, origin string, small, large uint64) ([]proof.Hash, error) {
	log, err := hs.log(origin)
	if err != nil {
		return nil, err
	}
	return tile.ConsistencyProof(ctx, log, small, large)
}

// cosigned returns the notes of a log that this node's witnesses and mirrors have cosigned.
func (hs holdings) cosigned(origin string) [][]byte {
	var out [][]byte
	keep := func(w *witness.Witness) {
		if note, ok, err := w.Checkpoint(originHash(origin)); ok || err != nil {
			out = append(out, note) // After an error it is nil and verifies nowhere, so it is not taken for "never signed".
		}
	}
	for _, h := range hs {
		if h.witness != nil {
			keep(h.witness)
		}
		if h.mirror != nil {
			keep(h.mirror.Witness)
		}
	}
	return out
}

// originHash names a log in the paths of witnesses and mirrors.
func originHash(origin string) [sha256.Size]byte { return sha256.Sum256([]byte(origin)) }
