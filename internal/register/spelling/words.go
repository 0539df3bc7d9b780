package spelling

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Break is a token that nobody types. It stands between two texts, so that no phrase runs from one
// into the next.
const Break = "\ue000"

// unspaced reports whether r is of a script in which spaces do not separate all words.
func unspaced(r rune) bool {
	return r >= 0x0e00 && (r == 'ー' ||
		unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar))
}

func inWord(r rune) bool {
	if r < utf8.RuneSelf {
		return 'a' <= r|0x20 && r|0x20 <= 'z' || '0' <= r && r <= '9'
	}
	return unicode.IsLetter(r) || unicode.IsNumber(r) || unicode.IsMark(r)
}

// plain removes the marks that writers of Arabic, Hebrew and Greek may leave out. SQLite does so
// only for Latin letters.
func plain(r rune) rune {
	switch {
	case r < 0x370 || r > 0x6ff:
		return r
	case r == 'ـ' || unicode.Is(unicode.Mn, r):
		return -1
	case unicode.In(r, unicode.Greek, unicode.Arabic):
		r, _ = utf8.DecodeRuneInString(norm.NFD.String(string(r)))
	}
	return r
}

// unsigned removes the signs that would else become letters of the word before them.
func unsigned(r rune) rune {
	if r == '™' || r == '℠' || '🅪' <= r && r <= '🅬' {
		return ' '
	}
	return r
}

// isASCII reports whether a text is ASCII, apart from its breaks.
func isASCII(text string) bool {
	for _, r := range text {
		if r >= utf8.RuneSelf && r != '\ue000' {
			return false
		}
	}
	return true
}

func normal(text string) string {
	if isASCII(text) {
		return text
	}
	return strings.Map(plain, norm.NFKC.String(strings.Map(unsigned, text)))
}

func withoutArticle(word string) string {
	if rest, ok := strings.CutPrefix(word, "ال"); ok && utf8.RuneCountInString(rest) > 2 {
		return rest
	}
	return word
}

// Tokens prepares a text for SQLite's tokenizer unicode61. It cuts unspaced scripts into overlapping
// pairs, so 防犯カメ becomes 防犯 犯カ カメ メ, and it drops the Arabic article. It leaves the spelling
// alone, because people query the tokens in SQL too.
func Tokens(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for word := range strings.FieldsFuncSeq(normal(text), func(r rune) bool { return !inWord(r) && r != '\ue000' }) {
		b.WriteByte(' ')
		if !strings.ContainsFunc(word, unspaced) {
			b.WriteString(withoutArticle(word))
			continue
		}
		runes := []rune(word)
		for i, r := range runes {
			switch {
			case !unspaced(r):
				b.WriteRune(r)
			case i+1 < len(runes) && unspaced(runes[i+1]):
				b.WriteByte(' ')
				b.WriteRune(r)
				b.WriteRune(runes[i+1])
			default:
				b.WriteByte(' ')
				b.WriteRune(r)
				b.WriteByte(' ')
			}
		}
	}
	return strings.TrimSpace(b.String())
}

// joints are the characters that one writer puts into a word and another leaves out.
const joints = "-‐‑–'’‘`·\u00ad\u200c\u200d"

// maxParts is the most parts of a word with joints. A longer chain is an address or a code.
const maxParts = 5

// Words yields the words of a text in spaced scripts, as they are written. After the parts of a word
// such as "E-step" or "B.V." it yields them together, as "E step" and "B V".
func Words(text string) iter.Seq[string] {
	isLetter := func(r rune) bool { return inWord(r) && !unspaced(r) }
	return func(yield func(string) bool) {
		var parts []string
		for rest := normal(text); ; {
			start := strings.IndexFunc(rest, isLetter)
			if start < 0 || len(parts) > 0 && !joins(parts[len(parts)-1], rest[:start]) {
				if 1 < len(parts) && len(parts) <= maxParts && !yield(strings.Join(parts, " ")) || start < 0 {
					return
				}
				parts = parts[:0]
			}
			rest = rest[start:]
			end := strings.IndexFunc(rest, func(r rune) bool { return !isLetter(r) })
			if end < 0 {
				end = len(rest)
			}
			word := withoutArticle(rest[:end])
			if !yield(word) {
				return
			}
			parts, rest = append(parts, word), rest[end:]
		}
	}
}

// joins reports whether the gap after a word leaves it joined to the next.
func joins(word, gap string) bool {
	if gap == "." {
		return letters(word) == 1
	}
	return gap != " " && letters(gap) == 1 && strings.Contains(joints, gap)
}

func letters(s string) int { return utf8.RuneCountInString(s) }

// typedAs returns how people type a small letter that their keyboard lacks, if leaving out its
// accent is not the only way.
func typedAs(r rune) (short, long string) {
	switch r {
	case 'ä':
		return "a", "ae"
	case 'å':
		return "a", "aa"
	case 'ö', 'ø':
		return "o", "oe"
	case 'ü':
		return "u", "ue"
	case 'ÿ':
		return "y", "ij"
	case 'đ':
		return "d", "dj"
	case 'ð':
		return "d", "dh"
	case 'ŋ':
		return "n", "ng"
	case 'ə':
		return "e", "a"
	case 'æ':
		return "ae", "ae"
	case 'œ':
		return "oe", "oe"
	case 'ß':
		return "ss", "ss"
	case 'þ':
		return "th", "th"
	}
	const from, to = "łıħŧςةى", "lihtσهي"
	if i := strings.IndexRune(from, r); i >= 0 {
		short = string([]rune(to)[letters(from[:i])])
	}
	return short, short
}

// keys returns the one or two ways to type a normal text in small plain letters, without its gaps:
// "Müller" gives "muller" and "mueller". Two texts are spellings of each other if they share a key.
// Folding "ue" to "u" would need one key only, but would take the Dutch "boek" for "bok".
func keys(text string) []string {
	var short, long []byte
	for _, r := range text {
		if !inWord(r) {
			continue
		}
		r = unicode.ToLower(r)
		if r < utf8.RuneSelf {
			short, long = utf8.AppendRune(short, r), utf8.AppendRune(long, r)
			continue
		}
		s, l := typedAs(r)
		if s == "" {
			s = unaccented(r)
			l = s
		}
		short, long = append(short, s...), append(long, l...)
	}
	if string(short) == string(long) {
		return []string{string(short)}
	}
	return []string{string(short), string(long)}
}

// unaccented returns a letter without what a reader may leave out. In other scripts than Latin, Greek
// and Cyrillic, a mark makes another letter.
func unaccented(r rune) string {
	switch {
	case 0x2b9 <= r && r <= 0x36f: // accents of their own, and letters that look like apostrophes
		return ""
	case unicode.In(r, unicode.Latin, unicode.Greek, unicode.Cyrillic):
		r, _ = utf8.DecodeRuneInString(norm.NFD.String(string(r)))
	}
	return string(katakana(r))
}

// kanaDistance is how far each katakana stands behind its hiragana in Unicode.
const kanaDistance = 'ァ' - 'ぁ'

func katakana(r rune) rune {
	if 'ぁ' <= r && r <= 'ゖ' {
		return r + kanaDistance
	}
	return r
}

func hiragana(r rune) rune {
	if 'ァ' <= r && r <= 'ヶ' {
		return r - kanaDistance
	}
	return r
}
