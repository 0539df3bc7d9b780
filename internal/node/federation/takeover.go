package federation

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/peers/takeover"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// takeover wraps a local witness for a change of witnesses, in which it may be an old one, a new
// one or both.
func (a *Alliance) takeover(m *Local) *takeover.Witness {
	return &takeover.Witness{
		Witness: m.witness, Member: m.cfg.City, Follower: a.follower, Extends: a.extends,
		Signed: func(key checkpoint.VKey) bool { return m.peers.Knows(checkpoint.FormatVKey(key)) },
		Ask: func(ctx context.Context, member, origin string, version []byte) ([]byte, error) {
			switch {
			case a.local.hasCity(member):
				return a.signedLast(origin, version)
			case a.gossip == nil:
				return nil, errors.New("without its TLS key this node can't ask the previous witnesses")
			}
			return a.askSignedLast(ctx, member, origin, version)
		},
	}
}

// askSignedLast asks an old witness for its last head of a log.
func (a *Alliance) askSignedLast(ctx context.Context, member, origin string, version []byte) ([]byte, error) {
	return a.lastHeads.Ask(ctx, sha256.Sum256(fmt.Appendf(nil, "%s %s %s", member, origin, version)), func() ([]byte, error) {
		shared, cancel := a.detach(ctx, askTimeout)
		defer cancel()
		next, err := root.Parse(version)
		if err != nil {
			return nil, err
		}
		note, err := a.askHead(shared, member, origin, next.Version-1, version)
		if len(note) > evidence.MaxSize {
			return nil, fmt.Errorf("its head has %d bytes", len(note))
		}
		return note, err
	})
}

// signedLast tells a new witness which head this node signed last. version is the root.json that
// appointed the asker.
func (a *Alliance) signedLast(origin string, version []byte) ([]byte, error) {
	v, err := root.Parse(version)
	if err != nil {
		return nil, err
	}
	old := a.follower.Version(v.Version - 1)
	for _, m := range a.local.All() {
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

// serveRegistryBefore answers GET /roots/{version}/registry-before with the registry's head that
// this witness signed last before that version, or with nothing if it signed none. A moved
// registry's node has no key for gossip, and must get the same answer as the witnesses that will
// judge its beginning.
func (a *Alliance) serveRegistryBefore(w http.ResponseWriter, r *http.Request) {
	n, _ := strconv.ParseInt(r.PathValue("version"), 10, 64)
	v := a.follower.Version(n)
	old := a.follower.Version(n - 1)
	if v == nil || old == nil {
		http.Error(w, "this node knows no such version of root.json", http.StatusNotFound)
		return
	}
	version, err := v.Format()
	var note []byte
	if err == nil {
		note, err = a.signedLast(old.Terms.Registry.Origin, version)
	}
	if err != nil {
		http.Error(w, "this node has no head of the previous registry", http.StatusNotFound)
		return
	}
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = w.Write(note)
}

// askRegistryBefore asks a witness's serveRegistryBefore.
func (a *Alliance) askRegistryBefore(ctx context.Context, member string, version []byte) ([]byte, error) {
	v, err := root.Parse(version)
	if err != nil {
		return nil, err
	}
	web, err := a.nodes.Web(a.follower.Version(v.Version - 1).Witness(member).URL)
	if err != nil {
		return nil, err
	}
	return web.Get(ctx, fmt.Sprintf("roots/%d/registry-before", v.Version), evidence.MaxSize)
}

// copied implements takeover.Witness.Copied.
func (a *Alliance) copied(ctx context.Context, v *root.Root, head checkpoint.Checkpoint) bool {
	var urls []string
	for _, w := range v.Witnesses {
		urls = append(urls, client.MirrorURL(w.URL, head.Origin))
	}
	n := 0
	for has, err := range remote.AskAll(ctx, a.nodes, urls, askTimeout, func(ctx context.Context, web *client.Web) (bool, error) {
		log := client.NewLogReader(web)
		note, err := log.Checkpoint(ctx)
		signed, _ := checkpoint.Unverified(note) // A liar can say anything anyway.
		return signed.Size >= head.Size && tile.NewTree(log, signed.Size, signed.Root).VerifyPrefix(ctx, head.Size, head.Root) == nil, err
	}) {
		if has && err == nil {
			n++
		}
		if n == v.Mirrors() {
			return a.extends(ctx, head, head) == nil
		}
	}
	return false
}

// replayTo returns a roster that has at least the size of a head of v's registry. It remembers the
// last one, because a new registry's node knows no final head to start from.
func (a *Alliance) replayTo(ctx context.Context, v *root.Root, head checkpoint.Checkpoint) (*roster.Roster, error) {
	if last := a.replayed.Load(); last != nil {
		if hash, ok := last.RootAt(head.Size); ok && hash == head.Root {
			return last, nil
		}
	}
	r := a.Roster()
	if head.Size <= r.Size() {
		return r, nil
	}
	if head.Size > r.Size()+registry.MaxNews {
		return nil, fmt.Errorf("size %d of %s is far beyond what is known", head.Size, head.Origin)
	}
	r = r.Clone()
	if err := registry.Replay(ctx, r, a.registryOf(v), head); err != nil {
		return nil, err
	}
	a.replayed.Store(r)
	return r, nil
}

// pendingTakeover returns a witness of this node that has signed no head of a log since the
// witnesses changed, or nil.
func (a *Alliance) pendingTakeover(origin string) *Local {
	v := a.follower.Root()
	if max(a.Roster().Since(origin), 1) >= v.Terms.WitnessesSince {
		return nil
	}
	for _, h := range a.local.All() {
		if h.witness != nil && v.Witness(h.cfg.City) != nil {
			if _, signed, _ := h.witness.Head(originHash(origin), takeover.Label(v.Terms.WitnessesSince)); !signed {
				return h
			}
		}
	}
	return nil
}

// vouch checks that this node may name a head as a log's newest. A city that has lost its disk
// resumes signing from that head.
func (a *Alliance) vouch(ctx context.Context, head checkpoint.Checkpoint) error {
	v := a.follower.Root()
	if len(a.remoteURLs(v.Witnesses)) == len(v.Witnesses) {
		return fmt.Errorf("by version %d of root.json this node is no witness", v.Version)
	}
	for _, h := range a.local.All() {
		if w := v.Witness(h.cfg.City); w != nil && !h.cfg.Registry && (h.witness == nil || !h.peers.Knows(w.Witness)) {
			return errors.New("this node has lost what its witness signed")
		}
	}
	// "No head" would let a city that has lost its disk start again.
	if _, known := a.known(head.Origin); !known {
		return errors.New("this node's registry does not have that log yet")
	}
	if h := a.pendingTakeover(head.Origin); h != nil {
		return a.takeover(h).Accept(ctx, head, v, false)
	}
	return nil
}

// extends checks that large begins with small. For a registry it also checks every entry, since no
// honest witness signs an invalid one.
func (a *Alliance) extends(ctx context.Context, small, large checkpoint.Checkpoint) error {
	for _, v := range slices.Backward(a.follower.Versions()) {
		if v.Terms.Registry.Origin != large.Origin {
			continue
		}
		r, err := a.replayTo(ctx, v, large)
		if err != nil {
			return err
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

// RegistryBeginning asks the witnesses for the last head of the registry before the one at origin,
// with which that one must begin. allAnswered is false if a witness was silent.
func (a *Alliance) RegistryBeginning(ctx context.Context, origin string) (start checkpoint.Checkpoint, allAnswered bool, err error) {
	var silent atomic.Bool
	ask := func(ctx context.Context, member, _ string, version []byte) ([]byte, error) {
		ctx, cancel := context.WithTimeout(ctx, askTimeout)
		defer cancel()
		note, err := a.askRegistryBefore(ctx, member, version)
		if err != nil {
			silent.Store(true)
		}
		return note, err
	}
	w := &takeover.Witness{Follower: a.follower, Extends: a.extends, Copied: a.copied, Ask: ask}
	start, err = w.Beginning(ctx, origin)
	return start, !silent.Load(), err
}
