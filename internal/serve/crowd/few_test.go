package crowd_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/serve/crowd"
)

func TestAtMost(t *testing.T) {
	var h http.Handler
	var got []int
	ask := func(from, path string) {
		r, w := httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil), httptest.NewRecorder()
		r.RemoteAddr = from
		h.ServeHTTP(w, r)
		got = append(got, w.Code)
	}
	h = crowd.AtMost(1, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/long" {
			ask("192.0.2.1:2", "/")
			ask("198.51.100.1:2", "/")
		}
	}))
	ask("192.0.2.1:1", "/long")
	ask("192.0.2.1:3", "/")
	if want := []int{429, 200, 200, 200}; !slices.Equal(got, want) {
		t.Errorf("the answers are %v, want %v", got, want)
	}
}
