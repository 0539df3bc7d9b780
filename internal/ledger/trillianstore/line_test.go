package trillianstore

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/trillian"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"
)

// oneLeaf is a Trillian whose log has one entry.
type oneLeaf struct {
	trillian.UnimplementedTrillianLogServer
}

func (oneLeaf) GetLeavesByRange(context.Context, *trillian.GetLeavesByRangeRequest) (*trillian.GetLeavesByRangeResponse, error) {
	return &trillian.GetLeavesByRangeResponse{Leaves: []*trillian.LogLeaf{{ExtraData: []byte{0}}}}, nil
}

// muted is a connection that loses what is written to it once isSilent is set.
type muted struct {
	net.Conn
	isSilent atomic.Bool
}

func (c *muted) Write(b []byte) (int, error) {
	if c.isSilent.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

func TestSilentConnectionIsReplacedAfterOneTimeOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		port, server := bufconn.Listen(1<<16), grpc.NewServer()
		trillian.RegisterTrillianLogServer(server, oneLeaf{})
		go func() { _ = server.Serve(port) }()
		defer server.Stop()

		var newest atomic.Pointer[muted]
		connect := grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) {
			conn, err := port.DialContext(ctx)
			newest.Store(&muted{Conn: conn})
			return newest.Load(), err
		})
		l, err := openLine(func() (*grpc.ClientConn, error) {
			return grpc.NewClient("passthrough:///trillian", connect, grpc.WithTransportCredentials(insecure.NewCredentials()))
		})
		if err != nil {
			t.Fatal(err)
		}
		log := &Log{store: &Store{trillian: trillian.NewTrillianLogClient(l)}}
		ask := func() error {
			_, err := log.Leaves(t.Context(), 0, 1)
			return err
		}

		for round := range 3 {
			if err := ask(); err != nil {
				t.Fatalf("round %d: Leaves() = %v", round, err)
			}
			used := newest.Load()
			if err := ask(); err != nil || newest.Load() != used {
				t.Fatalf("round %d: a connection that answers was replaced: %v", round, err)
			}

			used.isSilent.Store(true)
			if err := ask(); err == nil {
				t.Fatalf("round %d: a silent connection has answered", round)
			}
		}

		if err := l.Close(); err != nil || ask() == nil {
			t.Errorf("Close() = %v, or a later call was answered", err)
		}
		time.Sleep(time.Minute) // gRPC's own goroutines end.
	})
}
