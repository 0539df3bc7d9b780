package grpcapi

import (
	"errors"
	"io"

	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
)

// maxValue bounds one JSON value that a visitor sends, in bytes: a message of gRPC, as text. All of it lies in memory before it is looked
// at, however many may follow in one request.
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

// valueReader reads so many bytes until it is told that another value begins.
type valueReader struct {
	r    io.Reader
	left int
}

var errLargeValue = errors.New("a JSON value is too large")

func (v *valueReader) Read(b []byte) (int, error) {
	if v.left <= 0 {
		return 0, errLargeValue
	}
	n, err := v.r.Read(b[:min(len(b), v.left)])
	v.left -= n
	return n, err
}
