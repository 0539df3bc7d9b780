package crowd

import (
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"
)

// quiet is how long a connection must be idle before it makes room for an address that has as many.
const quiet = time.Second

// Listener serves a limited number of connections. When it is full, the address with the most connections loses
// the one that has been idle longest.
type Listener struct {
	net.Listener
	limit int

	mu   sync.Mutex // guards the following, and the usage of every connection
	all  int        // connections
	from map[netip.Prefix]map[*conn]struct{}
	held int // bytes, for all connections
}

type conn struct {
	net.Conn
	listener *Listener
	from     netip.Prefix
	last     atomic.Int64 // Unix nanoseconds of the last byte
	// cancel ends the connection's HTTP requests. The server would not notice the end of a connection that has sent
	// the first byte of a next request, and a slow handler would then run on without being counted.
	cancel func()
	usage
}

// Listen wraps l so that it serves at most limit connections at a time.
func Listen(inner net.Listener, limit int) *Listener {
	return &Listener{Listener: inner, limit: limit, from: map[netip.Prefix]map[*conn]struct{}{}}
}

// Accept implements net.Listener.
func (l *Listener) Accept() (net.Conn, error) {
	for {
		raw, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		c := &conn{Conn: raw, listener: l, from: Network(raw.RemoteAddr().String())}
		c.last.Store(time.Now().UnixNano())
		if l.enter(c) {
			return c, nil
		}
		_ = raw.Close()
	}
}

// Network returns an IPv4 address, or the /64 of an IPv6 address: one client can use all of that.
func Network(hostPort string) netip.Prefix {
	a, err := netip.ParseAddrPort(hostPort)
	if err != nil {
		return netip.Prefix{}
	}
	ip := a.Addr().Unmap()
	p, _ := ip.Prefix(min(ip.BitLen(), 64))
	return p
}

// enter admits a connection. It returns false if all connections are busy and no address has more than this one.
func (l *Listener) enter(c *conn) (ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.all >= l.limit {
		old := l.quietest()
		if len(l.from[old.from]) <= len(l.from[c.from])+1 && time.Since(time.Unix(0, old.last.Load())) < quiet {
			return false
		}
		l.leave(old)
		_ = old.Conn.Close()
	}
	if l.from[c.from] == nil {
		l.from[c.from] = map[*conn]struct{}{}
	}
	l.from[c.from][c] = struct{}{}
	l.all++
	return true
}

// quietest returns the longest idle connection of the address that has the most.
func (l *Listener) quietest() (out *conn) {
	most := 0
	for _, conns := range l.from {
		if len(conns) < most {
			continue
		}
		for c := range conns {
			if len(conns) > most || c.last.Load() < out.last.Load() {
				out, most = c, len(conns)
			}
		}
	}
	return out
}

func (l *Listener) leave(c *conn) {
	if _, here := l.from[c.from][c]; !here {
		return
	}
	if c.cancel != nil {
		c.cancel()
	}
	l.all--
	l.held -= c.held
	if delete(l.from[c.from], c); len(l.from[c.from]) == 0 {
		delete(l.from, c.from)
	}
}

// Read implements net.Conn.
func (c *conn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.update(func(u *usage) { u.received += int64(n) })
	return c.busy(n, err)
}

// Write implements net.Conn.
func (c *conn) Write(b []byte) (int, error) { return c.busy(c.Conn.Write(b)) }

func (c *conn) busy(n int, err error) (int, error) {
	if n > 0 {
		c.last.Store(time.Now().UnixNano())
	}
	return n, err
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.listener.mu.Lock()
	c.listener.leave(c)
	c.listener.mu.Unlock()
	return c.Conn.Close()
}

// addr is a client's address. HTTP and gRPC servers pass it through TLS to their handlers, which find the connection by it.
type addr struct {
	net.Addr
	conn *conn
}

// RemoteAddr implements net.Conn.
func (c *conn) RemoteAddr() net.Addr { return addr{c.Conn.RemoteAddr(), c} }
