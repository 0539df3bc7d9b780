package integration_test

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// oldWitness names one head of its own log to the new witnesses.
type oldWitness struct {
	gossipv1.UnimplementedGossipServiceServer
	origin string
	note   []byte
	key    crypto.Signer
}

func (z oldWitness) GetHead(_ context.Context, r *gossipv1.GetHeadRequest) (*gossipv1.GetHeadResponse, error) {
	if r.GetOrigin() != z.origin {
		return nil, errors.New("no")
	}
	return gossipnet.Answer(r, z.note, z.key)
}

// A founding witness never shows a head of its own log. The holders replace it. It then asks every witness for that
// log's head, and each witness waits for the asker's tiles. It needs processes, because the number of a gate's slots
// is GOMAXPROCS.
func TestSlowTakeoverHoldsNoPlaceOfReaders(t *testing.T) {
	testenv.Deep(t)
	t.Parallel()
	a := onThisMachine(t, quick)
	a.env = []string{"GOMAXPROCS=2"} // slots at each gate
	a.found(4)
	honest, h := a.all[:4], a.all[4]
	sign := func(size uint64) []byte {
		note, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: h.origin(), Size: size, Root: proof.LeafHash([]byte{byte(size)})}, time.Now(), thiefOf(t, h.origin(), h.file("node/keys"))...)
		noError(t, err)
		return note
	}
	key, err := signingkey.ReadFile(h.file("node/keys/tls.key"), nil)
	noError(t, err)
	cert, err := gossipnet.Certificate(key.Signer())
	noError(t, err)
	g := grpc.NewServer(grpc.Creds(gossipnet.ServerCredentials(cert, nil, func(ed25519.PublicKey) bool { return true })))
	gossipv1.RegisterGossipServiceServer(g, oldWitness{origin: h.origin(), note: sign(1), key: keyIn(t, h.file("node/keys/witness.key"))})
	l, err := net.Listen("tcp", h.grpc)
	noError(t, err)
	go func() { _ = g.Serve(l) }()
	defer g.Stop()
	web := &http.Server{ReadHeaderTimeout: patience, Addr: h.http, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/log/tile/") {
			<-r.Context().Done()
		}
		http.NotFound(w, r)
	})}
	go func() { _ = web.ListenAndServe() }()
	defer func() { _ = web.Close() }()
	for _, m := range honest {
		m.launch()
	}
	for _, m := range honest {
		m.awaitReady()
	}
	a.admit(honest...)
	a.decide(0, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, "admit", h.request())
	a.nextRoot("--witness", honest[0].id, "--witness", honest[1].id, "--witness", honest[2].id, "--witness", honest[3].id)
	a.must(0, "alliance", "submit", a.root)
	a.takeOver()
	ctx, cancel := context.WithCancel(t.Context())
	var asking sync.WaitGroup
	defer asking.Wait()
	defer cancel()
	for _, m := range honest {
		_, err = h.callsOf(m).Deliver(ctx, &gossipv1.DeliverRequest{Heads: [][]byte{sign(1000)}})
		noError(t, err)
		for range 16 {
			calls := h.callsOf(m)
			asking.Go(func() {
				for ctx.Err() == nil {
					_, _ = calls.GetHead(ctx, &gossipv1.GetHeadRequest{Origin: h.origin()})
					time.Sleep(500 * time.Millisecond)
				}
			})
		}
	}
	for range 3 {
		a.verify(0, honest[1].declare(0, patience))
	}
}

// A request of empty heads takes many times its size in memory, so nobody may have it decoded.
func TestGossipIsRefusedBeforeItIsDecoded(t *testing.T) {
	inMemory(t, testGossipIsRefusedBeforeItIsDecoded)
}

func testGossipIsRefusedBeforeItIsDecoded(t *testing.T) {
	a := fourWithoutAnchors(t)
	conn, err := grpc.NewClient("passthrough:///"+a.all[1].grpc, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, addr string) (net.Conn, error) { return a.visitor.dial(ctx, "tcp", addr) }))
	noError(t, err)
	defer conn.Close()
	empty := &gossipv1.DeliverRequest{Heads: make([][]byte, 190_000)}
	for want, calls := range map[string]gossipv1.GossipServiceClient{"only members": gossipv1.NewGossipServiceClient(conn), "more than 4096 fields": a.all[2].callsOf(a.all[1])} {
		if _, err := calls.Deliver(t.Context(), empty); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Deliver() = %v, want %q", err, want)
		}
	}
}

// callsOf connects a member to another's gossip, with its own key.
func (m *member) callsOf(o *member) gossipv1.GossipServiceClient {
	t := m.a.t
	t.Helper()
	var keys [2]*signingkey.Key
	for i, n := range []*member{m, o} {
		var err error
		if keys[i], err = signingkey.ReadFile(n.file("node/keys/tls.key"), nil); err != nil {
			t.Fatal(err)
		}
	}
	cert, err := gossipnet.Certificate(keys[0].Signer())
	if err != nil {
		t.Fatal(err)
	}
	conn, err := grpc.NewClient("passthrough:///"+o.grpc, grpc.WithTransportCredentials(gossipnet.ClientCredentials(cert, ed25519.PublicKey(keys[1].Public()))),
		grpc.WithContextDialer(func(ctx context.Context, addr string) (net.Conn, error) { return m.dial(ctx, "tcp", addr) }))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return gossipv1.NewGossipServiceClient(conn)
}
