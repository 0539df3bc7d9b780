package canonical

import (
	"encoding/base64"
	"slices"
	"strconv"
)

// AppendString appends s as a JSON string with RFC 8785's escapes. s must be
// valid UTF-8.
func AppendString(b []byte, s string) []byte {
	const hexDigits = "0123456789abcdef"
	b = append(slices.Grow(b, len(s)+2), '"')
	for {
		n := plainLength(s)
		b = append(b, s[:n]...)
		if n == len(s) {
			return append(b, '"')
		}

		switch c := s[n]; {
		case c == '"' || c == '\\':
			b = append(b, '\\', c)
		case shortEscape(c) != 0:
			b = append(b, '\\', shortEscape(c))
		default:
			b = append(b, '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&15])
		}
		s = s[n+1:]
	}
}

// plainLength returns how many of a text's first bytes stand for themselves in a JSON string. It looks at
// eight at a time, because every body and every receipt passes through it several times.
func plainLength[Text string | []byte](s Text) int {
	const ones, highBits = 0x0101010101010101, 0x8080808080808080
	n := 0
	for ; n+8 <= len(s); n += 8 {
		b := s[n : n+8]
		word := uint64(b[0]) | uint64(b[1])<<8 | uint64(b[2])<<16 | uint64(b[3])<<24 |
			uint64(b[4])<<32 | uint64(b[5])<<40 | uint64(b[6])<<48 | uint64(b[7])<<56

		// A byte below 0x80 gets its high bit only if the subtraction borrows.
		borrows := (word - ones*0x20) | ((word ^ ones*'"') - ones) | ((word ^ ones*'\\') - ones)
		if borrows&^word&highBits != 0 {
			break
		}
	}

	for n < len(s) && s[n] >= 0x20 && s[n] != '"' && s[n] != '\\' {
		n++
	}
	return n
}

// AppendInteger appends n in decimal. n must be within ±MaxInteger.
func AppendInteger(b []byte, n int64) []byte { return strconv.AppendInt(b, n, 10) }

// AppendBytes appends p as a JSON string of standard base64 with padding.
func AppendBytes(b, p []byte) []byte {
	b = append(b, '"')
	b = base64.StdEncoding.AppendEncode(b, p)
	return append(b, '"')
}
