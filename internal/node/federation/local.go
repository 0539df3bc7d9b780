package federation

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/growing"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Local is one of this node's own logs as its alliance sees it, with the witness and the mirror of
// its city.
type Local struct {
	alliance *Alliance
	cfg      config.Member
	origin   string
	logKeys  [][]string
	wake     func()
	fit      func() error
	ownHead  func(note []byte)

	ledger  *ledger.Ledger
	peers   *peerstore.Store   // nil without a witness
	witness *witness.Witness   // nil without its key or its heads
	copies  *mirrorstore.Store // nil without a mirror
	mirror  *mirror.Mirror

	final atomic.Pointer[client.Final] // the newest final head, with its authority
	// takingOver has the origins of the logs that the witness has not signed since the witnesses
	// changed.
	takingOver sync.Map
	mirrors    mirrorStandings
}

// LocalOptions describe one of this node's own logs. All fields but LogKeys are required.
type LocalOptions struct {
	Config config.Member
	Origin string
	// LogKeys are the log's current vkeys, and the next ones if there are any. A registry has none.
	LogKeys [][]string
	// Wake is called when the log must be cosigned again, for example because keys have changed. It
	// must not block.
	Wake func()
	// Fit returns an error while this machine must not use the member's keys.
	Fit func() error
	// OwnHead is called with every head that others show and that may be of this log.
	OwnHead func(note []byte)
}

// Add prepares a log of this node. The first one speaks for all of them in gossip. Add comes before
// the log is opened, because the log's door already asks who the members are. Call
// [Local.SetLedger] afterwards.
func (a *Alliance) Add(opts LocalOptions) *Local {
	return &Local{
		alliance: a,
		cfg:      opts.Config,
		origin:   opts.Origin,
		logKeys:  opts.LogKeys,
		wake:     opts.Wake,
		fit:      opts.Fit,
		ownHead:  opts.OwnHead,
	}
}

// SetLedger hands over the opened log, which the alliance counts as local from then on. A log with a
// witness must come before [Alliance.Connect]. Others may come while the alliance runs.
func (l *Local) SetLedger(log *ledger.Ledger) {
	l.ledger = log
	l.alliance.local.Add(l)
	if g := l.alliance.gossip; g != nil {
		g.AddOwn(l.origin)
	}
}

// Entry returns the registry's entry for this log. It returns nil if the city is no member yet, or
// has another log or other keys.
func (l *Local) Entry() *roster.Member {
	r := l.alliance.Known()
	e := r.Member(l.cfg.City)
	if l.cfg.Registry || e == nil || e.Origin() != l.origin || !l.SignedFor(e) {
		return nil
	}
	return e
}

// Announce tells the other nodes of the log's newest head.
func (l *Local) Announce(note []byte) {
	if g := l.alliance.gossip; g != nil {
		g.Learn(note)
		g.Grown(l.origin)
	}
}

// SetFinal makes f the final head that this node serves for the log, and keeps it.
func (l *Local) SetFinal(ctx context.Context, f *client.Final) {
	if f.Authority != nil { // First, so that whoever has heard of it finds it after a crash.
		l.alliance.keepLast(ctx, l.origin, f)
	}
	l.final.Store(f)
}

// HasFinal reports whether SetFinal was called since the start.
func (l *Local) HasFinal() bool { return l.final.Load() != nil }

// FollowOwn follows the registry to a final head of this log, which must be the registry.
func (l *Local) FollowOwn(ctx context.Context, note []byte) error {
	return l.alliance.followTo(ctx, storedLog{l.ledger}, note)
}

// lost reports whether a part of the log is lost on this disk and is being recovered.
func (l *Local) lost() bool {
	loss, _ := l.ledger.Lost()
	return loss != ledger.NotLost
}

// SignedFor reports whether this log's keys have signed an act about a member. The secretariat can
// admit any id and origin with keys of its own, and such an entry must have no say on this disk.
func (l *Local) SignedFor(e *roster.Member) bool {
	return slices.ContainsFunc(l.logKeys, func(vkeys []string) bool { return e.HadLogKey(vkeys[0]) })
}

// locals lists the logs of one alliance on this node. The first member speaks for them in gossip.
type locals struct{ growing.List[*Local] }

// own returns the Local whose own log has this origin, or nil.
func (hs *locals) own(origin string) *Local {
	for _, h := range hs.All() {
		if h.origin == origin {
			return h
		}
	}
	return nil
}

// hasCity reports whether a city's log, witness and mirror run here. Its registry may run on
// another node.
func (hs *locals) hasCity(city string) bool {
	return slices.ContainsFunc(hs.All(), func(h *Local) bool { return h.cfg.City == city && !h.cfg.Registry })
}

// log returns a log from this node's disk: the original, or else a copy.
func (hs *locals) log(origin string) (ledger.Stored, error) {
	if h := hs.own(origin); h != nil {
		return h.ledger, nil
	}
	for _, h := range hs.All() {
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
func (hs *locals) note(origin string) []byte {
	if h := hs.own(origin); h != nil {
		if p := h.ledger.Published(); p != nil {
			return p.Note
		}
		return nil
	}
	for _, h := range hs.All() {
		if h.mirror == nil {
			continue
		}
		if note, ok, err := h.mirror.Checkpoint(originHash(origin)); err == nil && ok {
			return note
		}
	}
	return nil
}

// lastFinal returns the final note that is kept with a copy of a log, or nil.
func (hs *locals) lastFinal(origin string) []byte {
	log, _ := hs.log(origin)
	if copied, ok := log.(*mirrorstore.Log); ok {
		note, _ := copied.Final()
		return note
	}
	return nil
}

// rootAt returns the root of a log at a size.
func (hs *locals) rootAt(ctx context.Context, origin string, size uint64) (proof.Hash, error) {
	log, err := hs.log(origin)
	if err != nil {
		return proof.Hash{}, err
	}
	return tile.Root(ctx, log, size)
}

// consistencyProof proves that a log only grew between two sizes. It never asks another node.
func (hs *locals) consistencyProof(ctx context.Context, origin string, small, large uint64) ([]proof.Hash, error) {
	log, err := hs.log(origin)
	if err != nil {
		return nil, err
	}
	return tile.ConsistencyProof(ctx, log, small, large)
}

// cosigned returns the notes of a log that this node's witnesses and mirrors have cosigned.
func (hs *locals) cosigned(origin string) [][]byte {
	var out [][]byte
	keep := func(w *witness.Witness) {
		if note, ok, err := w.Checkpoint(originHash(origin)); ok || err != nil {
			// After an error it is nil and verifies nowhere, so it is not taken for "never signed".
			out = append(out, note)
		}
	}
	for _, h := range hs.All() {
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

// Officers returns a member's current publisher keys. After a restart the known final registry may
// be older than one that this node checked as a witness, so a key must be valid in both.
func (a *Alliance) Officers(own *roster.Member) []ed25519.PublicKey {
	keys := own.Officers()
	if newest := a.follower.Newest().Member(own.ID()); newest != nil {
		now := newest.Officers()
		keys = slices.DeleteFunc(keys, func(k ed25519.PublicKey) bool {
			return !slices.ContainsFunc(now, func(n ed25519.PublicKey) bool { return n.Equal(k) })
		})
	}
	return keys
}

// IsImpostor reports whether an entry of the registry has the id of a city on this node, although
// that city's log keys never signed for it.
func (a *Alliance) IsImpostor(e *roster.Member) bool {
	return slices.ContainsFunc(a.local.All(), func(l *Local) bool {
		return !l.cfg.Registry && l.cfg.City == e.ID() && !l.SignedFor(e)
	})
}
