package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// This file finds the rows that somebody has marked as secret in a way that no rule reads.

// markings are those that stand beside a file's columns.
type markings struct {
	lines map[importer.Line]bool
	// isNewTitle says that the file has gained a word such as "Confidential", which may be about any new or changed row.
	isNewTitle bool
}

// findMarkings finds none in a table's first file, because one answer is for all its rows.
func (c *comparison) findMarkings() markings {
	if !c.card.HasRecords() {
		return markings{}
	}
	return markings{c.in.MarkedLines(), !c.card.HasPrivateTitle && c.in.HasPrivateTitle()}
}

// isMarkedSecret reports whether a row is marked so, and would go out without a yes of its own. The answer in a new
// table's mapping, or to its drafts, is for all the rows that it has.
func (t *tester) isMarkedSecret(row Row) bool {
	canBeAsked := t.log.HasPerson && t.log.IsRead
	isAnswered := t.in.Mapping.IsDecided() || !t.in.IsNamedRegister() // Naming a format says nothing of such a column.
	if row.IsList || row.State == New && t.log.AllowsNew && !t.card.HasRecords() && !canBeAsked && isAnswered {
		return false
	}

	cells := t.in.Table.Rows[row.Index-1]
	if t.markings.isNewTitle || t.markings.lines[lineOf(cells)] {
		return true
	}

	ruled := t.in.Table.Column(t.in.Mapping.RowAnswers[mapping.Public].Column)
	isMarked := func(col int) bool {
		return col != ruled && mapping.IsSecretMarking(t.in.Table.Columns[col].Head, cells.Stored(col))
	}
	// Other public cells may well say "Restricted" or "Covert" of a system.
	isMarkedInPublic := func(c usedColumn) bool {
		return c.index != ruled && mapping.HasProhibition(cells.Cell(c.index)) || c.to == mapping.Status && isMarked(c.index)
	}
	return slices.ContainsFunc(t.unused, func(c privateColumn) bool { return isMarked(c.index) }) || slices.ContainsFunc(t.used, isMarkedInPublic)
}
