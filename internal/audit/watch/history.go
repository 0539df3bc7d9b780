package watch

import (
	"context"
	"crypto/sha256"
	"errors"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// past is what the watch remembers of a log's entries.
type past struct {
	newest      map[declaration.Subject]*declaration.Statement
	owned       map[declaration.Subject]bool // see changes.History.WasOwn
	withdrawals changes.Withdrawals
	// unread has the withdrawals whose names are not known yet. Bodies from before the watch began
	// are fetched only when a new record of their kind appears.
	unread map[declaration.Kind][]withdrawal

	leaves   map[[sha256.Size]byte]proof.Hash          // by the hash of the body
	texts    map[proof.Hash]text                       // by leaf
	matching map[[sha256.Size]byte]*declarationv1.Body // see history.matching
	reasons  map[string]*declarationv1.LocalizedText   // by subject: told, and not yet repeated by a notice
}

// text is what a notice of erasure can name.
type text struct {
	subject  declaration.Subject
	revision uint32
	body     [sha256.Size]byte
}

type withdrawal struct {
	index     uint64
	statement *declaration.Statement
}

func newPast() *past {
	return &past{
		newest: map[declaration.Subject]*declaration.Statement{},
		owned:  map[declaration.Subject]bool{},
		unread: map[declaration.Kind][]withdrawal{},

		leaves:   map[[sha256.Size]byte]proof.Hash{},
		texts:    map[proof.Hash]text{},
		matching: map[[sha256.Size]byte]*declarationv1.Body{},
		reasons:  map[string]*declarationv1.LocalizedText{},
	}
}

// note remembers a statement. body is nil if it was not read.
func (p *past) note(index uint64, s *declaration.Statement, body *declarationv1.Body) {
	p.newest[s.Subject] = s
	if changes.Owns(s) {
		p.owned[s.Subject] = true
	}
	p.withdrawals.Note(index, s, body)
	if s.Operation == declaration.Withdraw && body == nil {
		p.unread[s.Subject.Kind] = append(p.unread[s.Subject.Kind], withdrawal{index, s})
	}
}

// history is the changes.History of the entry that is being reported. It lives no longer than that.
type history struct {
	city *city
	ctx  context.Context // The methods of a History take none.
	src  *client.LogReader
	old  *declarationv1.Body // of the revision before the entry

	unread bool // Namesakes has not seen every withdrawn record
}

func (h *history) Previous(subject declaration.Subject) (*declarationv1.Body, declaration.Date) {
	if s := h.city.past.newest[subject]; s != nil {
		return h.old, s.EffectiveOn
	}
	return nil, declaration.Date{}
}

func (h *history) WasOwn(subject declaration.Subject) bool { return h.city.past.owned[subject] }

func (h *history) Record(subject declaration.Subject) *declarationv1.Body {
	body, _, _ := h.city.bodyAt(h.ctx, h.src, h.city.past.newest[subject]) // Explain allows for a missing body.
	return body
}

func (h *history) Sites(body *declarationv1.Body) (changes.Sites, error) {
	return places.Reader(func(sum [sha256.Size]byte) ([]byte, error) {
		b, err := h.src.Attachment(h.ctx, sum)
		if err != nil {
			h.city.missed(err)
		}
		return b, err
	})(body)
}

func (h *history) Stands(subject declaration.Subject) bool {
	s := h.city.past.newest[subject]
	return s == nil || s.Operation != declaration.Withdraw
}

func (h *history) Namesakes(kind declaration.Kind, key changes.NameKey) []declaration.Subject {
	if !h.unread {
		h.readWithdrawals(kind)
	}
	return h.city.past.withdrawals.Namesakes(kind, key)
}

// maxWithdrawn is how many bodies of withdrawn records are fetched for one entry.
const maxWithdrawn = 1000

// readWithdrawals learns the names of a kind's unread withdrawals, the newest first. It stops at a
// body that no source has, because each such costs a timeout, and tries that one last next time.
func (h *history) readWithdrawals(kind declaration.Kind) {
	p := h.city.past
	list := p.unread[kind]
	for fetched := 0; len(list) > 0 && fetched < maxWithdrawn; {
		w := list[len(list)-1]
		list = list[:len(list)-1]
		if p.newest[w.statement.Subject] != w.statement { // It was reinstated.
			continue
		}
		fetched++
		raw, err := h.city.rawBody(h.ctx, h.src, w.statement)
		if err != nil && !errors.Is(err, errErased) {
			list = append([]withdrawal{w}, list...)
			break
		}
		if body, _, err := w.statement.ReadBody(raw); err == nil { // An erased or invalid body has no name.
			p.withdrawals.Note(w.index, w.statement, body)
		}
	}
	p.unread[kind] = list
	h.unread = len(list) > 0
}
