package node

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/node/config"
)

// dialTimeout bounds the opening of a connection to a peer or to the proxy.
const dialTimeout = 10 * time.Second

// peerClient returns the HTTP client for other members. It refuses loopback and private addresses, after name
// resolution, unless the operator allows them (T-41). It follows no redirects.
func peerClient(on network.Network, cfg config.Peers) *http.Client {
	transport := &http.Transport{
		DialContext:            peerDialer(on, cfg),
		TLSHandshakeTimeout:    10 * time.Second,
		ForceAttemptHTTP2:      true,
		MaxIdleConnsPerHost:    4,
		IdleConnTimeout:        90 * time.Second,
		MaxResponseHeaderBytes: 64 << 10,
		DisableCompression:     true,
		// Many requests share a connection. Without pings, a dead one would be noticed only after minutes.
		HTTP2: &http.HTTP2Config{SendPingTimeout: 10 * time.Second, PingTimeout: 5 * time.Second},
	}
	if cfg.AllowPrivate && on == nil { // Nothing is judged, and an address with http needs HTTP_PROXY and no tunnel.
		transport.Proxy, transport.OnProxyConnectResponse = client.ChooseProxy, client.CheckTunnel
		transport.DialContext = (&net.Dialer{Timeout: dialTimeout}).DialContext
	}
	return &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// peerDialer opens connections to other members, through the proxy of HTTPS_PROXY if there is one.
func peerDialer(on network.Network, cfg config.Peers) network.DialFunc {
	if on != nil {
		return network.Dialer(on, &net.Dialer{Timeout: dialTimeout})
	}
	return peerRoute{allowsPrivate: cfg.AllowPrivate, chooseProxy: client.ChooseProxy, lookUp: net.DefaultResolver.LookupNetIP}.dial
}

// peerRoute is the way to an address that a stranger has named. The guard judges that address, and
// never the proxy's, which is the operator's own choice.
type peerRoute struct {
	allowsPrivate bool
	chooseProxy   func(*http.Request) (*url.URL, error)
	lookUp        func(ctx context.Context, kind, host string) ([]netip.Addr, error)
}

func (r peerRoute) dial(ctx context.Context, kind, address string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	proxy, err := r.chooseProxy(&http.Request{URL: &url.URL{Scheme: "https", Host: address}})
	if err != nil {
		return nil, err
	}

	if proxy == nil {
		var dialer net.Dialer
		if !r.allowsPrivate {
			dialer.Control = refusePrivate
		}
		return dialer.DialContext(ctx, kind, address)
	}

	if !r.allowsPrivate {
		if err := r.judge(ctx, address); err != nil {
			return nil, err
		}
	}
	return client.Tunnel(ctx, proxy, address)
}

// judge stands in for refusePrivate where the proxy resolves the name. A name that this machine can't
// resolve passes if it has the form of a public one, because many networks leave the DNS to their proxy.
func (r peerRoute) judge(ctx context.Context, address string) error {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return err
	}
	if literal, err := netip.ParseAddr(host); err == nil {
		return checkPublic(literal)
	}
	if !mayBePublic(host) {
		return fmt.Errorf("%.100q is no public host name: peers.allow_private is not set", host)
	}

	ctx, cancel := context.WithTimeout(ctx, dialTimeout/5)
	defer cancel()
	found, _ := r.lookUp(ctx, "ip", host) // Perhaps only the proxy knows it.
	for _, a := range found {
		if err := checkPublic(a); err != nil {
			return err
		}
	}
	return nil
}

var publicName = lazy.Regexp(`^(?:[a-z0-9_-]+\.)+([a-z][a-z0-9-]*)\.?$`)

// mayBePublic is false for a name without a domain, for one in a domain of private networks, and for
// what a proxy may read as a number, such as 127.1.
func mayBePublic(host string) bool {
	parts := publicName().FindStringSubmatch(strings.ToLower(host))
	return parts != nil && !slices.Contains([]string{"localhost", "localdomain", "local", "internal", "lan", "home", "corp", "arpa"}, parts[1])
}

// refusePrivate is a net.Dialer.Control that allows only public addresses.
func refusePrivate(_, address string, _ syscall.RawConn) error {
	ap, err := netip.ParseAddrPort(address)
	if err != nil {
		return err
	}
	return checkPublic(ap.Addr())
}

func checkPublic(a netip.Addr) error {
	if a = a.Unmap(); !client.IsPublic(a) {
		return fmt.Errorf("%s is in a private network: peers.allow_private is not set", a)
	}
	return nil
}
