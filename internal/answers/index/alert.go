package index

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/spelling"
)

// Alert is a search that waits for records, and needs no index. It passes all that refutes the absence
// of one of its phrases, and all that the search finds in the texts or as a watched technology.
type Alert struct {
	*spelling.Finder
	searches [][]spelling.Term
}

// NewAlert returns the Alert for any of some phrases.
func NewAlert(phrases ...string) (a *Alert, err error) {
	a = &Alert{}
	for _, phrase := range phrases {
		a.searches = append(a.searches, spelling.Parse(phrase))
	}
	a.Finder, err = spelling.NewFinder(phrases...)
	return a, err
}

// InBody reports whether a record passes.
func (a *Alert) InBody(b *declarationv1.Body) bool {
	text, technologies := spelling.NewText(wordsOfBody(b), slices.Concat(a.searches...)), news.Watched(b)
	for _, m := range news.MentionsIn(b) {
		technologies = append(technologies, m.Term)
	}
	return absence.Mentions(b, a.Finder) || slices.ContainsFunc(a.searches, func(terms []spelling.Term) bool {
		reach := 0 // All terms before this one are found.
		for first, term := range terms {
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
