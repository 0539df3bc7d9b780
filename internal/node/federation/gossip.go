package federation

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"time"

	"google.golang.org/grpc/credentials"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/hedge"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// openGossip sets up gossip if the first member has a TLS key.
func (a *Alliance) openGossip() error {
	m := a.local.All()[0]
	key, err := signingkey.ReadFile(m.cfg.Keys.TLS, folder.Passphrase(m.cfg.Keys))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("the TLS key: %w", err)
	}
	if key.Role != signingkey.TLS {
		return fmt.Errorf("the TLS key %s was made as a %s key", m.cfg.Keys.TLS, key.Role)
	}
	if a.certificate, err = gossipnet.Certificate(key.Signer()); err != nil {
		return err
	}
	opts := gossipnet.Options{
		Self: m.cfg.City, Roster: a.follower.Directory, Certificate: a.certificate, Period: time.Duration(a.cfg.Peers.Gossip),
		Dial: func(ctx context.Context, addr string) (net.Conn, error) {
			if !a.mayGossip(m) {
				return nil, errors.New("only the members of an alliance gossip")
			}
			return a.dial(ctx, "tcp", addr)
		},
		Prove:      a.prove,
		Held:       a.local.note,
		RootHere:   a.local.rootAt,
		ProveHere:  a.local.consistencyProof,
		Kept:       a.local.cosigned,
		Vouch:      a.vouch,
		LastSigned: a.signedLast,
		Evidence:   a.heard,
		Own:        a.onOwnHead,
		Now:        a.cfg.Now,
		Logger:     a.logger,
	}
	for _, m := range a.local.All() {
		opts.Origins = append(opts.Origins, m.origin)
		if m.witness != nil {
			own, err := signingkey.ReadFile(m.cfg.Keys.Witness, folder.Passphrase(m.cfg.Keys))
			if err != nil {
				return fmt.Errorf("the witness key: %w", err)
			}
			opts.Witnesses = append(opts.Witnesses, own.Signer())
		}
	}
	a.gossip = gossipnet.New(opts)
	for _, it := range a.evidence.Items() {
		a.gossip.AddEvidence(it.Evidence.Format())
	}
	for _, m := range a.local.All() {
		if p := m.ledger.Published(); p != nil {
			a.gossip.Learn(p.Note)
		}
	}
	return nil
}

// mayGossip is false in a pilot, and for a copy that nobody has admitted.
func (a *Alliance) mayGossip(first *Local) bool {
	return !a.Root().IsPilot() && (!first.IsFollower() || a.Root().Witness(first.cfg.City) != nil)
}

// Gossips reports whether this node takes part in gossip. It does if the first member has a TLS
// key.
func (a *Alliance) Gossips() bool { return a.gossip != nil }

// GossipCredentials returns the TLS of a gRPC port that serves gossip. public is for other callers,
// and may be nil.
func (a *Alliance) GossipCredentials(public *tls.Config) credentials.TransportCredentials {
	return gossipnet.ServerCredentials(a.certificate, public, a.gossip.Known)
}

// GossipServer answers the gossip of other nodes.
func (a *Alliance) GossipServer() gossipv1.GossipServiceServer { return gossipnet.NewServer(a.gossip) }

// askHead asks a witness for a head. since is the version of root.json under which it is asked. It
// may answer with a key that a later version names, because a node holds only its newest key.
func (a *Alliance) askHead(ctx context.Context, member, origin string, since int64, next []byte) ([]byte, error) {
	var keys []ed25519.PublicKey
	for n := since; n <= a.follower.Root().Version; n++ {
		if v := a.follower.Version(n); v != nil && v.Witness(member) != nil {
			keys = append(keys, v.Witness(member).Key.Key().Key)
		}
	}
	return a.gossip.Head(ctx, member, origin, next, keys...)
}

// heard takes evidence that came by gossip, or that gossip found.
func (a *Alliance) heard(p gossip.Proof) {
	e, err := evidence.Parse(p.Bytes)
	if err == nil {
		err = a.addEvidence(e)
	}
	if err != nil {
		a.logger.Error("evidence that can't be kept", slog.Any("err", err))
	}
}

// seen passes a head with a valid log signature to gossip, even if the witness or mirror refused
// it. That is how two histories meet that were shown to different nodes.
func (a *Alliance) seen(note []byte) {
	if a.gossip != nil && note != nil {
		a.gossip.Learn(note)
	}
}

// prove fetches a consistency proof from the first source that has a valid one. A source that hangs
// delays no other.
func (a *Alliance) prove(ctx context.Context, origin string, q gossip.Question) (*proof.Hash, []proof.Hash, error) {
	found, err := hedge.First(ctx, a.tilesOf(origin), askTimeout, func(ctx context.Context, src tile.Source) (f evidence.Fork, err error) {
		if f.Root, err = tile.Root(ctx, src, q.Small.Size); err == nil {
			f.Path, err = tile.ConsistencyProof(ctx, src, q.Small.Size, q.Large.Size)
		}
		return f, cmp.Or(err, proof.VerifyConsistency(q.Small.Size, q.Large.Size, f.Root, q.Large.Root, f.Path))
	})
	if err != nil {
		return nil, nil, fmt.Errorf("nobody proves size %d of %s from size %d: %w", q.Large.Size, origin, q.Small.Size, err)
	}
	return &found.Root, found.Path, nil
}
