package node

import (
	"net"
	"sync"
)

// heldPort keeps a port open while one server after another uses it. Between two of them, visitors wait.
type heldPort struct {
	port     net.Listener
	arrivals chan arrival
	closing  chan struct{}
	accepts  sync.WaitGroup
}

// arrival is one result of Accept.
type arrival struct {
	conn net.Conn
	err  error
}

// holdPort takes over a listener. The caller must call close.
func holdPort(port net.Listener) *heldPort {
	h := &heldPort{port: port, arrivals: make(chan arrival), closing: make(chan struct{})}
	h.accepts.Go(h.accept)
	return h
}

func (h *heldPort) accept() {
	for {
		conn, err := h.port.Accept()
		select {
		case h.arrivals <- arrival{conn, err}:
		case <-h.closing:
			if err == nil {
				_ = conn.Close() // Nothing was written to it.
			}
			return
		}
	}
}

// close closes the port itself. First close every listener from lend.
func (h *heldPort) close() {
	close(h.closing)
	_ = h.port.Close() // It fails only if it is closed already.
	h.accepts.Wait()
}

// lend returns a listener whose Close leaves the port open.
func (h *heldPort) lend() net.Listener { return &lentPort{held: h, returned: make(chan struct{})} }

type lentPort struct {
	held     *heldPort
	returned chan struct{}
	once     sync.Once
}

// Accept implements net.Listener.
func (l *lentPort) Accept() (net.Conn, error) {
	select {
	case <-l.returned: // A visitor who waits is for the next server.
		return nil, net.ErrClosed
	default:
	}
	select {
	case a := <-l.held.arrivals:
		return a.conn, a.err
	case <-l.returned:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (l *lentPort) Close() error {
	l.once.Do(func() { close(l.returned) })
	return nil
}

// Addr implements net.Listener.
func (l *lentPort) Addr() net.Addr { return l.held.port.Addr() }
