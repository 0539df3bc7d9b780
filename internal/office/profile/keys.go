package profile

import (
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
)

// numberedLabel matches the labels that say nothing but a key's number, and whether a server holds it.
var numberedLabel = lazy.Regexp(`^(officer|served)-[1-9][0-9]{0,3}$`)

// DefaultLabel returns the label of a new key for which nobody has given one. An officer's label is public
// for ever, and she may have named the file after herself. So only a name such as officer-2.key counts.
func DefaultLabel(role signingkey.Role, file string) string {
	if role != signingkey.Publisher {
		return string(role)
	}
	if name := strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)); numberedLabel.MatchString(name) {
		return name
	}
	return FirstOfficer
}

// FirstOfficer is the label of an officer's key that has no other. A city's entry gives such a key the next free number.
const FirstOfficer = "officer-1"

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
