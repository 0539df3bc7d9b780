package node

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
)

// The guard needs a real socket: a network in memory passes it by.
func TestT41PeersAreCalledAtPrivateAddressesOnlyIfAllowed(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	for name, call := range map[string]func(config.Peers) error{
		"peerClient": func(cfg config.Peers) error {
			web := peerClient(nil, cfg)
			defer web.CloseIdleConnections()
			resp, err := web.Get(server.URL)
			if err != nil {
				return err
			}
			return resp.Body.Close()
		},
		"peerDialer": func(cfg config.Peers) error {
			c, err := peerDialer(nil, cfg)(t.Context(), "tcp", server.Listener.Addr().String())
			if err != nil {
				return err
			}
			return c.Close()
		},
	} {
		if err := call(config.Peers{}); err == nil || !strings.Contains(err.Error(), "peers.allow_private is not set") {
			t.Errorf("%s: a call to loopback = %v, want a refusal that names the setting", name, err)
		}
		if err := call(config.Peers{AllowPrivate: true}); err != nil {
			t.Errorf("%s: an allowed call to loopback = %v", name, err)
		}
	}
}
