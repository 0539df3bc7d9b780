package crowd

import (
	"errors"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

// queue is a listener whose visitors a test chooses.
type queue chan net.Conn

func (q queue) Accept() (net.Conn, error) {
	if c, ok := <-q; ok {
		return c, nil
	}
	return nil, errors.New("closed")
}
func (q queue) Close() error   { return nil }
func (q queue) Addr() net.Addr { return nil }

type visitor struct {
	net.Conn
	from string
}

func (v visitor) RemoteAddr() net.Addr { a, _ := net.ResolveTCPAddr("tcp", v.from); return a }

// Somebody holds all connections, from many addresses of one network. Others are served, and an old quiet connection of theirs stays.
func TestNobodyHoldsAllConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := make(queue, 10)
		c := Listen(q, 4)
		come := func(from string) (theirs, ours net.Conn) {
			t.Helper()
			theirs, ours = net.Pipe()
			q <- visitor{ours, from}
			got, err := c.Accept()
			if err != nil {
				t.Fatal(err)
			}
			return theirs, got
		}
		gone := func(c net.Conn) bool {
			_ = c.SetReadDeadline(time.Now().Add(time.Millisecond))
			_, err := c.Read(make([]byte, 1))
			return !errors.Is(err, os.ErrDeadlineExceeded)
		}
		member, _ := come("192.0.2.1:1")
		first, _ := come("[2001:db8::1]:1")
		time.Sleep(time.Millisecond)
		second, here := come("[2001:db8::2]:1")
		third, _ := come("[2001:db8::3]:1")
		time.Sleep(time.Millisecond)
		go func() { _, _ = second.Write([]byte("a request")) }()
		if _, err := here.Read(make([]byte, 100)); err != nil {
			t.Fatal(err)
		}
		reader, served := come("198.51.100.7:1")
		if !gone(first) || gone(member) || gone(second) || gone(third) || gone(reader) {
			t.Error("not the oldest quiet connection of who has most made room")
		}
		another, _ := come("198.51.100.8:1")
		if !gone(third) || gone(second) || gone(member) {
			t.Error("the next one should have been the quiet one, not the busy one")
		}
		_ = served.Close()
		if come("198.51.100.9:1"); gone(another) || gone(second) {
			t.Error("somebody had to go though there was room")
		}
		time.Sleep(quiet)
		go func() { _, _ = second.Write([]byte("a request")) }()
		if _, err := here.Read(make([]byte, 100)); err != nil {
			t.Fatal(err)
		}
		if come("198.51.100.10:1"); !gone(member) || gone(second) {
			t.Error("of those who have one each, the quietest should have made room")
		}
		come("198.51.100.11:1")
		come("198.51.100.12:1")
		late, ours := net.Pipe() // all others are busy now
		q <- visitor{ours, "198.51.100.13:1"}
		close(q)
		if _, err := c.Accept(); err == nil || !gone(late) {
			t.Errorf("Accept = %v, want the visitor sent away", err)
		}
	})
}

// Behind a proxy all visitors share an address. A full port takes the next one as soon as a connection has been quiet.
func TestSharedAddressGetsAQuietConnectionsPlace(t *testing.T) {
	for idle, want := range map[time.Duration]bool{0: false, quiet - time.Nanosecond: false, quiet: true} {
		synctest.Test(t, func(t *testing.T) {
			const limit = 4
			q := make(queue, limit+1)
			for range limit + 1 {
				_, ours := net.Pipe()
				q <- visitor{ours, "192.0.2.1:1"}
			}
			close(q)
			port := Listen(q, limit)
			for range limit {
				if _, err := port.Accept(); err != nil {
					t.Fatal(err)
				}
			}
			time.Sleep(idle)
			if _, err := port.Accept(); (err == nil) != want {
				t.Errorf("after %v: Accept = %v, want a place: %v", idle, err, want)
			}
		})
	}
}
