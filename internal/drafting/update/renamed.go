package update

import (
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/register/table"
)

// This file lets the officer say that a new row is a published record under another name. The table's
// card then has the record under the row's new name.

// choose notes the pairs that the officer has chosen, by the places of their rows.
func (m *matching) choose(c *comparison) {
	m.chosen = map[*Record]int{}
	for j, p := range c.pairs {
		if r := c.bySubject[c.log.Same[p.row(New).Key]]; r != nil && p.says.mayBe(r) {
			m.chosen[r] = j
			p.isChosen = true
		}
	}
}

// byChoice joins the chosen pairs whose records are among some.
func (m *matching) byChoice(records []*candidate) {
	for _, c := range records {
		if j, isChosen := m.chosen[c.record]; isChosen {
			m.found[j] = c
		}
	}
}

// mayBe reports whether a row is of a record's kind.
func (s *said) mayBe(r *Record) bool {
	return s.kind() == r.Statement.Subject.Kind
}

// Continues reports whether the row that would have a key if it were new is paired with a record.
func (r *Result) Continues(key, subject string) bool {
	return slices.ContainsFunc(r.c.pairs, func(p *pair) bool {
		return p.candidate != nil && p.record.Key() == subject && p.system != nil && key == "new/"+p.system.Drafts[0].Nickname()
	})
}

// Unpaired returns the standing records that no row has, each with its key, name and subject. Those
// of this table come first. It is nil for a list of places, whose rows are no records.
func (r *Result) Unpaired() []Row {
	c := r.c
	if c.isPlaces || len(c.pairs) == 0 {
		return nil
	}
	var own, others []Row
	isSorted := map[*Record]bool{}
	add := func(to *[]Row, record *Record) {
		if !isSorted[record] && record.Stands() && !isList(record) && c.pairs[0].says != nil && c.pairs[0].says.mayBe(record) {
			*to = append(*to, Row{Key: record.Key(), Name: title(record.Body), Subject: record.Statement.Subject})
		}
		isSorted[record] = true
	}
	for _, p := range c.pairs {
		if p.candidate != nil && p.system == nil && p.why != Unseen {
			add(&own, p.record)
		} else if p.candidate != nil {
			isSorted[p.record] = true
		}
	}
	for _, record := range c.systems {
		add(&others, record)
	}
	return append(own, others...)
}

// MostAlike returns the first of some records whose name shares most words with a name. It returns
// false if none shares a word.
func MostAlike(name string, records []Row) (best Row, ok bool) {
	words, most := wordsOfName(name), 0
	for _, r := range records {
		shared := 0
		for _, word := range wordsOfName(r.Name) {
			shared += count(slices.Contains(words, word))
		}
		if shared > most {
			best, most = r, shared
		}
	}
	return best, most > 0
}

// wordsOfName returns the different words of a name. Scripts without spaces have a word in each character.
func wordsOfName(name string) (words []string) {
	for word := range strings.FieldsFuncSeq(table.Key(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		if strings.ContainsFunc(word, func(r rune) bool { return unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana) }) {
			words = append(words, strings.Split(word, "")...)
		} else {
			words = append(words, word)
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}
