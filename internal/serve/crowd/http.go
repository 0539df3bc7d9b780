package crowd

import (
	"context"
	"net"
	"net/http"
	"time"
)

type connKey struct{}

// maxHeaders bounds a request's header fields. Short ones take ten times their size in memory.
const maxHeaders = 100

// CountHTTP makes a server that listens on a Listener count its open requests and unread answers.
func CountHTTP(s *http.Server) {
	s.ConnContext = func(ctx context.Context, c net.Conn) context.Context {
		counted := c.RemoteAddr().(addr).conn
		ctx, cancel := context.WithCancel(ctx)
		counted.update(func(u *usage) { u.http, counted.cancel = true, cancel })
		return context.WithValue(ctx, connKey{}, counted)
	}
	s.MaxHeaderBytes = maxHeaderBytes
	next := s.Handler
	s.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fields := len(r.Trailer)
		for _, values := range r.Header {
			fields += len(values)
		}
		if fields > maxHeaders {
			w.Header().Set("Connection", "close")
			_ = http.NewResponseController(w).SetReadDeadline(time.Now()) // Otherwise the server keeps them while it waits for the body.
			http.Error(w, "too many header fields", http.StatusRequestHeaderFieldsTooLarge)
			return
		}
		c := r.Context().Value(connKey{}).(*conn)
		defer c.beginRequest()()
		next.ServeHTTP(countingWriter{w, c}, r)
	})
}

type countingWriter struct {
	http.ResponseWriter
	conn *conn
}

// Write implements http.ResponseWriter.
func (w countingWriter) Write(b []byte) (int, error) {
	w.conn.addUnread(len(b))
	defer w.conn.addUnread(-len(b))
	return w.ResponseWriter.Write(b)
}

// Unwrap lets handlers set deadlines through http.ResponseController.
func (w countingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
