package declaration

import (
	"crypto/sha256"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Erasure is what an erasure notice asks for.
type Erasure struct {
	// Leaf and Body are the hashes of a statement's entry and of its body. Both must match.
	Leaf, Body [sha256.Size]byte
	// Emergency is set for a court's emergency order, for which mirrors do not wait.
	Emergency bool
}

// KeepErased is how long a mirror keeps a body after its erasure notice, in log time, unless the order
// IsUrgent. Until then anybody can see what the city wants to remove (T-36).
const KeepErased = 14 * 24 * time.Hour

// Omitted stands in a record for the words that were erased from it, in every language.
const Omitted = "[…]"

// IsUrgent reports whether mirrors obey an order as soon as its notice is final.
func IsUrgent(order *declarationv1.Erasure) bool {
	return isEmergency(order) || order.GetGround() == declarationv1.ErasureGround_ERASURE_GROUND_PERSONAL_DATA
}

func isEmergency(order *declarationv1.Erasure) bool {
	return order.GetEmergency() && order.GetGround() == declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER
}

// Erasure returns what the statement erases, given its body, or nil if it is no erasure notice. Only a notice's first
// revision erases, so nobody needs a subject's chain to find out why a body is gone.
func (s *Statement) Erasure(body *declarationv1.Body) *Erasure {
	e := body.GetNotice().GetErasure()
	if s.Revision != 1 || body.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_ERASURE ||
		len(e.GetLeaf()) != sha256.Size || len(e.GetBodySha256()) != sha256.Size {
		return nil
	}
	return &Erasure{
		Leaf: [sha256.Size]byte(e.GetLeaf()), Body: [sha256.Size]byte(e.GetBodySha256()),
		Emergency: isEmergency(e),
	}
}
