package mirror

import (
	"compress/gzip"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
)

func TestBudgetCountsInflatedBytes(t *testing.T) {
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Encoding", "gzip")
		z := gzip.NewWriter(w)
		_, _ = z.Write(make([]byte, 4<<20))
		_ = z.Close()
	}))
	defer srv.Close()
	web, err := client.NewWeb(srv.URL, client.HTTPOptions{Transport: Metered(srv.Client().Transport), Tries: 1})
	if err != nil {
		t.Fatal(err)
	}
	for budget, want := range map[int64]int{1 << 20: 0, 8 << 20: 4 << 20} {
		ctx, cancel := withBudget(t.Context(), budget)
		got, err := web.Get(ctx, "file", 16<<20)
		if cancel(); len(got) != want {
			t.Errorf("with a budget of %d: %d bytes, %v, want %d", budget, len(got), err, want)
		}
	}
}
