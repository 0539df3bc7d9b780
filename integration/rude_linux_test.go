package integration_test

import (
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// While a stranger is rude, the officer publishes and a visitor reads, and the node's memory stays bounded.
func TestI8RudeStrangersStopNobody(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPlace(t)
	n := p.start(true)
	p.noticesAt(n, 100)
	// The stranger has an address of its own, because a node limits each address. Linux has many on its loopback.
	stranger := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 2)}}
	visitor := &http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}
	before := n.peak()
	for _, r := range rudenesses {
		addr := strings.TrimPrefix(n.http, "http://")
		if r.grpc {
			addr = n.grpc
		}
		leave := r.against(t, func() (net.Conn, error) { return stranger.DialContext(t.Context(), "tcp", addr) })
		p.noticesAt(n, 1)
		if code, answer := callBy(t, visitor, http.MethodGet, n.http+"/log/checkpoint", nil); code != http.StatusOK {
			t.Errorf("during %s a visitor gets %d %s", r.name, code, answer)
		}
		if growth := n.peak() - before; growth > maxUnreadGrowth {
			t.Fatalf("%s: the node's memory peaked %d MiB higher, want at most %d", r.name, growth>>20, maxUnreadGrowth>>20)
		}
		leave()
	}
	t.Logf("peak %d MiB above %d MiB", (n.peak()-before)>>20, before>>20)
}
