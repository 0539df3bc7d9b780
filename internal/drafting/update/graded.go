package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file notices a new or changed row that is graded unlike all published ones. No list knows every town's word for
// "secret", and an empty cell may only mean that nobody has graded the row yet.

// grades has the cells of the published rows in each private column that may say how secret a row is, by its index.
type grades map[int]map[string]bool

// findGrades returns nil if a person sees each new and changed row, if no row is published, or if no column grades rows.
func (c *comparison) findGrades() grades {
	if c.log.HasPerson || !c.card.HasRecords() || len(c.Rows) == 0 {
		return nil
	}

	all, m, t := grades{}, c.in.Mapping, c.in.Table
	for _, column := range m.Columns {
		if col := t.Column(column.Head); col >= 0 && c.mayGrade(column, col) {
			all[col] = map[string]bool{}
		}
	}
	if len(all) == 0 {
		return nil
	}

	for _, row := range c.settledRows() {
		for col, published := range all {
			published[mapping.ValueKey(t.Rows[row-1].Cell(col))] = true
		}
	}
	return all
}

// mayGrade reports whether a column may say how secret a row is. Any private one with only yes and no may, until a rule names another.
func (c *comparison) mayGrade(column mapping.Column, col int) bool {
	m := c.in.Mapping
	if column.To != mapping.Unused || keepsRowsOut(m, column) {
		return column.To == mapping.Publish && column.Forbids()
	}

	isOther := func(row table.Row) bool {
		if row.Cell(col) == "" {
			return false
		}
		_, err := cell.YesNoIn(row.Cell(col), c.opt.Language)
		return err != nil
	}
	_, hasRule := m.RuleColumn()
	return mapping.IsGrading(column.Head) || !hasRule && !slices.ContainsFunc(c.in.Table.Rows, isOther)
}

// settledRows returns the published rows that have not changed, or all if each has. They are counted from 1.
func (c *comparison) settledRows() []int {
	var rows []int
	for _, p := range c.pairs {
		switch {
		case p.candidate == nil || p.system == nil:
		case !c.isPlaces:
			rows = append(rows, p.system.Row)
		default:
			for _, s := range p.new {
				if s.other != nil {
					rows = append(rows, s.place.Row)
				}
			}
		}
	}

	isChanged := map[int]bool{}
	for _, row := range c.Rows {
		isChanged[row.Index] = isChanged[row.Index] || row.State == Changed
	}
	if same := slices.DeleteFunc(slices.Clone(rows), func(row int) bool { return isChanged[row] }); len(same) > 0 {
		return same
	}
	return rows
}

// isGradedOtherwise reports whether a row has a grade that no settled one has. The import itself reads
// the filled cells of a column such as "Confidential".
func (t *tester) isGradedOtherwise(row Row) bool {
	if row.IsList {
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
