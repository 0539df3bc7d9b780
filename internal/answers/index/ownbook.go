package index

import (
	"encoding/hex"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// The hashes of the later books of package rulebook, whose tests show that they read no facets.
const (
	SecondBook = "ace2f90020606a9427ba57118ac3f616488632d0cb7efd9eedb6d19dba3af63e"
	ThirdBook  = "d1622b8b2395fddf07a103792eeff2530029c4f23b5d168b9401ccd72213e3a4"
)

// HasOwnBook reports whether the alliance has ever had a rule book of its own.
func (l *Log) HasOwnBook() bool {
	return l.Roster != nil && slices.ContainsFunc(l.Roster.Roots(), func(v *root.Root) bool {
		return v.Terms.Rules != nil && !slices.Contains([]string{SecondBook, ThirdBook}, hex.EncodeToString(v.Terms.Rules.Book))
	})
}
