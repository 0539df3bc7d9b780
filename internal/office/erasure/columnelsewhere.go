package erasure

import (
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// This file finds the names from a column in the texts that its order leaves public.

// looksLikeName leaves out cells such as "Yes" or "In use", which every register has somewhere else too.
func looksLikeName(cell string) bool {
	const longest, mostUnspaced = 60, 6
	all, size := strings.Fields(cell), utf8.RuneCountInString(cell)
	if all == nil || size > longest || cell == declaration.Omitted {
		return false
	}

	first, _ := utf8.DecodeRuneInString(cell)
	if unicode.In(first, unicode.Han, unicode.Hangul, unicode.Katakana) {
		return size > 2 && size <= mostUnspaced
	}
	last, _ := utf8.DecodeRuneInString(all[len(all)-1])
	mayBegin := func(r rune) bool { return unicode.IsLetter(r) && !unicode.IsLower(r) }
	return len(all) > 1 && mayBegin(first) && mayBegin(last)
}

// findElsewhere adds to Staying the first records that have one of the column's names in some other text.
func (s *columnSearch) findElsewhere() {
	const most = 100
	if len(s.names) == 0 {
		return
	}
	s.columnNames = slices.Sorted(maps.Keys(s.names))
	names := changes.PhrasesOf(s.columnNames)

	type place struct {
		subject declaration.Subject
		name    string
	}
	isListed := map[place]bool{}
	for _, staying := range s.Staying {
		isListed[place{staying.Subject, staying.Value}] = true
	}

	for _, r := range slices.Backward(s.leftPublic()) {
		for _, text := range textsOf(r.Body) {
			at := place{r.Statement.Subject, names.In(changes.ProseOf(text))}
			if at.name == "" || isListed[at] || len(s.Staying) >= most {
				continue
			}
			isListed[at] = true
			s.Staying = append(s.Staying, Staying{at.subject, r.Statement.Revision, at.name})
		}
	}
}

// leftPublic returns the city's revisions as the order leaves them. An amendment stands for the revision that it follows.
func (s *columnSearch) leftPublic() (all []publication.Published) {
	chosen := map[[32]byte]*Revision{}
	for _, r := range s.Chosen {
		chosen[r.Hash] = r
	}

	for _, r := range s.city {
		if going := chosen[r.Leaf]; going != nil {
			if !going.IsLive || going.withoutColumn == nil {
				continue
			}
			r.Body = proto.CloneOf(going.withoutColumn.Draft.Body)
			r.Body.Reason = nil // The order gives its own.
		}
		if isSearched(r.Body) {
			all = append(all, r)
		}
	}
	return all
}
