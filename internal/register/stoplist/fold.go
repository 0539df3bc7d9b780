package stoplist

import (
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// folded is a text without case, accents and punctuation. Stored fingerprints rest on how it is
// made, so that must never change.
type folded struct {
	text []byte
	// isEdge says for each byte, and for the end, whether a word may begin or end there.
	isEdge []bool
	// from has the offset in the original of each byte. It is filled only if tracksOrigin is set.
	from         []int
	tracksOrigin bool

	last     script // of the last letter
	isParted bool   // a space or a sign has followed that letter
}

// script says how the words of a letter's script are parted.
type script int

const (
	// spaced scripts have capitals, and a name in them is a whole word. Digits count among them.
	spaced script = iota + 1
	// joining scripts, such as Arabic, join particles to a name, so it begins and ends anywhere.
	joining
	// unspaced scripts are like joining ones, and a space in a name is a matter of taste.
	unspaced
)

// fold replaces the content of f.
func (f *folded) fold(text string) {
	f.text, f.isEdge, f.from = f.text[:0], f.isEdge[:0], f.from[:0]
	f.last, f.isParted = 0, false
	for at, r := range text {
		switch {
		case 'a' <= r && r <= 'z', '0' <= r && r <= '9':
			f.add(r, spaced, at)
		case 'A' <= r && r <= 'Z':
			f.add(r+'a'-'A', spaced, at)
		case r < utf8.RuneSelf:
			f.isParted = true
		default:
			f.addDecomposed(r, text[at:], at)
		}
	}
	f.isEdge = append(f.isEdge, true)
}

// addDecomposed adds a character that is not ASCII, with which rest begins.
func (f *folded) addDecomposed(r rune, rest string, at int) {
	const firstSyllable, lastSyllable = 0xac00, 0xd7a3
	parts := string(norm.NFKD.PropertiesString(rest).Decomposition())
	if r >= firstSyllable && r <= lastSyllable { // The tables leave Hangul to a formula.
		parts = norm.NFD.String(string(r))
	}
	if parts == "" {
		f.addPart(r, at)
	}
	for _, part := range parts {
		f.addPart(part, at)
	}
}

func (f *folded) addPart(r rune, at int) {
	switch {
	case isAccent(r) || unicode.Is(unicode.Cf, r):
	case unicode.In(r, unicode.Lu, unicode.Ll, unicode.Nd):
		for _, plain := range plainLetters(unicode.ToLower(unicode.ToUpper(r))) {
			f.add(plain, spaced, at)
		}
	case r == 'ʼ' || !unicode.In(r, unicode.L, unicode.M): // Unicode calls that apostrophe a letter.
		f.isParted = true
	case unicode.In(r, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana), r == 'ー', isInsideSyllable(r):
		f.add(r, unspaced, at)
	default:
		f.add(r, joining, at)
	}
}

// isAccent holds for those of Latin, Greek and Cyrillic, and for the vowel marks and the tatweel of Arabic.
func isAccent(r rune) bool {
	return r >= 0x300 && r <= 0x36f || r >= 0x64b && r <= 0x65f || r == 0x670 || r == 0x640
}

// plainLetters returns what people type for a small letter whose stroke Unicode does not take for an accent.
func plainLetters(r rune) string {
	switch r {
	case 'ß':
		return "ss"
	case 'æ':
		return "ae"
	case 'œ':
		return "oe"
	case 'ø':
		return "o"
	case 'ł':
		return "l"
	case 'đ':
		return "d"
	}
	return string(r)
}

func (f *folded) add(r rune, s script, at int) {
	if f.isParted && f.last != 0 && f.last != unspaced && s != unspaced {
		f.addRune(' ', true, at)
	}
	f.addRune(r, !isInsideSyllable(r) && (f.isParted || s != spaced || f.last != spaced), at)
	f.last, f.isParted = s, false
}

// isInsideSyllable holds for the vowels and endings of Hangul, and for the voicing marks of kana.
func isInsideSyllable(r rune) bool { return r >= 0x1160 && r <= 0x11ff || r == 0x3099 || r == 0x309a }

func (f *folded) addRune(r rune, isEdge bool, at int) {
	f.text = utf8.AppendRune(f.text, r)
	f.isEdge = append(f.isEdge, isEdge)
	for len(f.isEdge) < len(f.text) {
		f.isEdge = append(f.isEdge, false)
	}
	for f.tracksOrigin && len(f.from) < len(f.text) {
		f.from = append(f.from, at)
	}
}

// endsAt reports whether a name may end before the byte at an offset. The s of a possessive may follow.
func (f *folded) endsAt(at int) bool {
	return f.text[at-1] != ' ' && (f.isEdge[at] || f.text[at] == 's' && f.isEdge[at+1])
}

// fold returns a text without case, accents and punctuation.
func fold(text string) string {
	var f folded
	f.fold(text)
	return string(f.text)
}
