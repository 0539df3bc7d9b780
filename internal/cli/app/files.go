package app

import (
	"io"
	"os"

	"github.com/cityproof/cityproof/internal/ledger/durable"
)

// WriteFile replaces a public file atomically.
func WriteFile(path string, b []byte) error { return durable.WriteFile(path, b, 0o644) }

// ReadLimited reads up to limit+1 bytes of a file. The extra byte lets the parser reject a file that is too long.
func ReadLimited(file string, limit int64) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	return io.ReadAll(io.LimitReader(f, limit+1))
}
