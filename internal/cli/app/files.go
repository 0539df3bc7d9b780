package app

import (
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/ledger/durable"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/register/textfile"
)

// WriteFile replaces a public file atomically.
func WriteFile(path string, b []byte) error { return durable.WriteFile(path, b, 0o644) }

// TooLargeHint follows a *userfile.TooLargeError.
const TooLargeHint = "check that this is the right file; docs/limits.md says what to do beyond each limit"

// ReadLimited reads a file of at most limit bytes, as it is.
func ReadLimited(file string, limit int64) ([]byte, error) { return userfile.Read(file, limit) }

// ReadSigned reads a file of signed bytes that may have been mailed, and returns what its strict
// parser takes. normalise is textfile.Lines or textfile.Trim. A file that is too large is refused
// with the exit code of any other that is damaged.
func ReadSigned(file string, limit int64, normalise func([]byte) []byte) ([]byte, error) {
	b, err := userfile.ReadText(file, limit)
	if errors.As(err, new(*userfile.TooLargeError)) {
		return nil, Refused(err, TooLargeHint)
	}
	if err != nil {
		return nil, err
	}
	return normalise(b), nil
}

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
