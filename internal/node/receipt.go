package node

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// receiptFiles answers GET /api/v1/receipts/N.receipt with the file that cityproof verify reads.
// It passes other requests on to rest.
func (m *member) receiptFiles(rest http.Handler, logger *slog.Logger) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		number, isFile := strings.CutSuffix(strings.TrimPrefix(r.URL.Path, "/api/v1/receipts/"), ".receipt")
		index, err := strconv.ParseUint(number, 10, 64)
		if !isFile || err != nil || r.Method != http.MethodGet {
			rest.ServeHTTP(w, r)
			return
		}
		file, err := m.receiptFile(r.Context(), index)
		var notFound *ledger.NotFoundError
		switch {
		case errors.As(err, &notFound):
			http.Error(w, err.Error(), http.StatusNotFound)
		case r.Context().Err() != nil: // the visitor went away
		case err != nil:
			logger.Error("cannot make a receipt", slog.Uint64("index", index), slog.Any("err", err))
			http.Error(w, "internal error", http.StatusInternalServerError)
		default:
			w.Header().Set("Content-Type", "application/json")
			w.Header().Set("Cache-Control", "no-cache") // the receipt becomes final, and its body may be erased
			_, _ = w.Write(file)
		}
	})
}

// receiptFile returns the receipt of an entry, in its final form if a final head includes the entry.
func (m *member) receiptFile(ctx context.Context, index uint64) ([]byte, error) {
	r, err := m.ledger.Receipt(ctx, index)
	if err != nil {
		return nil, err
	}
	out := receipt.New(r.Envelope, r.Body, index, r.Path, r.Note)
	if m.alliance == nil {
		return out.Format()
	}
	final, err := m.alliance.final(ctx, m.origin)
	if err != nil { // nothing is final yet
		return out.Format()
	}
	head, err := checkpoint.Unverified(final.Checkpoint)
	if err != nil {
		return nil, err
	}
	if head.Origin == m.origin && index < head.Size {
		path, _, err := m.ledger.InclusionProof(ctx, index, head.Size)
		if err != nil {
			return nil, err
		}
		out = receipt.New(r.Envelope, r.Body, index, path, final.Checkpoint)
		out.Authority = final.Authority
	}
	return out.Format()
}
