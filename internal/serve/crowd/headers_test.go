package crowd

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestUnfinishedHeadersAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q, s := make(queue), &http.Server{Handler: http.NotFoundHandler()} //nolint:gosec // the budget must work without a timeout
		l := Listen(q, 1000)
		CountHTTP(s)
		go func() { _ = s.Serve(l) }()
		for range 200 {
			theirs, ours := net.Pipe()
			defer theirs.Close()
			q <- visitor{ours, "192.0.2.1:1"}
			_, _ = io.WriteString(theirs, "GET / HTTP/1.1\r\nA: "+strings.Repeat("a", 16<<10))
		}
		close(q)
		synctest.Wait()
		if l.all > 128 {
			t.Errorf("%d connections hold 16 KiB of unfinished headers each, want at most 128", l.all)
		}
	})
}

func TestRepeatedHeadersAreRefused(t *testing.T) {
	s := &http.Server{Handler: http.NotFoundHandler(), ReadHeaderTimeout: time.Second}
	CountHTTP(s)
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/", nil)
	r.Header["A"] = make([]string, maxHeaders+1)
	if s.Handler.ServeHTTP(w, r); w.Code != http.StatusRequestHeaderFieldsTooLarge {
		t.Errorf("status %d, want 431", w.Code)
	}
}

func TestRequestEndsWithItsConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var running atomic.Int64
		q, s := make(queue), &http.Server{ReadHeaderTimeout: time.Hour, Handler: http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			running.Add(1)
			defer running.Add(-1)
			<-r.Context().Done()
		})}
		CountHTTP(s)
		go func() { _ = s.Serve(Listen(q, 4)) }()
		defer s.Close()
		for range 20 {
			theirs, ours := net.Pipe()
			defer theirs.Close()
			q <- visitor{ours, "192.0.2.1:1"}
			_, _ = io.WriteString(theirs, "GET / HTTP/1.1\r\nHost: a\r\n\r\n")
			_, _ = io.WriteString(theirs, "G")
			time.Sleep(2 * quiet)
		}
		close(q)
		if n := running.Load(); n != 4 {
			t.Errorf("%d requests run on a port with 4 connections", n)
		}
	})
}
