package memnet_test

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/net/nettest"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/testkit/memnet"
)

// way leads from a caller to a callee. Where they are nil, it is the machine's loopback.
type way struct {
	*testing.T
	kind           string
	caller, callee network.Network
}

func (w way) noError(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w way) wantError(what string, err, want error) {
	w.Helper()
	if !errors.Is(err, want) {
		w.Errorf("%s = %v, want %v", what, err, want)
	}
}

func (w way) listen() net.Listener {
	w.Helper()
	address := "127.0.0.1:0"
	if w.kind == "unix" {
		address = "socket" // A full path may be too long for a socket.
	}
	l, err := network.Listen(w.Context(), w.callee, w.kind, address)
	w.noError(err)
	w.Cleanup(func() { _ = l.Close() })
	return l
}

func (w way) dial(ctx context.Context, to net.Addr) (net.Conn, error) {
	return network.Dial(ctx, w.caller, w.kind, to.String())
}

func (w way) connect(l net.Listener) (near, far net.Conn) {
	w.Helper()
	near, err := w.dial(w.Context(), l.Addr())
	w.noError(err)
	w.Cleanup(func() { _ = near.Close() })
	far, err = l.Accept()
	w.noError(err)
	w.Cleanup(func() { _ = far.Close() })
	return near, far
}

// moment is long enough for a goroutine to begin its wait. No result depends on that it has.
const moment = 5 * time.Millisecond

// begin runs f in the background, and gives it a moment.
func begin(f func() error) <-chan error {
	result := make(chan error, 1)
	go func() { result <- f() }()
	time.Sleep(moment)
	return result
}

func readByte(c net.Conn) error {
	_, err := c.Read(make([]byte, 1))
	return err
}

// flood writes until that fails.
func flood(c net.Conn) error {
	for chunk := make([]byte, 64<<10); ; {
		if _, err := c.Write(chunk); err != nil {
			return err
		}
	}
}

// guarantees are those above network.Network, and what else a stream of bytes must do.
var guarantees = []struct {
	name  string
	only  string // the one kind to which it applies
	check func(way)
}{
	{name: "closing a listener ends Accept", check: func(w way) {
		l := w.listen()
		accepted := begin(func() error {
			_, err := l.Accept()
			return err
		})
		w.noError(l.Close())
		w.wantError("Accept", <-accepted, net.ErrClosed)
	}},
	{name: "closing a connection ends Read and Write", check: func(w way) {
		near, _ := w.connect(w.listen())
		read, written := begin(func() error { return readByte(near) }), begin(func() error { return flood(near) })
		w.noError(near.Close())
		w.wantError("Read", <-read, net.ErrClosed)
		w.wantError("Write", <-written, net.ErrClosed)
		w.wantError("SetDeadline", near.SetDeadline(time.Time{}), net.ErrClosed)
	}},
	{name: "the other end reads all that was written before a close", check: func(w way) {
		near, far := w.connect(w.listen())
		_, err := io.WriteString(near, "last words")
		w.noError(errors.Join(err, near.Close()))
		if got, err := io.ReadAll(far); err != nil || string(got) != "last words" {
			w.Errorf("ReadAll = %q, %v, want the last words", got, err)
		}
	}},
	{name: "a writer learns that the other end is closed", check: func(w way) {
		near, far := w.connect(w.listen())
		written := begin(func() error { return flood(near) })
		w.noError(far.Close())
		if _, isOfTheSystem := errors.AsType[syscall.Errno](<-written); !isOfTheSystem {
			w.Error("Write ended, but not with an error such as EPIPE")
		}
	}},
	{name: "a read of no bytes does not wait", check: func(w way) {
		near, _ := w.connect(w.listen())
		_, err := near.Read(nil)
		w.noError(err)
	}},
	{name: "deadlines hold, and can be lifted", check: func(w way) {
		near, far := w.connect(w.listen())
		w.noError(near.SetReadDeadline(time.Now().Add(moment)))
		w.wantError("Read", readByte(near), os.ErrDeadlineExceeded)
		w.noError(near.SetWriteDeadline(time.Now().Add(moment)))
		w.wantError("Write", flood(near), os.ErrDeadlineExceeded)
		w.noError(near.SetDeadline(time.Time{}))
		_, err := io.WriteString(far, "x")
		w.noError(err)
		w.noError(readByte(near))
	}},
	{name: "DialContext ends with its context", check: func(w way) {
		ctx, cancel := context.WithCancel(w.Context())
		cancel()
		_, err := w.dial(ctx, w.listen().Addr())
		w.wantError("DialContext", err, context.Canceled)
	}},
	{name: "an address has one listener at a time", check: func(w way) {
		first := w.listen()
		_, err := network.Listen(w.Context(), w.caller, w.kind, first.Addr().String())
		w.wantError("a second Listen", err, syscall.EADDRINUSE)
		w.noError(first.Close())
		next, err := network.Listen(w.Context(), w.caller, w.kind, first.Addr().String())
		w.noError(err)
		w.noError(next.Close())
	}},
	{name: "a port without a listener refuses", only: "tcp", check: func(w way) {
		near, _ := w.connect(w.listen())
		_, err := w.dial(w.Context(), near.LocalAddr()) // The test holds this port, so no other program listens there.
		w.wantError("DialContext", err, syscall.ECONNREFUSED)
	}},
	{name: "a file without a listener refuses", only: "unix", check: func(w way) {
		left, err := net.ListenUnix("unix", &net.UnixAddr{Name: "socket"})
		w.noError(err)
		left.SetUnlinkOnClose(false)
		w.noError(left.Close())
		_, err = w.dial(w.Context(), left.Addr())
		w.wantError("DialContext", err, syscall.ECONNREFUSED)
	}},
	{name: "addresses are TCP addresses", only: "tcp", check: func(w way) {
		l := w.listen()
		near, far := w.connect(l)
		for _, same := range [][2]net.Addr{{l.Addr(), near.RemoteAddr()}, {l.Addr(), far.LocalAddr()}, {near.LocalAddr(), far.RemoteAddr()}} {
			for _, addr := range same {
				if tcp, ok := addr.(*net.TCPAddr); !ok || tcp.Port == 0 || addr.String() != same[0].String() {
					w.Errorf("got %v of the type %T, want a *net.TCPAddr with a port, equal to %v", addr, addr, same[0])
				}
			}
		}
	}},
	{name: "a socket has its file while it listens", only: "unix", check: func(w way) {
		l := w.listen()
		if info, err := os.Stat("socket"); err != nil || info.Mode().Type() != fs.ModeSocket {
			w.Errorf("Stat = %v, %v, want a socket", info, err)
		}
		w.noError(l.Close())
		_, err := w.dial(w.Context(), l.Addr())
		w.wantError("DialContext after Close", err, fs.ErrNotExist)
	}},
}

func TestMemoryGuaranteesWhatTheMachineDoes(t *testing.T) {
	for _, g := range guarantees {
		for _, kind := range []string{"tcp", "unix"} {
			if g.only != "" && g.only != kind {
				continue
			}
			t.Run(g.name+"/"+kind+"/machine", func(t *testing.T) {
				t.Chdir(t.TempDir())
				g.check(way{T: t, kind: kind})
			})
			t.Run(g.name+"/"+kind+"/memory", func(t *testing.T) {
				t.Chdir(t.TempDir())
				synctest.Test(t, func(t *testing.T) {
					n := memnet.New(1, time.Millisecond)
					defer n.Close()
					g.check(way{T: t, kind: kind, caller: n.NewHost(), callee: n.NewHost()})
				})
			})
		}
	}
}

// TestConnKeepsTheRulesOfNetConn runs by the real clock, because synctest allows no subtests.
func TestConnKeepsTheRulesOfNetConn(t *testing.T) {
	nettest.TestConn(t, func() (near, far net.Conn, stop func(), err error) {
		n := memnet.New(1, 0)
		l, err := n.NewHost().Listen(t.Context(), "tcp", "127.0.0.1:0")
		if err != nil {
			return nil, nil, nil, err
		}
		if near, err = n.NewHost().DialContext(t.Context(), "tcp", l.Addr().String()); err != nil {
			return nil, nil, nil, err
		}
		far, err = l.Accept()
		return near, far, n.Close, err
	})
}
