package grpcapi

import (
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/serve/priority"
)

type deadlineRecorder struct {
	*httptest.ResponseRecorder
	read time.Duration
}

func (w *deadlineRecorder) SetReadDeadline(at time.Time) error { w.read = time.Until(at); return nil }

func TestPublishersPassAFullGateAndUploadsGetTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gate := priority.New()
		for range runtime.GOMAXPROCS(0) {
			if _, err := gate.Read(t.Context(), priority.Lane{}); err != nil {
				t.Fatal(err)
			}
		}
		h := Limited(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, err := io.Copy(io.Discard, r.Body); err != nil {
				w.WriteHeader(http.StatusBadRequest)
			}
		}), gate, time.Second)
		for _, tc := range []struct {
			method, path string
			size, status int
			read         time.Duration
		}{
			{"GET", "log", 0, 200, 0},
			{"GET", "next-subject/dep", 0, 200, 0},
			{"GET", "declarations", 0, 503, 0},
			{"GET", "receipts/1.receipt", 0, 503, 0},
			{"POST", "declarations", maxRESTCall, 200, 0},
			{"POST", "declarations", maxRESTCall + 1, 400, 0},
			{"POST", "declarations:batch", maxRESTCall + 1, 200, 10 * time.Second},
			{"POST", "attachments", maxRESTCall + 1, 200, 10 * time.Second},
		} {
			w := &deadlineRecorder{ResponseRecorder: httptest.NewRecorder()}
			h.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), tc.method, "/api/v1/"+tc.path, strings.NewReader(strings.Repeat(" ", tc.size))))
			if w.Code != tc.status || w.read != tc.read {
				t.Errorf("%+v: got status %d and %v to read", tc, w.Code, w.read)
			}
		}
	})
}
