package crowd

import (
	"net/http"
	"testing"
)

func TestOnlyALocalProxyNamesTheSender(t *testing.T) {
	for _, c := range []struct{ peer, forwarded, want string }{
		{"192.0.2.1:5", "198.51.100.7", "192.0.2.1/32"},
		{"127.0.0.1:5", "203.0.113.9, 198.51.100.7", "198.51.100.7/32"},
		{"10.0.0.1:5", "junk", "10.0.0.1/32"},
		{"[2001:db8:1:2::3]:5", "", "2001:db8:1::/48"},
	} {
		if got := Sender(&http.Request{RemoteAddr: c.peer, Header: http.Header{"X-Forwarded-For": {c.forwarded}}}); got.String() != c.want {
			t.Errorf("Sender(%s for %q) = %v, want %s", c.peer, c.forwarded, got, c.want)
		}
	}
}
