package node

import (
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/keeper"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// registryRole is the registry of an alliance. Its keeper appends every entry, so it has no
// officers.
type registryRole struct {
	*allied
	keeper *keeper.Keeper // nil while the ledger opens
}

func (*registryRole) publisher(declaration.KeyID, uint64) (ed25519.PublicKey, bool) {
	return nil, false
}

// obey needs no ruling on a key, because the registry has no officers. It only waits, as every log
// of an alliance does, until a final registry is known.
func (r *registryRole) obey(*declaration.Signed, uint64) (now, never bool) {
	return r.alliance.Roster().Root() != nil, false
}

func (r *registryRole) refusalReason() string {
	if r.keeper == nil {
		return ""
	}
	return r.keeper.RefusalReason()
}

func (r *registryRole) open(ctx context.Context) (err error) {
	r.local.SetLedger(r.ledger)
	r.keeper, err = keeper.Open(ctx, keeper.Options{
		Member:   r.cfg,
		Origin:   r.origin,
		Ledger:   r.ledger,
		Alliance: r.alliance,
		Poll:     time.Duration(r.whole.Peers.Poll),
		Wake:     r.wake,
		Now:      r.whole.Now,
		Logger:   r.logger,
	})
	return err
}

func (r *registryRole) routes(mux *http.ServeMux, _ *tileserver.Server, gate *priority.Gate) {
	r.alliance.Routes(mux, r.cfg.BasePath, gate.Handler)
	r.keeper.Routes(mux, r.cfg.BasePath)
}

func (r *registryRole) run(ctx context.Context) {
	var g sync.WaitGroup
	g.Go(func() { r.recover(ctx, r) })
	g.Go(func() { r.cosign(ctx, r.round, r.untilRound) })
	g.Wait()
	r.keeper.Wait()
}

// untilAnchor returns the time until the next anchor is due. The first one of a process is due at
// once. The registry never rests, because mirrors use its time only while that is fresh.
func (r *registryRole) untilAnchor() time.Duration {
	if r.alliance.Crossing.Stage() != folder.Open {
		return retryRound // It looks whether the pilot has thawed.
	}
	now := r.whole.Now()
	return time.Duration(r.whole.Anchor.Interval) - now.Sub(r.anchoredAt(now))
}

// untilRound returns the time until an anchor is due, or a search for the ends of stopped keys.
func (r *registryRole) untilRound() time.Duration {
	if at, ok := r.keeper.NextEnds(); ok {
		return min(r.untilAnchor(), time.Until(at))
	}
	return r.untilAnchor()
}

// round enters new versions of root.json, makes the newest head final, ends stopped keys, and
// anchors the head when that is due.
func (r *registryRole) round(ctx context.Context) error {
	if err := r.keeper.EnterRoot(ctx); err != nil {
		return err
	}
	if err := r.admitSecretariat(ctx); err != nil {
		return err
	}
	newest, err := r.beginRound(ctx)
	if err != nil {
		return err
	}
	terms := r.alliance.Root().Terms.Registry
	if turned, err := r.turnKeys(terms.VKeys); turned || err != nil {
		return err
	}
	due := r.untilAnchor() <= 0
	if due || !r.isFinal(newest) {
		final, err := r.finalize(ctx, newest.Note, "", terms.Operator)
		if err == nil {
			err = r.local.FollowOwn(ctx, final)
		}
		if err != nil {
			return errors.Join(err, r.keeper.AdoptEntered())
		}
	}
	anchored, err := r.keeper.EndStopped(ctx)
	if anchored {
		r.noteAnchor()
	}
	if anchored || err != nil || !due {
		return err
	}
	return r.anchor(ctx, r.keeper.Append)
}

func (r *registryRole) findBeginning(ctx context.Context) {
	if err := r.keeper.FindBeginning(ctx); err != nil && ctx.Err() == nil {
		r.logger.Warn("the previous registry's last head is still unknown", slog.Any("err", err))
	}
}

func (r *registryRole) beginning() *checkpoint.Checkpoint { return r.keeper.Beginning() }

// mayRefill always allows it. The registry has no officers whose keys a stale roster could
// misjudge.
func (*registryRole) mayRefill() error { return nil }

// signersOf returns the keys that the last final registry names. The node's own may be newer, after
// recover-host, or older, if it has next ones. They count if the registry is not known, or has moved here.
func (r *registryRole) signersOf(note []byte) (keys []*checkpoint.Verifier, err error) {
	if v := r.alliance.Newest().Root(); v != nil && v.Terms.Registry.Origin == r.origin {
		if named, err := r.alliance.Newest().LogKeys(note); err == nil && named[0].Key().Equal(v.Log[0]) {
			return named, nil
		}
	}
	for _, text := range r.ledger.VKeys() {
		key, err := checkpoint.ParseVerifier(text)
		if err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, nil
}

// keepsKeys is always true, because only a new root.json could replace the registry's keys.
func (*registryRole) keepsKeys() bool { return true }
