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
)

// This file finds a column on the cards, for an order that takes it back. Package office/erasure finds its values.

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
	entries map[string]*entry     // by the subjects of their records
	erased  map[string]bool       // see former.Erased
	rows    map[string]*candidate // by the subjects of their own records
}

// FindColumn returns the column with a header. tableName may be empty if only one table has it. The log's cards
// must be linked.
func FindColumn(log Log, tableName, header string) (*Column, error) {
	var found []*Column
	var names, headers []string
	for _, card := range log.Cards {
		if tableName != "" && card.Name != tableName && card.As != tableName {
			continue
		}
		for _, f := range card.allUses() {
			if quoted := fmt.Sprintf("%q", f.Head); !slices.Contains(headers, quoted) {
				headers = append(headers, quoted)
			}
		}

		log.Card = card
		if column := columnOf(log, header); column.Uses != nil {
			found = append(found, column)
			names = append(names, fmt.Sprintf("%q", card.Name))
		}
	}

	switch {
	case found == nil && headers != nil:
		return nil, fmt.Errorf("%w; the published ones are %s", ErrNoColumn, strings.Join(headers, ", "))
	case found == nil:
		return nil, ErrNoColumn
	case len(found) > 1:
		return nil, fmt.Errorf("%w: %s", ErrSeveralTables, strings.Join(names, ", "))
	case slices.ContainsFunc(found[0].Uses, found[0].c.identifies):
		return nil, ErrNamesRows
	case !found[0].c.card.IsVouched:
		return nil, ErrUnconfirmedCard
	}
	found[0].readRows()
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

// FilledIn returns the fields of a body that the column may have filled.
func (col *Column) FilledIn(body *declarationv1.Body) (all []importer.FilledField) {
	for _, use := range col.Uses {
		all = append(all, importer.FilledBy(use.To, col.Mapping, body)...)
	}
	return all
}

// IsHeadOf is that method of any of the column's uses.
func (col *Column) IsHeadOf(published string) bool {
	return slices.ContainsFunc(col.Uses, func(use Use) bool { return use.IsHeadOf(published) })
}

// WasOrdered reports whether an earlier order about the column has chosen a revision. ofOrder is any of its notices.
func (col *Column) WasOrdered(leaf []byte, ofOrder *declarationv1.Notice) bool {
	return col.erased[leafMark(leaf, ofOrder)]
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
