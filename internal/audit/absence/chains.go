package absence

import (
	"crypto/sha256"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// chains follows the revisions of records, because a record's last entry need not be its newest (L6).
type chains struct {
	seen   map[[sha256.Size]byte]bool
	newest map[declaration.Subject]link
}

type link struct {
	Entry
	head *declaration.Head
}

func newChains() *chains {
	return &chains{map[[sha256.Size]byte]bool{}, map[declaration.Subject]link{}}
}

// add takes a record's next entry, and returns the entry, if any, that puts its last word in doubt.
func (c *chains) add(index uint64, raw []byte, signed *declaration.Signed, isLast bool) []Entry {
	s, identity := signed.Statement, signed.Envelope.Identity()
	newest := c.newest[s.Subject]
	if c.seen[identity] {
		if isLast && s.Revision != newest.head.Revision {
			return []Entry{newest.Entry}
		}
		return nil
	}
	if s.CheckChain(newest.head) != nil {
		return []Entry{{index, s}}
	}
	c.seen[identity] = true
	c.newest[s.Subject] = link{Entry{index, s}, &declaration.Head{Revision: s.Revision, Leaf: proof.LeafHash(raw), Operation: s.Operation}}
	return nil
}
