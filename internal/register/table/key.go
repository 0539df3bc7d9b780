package table

import (
	"fmt"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// Key returns the form in which heads are compared: without case, accents, width forms and outer
// spaces, and with one space for inner white space. The marks of Hangul and kana stay, as they make
// other letters.
func Key(head string) string {
	if isASCII(head) {
		return Squash(strings.ToLower(head))
	}
	bare := strings.Map(func(r rune) rune {
		switch {
		case r >= 0x300 && r <= 0x36f, // the accents of Latin, Greek and Cyrillic
			r >= 0x64b && r <= 0x65f, r == 0x670, r == 0x640, // Arabic vowel marks and tatweel
			unicode.Is(unicode.Cf, r):
			return -1
		case r == 'ı':
			return 'i' // its capital is the plain I
		}
		return r
	}, norm.NFKD.String(cases.Fold().String(norm.NFKD.String(head))))
	return oneLine(norm.NFC.String(bare))
}

func isASCII[T string | []byte](s T) bool {
	for i := range len(s) {
		if s[i] >= 0x80 {
			return false
		}
	}
	return true
}

// nameColumns makes every head filled and unique. A head that the file has is never given to
// another column.
func nameColumns(columns []Column) {
	first := map[string]int{}
	for i := len(columns) - 1; i >= 0; i-- {
		columns[i].Head = oneLine(columns[i].Head)
		first[columns[i].Head] = i
	}
	last := map[string]int{} // the number that each repeated head has reached
	for i := range columns {
		base := columns[i].Head
		if base != "" && first[base] == i {
			continue
		}
		if base == "" {
			base = fmt.Sprintf("column %d", i+1)
		}
		head := base
		for {
			if _, taken := first[head]; !taken {
				break
			}
			last[base] = max(last[base], 1) + 1
			head = fmt.Sprintf("%s (%d)", base, last[base])
		}
		first[head] = i
		columns[i].Head = head
	}
}
