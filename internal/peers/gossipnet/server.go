package gossipnet

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Server implements gossipv1.GossipServiceServer for members of the roster alone.
type Server struct {
	gossipv1.UnimplementedGossipServiceServer
	engine *Engine
	asking sync.Map // from a member to the number of its calls of GetHead that are under way
}

// questionsAtOnce limits a member's calls of GetHead, which may wait for other nodes. One connection carries half as many.
const questionsAtOnce = 16

// NewServer returns the service of an engine.
func NewServer(e *Engine) *Server { return &Server{engine: e} }

// RefuseStrangers returns an error for a call of gossip that comes without a member's key. A server asks it before it reads
// the request.
func RefuseStrangers(ctx context.Context, method string) error {
	if _, ok := caller(ctx); !ok && strings.HasPrefix(method, "/"+gossipv1.GossipService_ServiceDesc.ServiceName+"/") {
		return errStrangerCalls
	}
	return nil
}

// admit identifies the calling member and charges its quota for the call and its heads.
func (s *Server) admit(ctx context.Context, heads int) (id string, err error) {
	key, ok := caller(ctx)
	if ok {
		id, ok = s.engine.memberWith(key)
	}
	if !ok {
		return "", errStrangerCalls
	}
	s.engine.mu.Lock()
	q := s.engine.limits[id]
	if q == nil {
		q = &quota{calls: rate.NewLimiter(callsPerSecond, callsAtOnce), heads: rate.NewLimiter(headsPerSecond, headsAtOnce)}
		s.engine.limits[id] = q
	}
	s.engine.mu.Unlock()
	if !q.calls.Allow() || !q.heads.AllowN(time.Now(), heads) {
		return "", errTooOften
	}
	return id, nil
}

// Exchange implements gossipv1.GossipServiceServer.
func (s *Server) Exchange(ctx context.Context, r *gossipv1.ExchangeRequest) (resp *gossipv1.ExchangeResponse, err error) {
	id, err := s.admit(ctx, 0)
	if err != nil {
		return nil, err
	}
	self := s.engine.self()
	s.engine.with(func(st *gossip.State) { resp, err = st.Answer(id, r, self, s.engine.opts.Now()) })
	return resp, refusal(err)
}

// Deliver implements gossipv1.GossipServiceServer.
func (s *Server) Deliver(ctx context.Context, r *gossipv1.DeliverRequest) (resp *gossipv1.DeliverResponse, err error) {
	id, err := s.admit(ctx, len(r.GetHeads()))
	if err != nil {
		return nil, err
	}
	s.engine.with(func(st *gossip.State) { resp, err = st.Delivered(id, r, s.engine.opts.Now()) })
	return resp, refusal(err)
}

// GetHead implements gossipv1.GossipServiceServer.
func (s *Server) GetHead(ctx context.Context, r *gossipv1.GetHeadRequest) (*gossipv1.GetHeadResponse, error) {
	id, err := s.admit(ctx, 0)
	if err != nil {
		return nil, err
	}
	count, _ := s.asking.LoadOrStore(id, new(atomic.Int64))
	defer count.(*atomic.Int64).Add(-1)
	if count.(*atomic.Int64).Add(1) > questionsAtOnce {
		return nil, errTooOften
	}
	var note []byte
	if len(r.GetRoot()) > 0 {
		note, err = s.engine.opts.LastSigned(r.GetOrigin(), r.GetRoot())
	} else if note, err = s.engine.newest(ctx, r.GetOrigin()); err == nil && s.engine.opts.Vouch != nil {
		head, _ := checkpoint.Unverified(note) // newest has verified it.
		head.Origin = r.GetOrigin()
		err = s.engine.opts.Vouch(ctx, head)
	}
	if err != nil {
		return nil, notNamed(err)
	}
	return Answer(r, note, s.engine.opts.Witnesses...)
}

// newest returns the newest head of a log that this node has signed. What it has only heard could be a thief's, so that
// is the answer only if it has signed none.
func (e *Engine) newest(ctx context.Context, origin string) ([]byte, error) {
	kept := e.opts.Kept(origin)
	var heads []*gossip.Head
	e.with(func(s *gossip.State) {
		notes := kept
		if log, ok := e.view.Lookup(gossip.ShortOf(origin)); ok && len(kept) == 0 && s.Head(log) != nil {
			notes = [][]byte{s.Head(log).Note}
		}
		for _, note := range notes {
			if h, err := e.view.Verify(note); err == nil {
				heads = append(heads, h)
			}
		}
	})
	if len(heads) == 0 && len(kept) > 0 { // A log that lost its disk would take "none" as leave to start again.
		return nil, errors.New("this node has signed a head of that log, and can't verify it now")
	}
	if len(heads) == 0 {
		return nil, nil
	}
	best := heads[0] // the witness's; the mirror's counts unless its copy contradicts that
	for _, h := range heads[1:] {
		if h.Size <= best.Size {
			continue
		}
		if root, err := e.opts.RootHere(ctx, origin, best.Size); err != nil || root == best.Root {
			best = h
		}
	}
	return best.Note, nil
}
