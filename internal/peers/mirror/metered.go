package mirror

import (
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"net/http"
	"sync/atomic"
)

// Metered wraps the transport of Sources, so that a log is charged for every byte read, even if the answer can't be
// parsed.
func Metered(t http.RoundTripper) http.RoundTripper { return metered{t} }

type metered struct{ http.RoundTripper }

// meterKey is the context key of a func(int) that is told of all bytes read.
type meterKey struct{}

// RoundTrip implements http.RoundTripper.
func (m metered) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := m.RoundTripper.RoundTrip(r)
	count, ok := r.Context().Value(meterKey{}).(func(int))
	if !ok || err != nil {
		return resp, err
	}
	resp.Body = meteredBody{resp.Body, resp.Body, count, r.Context().Err}
	if resp.Header.Get("Content-Encoding") == "gzip" { // The inflated bytes count too, because they fill the memory.
		inflated, err := gzip.NewReader(resp.Body)
		if err != nil {
			return nil, errors.Join(err, resp.Body.Close())
		}
		inflated.Multistream(false)
		resp.Header.Del("Content-Encoding")
		resp.Body, resp.ContentLength = meteredBody{inflated, resp.Body, count, r.Context().Err}, -1
	}
	return resp, nil
}

type meteredBody struct {
	io.Reader
	io.Closer
	count   func(int)
	stopped func() error
}

func (b meteredBody) Read(p []byte) (int, error) {
	n, err := b.Reader.Read(p)
	b.count(n)
	return n, cmp.Or(err, b.stopped())
}

// counting returns a context whose requests tell count, and any counter of ctx, how many bytes they read.
func counting(ctx context.Context, count func(int)) context.Context {
	if outer, ok := ctx.Value(meterKey{}).(func(int)); ok {
		return context.WithValue(ctx, meterKey{}, func(n int) { outer(n); count(n) })
	}
	return context.WithValue(ctx, meterKey{}, count)
}

// withMeter returns a context for a request and a counter of its answer's bytes.
func withMeter(ctx context.Context) (context.Context, *atomic.Int64) {
	read := new(atomic.Int64)
	return counting(ctx, func(n int) { read.Add(int64(n)) }), read
}

var errBudget = errors.New("the answers are larger than their budget")

// withBudget returns a context that ends with errBudget when its requests have read more than limit bytes.
func withBudget(ctx context.Context, limit int64) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	var read atomic.Int64
	return counting(ctx, func(n int) {
		if read.Add(int64(n)) > limit {
			cancel(errBudget)
		}
	}), func() { cancel(nil) }
}
