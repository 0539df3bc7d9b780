package network

import (
	"context"
	"net"
)

// Network opens ports and connections of the kinds "tcp" and "unix". It is safe for concurrent
// use, and every implementation guarantees what the machine's network does:
//
//   - Closing a listener ends its Accept, and closing a connection ends its Read and Write.
//   - Deadlines hold, and DialContext ends with its context.
//   - An address has one listener at a time, and a call to one without a listener is refused.
//   - The addresses of a TCP connection are of the type *net.TCPAddr.
//   - Listening on a Unix socket makes its file.
type Network interface {
	Listen(ctx context.Context, kind, address string) (net.Listener, error)
	DialContext(ctx context.Context, kind, address string) (net.Conn, error)
}

// Listen opens a port on n, or on the machine if n is nil.
func Listen(ctx context.Context, n Network, kind, address string) (net.Listener, error) {
	if n == nil {
		return new(net.ListenConfig).Listen(ctx, kind, address)
	}
	return n.Listen(ctx, kind, address)
}

// DialFunc opens a connection, as http.Transport.DialContext does.
type DialFunc = func(ctx context.Context, kind, address string) (net.Conn, error)

// Dialer returns the function that dials on n, or with machine if n is nil. The timeout of machine
// holds on every network. Its Control, which guards against private addresses (T-41), holds only
// on the machine's, because it needs a socket.
func Dialer(n Network, machine *net.Dialer) DialFunc {
	if n == nil {
		return machine.DialContext
	}
	if machine.Timeout == 0 {
		return n.DialContext
	}
	return func(ctx context.Context, kind, address string) (net.Conn, error) {
		ctx, cancel := context.WithTimeout(ctx, machine.Timeout)
		defer cancel()
		return n.DialContext(ctx, kind, address)
	}
}

// Dial opens one connection on n, or on the machine if n is nil. It has no guard.
func Dial(ctx context.Context, n Network, kind, address string) (net.Conn, error) {
	return Dialer(n, new(net.Dialer))(ctx, kind, address)
}
