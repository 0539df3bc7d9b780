package mirror_test

import (
	"crypto/sha256"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
)

// A log shows a branch without its bodies, which the mirror stores and may drop again.
func TestT39NoCacheKeepsWhatAMirrorHasNotSigned(t *testing.T) {
	w, mux := newWorld(t), http.NewServeMux()
	tileserver.New(priority.New(), slog.New(slog.DiscardHandler)).Mirror(mux, "", w.mirror)
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	branch := w.log.GoOn(w.city, 1)
	branch.Declare(300, "officer-2")
	clear(branch.Files)
	w.sources = []mirror.Source{&source{Log: branch}}
	if w.follow() == nil {
		t.Fatal("the mirror signed the branch")
	}
	for path, want := range map[string]bool{"0/000.p/1": true, "entries/000.p/1": true, "0/000": false, "entries/000": false, "1/000.p/1": false} {
		answer := httptest.NewRecorder()
		mux.ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, fmt.Sprintf("/mirror/%x/tile/%s", sha256.Sum256([]byte(w.city.Origin)), path), nil))
		if cache := answer.Header().Get("Cache-Control"); answer.Code != http.StatusOK || strings.Contains(cache, "immutable") != want {
			t.Errorf("%s: %d with %q, want 200 and immutable %t", path, answer.Code, cache, want)
		}
	}
}
