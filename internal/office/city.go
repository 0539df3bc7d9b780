package office

import (
	"cmp"
	"context"
	"crypto/sha256"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// City is what a city has published. It fetches earlier revisions and attachments on demand.
type City struct {
	*History
	// Records has the newest revision of each record, withdrawn and erased ones too, the oldest first.
	Records []publication.Published
}

// ReadCity reads the records behind a connection. progress, unless nil, is told how many it has.
func ReadCity(ctx context.Context, node *client.Client, progress func(read uint64)) (*City, error) {
	c := &City{History: NewHistory(ctx, node)}
	err := node.List(ctx, "", true, func(r *client.Record) error {
		c.Records = append(c.Records, publication.Published{Record: publication.Record{Statement: r.Statement, Body: r.Body}, Leaf: r.Hash, Index: r.Index})
		if progress != nil {
			progress(uint64(len(c.Records)))
		}
		return nil
	})
	slices.SortFunc(c.Records, func(a, b publication.Published) int { return cmp.Compare(a.Index, b.Index) })
	return c, err
}

// Revision returns one revision of a record. Err reports its error too.
func (h *History) Revision(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error) {
	r, err := h.node.Link(h.ctx, s.String(), n)
	if h.fail(err); err != nil {
		return nil, nil, err
	}
	return r.Statement, r.Body, nil
}

// Attachment returns a published attachment.
func (h *History) Attachment(sum [sha256.Size]byte) ([]byte, error) { return h.attachment(sum) }
