package client

import (
	"context"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// lateError says that a proven entry was signed by a key that had ended. Such an entry is not the city's word, but it has
// its place in the subject's chain. An honest node can take one before it hears of the end.
type lateError struct{ leaf *Leaf }

func (e *lateError) Error() string {
	return fmt.Sprintf("entry %d was signed by a key that had ended, so it does not count", e.leaf.Index)
}

// Unwrap returns declaration.ErrUnknownKey.
func (e *lateError) Unwrap() error { return declaration.ErrUnknownKey }

// lateLeaf returns the entry of a *lateError in err, or nil.
func lateLeaf(err error) *Leaf {
	if late, ok := errors.AsType[*lateError](err); ok {
		return late.leaf
	}
	return nil
}

// Link returns a revision of a subject, or the last one for 0, even if its key had ended or its body is missing. It then
// has no body. Use it to continue the chain or to erase a body, and never to show what the city said.
func (c *Client) Link(ctx context.Context, subject string, revision uint32) (*Record, error) {
	rec, err := c.revision(ctx, subject, "", revision)
	l := lateLeaf(err)
	if missing, ok := errors.AsType[*NoBodyError](err); ok {
		l = missing.leaf
	}
	if l != nil && l.Statement.Subject.String() == subject {
		rec, err = &Record{Leaf: l}, nil
	}
	if err == nil && revision != 0 && rec.Statement.Revision != revision {
		return nil, &UnverifiedError{subject, fmt.Errorf("it is revision %d", rec.Statement.Revision)}
	}
	return rec, err
}
