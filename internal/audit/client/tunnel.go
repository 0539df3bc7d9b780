package client

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"

	socks "golang.org/x/net/proxy"
)

// maxTunnelAnswer bounds a proxy's answer to CONNECT, in bytes.
const maxTunnelAnswer = 64 << 10

// Tunnel opens a connection to a host and port through a proxy of ChooseProxy, for a protocol in which
// the caller speaks first. Neither net/http nor gRPC lets a dialer of one's own do that. Its errors have
// the obstacle Proxy.
func Tunnel(ctx context.Context, proxy *url.URL, address string) (net.Conn, error) {
	conn, err := dialProxy(ctx, proxy, address)
	if err != nil {
		return nil, fmt.Errorf("%w, %s, opens no connection: %w", errProxy, proxy.Host, err)
	}
	if isSOCKS(proxy) {
		return conn, nil
	}

	release := context.AfterFunc(ctx, func() { _ = conn.Close() })
	err = askForTunnel(ctx, conn, proxy, address)
	if !release() {
		err = fmt.Errorf("%w, %s, has not answered for %s: %w", errProxy, proxy.Host, address, ctx.Err())
	}
	if err != nil {
		_ = conn.Close() // It has carried nothing.
		return nil, err
	}
	return conn, nil
}

func isSOCKS(proxy *url.URL) bool { return proxy.Scheme == "socks5" || proxy.Scheme == "socks5h" }

// dialProxy connects to an HTTP proxy, or through a SOCKS proxy to the address.
func dialProxy(ctx context.Context, proxy *url.URL, address string) (net.Conn, error) {
	switch {
	case isSOCKS(proxy):
		dialer, err := socks.FromURL(proxy, socks.Direct)
		if err != nil {
			return nil, err
		}
		return dialer.(socks.ContextDialer).DialContext(ctx, "tcp", address)
	case proxy.Scheme == "https":
		return new(tls.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(proxy.Hostname(), cmp.Or(proxy.Port(), "443")))
	}
	return new(net.Dialer).DialContext(ctx, "tcp", net.JoinHostPort(proxy.Hostname(), cmp.Or(proxy.Port(), "80")))
}

func askForTunnel(ctx context.Context, conn net.Conn, proxy *url.URL, address string) error {
	req := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address, Header: http.Header{}}
	if proxy.User != nil {
		password, _ := proxy.User.Password()
		req.Header.Set("Proxy-Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(proxy.User.Username()+":"+password)))
	}

	var resp *http.Response
	err := req.Write(conn)
	if err == nil {
		resp, err = http.ReadResponse(bufio.NewReader(io.LimitReader(conn, maxTunnelAnswer)), req) //nolint:bodyclose // The body is the tunnel.
	}
	if err != nil {
		return fmt.Errorf("%w, %s, gives no answer for %s: %w", errProxy, proxy.Host, address, err)
	}
	return CheckTunnel(ctx, proxy, req, resp)
}
