package erasure

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// phraseOf matches some words in their order, whatever their case, spacing and Latin accents. They may be joined
// as in a link, a mail address or JSON. It also matches inside longer words. The words must not be empty.
func phraseOf(words string) *regexp.Regexp {
	var pattern strings.Builder
	for _, r := range norm.NFC.String(strings.Join(strings.Fields(words), " ")) {
		letter := regexp.QuoteMeta(string(r))
		switch alike := latinLetters()[baseLetter(r)]; {
		case r == ' ' || r == '-':
			letter = `(?:(?:[\s\pZ_+-]|%20|\\[nrt])+|\.)`
		case alike != "":
			letter = "[" + alike + `]\p{Mn}*`
		}
		if r >= utf8.RuneSelf { // A link has its bytes.
			letter = "(?:" + letter + "|" + url.PathEscape(string(unicode.ToLower(r))) + "|" + url.PathEscape(string(unicode.ToUpper(r))) + ")"
		}
		pattern.WriteString(letter)
	}
	return regexp.MustCompile("(?i)" + pattern.String())
}

func baseLetter(r rune) rune {
	base, _ := utf8.DecodeRuneInString(norm.NFD.String(string(r)))
	return unicode.ToLower(base)
}

// latinLetters has all forms of each baseLetter.
var latinLetters = sync.OnceValue(func() map[rune]string {
	alike := map[rune]string{}
	for r := 'A'; r <= 'ỿ'; r++ {
		if unicode.Is(unicode.Latin, r) {
			alike[baseLetter(r)] += string(r)
		}
	}
	return alike
})

// withoutPhrase returns a text with the mark of an omission wherever a phrase stands as whole words, and how often
// that is. The s of a possessive may follow. longer has the words that stay because the phrase is only a part of them.
func withoutPhrase(text string, phrase *regexp.Regexp) (rest string, n int, longer []string) {
	var out strings.Builder
	done := 0
	for _, at := range phrase.FindAllStringIndex(text, -1) {
		before, after := restOfWord(text, at[0], at[1])
		if before != "" || after != "" && !strings.EqualFold(after, "s") {
			longer = append(longer, before+text[at[0]:at[1]]+after)
			continue
		}
		out.WriteString(text[done:at[0]] + declaration.Omitted)
		done = at[1]
		n++
	}
	return out.String() + text[done:], n, longer
}

// restOfWord returns the letters that continue the first and the last word of text[from:to].
func restOfWord(text string, from, to int) (before, after string) {
	if first, _ := utf8.DecodeRuneInString(text[from:]); continuesWord(first) {
		before = text[len(strings.TrimRightFunc(text[:from], continuesWord)):from]
		if escape := text[max(from-len(before)-1, 0):from]; slices.Contains([]string{`\n`, `\r`, `\t`, "%20"}, escape) {
			before = ""
		}
	}
	if last, _ := utf8.DecodeLastRuneInString(text[:to]); continuesWord(last) {
		after = text[to : len(text)-len(strings.TrimLeftFunc(text[to:], continuesWord))]
	}
	return before, after
}

// continuesWord holds for digits, and for the letters and accents of scripts that have capitals. Most other scripts
// join particles to a name, or have no spaces, so a name ends anywhere in them.
func continuesWord(r rune) bool {
	isAccent := r >= 0x300 && r <= 0x36f
	return isAccent || unicode.In(r, unicode.Lu, unicode.Ll, unicode.Nd)
}
