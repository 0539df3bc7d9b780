package signingkey

import (
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/textfile"
)

// Passphrase asks for the passphrase of an encrypted key file. It returns the line that a person
// typed, or all that a passphrase file holds.
type Passphrase func(file string) (string, error)

// PassphraseFile returns a Passphrase that reads a file, for a server whose passphrase is a
// credential of its service manager.
func PassphraseFile(file string) Passphrase {
	return func(string) (string, error) {
		b, err := readPrivate(file)
		if err != nil {
			return "", fmt.Errorf("reading passphrase: %w", err)
		}
		return string(b), nil
	}
}

// ReadPassphrase returns the passphrase in a file, for Encrypt.
func ReadPassphrase(file string) (string, error) {
	content, err := PassphraseFile(file)("")
	return passphraseIn(content), err
}

// passphraseIn returns the first line that is not blank, however its file was saved. Spaces in that
// line belong to the passphrase.
func passphraseIn(answer string) string {
	for line := range strings.SplitSeq(string(textfile.Decode([]byte(answer))), "\n") {
		if strings.TrimSpace(line) != "" {
			return line
		}
	}
	return literalFirstLine(answer)
}

// literalFirstLine returns the bytes before the first line end, with a byte order mark or the zero
// bytes of UTF-16. Keys exist that were encrypted with those, and their files must open them.
func literalFirstLine(answer string) string {
	line, _, _ := strings.Cut(answer, "\n")
	return strings.TrimSuffix(line, "\r")
}
