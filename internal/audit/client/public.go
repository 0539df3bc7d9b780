package client

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"syscall"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// special are the ranges that netip counts as global unicast although they lead into private networks or nowhere.
var special = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"),     // this network
	netip.MustParsePrefix("100.64.0.0/10"), // carrier-grade NAT, VPNs, cloud metadata
	netip.MustParsePrefix("192.0.0.0/24"),  // protocol assignments, cloud metadata
	netip.MustParsePrefix("198.18.0.0/15"), // benchmarks
	netip.MustParsePrefix("240.0.0.0/4"),   // reserved
	netip.MustParsePrefix("2001::/32"),     // Teredo
	netip.MustParsePrefix("2002::/16"),     // 6to4
}

var (
	globalIPv6 = netip.MustParsePrefix("2000::/3")
	nat64      = netip.MustParsePrefix("64:ff9b::/96")
)

// IsPublic reports whether an address is on the public internet. Check the addresses that others name with it: they
// may be meant to reach this machine's own network (T-41).
func IsPublic(a netip.Addr) bool {
	if a = a.Unmap(); nat64.Contains(a) {
		a = netip.AddrFrom4([4]byte(a.AsSlice()[12:]))
	}
	if !a.IsGlobalUnicast() || a.IsPrivate() || a.Is6() && !globalIPv6.Contains(a) {
		return false
	}
	return !slices.ContainsFunc(special, func(p netip.Prefix) bool { return p.Contains(a) })
}

// literalAddr returns the address of a host that needs no DNS lookup.
func literalAddr(host string) (netip.Addr, bool) {
	if host == "localhost" {
		return netip.IPv6Loopback(), true
	}
	a, err := netip.ParseAddr(host)
	return a, err == nil
}

// QuorumIsPrivate reports whether every quorum of v includes a witness whose URL names a private
// address. It does not look up host names.
func QuorumIsPrivate(v *root.Root) bool {
	public := len(v.Witnesses)
	for _, w := range v.Witnesses {
		if u, err := url.Parse(w.URL); err == nil {
			if a, ok := literalAddr(u.Hostname()); ok && !IsPublic(a) {
				public--
			}
		}
	}
	return public < v.Terms.Quorum
}

// checkReferral returns an error if a node at the address from may not send us to the address to.
// Only a node inside a private network may name an address there (T-41).
func checkReferral(from, to netip.Addr) error {
	from, to = from.Unmap(), to.Unmap()
	if IsPublic(to) || to == from || from.IsLoopback() || from.IsPrivate() && to.IsPrivate() {
		return nil
	}
	return fmt.Errorf("the node's gRPC address %s is in a private network", to)
}

// referralDialer applies checkReferral to each address that a host name resolves to.
func referralDialer(from netip.Addr) func(context.Context, string) (net.Conn, error) {
	d := &net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
		to, err := netip.ParseAddrPort(address)
		if err != nil {
			return err
		}
		return checkReferral(from, to.Addr())
	}}
	return func(ctx context.Context, addr string) (net.Conn, error) { return d.DialContext(ctx, "tcp", addr) }
}

// proxied reports whether HTTPS and gRPC connections to host go through a proxy.
func proxied(host string) bool {
	proxy, _ := http.ProxyFromEnvironment(&http.Request{URL: &url.URL{Scheme: "https", Host: host}})
	return proxy != nil
}
