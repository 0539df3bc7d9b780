package observatory

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"sync"
	"syscall"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// errOwnNetwork refuses an address that a register has named.
var errOwnNetwork = errors.New("it is in a private network, and the source is not; if you trust this address, add it as the source")

// fence keeps one download out of the observer's own network. What is read gets published, so a
// redirect or a next link may lead into a private network only if the source itself is in one.
type fence struct {
	source string // the host that the observer has named

	// mu guards home and proxy.
	mu    sync.Mutex
	home  netip.Addr // where the source answered; not valid before the first request
	proxy string     // the host name of the proxy, once a request has gone through it
}

func (f *fence) transport() *http.Transport {
	return &http.Transport{Proxy: f.chooseProxy, OnProxyConnectResponse: client.CheckTunnel, DialContext: f.dial, ForceAttemptHTTP2: true}
}

// mayLead reports whether a register at the address from may send us to the address to.
func mayLead(from, to netip.Addr) bool {
	from, to = from.Unmap(), to.Unmap()
	return client.IsPublic(to) || to == from && !to.IsUnspecified() ||
		from.IsLoopback() && to.IsLoopback() || from.IsPrivate() && to.IsPrivate()
}

// dial checks the address to which a name resolves at that moment, so that a name cannot be public
// for the check and private for the connection.
func (f *fence) dial(ctx context.Context, network, address string) (net.Conn, error) {
	f.mu.Lock()
	home, proxy := f.home, f.proxy
	f.mu.Unlock()
	var dialer net.Dialer
	if host, _, _ := net.SplitHostPort(address); home.IsValid() && (proxy == "" || host != proxy) {
		dialer.Control = func(_, resolved string, _ syscall.RawConn) error {
			if to, err := netip.ParseAddrPort(resolved); err != nil || !mayLead(home, to.Addr()) {
				return errOwnNetwork
			}
			return nil
		}
	}
	conn, err := dialer.DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	if remote, ok := conn.RemoteAddr().(*net.TCPAddr); ok {
		f.settle(remote.AddrPort().Addr(), "")
	}
	return conn, nil
}

// chooseProxy follows the environment. A proxy resolves names itself, so for its requests the
// fence can only check what this machine takes the name for.
func (f *fence) chooseProxy(req *http.Request) (*url.URL, error) {
	proxy, err := client.ChooseProxy(req)
	if proxy == nil {
		return nil, err
	}
	home := f.settle(netip.IPv4Unspecified(), proxy.Hostname())
	if req.URL.Host == f.source {
		return proxy, nil
	}
	addresses, _ := net.DefaultResolver.LookupNetIP(req.Context(), "ip", req.URL.Hostname()) // perhaps only the proxy knows it
	for _, to := range addresses {
		if !mayLead(home, to) {
			return nil, errOwnNetwork
		}
	}
	return proxy, nil
}

// settle notes a proxy, and the source's address unless that is known. It returns the latter.
func (f *fence) settle(home netip.Addr, proxy string) netip.Addr {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.home.IsValid() {
		f.home = home
	}
	if proxy != "" {
		f.proxy = proxy
	}
	return f.home
}
