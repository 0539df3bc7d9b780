package client

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
)

// Obstacle is what stands between this computer and a server.
type Obstacle string

// The obstacles.
const (
	Certificate Obstacle = "certificate" // this computer does not accept the server's
	Proxy       Obstacle = "proxy"       // that of HTTPS_PROXY is out of reach, or opens no connection
	Filter      Obstacle = "filter"      // something else has answered a call in the node's place
	Size        Obstacle = "size"        // a proxy takes no request that is so large
)

var (
	errProxy     = errors.New("the proxy of HTTPS_PROXY")
	errNotPassed = errors.New("a proxy does not pass this call on to the node")
	errOversize  = errors.New("the request is too large for a proxy on the way to the node")
)

// ObstacleOf returns the obstacle that has caused err, or "".
func ObstacleOf(err error) Obstacle {
	op, isOp := errors.AsType[*net.OpError](err)
	switch {
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return Certificate
	case errors.Is(err, errProxy), isOp && (op.Op == "proxyconnect" || op.Op == "socks connect"):
		return Proxy
	case errors.Is(err, errNotPassed):
		return Filter
	case errors.Is(err, errOversize):
		return Size
	}
	return ""
}

// ChooseProxy is http.ProxyFromEnvironment, but refuses an address in which a part of the password
// would be taken for the host or port. Errors name those two.
func ChooseProxy(req *http.Request) (*url.URL, error) {
	proxy, err := http.ProxyFromEnvironment(req)
	if err != nil || proxy != nil && strings.Contains(proxy.Path+proxy.RawQuery+proxy.Fragment, "@") {
		return nil, fmt.Errorf("%w has an address that can't be read: percent-encode the signs in its password", errProxy)
	}
	return proxy, nil
}

// CheckTunnel is for http.Transport.OnProxyConnectResponse, whose own error does not say who refuses.
func CheckTunnel(_ context.Context, proxy *url.URL, req *http.Request, resp *http.Response) error {
	if resp.StatusCode == http.StatusOK {
		return nil
	}
	return fmt.Errorf("%w, %s, answers %d %s for %s", errProxy, proxy.Host, resp.StatusCode, http.StatusText(resp.StatusCode), req.Host)
}
