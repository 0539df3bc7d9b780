package erasure

import (
	"context"
	"crypto/sha256"
	"errors"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office"
)

// histories asks once for the revisions of each record.
type histories struct {
	log    client.Records
	files  *office.History
	read   map[string][]*client.Record
	failed map[string]error
	outage error // After it nothing more is asked, because each request would wait as long.

	fileErrors []error // since the last file that was read
}

func newHistories(ctx context.Context, node *client.Client, log client.Records) *histories {
	return &histories{log: log, files: office.NewHistory(ctx, node), read: map[string][]*client.Record{}, failed: map[string]error{}}
}

func (h *histories) of(ctx context.Context, subject string) ([]*client.Record, error) {
	if all, ok := h.read[subject]; ok {
		return all, h.failed[subject]
	}
	if h.outage != nil {
		return nil, h.outage
	}
	all, err := h.log.History(ctx, subject, "")
	h.keep(subject, all, err)
	return all, err
}

func (h *histories) keep(subject string, all []*client.Record, err error) {
	if err != nil && !isAboutOneRecord(err) {
		h.outage = err
	}
	h.read[subject] = all
	h.failed[subject] = err
}

// readAhead asks for the revisions of several records at a time.
func (h *histories) readAhead(ctx context.Context, subjects []string) {
	const atOnce = 8
	var mu sync.Mutex // guards h
	var group errgroup.Group
	group.SetLimit(atOnce)

	for _, subject := range subjects {
		mu.Lock()
		isOut := h.outage != nil
		mu.Unlock()
		if isOut {
			break
		}

		group.Go(func() error {
			all, err := h.log.History(ctx, subject, "")
			mu.Lock()
			defer mu.Unlock()
			h.keep(subject, all, err)
			return nil
		})
	}
	_ = group.Wait() // None fails.
}

// attachment is a declaration.Getter. It gives up after some failures in a row, because each may be a long wait.
func (h *histories) attachment(sum [sha256.Size]byte) ([]byte, error) {
	const mostFailures = 5
	if len(h.fileErrors) == mostFailures {
		return nil, h.fileErrors[0]
	}

	content, err := h.files.Attachment(sum)
	if err != nil {
		h.fileErrors = append(h.fileErrors, err)
		return nil, err
	}
	h.fileErrors = nil
	return content, nil
}

func isAboutOneRecord(err error) bool {
	return client.IsMissing(err) || errors.As(err, new(*client.DamagedError)) || errors.As(err, new(*client.UnverifiedError))
}
