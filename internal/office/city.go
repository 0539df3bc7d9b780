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

// City is what a city has published. It has the earlier revisions too, and fetches attachments on demand.
type City struct {
	*History
	// Records has the newest revision of each record, withdrawn and erased ones too, the oldest first.
	// Their statements and bodies are shared with later readings, and must not be modified.
	Records []publication.Published
}

// ReadCity reads the log behind a connection, as client.ReadAll does. So a second call costs one request,
// and what is new. progress may be nil.
func ReadCity(ctx context.Context, node *client.Client, progress func(done, total uint64)) (*City, error) {
	log, err := node.ReadAll(ctx, progress)
	if err != nil {
		return &City{History: NewHistory(ctx, node)}, err
	}
	return CityIn(ctx, node, log)
}

// CityIn is ReadCity for a caller who has just got log from the node's ReadAll.
func CityIn(ctx context.Context, node *client.Client, log client.Records) (*City, error) {
	c := &City{History: NewHistory(ctx, node)}
	c.log = log
	err := log.List(ctx, "", true, func(r *client.Record) error {
		c.Records = append(c.Records, publication.Published{Record: publication.Record{Statement: r.Statement, Body: r.Body}, Leaf: r.Hash, Index: r.Index})
		return nil
	})
	slices.SortFunc(c.Records, func(a, b publication.Published) int { return cmp.Compare(a.Index, b.Index) })
	return c, err
}

// Revision returns one revision of a record. Err reports its error too.
func (h *History) Revision(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error) {
	r, err := h.records().Link(h.ctx, s.String(), n)
	if h.fail(err); err != nil {
		return nil, nil, err
	}
	return r.Statement, r.Body, nil
}

// Attachment returns a published attachment.
func (h *History) Attachment(sum [sha256.Size]byte) ([]byte, error) { return h.attachment(sum) }
