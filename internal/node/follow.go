package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// follow asks for news of root.json and the registry.
func (a *alliance) follow(ctx context.Context) {
	failed := 0 // times in a row
	for {
		err := a.update(ctx)
		if ctx.Err() != nil {
			return
		}
		witnesses := len(a.follower.Root().Witnesses) // each time another one was asked
		if err != nil {
			if failed++; failed == witnesses {
				a.logger.Warn("the registry can't be followed", slog.Any("err", err))
			}
		} else if failed >= witnesses {
			a.logger.Info("the registry is followed again")
		}
		if err == nil {
			failed = 0
		}
		wait := a.poll
		joining := slices.ContainsFunc(a.local, func(h *holding) bool { return !h.cfg.Registry && a.entryOf(h) == nil })
		if joining || a.current() != nil || a.follower.State().Note == nil {
			wait = min(wait, beginPoll) // others wait for this node, or it for them
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
	}
}

// beginPoll is how often a node asks that has just started and does not know the registry yet.
const beginPoll = time.Second

// followTimeout bounds one look at the registry at one place: a slow server costs this long.
const followTimeout = time.Minute

// update takes the next versions of root.json, and the newest final head of the registry: from this node's own registry, or from
// the registry's node and one of the witnesses, each time another one. So one that shows old heads delays nobody for long.
func (a *alliance) update(ctx context.Context) error {
	select {
	case a.looking <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-a.looking }()
	return a.look(ctx)
}

// refresh looks for news of the registry where somebody shows an officer's key that it does not have here: it may have been admitted a
// moment ago. Strangers make a node look once a second, and once in a while for each key.
func (a *alliance) refresh(key declaration.KeyID) {
	ctx, cancel := context.WithTimeout(context.Background(), refreshTimeout)
	defer cancel()
	select {
	case a.looking <- struct{}{}:
	case <-ctx.Done():
		return
	}
	defer func() { <-a.looking }()
	if key == a.stranger && time.Since(a.looked) < a.poll {
		return
	}
	time.Sleep(beginPoll - time.Since(a.looked))
	a.stranger = key
	if err := a.look(ctx); err != nil {
		a.logger.Debug("the registry can't be followed", slog.Any("err", err))
	}
}

// refreshTimeout bounds how long a publisher waits for a look at the registry.
const refreshTimeout = 3 * time.Second

func (a *alliance) look(ctx context.Context) error {
	defer func() { a.looked = time.Now() }()
	version := a.follower.Root().Version
	if err := a.findVersions(ctx); err != nil {
		return err
	}
	defer func() {
		if a.follower.Root().Version != version {
			a.news()
		}
	}()
	before := a.roster()
	for _, m := range a.local {
		if m.cfg.Registry {
			err := a.followOwn(ctx, m)
			a.readSignedRegistry(ctx)
			return err
		}
	}
	v := a.follower.Root()
	nodes := []string{v.Terms.Registry.URL}
	if n := uint64(len(v.Witnesses)); n > 0 {
		nodes = append(nodes, v.Witnesses[a.turn.Add(1)%n].URL)
	}
	var errs []error
	for _, node := range nodes {
		if err := a.followAt(ctx, node); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", node, err))
		}
	}
	if a.roster() != before && a.roster().Size() != before.Size() {
		a.news() // keys may have changed
	}
	if len(errs) < len(nodes) {
		return nil
	}
	a.readSignedRegistry(ctx)
	return errors.Join(errs...)
}

// readStoredRegistry replays the registry from this node's disk, so that officers can publish while the network is down.
func (a *alliance) readStoredRegistry(ctx context.Context) {
	note := a.local.note(a.registryOrigin())
	if log, err := a.local.log(a.registryOrigin()); err == nil && note != nil {
		if err := a.follower.Check(ctx, storedRegistry{log}, note); err != nil {
			a.logger.Debug("the stored registry can't be replayed", slog.Any("err", err))
		}
	}
}

// readSignedRegistry replays the registry up to a head that need not be final, if this process knows nothing of it yet.
// New witnesses need that after a restart: no head is final before they have asked the old ones, whose keys are in the registry.
func (a *alliance) readSignedRegistry(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	for _, src := range a.registrySource() {
		if a.follower.Newest().Root() != nil {
			return
		}
		note := a.local.note(a.registryOrigin())
		if remote, ok := src.(*client.LogReader); ok {
			note, _ = remote.Checkpoint(ctx)
		}
		if note != nil {
			_ = a.follower.Check(ctx, a.registrySource(), note) // The next source may do.
		}
	}
}

// followOwn follows the registry that this node keeps.
func (a *alliance) followOwn(ctx context.Context, m *holding) error {
	f := m.ledger.Final()
	if f == nil || m.lost() {
		return nil
	}
	return a.take(ctx, storedRegistry{m.ledger}, f.Note)
}

// followAt asks a node for the registry's newest final head, and reads what is new.
func (a *alliance) followAt(ctx context.Context, node string) error {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	web, err := a.places.web(node)
	if err != nil {
		return err
	}
	f, err := client.GetFinal(ctx, web, a.registryOrigin())
	if err != nil {
		return err
	}
	return a.take(ctx, a.registrySource(), f.Checkpoint)
}

// take follows the registry to a final head. Two histories are told to gossip, which makes evidence of them.
func (a *alliance) take(ctx context.Context, src registry.Source, note []byte) error {
	err := a.follower.Follow(ctx, src, note)
	var fork *registry.ForkError
	if errors.As(err, &fork) {
		a.logger.Error("ALARM: the registry shows two histories", slog.Any("err", fork))
		a.seen(a.follower.State().Note)
		a.seen(fork.Note)
	}
	return err
}
