package app

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office/connect"
)

// WriteFile replaces a public file atomically.
func WriteFile(path string, b []byte) error { return durable.WriteFile(path, b, 0o644) }

// ReadLimited reads a file of at most limit bytes, as it is.
func ReadLimited(file string, limit int64) ([]byte, error) { return userfile.Read(file, limit) }

// ReadYAML reads a YAML file for a parser that takes only UTF-8.
func ReadYAML(file string, limit int64) ([]byte, error) {
	b, err := userfile.ReadText(file, limit)
	if err != nil {
		return nil, err
	}
	if b, err = textfile.YAML(b); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return b, nil
}

// ReadSigned is connect.ReadSigned.
func ReadSigned(file string, limit int64, normalise func([]byte) []byte) ([]byte, error) {
	return connect.ReadSigned(file, limit, normalise)
}
