package declaration

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Said is what some records have on a question. What an import could not read is not unsaid, so only
// the last of these may be called "not said" or "silent".
type Said int

// The states, from the most that is known to the least.
const (
	ByField      Said = iota + 1
	InWords           // the city's words on it give no field
	MaybeInWords      // there are words whose subject no program knows
	NotImported       // there is nothing, but the city's table may have had an answer
	NotSaid
)

// Clues are what a reader has found on a question.
type Clues struct {
	Field, Words bool
	OtherWords   bool // see MaybeInWords
	Imported     bool // a record is still an import of the city's
}

// CluesIn returns the clues that some bodies give on every question.
func CluesIn(p Provenance, bodies ...*declarationv1.Body) Clues {
	isOther := func(c *declarationv1.Cell) bool { return c.GetMeaning() == "text" || c.GetMeaning() == DetailsMeaning }
	hasOther := func(b *declarationv1.Body) bool { return slices.ContainsFunc(b.GetWords(), isOther) }
	return Clues{OtherWords: slices.ContainsFunc(bodies, hasOther), Imported: p == ImportedByCity}
}

// Said decides the state.
func (c Clues) Said() Said {
	switch {
	case c.Field:
		return ByField
	case c.Words:
		return InWords
	case c.OtherWords:
		return MaybeInWords
	case c.Imported:
		return NotImported
	}
	return NotSaid
}
