package frame

import (
	"io"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/register/hostname"
)

// policy is the Content-Security-Policy. It names no other origin, not even for the map.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; connect-src 'self'; " +
	"form-action 'self'; frame-ancestors 'none'; base-uri 'none'; img-src 'self'"

// Guard sets the headers of a private page. It reports whether a request is addressed to an origin
// and, unless it only reads, comes from a form there.
func Guard(w http.ResponseWriter, r *http.Request, origin string) bool {
	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	origin = hostname.InURL(origin)
	scheme, host, _ := strings.Cut(origin, "://")
	return hostname.Spell(scheme, r.Host) == host && (reads || r.Method == http.MethodPost && comesFrom(r, origin))
}

// comesFrom also believes Fetch metadata, which no page can set. A browser hides the origin of a page's own form if a
// proxy has added "Referrer-Policy: no-referrer".
func comesFrom(r *http.Request, origin string) bool {
	said := r.Header.Get("Origin")
	return hostname.InURL(said) == origin || said == "null" && r.Header.Get("Sec-Fetch-Site") == "same-origin"
}

// AnswerEarly lets a form be answered before all of it has arrived. Call passOver after the answer. It drops the rest, because
// a browser reads no answer before it has sent everything, and would show a broken connection in place of the page.
func AnswerEarly(w http.ResponseWriter, r *http.Request) (passOver func()) {
	_ = http.NewResponseController(w).EnableFullDuplex() // Without it, the connection is closed instead.
	return func() {
		if http.NewResponseController(w).Flush() == nil {
			_, _ = io.Copy(io.Discard, r.Body) // The server's ReadTimeout bounds it.
		}
	}
}
