package vocabulary

import (
	"bytes"
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Mention is a sentence that has a word of a WordList. It is no claim: the sentence may deny the use.
type Mention struct {
	Term string // the Name of a WatchTerm
	// Before, Words and After are the sentence, on one line. Words is what matched. The other two
	// are cut to about maxContext characters.
	Before, Words, After string
	// Text is the place of the sentence's text among those that Mentions was given.
	Text int
}

// Sentence returns the three parts as one text.
func (m Mention) Sentence() string { return m.Before + m.Words + m.After }

const (
	// maxGap is the most characters between the two words of a pair.
	maxGap = 40
	// maxContext is the most characters that are kept on each side of the words.
	maxContext = 160
	// maxCompound is the most characters by which a match is extended to the end of its word.
	maxCompound = 30
)

// Mentions returns the first mention of each watched technology in the texts of one record, in the
// order of the watch terms. If a later text has that sentence at greater length, it is quoted from
// there, because a summary may be cut short. All lists are tried on every text, because registers
// borrow words from other languages. The time is linear in the length of the texts.
func Mentions(texts ...string) (out []Mention) {
	var f folded
	excepted := exceptionsIn(texts)
	for number, text := range texts {
		for sentence := range sentences(text) {
			f.fold(sentence)
			var quoted uint // a bit for each term
			for n, at := range f.matches(needles()) {
				if quoted&(1<<n.term) != 0 || excepted(n.unless) {
					continue
				}
				quoted |= 1 << n.term
				m := quote(watchTerms[n.term].name, sentence, f.origin[at.start], f.origin[at.end])
				m.Text = number
				if i := slices.IndexFunc(out, func(earlier Mention) bool { return earlier.Term == m.Term }); i < 0 {
					out = append(out, m)
				} else if m.continues(out[i]) {
					out[i] = m
				}
			}
		}
	}
	slices.SortFunc(out, func(a, b Mention) int { return watchNumber(a.Term) - watchNumber(b.Term) })
	return out
}

// continues reports whether m is the sentence of an earlier mention, and goes on where that ends.
func (m Mention) continues(earlier Mention) bool {
	rest, ok := strings.CutPrefix(m.Sentence(), strings.TrimSuffix(earlier.Sentence(), "…"))
	return ok && rest != "" && rest != "…"
}

// exceptionsIn returns a test of whether some texts have any of an entry's exceptions.
func exceptionsIn(texts []string) func(unless string) bool {
	known := map[string]bool{"": false}
	return func(unless string) bool {
		if _, ok := known[unless]; !ok {
			var all, words folded
			all.fold(strings.Join(texts, "\n"))
			words.fold(unless)
			known[unless] = slices.ContainsFunc(bytes.Split(words.text, []byte("/")), func(word []byte) bool {
				return bytes.Contains(all.text, word)
			})
		}
		return known[unless]
	}
}

// sentences cuts a text after each line or full stop, unless a small letter follows: that is an
// abbreviation or a wrapped line. The full stop of "1." in a list ends nothing either.
func sentences(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		start, ended, spaced := 0, false, false
		for i, r := range text {
			switch r {
			case '.', '!', '?', '؟':
				isItem := i >= 2 && text[i-2] == ' ' && '1' <= text[i-1] && text[i-1] <= '9'
				ended, spaced = !isItem, false
			case '\n', '。', '！', '？':
				ended, spaced = true, true
			case ' ', '\r', '\t', '\u00a0':
				spaced = true
			default:
				if ended && spaced && !unicode.IsLower(r) {
					if !yield(text[start:i]) {
						return
					}
					start = i
				}
				ended = false
			}
		}
		yield(text[start:])
	}
}

// folded is a sentence in small letters without accents. One space stands for any run of spaces,
// hyphens and apostrophes.
type folded struct {
	text []byte
	// origin has the offset in the sentence for each byte of text, and for its end.
	origin []int
}

func (f *folded) fold(sentence string) {
	f.text, f.origin = f.text[:0], f.origin[:0]
	for i, r := range sentence {
		switch {
		case 'a' <= r && r <= 'z':
			f.text = append(f.text, byte(r))
		case r < utf8.RuneSelf:
			f.add(r)
		default:
			for _, part := range norm.NFKD.String(string(r)) {
				f.add(part)
			}
		}
		for len(f.origin) < len(f.text) {
			f.origin = append(f.origin, i)
		}
	}
	f.origin = append(f.origin, len(sentence))
}

func (f *folded) add(r rune) {
	const voiced, halfVoiced, tatweel = '\u3099', '\u309a', '\u0640'
	switch {
	case unicode.IsSpace(r) || strings.ContainsRune("-_'’‐–・", r):
		if len(f.text) > 0 && f.text[len(f.text)-1] != ' ' {
			f.text = append(f.text, ' ')
		}
	case r < utf8.RuneSelf || r == voiced || r == halfVoiced: // These marks make another kana.
		f.text = utf8.AppendRune(f.text, unicode.ToLower(r))
	case r != tatweel && !unicode.In(r, unicode.Mn, unicode.Cf):
		f.text = utf8.AppendRune(f.text, unicode.ToLower(r))
	}
}

// span is a range of bytes.
type span struct{ start, end int }

// matches yields the needle and the place of each entry that the sentence has.
func (f *folded) matches(table *needleTable) iter.Seq2[needle, span] {
	return func(yield func(needle, span) bool) {
		last := map[int]span{} // by side of a pair
		for i := 0; i+shortestNeedle <= len(f.text); i++ {
			for _, n := range table[slot(f.text[i:])] {
				at := span{i, i + len(n.text)}
				if at.end > len(f.text) || string(f.text[i:at.end]) != n.text {
					continue
				}
				if !n.openStart && f.splitsWord(at.start) || !n.openEnd && f.splitsWord(at.end) {
					continue
				}
				if n.side != 0 {
					last[n.side] = at
					other, ok := last[n.side^1]
					if !ok || !f.near(other, at) {
						continue
					}
					at = span{other.start, max(other.end, at.end)}
				}
				if !yield(n, at) {
					return
				}
			}
		}
	}
}

func (f *folded) near(first, second span) bool {
	gap := f.text[min(first.end, second.start):second.start]
	return len(gap) <= utf8.UTFMax*maxGap && utf8.RuneCount(gap) <= maxGap
}

// splitsWord reports whether an offset lies inside a word.
func (f *folded) splitsWord(at int) bool {
	before, _ := utf8.DecodeLastRune(f.text[:at])
	after, _ := utf8.DecodeRune(f.text[at:])
	return isSpacedLetter(before) && isSpacedLetter(after)
}

// isSpacedLetter reports whether r is a letter of a script that has a space after each word. Korean
// has not: it joins its particles to the word.
func isSpacedLetter(r rune) bool {
	return unicode.In(r, unicode.Latin, unicode.Arabic, unicode.Greek, unicode.Cyrillic) && unicode.IsLetter(r)
}

func isWordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }

// quote cuts a sentence around a match, which it extends to whole words.
func quote(term, sentence string, start, end int) Mention {
	for range maxCompound {
		if r, size := utf8.DecodeLastRuneInString(sentence[:start]); isSpacedLetter(r) {
			start -= size
		}
		if r, size := utf8.DecodeRuneInString(sentence[end:]); isSpacedLetter(r) {
			end += size
		}
	}
	before := []rune(strings.TrimLeft(oneLine(sentence[:start]), " "))
	after := []rune(strings.TrimRight(oneLine(sentence[end:]), " "))
	words := []rune(oneLine(sentence[start:end]))
	m := Mention{Term: term, Before: string(before), Words: string(words[:min(len(words), maxContext)]), After: string(after)}
	if len(before) > maxContext {
		m.Before = "…" + string(before[len(before)-maxContext:])
	}
	if len(after) > maxContext {
		m.After = string(after[:maxContext]) + "…"
	}
	return m
}

// oneLine replaces each run of spaces and control characters by one space.
func oneLine(s string) string {
	var b strings.Builder
	spaced := false
	for _, r := range s {
		isSpace := unicode.IsSpace(r) || unicode.IsControl(r)
		if !isSpace {
			b.WriteRune(r)
		} else if !spaced {
			b.WriteByte(' ')
		}
		spaced = isSpace
	}
	return b.String()
}
