package client

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Proposed is a declaration that an officer has signed, and that is not in the log yet.
type Proposed struct {
	*declaration.Signed
	Raw  []byte
	Body *declarationv1.Body
}

// ReadBatch verifies a batch from the node's tray: each statement is for this log, is signed by an officer, and has its body.
func (c *Client) ReadBatch(ctx context.Context, batch ticket.Batch) (out []Proposed, err error) {
	head, _, err := c.HeadNow(ctx)
	if err != nil {
		return nil, err
	}
	for _, d := range batch {
		p, err := c.proposed(d, head.Size)
		if err != nil {
			return nil, &UnverifiedError{"a batch in its tray", err}
		}
		out = append(out, p)
	}
	return out, nil
}

func (c *Client) proposed(d ticket.Declaration, index uint64) (p Proposed, err error) {
	if p.Signed, err = declaration.ParseSigned(d.Envelope); err != nil {
		return p, err
	}
	if err := p.Statement.CheckPlace(c.keys.origin, c.keys.city); err != nil {
		return p, err
	}
	if err := p.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		if c.keys.publisher != nil {
			return c.keys.publisher(id, index)
		}
		i := slices.IndexFunc(c.info.Publishers, func(k ed25519.PublicKey) bool { return declaration.KeyIDOf(k) == id })
		if i < 0 {
			return nil, false
		}
		return c.info.Publishers[i], true
	}); err != nil {
		return p, err
	}
	body, unexplained, err := p.Statement.ReadBody(d.Body)
	if err == nil && len(unexplained) > 0 {
		err = fmt.Errorf("this program can't show all of it: %s", unexplained)
	}
	p.Raw, p.Body = d.Body, body
	return p, err
}
