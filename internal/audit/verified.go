package audit

import (
	"crypto/ed25519"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Verified lets two readers of the same logs verify each signature once. It holds a success until
// the other reader takes it, which that one can only for the same bytes under the same keys. It is
// safe for concurrent use. The zero value is empty, and nil shares nothing.
type Verified struct {
	envelopes sync.Map     // of a leaf hash to the public key of each signature
	anchors   sync.Map     // of anchorKey to logtime.Anchor
	held      atomic.Int64 // about how many both have
}

// maxVerified limits the memory if one reader is far ahead, or reads logs that the other does not.
const maxVerified = 1 << 17

func (v *Verified) put(m *sync.Map, key, value any) {
	if v.held.Load() < maxVerified {
		v.held.Add(1)
		m.Store(key, value)
	}
}

func (v *Verified) take(m *sync.Map, key any) (value any, ok bool) {
	if value, ok = m.LoadAndDelete(key); ok {
		v.held.Add(-1)
	}
	return value, ok
}

type anchorKey struct {
	registry, leaf proof.Hash
	member         string
	index          uint64
}

// envelope is e.Verify for the entry with a leaf hash.
func (v *Verified) envelope(leaf proof.Hash, e *declaration.Envelope, key func(declaration.KeyID) (ed25519.PublicKey, bool)) error {
	if v == nil {
		return e.Verify(key)
	}
	accepts := func(s declaration.Signature, signer ed25519.PublicKey) bool {
		public, ok := key(s.KeyID)
		return ok && public.Equal(signer)
	}
	if held, ok := v.take(&v.envelopes, leaf); ok && slices.EqualFunc(e.Signatures, held.([]ed25519.PublicKey), accepts) {
		return nil
	}
	if err := e.Verify(key); err != nil {
		return err
	}
	signers := make([]ed25519.PublicKey, len(e.Signatures))
	for i, s := range e.Signatures {
		signers[i], _ = key(s.KeyID)
	}
	v.put(&v.envelopes, leaf, signers)
	return nil
}

// heartbeat is r.Heartbeat.
func (v *Verified) heartbeat(r *roster.Roster, m *roster.Member, index uint64, note []byte) (logtime.Anchor, error) {
	if v == nil {
		return r.Heartbeat(m, index, note)
	}
	key := anchorKey{r.TreeRoot(), proof.LeafHash(note), m.ID(), index}
	if held, ok := v.take(&v.anchors, key); ok {
		return held.(logtime.Anchor), nil
	}
	seen, err := r.Heartbeat(m, index, note)
	if err == nil {
		v.put(&v.anchors, key, seen)
	}
	return seen, err
}
