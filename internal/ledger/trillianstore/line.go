package trillianstore

import (
	"context"
	"errors"
	"sync"
	"time"

	"google.golang.org/grpc"
)

// line is a connection to Trillian that hangs up after a call's time-out, so that the next call connects
// anew. TCP takes minutes to notice that the other end has fallen silent, and Trillian ends the
// connection of a client that pings more often than that.
type line struct {
	dial func() (*grpc.ClientConn, error)

	mu       sync.Mutex // guards the following
	conn     *grpc.ClientConn
	isClosed bool
}

func openLine(dial func() (*grpc.ClientConn, error)) (*line, error) {
	conn, err := dial()
	if err != nil {
		return nil, err
	}
	return &line{dial: dial, conn: conn}, nil
}

// Invoke implements grpc.ClientConnInterface.
func (l *line) Invoke(ctx context.Context, method string, in, out any, opts ...grpc.CallOption) error {
	l.mu.Lock()
	conn := l.conn
	l.mu.Unlock()

	err := conn.Invoke(ctx, method, in, out, opts...)
	deadline, isLimited := ctx.Deadline() // gRPC can fail a call before ctx has ended.
	if err != nil && isLimited && !time.Now().Before(deadline) && l.replace(conn) {
		_ = conn.Close() // This also ends the other calls that wait on it. Their callers try again.
	}
	return err
}

// replace reports whether it has put a new connection in the place of this one.
func (l *line) replace(silent *grpc.ClientConn) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isClosed || l.conn != silent {
		return false
	}

	conn, err := l.dial()
	if err == nil { // It only checks the options, which have passed before.
		l.conn = conn
	}
	return err == nil
}

// NewStream implements grpc.ClientConnInterface.
func (*line) NewStream(context.Context, *grpc.StreamDesc, string, ...grpc.CallOption) (grpc.ClientStream, error) {
	return nil, errors.ErrUnsupported // Trillian has no streams.
}

// Close hangs up for good.
func (l *line) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isClosed = true
	return l.conn.Close()
}
