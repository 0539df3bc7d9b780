package gossipnet

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"time"

	"google.golang.org/grpc"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/peers/gossip"
)

// exchange runs one exchange with a peer.
func (e *Engine) exchange(ctx context.Context, id string, full bool) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	c, err := e.dial(id)
	if err != nil {
		return err
	}
	if err = e.exchangeOver(ctx, c, id, full); errors.Is(ctx.Err(), context.DeadlineExceeded) {
		e.hangUp(id) // the connection may be dead, and TCP takes minutes to notice
	}
	return err
}

// hangUp makes the next exchange with a peer reconnect.
func (e *Engine) hangUp(id string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.close(id)
}

// hangUpAll closes all connections for good: nobody would close one that a later question opens.
func (e *Engine) hangUpAll() {
	e.mu.Lock()
	e.hasStopped = true
	for id := range e.conns {
		e.close(id)
	}
	e.mu.Unlock()
	e.closing.Wait()
}

// close closes the connection to a peer, if any. The caller holds mu. A slow peer can block closing, so it happens in
// the background and Run waits for it before returning.
func (e *Engine) close(id string) {
	if c := e.conns[id]; c != nil {
		e.closing.Go(func() { _ = c.Close() })
		delete(e.conns, id)
	}
}

func (e *Engine) exchangeOver(ctx context.Context, c *grpc.ClientConn, id string, full bool) (err error) {
	api := gossipv1.NewGossipServiceClient(c)
	var req *gossipv1.ExchangeRequest
	e.with(func(s *gossip.State) { req = s.Request(id, e.self(), full, e.opts.Now()) })
	resp, err := api.Exchange(ctx, req)
	if err != nil {
		return err
	}
	var push *gossipv1.DeliverRequest
	e.with(func(s *gossip.State) { push, err = s.Take(id, resp, e.opts.Now()) })
	if err != nil || push == nil {
		return err
	}
	back, err := api.Deliver(ctx, push)
	if err != nil {
		return err
	}
	e.with(func(s *gossip.State) { err = s.TakeDelivered(id, back, e.opts.Now()) })
	return err
}

func (e *Engine) self() gossip.Self {
	r := e.roster()
	return gossip.Self{RegistrySize: r.Size(), RegistryRoot: r.TreeRoot()}
}

// dial returns a connection to a peer, using the address and key in the roster.
func (e *Engine) dial(id string) (*grpc.ClientConn, error) {
	m := e.roster().Member(id)
	if m == nil {
		return nil, fmt.Errorf("%s is no member", id)
	}
	addr, key := m.Entry.GetGrpc(), m.Entry.GetTlsKey()
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.hasStopped {
		return nil, errors.New("gossip has stopped")
	}
	if c := e.conns[id]; c != nil && c.addr == addr && c.key == string(key) {
		return c.ClientConn, nil
	}
	e.close(id)
	opts := []grpc.DialOption{
		grpc.WithTransportCredentials(ClientCredentials(e.opts.Certificate, ed25519.PublicKey(key))),
		grpc.WithDisableServiceConfig(), grpc.WithIdleTimeout(5 * time.Minute),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxMessage), grpc.ForceCodecV2(Codec())), grpc.WithMaxHeaderListSize(16 << 10),
	}
	if e.opts.Dial != nil {
		opts = append(opts, grpc.WithContextDialer(e.opts.Dial))
	}
	c, err := grpc.NewClient("passthrough:///"+addr, opts...)
	if err != nil {
		return nil, err
	}
	e.conns[id] = &conn{c, addr, string(key)}
	return c, nil
}
