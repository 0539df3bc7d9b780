package withholding

import (
	"bytes"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/ground/textfile"
)

// These checks read a file's content. Its name is not enough, because whoever can write to the
// folder can rename a file or link to it.
var (
	secretLine  = lazy.Regexp(`(?m)^(cityproof-key |cityproof-withheld/|-----BEGIN (AGE |[A-Z ]*PRIVATE KEY))`)
	withheldKey = lazy.Regexp(`(?m)(^|[{,])[\s"'-]*withheld["']?\s*:`)
)

// maxSecretFile is more than the size of any key or withheld value.
const maxSecretFile = 1 << 20

// IsSecretFile reports whether a file is a private key or a withheld value, in any form in which
// such a file is read. It would pass for a table of one column.
func IsSecretFile(file []byte) bool {
	return len(file) < maxSecretFile && secretLine.Match(textfile.Trim(file))
}

// MayBePrivate reports whether a text of any size has a private key or a withheld value in it, or
// may be a draft that holds values to be withheld. Such a file must not become an attachment.
func MayBePrivate(file []byte) bool {
	text := textfile.Trim(file)
	if !utf8.Valid(text) {
		return false
	}
	// The expressions take seconds for a long report, so each sees only a text with its first words.
	has := func(words string) bool { return bytes.Contains(text, []byte(words)) }
	hasLine := (has("cityproof-") || has("-----BEGIN ")) && secretLine.Match(text)
	return hasLine || has("withheld") && withheldKey.Match(text)
}
