package update

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file is the card's part in an order that takes a column back. Package office/erasure finds its values.

// The reasons for which FindColumn refuses.
var (
	ErrNoColumn        = errors.New("no table of the town has published a column with this header")
	ErrSeveralTables   = errors.New("several tables have published a column with this header")
	ErrNamesRows       = errors.New("the column names, identifies or locates its rows, so their records can't stay without it")
	ErrUnconfirmedCard = errors.New("no officer has confirmed the card of its table")
)

// Column is one that a table has published.
type Column struct {
	Table, Head string
	// Uses has each way in which it was published.
	Uses []Use
	// Mapping is the table's. It is sealed.
	Mapping *mapping.Mapping

	c       *comparison
	entries map[string]*entry // by the subjects of their records
	erased  map[string]bool   // see former.Erased
}

// FindColumn returns the column with a header. tableName may be empty if only one table has it. The log's cards
// must be linked.
func FindColumn(log Log, tableName, header string) (*Column, error) {
	var found []*Column
	var names []string
	for _, card := range log.Cards {
		if tableName != "" && card.Name != tableName && card.As != tableName {
			continue
		}
		log.Card = card
		if column := columnOf(log, header); column.Uses != nil {
			found = append(found, column)
			names = append(names, fmt.Sprintf("%q", card.Name))
		}
	}

	switch {
	case found == nil:
		return nil, ErrNoColumn
	case len(found) > 1:
		return nil, fmt.Errorf("%w: %s", ErrSeveralTables, strings.Join(names, ", "))
	case slices.ContainsFunc(found[0].Uses, found[0].c.identifies):
		return nil, ErrNamesRows
	case !found[0].c.card.IsVouched:
		return nil, ErrUnconfirmedCard
	}
	return found[0], nil
}

// columnOf returns a column of the log's Card. It has no uses if that table never published it.
func columnOf(log Log, header string) *Column {
	c := newComparison(log)
	column := &Column{Table: c.card.Name, Mapping: c.card.Sealed(), c: c, entries: map[string]*entry{}, erased: map[string]bool{}}
	for _, e := range c.card.Rows {
		for _, subject := range c.recordsOf(e) {
			column.entries[subject] = e
		}
	}

	for _, f := range c.card.allUses() {
		if f.isNamed(header) {
			column.Uses = append(column.Uses, f.Use)
			column.Head = f.Head
			for _, mark := range f.Erased {
				column.erased[mark] = true
			}
		}
	}

	// A card of release 0.9.0 remembers no former use, and a header may have been renamed before its first card.
	asText := Use{Head: header, To: mapping.Text}
	if column.Uses == nil && (column.Mapping.ColumnLike(header).IsPrivate() || c.hasCellOf(asText)) {
		column.Uses = []Use{asText}
		column.Head = header
	}
	return column
}

// recordsOf returns the subjects of a row's record and of its parts, also of withdrawn ones. Some come twice.
func (c *comparison) recordsOf(e *entry) (subjects []string) {
	if !e.isLinked {
		return nil
	}
	system := c.bySubject[e.Subject]
	for _, part := range c.partsOf(system) {
		subjects = append(subjects, part.Key())
	}

	others := slices.Clone(c.namedBy[e.Subject])
	for _, use := range declaration.DataUses(system.Body) {
		others = append(others, c.bySubject[use])
	}
	for i, of := range e.Said.Of {
		others = append(others, c.partAt(system, i, of))
	}
	for _, part := range others {
		if part != nil && (part.Body == nil || isPartOf(part, system)) {
			subjects = append(subjects, part.Key())
		}
	}
	return subjects
}

// identifies reports whether the rows of the card's table are named, found or placed by a column.
func (c *comparison) identifies(use Use) bool {
	switch use.To {
	case mapping.Name, mapping.ID, mapping.SiteID, mapping.Label, mapping.Address, mapping.LotAddress,
		mapping.Latitude, mapping.Longitude, mapping.Easting, mapping.Northing, mapping.Point:
		return true
	case mapping.Status, mapping.Type: // They divide a list into its systems.
		return c.card.Sealed().Rows == mapping.Places
	case mapping.Accountable, mapping.Office:
		return c.card.Sealed().Rows == mapping.Places || c.card.Only != "" || slices.ContainsFunc(c.card.Rows, c.goesByOwner)
	}
	return false
}

// goesByOwner reports whether a row is another body's, or has a public id that is made of its owner.
func (c *comparison) goesByOwner(e *entry) bool {
	if !e.isLinked {
		return false
	}
	r := c.bySubject[e.Subject]
	owner := changes.Organisation(r.Body)
	return r.Statement.Provenance == declaration.ImportedByOthers || owner != "" && importer.IsMadeOf(r.Body.GetSourceId(), owner, title(r.Body))
}

// Records returns the subjects of the table's records, in the order of their kinds and numbers.
func (col *Column) Records() []string {
	return slices.SortedFunc(maps.Keys(col.entries), func(a, b string) int {
		x, y := col.c.bySubject[a].Statement.Subject, col.c.bySubject[b].Statement.Subject
		return cmp.Or(cmp.Compare(x.Kind, y.Kind), cmp.Compare(x.Number, y.Number))
	})
}

// Strays returns the imported records that no card has, and that have a cell under the column's header. They may be
// of another table.
func (col *Column) Strays() (subjects []string) {
	for _, r := range col.c.unowned() {
		if slices.ContainsFunc(col.c.partsOf(r), col.hasCellIn) && col.entries[r.Key()] == nil {
			subjects = append(subjects, r.Key())
		}
	}
	return subjects
}

func (col *Column) hasCellIn(r *Record) bool {
	return slices.ContainsFunc(declaration.Words(r.Body), func(cell declaration.Cell) bool { return col.IsHeadOf(cell.Head) })
}

// IsHeadOf is that method of any of the column's uses.
func (col *Column) IsHeadOf(published string) bool {
	return slices.ContainsFunc(col.Uses, func(use Use) bool { return use.IsHeadOf(published) })
}

// WasTakenBy reports whether a notice of erasure is of an earlier order about the column.
func (col *Column) WasTakenBy(notice *declarationv1.Notice) bool {
	return col.erased[noticeMark(notice)]
}

// FirstSaid returns what its row has said of a record that was edited before its first signature, and that first
// revision. Both have fingerprints for their texts. They are nil if the card does not know that.
func (col *Column) FirstSaid(subject string, first *declarationv1.Body) (row, record *declarationv1.Body) {
	e := col.entries[subject]
	at := slices.Index(e.Said.Of, revision{subject, 1})
	fills := func(use Use) bool { return use.To == mapping.Text || e.Said.Columns[use.To] > 0 }
	if at < 0 || e.Said.Bodies[at].Body == nil || !slices.ContainsFunc(col.Uses, fills) {
		return nil, nil
	}
	return e.Said.Bodies[at].Body, blindBody(first)
}

// CardAfter returns the card that goes with an order's numbered drafts. It keeps the column private, and has every
// later file reviewed.
func (col *Column) CardAfter(drafts []*draft.Draft) *Card {
	next := col.c.card.clone()
	m := next.Sealed()
	for _, use := range col.Uses {
		m.Decide(cmp.Or(m.ColumnLike(use.Head), &mapping.Column{Head: use.Head}).Head, false)
		next.Unseen = slices.DeleteFunc(slices.Clone(next.Unseen), use.isNamed)
	}
	if public := m.RowAnswers[mapping.Public]; public.IsFile {
		public.IsFile = false
		m.AnswerRows(mapping.Public, public)
	}
	next.Mapping = string(m.Format(nil))
	next.Offered = nil
	next.rememberUses(col.c.card)

	var marks []string
	isErased, amendments := map[string]bool{}, map[string]*draft.Draft{}
	for _, d := range drafts {
		if notice := d.Body.GetNotice(); notice.GetErasure() != nil {
			marks = append(marks, noticeMark(notice))
			isErased[notice.GetAbout()[0]] = true
		} else {
			amendments[d.Subject.String()] = d
		}
	}
	next.noteErased(col.Uses[0], marks)

	for _, e := range next.Rows {
		e.Offers = false
		if slices.ContainsFunc(col.c.recordsOf(e), func(subject string) bool { return isErased[subject] }) {
			col.follow(e, amendments)
		}
	}
	return next
}

func (k *Card) noteErased(use Use, marks []string) {
	at := slices.IndexFunc(k.Former, func(f former) bool { return f.Use == use })
	if at < 0 {
		at = len(k.Former)
		k.Former = append(k.Former, former{Use: use})
	}
	k.Former[at].Erased = union(k.Former[at].Erased, marks)
}

// follow lets a row go on from the amendments of its records, if it said just what those did. Of any other row
// the card forgets all cells, as after any erasure, so that its next change needs a tick of its own.
func (col *Column) follow(e *entry, amendments map[string]*draft.Draft) {
	base := *e.Said
	base.Of = slices.Clone(base.Of)
	base.Columns = maps.Clone(base.Columns)
	base.Unread = maps.Clone(base.Unread)
	for _, use := range col.Uses {
		delete(base.Columns, use.To)
		delete(base.Unread, use.To)
		if use.To == mapping.Accountable || use.To == mapping.Office {
			base.Organisation = ""
		}
	}

	after := &pending{Said: &base, After: map[string]uint32{}}
	isAsPublished := base.Of != nil && base.Group == "" && !base.differsFromRecords()
	for i, of := range base.Of {
		r := col.c.bySubject[of.Subject]
		isAsPublished = isAsPublished && r != nil && r.Stands() && r.Statement.Revision == of.Number
		if d := amendments[of.Subject]; d != nil {
			after.After[of.Subject] = of.Number
			after.Reason = fingerprint(reasonOf(textOf(d.Body.GetReason())))
			base.Of[i].Number++
		}
	}

	switch {
	case !isAsPublished:
		e.Said = base.identity()
		e.Pending = nil
	case len(after.After) > 0:
		e.Pending = after
	}
}
