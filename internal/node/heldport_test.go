package node

import (
	"errors"
	"io"
	"net"
	"testing"
	"testing/synctest"

	"github.com/cityproof/cityproof/internal/testkit/memnet"
)

const heldAddress = "127.0.0.1:8080"

// holdInMemory holds heldAddress on a host of a new network.
func holdInMemory(t *testing.T) (*heldPort, *memnet.Host) {
	t.Helper()
	n := memnet.New(1, 0)
	t.Cleanup(n.Close)
	host := n.NewHost()
	l, err := host.Listen(t.Context(), "tcp", heldAddress)
	if err != nil {
		t.Fatal(err)
	}
	return holdPort(l), host
}

// visitHeldPort calls, and waits until the port has done all that it can.
func visitHeldPort(t *testing.T, from *memnet.Host) net.Conn {
	t.Helper()
	c, err := from.DialContext(t.Context(), "tcp", heldAddress)
	if err != nil {
		t.Fatal(err)
	}
	synctest.Wait()
	return c
}

func TestVisitorBetweenTwoLoansIsServedByTheSecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		port, host := holdInMemory(t)
		defer port.close()
		first := port.lend()
		_ = first.Close()
		visitor := visitHeldPort(t, host)
		for range 20 { // A select between the visitor and the end of the loan would choose at random.
			if _, err := first.Accept(); !errors.Is(err, net.ErrClosed) {
				t.Fatalf("Accept of the closed loan = %v, want %v", err, net.ErrClosed)
			}
		}
		second := port.lend()
		defer second.Close()
		served, err := second.Accept()
		if err != nil {
			t.Fatal(err)
		}
		_, err = io.WriteString(served, "welcome")
		if err = errors.Join(err, served.Close()); err != nil {
			t.Fatal(err)
		}
		if got, err := io.ReadAll(visitor); err != nil || string(got) != "welcome" {
			t.Errorf("the visitor reads %q, %v, want a welcome", got, err)
		}
	})
}

func TestClosingALoanEndsItsAccept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		port, _ := holdInMemory(t)
		defer port.close()
		loan := port.lend()
		go func() {
			synctest.Wait()
			_ = loan.Close()
		}()
		if _, err := loan.Accept(); !errors.Is(err, net.ErrClosed) {
			t.Errorf("Accept = %v, want %v", err, net.ErrClosed)
		}
	})
}

func TestClosingAHeldPortFreesItAndSendsVisitorsAway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		port, host := holdInMemory(t)
		visitor := visitHeldPort(t, host)
		port.close()
		if _, err := visitor.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
			t.Errorf("the visitor's Read = %v, want %v", err, io.EOF)
		}
		if _, err := host.Listen(t.Context(), "tcp", heldAddress); err != nil {
			t.Errorf("Listen = %v, want the port to be free", err)
		}
	})
}
