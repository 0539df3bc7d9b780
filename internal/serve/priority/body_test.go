package priority_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/serve/priority"
)

func TestReaderCannotHoldASlotWithABody(t *testing.T) {
	echo := priority.New().Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.Copy(w, r.Body) }))
	for method, want := range map[string]string{http.MethodGet: "", http.MethodPost: "slow"} {
		w := httptest.NewRecorder()
		if echo.ServeHTTP(w, httptest.NewRequest(method, "/", strings.NewReader("slow"))); w.Body.String() != want {
			t.Errorf("%s: the handler read %q, want %q", method, w.Body, want)
		}
	}
}
