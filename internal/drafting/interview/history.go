package interview

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// history is the changes.History of a batch: the records of its city.
type history struct{ b *Batch }

func (h history) Previous(subject declaration.Subject) (*declarationv1.Body, declaration.Date) {
	if r := h.b.city.Find(subject.String()); r != nil {
		return r.Body, r.Statement.EffectiveOn
	}
	return nil, declaration.Date{}
}

func (h history) WasOwn(subject declaration.Subject) bool {
	r := h.b.city.Find(subject.String())
	switch {
	case r == nil:
		return false
	case changes.Owns(r.Statement) || h.b.city.WasOwn == nil:
		return r.Statement.Provenance != declaration.ImportedByOthers
	}
	return h.b.city.WasOwn(subject)
}

func (h history) Record(subject declaration.Subject) *declarationv1.Body {
	body, _ := h.Previous(subject)
	return body
}

func (h history) Stands(subject declaration.Subject) bool {
	r := h.b.city.Find(subject.String())
	return r == nil || r.Statement.Operation != declaration.Withdraw
}

func (h history) Namesakes(kind declaration.Kind, key changes.NameKey) []declaration.Subject {
	c := h.b.city
	for _, r := range c.Records[c.noted:] {
		c.withdrawals.Note(r.Index, r.Statement, r.Body)
	}
	c.noted = len(c.Records)
	return c.withdrawals.Namesakes(kind, key)
}

func (h history) Sites(body *declarationv1.Body) (changes.Sites, error) {
	return places.Reader(h.b.attachment)(body)
}
