package node

import (
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/node/config"
)

// peerClient returns the HTTP client for other members. It refuses loopback and private addresses, after name
// resolution, unless the operator allows them (T-41). It follows no redirects.
func peerClient(on network.Network, cfg config.Peers) *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			Proxy:                  http.ProxyFromEnvironment,
			DialContext:            peerDialer(on, cfg),
			TLSHandshakeTimeout:    10 * time.Second,
			ForceAttemptHTTP2:      true,
			MaxIdleConnsPerHost:    4,
			IdleConnTimeout:        90 * time.Second,
			MaxResponseHeaderBytes: 64 << 10,
			DisableCompression:     true,
			// Many requests share a connection. Without pings, a dead one would be noticed only after minutes.
			HTTP2: &http.HTTP2Config{SendPingTimeout: 10 * time.Second, PingTimeout: 5 * time.Second},
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

func peerDialer(on network.Network, cfg config.Peers) network.DialFunc {
	dialer := &net.Dialer{Timeout: 10 * time.Second}
	if !cfg.AllowPrivate {
		dialer.Control = refusePrivate
	}
	return network.Dialer(on, dialer)
}

// refusePrivate is a net.Dialer.Control that allows only public addresses.
func refusePrivate(_, address string, _ syscall.RawConn) error {
	ap, err := netip.ParseAddrPort(address)
	if err != nil {
		return err
	}
	a := ap.Addr().Unmap()
	if !client.IsPublic(a) {
		return fmt.Errorf("%s is in a private network: peers.allow_private is not set", a)
	}
	return nil
}
