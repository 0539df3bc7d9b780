package update

import (
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file finds the cells that may mark a row as secret. They are a hint for people, and decide nothing.

// noteRare gives new rows all their rare cells, and changed rows those that no change shows. A changed
// row may be a secret one under the id of a row that is gone, so it is also held against the unchanged
// ones: in a short table it would otherwise make its own value usual.
func (c *comparison) noteRare() {
	usual := mapping.UsualIn(c.in.Table, c.publishedRows(nil))
	isChanged := map[int]bool{}
	for _, row := range c.Rows {
		isChanged[row.Index] = row.State == Changed
	}
	unchanged := mapping.UsualIn(c.in.Table, c.publishedRows(isChanged))
	isRareInChange := func(col int, text string) bool { return usual.IsRare(col, text) || unchanged.IsOdd(col, text) }
	for _, rows := range [][]Row{c.Rows, c.Doubtful} {
		for i, row := range rows {
			switch {
			case row.Index == 0 || c.isPlaces && !row.IsPlace:
			case row.State == New:
				rows[i].Rare = c.privateFirst(c.cellsWhere(row, usual.IsRare))
			default:
				rows[i].Rare = c.privateCells(c.cellsWhere(row, isRareInChange))
			}
		}
	}
}

// publishedRows returns the rows of the file that a standing record has, but for some.
func (c *comparison) publishedRows(but map[int]bool) (rows []table.Row) {
	isLeft := map[int]bool{}
	maps.Copy(isLeft, but)
	for _, m := range c.moves {
		if m.old == nil {
			isLeft[m.new.place.Row] = true
		}
	}
	add := func(index int) {
		if !isLeft[index] {
			rows = append(rows, c.in.Table.Rows[index-1])
		}
		isLeft[index] = true
	}
	for _, p := range c.pairs {
		if p.system == nil || p.candidate == nil || !p.record.Stands() || p.why != "" {
			continue
		}
		if !c.isPlaces {
			add(p.system.Row)
		}
		for _, s := range p.new {
			add(s.place.Row)
		}
	}
	return rows
}

func (c *comparison) cellsWhere(row Row, is func(col int, text string) bool) (cells []Cell) {
	for col, column := range c.in.Table.Columns {
		if text := c.in.Table.Rows[row.Index-1].Cell(col); is(col, text) {
			cells = append(cells, Cell{column.Head, text})
		}
	}
	return cells
}

// privateCells returns the cells whose columns are not published, and don't decide about rows either.
func (c *comparison) privateCells(cells []Cell) (kept []Cell) {
	for _, cell := range cells {
		column := c.in.Mapping.Column(cell.Column)
		if column == nil || !column.To.IsPublished() && column.To != mapping.Publish && column.To != mapping.Filter {
			kept = append(kept, cell)
		}
	}
	return kept
}

// privateFirst puts the cells first that are likeliest to mark a row as secret.
func (c *comparison) privateFirst(cells []Cell) []Cell {
	private := c.privateCells(cells)
	if private == nil {
		return cells
	}
	return append(private, slices.DeleteFunc(cells, func(cell Cell) bool { return slices.Contains(private, cell) })...)
}
