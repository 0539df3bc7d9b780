package index

import (
	_ "embed"
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/register/spelling"
)

// everydayTable lies here and not with the vocabularies, whose version proofs and rules depend on.
// Its first lines say how it is written.
//
//go:embed everyday.tsv
var everydayTable string

// longestEntry is the most terms that are tried together as one entry of the table.
const longestEntry = 3

// everydayWord is one entry of the table: a word or a few, in one language.
type everydayWord struct {
	spelling.Term
	language string
}

// readings returns what the entry stands for. known has the words of the texts that are searched.
func (w everydayWord) readings(known *spelling.List) spelling.Readings {
	// Dutch joins words, and Arabic puts particles before them. In the other languages a word
	// inside another is chance, as the Spanish "tributo" is in "attributor".
	if w.language != "nl" && w.language != "ar" {
		known = &spelling.List{}
	}
	return known.Readings(w.Term)
}

// everydayList finds the rows of the table by their entries.
type everydayList struct {
	languages []string // of the columns
	rows      []string // as in the table
	cells     map[string][]everydayCell
}

// everydayCell says where an entry stands.
type everydayCell struct{ row, column int16 }

var everyday = sync.OnceValue(func() *everydayList {
	l := &everydayList{cells: map[string][]everydayCell{}}
	for line := range strings.Lines(everydayTable) {
		if !strings.HasPrefix(line, "#") {
			l.rows = append(l.rows, strings.TrimRight(line, "\r\n"))
		}
	}
	l.languages = strings.Split(l.rows[0], "\t")
	l.rows = l.rows[1:]

	for row := range l.rows {
		for _, w := range l.wordsOf(row) {
			cell := everydayCell{int16(row), int16(slices.Index(l.languages, w.language))} //nolint:gosec // The list has a few hundred rows.
			for _, key := range spelling.Keys(w.Text) {
				l.cells[key] = append(l.cells[key], cell)
			}
		}
	}
	return l
})

func (l *everydayList) wordsOf(row int) (words []everydayWord) {
	for column, cell := range strings.Split(l.rows[row], "\t") {
		for entry := range strings.SplitSeq(cell, ", ") {
			text := strings.Trim(entry, `"`)
			words = append(words, everydayWord{spelling.Term{Text: text, Quoted: text != entry}, l.languages[column]})
		}
	}
	return words
}

// plurals are the regular endings by which a reader may type an entry of some languages.
var plurals = []struct{ ending, singular, languages string }{
	{"s", "", "en nl fr es"},
	{"ies", "y", "en"},
	{"sses", "ss", "en"},
	{"xes", "x", "en"},
	{"ches", "ch", "en"},
	{"shes", "sh", "en"},
	{"en", "", "nl"},
	{"x", "", "fr"},
	{"es", "", "es"},
}

// rowsWith returns the rows of which a typed text is an entry, or else the plural of one.
func (l *everydayList) rowsWith(typed string) (rows []int) {
	keys := spelling.Keys(typed)
	for _, key := range keys {
		for _, cell := range l.cells[key] {
			rows = append(rows, int(cell.row))
		}
	}

	for _, p := range plurals {
		stem, isPlural := strings.CutSuffix(keys[0], p.ending)
		if !isPlural {
			continue
		}
		for _, cell := range l.cells[stem+p.singular] {
			if strings.Contains(p.languages, l.languages[cell.column]) {
				rows = append(rows, int(cell.row))
			}
		}
	}

	slices.Sort(rows)
	return slices.Compact(rows)
}

// everydayRun is some typed terms that together are an entry of the table.
type everydayRun struct {
	first, last int            // among the terms
	others      []everydayWord // the other entries of its rows
}

// everydayRuns returns the runs of unquoted terms that are entries. The longest run counts, so
// "social security" is not also searched as "security".
func everydayRuns(terms []spelling.Term) (runs []everydayRun) {
	for first := 0; first < len(terms); first++ {
		var longest everydayRun
		typed := ""
		for last := first; last < min(len(terms), first+longestEntry) && !terms[last].Quoted; last++ {
			typed += " " + terms[last].Text
			if others := otherWordsFor(strings.TrimSpace(typed)); others != nil {
				longest = everydayRun{first, last, others}
			}
		}
		if longest.others != nil {
			runs = append(runs, longest)
			first = longest.last
		}
	}
	return runs
}

// otherWordsFor returns the other entries of the rows that have a typed text, or nil.
func otherWordsFor(typed string) (others []everydayWord) {
	l := everyday()
	for _, row := range l.rowsWith(typed) {
		for _, w := range l.wordsOf(row) {
			if !strings.EqualFold(w.Text, typed) && !slices.Contains(others, w) {
				others = append(others, w)
			}
		}
	}
	return others
}
