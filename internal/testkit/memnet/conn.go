package memnet

import (
	"bytes"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"time"
)

// window is how many unread bytes make a writer wait.
const window = 1 << 20

// conn is one end of a connection. The network's mutex guards it.
type conn struct {
	host    *Host
	addr    net.Addr
	peer    *conn
	changed *sync.Cond // tells this end's Read and Write to look again

	incoming []segment
	unread   int // bytes in incoming

	isClosed, isReset bool
	readBy, writeBy   time.Time
}

// segment is what one write sent. One without data says that the writer has closed its end.
type segment struct {
	data    []byte
	arrives time.Time
}

func (n *Network) newConn(h *Host, addr net.Addr) *conn {
	c := &conn{host: h, addr: addr, changed: sync.NewCond(&n.mu)}
	n.conns[c] = struct{}{}
	return c
}

// Read implements net.Conn.
func (c *conn) Read(p []byte) (int, error) {
	c.changed.L.Lock()
	defer c.changed.L.Unlock()
	for {
		if err := c.obstacle("read", c.readBy); err != nil {
			return 0, err
		}
		if len(p) == 0 {
			return 0, nil
		}
		wake := c.readBy
		if len(c.incoming) > 0 && !c.host.network.isStuck(c.host, c.peer.host) {
			arrives := c.incoming[0].arrives
			if !arrives.After(time.Now()) {
				return c.take(p)
			}
			if wake.IsZero() || arrives.Before(wake) {
				wake = arrives
			}
		}
		c.waitUntil(wake)
	}
}

// take reads from the first segment, which has arrived.
func (c *conn) take(p []byte) (int, error) {
	first := &c.incoming[0]
	if first.data == nil {
		return 0, io.EOF
	}
	if c.unread >= window {
		c.peer.changed.Broadcast()
	}
	n := copy(p, first.data)
	first.data = first.data[n:]
	c.unread -= n
	if len(first.data) == 0 {
		c.incoming = c.incoming[1:]
	}
	return n, nil
}

// Write implements net.Conn.
func (c *conn) Write(p []byte) (written int, err error) {
	c.changed.L.Lock()
	defer c.changed.L.Unlock()
	for {
		if err := c.obstacle("write", c.writeBy); err != nil {
			return written, err
		}
		room := window - c.peer.unread
		switch {
		case written == len(p):
			return written, nil
		case room > 0: // As with TCP, a write succeeds before the writer learns that nobody reads it.
			part := p[written:min(len(p), written+room)]
			c.send(bytes.Clone(part))
			written += len(part)
			if written == len(p) {
				return written, nil
			}
		case c.peer.isClosed && !c.host.network.isStuck(c.host, c.peer.host):
			return written, c.failure("write", os.NewSyscallError("write", syscall.EPIPE))
		default:
			c.waitUntil(c.writeBy)
		}
	}
}

func (c *conn) send(data []byte) {
	arrives := time.Now().Add(c.host.network.drawDelay(c.host, c.peer.host))
	c.peer.incoming = append(c.peer.incoming, segment{data, arrives})
	c.peer.unread += len(data)
	c.peer.changed.Broadcast()
}

// obstacle says why this end can't read or write now, if it can't.
func (c *conn) obstacle(op string, deadline time.Time) error {
	switch {
	case c.isClosed:
		return c.failure(op, net.ErrClosed)
	case c.isReset:
		return c.failure(op, os.NewSyscallError(op, syscall.ECONNRESET))
	case !deadline.IsZero() && !time.Now().Before(deadline):
		return c.failure(op, os.ErrDeadlineExceeded)
	}
	return nil
}

func (c *conn) failure(op string, err error) error {
	return &net.OpError{Op: op, Net: c.addr.Network(), Source: c.addr, Addr: c.peer.addr, Err: err}
}

// waitUntil waits for a change, at most until a time that is not zero.
func (c *conn) waitUntil(at time.Time) {
	stop := wakeAt(c.changed, at)
	c.changed.Wait()
	stop()
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.changed.L.Lock()
	defer c.changed.L.Unlock()
	if c.isClosed {
		return c.failure("close", net.ErrClosed)
	}
	c.close()
	return nil
}

func (c *conn) close() {
	c.isClosed = true
	delete(c.host.network.conns, c)
	c.send(nil)
	c.changed.Broadcast()
}

// LocalAddr implements net.Conn.
func (c *conn) LocalAddr() net.Addr { return c.addr }

// RemoteAddr implements net.Conn.
func (c *conn) RemoteAddr() net.Addr { return c.peer.addr }

// SetDeadline implements net.Conn.
func (c *conn) SetDeadline(t time.Time) error { return c.setDeadlines(t, &c.readBy, &c.writeBy) }

// SetReadDeadline implements net.Conn.
func (c *conn) SetReadDeadline(t time.Time) error { return c.setDeadlines(t, &c.readBy) }

// SetWriteDeadline implements net.Conn.
func (c *conn) SetWriteDeadline(t time.Time) error { return c.setDeadlines(t, &c.writeBy) }

func (c *conn) setDeadlines(t time.Time, deadlines ...*time.Time) error {
	c.changed.L.Lock()
	defer c.changed.L.Unlock()
	if c.isClosed {
		return c.failure("set", net.ErrClosed)
	}
	for _, d := range deadlines {
		*d = t
	}
	c.changed.Broadcast()
	return nil
}
