package tables

import (
	"cmp"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/spelling"
)

// This file decides whether rows are places if nobody has said so. A script must say it, because
// released jobs rely on a system for each row.

// seemsPlaces reports whether the columns are those of a list of places.
func (s *Sheet) seemsPlaces() bool {
	return !s.In.IsRegister() && mapping.RowsOf(s.In.Table, s.hints()) == mapping.Places
}

// guessKind takes the rows for places if they seem so. given is what the file was opened with.
func (s *Sheet) guessKind(given *mapping.Mapping) {
	s.isKindGuessed = given.Rows == "" && len(given.Columns) == 0 && !s.IsList()
	if s.isKindGuessed && s.seemsPlaces() {
		given.Rows = mapping.Places
		s.Guess(given)
	}
}

// mayBePlaces reports whether a script takes rows for systems that a person would get as places.
func (s *Sheet) mayBePlaces() bool {
	m := s.In.Mapping
	isSaid := s.WasBrought || s.card != nil || s.Options.Mapping != nil && s.Options.Mapping.Rows != ""
	return s.isForCommand && !s.GuessesPlaces && !isSaid && m.Rows == mapping.Systems &&
		m.Has(mapping.Latitude, mapping.Northing, mapping.Point) && s.seemsPlaces()
}

// WishedListName returns the nickname that a new list gets if it is free. It is signed, so it has nothing of
// the file's name, which may be a person's.
func (s *Sheet) WishedListName() string { return cmp.Or(spelling.Slug(s.In.Mapping.Name), "places") }

// ListName returns a nickname for a new list of places that none of some records has.
func (s *Sheet) ListName(records []publication.Published) string {
	isTaken := map[string]bool{}
	for _, r := range records {
		isTaken[r.Body.GetNickname()] = true
	}
	return interview.Nickname(s.WishedListName(), "", func(name string) bool { return isTaken[name] })
}
