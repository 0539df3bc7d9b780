package crossing

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Copy is what a follower's running node holds.
type Copy struct {
	// Node is its address, which Open reads.
	Node string
	Open remote.Opener
	Now  time.Time
	// Dropped is told of what the copy has, and the root keys have dropped before the seal. Its error ends Vouch.
	Dropped func(what error) error
	// Patience is how long the copy may take to reach the seal.
	Patience time.Duration
	// Progress counts the logs.
	Progress func(done, total uint64)
}

// errBehind is wrapped by an error that may pass once the node has copied more.
var errBehind = errors.New("this node has not copied all that the seal names")

// Vouch makes the checks G1 to G9 on a draft that follows a pilot's version, but for those of CheckOwnPart.
func (c Copy) Vouch(ctx context.Context, pilot, draft *root.Root) error {
	if err := c.checkTerms(pilot, draft); err != nil {
		return err
	}
	f, err := registry.NewFollower(pilot)
	if err != nil {
		return err
	}
	if err := c.await(ctx, func() error { return c.readRegistry(ctx, f, draft) }); err != nil {
		return err
	}
	r := f.Roster()
	clock := r.Clock()
	if err := r.CheckSeal(draft); err != nil {
		return err
	}
	if err := root.CheckHistory(r.Roots(), draft); err != nil {
		return err
	}
	if err := checkIDs(r, draft); err != nil {
		return err
	}
	if err := checkClock(&clock, draft, pilot.Terms.Registry.Origin); err != nil {
		return err
	}
	if err := c.checkEvidence(ctx, r); err != nil {
		return err
	}
	members := r.Members()
	for i, m := range members {
		c.Progress(uint64(i), uint64(len(members)))
		if err := c.await(ctx, func() error { return c.checkLog(ctx, r, m, draft) }); err != nil {
			return err
		}
	}
	for _, origin := range r.Origins() {
		if err := c.checkFormer(ctx, r, draft, origin); err != nil {
			return err
		}
	}
	return nil
}

// checkIDs checks that the pilot has admitted nobody in a partner's place.
func checkIDs(r *roster.Roster, draft *root.Root) error {
	for _, w := range draft.Witnesses {
		isLike := func(m *roster.Member) bool { return act.Skeleton(m.ID()) == act.Skeleton(w.Member) }
		if r.Root().Witness(w.Member) == nil && slices.ContainsFunc(r.Members(), isLike) {
			return fmt.Errorf("the pilot has a member with an id like %s, so that partner could not be admitted", w.Member)
		}
	}
	return nil
}

// checkFormer compares the copy of a log that a restore or a move has ended with the log that goes on.
func (c Copy) checkFormer(ctx context.Context, r *roster.Roster, draft *root.Root, origin string) error {
	if draft.HeadOf(origin) != nil {
		return nil
	}
	_, note, err := c.read(ctx, origin)
	if err != nil || note == nil {
		return err
	}
	former, err := checkpoint.Unverified(note) // The node's own mirror has verified it.
	if err != nil {
		return err
	}
	sealed := draft.HeadOf(draft.Terms.Registry.Origin).Checkpoint()
	if m := r.ByOrigin(origin); m != nil {
		sealed = draft.HeadOf(m.Origin()).Checkpoint()
	}
	log, _, err := c.read(ctx, sealed.Origin)
	if err != nil {
		return err
	}
	if former.Size <= sealed.Size {
		err := tile.NewTree(log, sealed.Size, sealed.Root).VerifyPrefix(ctx, former.Size, former.Root)
		if !errors.Is(err, proof.ErrMismatch) {
			return err
		}
	}
	return c.Dropped(fmt.Errorf("your copy has %d entries of %s, and the pilot has gone on without some of them", former.Size, origin))
}

// read returns the copy of a log, and its head if it has one.
func (c Copy) read(ctx context.Context, origin string) (*client.LogReader, []byte, error) {
	files, err := c.Open(client.MirrorURL(c.Node, origin))
	if err != nil {
		return nil, nil, err
	}
	log := client.NewLogReader(files)
	note, err := log.Checkpoint(ctx)
	if client.IsNotFound(err) {
		return log, nil, nil
	}
	return log, note, err
}

func (c Copy) checkTerms(pilot, draft *root.Root) error {
	if !draft.IsCrossing() {
		return errors.New("this version of root.json ends no pilot")
	}
	if err := pilot.CheckNext(draft); err != nil {
		return err
	}
	if have, want := draft.Signed(pilot); have < want {
		return errors.New("the pilot's root keys have not signed it")
	}
	if draft.Terms.Rules != nil {
		return errors.New("it also brings a rule book, which is for the alliance to decide")
	}
	if draft.Sealed().Sub(c.Now) > maxClockOffset {
		return fmt.Errorf("it is sealed at %s, which is in the future", draft.Terms.Sealed)
	}
	return checkHolders(len(draft.Keys), draft.Threshold, len(draft.Witnesses))
}

// maxClockOffset is how far the host's clock may be ahead of a partner's.
const maxClockOffset = 5 * time.Minute

func (c Copy) await(ctx context.Context, try func() error) error {
	ctx, cancel := context.WithTimeout(ctx, c.Patience)
	defer cancel()
	for ; ; wake.Wait(ctx, poll, nil) {
		err := try()
		if !errors.Is(err, errBehind) {
			return err
		}
		if ctx.Err() != nil {
			return office.Outage.Of(err, "check that this node runs and reaches the pilot, and run this again")
		}
	}
}

func (c Copy) readRegistry(ctx context.Context, f *registry.Follower, draft *root.Root) error {
	origin := draft.Terms.Registry.Origin
	err := audit.FollowRegistry(ctx, f, c.Open, c.Node)
	if client.IsAway(err) {
		return office.Outage.Of(err, "this node must run, and this machine must reach its address")
	}
	if sealed := draft.HeadOf(origin); err != nil || sealed != nil && f.Roster().Size() < sealed.Checkpoint().Size {
		return errors.Join(fmt.Errorf("%w of %s", errBehind, origin), err)
	}
	return nil
}

func (c Copy) checkEvidence(ctx context.Context, r *roster.Roster) error {
	node, err := c.Open(c.Node)
	if err != nil {
		return err
	}
	all, err := client.Evidence(ctx, node)
	if err != nil {
		return err
	}
	for _, known := range all {
		e, err := evidence.Parse(known.Evidence)
		if err != nil {
			return err
		}
		fork := fmt.Errorf("this node has proof that %s signed two histories", e.Origin())
		found, err := e.Verify(r.EvidenceKeys())
		if m := r.ByOrigin(e.Origin()); err == nil && found.Accused == evidence.AccusedLog && (m == nil || !m.Left) {
			return fork
		}
		if err := c.Dropped(fork); err != nil { // Its keys have been replaced, or its town has left.
			return err
		}
	}
	return nil
}

func (c Copy) checkLog(ctx context.Context, r *roster.Roster, m *roster.Member, draft *root.Root) error {
	sealed := draft.HeadOf(m.Origin()).Checkpoint()
	node, err := c.Open(c.Node)
	if err != nil {
		return err
	}
	kept, err := client.GetLastFinal(ctx, node, m.Origin())
	if err != nil && !client.IsNotFound(err) {
		return err
	}
	log, note, err := c.read(ctx, m.Origin())
	if err != nil {
		return err
	}
	copied, _ := checkpoint.Unverified(note) // The audit verifies it. Without one, nothing is copied.
	if copied.Size < sealed.Size {
		return fmt.Errorf("%w of %s: it has %d of %d entries", errBehind, m.Origin(), copied.Size, sealed.Size)
	}
	if err := takeover.CheckSealed(ctx, sealed, log, kept); err != nil || copied.Size == 0 {
		return err
	}
	return auditLog(ctx, audit.Options{Roster: r, Sources: []*client.LogReader{log}, Checkpoint: note}, m, draft)
}

func auditLog(ctx context.Context, opts audit.Options, m *roster.Member, draft *root.Root) (err error) {
	if opts.Trust, err = receipt.TrustIn(m); err != nil {
		return err
	}
	if opts.Trust.Log, err = m.LogKeys(opts.Checkpoint); err != nil {
		return err
	}
	report, err := audit.Run(ctx, opts)
	if err != nil {
		return err
	}
	if report.Verdict != audit.True && !m.Left {
		return fmt.Errorf("the audit of %s says %s: %s", m.Origin(), report.Verdict, strings.Join(report.Reasons, "; "))
	}
	return checkClock(report.Clock(), draft, m.Origin())
}

// checkClock needs only a log's last anchor, because log time never goes back.
func checkClock(clock *logtime.Clock, draft *root.Root, origin string) error {
	last, ok := clock.Last()
	if ok && last.Index >= draft.HeadOf(origin).Checkpoint().Size {
		return fmt.Errorf("the seal drops entries of %s: the pilot has dated the log up to entry %d", origin, last.Index)
	}
	if at := time.Unix(last.Time, 0).UTC(); at.After(draft.Sealed()) {
		return fmt.Errorf("an anchor of %s is dated %s, which is after the seal", origin, at.Format(time.RFC3339))
	}
	return nil
}

// CheckOwnPart checks that a draft names a node as a witness, with its own keys and address.
func CheckOwnPart(n *joining.Node, draft *root.Root) error {
	own := &registryv1.Member{}
	if err := n.Enter(own); err != nil {
		return err
	}
	w := draft.Witness(n.City)
	if w == nil {
		return fmt.Errorf("it does not name %s as a witness", n.City)
	}
	if w.Witness != own.GetWitnessVkey() || w.Mirror != own.GetMirrorVkey() || w.URL != n.URL || w.Operator != n.City {
		return fmt.Errorf("it names %s with another key, address or operator than this node has", n.City)
	}
	return nil
}
