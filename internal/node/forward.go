package node

import (
	"log/slog"
	"net"
	"net/http"
	"net/http/httputil"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/serve/crowd"
)

// forwardLeft passes requests for the cities that have left a pilot to their own nodes, and all
// others to next. A log's address is part of its name, so it must go on working.
func (n *node) forwardLeft(next http.Handler) http.Handler {
	transport := &http.Transport{
		DialContext:     network.Dialer(n.opts.Network, &net.Dialer{Timeout: 30 * time.Second}),
		IdleConnTimeout: 90 * time.Second,
	}
	for _, city := range n.cfg.Left {
		base, rest := n.cfg.Members[0].BasePath+"/"+city.Members[0].City, next
		proxy := http.StripPrefix(base, &httputil.ReverseProxy{
			Transport: transport,
			Rewrite: func(r *httputil.ProxyRequest) {
				r.Out.URL.Scheme, r.Out.URL.Host = "http", city.HTTP.Listen
				r.Out.Header.Set("X-Forwarded-For", crowd.Sender(r.In).Addr().String())
			},
			ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) {
				http.Error(w, "This city has left the pilot, and its own node does not answer.", http.StatusBadGateway)
			},
			ErrorLog: slog.NewLogLogger(n.opts.Logger.Handler(), slog.LevelDebug),
		})
		next = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.URL.Path == base:
				http.Redirect(w, r, base+"/", http.StatusTemporaryRedirect)
			case strings.HasPrefix(r.URL.Path, base+"/"):
				// That node's redirects have the public path already.
				if rewriter, ok := w.(*redirectWriter); ok {
					w = rewriter.ResponseWriter
				}
				proxy.ServeHTTP(w, r)
			default:
				rest.ServeHTTP(w, r)
			}
		})
	}
	return next
}
