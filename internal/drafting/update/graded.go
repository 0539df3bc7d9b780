package update

import "github.com/cityproof/cityproof/internal/drafting/mapping"

// This file notices a new row that is graded unlike all published ones. No list knows every town's word for
// "secret", and an empty cell may only mean that nobody has graded the row yet.

// grades has the cells of the published rows in each private column that says how secret a row is, by its index.
type grades map[int]map[string]bool

// findGrades returns nil if a person ticks each new row, or if no row is published.
func (c *comparison) findGrades() grades {
	if c.log.HasPerson || !c.card.HasRecords() || !c.HasNewRows() {
		return nil
	}

	all := grades{}
	m, t := c.in.Mapping, c.in.Table
	for _, column := range m.Columns {
		isUnread := column.To == mapping.Unused && mapping.IsGrading(column.Head) && !keepsRowsOut(m, column)
		if col := t.Column(column.Head); col >= 0 && (isUnread || column.To == mapping.Publish && column.Forbids()) {
			all[col] = map[string]bool{}
		}
	}

	for _, p := range c.pairs {
		if p.candidate == nil || p.system == nil {
			continue
		}
		rows := []int{p.system.Row}
		if c.isPlaces {
			rows = nil
			for _, s := range p.new {
				if s.other != nil {
					rows = append(rows, s.place.Row)
				}
			}
		}
		for col, cells := range all {
			for _, row := range rows {
				cells[mapping.ValueKey(t.Rows[row-1].Cell(col))] = true
			}
		}
	}
	return all
}

// isGradedOtherwise reports whether a new row has a grade that no published one has. The import itself reads
// the filled cells of a column such as "Confidential".
func (t *tester) isGradedOtherwise(row Row) bool {
	if row.State != New || row.IsList {
		return false
	}
	for col, published := range t.grades {
		grade := mapping.ValueKey(t.in.Table.Rows[row.Index-1].Cell(col))
		isRead := grade != "" && t.in.Mapping.ColumnLike(t.in.Table.Columns[col].Head).To == mapping.Publish
		if len(published) > 0 && !published[grade] && !isRead {
			return true
		}
	}
	return false
}
