package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// maxClockOffset is how far this node's clock may be from the witnesses' median while it cosigns.
const maxClockOffset = 5 * time.Minute

// openGossip makes the gossip of this node ready, if its first member has the key.
func (a *alliance) openGossip() error {
	m := a.speaker()
	key, err := signingkey.ReadFile(m.cfg.Keys.TLS, passphrase(m.cfg.Keys))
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
	dialer := &net.Dialer{Timeout: 10 * time.Second}
	if !a.cfg.Peers.AllowPrivate {
		dialer.Control = refusePrivate
	}
	opts := gossipnet.Options{
		Self: m.cfg.City, Roster: a.follower.Newest, Certificate: a.certificate, Period: time.Duration(a.cfg.Peers.Gossip),
		Dial:       func(ctx context.Context, addr string) (net.Conn, error) { return dialer.DialContext(ctx, "tcp", addr) },
		Prove:      a.prove,
		Held:       a.held,
		RootHere:   a.rootHere,
		ProveHere:  a.proveHere,
		Kept:       a.kept,
		LastSigned: a.signedLast,
		Evidence:   a.heard,
		Own:        a.foreignHead,
		Logger:     a.logger,
	}
	for _, m := range a.logs {
		opts.Origins = append(opts.Origins, m.origin)
	}
	a.gossip = gossipnet.New(opts)
	for _, it := range a.evidence.store.Items() {
		a.gossip.AddEvidence(it.Evidence.Format())
	}
	for _, m := range a.logs {
		if p := m.ledger.Published(); p != nil {
			a.gossip.Learn(p.Note)
		}
	}
	return nil
}

// held is the newest head of a log that this node holds whole.
func (a *alliance) held(origin string) []byte {
	for _, m := range a.logs {
		if m.origin == origin {
			if p := m.ledger.Published(); p != nil {
				return p.Note
			}
			return nil
		}
		if m.mirror != nil {
			if note, err := (ownCopy{m, origin}).Checkpoint(context.Background()); err == nil {
				return note
			}
		}
	}
	return nil
}

// rootHere is the root of a log at a size, from this node's own files.
func (a *alliance) rootHere(ctx context.Context, origin string, size uint64) (proof.Hash, error) {
	src := a.tilesHere(origin)
	if src == nil {
		return proof.Hash{}, fmt.Errorf("nothing is held of %s", origin)
	}
	return tile.Root(ctx, src, size)
}

// heard takes evidence that came by gossip, or that gossip found.
func (a *alliance) heard(p gossip.Proof) {
	e, err := evidence.Parse(p.Bytes)
	if err == nil {
		err = a.evidence.add(e)
	}
	if err != nil {
		a.logger.Error("evidence that can't be kept", slog.Any("err", err))
	}
}

// seen is told of each head whose log signature the witness or mirror checked, also of one that it refused: where two
// histories are shown to different nodes, this is how they meet.
func (a *alliance) seen(note []byte) {
	if a.gossip != nil && note != nil {
		a.gossip.Learn(note)
	}
}

func (m *member) seen(note []byte) {
	if m.alliance != nil {
		m.alliance.seen(note)
	}
}

// ready says why nothing may be cosigned now.
func (m *member) ready() error {
	err := errors.Join(m.state.InPlace(), m.foreign())
	if err != nil || m.alliance == nil {
		return err
	}
	if err := m.alliance.current(); err != nil || m.alliance.gossip == nil {
		return err
	}
	v := m.alliance.follower.Root()
	var others []string
	for _, w := range v.Witnesses {
		if w.Member != m.cfg.City {
			others = append(others, w.Member)
		}
	}
	// Only clocks of witnesses count, and only if most of them are honest: else members whom nobody knows could stop all witnesses.
	corrupt := len(v.Witnesses) - v.Terms.Quorum
	if off, n := m.alliance.gossip.ClockOffset(others...); n > 2*corrupt && off.Abs() > maxClockOffset {
		return fmt.Errorf("this node's clock is %v from the median of %d witnesses", off.Abs().Round(time.Second), n)
	}
	return nil
}

// kept are the notes of a log that this node's witnesses and mirrors have cosigned.
func (a *alliance) kept(origin string) [][]byte {
	var out [][]byte
	keep := func(w *witness.Witness) {
		if note, ok, err := w.Checkpoint(originHash(origin)); err == nil && ok {
			out = append(out, note)
		}
	}
	for _, m := range a.logs {
		if m.witness != nil {
			keep(m.witness)
		}
		if m.mirror != nil {
			keep(m.mirror.Witness)
		}
	}
	return out
}

// prove answers a question of gossip from the log's own node or its mirrors, whoever gives a proof that holds.
func (a *alliance) prove(ctx context.Context, origin string, q gossip.Question) (*proof.Hash, []proof.Hash, error) {
	var errs []error
	for _, src := range a.tilesOf(origin) {
		root, err := tile.Root(ctx, src, q.Small.Size)
		var path []proof.Hash
		if err == nil {
			path, err = tile.ConsistencyProof(ctx, src, q.Small.Size, q.Large.Size)
		}
		if err == nil && q.Large.Root != (proof.Hash{}) {
			err = proof.VerifyConsistency(q.Small.Size, q.Large.Size, root, q.Large.Root, path)
		}
		if err == nil {
			return &root, path, nil
		}
		if errs = append(errs, err); ctx.Err() != nil {
			break
		}
	}
	return nil, nil, fmt.Errorf("nobody proves size %d of %s from size %d: %w", q.Large.Size, origin, q.Small.Size, errors.Join(errs...))
}

// proveHere answers a member who asks for a consistency proof, from this node's own files.
func (a *alliance) proveHere(ctx context.Context, origin string, small, large uint64) ([]proof.Hash, error) {
	src := a.tilesHere(origin)
	if src == nil {
		return nil, fmt.Errorf("nothing is held of %s", origin)
	}
	return tile.ConsistencyProof(ctx, src, small, large)
}

// tilesHere are the tiles of a log on this node's disk; nil: there are none.
func (a *alliance) tilesHere(origin string) tile.Source {
	for _, m := range a.logs {
		if m.origin == origin { // not the copy that another member has
			return ownTiles{m.ledger}
		}
	}
	for _, m := range a.logs {
		if src := m.tilesHere(origin); src != nil {
			return src
		}
	}
	return nil
}

func (m *member) tilesHere(origin string) tile.Source {
	if origin == m.origin {
		return ownTiles{m.ledger}
	}
	if m.copies == nil {
		return nil
	}
	if log, err := m.copies.Find(originHash(origin)); err == nil && log != nil {
		return log
	}
	return nil
}

// tilesOf are where the tiles of a log are: here, at the log's own node, and in the witnesses' mirrors. Of a log that this node keeps the
// mirrors have what this node has not where another node signs for it.
func (a *alliance) tilesOf(origin string) (out []tile.Source) {
	if src := a.tilesHere(origin); src != nil {
		out = append(out, src)
	}
	for _, url := range a.placesOf(origin) {
		if r, err := a.places.reader(url); err == nil {
			out = append(out, r)
		}
	}
	return out
}

// gossips returns the alliance whose gossip this node speaks; nil if there is none. A port shows one key, so it speaks for one.
func (n *node) gossips() *alliance {
	for _, m := range n.members {
		if m.alliance != nil && m.alliance.gossip != nil {
			return m.alliance
		}
	}
	return nil
}
