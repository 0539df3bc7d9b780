package index

import (
	"encoding/hex"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// The hashes of the later books of package rulebook, whose tests show that they read no facets.
const (
	SecondBook = "ace2f90020606a9427ba57118ac3f616488632d0cb7efd9eedb6d19dba3af63e"
	ThirdBook  = "1038c509b729c8d2e7528635e05d12b11873fe5162cbeea96ec8e5de9dd55000"
)

// HasOwnBook reports whether the alliance has ever had a rule book of its own.
func (l *Log) HasOwnBook() bool {
	return l.Roster != nil && slices.ContainsFunc(l.Roster.Roots(), func(v *root.Root) bool {
		return v.Terms.Rules != nil && !slices.Contains([]string{SecondBook, ThirdBook}, hex.EncodeToString(v.Terms.Rules.Book))
	})
}
