package profile

import (
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
)

// LabelFrom derives a key label from a file name.
func LabelFrom(path string) string {
	base := strings.ToLower(strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)))
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'a' && r <= 'z', r >= '0' && r <= '9', r == '-':
			return r
		case r == '_', r == ' ', r == '.':
			return '-'
		}
		return -1
	}, base)
}

// MakeKey generates a key and writes its file, encrypted with the passphrase from choose. If choose is
// nil, the file is not encrypted.
func MakeKey(file string, role signingkey.Role, label string, alg signingkey.Algorithm, choose func() (string, error)) (*signingkey.Key, error) {
	key, err := signingkey.Generate(role, label, alg)
	if err != nil {
		return nil, office.Misuse.Of(err, "the label names an office, never a person; for example: cityproof keygen officer-2.key --label officer-2")
	}
	return key, SaveKey(file, key, choose)
}

// SaveKey writes a new key file, as MakeKey does.
func SaveKey(file string, key *signingkey.Key, choose func() (string, error)) error {
	content := key.Format()
	if choose != nil {
		pass, err := choose()
		if err != nil {
			return err
		}
		if content, err = key.Encrypt(pass); err != nil {
			return err
		}
	}
	return signingkey.WriteFile(file, content)
}
