package receipt

import (
	"bytes"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// Verifier gives the verdicts of Verify and VerifyIn. While one receipt after another has the same head, the
// same *authority.Authority and the same keys, it verifies their signatures only once. The caller must
// not modify those meanwhile. The zero value is ready. It is not safe for concurrent use.
type Verifier struct {
	// What the results below are about.
	note      []byte
	authority *authority.Authority
	root      *root.Root
	given     *Trust

	standing result[*authority.Verified]
	trust    result[*Trust]
	signed   result[*checkpoint.Verified]
	final    result[*root.Final]
	tally    result[*policy.Tally]
}

// begin forgets the results unless they are about r's head, under either v or t.
func (m *Verifier) begin(r *Receipt, v *root.Root, t *Trust) {
	if !bytes.Equal(m.note, r.Proof.Checkpoint) || m.authority != r.Authority || m.root != v || m.given != t {
		*m = Verifier{note: bytes.Clone(r.Proof.Checkpoint), authority: r.Authority, root: v, given: t}
	}
}

// result is that of a check which may not have run yet.
type result[T any] struct {
	isKnown bool
	value   T
	err     error
}

func (r *result[T]) of(check func() (T, error)) (T, error) {
	if !r.isKnown {
		r.value, r.err = check()
		r.isKnown = true
	}
	return r.value, r.err
}
