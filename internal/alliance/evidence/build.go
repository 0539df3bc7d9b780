package evidence

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Head is a signed note and the key whose signature goes into the evidence. The note may have other signature lines.
type Head struct {
	Note []byte
	Key  *checkpoint.Verifier
}

// The builders accept the two heads in any order and keep only each note's text and the signature line of its key. If
// the heads prove nothing, the error wraps ErrNotProven. Other errors mean that a head is malformed, is signed by a key
// of the wrong role, or has a text longer than MaxText. The builders don't check who owns a key; Evidence.Verify does.

// NewE1 proves that a log signed two roots of one size.
func NewE1(a, b Head) (*Evidence, error) {
	return build(&Evidence{kind: TwoRoots}, a, b)
}

// NewE2 proves that a log signed a history and a larger one that does not extend it. The fork is computed from the
// history of the larger head. It must include Root, because the consistency proof omits it for sizes that are powers of
// two.
func NewE2(a, b Head, fork Fork) (*Evidence, error) {
	return build(&Evidence{kind: Rewritten, fork: &fork}, a, b)
}

// NewE4 proves that a witness, with one key, vouched for a smaller tree after a larger, for two roots of one size, or for
// both sides of a fork. Only the last needs the fork, which may be nil and is left out where it is not needed.
func NewE4(a, b Head, fork *Fork) (*Evidence, error) {
	return build(&Evidence{kind: WitnessFault, fork: fork}, a, b)
}

func build(e *Evidence, a, b Head) (*Evidence, error) {
	verifiers := [2]*checkpoint.Verifier{a.Key, b.Key}
	for i, h := range []Head{a, b} {
		var err error
		if e.heads[i], err = h.reduce(); err != nil {
			return nil, fmt.Errorf("building %v: head %d: %w", e.kind, i+1, err)
		}
	}
	if x, y := &e.heads[0], &e.heads[1]; x.Size > y.Size || x.Size == y.Size && bytes.Compare(x.Root[:], y.Root[:]) > 0 {
		*x, *y = *y, *x
		verifiers[0], verifiers[1] = verifiers[1], verifiers[0]
		if e.leaves != nil {
			e.leaves[0], e.leaves[1] = e.leaves[1], e.leaves[0]
		}
	}
	if e.kind == WitnessFault && !e.needsFork() {
		e.fork = nil
	}
	err := e.check()
	if err == nil {
		err = e.prove(verifiers)
	}
	if err != nil {
		return nil, fmt.Errorf("building %v: %w", e.kind, err)
	}
	// Return only evidence that Parse accepts.
	e, err = Parse(e.Format())
	if err != nil {
		return nil, fmt.Errorf("building evidence: %w", err)
	}
	return e, nil
}

// reduce keeps the note's text and the first signature line that names the key. No verifier accepts a note with several
// such lines. The signature is verified later, by prove.
func (h Head) reduce() (head, error) {
	n, err := checkpoint.ParseNote(h.Note)
	if err != nil {
		return head{}, err
	}
	key := h.Key.Key()
	i := slices.IndexFunc(n.Sigs, func(s checkpoint.Signature) bool { return s.Name == key.Name && s.KeyID == key.ID() })
	if i < 0 {
		return head{}, fmt.Errorf("%w: no signature by %v", ErrNotProven, key)
	}
	return newHead(n.Text, key, n.Sigs[i])
}
