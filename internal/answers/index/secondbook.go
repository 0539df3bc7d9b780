package index

import (
	"encoding/hex"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// SecondBook is the hash of book 2 of package rulebook, whose tests show that it reads no facets.
const SecondBook = "ace2f90020606a9427ba57118ac3f616488632d0cb7efd9eedb6d19dba3af63e"

// HasOwnBook reports whether the alliance has ever had a rule book of its own.
func (l *Log) HasOwnBook() bool {
	return l.Roster != nil && slices.ContainsFunc(l.Roster.Roots(), func(v *root.Root) bool {
		return v.Terms.Rules != nil && hex.EncodeToString(v.Terms.Rules.Book) != SecondBook
	})
}
