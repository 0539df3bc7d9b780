package update

import (
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file remembers a no to the question whether all rows of some drafts may be public. That does not tell which of them
// are private, so a rule still lets them out. But no yes for all rows of another file does.

// WithAnswerForAll returns the content of a MemoryFile after an answer to that question, or nil if it stays as it is.
func WithAnswerForAll(content []byte, drafts []*draft.Draft, yes bool, files declaration.Getter, now time.Time) ([]byte, error) {
	m, err := parseMemory(content)
	if err != nil || yes && m.NotAll == nil {
		return nil, err
	}

	var all []string
	for _, d := range rowsAmong(drafts) {
		all = append(all, marksOfSites(sitesOfDraft(d, files, now))...)
		if !d.HasFileOfPlaces {
			all = append(all, marksOfSystem(d.Body).withText()...)
		}
	}
	if yes {
		m.NotAll = unionWithout(m.NotAll, nil, setOf(all))
	} else {
		m.NotAll = union(m.NotAll, all)
	}
	return m.format()
}

// placeWithNoForAll returns the objection to the first new place of a draft's file that has had that no, unless the file has
// private rows by now.
func (t *tester) placeWithNoForAll(d *draft.Draft, sites []*declarationv1.Site) []Objection {
	if !d.HasFileOfPlaces || d.PrivateSites != nil || t.memory.NotAll == nil {
		return nil
	}
	refused, isPublished := hiddenRows{others: setOf(t.memory.NotAll)}, t.publishedPlaces(d)
	at := slices.IndexFunc(sites, func(s *declarationv1.Site) bool {
		var m marks
		m.addSite(s)
		return !isPublished[whereabouts(s)] && refused.has(m)
	})
	if at < 0 {
		return nil
	}
	return []Objection{{Draft: d, Name: siteName(sites[at]), Doubt: HeldBefore, IsListed: true}}
}
