package federation

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"math"
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// OpenWitness returns the city's witness, which keeps the heads that it signs in peers.
func (l *Local) OpenWitness(peers *peerstore.Store, signer *checkpoint.Signer) (_ *witness.Witness, err error) {
	a := l.alliance
	l.peers = peers
	l.witness, err = witness.New(witness.Options{
		Logs:     witnessed{l},
		Store:    peers,
		Signer:   signer,
		Ready:    l.Ready,
		Hold:     a.checkMirrored,
		Seen:     a.seen,
		Conflict: a.conflict,
		Labels:   func() []string { return takeover.Labels(a.follower) },
		Now:      a.cfg.Now,
	})
	return l.witness, err
}

// witnessed are the logs of the member's alliance, where root.json names it as a witness.
type witnessed struct{ local *Local }

// Log implements witness.Logs.
func (l witnessed) Log(origin string) (witness.Log, bool) {
	a := l.local.alliance
	v := a.follower.Root()
	if w := v.Witness(l.local.cfg.City); w == nil || !w.Key.Key().Equal(l.local.witness.Key()) {
		return witness.Log{}, false
	}
	log, ok := a.known(origin)
	log.Label = takeover.Label(v.Terms.WitnessesSince)
	log.Begin = func(ctx context.Context, c checkpoint.Checkpoint, last bool) error {
		return a.takeover(l.local).Accept(ctx, c, v, last)
	}
	if origin == v.Terms.Registry.Origin {
		// Store the mirrors' signatures with the head. The registry's node may show it to only some
		// witnesses, and with those signatures any city can get the others to sign it too.
		log.Keep = func(note []byte) []checkpoint.Signature { return registryMirrorLines(v, note) }
		log.Contains = a.follower.Contains
		return log, ok // The registry is never frozen: see known.
	}
	keys := slices.Concat(log.Keys, log.Replaced)
	log.IsFinal = func(note []byte) bool { return finalBy(v, keys, note) != nil }
	// Store the mirrors' signatures with the head. If only some witnesses saw it, the others need
	// those signatures to sign it too. Otherwise no quorum meets at one head, and a retired key
	// never gets its end.
	log.Keep = func(note []byte) []checkpoint.Signature {
		return cityMirrorLines(v, a.follower.Newest().ByOrigin(origin), note)
	}
	if log.Frozen == "" && l.local.mirror != nil {
		log.Frozen = l.local.mirror.Withheld(origin)
	}
	return log, ok
}

// known describes a log by the newest registry, final or not, and by this node's evidence.
func (a *Alliance) known(origin string) (log witness.Log, ok bool) {
	if origin != a.registryOrigin() && !a.Freshness().KnowsMembers() {
		return log, false
	}
	log, ok = takeover.Known(a.follower, origin)
	// Evidence never freezes the registry. A quorum of mirrors already allows only one history, and
	// witnesses frozen at different heads could give no city a receipt.
	if log.Frozen == "" && origin != a.registryOrigin() {
		log.Frozen = a.EvidenceAgainst(origin)
		if a.Crossing.Stage() == folder.Sealed {
			log.Frozen = Frozen
		}
	}
	return log, ok
}

// checkMirrored checks a larger head before the witness signs it: enough mirrors must hold it, and
// a registry's entries must be valid.
func (a *Alliance) checkMirrored(ctx context.Context, c checkpoint.Checkpoint, note []byte) error {
	v := a.follower.Root()
	if c.Origin == v.Terms.Registry.Origin {
		if err := v.CheckMirrored(note, registryKeys(v), v.Terms.Quorum); err != nil {
			return forbidden(err)
		}
		err := a.follower.Check(ctx, a.registrySource(), note)
		var invalid *registry.InvalidError
		if errors.As(err, &invalid) {
			a.logger.Error("ALARM: the registry's node has appended an entry that breaks a rule; this witness does not sign it", slog.Any("err", err))
			return forbidden(err)
		}
		if err != nil {
			a.checkLater(note)
		}
		return err
	}
	of := a.follower.Newest().ByOrigin(c.Origin)
	if of == nil {
		return forbidden(errors.New("the log is no member's"))
	}
	if log, _ := a.known(c.Origin); log.Closed(note) || finalBy(v, log.Keys, note) != nil {
		// The head is final already, or this is a new witness, which checks that an honest old one
		// signed it. The mirrors may have moved past it.
		return nil
	}
	keys, err := of.LogKeys(note)
	if err == nil {
		err = v.CheckMirrored(note, keys, v.Mirrors(), of.ID(), of.Entry.GetOperator())
	}
	if err != nil {
		return forbidden(err)
	}
	return nil
}

// registryMirrorLines returns the valid mirrors' signatures on a head of the registry, up to the
// number that a witness needs.
func registryMirrorLines(v *root.Root, note []byte) []checkpoint.Signature {
	lines, _ := v.MirrorLines(note, registryKeys(v)[:1])
	return lines[:min(len(lines), v.Terms.Quorum)]
}

// cityMirrorLines is the same for a member's log.
func cityMirrorLines(v *root.Root, of *roster.Member, note []byte) []checkpoint.Signature {
	if of == nil {
		return nil
	}
	keys, err := of.LogKeys(note)
	if err != nil {
		return nil
	}
	lines, _ := v.MirrorLines(note, keys[:1], of.ID(), of.Entry.GetOperator())
	return lines[:min(len(lines), v.Mirrors())]
}

// finalBy returns the head of a note that a quorum and one group of keys have signed, or nil.
func finalBy(v *root.Root, groups [][]*checkpoint.Verifier, note []byte) *checkpoint.Checkpoint {
	for _, keys := range groups {
		if f, err := v.Final(note, keys); err == nil {
			return &f.Head
		}
	}
	return nil
}

func forbidden(err error) error { return &witness.RefusedError{Status: http.StatusForbidden, Err: err} }

func registryKeys(v *root.Root) []*checkpoint.Verifier {
	keys, err := act.Verifiers(v.Log[:]...)
	if err != nil {
		panic("federation: root.json has invalid registry keys: " + err.Error())
	}
	return keys
}

// Ready says why nothing may be cosigned now. It may ask the witnesses for their time.
func (l *Local) Ready() error {
	if err := cmp.Or(l.fit(), l.alliance.Freshness().MayWitness(), l.signedAhead()); err != nil {
		return err
	}
	return l.alliance.checkClock(math.MaxInt64) // pollRegistry repeats it, where no head waits.
}

// Covers reports whether an origin is or was that of a member's log or of the registry, or may be.
func (a *Alliance) Covers(origin string) bool {
	return !a.Freshness().KnowsMembers() || a.follower.Newest().Since(origin) > 0 ||
		slices.ContainsFunc(a.follower.Versions(), func(v *root.Root) bool { return v.Terms.Registry.Origin == origin })
}
