package client

import (
	"errors"
	"fmt"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// CheckGone checks that the answer in a *GoneError justifies the erasure. It must be the receipt of an erasure notice
// in the same log for that leaf and body. Otherwise the body counts as missing (threat T-36). CheckGone returns the
// notice and its index.
func CheckGone(answer []byte, t *receipt.Trust, st *declaration.Statement, leaf proof.Hash) (*declarationv1.Notice, uint64, error) {
	fail := func(err error) (*declarationv1.Notice, uint64, error) {
		return nil, 0, fmt.Errorf("checking an erasure: %w", err)
	}
	r, err := receipt.Parse(answer)
	if err != nil {
		return fail(err)
	}
	v, err := receipt.Verify(r, t.WithoutPolicy()) // A lone log erases at once, before the notice is final.
	if err != nil {
		return fail(err)
	}
	if err := erases(v.Statement.Erasure(v.Body), st, leaf); err != nil {
		return fail(fmt.Errorf("entry %d: %w", v.Index, err))
	}
	return v.Body.GetNotice(), v.Index, nil
}

// erases checks that an erasure, which may be nil, is about the body of a leaf.
func erases(e *declaration.Erasure, st *declaration.Statement, leaf proof.Hash) error {
	switch {
	case e == nil:
		return errors.New("it is not an erasure notice")
	case e.Body != st.BodySHA256:
		return errors.New("the erasure notice is about another body")
	case e.Leaf != leaf:
		return errors.New("the erasure notice is about another leaf")
	}
	return nil
}
