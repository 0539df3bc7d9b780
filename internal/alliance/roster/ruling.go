package roster

import (
	"crypto/ed25519"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Ruling says whether a statement in a member's log is the member's word.
type Ruling int

// Later acts can change a ruling, so it holds only for one standing. For a final entry, Void and Valid are permanent.
const (
	// UnknownKey means that a key is not the member's. The member may still add it.
	UnknownKey Ruling = iota
	// EndPending means that a key is stopped and has no end yet.
	EndPending
	// Valid means that all keys may sign at this index.
	Valid
	// Void means that a signature is wrong, a key had ended, or the statement was made for another log.
	Void
)

// Judge rules on the statement at an index of the member's log.
func (m *Member) Judge(s *declaration.Signed, index uint64) Ruling {
	if !m.Placed(s.Statement, index) {
		return Void
	}
	ruling := Valid
	err := s.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		key, ok := m.Publisher(id, index)
		if key == nil {
			ruling = UnknownKey
		} else if m.Pending(id) {
			ruling = EndPending
		}
		return key, ok
	})
	if err != nil && ruling != UnknownKey {
		return Void
	}
	return ruling
}

// Made reports whether the member's keys signed a statement for its place. A key that had ended will do: audits keep its
// statements in their records' chains.
func (m *Member) Made(s *declaration.Signed, index uint64) bool {
	return m.Placed(s.Statement, index) && s.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		key, _ := m.Publisher(id, index)
		return key, key != nil
	}) == nil
}
