package office

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// History implements changes.History with what a city's node tells. A read that fails looks like a
// missing record, so check Err before signing anything that rests on the answers. It keeps what it
// has read, so use a new one for each batch.
type History struct {
	ctx  context.Context //nolint:containedctx // changes.History's methods take none; it lives for one batch
	node *client.Client
	log  client.Records // see records
	err  error

	newest      map[declaration.Subject]*client.Record // nil for a record that the log lacks
	last        map[declaration.Subject]*client.Record // see lastOf
	owned       map[declaration.Subject]bool
	listed      map[declaration.Kind]bool // the kinds whose withdrawn records were read
	withdrawals changes.Withdrawals

	// own has the files of the drafts that are compared, which the node does not have yet.
	own     []declaration.Getter
	fetched map[[sha256.Size]byte][]byte
}

// NewHistory returns the history of the log behind a connection.
func NewHistory(ctx context.Context, node *client.Client) *History {
	return &History{
		ctx:     ctx,
		node:    node,
		newest:  map[declaration.Subject]*client.Record{},
		owned:   map[declaration.Subject]bool{},
		listed:  map[declaration.Kind]bool{},
		last:    map[declaration.Subject]*client.Record{},
		fetched: map[[sha256.Size]byte][]byte{},
	}
}

// Err returns the first error of a read. A list of sites that can't be read is none, because no
// rule depends on it.
func (h *History) Err() error { return h.err }

// records returns what answers the questions: the log in memory, if it has been read.
func (h *History) records() client.Records {
	if h.log == nil {
		h.log = h.node.Records(h.ctx)
	}
	return h.log
}

func (h *History) fail(err error) { h.err = cmp.Or(h.err, err) }

// read returns a subject's newest revision that counts, or nil.
func (h *History) read(subject declaration.Subject) *client.Record {
	rec, known := h.newest[subject]
	if known || h.err != nil {
		return rec
	}
	rec, err := h.records().Link(h.ctx, subject.String(), 0)
	if err == nil {
		h.last[subject] = rec
	}
	if err == nil && rec.Body == nil { // It is erased, or its key had ended.
		rec, err = h.records().Newest(h.ctx, subject.String(), "")
	}
	if errors.Is(err, declaration.ErrUnknownKey) && h.last[subject] != nil {
		rec, err = h.last[subject], nil // No revision counts, but a long form may follow the last.
	}
	if err != nil && !client.IsMissing(err) {
		h.fail(err)
		return nil
	}
	h.newest[subject] = rec
	return rec
}

// lastOf returns the revision that a new one must follow, even if it does not count, or nil. It is
// as old as the other answers about the subject.
func (h *History) lastOf(subject declaration.Subject) *client.Record {
	h.read(subject)
	return h.last[subject]
}

// Previous implements changes.History.
func (h *History) Previous(subject declaration.Subject) (*declarationv1.Body, declaration.Date) {
	if rec := h.read(subject); rec != nil {
		return rec.Body, rec.Statement.EffectiveOn
	}
	return nil, declaration.Date{}
}

// Record implements changes.History.
func (h *History) Record(subject declaration.Subject) *declarationv1.Body {
	body, _ := h.Previous(subject)
	return body
}

// isImported reports whether the city has imported a revision, or the one that it withdraws.
func (h *History) isImported(rec *client.Record) bool {
	if s := rec.Statement; s.Operation == declaration.Withdraw {
		before, err := h.records().Link(h.ctx, s.Subject.String(), s.Revision-1)
		if err != nil {
			h.fail(err)
			return false
		}
		rec = before
	}
	return rec.Statement.Provenance == declaration.ImportedByCity
}

// WasOwn implements changes.History.
func (h *History) WasOwn(subject declaration.Subject) bool {
	own, known := h.owned[subject]
	if known {
		return own
	}
	for rec := h.read(subject); rec != nil; {
		own = changes.Owns(rec.Statement)
		if own || rec.Statement.Revision == 1 {
			break
		}
		var err error
		if rec, err = h.records().Link(h.ctx, subject.String(), rec.Statement.Revision-1); err != nil {
			h.fail(err)
			break
		}
	}
	h.owned[subject] = own
	return own
}

// Stands implements changes.History.
func (h *History) Stands(subject declaration.Subject) bool {
	rec := h.read(subject)
	return rec == nil || rec.Statement.Operation != declaration.Withdraw
}

// Namesakes implements changes.History.
func (h *History) Namesakes(kind declaration.Kind, key changes.NameKey) []declaration.Subject {
	if !h.listed[kind] {
		h.listed[kind] = true
		h.fail(h.records().Withdrawn(h.ctx, kind, func(r *client.Record) error {
			h.withdrawals.Note(r.Index, r.Statement, r.Body)
			return nil
		}))
	}
	return h.withdrawals.Namesakes(kind, key)
}

// Sites implements changes.History.
func (h *History) Sites(body *declarationv1.Body) (changes.Sites, error) {
	return places.Read(body, h.attachment)
}

func (h *History) attachment(sum [sha256.Size]byte) ([]byte, error) {
	for _, get := range h.own {
		if data, err := get(sum); err == nil {
			return data, nil
		}
	}
	if data := h.fetched[sum]; data != nil { // Most changes keep a record's list of sites.
		return data, nil
	}
	files, err := h.node.Files()
	if err != nil {
		return nil, err
	}
	const mostKept = 20
	if len(h.fetched) == mostKept {
		clear(h.fetched)
	}
	h.fetched[sum], err = files.Attachment(h.ctx, sum)
	return h.fetched[sum], err
}
