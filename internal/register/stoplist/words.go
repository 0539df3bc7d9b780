package stoplist

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

const ofWords = "words"

// WordsEntry returns the entry for some words that are erased from a record, without its ID and its
// day. It returns false if they have no letter or digit.
func WordsEntry(city, record, words string) (Entry, bool) {
	text := fold(words)
	return Entry{Kind: Words, Of: record, Length: len(text), Sums: []Sum{sumOf(city, ofWords, text)}}, text != ""
}

// Match is a place in which erased words stand.
type Match struct {
	Entry Entry
	// Text has the words as they are written there.
	Text string
}

// Scanner finds a list's erased words in texts. It is not safe for concurrent use.
type Scanner struct {
	entries map[Sum]Entry
	lengths []int // distinct, the shortest first
	salted  []byte
	salt    int // the length of the salt in salted
	folded  folded
}

// Scanner returns nil if the list has no erased words.
func (l *List) Scanner() *Scanner {
	s := &Scanner{entries: map[Sum]Entry{}}
	for _, e := range l.Held() {
		if e.Kind == Words {
			s.entries[e.Sums[0]] = e
			s.lengths = append(s.lengths, e.Length)
		}
	}
	if s.lengths == nil {
		return nil
	}
	slices.Sort(s.lengths)
	s.lengths = slices.Compact(s.lengths)
	s.salted = []byte(salt(l.City, ofWords))
	s.salt = len(s.salted)
	return s
}

// Find returns the first place of each erased phrase that a text has as whole words, whatever their
// case, accents and punctuation. If there is none, it looks at what the text was before a program read
// its UTF-8 as Windows-1252, because "JÃ¶rg" still names Jörg.
func (s *Scanner) Find(text string) []Match {
	if found := s.find(text); found != nil || !strings.ContainsAny(text, "ÂÃÄÅ") {
		return found
	}
	before, err := charmap.Windows1252.NewEncoder().String(text)
	if err != nil || !utf8.ValidString(before) {
		return nil
	}
	return s.find(before)
}

func (s *Scanner) find(text string) (found []Match) {
	f := &s.folded
	f.fold(text)
	var origin *folded
	for from := 0; from+s.lengths[0] <= len(f.text); from++ {
		if !f.isEdge[from] || f.text[from] == ' ' {
			continue
		}
		for _, length := range s.lengths {
			to := from + length
			if to > len(f.text) {
				break
			}
			if !f.endsAt(to) {
				continue
			}
			e, isErased := s.entryOf(f.text[from:to])
			if !isErased || slices.ContainsFunc(found, func(m Match) bool { return m.Entry.ID == e.ID }) {
				continue
			}
			if origin == nil { // Few texts have a match, and only those need the offsets.
				origin = &folded{tracksOrigin: true}
				origin.fold(text)
			}
			last := origin.from[to-1]
			_, size := utf8.DecodeRuneInString(text[last:])
			found = append(found, Match{e, strings.Join(strings.Fields(text[origin.from[from]:last+size]), " ")})
		}
	}
	return found
}

// entryOf returns the entry of a folded phrase. A short one may be a name with its surname first.
func (s *Scanner) entryOf(phrase []byte) (Entry, bool) {
	const mostWordsOfName = 4
	s.salted = append(s.salted[:s.salt], phrase...)
	e, isErased := s.entries[sha256.Sum256(s.salted)]
	if bytes.Count(phrase, []byte{' '}) >= mostWordsOfName {
		return e, isErased
	}
	for i := 0; i < len(phrase) && !isErased; i++ {
		if phrase[i] == ' ' {
			s.salted = append(append(append(s.salted[:s.salt], phrase[i+1:]...), ' '), phrase[:i]...)
			e, isErased = s.entries[sha256.Sum256(s.salted)]
		}
	}
	return e, isErased
}
