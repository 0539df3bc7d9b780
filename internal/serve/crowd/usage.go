package crowd

import (
	"slices"
	"time"
)

const (
	// maxHeld is how many bytes of requests and answers may wait in memory for all connections of a port.
	maxHeld = 32 << 20
	// requestCost is about what an open request takes beside its bytes: a goroutine, headers and buffers.
	requestCost = 8 << 10
	// maxRequest is the most that handlers keep of one request before they know that an officer sent it. An upload may
	// be much larger; grpcapi bounds those.
	maxRequest = 1 << 20
	// headerCost is how many bytes of memory a byte of HTTP headers can take while they are parsed.
	headerCost = 16
	// maxHeaderBytes and readAhead are what net/http reads of a request's headers, and beyond the end of a request.
	maxHeaderBytes, readAhead = 16 << 10, 4 << 10
)

// usage estimates how much memory a connection makes the server hold.
type usage struct {
	received int64   // bytes read so far
	settled  int64   // received when a request last ended
	requests []int64 // for each open request, oldest first: settled when it began
	unread   int     // bytes of answers that the client has not read yet
	http     bool    // bytes between requests are headers that are being parsed
	ahead    int64   // bytes that came with the last request and may belong to the next

	held  int       // the estimate
	since time.Time // when the connection was last seen without requests or unread answers
}

// estimate assumes that everything read since the oldest open request began is still in memory.
func (u *usage) estimate() int {
	n := len(u.requests)
	if n == 0 && u.http {
		return u.unread + headerCost*int(min(u.ahead+u.received-u.settled, maxHeaderBytes+readAhead))
	}
	if n == 0 {
		return u.unread
	}
	return u.unread + n*requestCost + int(min(u.received-u.requests[0], int64(n)*maxRequest))
}

// update changes the connection's usage, and closes connections while the port holds too much.
func (c *conn) update(change func(*usage)) {
	l := c.listener
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, open := l.from[c.from][c]; !open {
		return
	}
	idle := len(c.requests) == 0 && c.unread == 0
	change(&c.usage)
	if idle {
		c.since = time.Now()
	}
	held := c.estimate()
	l.held += held - c.held
	c.held = held
	for l.held > maxHeld {
		worst := l.worst()
		l.leave(worst)
		_ = worst.Conn.Close()
	}
}

// beginRequest counts a request as open until end is called.
func (c *conn) beginRequest() (end func()) {
	var mark int64
	c.update(func(u *usage) {
		mark = u.settled
		u.requests = append(u.requests, mark)
	})
	return func() {
		c.update(func(u *usage) {
			i := slices.Index(u.requests, mark)
			u.ahead = min(max(u.ahead, u.received-u.settled), readAhead)
			u.requests, u.settled = slices.Delete(u.requests, i, i+1), u.received
		})
	}
}

func (c *conn) addUnread(n int) { c.update(func(u *usage) { u.unread += n }) }

// worst picks the address that holds the most, and returns its connection with the largest product of bytes and time.
// Behind a proxy all clients share an address, and the time tells a hoarder from a reader who just got a large answer.
func (l *Listener) worst() (out *conn) {
	now, most := time.Now(), -1
	cost := func(c *conn) float64 { return float64(c.held) * float64(now.Sub(c.since)+1) }
	for _, conns := range l.from {
		sum, worst := 0, (*conn)(nil)
		for c := range conns {
			if sum += c.held; worst == nil || cost(c) > cost(worst) {
				worst = c
			}
		}
		if sum > most {
			out, most = worst, sum
		}
	}
	return out
}
