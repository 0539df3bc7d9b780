package table

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/language"
)

// askForEncoding returns the question about a text that is not UTF-8. It offers each code page that can
// read some of the text's words, the workspace's own first. If none of those can, the first is offered all
// the same: it then fails with the line of the damage, where a foreign page would garble the file.
func askForEncoding(data []byte, opt Options) error {
	words, home := sampleWords(data), homePages(opt)
	var offered []*charset
	for _, c := range slices.Concat(home, codePages) {
		if _, isWhole := c.show(words); isWhole && !slices.Contains(offered, c) {
			offered = append(offered, c)
		}
	}
	if len(offered) == 0 || !slices.Contains(home, offered[0]) {
		offered = slices.Insert(offered, 0, home[0])
	}

	question := &AmbiguousError{Setting: "encoding"}
	for _, c := range offered {
		example, _ := c.show(words)
		question.Readings = append(question.Readings, Reading{c.name, example})
	}
	return question
}

// askForWideEncoding returns the question about UTF-16 without a byte order mark, or refuses binary data.
func askForWideEncoding(data []byte) error {
	const sampled, shown = 4096, 50
	start := data[:min(len(data), sampled)&^1]
	for _, c := range []*charset{utf16LE, utf16BE} {
		text, bad := c.decode(start)
		isCutInALetter := bad == len(text)-len("\ufffd")
		if (bad < 0 || isCutInALetter) && !isBinary(text) && bytes.ContainsAny(text, "\r\n\t,;") {
			letters := []rune(oneLine(string(text)))
			return &AmbiguousError{"encoding", []Reading{{c.name, string(letters[:min(len(letters), shown)])}}}
		}
	}
	return &RefusedError{"binary data, or text in an encoding that is not known", asSheet}
}

// maxSampleWord is in bytes.
const maxSampleWord = 200

// sampleWords returns the first words that each have a byte beyond ASCII which no earlier one has, so
// that code pages which share most letters still show a difference.
func sampleWords(data []byte) [][]byte {
	const most = 5
	// No code page has one of these bytes inside a character.
	isGap := func(r rune) bool { return r <= ' ' || strings.ContainsRune(`",;:<>/`, r) }

	var words [][]byte
	var isSeen [256]bool
	for word := range bytes.FieldsFuncSeq(data, isGap) {
		word = word[:min(len(word), maxSampleWord)]
		if !slices.ContainsFunc(word, func(b byte) bool { return b >= utf8.RuneSelf && !isSeen[b] }) {
			continue
		}
		for _, b := range word {
			isSeen[b] = true
		}
		if words = append(words, word); len(words) == most {
			break
		}
	}
	return words
}

// show returns some words as they read in a code page, and whether all their bytes have a meaning there.
func (c *charset) show(words [][]byte) (example string, isWhole bool) {
	const longest = 16
	var shown []string
	isWhole = true
	for _, word := range words {
		text, bad := c.decode(word)
		isCutInALetter := len(word) == maxSampleWord && bad == len(text)-len("\ufffd")
		isWhole = isWhole && (bad < 0 || isCutInALetter)

		letters := []rune(string(text))
		firstOdd := slices.IndexFunc(letters, func(r rune) bool { return r >= utf8.RuneSelf })
		letters = letters[max(0, min(firstOdd-longest/2, len(letters)-longest)):]
		shown = append(shown, string(letters[:min(len(letters), longest)]))
	}
	return oneLine(strings.Join(shown, ", ")), isWhole
}

// homePages returns the code pages of the workspace's country, and then of its language. It is never empty.
func homePages(opt Options) []*charset {
	var home []*charset
	for _, c := range codePages {
		if lists(c.countries, strings.ToUpper(opt.Country)) {
			home = append(home, c)
		}
	}
	if len(home) == 0 && opt.Country != "" {
		home = append(home, codePages[0])
	}

	tag := language.Make(opt.Language)
	base, _ := tag.Base()
	name := base.String()
	if script, _ := tag.Script(); script.String() == "Hant" {
		name = "zh-hant"
	}
	for _, c := range codePages {
		if opt.Language != "" && lists(c.languages, name) {
			home = append(home, c)
		}
	}

	if len(home) == 0 {
		return codePages[:1]
	}
	return home
}

func lists(list, word string) bool { return slices.Contains(strings.Fields(list), word) }
