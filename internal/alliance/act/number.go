package act

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"math/big"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// NumberDigits is the length of a Number. It holds 99 bits.
const NumberDigits = 30

// Number names an act that waits for signatures. One person reads it aloud and another types it.
type Number string

// Request is an act that waits at the registry's node.
type Request struct {
	*Act
	// Salt is chosen at random by the first sender, once the act is fixed. Otherwise whoever wrote the act could prepare a second
	// one with the same number, and a stranger could guess the number.
	Salt [16]byte
}

// Format returns the salt in hex, a line feed, and the act.
func (r *Request) Format() []byte { return fmt.Appendf(nil, "%x\n%s", r.Salt, r.Act.Format()) }

// MaxRequest is the most bytes of a Request.
const MaxRequest = 2*len(Request{}.Salt) + 1 + declaration.MaxEntry

// ParseRequest reads what Request.Format writes.
func ParseRequest(b []byte) (r *Request, err error) {
	line, file, _ := bytes.Cut(b, []byte("\n"))
	r = &Request{}
	salt, _ := hex.DecodeString(string(line)) // The comparison finds all that is wrong.
	if copy(r.Salt[:], salt); string(line) != hex.EncodeToString(r.Salt[:]) {
		return nil, errors.New("reading request: it does not begin with a salt")
	}
	if r.Act, err = Parse(file); err != nil {
		return nil, err
	}
	return r, nil
}

// Number returns the request's number under a version of root.json, which is zero before an alliance is founded. Two people who
// have the same number have the same act and the same root.json. That does not show that root.json is the alliance's.
func (r *Request) Number(rootID [sha256.Size]byte) Number {
	sum := sha256.Sum256(fmt.Appendf(nil, "cityproof request\n%x\n%x\n%x\n", rootID, r.Hash(), r.Salt))
	digits := fmt.Sprintf("%0*d", NumberDigits, new(big.Int).SetBytes(sum[:]))
	return Number(digits[len(digits)-NumberDigits:])
}

// ReadNumber reads a number as people type it: with any spaces and hyphens.
func ReadNumber(s string) (Number, error) {
	digits := strings.NewReplacer(" ", "", "-", "").Replace(s)
	if len(digits) != NumberDigits || strings.Trim(digits, "0123456789") != "" {
		return "", fmt.Errorf("a request's number has %d digits", NumberDigits)
	}
	return Number(digits), nil
}

// Groups returns the digits in groups of five.
func (n Number) Groups() (groups []string) {
	for s := string(n); len(s) >= 5; s = s[5:] {
		groups = append(groups, s[:5])
	}
	return groups
}

func (n Number) String() string { return strings.Join(n.Groups(), "-") }
