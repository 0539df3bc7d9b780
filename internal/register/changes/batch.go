package changes

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Entry is a statement with its body.
type Entry struct {
	Statement *declaration.Statement
	Body      *declarationv1.Body
}

// ExplainBatch returns what Explain will say of each entry once the batch follows log. Whoever signs
// a batch then sees the same changes as the public.
func ExplainBatch(entries []Entry, log History) [][]Change { return NewOverlay(log).Append(entries) }

// Overlay is the History of a log after some entries that it does not have yet.
type Overlay struct {
	History
	newest      map[declaration.Subject]Entry
	owned       map[declaration.Subject]bool
	withdrawals Withdrawals
	size        uint64 // the entries that were appended
}

// NewOverlay returns an overlay that adds nothing to log yet.
func NewOverlay(log History) *Overlay {
	return &Overlay{History: log, newest: map[declaration.Subject]Entry{}, owned: map[declaration.Subject]bool{}}
}

// Append adds one batch, and returns what Explain will say of each of its entries.
func (o *Overlay) Append(entries []Entry) [][]Change {
	for _, e := range entries {
		if e.Statement.Operation == declaration.Publish { // An earlier entry may link to it.
			o.newest[e.Statement.Subject] = e
		}
	}
	out := make([][]Change, len(entries))
	for i, e := range entries {
		out[i] = Explain(e.Statement, e.Body, o)
		subject := e.Statement.Subject
		o.newest[subject] = e
		o.owned[subject] = o.owned[subject] || Owns(e.Statement)
		o.withdrawals.Note(o.size, e.Statement, e.Body)
		o.size++
	}
	return out
}

// Previous implements History.
func (o *Overlay) Previous(subject declaration.Subject) (*declarationv1.Body, declaration.Date) {
	if e, ok := o.newest[subject]; ok {
		return e.Body, e.Statement.EffectiveOn
	}
	return o.History.Previous(subject)
}

// WasOwn implements History.
func (o *Overlay) WasOwn(subject declaration.Subject) bool {
	return o.owned[subject] || o.History.WasOwn(subject)
}

// Record implements History.
func (o *Overlay) Record(subject declaration.Subject) *declarationv1.Body {
	if e, ok := o.newest[subject]; ok {
		return e.Body
	}
	return o.History.Record(subject)
}

// Stands implements History.
func (o *Overlay) Stands(subject declaration.Subject) bool {
	if e, ok := o.newest[subject]; ok {
		return e.Statement.Operation != declaration.Withdraw
	}
	return o.History.Stands(subject)
}

// Namesakes implements History.
func (o *Overlay) Namesakes(kind declaration.Kind, key NameKey) []declaration.Subject {
	all := slices.Clone(o.withdrawals.Namesakes(kind, key))
	for _, subject := range o.History.Namesakes(kind, key) {
		if _, revised := o.newest[subject]; !revised { // An entry may have reinstated it.
			all = append(all, subject)
		}
	}
	return all
}
