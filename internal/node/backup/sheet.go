package backup

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"

	"filippo.io/age"
	"golang.org/x/text/width"

	"github.com/cityproof/cityproof/internal/ground/textfile"
)

// SheetFile is the name in a node's Home under which a sheet waits if no terminal could show it.
const SheetFile = "backup-sheet.txt"

const (
	secretPrefix = "AGE-SECRET-KEY-1"
	signerLabel  = "Signed by:"
)

// Sheet is what a restore needs beside the folder.
type Sheet struct {
	identity *age.X25519Identity
	signer   string // as nameOf returns it
}

// nameOf returns 128 bits of a signing key's hash in hexadecimal, and four digits that check them.
func nameOf(key ed25519.PublicKey) string {
	sum := sha256.Sum256(append([]byte("cityproof backup signer 1\n"), key...))
	return withCheck(fmt.Sprintf("%X", sum[:16]))
}

func withCheck(digits string) string {
	sum := sha256.Sum256([]byte(digits))
	return fmt.Sprintf("%s%X", digits, sum[:2])
}

// format returns the text to print. It is also a file of identities for the program age.
func (s *Sheet) format(address, folder string, now time.Time) string {
	var groups []string
	for i := 0; i < len(s.signer); i += 4 {
		groups = append(groups, s.signer[i:i+4])
	}
	return fmt.Sprintf(`# Backup sheet of the Cityproof node at %s
# Made on %s, for the backup in %q.
#
# Print it, and keep it apart from the server and from the backup.
# Without it, the backup's keys, complaints and drafts can't be read. With it, anybody can.

%s
# %s %s

# To restore on a new machine, mount the backup and run:
#   cityproof-node restore FOLDER --dir NEW
# It asks for the two lines above, and for the passphrase of a pilot's root keys.
# If you have this sheet as a file, add --sheet FILE.
`, address, now.UTC().Format(time.DateOnly), folder, s.identity, signerLabel, strings.Join(groups, " "))
}

// ParseSheet reads a sheet's file, or its two lines as somebody has typed them.
func ParseSheet(text []byte) (*Sheet, error) {
	var lines []string
	secret, signer := -1, -1
	for line := range strings.Lines(string(textfile.Decode(text))) {
		switch line = squeezed(line); {
		case line == "":
			continue
		case strings.HasPrefix(line, squeezed(secretPrefix[:len(secretPrefix)-1])):
			secret = len(lines)
		case strings.HasPrefix(line, squeezed(signerLabel)):
			signer = len(lines)
		}
		lines = append(lines, line)
	}
	if secret < 0 || signer < 0 {
		return nil, fmt.Errorf("this is no backup sheet: it needs a line that begins with %s, and one with %q", secretPrefix, signerLabel)
	}
	s := &Sheet{}
	if err := setWrapped(lines[secret:], s.SetSecret); err != nil {
		return nil, err
	}
	return s, setWrapped(lines[signer:], s.SetSigner)
}

// setWrapped gives set the first line, and adds the next ones until its checksum fits, because a mail
// program may have wrapped it.
func setWrapped(lines []string, set func(string) error) (err error) {
	const maxPieces = 4
	for n := 1; n <= min(len(lines), maxPieces); n++ {
		if err = set(strings.Join(lines[:n], "")); err == nil {
			return nil
		}
	}
	return err
}

// squeezed drops all that a typist may vary.
func squeezed(line string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToUpper(r)
		}
		return -1
	}, width.Fold.String(line))
}

// SetSecret takes the sheet's first line, with or without its fixed beginning. Its error never quotes it.
func (s *Sheet) SetSecret(line string) error {
	const digits = 58
	line = strings.TrimPrefix(squeezed(line), "AGESECRETKEY")
	if len(line) == digits+1 { // with the 1 that ends the beginning
		line = line[1:]
	}
	line = strings.NewReplacer("O", "0", "I", "L", "1", "L", "B", "8").Replace(line) // Bech32 has none of these.
	identity, err := age.ParseX25519Identity(secretPrefix + line)
	if err != nil {
		return errors.New("the sheet's line " + secretPrefix + "… is mistyped: a character is wrong or missing")
	}
	s.identity = identity
	return nil
}

// SetSigner takes the sheet's second line, with or without its label.
func (s *Sheet) SetSigner(line string) error {
	const digits = 32
	line = strings.TrimPrefix(squeezed(line), squeezed(signerLabel))
	line = strings.NewReplacer("O", "0", "I", "1", "L", "1").Replace(line)
	if len(line) < digits || withCheck(line[:digits]) != line {
		return fmt.Errorf("the sheet's line %q is mistyped: a character is wrong or missing", signerLabel)
	}
	s.signer = line
	return nil
}

func (s *Sheet) recipient() string { return s.identity.Recipient().String() }
