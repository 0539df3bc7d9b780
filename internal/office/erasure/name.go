package erasure

import (
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/register/publication"
)

// name finds the words that are to go, and each part of them that may tell who is meant. The zero
// value finds nothing.
type name struct {
	whole *regexp.Regexp
	parts []part
}

type part struct {
	pattern *regexp.Regexp
	// needsCapital is set for a word that was typed without one, and so may be an everyday word.
	needsCapital bool
	// takesEnding is set for a word that is long enough to be known with the ending of a case.
	takesEnding bool
}

// particles are the titles, articles and joining words that stand in many people's names.
const particles = ` mr mrs ms miss dr prof sir madam the of and at in on to for by it an dhr mw mevr mevrouw meneer heer de den der het een
 van ten ter te op en von zu herr frau mme mlle madame monsieur le la les du des et un une sr sra srta señor señora don doña el los las del
 da das do dos di della al bin bint ibn abu jr st بن ابن بنت أبو ابو أم آل عبد السيد السيدة `

// honorifics follow a surname in Chinese, Japanese and Korean.
const honorifics = `(?:先生|女士|小姐|さん|様|氏|씨|님)`

func nameOf(words string) name {
	const mostInName, mostParts, longWord = 4, 200, 5
	if strings.TrimSpace(words) == "" {
		return name{}
	}
	n := name{whole: phraseOf(words)}
	all := strings.FieldsFunc(norm.NFC.String(words), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) })
	isTypedSmall := len(all) <= mostInName && !strings.ContainsFunc(words, unicode.IsUpper)
	for _, word := range all[:min(len(all), mostParts)] {
		first, _ := utf8.DecodeRuneInString(word)
		size := utf8.RuneCountInString(word)
		switch {
		case unicode.In(first, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana):
			n.parts = append(n.parts, partsWithoutSpaces(word)...)
		case size < 2, unicode.IsDigit(first) && size < longWord, slices.Contains(strings.Fields(particles), strings.ToLower(word)):
		default:
			n.parts = append(n.parts, part{phraseOf(word), unicode.IsLower(first) && !isTypedSmall, size >= longWord})
		}
	}
	return n
}

// partsWithoutSpaces guesses where a Chinese, Japanese or Korean name divides. A surname of one
// character is also an everyday word, so it counts only before an honorific.
func partsWithoutSpaces(word string) []part {
	const longestName = 6
	letters := []rune(regexp.MustCompile(honorifics+"$").ReplaceAllString(word, ""))
	if len(letters) == 0 {
		return nil
	}
	patterns := []string{string(letters[0]) + `\s?` + honorifics}
	if len(letters) > 1 {
		patterns = append(patterns, string(letters))
	}
	if len(letters) > 2 && len(letters) <= longestName {
		patterns = append(patterns, string(letters[:2]), string(letters[len(letters)-2:]))
	}
	return []part{{pattern: regexp.MustCompile(strings.Join(patterns, "|"))}}
}

// isWholeIn reports whether one of some texts has all the words, and not just inside longer ones.
func (n name) isWholeIn(texts ...string) bool {
	return slices.ContainsFunc(texts, func(text string) bool {
		_, count, _ := withoutPhrase(text, n.whole)
		return count > 0
	})
}

// standsIn reports for each revision whether one of its texts has the words, if only inside longer ones. A
// large town has many megabytes of text, so it reads on all cores.
func (n name) standsIn(revisions []publication.Published) []bool {
	has := make([]bool, len(revisions))
	cores := runtime.GOMAXPROCS(0)
	var readers sync.WaitGroup
	for first := range cores {
		readers.Go(func() {
			for i := first; i < len(revisions); i += cores {
				has[i] = revisions[i].Body != nil && slices.ContainsFunc(textsOf(revisions[i].Body), n.whole.MatchString)
			}
		})
	}
	readers.Wait()
	return has
}

// placesIn returns where the name or one of its parts stands in a text as a word.
func (n name) placesIn(text string) (places [][]int) {
	const longestEnding = 2
	if n.whole == nil {
		return nil
	}
	for _, p := range append([]part{{pattern: n.whole}}, n.parts...) {
		for _, at := range p.pattern.FindAllStringIndex(text, -1) {
			before, after := restOfWord(text, at[0], at[1])
			first, _ := utf8.DecodeRuneInString(text[at[0]:])
			endsThere := after == "" || strings.EqualFold(after, "s") ||
				p.takesEnding && unicode.IsUpper(first) && utf8.RuneCountInString(after) <= longestEnding
			if before == "" && endsThere && (!p.needsCapital || unicode.IsUpper(first)) {
				places = append(places, at)
			}
		}
	}
	return places
}

// sentencesIn returns each sentence of some texts that has the name or a part of it, once.
func (n name) sentencesIn(texts []string) (sentences []string) {
	for _, text := range texts {
		for _, at := range n.placesIn(text) {
			sentences = append(sentences, sentenceAround(text, at[0], at[1]))
		}
	}
	slices.Sort(sentences)
	return slices.Compact(sentences)
}

// sentenceAround returns the sentence that has text[from:to]. A long one is cut on both sides.
func sentenceAround(text string, from, to int) string {
	const reach = 200 // bytes
	start, end := from, to
	for start > 0 && from-start < reach && !endsSentence(text, start) {
		start--
	}
	for end < len(text) && end-to < reach && !endsSentence(text, end) {
		end++
	}
	sentence := strings.TrimSpace(strings.ToValidUTF8(text[start:end], ""))
	if from-start == reach {
		sentence = "…" + sentence
	}
	if end-to == reach {
		sentence += "…"
	}
	return sentence
}

// endsSentence takes a short word with a capital before a full stop for a title or an initial.
func endsSentence(text string, at int) bool {
	if before, isStop := strings.CutSuffix(text[:at], ". "); isStop {
		word := before[len(strings.TrimRightFunc(before, unicode.IsLetter)):]
		return len(word) > len("Prof") || !strings.ContainsFunc(word, unicode.IsUpper)
	}
	return slices.ContainsFunc([]string{"\n", "! ", "? ", "؟ ", "。", "！", "？"}, func(end string) bool { return strings.HasSuffix(text[:at], end) })
}
