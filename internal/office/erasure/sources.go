package erasure

import (
	"context"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// This file finds the source ids that an import has made of the words. Such an id is a public hash, so
// it must go with them: from later revisions too, and from the data uses and assessments that share it.

// digestSize is the number of hex digits that end a made-up id.
const digestSize = 16

// findSources fills in the replacement of each such id, and follows the records that have one.
func (s *search) findSources(ctx context.Context, newest []publication.Published) {
	s.sources = map[string]string{}
	isHarmless := map[string]bool{}
	for _, subject := range s.subjects {
		history, _ := s.quotes.log.of(ctx, subject) // revisionsOf reports the error.
		for _, r := range history {
			id := r.Body.GetSourceId()
			if !pairing.IsMadeUp(id) {
				continue
			}
			isHarmless[id] = isHarmless[id] || s.isHarmless(r.Body)
			if s.sources[id] == "" && s.hasWholeWords(textsOf(r.Body)...) {
				s.sources[id] = fmt.Sprintf("%s%0*x", id[:len(id)-digestSize], digestSize, r.Index)
			}
		}
	}
	for _, r := range newest {
		if id := r.Body.GetSourceId(); s.sources[id] != "" && (isHarmless[id] || s.isHarmless(r.Body)) {
			isHarmless[id] = true
		}
	}
	for id, is := range isHarmless {
		if is {
			delete(s.sources, id)
		}
	}
	for _, r := range newest {
		if s.sources[r.Body.GetSourceId()] != "" {
			s.follow(r.Key())
		}
	}
}

// isHarmless reports whether a body proves that its made-up id is no hash of the words: an earlier
// erasure has put an entry's index there, or it is made of a name and an organisation that lack them.
func (s *search) isHarmless(b *declarationv1.Body) bool {
	id := b.GetSourceId()
	if strings.HasPrefix(id[len(id)-digestSize:], "00000000") {
		return true
	}
	for _, name := range declaration.Name(b).GetTexts() {
		for _, organisation := range []string{"", changes.Organisation(b)} {
			if importer.IsMadeOf(id, organisation, name.GetValue()) && !s.hasWholeWords(organisation, name.GetValue(), id) {
				return true
			}
		}
	}
	return false
}

func (s *search) hasWholeWords(texts ...string) bool {
	return slices.ContainsFunc(texts, func(text string) bool {
		_, n, _ := withoutPhrase(text, s.name.whole)
		return n > 0
	})
}
