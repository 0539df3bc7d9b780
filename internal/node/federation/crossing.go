package federation

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Crossing is this node's part in the end of a pilot, as its host or as a follower.
type Crossing struct {
	alliance *Alliance
	files    folder.Crossing
	stage    atomic.Int32
	refusal  atomic.Pointer[string] // why the last crossing was not taken
}

// Stage returns how far the pilot on this node has closed. It is folder.Open on any other node.
func (c *Crossing) Stage() folder.Stage {
	if !c.alliance.Root().IsPilot() {
		return folder.Open
	}
	return folder.Stage(c.stage.Load())
}

// SetStage changes the stage. From folder.Sealed on, witness and mirror sign no larger head of a member's log.
func (c *Crossing) SetStage(s folder.Stage) { c.stage.Store(int32(s)) }

// Frozen says why a closing pilot takes no act and makes nothing final.
const Frozen = "the pilot is sealed, to become an alliance; what is published meanwhile becomes final after that"

// Heads returns the last head of each log that the pilot's witness has signed.
func (c *Crossing) Heads() ([]root.Head, error) {
	r, host := c.alliance.Roster(), c.alliance.local.All()[0]
	heads := []root.Head{root.HeadAt(r.Root().Terms.Registry.Origin, r.Size(), r.TreeRoot())}
	for _, m := range r.Members() {
		note, err := host.witnessedNote(m.Origin())
		if err != nil {
			return nil, err
		}
		head, _ := checkpoint.Unverified(note) // It is the witness's own, or missing.
		if end := m.LastEnd(); end.Size > head.Size {
			head = end
		}
		if head.Size == 0 {
			head.Root = proof.EmptyRoot()
		}
		heads = append(heads, root.HeadAt(m.Origin(), head.Size, head.Root))
	}
	root.SortHeads(heads)
	return heads, nil
}

// adopt is Follower.Adopt for a version from another node. It takes a crossing only if the operator has
// vouched for it, and otherwise raises the alarm.
func (c *Crossing) adopt(ctx context.Context, next *root.Root) error {
	a := c.alliance
	if c.Stage() != folder.Open {
		return errors.New(Frozen)
	}
	err := a.follower.Adopt(next)
	if !errors.Is(err, root.ErrUnconfirmed) {
		return err
	}
	if c.files.IsVouched(next) {
		err = c.checkSeal(ctx, next) // The pilot may have gone on since.
	}
	if err == nil {
		return a.follower.AdoptConfirmed(next)
	}
	text := err.Error()
	if last := c.refusal.Swap(&text); last == nil || *last != text {
		a.logger.Error("ALARM: this node does not follow the pilot into an alliance", slog.String("why", text), slog.String("advice", crossingAdvice))
	}
	return err
}

const crossingAdvice = "Ask two of the new witnesses for the fingerprint. Then stop this node, and run cityproof-node follow with --fingerprint. A partner runs cityproof-node vouch instead."

func (c *Crossing) checkSeal(ctx context.Context, crossing *root.Root) error {
	a, r := c.alliance, c.alliance.Roster()
	if r.Root() == nil {
		return errNotLooked
	}
	if err := r.CheckSeal(crossing); err != nil {
		return err
	}
	for _, m := range r.Members() {
		log, _ := a.local.log(m.Origin()) // An empty log may have no copy.
		if err := takeover.CheckSealed(ctx, crossing.HeadOf(m.Origin()).Checkpoint(), log, a.LastFinal(m.Origin())); err != nil {
			return err
		}
	}
	return nil
}
