package client

import (
	"net/netip"
	"strings"
	"testing"
)

func TestT41GRPCAddressStaysOutOfPrivateNetworks(t *testing.T) {
	for _, tc := range []struct {
		node, grpc string
		allowed    bool
	}{
		{"198.51.100.7", "198.51.100.8:9090", true},
		{"198.51.100.7", "10.0.0.1:9090", false},
		{"198.51.100.7", "169.254.169.254:80", false},
		{"198.51.100.7", "0.0.0.0:9090", false},
		{"198.51.100.7", "[::ffff:192.168.0.1]:9090", false},
		{"198.51.100.7", "localhost:9090", false},
		{"10.0.0.1", "10.0.0.2:9090", true},
		{"10.0.0.1", "127.0.0.1:9090", false},
		{"127.0.0.1", "localhost:9090", true},
	} {
		c := &Client{webAddr: netip.MustParseAddr(tc.node)}
		if _, err := c.guard(tc.grpc); (err == nil) != tc.allowed {
			t.Errorf("node at %s: guard(%q) = %v, want allowed = %v", tc.node, tc.grpc, err, tc.allowed)
		}
	}
}

func TestT41GRPCHostNameIsCheckedAfterLookup(t *testing.T) {
	const addr = "LOCALHOST:1" // only the resolver knows this spelling
	if proxied(addr) {
		t.Skip("HTTPS_PROXY is set")
	}
	c := &Client{webAddr: netip.MustParseAddr("198.51.100.7")}
	options, err := c.guard(addr)
	if err == nil {
		err = c.connect(addr, true, options)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if _, err := c.rpc.GetLog(t.Context(), nil); err == nil || !strings.Contains(err.Error(), "is in a private network") {
		t.Errorf("GetLog = %v, want a refusal to connect", err)
	}
}
