package erasure

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office"
)

// histories asks the node once for the revisions of each record.
type histories struct {
	node   *client.Client
	files  *office.History
	read   map[string][]*client.Record
	failed map[string]error
	outage error // After it nothing more is asked, because each request would wait as long.
}

func newHistories(ctx context.Context, node *client.Client) *histories {
	return &histories{node: node, files: office.NewHistory(ctx, node), read: map[string][]*client.Record{}, failed: map[string]error{}}
}

func (h *histories) of(ctx context.Context, subject string) ([]*client.Record, error) {
	if all, ok := h.read[subject]; ok {
		return all, h.failed[subject]
	}
	if h.outage != nil {
		return nil, h.outage
	}
	all, err := h.node.History(ctx, subject, "")
	if err != nil && !isAboutOneRecord(err) {
		h.outage = err
	}
	h.read[subject], h.failed[subject] = all, err
	return all, err
}

func isAboutOneRecord(err error) bool {
	return client.IsMissing(err) || errors.As(err, new(*client.DamagedError)) || errors.As(err, new(*client.UnverifiedError))
}
