package coordinates

import (
	"errors"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

var (
	// ErrThousands is the error for a number such as 155.000 or 155,000. [System.Point] can often
	// tell which it is from the other coordinate, and [Degrees] has no thousands.
	ErrThousands = errors.New("its last three digits could be decimals or thousands")

	errNumber = errors.New("it is not a number")
)

// Number reads a coordinate of a grid, with a decimal point or comma. Marks between thousands are
// taken where they can be nothing else, as in 1.234.567, 155,000.5 and 2'600'000.
func Number(s string) (float64, error) {
	n, err := readNumber(s)
	switch {
	case err != nil:
		return 0, err
	case n.doubtful:
		return 0, ErrThousands
	}
	return n.value, nil
}

type number struct {
	value    float64
	point    byte // the decimal mark, or 0
	doubtful bool // the decimal mark could be a mark between thousands
}

func readNumber(s string) (number, error) {
	if len(s) > maxCell {
		return number{}, errNumber
	}
	s, negative := cutSign(fold(s))
	d, rest := cutDecimal(s)
	var n number
	if d.fraction != "" {
		n.point = s[len(d.whole)]
	}
	n.doubtful = rest == "" && len(d.fraction) == 3 && beginsGroups(d.whole)
	if rest != "" {
		var ok bool
		if d, ok = d.shifted(rest); !ok {
			d, n.point = ungroup(s)
		}
	}
	if d.empty() {
		return number{}, errNumber
	}
	var err error
	n.value, err = strconv.ParseFloat(d.whole+"."+d.fraction, 64)
	if err != nil {
		return number{}, errNumber
	}
	if negative {
		n.value = -n.value
	}
	return n, nil
}

func beginsGroups(digits string) bool { return digits != "" && len(digits) <= 3 && digits[0] != '0' }

// ungroup reads a number with marks between thousands. It returns an empty decimal if s is none.
func ungroup(s string) (d decimal, point byte) {
	whole, rest := cutDigits(s)
	if !beginsGroups(whole) || rest == "" || !strings.Contains(".,' ", rest[:1]) {
		return decimal{}, 0
	}
	mark := rest[0]
	for rest != "" && rest[0] == mark {
		var group string
		group, rest = cutDigits(rest[1:])
		if len(group) != 3 {
			return decimal{}, 0
		}
		whole += group
	}
	d, after := cutDecimal(whole + rest)
	switch {
	case after != "":
		return decimal{}, 0
	case rest != "":
		point = rest[0]
	}
	return d, point
}

// decimal is the digits of a number before and after its point.
type decimal struct{ whole, fraction string }

func (d decimal) empty() bool { return d == decimal{} }

// cutDecimal splits s after the number that it begins with.
func cutDecimal(s string) (d decimal, rest string) {
	d.whole, rest = cutDigits(s)
	if rest != "" && (rest[0] == '.' || (rest[0] == ',' && d.whole != "")) {
		if fraction, after := cutDigits(rest[1:]); fraction != "" {
			d.fraction, rest = fraction, after
		}
	}
	return d, rest
}

func cutDigits(s string) (digits, rest string) {
	i := 0
	for i < len(s) && s[i] >= '0' && s[i] <= '9' {
		i++
	}
	return s[:i], s[i:]
}

func cutSign(s string) (rest string, negative bool) {
	if s != "" && (s[0] == '-' || s[0] == '+') {
		return s[1:], s[0] == '-'
	}
	return s, false
}

// integer returns the value of a few digits.
func integer(digits string) (n int64) {
	for _, c := range []byte(digits) {
		n = n*10 + int64(c-'0')
	}
	return n
}

// fold trims s, and gives each digit and mark one spelling.
func fold(s string) string { return strings.TrimSpace(strings.Map(foldRune, s)) }

func foldRune(r rune) rune {
	switch {
	case r < utf8.RuneSelf:
		return r
	case r >= '！' && r <= '～':
		return r - '！' + '!'
	case r >= '٠' && r <= '٩':
		return r - '٠' + '0'
	case r >= '۰' && r <= '۹':
		return r - '۰' + '0'
	case unicode.IsSpace(r):
		return ' '
	case unicode.Is(unicode.Cf, r):
		return -1 // such as the marks of direction around numbers in Arabic text
	}
	switch r {
	case '−', '‐', '‑', '‒', '–':
		return '-'
	case '٫':
		return '.'
	case '،', '、':
		return ','
	case 'º', '˚', '度', '도':
		return '°'
	case '′', '’', '‘', '´', '٬', '分', '분':
		return '\''
	case '″', '”', '“', '秒', '초':
		return '"'
	}
	return r
}
