package memnet_test

import (
	"context"
	"io"
	"net"
	"os"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/memnet"
)

// link is a connection from a host to a listener of another, on a network without latency.
type link struct {
	way
	network   *memnet.Network
	host      *memnet.Host // of the caller
	port      net.Listener
	near, far net.Conn
}

func withLink(t *testing.T, seed uint64, test func(link)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		l := link{network: memnet.New(seed, 0)}
		defer l.network.Close()
		l.host = l.network.NewHost()
		l.way = way{T: t, kind: "tcp", caller: l.host, callee: l.network.NewHost()}
		l.port = l.listen()
		l.near, l.far = l.connect(l.port)
		test(l)
	})
}

func (w way) write(c net.Conn, text string) {
	w.Helper()
	_, err := io.WriteString(c, text)
	w.noError(err)
}

func (w way) wantText(c net.Conn, want string) {
	w.Helper()
	got := make([]byte, len(want))
	if _, err := io.ReadFull(c, got); err != nil || string(got) != want {
		w.Errorf("Read = %q, %v, want %q", got, err, want)
	}
}

// wantSilence wants that nothing arrives for an hour.
func (w way) wantSilence(c net.Conn) {
	w.Helper()
	w.noError(c.SetReadDeadline(time.Now().Add(time.Hour)))
	w.wantError("Read", readByte(c), os.ErrDeadlineExceeded)
	w.noError(c.SetReadDeadline(time.Time{}))
}

// travel sends a byte, and returns how long it took.
func (w way) travel(from, to net.Conn) time.Duration {
	w.Helper()
	sent := time.Now()
	w.write(from, "x")
	w.wantText(to, "x")
	return time.Since(sent)
}

// call dials the port in the background.
func (l link) call() <-chan error {
	return begin(func() error {
		_, err := l.dial(l.Context(), l.port.Addr())
		return err
	})
}

func TestRefuseResetsConnectionsForGoodAndRefusesCallsUntilMended(t *testing.T) {
	withLink(t, 1, func(l link) {
		read := begin(func() error { return readByte(l.far) })
		mend := l.network.Refuse(l.host)
		l.wantError("a Read that waited", <-read, syscall.ECONNRESET)
		l.wantError("DialContext", <-l.call(), syscall.ECONNREFUSED)
		mend()
		l.wantError("Write to the old connection", flood(l.near), syscall.ECONNRESET)
		l.travel(l.connect(l.port))
	})
}

func TestHangAndDivideHoldBytesUntilMended(t *testing.T) {
	for name, fault := range map[string]func(*memnet.Network, ...*memnet.Host) func(){
		"hang": (*memnet.Network).Hang, "divide": (*memnet.Network).Divide,
	} {
		t.Run(name, func(t *testing.T) {
			withLink(t, 1, func(l link) {
				mend, mendAnother := fault(l.network, l.host), fault(l.network, l.host)
				l.write(l.near, "one, ")
				l.write(l.near, "two")
				l.write(l.far, "back")
				l.wantSilence(l.near)
				mendAnother()
				l.wantSilence(l.far)
				time.AfterFunc(time.Hour, mend)
				l.wantText(l.far, "one, two")
				l.wantText(l.near, "back")

				mend = fault(l.network, l.host)
				l.noError(l.near.Close())
				l.wantSilence(l.far)
				mend()
				l.wantError("Read after the other end has closed", readByte(l.far), io.EOF)
			})
		})
	}
}

func TestHangLetsCallsConnect(t *testing.T) {
	withLink(t, 1, func(l link) {
		mend := l.network.Hang(l.host)
		near, far := l.connect(l.port)
		l.write(near, "hello")
		l.wantSilence(far)
		mend()
		l.wantText(far, "hello")
	})
}

func TestDivideLetsCallsWaitUntilMended(t *testing.T) {
	withLink(t, 1, func(l link) {
		mend := l.network.Divide(l.host)
		patient := l.call()
		ctx, cancel := context.WithTimeout(l.Context(), time.Hour)
		defer cancel()
		_, err := l.dial(ctx, l.port.Addr())
		l.wantError("DialContext", err, context.DeadlineExceeded)
		if len(patient) > 0 {
			l.Fatalf("DialContext = %v across the divide, want it to wait", <-patient)
		}
		mend()
		l.noError(<-patient)
	})
}

func TestClosingTheNetworkEndsACallAcrossADivide(t *testing.T) {
	withLink(t, 1, func(l link) {
		l.network.Divide(l.host)
		called := l.call()
		l.network.Close()
		l.wantError("DialContext", <-called, syscall.ECONNREFUSED)
	})
}

// delays returns how long each of twenty writes takes under a delay of at most a second.
func (l link) delays() (took []time.Duration) {
	defer l.network.Delay(time.Second, l.host)()
	for range 20 {
		took = append(took, l.travel(l.near, l.far))
	}
	return took
}

func TestDelayHoldsUpWritesInOrderUntilMended(t *testing.T) {
	withLink(t, 1, func(l link) {
		if longest := slices.Max(l.delays()); longest < time.Second/2 || longest > time.Second {
			l.Errorf("the longest of twenty delays is %v, want close to a second and not more", longest)
		}
		if took := l.travel(l.near, l.far); took != 0 {
			l.Errorf("after the mending a write takes %v, want no time", took)
		}
		l.network.Delay(time.Second, l.host)
		const letters = "abcdefghijklmnopqrstuvwxyz"
		for _, letter := range letters {
			l.write(l.near, string(letter))
		}
		l.wantText(l.far, letters)
	})
}

func TestSeedChoosesTheDelays(t *testing.T) {
	delaysOf := func(seed uint64) (took []time.Duration) {
		withLink(t, seed, func(l link) { took = l.delays() })
		return took
	}
	first := delaysOf(7)
	if again := delaysOf(7); !slices.Equal(again, first) {
		t.Errorf("one seed gave %v, and then %v", first, again)
	}
	if slices.Equal(delaysOf(8), first) {
		t.Errorf("two seeds both gave %v", first)
	}
}

func TestFaultsSpareTheWaysWithinEachSide(t *testing.T) {
	withLink(t, 1, func(l link) {
		callee := l.callee.(*memnet.Host)
		for _, side := range [][]*memnet.Host{{l.host, callee}, {l.network.NewHost()}} {
			l.network.Refuse(side...)
			l.network.Hang(side...)
			l.network.Divide(side...)
			l.network.Delay(time.Hour, side...)
		}
		if took := l.travel(l.near, l.far) + l.travel(l.connect(l.port)); took != 0 {
			l.Errorf("two writes took %v, want no time", took)
		}
	})
}
