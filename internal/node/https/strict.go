package https

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/cityproof/cityproof/internal/register/hostname"
)

// strictForAYear binds only the host that was asked. Other names below it may be somebody else's.
const strictForAYear = "max-age=31536000"

// Strict tells browsers to stay on HTTPS (HSTS, RFC 6797), in each answer that goes out over TLS.
// It spares localhost, where a browser would then refuse plain HTTP on every port.
func Strict(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.TLS != nil && !isLocalhost(r.Host) {
			w.Header().Set("Strict-Transport-Security", strictForAYear)
		}
		next.ServeHTTP(w, r)
	})
}

func isLocalhost(hostPort string) bool {
	name := (&url.URL{Host: hostname.Spell("", hostPort)}).Hostname()
	return name == "localhost" || strings.HasSuffix(name, ".localhost")
}
