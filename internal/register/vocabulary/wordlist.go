package vocabulary

import (
	"fmt"
	"slices"
	"strings"
	"sync"
)

// WordList holds the words by which texts in one language name a watched technology.
type WordList struct {
	Term     string // the Name of a WatchTerm
	Language string
	// Entries are as published, with the signs that the package's documentation explains.
	Entries []string
}

// WordLists returns all lists, in the order of the watch terms. The caller must not modify them.
func WordLists() []WordList { return wordLists() }

var wordLists = sync.OnceValue(func() (out []WordList) {
	data, err := codes.ReadFile("codes/mentions.tsv")
	if err == nil {
		err = parseRows(string(data), "term\tlanguage\tentries", func(f []string) error {
			if watchNumber(f[0]) < 0 {
				return fmt.Errorf("%q is no watch term", f[0])
			}
			out = append(out, WordList{Term: f[0], Language: f[1], Entries: strings.Split(f[2], ", ")})
			return nil
		})
	}
	if err != nil {
		panic("vocabulary: embedded data: " + err.Error())
	}
	return out
})

// watchNumber returns the place of a watch term in watchTerms, or -1.
func watchNumber(name string) int {
	for i, w := range watchTerms {
		if w.name == name {
			return i
		}
	}
	return -1
}

// WatchNamed returns the watch term that a whole text names, in any language, such as "face
// recognition" for "Gezichtsherkenning" or "顔認証". A text that says anything more names none.
func WatchNamed(text string) (term string, ok bool) {
	var f folded
	f.fold(text)
	for n, at := range f.matches(needles()) {
		m := quote(watchTerms[n.term].name, text, f.origin[at.start], f.origin[at.end])
		if !strings.ContainsFunc(m.Before+m.After, isWordRune) {
			return m.Term, true
		}
	}
	return "", false
}

// needle is one folded spelling of an entry, or of one side of an entry that is a pair.
type needle struct {
	text string
	term int
	// openStart and openEnd say that the word may go on at that end.
	openStart, openEnd bool
	// side numbers the sides of all pairs from 2 on, so that side^1 is the other one. It is 0 for
	// an entry that is no pair.
	side int
	// unless holds the entry's exceptions, with a slash between them. Most entries have none.
	unless string
}

// needleTable finds needles by a hash of their first bytes, so that one pass over a text tries all
// lists in a few nanoseconds for each letter.
type needleTable [2048][]needle

// shortestNeedle is the number of bytes that are hashed.
const shortestNeedle = 3

func slot(b []byte) int {
	return (int(b[0])*961 + int(b[1])*31 + int(b[2])) % len(needleTable{})
}

var needles = sync.OnceValue(func() *needleTable {
	table, side := &needleTable{}, 2
	for _, l := range wordLists() {
		term := watchNumber(l.Term)
		for _, line := range l.Entries {
			entry, unless, _ := strings.Cut(line, " unless ")
			one, other, isPair := strings.Cut(entry, " + ")
			if !isPair {
				table.add(entry, unless, term, 0)
				continue
			}
			table.add(one, unless, term, side)
			table.add(other, unless, term, side+1)
			side += 2
		}
	}
	return table
})

// add enters each spelling of some alternatives.
func (t *needleTable) add(alternatives, unless string, term, side int) {
	for words := range strings.SplitSeq(alternatives, "/") {
		n := needleOf(words)
		n.term, n.side, n.unless = term, side, unless
		t.enter(n)
	}
}

func needleOf(words string) needle {
	var f folded
	f.fold(strings.Trim(words, "*"))
	return needle{text: strings.TrimSpace(string(f.text)), openStart: strings.HasPrefix(words, "*"), openEnd: strings.HasSuffix(words, "*")}
}

// enter adds each spelling of a needle. One that is a byte short stands under every next byte.
func (t *needleTable) enter(n needle) {
	for _, n.text = range spellings(n.text) {
		slots := 1
		if len(n.text) < shortestNeedle {
			slots = 256
		}
		for next := range slots {
			if at := (slot([]byte(n.text+"\x00")) + next) % len(t); !slices.Contains(t[at], n) {
				t[at] = append(t[at], n)
			}
		}
	}
}

// spellings returns words with and without each of their spaces.
func spellings(words string) (out []string) {
	first, rest, ok := strings.Cut(words, " ")
	if !ok {
		return []string{words}
	}
	for _, s := range spellings(rest) {
		out = append(out, first+" "+s, first+s)
	}
	return out
}
