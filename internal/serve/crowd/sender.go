package crowd

import (
	"net/http"
	"net/netip"
	"strings"
)

// Sender returns the network that a daily quota applies to: an IPv4 address, or the /48 that one IPv6 customer may hold.
//
// It takes a peer with a loopback or private address for a proxy, and believes the last address of its X-Forwarded-For.
// Otherwise one visitor could use up the quota of all.
func Sender(r *http.Request) netip.Prefix {
	peer, _ := netip.ParseAddrPort(r.RemoteAddr) // Peers without an address share the zero prefix.
	ip := peer.Addr().Unmap()
	if ip.IsLoopback() || ip.IsPrivate() {
		hops := strings.Join(r.Header.Values("X-Forwarded-For"), ",")
		if last, err := netip.ParseAddr(strings.TrimSpace(hops[strings.LastIndexByte(hops, ',')+1:])); err == nil {
			ip = last.Unmap()
		}
	}
	p, _ := ip.Prefix(min(ip.BitLen(), 48))
	return p
}
