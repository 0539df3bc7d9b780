package mapping

import (
	"slices"

	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file decides what a row of a list means if its column of counts has no number for it.

// NeedsCounts reports whether a row without a number has an unknown number of devices. That is so
// in a list with a column of counts, until a person answers the question Devices: her yes makes
// each such row one device. In OpenStreetMap a node is one device unless a tag says more.
func (m *Mapping) NeedsCounts(t *table.Table) bool {
	_, isAnswered := m.RowAnswers[Devices]
	return m.Rows == Places && m.Has(SiteUnits) && !isAnswered && !mayBeOpenStreetMap(t)
}

// Uncounted returns the rows whose number of devices is unknown. See NeedsCounts.
func (m *Mapping) Uncounted(t *table.Table) []table.Row {
	if !m.NeedsCounts(t) {
		return nil
	}
	var cols []int
	for _, c := range m.Columns {
		if col := t.Column(c.Head); c.To == SiteUnits && col >= 0 {
			cols = append(cols, col)
		}
	}
	if cols == nil {
		return nil
	}
	var rows []table.Row
	for _, row := range t.Rows {
		first := slices.IndexFunc(cols, func(col int) bool { return cell.Said(row.Cell(col)) })
		if first < 0 || !passes(cell.Count(row.Cell(cols[first]))) {
			rows = append(rows, row)
		}
	}
	return rows
}

// doubtUncounted tells of the rows that keep a list from having a total, until somebody vouches
// for their column.
func (g *guesser) doubtUncounted() {
	c := g.m.first(SiteUnits)
	if c == nil || c.Open || c.Sure || c.Seen {
		return
	}
	if rows := g.m.Uncounted(g.t); rows != nil {
		g.m.Doubts = append(g.m.Doubts, Doubt{Column: c.Head, Field: c.To, Why: DoubtUncounted, Line: rows[0].Line, Rows: len(rows)})
	}
}
