package gossipnet

import (
	"context"
	"crypto"
	"crypto/ed25519"
	crand "crypto/rand"
	"crypto/tls"
	"log/slog"
	"math/rand/v2"
	"net"
	"sync"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/grpc"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	// callTimeout bounds one exchange with a peer.
	callTimeout = 5 * time.Second
	// reconcileEvery is how often one exchange is a full reconcile.
	reconcileEvery = 10 * time.Minute
	// callsPerSecond and callsAtOnce are each member's quota.
	callsPerSecond = 10
	callsAtOnce    = 60
	// headsPerSecond and headsAtOnce limit the heads that each member may send, because each costs a signature check.
	// 10,000 logs with one head a minute produce 170 per second in total.
	headsPerSecond = 200
	headsAtOnce    = 4 * gossip.MaxHeads
	// maxMessage bounds one message in bytes: 1,024 heads with room.
	maxMessage = 4 << 20
	// askers is how many questions are asked of others at once. A log has one of them at most.
	askers = 4
)

// Options of New. Self, Roster, Certificate and Prove are required.
type Options struct {
	Self string
	// Roster returns the newest roster, or nil if none was read yet. It must not block.
	Roster func() *roster.Roster
	// Certificate is what this node shows; its key is in the roster.
	Certificate tls.Certificate
	// Dial connects to a peer's address.
	Dial func(ctx context.Context, addr string) (net.Conn, error)
	// Prove asks other nodes to answer a question. It returns the consistency proof and the root that the larger head's
	// history has at the smaller size, or nil if that is the smaller head's root.
	Prove func(ctx context.Context, origin string, q gossip.Question) (*proof.Hash, []proof.Hash, error)
	// Held returns the newest signed note in this node's copy of a log (or its own log), or nil if there is no copy.
	// RootHere and ProveHere read a root and a consistency proof from that copy. They must not use the network, because
	// they run for every incoming head. Default: no copies.
	Held      func(origin string) []byte
	RootHere  func(ctx context.Context, origin string, size uint64) (proof.Hash, error)
	ProveHere func(ctx context.Context, origin string, small, large uint64) ([]proof.Hash, error)
	// Kept returns the notes of a log that this node has kept, such as those that it cosigned. Default: none.
	Kept func(origin string) [][]byte
	// Witnesses are the keys of this node's witnesses, which sign the heads that it names.
	Witnesses []crypto.Signer
	// Vouch returns why this node must not name a head, which may be the empty one, as the newest of a log. It may be nil.
	Vouch func(context.Context, checkpoint.Checkpoint) error
	// LastSigned answers a witness that a new version of root.json added. It returns the last note of a log that this
	// node's witness signed before that version, or nil. Afterwards the witness signs nothing under earlier versions.
	// Errors are sent to the caller. Default: this node was not a witness.
	LastSigned func(origin string, root []byte) (note []byte, err error)
	// Evidence is called once for each proof.
	Evidence func(p gossip.Proof)
	// Origins are this node's own logs. Own is called with each newer head of them, including heads that the node
	// signed. A head that it did not sign shows that somebody else has its keys.
	Origins []string
	Own     func(note []byte)
	// Period of rounds. Default: 10 s.
	Period time.Duration
	// Now is the clock. Default: time.Now.
	Now    func() time.Time
	Logger *slog.Logger
}

func (o *Options) setDefaults() {
	if o.Period == 0 {
		o.Period = 10 * time.Second
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Kept == nil {
		o.Kept = func(string) [][]byte { return nil }
	}
	if o.Held == nil {
		o.Held = func(string) []byte { return nil }
	}
	if o.RootHere == nil {
		o.RootHere = func(context.Context, string, uint64) (proof.Hash, error) { return proof.Hash{}, errNoProof }
	}
	if o.ProveHere == nil {
		o.ProveHere = func(context.Context, string, uint64, uint64) ([]proof.Hash, error) { return nil, errNoProof }
	}
	if o.LastSigned == nil {
		o.LastSigned = func(string, []byte) ([]byte, error) { return nil, errNoWitness }
	}
	if o.Evidence == nil {
		o.Evidence = func(gossip.Proof) {}
	}
	if o.Own == nil {
		o.Own = func([]byte) {}
	}
}

// Engine runs a node's gossip. It is safe for concurrent use.
type Engine struct {
	opts    Options
	urgent  chan struct{}  // there is new evidence
	asks    chan struct{}  // there are questions for others
	closing sync.WaitGroup // connections

	// mu is never held during disk or network access.
	mu         sync.Mutex // guards the following
	view       *gossip.RosterView
	state      *gossip.State
	told       int // proofs that Evidence was told of
	own        []ownLog
	limits     map[string]*quota
	conns      map[string]*conn
	hasStopped bool // no connection may be opened any more

	reach sync.Map // a Reach by the id of each peer that was tried
}

// quota is what a member may do.
type quota struct{ calls, heads *rate.Limiter }

type conn struct {
	*grpc.ClientConn
	addr string
	key  string
}

// New returns an engine. Run runs it.
func New(opts Options) *Engine {
	opts.setDefaults()
	e := &Engine{
		opts: opts, limits: map[string]*quota{}, conns: map[string]*conn{},
		asks: make(chan struct{}, 1), urgent: make(chan struct{}, 1),
	}
	e.view = gossip.NewRosterView(opts.Self, opts.Roster())
	var random [32]byte
	_, _ = crand.Read(random[:]) // never fails
	e.state = gossip.New(opts.Self, e.view, rand.NewChaCha8(random))
	for _, origin := range opts.Origins {
		e.AddOwn(origin)
	}
	return e
}

// ownLog is one of the node's own logs, with the head of which Own was told last.
type ownLog struct {
	short gossip.Short
	told  *gossip.Head
}

// AddOwn adds one more to Options.Origins.
func (e *Engine) AddOwn(origin string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.own = append(e.own, ownLog{short: gossip.ShortOf(origin)})
}

// roster is the newest roster; that of an empty registry while none was read.
func (e *Engine) roster() *roster.Roster {
	if r := e.opts.Roster(); r != nil {
		return r
	}
	return &roster.Roster{}
}

// with calls f with the state, checks new heads against this node's copies, and runs the callbacks.
func (e *Engine) with(f func(s *gossip.State)) {
	own, proofs, checks := e.locked(f)
	for _, note := range own {
		e.opts.Own(note)
	}
	for _, p := range proofs {
		e.opts.Evidence(p)
	}
	for _, q := range checks {
		e.check(q)
	}
}

// locked updates the state to the newest roster and calls f with it. It returns the arguments for Own and Evidence, and
// the questions for this node's copies.
func (e *Engine) locked(f func(s *gossip.State)) (own [][]byte, proofs []gossip.Proof, checks []gossip.Question) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.view.Update(e.opts.Roster())
	f(e.state)
	proofs = e.state.Proofs()[e.told:]
	e.told += len(proofs)
	for i, l := range e.own {
		log, ok := e.view.Lookup(l.short)
		if !ok {
			continue
		}
		if h := e.state.Head(log); h != l.told {
			e.own[i].told, own = h, append(own, h.Note)
		}
	}
	if len(proofs) > 0 {
		wake(e.urgent)
	}
	if e.state.Asks() {
		wake(e.asks)
	}
	return own, proofs, e.state.Checks()
}

func wake(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default: // a wake-up is already pending
	}
}

// check answers a question from this node's own copy.
func (e *Engine) check(q gossip.Question) {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	origin := e.origin(q)
	root, err := e.opts.RootHere(ctx, origin, q.Small.Size)
	var path []proof.Hash
	if err == nil {
		path, err = e.opts.ProveHere(ctx, origin, q.Small.Size, q.Large.Size)
	}
	if err = e.answer(q, &root, path, err); err != nil {
		e.opts.Logger.Warn("a head can't be compared with this node's own copy of its log", slog.String("log", origin), slog.Any("err", err))
	}
}

// origin returns the origin of a question's log.
func (e *Engine) origin(q gossip.Question) string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.view.Origin(q.Small.Log)
}

// answer passes the answer to a question to the state. An error means that the answer proves nothing; it accuses
// nobody.
func (e *Engine) answer(q gossip.Question, root *proof.Hash, path []proof.Hash, err error) error {
	e.with(func(s *gossip.State) {
		if err == nil {
			err = s.Proven(q, root, path)
		}
		if err != nil {
			s.Unanswered(q)
		}
	})
	return err
}

// Grown compares waiting heads with this node's copy of a log. Call it after every attempt to fetch more of the log,
// even if there was nothing new.
func (e *Engine) Grown(origin string) {
	note := e.opts.Held(origin)
	if note == nil {
		return
	}
	c, err := checkpoint.Unverified(note)
	if err != nil || c.Origin != origin {
		e.opts.Logger.Warn("the head of this node's own copy of a log can't be read", slog.String("log", origin), slog.Any("err", err))
		return
	}
	e.with(func(s *gossip.State) {
		log, ok := e.view.Lookup(gossip.ShortOf(origin))
		if !ok {
			return // the roster that has it comes later
		}
		h := s.Held(log)
		if h != nil && h.Size > c.Size {
			return // another call has overtaken this one
		}
		if h == nil || h.Size != c.Size || h.Root != c.Root || e.view.Stopped(h) {
			if h, err = e.view.Verify(note); err != nil {
				return // by keys that a newer roster has
			}
		}
		s.Grown(h)
	})
}

// Size returns the size of the newest known head of a log.
func (e *Engine) Size(origin string) (size uint64) {
	e.with(func(s *gossip.State) {
		if log, ok := e.view.Lookup(gossip.ShortOf(origin)); ok && s.Head(log) != nil {
			size = s.Head(log).Size
		}
	})
	return size
}

// Learn takes a signed note that this node knows from elsewhere: its own log's, or one that it witnessed.
func (e *Engine) Learn(note []byte) {
	e.with(func(s *gossip.State) {
		if h, err := e.view.Verify(note); err == nil {
			s.Learn(h)
		}
	})
}

// AddEvidence takes evidence that this node found by itself or kept from an earlier run.
func (e *Engine) AddEvidence(b []byte) {
	e.with(func(s *gossip.State) {
		if p, err := e.view.VerifyEvidence(b); err == nil {
			s.AddProof(p)
		}
	})
}

// Run gossips until ctx ends.
func (e *Engine) Run(ctx context.Context) {
	for _, o := range e.roster().Origins() {
		e.Grown(o)
	}
	var g sync.WaitGroup
	for range askers {
		g.Go(func() { e.ask(ctx) })
	}
	tick := time.NewTicker(e.opts.Period)
	defer tick.Stop()
	var reconciled time.Time
	for {
		full := time.Since(reconciled) >= reconcileEvery
		if full {
			reconciled = time.Now()
		}
		e.round(ctx, full)
		select {
		case <-ctx.Done():
			g.Wait()
			e.hangUpAll()
			return
		case <-tick.C:
		case <-e.urgent:
		}
	}
}

// round exchanges with this round's peers, side by side.
func (e *Engine) round(ctx context.Context, full bool) {
	var peers []gossip.Peer
	e.with(func(s *gossip.State) {
		home := ""
		if m := e.roster().Member(e.opts.Self); m != nil {
			home = m.Entry.GetCountry()
		}
		peers = s.Choose(home, e.opts.Now())
	})
	var g sync.WaitGroup
	for i, p := range peers {
		g.Go(func() {
			err := e.exchange(ctx, p.ID, full && i == 0)
			if ctx.Err() != nil {
				return
			}
			e.noteReach(p.ID, err)
			if err != nil {
				e.opts.Logger.Debug("a peer can't be gossiped with", slog.String("peer", p.ID), slog.Any("err", err))
			}
		})
	}
	g.Wait()
}

// ask sends questions to other nodes until ctx ends.
func (e *Engine) ask(ctx context.Context) {
	for ctx.Err() == nil {
		var q gossip.Question
		ok := false
		e.with(func(s *gossip.State) { q, ok = s.Question() })
		if !ok {
			select {
			case <-ctx.Done():
			case <-e.asks:
			}
			continue
		}
		origin := e.origin(q)
		call, cancel := context.WithTimeout(ctx, callTimeout)
		root, path, err := e.opts.Prove(call, origin, q)
		cancel()
		if err = e.answer(q, root, path, err); err != nil && ctx.Err() == nil {
			e.opts.Logger.Debug("a head is not proven to extend another", slog.String("log", origin), slog.Any("err", err))
		}
	}
}

// memberWith finds the member with a TLS key, among those that have not left.
func (e *Engine) memberWith(key ed25519.PublicKey) (string, bool) {
	for _, m := range e.roster().Members() {
		if !m.Left && key.Equal(ed25519.PublicKey(m.Entry.GetTlsKey())) {
			return m.ID(), true
		}
	}
	return "", false
}

// Known reports whether a member that has not left has this TLS key.
func (e *Engine) Known(key ed25519.PublicKey) bool { _, ok := e.memberWith(key); return ok }
