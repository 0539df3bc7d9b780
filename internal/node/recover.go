package node

import (
	"context"
	"log/slog"
	"os"
	"time"

	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/recovery"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// recoveryRole is what recover asks of cityRole or registryRole.
type recoveryRole interface {
	// findBeginning asks other nodes for what beginning returns, if that is needed.
	findBeginning(ctx context.Context)
	// beginning returns the head with which a moved log must begin, or nil.
	beginning() *checkpoint.Checkpoint
	// mayRefill returns an error while the log's entries must not be fetched from its mirrors.
	mayRefill() error
	// signersOf returns the log keys that may have signed a note which a witness shows.
	signersOf(note []byte) ([]*checkpoint.Verifier, error)
	// keepsKeys is recovery.Options.KeepKeys.
	keepsKeys() bool
}

// recover restores lost parts of the log, and fills a moved log with its predecessor's entries,
// until ctx ends.
func (a *allied) recover(ctx context.Context, role recoveryRole) {
	poll := time.Duration(a.whole.Peers.Poll)
	tick := time.NewTicker(poll)
	defer tick.Stop()
	opts := recovery.Options{
		Ledger:     a.ledger,
		Witnesses:  func() (*recovery.Witnesses, error) { return a.local.WitnessesToAsk(role.signersOf) },
		Ask:        a.local.AskLastSigned,
		Begin:      func() *checkpoint.Checkpoint { return a.leastHead(role) },
		FromBackup: a.fromBackup,
		KeepKeys:   role.keepsKeys(),
		Scratch:    a.cfg.Data + ".refill",
		Retry:      poll,
		Logger:     a.logger,
		Copies: func() (mirror.Log, error) {
			_ = a.alliance.Update(ctx) // Polling reports errors.
			// Ask first, so that the roster which describes the copies is no older than the one
			// that allowed it.
			err := role.mayRefill()
			return a.local.Copies(), err
		},
	}
	if a.shared != nil { // Every takeover waits for this.
		opts.Retry = min(poll, storeTick)
	}
	for {
		role.findBeginning(ctx)
		if begin := role.beginning(); begin != nil {
			a.ledger.MustBegin(*begin)
		}
		err := recovery.Run(ctx, opts)
		if err == nil && a.stateLost && !a.lost() {
			err = os.Remove(a.lostMark())
			a.stateLost = err != nil
		}
		if err != nil && ctx.Err() == nil {
			a.logger.Error("bringing the log back", slog.Any("err", err))
		}
		if !a.lost() {
			a.local.FindAstrayMirrors(ctx)
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// leastHead returns the head that a lost log must reach whatever the witnesses say, or nil: the one with which it
// begins, or the one of its backup that binds it.
func (a *allied) leastHead(role recoveryRole) *checkpoint.Checkpoint {
	begin, saved := role.beginning(), a.savedHead()
	if saved.Origin == a.origin && (begin == nil || saved.Size > begin.Size) {
		return &saved
	}
	return begin
}
