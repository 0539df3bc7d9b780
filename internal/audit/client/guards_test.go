package client

import (
	"net"
	"net/http"
	"net/netip"
	"strings"
	"testing"
)

// These guards need real sockets: a network in memory passes them by.

// ownPort listens on loopback until the test ends, and returns the port's number.
func ownPort(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return strings.TrimPrefix(l.Addr().String(), "127.0.0.1:")
}

func hangUp(c net.Conn, err error) error {
	if err != nil {
		return err
	}
	return c.Close()
}

func TestT41PlainHTTPConnectsOnlyToLoopback(t *testing.T) {
	port := ownPort(t)
	dial := func(scheme, host string) error {
		w, err := NewWeb(scheme+"://127.0.0.1:"+port, HTTPOptions{})
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		return hangUp(w.client.Transport.(*http.Transport).DialContext(t.Context(), "tcp", host+":"+port))
	}
	// It stands for what a name may resolve to. It is no loopback address, and yet leads only to the test's own port.
	const other = "0.0.0.0"
	if err := dial("http", other); err == nil || !strings.Contains(err.Error(), "is not this machine") {
		t.Errorf("http to %s = %v, want a refusal", other, err)
	}
	if err := dial("https", other); err != nil {
		t.Errorf("https to %s = %v", other, err)
	}
	if err := dial("http", "127.0.0.1"); err != nil {
		t.Errorf("http to loopback = %v", err)
	}
}

func TestT41OnlyALocalNodeRefersToLoopback(t *testing.T) {
	addr := "127.0.0.1:" + ownPort(t)
	referredBy := func(node string) error { return hangUp(referralDialer(netip.MustParseAddr(node))(t.Context(), addr)) }
	if err := referredBy("198.51.100.7"); err == nil || !strings.Contains(err.Error(), "is in a private network") {
		t.Errorf("a referral by a public node = %v, want a refusal", err)
	}
	if err := referredBy("127.0.0.1"); err != nil {
		t.Errorf("a referral by a node on this machine = %v", err)
	}
}
