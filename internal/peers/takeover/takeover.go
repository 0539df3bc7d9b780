package takeover

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/peers/recovery"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Witness is a member's witness with what it knows and whom it can ask. All fields but Copied are required. A registry's node has no witness:
// it needs Follower, Ask, Extends and Copied.
type Witness struct {
	*witness.Witness
	Member   string
	Follower *registry.Follower
	// Signed reports whether this node still has the heads that a key signed.
	Signed func(key checkpoint.VKey) bool
	// Ask shows a version of root.json to a witness of the group before, which answers as Last does.
	Ask func(ctx context.Context, member, origin string, version []byte) (note []byte, err error)
	// Extends checks that a head begins with a smaller one. It returns ErrTwoHistories if not.
	Extends func(ctx context.Context, small, large checkpoint.Checkpoint) error
	// Copied reports whether an honest mirror of v has a registry up to a head, with entries that keep the rules. Only Beginning needs it.
	Copied func(ctx context.Context, v *root.Root, head checkpoint.Checkpoint) bool
}

// ErrTwoHistories says that no head extends all that the witnesses before have signed.
var ErrTwoHistories = errors.New("the witnesses before signed two histories of the log: it must move (cityproof alliance move)")

var errLarger = errors.New("the witnesses before have signed a larger head")

// Label names the group of witnesses that a version appointed, to keep its heads apart in the store. The first group
// has none.
func Label(since int64) string {
	if since <= 1 {
		return ""
	}
	return fmt.Sprintf("cityproof/witnesses/%d", since)
}

// Labels are those of all groups that are known, the newest first.
func Labels(f *registry.Follower) []string {
	out := []string{""}
	for _, v := range f.Versions() {
		if l := Label(v.Terms.WitnessesSince); !slices.Contains(out, l) {
			out = append(out, l)
		}
	}
	slices.Reverse(out)
	return out
}

// Known describes a log for its witnesses, by the newest registry, final or not. ok is false for an unknown log.
func Known(f *registry.Follower, origin string) (log witness.Log, ok bool) {
	if v := f.Root(); origin == v.Terms.Registry.Origin {
		keys, err := act.Verifiers(v.Log[:]...)
		log.Keys = [][]*checkpoint.Verifier{keys}
		return log, err == nil
	}
	m := f.Newest().ByOrigin(origin)
	if m == nil {
		return log, false
	}
	switch {
	case m.Ended(origin):
		log.Frozen = "it goes on as " + m.Origin()
	case m.Left:
		log.Frozen = m.ID() + " has left the alliance"
	case m.InDoubt():
		log.Frozen = "the registry has a proof that it signed two histories"
	}
	log.Ended = m.LogKeyEnded
	var err error
	log.Keys, log.Replaced, err = m.SigningKeys(origin)
	return log, err == nil && len(log.Keys) > 0
}

// Accept checks the first head of a log that this witness signs under v. The head must contain everything that was
// final before. If last is set, the log is frozen, and the head must have been signed before.
func (w *Witness) Accept(ctx context.Context, c checkpoint.Checkpoint, v *root.Root, last bool) error {
	if err := w.knowsAll(); err != nil {
		return err
	}
	begin, err := w.start(c.Origin)
	if err == nil {
		err = w.extends(ctx, begin, c)
	}
	if err == nil {
		err = w.keepsEnds(ctx, c, begin.Size)
	}
	if err == nil {
		err = w.holds(ctx, c, c.Origin, v.Terms.WitnessesSince, last && c.Size != begin.Size)
	}
	if err != nil {
		return err
	}
	// With one key it must never vouch for two histories, nor for a smaller tree after a larger one.
	now := v.Witness(w.Member)
	for _, old := range w.Follower.Versions() {
		own := old.Witness(w.Member)
		if old.Terms.WitnessesSince >= v.Terms.WitnessesSince || own == nil || now == nil || !bytes.Equal(own.Key.Key().Key, now.Key.Key().Key) {
			continue
		}
		signed, _, err := w.Head(sha256.Sum256([]byte(c.Origin)), Label(old.Terms.WitnessesSince))
		if err == nil {
			err = w.extends(ctx, checkpoint.Checkpoint{Origin: c.Origin, Size: signed.Size, Root: signed.Root}, c)
		}
		if err != nil {
			return fmt.Errorf("this witness has signed size %d of it before, and needs a new key (cityproof member change --new): %w", signed.Size, err)
		}
	}
	return nil
}

// keepsEnds checks that a head begins with the member's ENDs up to a size. The root holders may name any larger head as the
// end of a log, and the roster can't see whether that keeps them.
func (w *Witness) keepsEnds(ctx context.Context, c checkpoint.Checkpoint, size uint64) error {
	m := w.Follower.Newest().ByOrigin(c.Origin)
	if m == nil {
		return nil
	}
	last := m.FinalEndWithin(size)
	return w.extends(ctx, checkpoint.Checkpoint{Origin: c.Origin, Size: last.Size, Root: last.Root}, c)
}

// extends checks that a head begins with another one.
func (w *Witness) extends(ctx context.Context, small, large checkpoint.Checkpoint) error {
	switch {
	case small.Size == 0 || small.Size == large.Size && small.Root == large.Root:
		return nil
	case small.Size > large.Size:
		return errLarger
	case small.Size == large.Size:
		return ErrTwoHistories
	}
	small.Origin = large.Origin // a log that goes on elsewhere has the same entries
	return w.Extends(ctx, small, large)
}

// start returns the head that a log must begin with: one that the root holders named, or the end of its predecessor.
// For a registry it is at least the known final head.
func (w *Witness) start(origin string) (c checkpoint.Checkpoint, err error) {
	versions := w.Follower.Versions()
	if slices.ContainsFunc(versions, func(v *root.Root) bool { return v.Terms.Registry.Origin == origin }) {
		r := w.Follower.Roster()
		c = checkpoint.Checkpoint{Origin: origin, Size: r.Size(), Root: r.TreeRoot()}
	}
	if m := w.Follower.Newest().ByOrigin(origin); m != nil && m.From(origin) != nil {
		from := m.From(origin)
		if from.End == nil {
			return c, fmt.Errorf("it goes on from %s, and the registry does not say yet where that one ended", from.Origin)
		}
		c = checkpoint.Checkpoint{Origin: origin, Size: from.End.Size, Root: from.End.Root}
	}
	for _, v := range slices.Backward(versions) {
		if named := v.HeadOf(origin); named != nil && named.Checkpoint().Size >= c.Size {
			return named.Checkpoint(), nil
		}
	}
	return c, nil
}

// holds checks that a head holds all that was final of a log before a version brought other witnesses, or another registry.
//
// A quorum signed the last final head, and at most corrupt witnesses did not. At most corrupt others lie. So at least
// len(heads) - 2*corrupt answers come from honest signers of that head. If c fails to extend fewer answers than that,
// it extends one of theirs. Liars can't block the largest honest head if enough honest witnesses answer.
func (w *Witness) holds(ctx context.Context, c checkpoint.Checkpoint, origin string, since int64, last bool) error {
	came := max(w.Follower.Roster().Since(origin), 1)  // Use the final roster: the registry's node could show its other entries in any order.
	if _, moved := w.movedFrom(origin); moved != nil { // the new registry may not have been read yet
		came = max(came, moved.Version)
	}
	if since <= came {
		r := w.Follower.Roster()
		known := r.Root() != nil && r.Root().Terms.Registry.Origin == origin // then start has what is final since it moved
		if before, moved := w.movedFrom(origin); moved != nil && !known {
			return w.holds(ctx, c, before, moved.Version, last)
		}
		if last {
			return errGrown
		}
		return nil
	}
	brought, old := w.Follower.Version(since), w.Follower.Version(since-1)
	if brought == nil || old == nil {
		return fmt.Errorf("versions %d and %d of root.json, between which the witnesses changed, are not both known here", since-1, since)
	}
	head, named := w.named(brought, origin)
	if err := w.extends(ctx, head, c); err != nil {
		return err
	}
	heads, err := w.ask(ctx, origin, brought, old)
	var silent *recovery.SilentError
	if err != nil && !(named && errors.As(err, &silent)) {
		return err
	}
	has, lacks, why := 0, 0, error(nil)
	for _, h := range heads {
		if err := w.extends(ctx, h.Checkpoint, c); err != nil {
			lacks, why = lacks+1, err
		} else if h.Size > 0 {
			has++
		}
	}
	corrupt := old.Corrupt()
	enough := len(heads) - 2*corrupt
	if silent != nil { // Too few are left, and the holders named a head. Objections count only if one must be honest.
		enough = corrupt + 1
	}
	switch {
	case lacks >= enough:
		return why
	case (has > corrupt || named) && last && !w.signedBefore(ctx, c, heads, corrupt):
		return errGrown
	case has > corrupt || named: // One of them is honest, and has checked the earlier groups itself.
		return nil
	}
	return w.holds(ctx, c, origin, old.Terms.WitnessesSince, last)
}

// named returns the head of a log that a version names. A log that came after the registry's named head counts as
// named and empty, because the holders could not know it.
func (w *Witness) named(v *root.Root, origin string) (head checkpoint.Checkpoint, ok bool) {
	if h := v.HeadOf(origin); h != nil {
		return h.Checkpoint(), true
	}
	r, last := w.Follower.Roster(), v.HeadOf(v.Terms.Registry.Origin)
	m := r.ByOrigin(origin)
	return head, last != nil && m != nil && r.Statuses(m.ID())[0].Index >= last.Checkpoint().Size
}

// signedBefore reports whether more than corrupt of the heads contain c. It begins with the smallest, because a liar's
// larger one may be slow to compare.
func (w *Witness) signedBefore(ctx context.Context, c checkpoint.Checkpoint, heads []recovery.Named, corrupt int) bool {
	slices.SortFunc(heads, func(a, b recovery.Named) int { return cmp.Compare(a.Size, b.Size) })
	return slices.ContainsFunc(heads, func(h recovery.Named) bool {
		if w.extends(ctx, c, h.Checkpoint) == nil {
			corrupt--
		}
		return corrupt < 0
	})
}

var errGrown = &witness.RefusedError{Status: http.StatusForbidden, Err: errors.New("the log must not grow any more, and this head was not signed before")}

// movedFrom returns a registry's predecessor and the version that moved it, or nil.
func (w *Witness) movedFrom(origin string) (before string, moved *root.Root) {
	for _, v := range w.Follower.Versions() {
		if old := w.Follower.Version(v.Version - 1); old != nil && v.Terms.Registry.Origin == origin && old.Terms.Registry.Origin != origin {
			return old.Terms.Registry.Origin, v
		}
	}
	return "", nil
}

// knowsAll checks that all versions of root.json are known. Without the first ones nobody could tell which witnesses, and which registry,
// there were before.
func (w *Witness) knowsAll() error {
	if first := w.Follower.Versions()[0]; first.Version > 1 {
		return fmt.Errorf("the versions of root.json before %d are not known here yet", first.Version)
	}
	return nil
}

// patience is how long the other old witnesses are waited for once a quorum has answered. The log's node waits meanwhile, for a few seconds,
// and one of the old witnesses may be replaced because its machine is dead.
const patience = time.Second

// ask has the witnesses of old name the head of a log that they signed last.
func (w *Witness) ask(ctx context.Context, origin string, brought, old *root.Root) ([]recovery.Named, error) {
	if crossing := root.Crossing(w.Follower.Versions()); crossing != nil && old.IsPilot() {
		sealed, _ := w.named(crossing, origin) // The seal is the last word of a pilot's witness.
		return []recovery.Named{{Checkpoint: sealed}}, nil
	}
	version, err := brought.Format()
	if err != nil {
		return nil, err
	}
	asked := &recovery.Witnesses{Quorum: old.Terms.Quorum, Keys: w.logKeys, Patience: patience}
	if w.Witness == nil { // A new registry must hear all: it can't begin again when a late witness turns out to be ahead.
		asked.Patience = 0
	}
	for _, o := range old.Witnesses {
		asked.Members = append(asked.Members, o.Member)
	}
	return asked.Heads(ctx, origin, func(ctx context.Context, member string) ([]byte, error) {
		if member == w.Member {
			return w.Last(origin, version)
		}
		return w.Ask(ctx, member, origin, version)
	})
}

// AskAhead puts the questions that Accept will have about a log to the witnesses before v's. If Ask
// remembers their answers, those witnesses need not be there for the log's first head.
func (w *Witness) AskAhead(ctx context.Context, origin string, v *root.Root) error {
	since := v.Terms.WitnessesSince
	brought, old := w.Follower.Version(since), w.Follower.Version(since-1)
	if brought == nil || old == nil {
		return fmt.Errorf("version %d of root.json and the one before are not both known here", since)
	}
	_, err := w.ask(ctx, origin, brought, old)
	return err
}

// Beginning chooses the first head of a moved registry. It asks earlier groups of witnesses, and about earlier
// registries, until it has a head that Accept passes: the registry can't take its beginning back.
func (w *Witness) Beginning(ctx context.Context, origin string) (best checkpoint.Checkpoint, err error) {
	if err := w.knowsAll(); err != nil {
		return best, err
	}
	_, moved := w.movedFrom(origin)
	if best, err = w.start(origin); err != nil || moved == nil {
		return best, err
	}
	for v := moved; v.Version > 1; v = w.Follower.Version(v.Version - 1) {
		old := w.Follower.Version(v.Version - 1)
		before := old.Terms.Registry.Origin
		if before == v.Terms.Registry.Origin && old.SameWitnesses(v) {
			continue
		}
		heads, _ := w.ask(ctx, before, v, old) // holds reports silent witnesses.
		if named := v.HeadOf(before); named != nil && w.extends(ctx, named.Checkpoint(), best) != nil {
			best = named.Checkpoint() // The witnesses take no other history, whatever a liar has said so far.
		}
		best = w.choose(ctx, old, best, heads)
		if err = w.holds(ctx, best, origin, w.Follower.Root().Terms.WitnessesSince, false); err == nil && best.Size > 0 {
			best.Origin = origin
			return best, ctx.Err()
		}
	}
	return best, cmp.Or(err, errors.New("no mirror has the registry before"))
}

// choose returns the head that extends least and most of the others, or least.
func (w *Witness) choose(ctx context.Context, old *root.Root, least checkpoint.Checkpoint, heads []recovery.Named) checkpoint.Checkpoint {
	best, most := least, 0
	for _, h := range heads {
		if h.Size == 0 || h.Size == best.Size && h.Root == best.Root && most > 0 {
			continue
		}
		if !w.vouched(ctx, old, h, heads) || !w.Copied(ctx, old, h.Checkpoint) && !w.Copied(ctx, w.Follower.Root(), h.Checkpoint) {
			continue
		}
		n := 0
		for _, o := range heads {
			if w.extends(ctx, o.Checkpoint, h.Checkpoint) == nil {
				n++
			}
		}
		if (n > most || n == most && h.Size > best.Size) && w.extends(ctx, least, h.Checkpoint) == nil {
			best, most = h.Checkpoint, n
		}
	}
	return best
}

// vouched reports whether an honest witness could have signed a head of the registry. A liar could otherwise bring in entries
// that most mirrors have refused.
func (w *Witness) vouched(ctx context.Context, old *root.Root, h recovery.Named, heads []recovery.Named) bool {
	keys, err := w.logKeys(h.Note)
	return err == nil && old.CheckMirrored(h.Note, keys, old.Terms.Quorum) == nil || w.signedBefore(ctx, h.Checkpoint, slices.Clone(heads), old.Corrupt())
}

// logKeys are the keys that must have signed a head. Those of the registry are known before the registry is.
func (w *Witness) logKeys(note []byte) ([]*checkpoint.Verifier, error) {
	for _, v := range slices.Backward(w.Follower.Versions()) {
		keys, err := act.Verifiers(v.Log[0])
		if err != nil {
			return nil, err
		}
		if _, err = checkpoint.Verify(note, keys, nil); err == nil {
			return keys, nil
		}
	}
	return w.Follower.Newest().LogKeys(note)
}

// Last returns the last head of a log that this witness signed in its group, or nil. version is the root.json that
// appoints the next group. After this call the witness signs nothing under an older version.
func (w *Witness) Last(origin string, version []byte) ([]byte, error) {
	v, err := root.Parse(version)
	if err == nil {
		err = w.Follower.Adopt(v)
	}
	if err != nil {
		return nil, err
	}
	old := w.Follower.Version(v.Version - 1)
	if known := w.Follower.Version(v.Version); old == nil || known == nil || !known.Same(v) || v.Terms.WitnessesSince != v.Version && v.Terms.Registry.Origin == old.Terms.Registry.Origin {
		return nil, fmt.Errorf("version %d of root.json is not known here as one that brings new witnesses or another registry", v.Version)
	}
	if own := old.Witness(w.Member); own == nil || !w.Signed(own.Key.Key()) {
		return nil, errors.New("this node was no witness before, or has lost what its witness signed")
	}
	// Head waits for a signature in progress. No other can follow, since the witness now has the new version.
	h, _, err := w.Head(sha256.Sum256([]byte(origin)), Label(old.Terms.WitnessesSince))
	return h.Note, err
}
