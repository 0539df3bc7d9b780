package grpcapi

import (
	"errors"
	"io"
	"strings"
	"testing"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
)

// endless is a JSON string that never ends.
type endless struct{ read int }

func (e *endless) Read(b []byte) (int, error) {
	for i := range b {
		b[i] = 'A'
	}
	e.read += len(b)
	return len(b), nil
}

// T-45: a visitor sends one value without end. It is dropped while it is small; many values that are none too large are taken.
func TestT45JSONValueWithoutEnd(t *testing.T) {
	long := &endless{}
	err := (&json{}).NewDecoder(io.MultiReader(strings.NewReader(`{"submission":{"envelope":"`), long)).Decode(&ledgerv1.PublishBatchRequest{})
	if !errors.Is(err, errLargeValue) || long.read > 2*maxValue {
		t.Errorf("after %d bytes: %v, want at most %d", long.read, err, maxValue)
	}
	value := `{"submission":{"envelope":"` + strings.Repeat("AAAA", maxValue/8) + `"}}`
	d := (&json{}).NewDecoder(strings.NewReader(strings.Repeat(value, 5)))
	for i := range 5 {
		if err := d.Decode(&ledgerv1.PublishBatchRequest{}); err != nil {
			t.Fatalf("value %d: %v", i, err)
		}
	}
	if err := d.Decode(&ledgerv1.PublishBatchRequest{}); !errors.Is(err, io.EOF) {
		t.Errorf("at the end: %v", err)
	}
}
