package audit

import (
	"crypto/ed25519"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Verified lets two readers of the same logs verify each statement once. It holds a success until
// the other reader takes it, which that one can only for the same bytes under the same keys. It is
// safe for concurrent use. The zero value is empty, and nil shares nothing.
type Verified struct {
	envelopes sync.Map     // of a leaf hash to the public key of each signature
	held      atomic.Int64 // about how many it has
}

// maxVerified limits the memory if one reader is far ahead, or reads logs that the other does not.
const maxVerified = 1 << 17

// envelope is e.Verify for the entry with a leaf hash.
func (v *Verified) envelope(leaf proof.Hash, e *declaration.Envelope, key func(declaration.KeyID) (ed25519.PublicKey, bool)) error {
	if v == nil {
		return e.Verify(key)
	}
	accepts := func(s declaration.Signature, signer ed25519.PublicKey) bool {
		public, ok := key(s.KeyID)
		return ok && public.Equal(signer)
	}
	if held, ok := v.envelopes.LoadAndDelete(leaf); ok {
		if v.held.Add(-1); slices.EqualFunc(e.Signatures, held.([]ed25519.PublicKey), accepts) {
			return nil
		}
	}
	if err := e.Verify(key); err != nil || v.held.Load() >= maxVerified {
		return err
	}
	signers := make([]ed25519.PublicKey, len(e.Signatures))
	for i, s := range e.Signatures {
		signers[i], _ = key(s.KeyID)
	}
	v.held.Add(1)
	v.envelopes.Store(leaf, signers)
	return nil
}
