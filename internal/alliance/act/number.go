package act

import (
	"crypto/sha256"
	"fmt"
	"math/big"
	"strings"
)

// NumberDigits is the length of a Number. It holds 99 bits.
const NumberDigits = 30

// Number names an act that waits for signatures. One person reads it aloud and another types it.
type Number string

// Number returns the act's number under a version of root.json, which is zero before an alliance is founded. Two people who
// have the same number therefore have the same act and the same alliance.
func (a *Act) Number(rootID [sha256.Size]byte) Number {
	hash := a.Hash()
	sum := sha256.Sum256(fmt.Appendf(nil, "cityproof request\n%x\n%x\n", rootID, hash))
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
