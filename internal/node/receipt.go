package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// receipts answers GET /api/v1/receipts/CITY/N.receipt, N.tlog-proof and N.dates, for every log that this
// node holds.
func (n *node) receipts(s *site) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		file, ok := parseProofName(r.PathValue("file"))
		if !ok {
			http.Error(w, "want the number of an entry, as in 17.receipt", http.StatusNotFound)
			return
		}
		// This may wait for witnesses, so it must not hold a place at the gate.
		log := s.role.provable(r.Context(), r.PathValue("city"))
		n.gate.Handler(n.proofFile(log, file)).ServeHTTP(w, r)
	})
}

// ownReceipts answers GET /api/v1/receipts/N.receipt from the member's own log. It passes other
// requests on to rest.
func (n *node) ownReceipts(s *site, rest http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		file, ok := parseProofName(strings.TrimPrefix(r.URL.Path, "/api/v1/receipts/"))
		if !ok || r.Method != http.MethodGet {
			rest.ServeHTTP(w, r)
			return
		}
		n.proofFile(s.role.provable(r.Context(), s.cfg.City), file).ServeHTTP(w, r)
	})
}

// proofName is a file that proves something about an entry.
type proofName struct {
	index       uint64
	contentType string
	make        func(*provableLog, context.Context, uint64) ([]byte, error)
}

func parseProofName(name string) (proofName, bool) {
	number, extension, _ := strings.Cut(name, ".")
	index, err := strconv.ParseUint(number, 10, 64)
	switch extension {
	case "receipt":
		return proofName{index, "application/json", (*provableLog).receipt}, err == nil
	case "tlog-proof":
		return proofName{index, "text/plain; charset=utf-8", (*provableLog).date}, err == nil
	case "dates":
		return proofName{index, "application/json", (*provableLog).dates}, err == nil
	}
	return proofName{}, false
}

// proofFile serves a receipt or a date proof.
func (n *node) proofFile(log *provableLog, name proofName) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if log == nil {
			http.Error(w, "this node holds no log of that member", http.StatusNotFound)
			return
		}
		file, err := name.make(log, r.Context(), name.index)
		var notFound *ledger.NotFoundError
		switch {
		case errors.As(err, &notFound), errors.Is(err, mirrorstore.ErrNotFound), errors.Is(err, errNoReceipt), errors.Is(err, audit.ErrNoAnchor):
			http.Error(w, err.Error(), http.StatusNotFound)
		case r.Context().Err() != nil: // the visitor went away
		case err != nil:
			n.opts.Logger.Error("cannot make a receipt", slog.String("path", r.URL.Path), slog.Any("err", err))
			http.Error(w, "internal error", http.StatusInternalServerError)
		default:
			w.Header().Set("Content-Type", name.contentType)
			// the receipt becomes final, and its body may be erased
			w.Header().Set("Cache-Control", "no-cache")
			w.Header().Set("Content-Length", strconv.Itoa(len(file)))
			_, _ = w.Write(file)
		}
	})
}

// provableLog is a log on this node's disk, with the heads under which its entries can be proved.
type provableLog struct {
	ledger.Stored
	origin string
	heads  []*client.Final // the best first; only a final one has an authority
	roster *roster.Roster  // nil for a lone log
}

// ownHeads returns the heads that the member's ledger keeps: the cosigned one, then the newest.
func (m *member) ownHeads() (heads []*client.Final) {
	if cosigned := m.ledger.Final(); cosigned != nil {
		heads = append(heads, &client.Final{Checkpoint: cosigned.Note})
	}
	if note := m.publishedNote(); note != nil {
		heads = append(heads, &client.Final{Checkpoint: note})
	}
	return heads
}

// finalHead returns the head of the city's own log that has an authority, or nil.
func (s *site) finalHead(ctx context.Context) *client.Final {
	if log := s.role.provable(ctx, s.cfg.City); log != nil && len(log.heads) > 0 && log.heads[0].Authority != nil {
		return log.heads[0]
	}
	return nil
}

// date proves when an entry was already in the log.
func (l *provableLog) date(ctx context.Context, index uint64) ([]byte, error) {
	size, root := l.Head()
	return audit.FindDate(ctx, tile.NewTree(l.Stored, size, root), index)
}

// dates carries an entry's date proof past changes of witnesses.
func (l *provableLog) dates(ctx context.Context, index uint64) ([]byte, error) {
	var dates receipt.Dates
	if len(l.heads) > 0 && l.heads[0].Authority != nil && l.roster.ByOrigin(l.origin) != nil {
		h := audit.NewHandovers(l.Stored, l.heads[0].Checkpoint, l.roster.ByOrigin(l.origin), l.roster.Roots())
		if _, err := h.Date(ctx, index, &dates); err != nil {
			return nil, err
		}
	}
	if dates.Proofs == nil {
		return nil, fmt.Errorf("%w under former witnesses", audit.ErrNoAnchor)
	}
	return json.Marshal(dates)
}

var errNoReceipt = errors.New("there is no receipt")

// receipt proves an entry under the first head that includes it. A copy of a forked log may not
// lead to the final head.
func (l *provableLog) receipt(ctx context.Context, index uint64) (file []byte, err error) {
	err = fmt.Errorf("%w: the log has no entry %d", errNoReceipt, index)
	for _, signed := range l.heads {
		head, unread := checkpoint.Unverified(signed.Checkpoint)
		if unread != nil || head.Origin != l.origin || index >= head.Size {
			continue
		}
		if file, err = l.receiptUnder(ctx, index, head, signed); err == nil {
			break
		}
	}
	return file, err
}

func (l *provableLog) receiptUnder(ctx context.Context, index uint64, head checkpoint.Checkpoint, signed *client.Final) ([]byte, error) {
	var envelope []byte
	for e, err := range tile.NewTree(l.Stored, head.Size, head.Root).Entries(ctx, index) {
		if err != nil {
			return nil, err
		}
		envelope = e.Bytes
		break
	}
	s, err := declaration.ParseSigned(envelope)
	if err != nil {
		return nil, fmt.Errorf("%w: entry %d is no declaration", errNoReceipt, index)
	}
	body, err := l.Body(s.Statement.BodySHA256)
	if err != nil && !errors.As(err, new(*ledger.ErasedError)) && !errors.As(err, new(*mirrorstore.ErasedError)) {
		return nil, err
	}
	path, err := tile.InclusionProof(ctx, l.Stored, index, head.Size)
	if err != nil {
		return nil, err
	}
	r := receipt.New(envelope, body, index, path, signed.Checkpoint)
	r.Authority = signed.Authority
	file, err := r.Format()
	if err != nil { // another city's body may be anything
		return nil, fmt.Errorf("%w: %w", errNoReceipt, err)
	}
	return file, nil
}
