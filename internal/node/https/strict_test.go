package https

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestOnlyPublicNamesOverTLSAreRemembered(t *testing.T) {
	for address, want := range map[string]string{
		"https://register.example/":       "max-age=31536000",
		"https://localhost.example:8443/": "max-age=31536000",
		"http://register.example/":        "",
		"https://localhost/":              "",
		"https://LocalHost.:8443/":        "",
		"https://desks.localhost:8443/":   "",
	} {
		w := httptest.NewRecorder()
		Strict(http.NotFoundHandler()).ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, address, nil))
		if got := w.Header().Get("Strict-Transport-Security"); got != want {
			t.Errorf("%s has %q, want %q", address, got, want)
		}
	}
}
