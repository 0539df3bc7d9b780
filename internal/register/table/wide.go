package table

import (
	"fmt"
	"slices"
)

// sheetColumns is how many columns a spreadsheet program has. If whole rows are formatted as a
// table, it gives each of them a head.
const sheetColumns = 1 << 14

// dropIdleColumns takes from a sheet that is wider than MaxColumns the columns without a cell below the header.
func (s *sheet) dropIdleColumns(opt Options) error {
	if !slices.ContainsFunc(s.rows, func(r Row) bool { return r.width() > MaxColumns }) {
		return nil
	}
	var lastLine [sheetColumns]int // of each column's filled cells
	for _, r := range s.rows[max(findHeader(s.rows, opt), 0)+1:] {
		for col := range r.All() {
			lastLine[col] = r.Line
		}
	}
	to, last := map[int]int{}, 0
	for col, line := range lastLine {
		if line > 0 {
			s.hiddenColumns[len(to)] = s.hiddenColumns[col]
			to[col], last = len(to), col
			s.keptColumns = append(s.keptColumns, col)
		}
	}
	if len(to) > MaxColumns {
		return fmt.Errorf("%w: %d are filled, as far as the cell %s%d", errColumns, len(to), columnLetters(last), lastLine[last])
	}
	if len(to) == 0 {
		return fmt.Errorf("%w: none has a cell below the header", errColumns)
	}
	var p packer
	rows := s.rows
	s.rows = rows[:0]
	for _, r := range rows {
		for col, text := range r.All() {
			if moved, ok := to[col]; ok {
				p.putString(moved, text)
			}
		}
		if cells := p.pack(); cells == "" {
			s.leave(r, Title)
		} else {
			r.cells = cells
			s.rows = append(s.rows, r)
		}
	}
	s.errors, s.links = movedCells(s.errors, to), movedCells(s.links, to)
	return p.err
}

// movedCells returns the cells whose columns are kept, with their new numbers.
func movedCells(cells []CellError, to map[int]int) (kept []CellError) {
	for _, c := range cells {
		if col, ok := to[c.Column]; ok {
			c.Column = col
			kept = append(kept, c)
		}
	}
	return kept
}

// columnLetters names a column, counted from 0, as a spreadsheet does: A to Z, then AA.
func columnLetters(col int) (letters string) {
	for col++; col > 0; col = (col - 1) / 26 {
		letters = string(rune('A'+(col-1)%26)) + letters
	}
	return letters
}
