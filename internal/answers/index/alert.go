package index

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/spelling"
)

// Alert is a search that waits for records, and needs no index. It passes all that refutes the absence
// of one of its phrases, and all that the search finds in the texts, in any language, or as a watched technology.
type Alert struct {
	*spelling.Finder
	searches []alertSearch
	terms    []spelling.Term // of all searches
}

// alertSearch is one phrase of an Alert.
type alertSearch struct {
	terms []spelling.Term
	runs  []everydayRun
}

// NewAlert returns the Alert for any of some phrases.
func NewAlert(phrases ...string) (a *Alert, err error) {
	a = &Alert{}
	for _, phrase := range phrases {
		terms := spelling.Parse(phrase)
		a.searches = append(a.searches, alertSearch{terms, everydayRuns(terms)})
		a.terms = append(a.terms, terms...)
	}
	a.Finder, err = spelling.NewFinder(phrases...)
	return a, err
}

// InBody reports whether a record passes.
func (a *Alert) InBody(b *declarationv1.Body) bool {
	text, technologies := spelling.NewText(wordsOfBody(b), a.terms), news.Watched(b)
	for _, m := range news.MentionsIn(b) {
		technologies = append(technologies, m.Term)
	}
	return absence.Mentions(b, a.Finder) || slices.ContainsFunc(a.searches, func(s alertSearch) bool {
		terms := s.terms
		reach := 0 // All terms before this one are found.
		for first, term := range terms {
			reach = max(reach, s.widenedReach(text, first))
			name := ""
			for last := first; last < min(len(terms), first+longestCaption); last++ {
				name += " " + terms[last].Text
				technology, _ := technologyNamed(name, spelling.NewLabel(name))
				if slices.Contains(technologies, technology) && !term.Quoted ||
					last == first && text.Has(text.Readings(term)) || last == first+1 && text.Has(text.Joined(term, terms[last])) {
					reach = max(reach, last+1)
				}
			}
			if reach == first {
				return false
			}
		}
		return reach > 0
	})
}

// widenedReach returns the number of the term after the run that begins at first, if the text has
// another word for that run. Otherwise it returns 0.
func (s alertSearch) widenedReach(text *spelling.Text, first int) int {
	for _, run := range s.runs {
		if run.first == first && slices.ContainsFunc(run.others, func(w everydayWord) bool { return text.Has(w.readings(&text.List)) }) {
			return run.last + 1
		}
	}
	return 0
}
