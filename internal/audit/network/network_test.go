package network_test

import (
	"context"
	"errors"
	"net"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/testkit/memnet"
)

func listen(t *testing.T, on network.Network) (address string) {
	t.Helper()
	l, err := network.Listen(t.Context(), on, "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l.Addr().String()
}

func TestDialersTimeoutHoldsInMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := memnet.New(1, 0)
		defer n.Close()
		caller := n.NewHost()
		address := listen(t, n.NewHost())
		dial := network.Dialer(caller, &net.Dialer{Timeout: 10 * time.Second})
		earlier, err := dial(t.Context(), "tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		n.Divide(caller)
		begun := time.Now()
		_, err = dial(t.Context(), "tcp", address)
		if took := time.Since(begun); !errors.Is(err, context.DeadlineExceeded) || took != 10*time.Second {
			t.Errorf("dial = %v after %v of the fake clock, want a timeout after 10s", err, took)
		}
		if _, err := earlier.Write([]byte("x")); err != nil {
			t.Errorf("Write = %v, want a connection to outlast the timeout of its call", err)
		}
	})
}

func TestT41DialersControlHoldsOnTheMachine(t *testing.T) {
	address := listen(t, nil)
	for _, verdict := range []error{errors.New("forbidden"), nil} {
		asked := ""
		dial := network.Dialer(nil, &net.Dialer{Control: func(_, to string, _ syscall.RawConn) error {
			asked = to
			return verdict
		}})
		c, err := dial(t.Context(), "tcp", address)
		if err == nil {
			_ = c.Close()
		}
		if !errors.Is(err, verdict) || asked != address {
			t.Errorf("dial = %v after asking about %q, want %v after asking about %q", err, asked, verdict, address)
		}
	}
}
