package node

import (
	"context"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// echoProxy listens on loopback, and calls nobody: each tunnel returns what is sent into it. It wants a
// password, and refuses the port 25.
type echoProxy struct {
	url   *url.URL
	asked atomic.Pointer[string]
}

func startEchoProxy(t *testing.T) *echoProxy {
	p := &echoProxy{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.asked.Store(&r.Host)
		isKnown := r.Header.Get("Proxy-Authorization") == "Basic "+base64.StdEncoding.EncodeToString([]byte("anna:secret#1"))
		if r.Method != http.MethodConnect || !isKnown || strings.HasSuffix(r.Host, ":25") {
			w.WriteHeader(http.StatusForbidden)
			return
		}

		conn, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		defer conn.Close()
		_, _ = io.WriteString(conn, "HTTP/1.1 200 OK\r\n\r\n")
		_, _ = io.CopyN(conn, conn, 1)
	}))
	t.Cleanup(server.Close)
	p.url = &url.URL{Scheme: "http", Host: server.Listener.Addr().String(), User: url.UserPassword("anna", "secret#1")}
	return p
}

func (p *echoProxy) route() peerRoute {
	public, private := netip.MustParseAddr("192.0.2.1"), netip.MustParseAddr("10.0.0.1")
	known := map[string][]netip.Addr{"town.example": {public}, "inside.example": {private}, "both.example": {public, private}}
	lookUp := func(_ context.Context, _, host string) ([]netip.Addr, error) {
		if known[host] == nil {
			return nil, errors.New("no such host")
		}
		return known[host], nil
	}
	return peerRoute{chooseProxy: http.ProxyURL(p.url), lookUp: lookUp}
}

func echoes(ctx context.Context, r peerRoute, address string) error {
	conn, err := r.dial(ctx, "tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close()
	if _, err := conn.Write([]byte{1}); err != nil {
		return err
	}
	_, err = conn.Read(make([]byte, 1))
	return err
}

func TestT41TheProxyIsUsedAndThePeerIsStillJudged(t *testing.T) {
	p := startEchoProxy(t)
	for address, isPublic := range map[string]bool{
		"town.example:443": true, "only-the-proxy-knows.example:9090": true, "Town.Example.:443": true, "192.0.2.1:443": true,

		"inside.example:443": false, "both.example:443": false, p.url.Host: false,
		"10.0.0.1:443": false, "[::ffff:10.0.0.1]:443": false, "[fd00::1]:443": false,
		"intranet:443": false, "intranet.:443": false, "LOCALHOST.:443": false, "a.localhost:443": false, "files.internal:443": false,
		"127.1:443": false, "2130706433:443": false, "0x7f.0x1:443": false, "10.0.0.1.:443": false,
	} {
		route := p.route()
		p.asked.Store(nil)
		err := echoes(t.Context(), route, address)
		if isPublic && (err != nil || *p.asked.Load() != address) {
			t.Errorf("dial(%q) = %v, want a tunnel to that address", address, err)
		}
		if !isPublic && (err == nil || !strings.Contains(err.Error(), "peers.allow_private is not set") || p.asked.Load() != nil) {
			t.Errorf("dial(%q) = %v, want a refusal before the proxy is asked", address, err)
		}

		route.allowsPrivate = true
		if err := echoes(t.Context(), route, address); err != nil {
			t.Errorf("with private addresses allowed, dial(%q) = %v", address, err)
		}
	}
}

func TestT41APeerCannotNameTheProxyItself(t *testing.T) {
	p := startEchoProxy(t)
	route := p.route()
	route.chooseProxy = http.ProxyURL(nil) // as for NO_PROXY, and for all of loopback

	if err := echoes(t.Context(), route, p.url.Host); err == nil || !strings.Contains(err.Error(), "peers.allow_private is not set") {
		t.Errorf("a direct call to the proxy's address = %v, want a refusal", err)
	}
}

func TestAProxyThatRefusesIsBlamedAndKeepsItsPassword(t *testing.T) {
	err := echoes(t.Context(), startEchoProxy(t).route(), "town.example:25")
	if client.ObstacleOf(err) != client.Proxy || !strings.Contains(err.Error(), "403") || strings.Contains(err.Error(), "secret") {
		t.Errorf("dial() = %v, want an error that blames the proxy", err)
	}
}
