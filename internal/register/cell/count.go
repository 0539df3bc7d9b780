package cell

import (
	"errors"
	"strconv"
	"strings"
)

var (
	errWhole     = errors.New("it is not a whole number")
	errLarge     = errors.New("it is too large")
	errThousands = errors.New("its three zeros could be decimals or thousands")
)

// Count reads a whole number below 2^31, perhaps with marks between thousands, a fraction of
// zeros, or a word for devices behind it. A bare "3.000" or "3,000" is refused: it may be three.
func Count(s string) (uint32, error) {
	if len(s) > maxShort {
		return 0, errWhole
	}
	number, word := cutNumber(fold(s))
	if word != "" && !is("counted", word) {
		return 0, errWhole
	}
	return whole(number, word != "")
}

// cutNumber splits a folded cell after the digits and marks that it begins with.
func cutNumber(s string) (number, rest string) {
	rest = strings.TrimLeft(s, "0123456789.,' ")
	return strings.TrimSpace(s[:len(s)-len(rest)]), rest
}

// whole reads digits and marks as a whole number. Programs write 3.000 for three, but people who
// add a word do not, so inProse reads it as thousands.
func whole(s string, inProse bool) (uint32, error) {
	digits, rest := cutDigits(s)
	if digits == "" {
		return 0, errWhole
	}
	grouped := len(digits) <= 3 && digits[0] != '0'
	if grouped && !inProse && (rest == ".000" || rest == ",000") {
		return 0, errThousands
	}
	var mark byte
	for grouped && rest != "" && (mark == 0 || rest[0] == mark) {
		group, after := cutDigits(rest[1:])
		if len(group) != 3 {
			break
		}
		mark = rest[0]
		digits += group
		rest = after
	}
	if rest != "" {
		point := (rest[0] == '.' || rest[0] == ',') && rest[0] != mark
		if !point || len(rest) == 1 || strings.Trim(rest[1:], "0") != "" {
			return 0, errWhole
		}
	}
	n, err := strconv.ParseUint(digits, 10, 31)
	if err != nil {
		return 0, errLarge
	}
	return uint32(n), nil
}
