package node

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// takeover wraps a local witness for a change of witnesses, in which it may be an old one, a new one or both.
func (a *alliance) takeover(m *holding) *takeover.Witness {
	return &takeover.Witness{
		Witness: m.witness, Member: m.cfg.City, Follower: a.follower, Extends: a.extends,
		Signed: func(key checkpoint.VKey) bool { return m.peers.Knows(checkpoint.FormatVKey(key)) },
		Ask: func(ctx context.Context, member, origin string, version []byte) ([]byte, error) {
			switch {
			case a.local.hasCity(member):
				return a.signedLast(origin, version)
			case a.gossip == nil:
				return nil, errors.New("without its TLS key this node can't ask the witnesses before")
			}
			return a.askSignedLast(ctx, member, origin, version)
		},
	}
}

// askSignedLast asks an old witness for its last head of a log. The answer never changes, and is remembered so that one
// log's requests can't use up this node's quota at that witness.
func (a *alliance) askSignedLast(ctx context.Context, member, origin string, version []byte) ([]byte, error) {
	key := sha256.Sum256(fmt.Appendf(nil, "%s %s %s", member, origin, version))
	if note, ok := a.lastHeads.Load(key); ok {
		return note.([]byte), nil
	}
	note, err := a.gossip.Head(ctx, member, origin, version)
	if err == nil && len(note) <= evidence.MaxSize {
		a.lastHeads.Store(key, note)
	}
	return note, err
}

// signedLast tells a new witness which head this node signed last. version is the root.json that appointed the asker.
func (a *alliance) signedLast(origin string, version []byte) ([]byte, error) {
	v, err := root.Parse(version)
	if err != nil {
		return nil, err
	}
	old := a.follower.Version(v.Version - 1)
	for _, m := range a.local {
		if m.witness != nil && old != nil && old.Witness(m.cfg.City) != nil {
			note, err := a.takeover(m).Last(origin, version)
			if err == nil { // Store the version, so that a restart can't bring the old one back.
				err = a.versions.keep(a.follower.Versions(), a.logger)
			}
			return note, err
		}
	}
	return nil, errors.New("this node was no witness before")
}

// signedLastAt fetches the last head that a witness signed. It first checks that the witness knows version, and so has
// stopped signing under the one before.
func (a *alliance) signedLastAt(ctx context.Context, member, origin string, version []byte) ([]byte, error) {
	v, err := root.Parse(version)
	if err != nil {
		return nil, err
	}
	w := a.follower.Version(v.Version - 1).Witness(member)
	web, err := a.places.web(w.URL)
	if err != nil {
		return nil, err
	}
	if _, err = client.GetRoot(ctx, web, v.Version); err != nil {
		return nil, err
	}
	r, err := a.places.reader(client.WitnessURL(w.URL, origin))
	if err != nil {
		return nil, err
	}
	note, err := r.Checkpoint(ctx)
	if client.IsNotFound(err) {
		return nil, nil
	}
	return note, err
}

// copiesUpTo counts the witnesses' mirrors that have a registry up to a head, with entries that keep the rules.
func (a *alliance) copiesUpTo(ctx context.Context, head checkpoint.Checkpoint) int {
	var n atomic.Int64
	var g sync.WaitGroup
	for _, w := range a.follower.Root().Witnesses {
		g.Go(func() {
			mirror, err := a.places.reader(client.MirrorURL(w.URL, head.Origin))
			if err != nil {
				return
			}
			r := a.roster().Clone()
			if head.Size <= r.Size()+registry.MaxNews && registry.Replay(ctx, r, anyOf{mirror}, head) == nil {
				n.Add(1)
			}
		})
	}
	g.Wait()
	return int(n.Load())
}

// extends checks that large begins with small. For a registry it also checks every entry, since no honest witness signs
// an invalid one.
func (a *alliance) extends(ctx context.Context, small, large checkpoint.Checkpoint) error {
	for _, v := range slices.Backward(a.follower.Versions()) {
		if v.Terms.Registry.Origin != large.Origin {
			continue
		}
		r := a.roster().Clone()
		if large.Size > r.Size()+registry.MaxNews {
			return fmt.Errorf("size %d of %s is far beyond what is known", large.Size, large.Origin)
		}
		if large.Size > r.Size() {
			if err := registry.Replay(ctx, r, a.registryOf(v), large); err != nil {
				return err
			}
		}
		for _, c := range []checkpoint.Checkpoint{small, large} {
			if hash, _ := r.RootAt(c.Size); hash != c.Root {
				return takeover.ErrTwoHistories
			}
		}
		return nil
	}
	q := gossip.Question{Small: &gossip.Head{Size: small.Size, Root: small.Root}, Large: &gossip.Head{Size: large.Size, Root: large.Root}}
	hash, _, err := a.prove(ctx, large.Origin, q)
	if err == nil && *hash != small.Root {
		err = takeover.ErrTwoHistories
	}
	return err
}
