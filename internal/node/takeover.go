package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// takeover is the member's witness, as one of a new group or of the one before.
func (m *member) takeover() *takeover.Witness {
	a := m.alliance
	return &takeover.Witness{
		Witness: m.witness, Member: m.cfg.City, Follower: a.follower, Extends: a.extends,
		Signed: func(key checkpoint.VKey) bool { return m.peers.Knows(checkpoint.FormatVKey(key)) },
		Ask: func(ctx context.Context, member, origin string, version []byte) ([]byte, error) {
			switch {
			case a.keepsNodeOf(member):
				return a.signedLast(origin, version)
			case a.gossip == nil:
				return nil, errors.New("without its TLS key this node can't ask the witnesses before")
			}
			return a.gossip.Head(ctx, member, origin, version)
		},
	}
}

// signedLast answers a new witness, which shows the version of root.json that brought it.
func (a *alliance) signedLast(origin string, version []byte) ([]byte, error) {
	v, err := root.Parse(version)
	if err != nil {
		return nil, err
	}
	old := a.follower.Version(v.Version - 1)
	for _, m := range a.logs {
		if m.witness != nil && old != nil && old.Witness(m.cfg.City) != nil {
			note, err := m.takeover().Last(origin, version)
			if err == nil { // also after a restart it signs nothing by an older version
				err = a.versions.keep(a.follower.Versions(), a.logger)
			}
			return note, err
		}
	}
	return nil, errors.New("this node was no witness before")
}

// takesNoFiles says why this registry takes none. Empty: it takes them.
func (m *member) takesNoFiles() string {
	v := m.alliance.follower.Root()
	switch {
	case m.origin != v.Terms.Registry.Origin:
		return fmt.Sprintf("by version %d of root.json the registry is %s, and this one is %s", v.Version, v.Terms.Registry.Origin, m.origin)
	case m.waitsForEntries(v):
		return "it goes on from the registry before, whose entries are not here yet"
	}
	return ""
}

// waitsForEntries reports whether this is the registry by v and goes on from another one, whose entries it does not have yet.
func (m *member) waitsForEntries(v *root.Root) bool {
	if m.door == nil || m.origin != v.Terms.Registry.Origin || m.origin == v.Terms.Alliance {
		return false
	}
	if begun := m.door.Roster().Root(); begun != nil && begun.Terms.Registry.Origin == m.origin {
		return false
	}
	start := m.start.Load()
	size, _ := m.log.Head()
	return start == nil || size < start.Size
}

// waitForAll is for how many polls a new registry waits for each witness to say where the one before ended. One that has not heard of the
// new registry yet may still sign the old one.
const waitForAll = 30

// findBeginning asks the witnesses for the last head of the registry from which this one goes on. since is when the search began.
func (m *member) findBeginning(ctx context.Context, since time.Time) error {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	a := m.alliance
	var silent atomic.Int64
	w := &takeover.Witness{Follower: a.follower, Extends: a.extends, Copies: a.copiesUpTo, Ask: func(ctx context.Context, member, origin string, version []byte) ([]byte, error) {
		note, err := a.signedLastAt(ctx, member, origin, version)
		if err != nil {
			silent.Add(1)
		}
		return note, err
	}}
	start, err := w.Beginning(ctx, m.origin)
	switch n := silent.Load(); {
	case err != nil:
		return err
	case n > 0 && time.Since(since) < waitForAll*a.poll:
		return fmt.Errorf("%d witnesses have not said yet where the one before ended; it goes on without them %v after the first try", n, waitForAll*a.poll)
	}
	m.start.Store(&start)
	return nil
}

// signedLastAt reads at a witness's node which head of a log it signed last, once it knows a version of root.json: it signs nothing more
// by the one before.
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

// extends checks that a head begins with a smaller one, by proofs from wherever the log lies. All entries of a registry must keep the rules,
// too: no honest witness has signed others.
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
