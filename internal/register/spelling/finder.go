package spelling

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Finder says whether a phrase stands in a text, apart from case, accents, hyphens and signs such
// as ™. It finds whole words, unless a star at an end of the phrase lets the word go on.
//
// Saved proofs of absence rest on these rules. If it is to find more, raise absence.Rules.
type Finder struct {
	// Listed finds by the rules of the word lists. A Finder finds that and more.
	Listed  *vocabulary.Finder
	needles []needle
}

type needle struct {
	run
	openStart, openEnd bool
}

// NewFinder returns a Finder of any of some phrases. Its errors are those of vocabulary.NewFinder.
func NewFinder(phrases ...string) (f *Finder, err error) {
	f = &Finder{}
	f.Listed, err = vocabulary.NewFinder(phrases...)
	for _, phrase := range phrases {
		phrase = strings.TrimSpace(phrase)
		text := strings.Trim(phrase, "*")
		for _, r := range append(runsOf(text), runsOf("ال"+text)...) { // Arabic joins its article to the word.
			f.needles = append(f.needles, needle{r, strings.HasPrefix(phrase, "*"), strings.HasSuffix(phrase, "*")})
		}
	}
	return f, err
}

// In reports whether one of the texts has one of the phrases.
func (f *Finder) In(texts ...string) bool { return f.Finds(Prepare(texts)...) }

// Prepared is a text that is prepared once for several finders. Preparing it takes most of a search's time.
type Prepared struct {
	plain string
	runs  []run
}

// Prepare returns the texts for Finder.Finds.
func Prepare(texts []string) []Prepared {
	all := make([]Prepared, len(texts))
	for i, text := range texts {
		all[i] = Prepared{text, runsOf(text)}
	}
	return all
}

// Finds is In for prepared texts.
func (f *Finder) Finds(texts ...Prepared) bool {
	plain := make([]string, len(texts))
	for i, text := range texts {
		for _, r := range text.runs {
			if slices.ContainsFunc(f.needles, r.has) {
				return true
			}
		}
		plain[i] = text.plain
	}
	return f.Listed.In(plain...)
}

// gap is what parts two characters.
type gap byte

const (
	noGap gap = iota
	joint     // a word may end here, or go on
	space
)

// run is a text as one of its keys, with its punctuation. gaps has what stands before each byte, and
// after the last.
type run struct {
	text []byte
	gaps []gap
}

// alike replaces the characters that another keyboard or writer has in place of these.
var alike = strings.NewReplacer("・", "-", "･", "-", "´", "-", "ゝ", "ヽ", "ゞ", "ヾ", "\u06a9", "\u0643", "\u06cc", "\u064a")

// runsOf returns one run, or two if a letter can be typed in two ways.
func runsOf(text string) []run {
	if !isASCII(text) {
		text = normal(alike.Replace(text))
	}

	short, hasLong := runOf(text, 0)
	if !hasLong {
		return []run{short}
	}
	long, _ := runOf(text, 1)
	return []run{short, long}
}

// runOf returns a normal text with the first or the second key of each letter, and whether any has two.
func runOf(text string, key int) (out run, hasTwo bool) {
	out = run{make([]byte, 0, len(text)), make([]gap, 0, len(text)+1)}
	before, isInitial := space, false
	for _, r := range text {
		if small := r | 0x20; 'a' <= small && small <= 'z' { // Most of a long text needs no more than this.
			out.text = append(out.text, byte(small))
			out.gaps = append(out.gaps, before)
			isInitial = before != noGap
			before = noGap
			continue
		}

		var typed string
		switch {
		case unicode.IsSpace(r):
			before = space
			continue
		case r == '.' && isInitial, r == '-' || r == '_' || r == '\'' || r >= utf8.RuneSelf && (strings.ContainsRune(joints+"ʼ", r) || unicode.In(r, unicode.Dash, unicode.So, unicode.Cf)):
			before = max(before, joint)
			continue
		case r < utf8.RuneSelf || !inWord(r):
			typed = string(r)
		default:
			ways := keys(string(r))
			typed = ways[min(key, len(ways)-1)]
			hasTwo = hasTwo || len(ways) > 1
		}

		after := noGap
		if unspaced(r) || !unicode.IsLetter(r) && !unicode.IsMark(r) {
			before = max(before, joint)
			after = joint
		}
		if typed == "" {
			continue
		}
		out.text = append(out.text, typed...)
		out.gaps = append(append(out.gaps, before), make([]gap, len(typed)-1)...)
		isInitial = before != noGap && after == noGap // as in "I.B.M."
		before = after
	}
	out.gaps = append(out.gaps, space)
	return out, hasTwo
}

// has lets a space stand only where the needle has a gap: "wifi" is in "Wi-Fi", and "atone" is not in "at one".
func (r run) has(n needle) bool {
	for at := 0; len(n.text) > 0; at++ {
		i := bytes.Index(r.text[at:], n.text)
		if at += i; i < 0 {
			break
		}
		gaps := r.gaps[at : at+len(n.gaps)]
		if (n.openStart || gaps[0] != noGap) && (n.openEnd || gaps[len(n.text)] != noGap) &&
			slices.EqualFunc(gaps, n.gaps, func(has, wants gap) bool { return has != space || wants != noGap }) {
			return true
		}
	}
	return false
}
