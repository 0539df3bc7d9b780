package mirror

import (
	"context"
	"io"
	"net/http"
	"sync/atomic"
)

// Metered wraps the transport of Sources, so that a log is charged for every byte read, even if the answer can't be
// parsed.
func Metered(t http.RoundTripper) http.RoundTripper { return metered{t} }

type metered struct{ http.RoundTripper }

// meterKey is the context key of an *atomic.Int64 that counts the bytes read.
type meterKey struct{}

// RoundTrip implements http.RoundTripper.
func (m metered) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := m.RoundTripper.RoundTrip(r)
	if read, ok := r.Context().Value(meterKey{}).(*atomic.Int64); ok && err == nil {
		resp.Body = meteredBody{resp.Body, read}
	}
	return resp, err
}

type meteredBody struct {
	io.ReadCloser
	read *atomic.Int64
}

func (b meteredBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.read.Add(int64(n))
	return n, err
}

// withMeter returns a context for a request and a counter of its answer's bytes.
func withMeter(ctx context.Context) (context.Context, *atomic.Int64) {
	read := new(atomic.Int64)
	return context.WithValue(ctx, meterKey{}, read), read
}
