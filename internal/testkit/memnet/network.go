package memnet

import (
	"context"
	"errors"
	"io/fs"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"time"
)

// Network connects hosts. It is safe for concurrent use.
type Network struct {
	mu        sync.Mutex // guards all of the network, its listeners and its connections
	draw      *rand.Rand
	latency   time.Duration
	listeners map[string]*listener // by key
	conns     map[*conn]struct{}   // both ends, until they are closed
	faults    map[*fault]struct{}
	mended    chan struct{} // closed and replaced whenever a fault or the network ends
	lastPort  uint16
}

// firstPort lies above the ports that systems hand out by themselves.
const firstPort = 61000

// New returns a network without faults, in which a write to another host takes at most the latency.
// The seed chooses all delays. Close it after use.
func New(seed uint64, latency time.Duration) *Network {
	return &Network{
		latency:   latency,
		draw:      rand.New(rand.NewPCG(seed, 0)), //nolint:gosec // A test must be able to repeat it.
		listeners: map[string]*listener{}, conns: map[*conn]struct{}{}, faults: map[*fault]struct{}{}, mended: make(chan struct{}),
	}
}

// Close closes all listeners and connections, which ends the goroutines that wait on idle ones or at a divide.
func (n *Network) Close() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, l := range n.listeners {
		l.close()
	}
	for c := range n.conns {
		c.close()
	}
	n.wakeCallers()
}

// Host is one machine of a network.
type Host struct{ network *Network }

// NewHost adds a machine.
func (n *Network) NewHost() *Host { return &Host{n} }

// Listen implements network.Network.
func (h *Host) Listen(_ context.Context, kind, address string) (net.Listener, error) {
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	addr, err := parseAddr(kind, address)
	if err != nil {
		return nil, &net.OpError{Op: "listen", Net: kind, Err: err}
	}
	if tcp, ok := addr.(*net.TCPAddr); ok && tcp.Port == 0 {
		tcp.Port = n.freePort()
	}
	if n.listeners[key(addr)] != nil {
		return nil, &net.OpError{Op: "listen", Net: kind, Addr: addr, Err: os.NewSyscallError("bind", syscall.EADDRINUSE)}
	}
	if unix, ok := addr.(*net.UnixAddr); ok {
		if err := makeSocketFile(unix); err != nil {
			return nil, err
		}
	}
	l := &listener{host: h, addr: addr, changed: sync.NewCond(&n.mu)}
	n.listeners[key(addr)] = l
	return l, nil
}

// makeSocketFile leaves a real socket's file, at which nothing listens.
func makeSocketFile(addr *net.UnixAddr) error {
	l, err := net.ListenUnix("unix", addr)
	if err != nil {
		return err
	}
	l.SetUnlinkOnClose(false)
	return l.Close()
}

// DialContext implements network.Network.
func (h *Host) DialContext(ctx context.Context, kind, address string) (net.Conn, error) {
	addr, err := parseAddr(kind, address)
	for err == nil && ctx.Err() == nil {
		c, mended, refusal := h.connect(addr)
		if c != nil {
			return c, nil
		}
		if err = refusal; err == nil {
			select {
			case <-mended:
			case <-ctx.Done():
			}
		}
	}
	if err == nil {
		err = ctx.Err()
	}
	return nil, &net.OpError{Op: "dial", Net: kind, Addr: addr, Err: err}
}

// connect makes a connection or refuses it. Across a divide it does neither, and returns a channel
// that tells when to try again.
func (h *Host) connect(to net.Addr) (c *conn, mended <-chan struct{}, err error) {
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.listeners[key(to)]
	if l == nil && lacksFile(to) {
		return nil, nil, os.NewSyscallError("connect", syscall.ENOENT)
	}
	if l == nil || n.has(refusing, h, l.host) {
		return nil, nil, os.NewSyscallError("connect", syscall.ECONNREFUSED)
	}
	if n.has(dividing, h, l.host) {
		return nil, n.mended, nil
	}
	var from net.Addr = &net.UnixAddr{Net: "unix"}
	if to.Network() == "tcp" {
		from = &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: n.freePort()}
	}
	caller, callee := n.newConn(h, from), n.newConn(l.host, to)
	caller.peer, callee.peer = callee, caller
	l.waiting = append(l.waiting, callee)
	l.changed.Broadcast()
	return caller, nil, nil
}

// lacksFile reports whether an address is a Unix socket's whose file does not exist.
func lacksFile(addr net.Addr) bool {
	if addr.Network() != "unix" {
		return false
	}
	_, err := os.Stat(addr.String())
	return errors.Is(err, fs.ErrNotExist)
}

func (n *Network) freePort() int {
	for {
		n.lastPort = max(n.lastPort+1, firstPort)
		if port := int(n.lastPort); n.listeners[key(&net.TCPAddr{Port: port})] == nil {
			return port
		}
	}
}

func parseAddr(kind, address string) (net.Addr, error) {
	if kind == "unix" {
		return &net.UnixAddr{Net: kind, Name: address}, nil
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	switch host {
	case "":
		host = "0.0.0.0"
	case "localhost":
		host = "127.0.0.1"
	}
	parsed, err := netip.ParseAddrPort(net.JoinHostPort(host, port))
	if err != nil {
		return nil, &net.DNSError{Err: "no such host", Name: host, IsNotFound: true}
	}
	return net.TCPAddrFromAddrPort(parsed), nil
}

// key is the same for a port on loopback and on all interfaces.
func key(addr net.Addr) string {
	if tcp, ok := addr.(*net.TCPAddr); ok && (tcp.IP == nil || tcp.IP.IsLoopback() || tcp.IP.IsUnspecified()) {
		return (&net.TCPAddr{Port: tcp.Port}).String()
	}
	return addr.String()
}

type listener struct {
	host    *Host
	addr    net.Addr
	waiting []*conn
	closed  bool
	changed *sync.Cond
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	l.changed.L.Lock()
	defer l.changed.L.Unlock()
	for len(l.waiting) == 0 && !l.closed {
		l.changed.Wait()
	}
	if l.closed {
		return nil, &net.OpError{Op: "accept", Net: l.addr.Network(), Addr: l.addr, Err: net.ErrClosed}
	}
	c := l.waiting[0]
	l.waiting = l.waiting[1:]
	return c, nil
}

// Close implements net.Listener.
func (l *listener) Close() error {
	l.changed.L.Lock()
	defer l.changed.L.Unlock()
	if l.closed {
		return &net.OpError{Op: "close", Net: l.addr.Network(), Addr: l.addr, Err: net.ErrClosed}
	}
	l.close()
	return nil
}

func (l *listener) close() {
	l.closed = true
	delete(l.host.network.listeners, key(l.addr))
	if unix, ok := l.addr.(*net.UnixAddr); ok {
		_ = os.Remove(unix.Name) // Its folder may be gone.
	}
	for _, c := range l.waiting {
		c.close()
	}
	l.changed.Broadcast()
}

// Addr implements net.Listener.
func (l *listener) Addr() net.Addr { return l.addr }

// wakeAt makes those who wait for a change look again at a time. The zero time never comes.
func wakeAt(changed *sync.Cond, at time.Time) (stop func() bool) {
	if at.IsZero() {
		return func() bool { return false }
	}
	return time.AfterFunc(time.Until(at), func() {
		changed.L.Lock()
		defer changed.L.Unlock()
		changed.Broadcast()
	}).Stop
}
