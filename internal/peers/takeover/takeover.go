package takeover

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/peers/recovery"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Witness is a member's witness with what it knows and whom it can ask. All fields but Copies are required. A registry's node has no witness:
// it needs Follower, Ask, Extends and Copies.
type Witness struct {
	*witness.Witness
	Member   string
	Follower *registry.Follower
	// Signed reports whether what a key has signed is known here: not where the disk was lost since.
	Signed func(key checkpoint.VKey) bool
	// Ask shows a version of root.json to a witness of the group before, which answers as Last does.
	Ask func(ctx context.Context, member, origin string, version []byte) (note []byte, err error)
	// Extends checks that a head begins with a smaller one. It returns ErrTwoHistories if not.
	Extends func(ctx context.Context, small, large checkpoint.Checkpoint) error
	// Copies counts the witnesses' mirrors that have a registry up to a head, with entries that keep the rules. Beginning alone needs it.
	Copies func(ctx context.Context, head checkpoint.Checkpoint) int
}

// ErrTwoHistories says that no head extends all that the witnesses before have signed.
var ErrTwoHistories = errors.New("the witnesses before signed two histories of the log: it must move (cityproof alliance move)")

var errLarger = errors.New("the witnesses before have signed a larger head")

// Label sets the heads of the witnesses that a version brought apart from those of others. The first ones have none.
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

// Known is what the registry, final or not, says of a log to those who witness it; ok is false if it knows no such log.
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
	var err error
	log.Keys, log.Replaced, err = m.SigningKeys(origin)
	return log, err == nil && len(log.Keys) > 0
}

// Accept checks that a head holds all that was final of its log before the witnesses of v: it is the first one that this witness, one of them,
// signs. Where last is set, the log must not grow any more, and only a head will do that was signed before.
func (w *Witness) Accept(ctx context.Context, c checkpoint.Checkpoint, v *root.Root, last bool) error {
	if err := w.knowsAll(); err != nil {
		return err
	}
	if m := w.Follower.Newest().ByOrigin(c.Origin); m != nil && m.Left && m.Origin() == c.Origin && !m.InDoubt() {
		last = false // the mirrors may hold a head that no witness was shown before the member left, and none that is larger
	}
	begin, err := w.start(c.Origin)
	if err == nil {
		err = w.extends(ctx, begin, c)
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

// start is the head with which a log begins by the registry and root.json: one that the root holders named, or the end of the log from which
// it goes on. A registry has at least what is known to be final.
func (w *Witness) start(origin string) (c checkpoint.Checkpoint, err error) {
	versions := w.Follower.Versions()
	if slices.ContainsFunc(versions, func(v *root.Root) bool { return v.Terms.Registry.Origin == origin }) {
		r := w.Follower.Roster()
		c = checkpoint.Checkpoint{Origin: origin, Size: r.Size(), Root: r.TreeRoot()}
	}
	for _, v := range slices.Backward(versions) {
		if named := v.HeadOf(origin); named != nil && named.Checkpoint().Size >= c.Size {
			return named.Checkpoint(), nil
		}
	}
	if c.Origin != "" {
		return c, nil
	}
	m := w.Follower.Newest().ByOrigin(origin)
	if m == nil || m.From(origin) == nil {
		return c, nil
	}
	last := m.From(origin)
	if last.End == nil {
		return c, fmt.Errorf("it goes on from %s, and the registry does not say yet where that one ended", last.Origin)
	}
	return checkpoint.Checkpoint{Origin: origin, Size: last.End.Size, Root: last.End.Root}, nil
}

// holds checks that a head holds all that was final of a log before a version brought other witnesses, or another registry.
//
// A quorum has signed the last final head, and as many may be corrupt as a quorum leaves out. So at least honest of the answers are by honest
// witnesses that have signed it: where the head lacks fewer, it has one of these, and all that was final with it. And corrupt witnesses stop
// nobody: the largest head of the honest ones passes, if enough of them answer.
func (w *Witness) holds(ctx context.Context, c checkpoint.Checkpoint, origin string, since int64, last bool) error {
	came := max(w.Follower.Roster().Since(origin), 1)  // in what is final: the registry's node alone can show its entries in another order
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
	named := brought.HeadOf(origin) != nil // start has it
	heads, err := w.ask(ctx, origin, brought, old)
	var silent *recovery.SilentError
	if err != nil && !(named && errors.As(err, &silent)) {
		return err
	}
	has, lacks, larger, why := 0, 0, 0, error(nil)
	for _, h := range heads {
		if err := w.extends(ctx, h.Checkpoint, c); err != nil {
			lacks, why = lacks+1, err
		} else if h.Size > 0 {
			has++
		}
		if h.Size >= c.Size && w.extends(ctx, c, h.Checkpoint) == nil {
			larger++
		}
	}
	corrupt := len(old.Witnesses) - old.Terms.Quorum
	enough := len(heads) - 2*corrupt
	if silent != nil { // the holders have named a head, as too few are left: who contradicts it counts where not all of them can be corrupt
		enough = corrupt + 1
	}
	switch {
	case lacks >= enough:
		return why
	case (has > corrupt || named) && last && larger <= corrupt:
		return errGrown
	case has > corrupt || named: // one of them is honest, and has itself gone on from those before it
		return nil
	}
	return w.holds(ctx, c, origin, old.Terms.WitnessesSince, last)
}

var errGrown = errors.New("the log must not grow any more, and this head was not signed before")

// movedFrom is the registry from which one goes on, and the version that moved it; nil where it does not.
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
	version, err := brought.Format()
	if err != nil {
		return nil, err
	}
	asked := &recovery.Witnesses{Quorum: old.Terms.Quorum, Keys: w.logKeys, Patience: patience}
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

// Beginning is the head with which a registry begins that goes on from another one: of those that the witnesses signed, the one that holds
// most of the others. They accept it.
func (w *Witness) Beginning(ctx context.Context, origin string) (best checkpoint.Checkpoint, err error) {
	if err := w.knowsAll(); err != nil {
		return best, err
	}
	best, err = w.start(origin)
	before, moved := w.movedFrom(origin)
	if err != nil || moved == nil {
		return best, err
	}
	old := w.Follower.Version(moved.Version - 1)
	heads, err := w.ask(ctx, before, moved, old)
	if err != nil {
		return best, err
	}
	most := 0
	for _, h := range heads {
		if h.Size == 0 || w.Copies(ctx, h.Checkpoint) <= len(old.Witnesses)-old.Terms.Quorum {
			continue // no honest witness has signed it: a quorum of mirrors would hold it
		}
		n := 0
		for _, o := range heads {
			if w.extends(ctx, o.Checkpoint, h.Checkpoint) == nil {
				n++
			}
		}
		if (n > most || n == most && h.Size > best.Size) && w.extends(ctx, best, h.Checkpoint) == nil {
			best, most = h.Checkpoint, n
		}
	}
	best.Origin = origin
	return best, nil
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

// Last answers a new witness, which shows the version that brought the group after this one: with the last head of a log that this
// witness signed or took over in its own group, and nil if there is none. From then on it signs nothing by an older version.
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
	// It waits for a signature that is under way; none follows it, for the witness has the new version now.
	h, _, err := w.Head(sha256.Sum256([]byte(origin)), Label(old.Terms.WitnessesSince))
	return h.Note, err
}
