package grpcapi

import (
	"fmt"
	"io"

	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
)

// maxValue limits one JSON value in a request, in bytes: one gRPC message as text. Each value is buffered whole before
// it is parsed, and a request may hold many.
const maxValue = 2 * maxMessage

// json reads and writes the messages of the REST API.
type json struct{ runtime.JSONPb }

// NewDecoder implements runtime.Marshaler.
func (j *json) NewDecoder(r io.Reader) runtime.Decoder {
	value := &valueReader{r: r}
	d := j.JSONPb.NewDecoder(value)
	return runtime.DecoderFunc(func(v any) error {
		value.left = maxValue
		return d.Decode(v)
	})
}

// valueReader limits the bytes read per JSON value.
type valueReader struct {
	r    io.Reader
	left int
}

var errLargeValue = fmt.Errorf("a JSON value is too large: the limit is %d bytes", maxValue)

func (v *valueReader) Read(b []byte) (int, error) {
	if v.left <= 0 {
		return 0, errLargeValue
	}
	n, err := v.r.Read(b[:min(len(b), v.left)])
	v.left -= n
	return n, err
}
