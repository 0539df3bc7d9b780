package admin

import (
	"context"
	"net"
	"net/http"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/node/config"
)

// Refresh asks the running node of a member to bring its list of conditions up to date, and waits for
// that until ctx ends.
func Refresh(ctx context.Context, on network.Network, m config.Member) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://localhost/refresh", nil)
	if err != nil {
		return err
	}
	if err := showSecret(req, m); err != nil {
		return err
	}
	socket := &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return network.Dial(ctx, on, "unix", controlSocket(m))
	}}
	resp, err := socket.RoundTrip(req)
	if err != nil {
		return err
	}
	return resp.Body.Close()
}
