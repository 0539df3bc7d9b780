package table

import (
	"iter"
	"slices"
	"strings"
)

// Struck is the word for a strike in a Look.
const Struck = "struck"

// Look describes the colours and the strike that a row of a workbook has and other rows lack, or is "".
// It is short, the same for rows that look alike, and in no language: for example "#FF0000", "#FF0000 #FFFF00" or "#FF0000 struck".
func (r Row) Look() string {
	if r.look == nil {
		return ""
	}
	return *r.look
}

const (
	maxLookColours = 4
	// maxLookCells is the size of a table, in rows × columns, above which only its filled cells are looked at.
	// A small file can paint a billion empty ones.
	maxLookCells = 20_000_000
)

// A paintedCell is a cell of a row, with its index in Table.Columns.
type paintedCell struct {
	col      int
	paint    paint
	isFilled bool
}

// A columnTally finds the paint that a column has throughout.
type columnTally struct {
	inAll paint // what every cell has, filled or empty
	// inShown is what every cell has that can show it. An empty cell shows no text, and may lack a fill
	// only because its writer left it out. A link does not show the column's ink.
	inShown paint
	// These count all cells, those with a text, and those that had a say in the fill and the inks of inShown.
	cells, filled, fills, inks int
}

func (t *columnTally) add(c paintedCell) {
	narrow := func(shared paint, count *int) paint {
		if *count++; *count == 1 {
			return c.paint
		}
		return shared.sharedWith(c.paint)
	}

	t.inAll = narrow(t.inAll, &t.cells)
	if c.isFilled || c.paint.fill != 0 {
		t.inShown.fill = narrow(t.inShown, &t.fills).fill
	}
	if c.isFilled {
		t.inShown.struck = narrow(t.inShown, &t.filled).struck
	}
	if c.isFilled && !c.paint.isLink {
		t.inShown.inks = narrow(t.inShown, &t.inks).inks
	}
}

// usualPaints returns the paint of each column that makes no Look.
func usualPaints(tallies []columnTally, rows int) []paint {
	// One coloured cell among many empty ones is a mark, and no coloured column.
	enoughTexts := min(2, rows-1)

	usual := make([]paint, len(tallies))
	for col, t := range tallies {
		usual[col] = t.inAll
		for other, o := range tallies {
			if o.filled >= enoughTexts && (other == col || t.filled < enoughTexts) {
				usual[col] = usual[col].with(t.inShown.sharedWith(o.inShown))
			}
		}
	}
	return usual
}

// setLooks gives each row its Look. The table has been joined from the sheets.
func (t *Table) setLooks(sheets []*sheet) {
	isPainted := slices.ContainsFunc(sheets, func(s *sheet) bool { return !s.paint.isPlain() })
	if !isPainted || len(t.Rows) < 2 {
		return
	}

	tallies := make([]columnTally, len(t.Columns)+1)
	for _, cells := range t.paintedRows(sheets) {
		for _, c := range cells {
			tallies[c.col].add(c)
		}
	}
	usual := usualPaints(tallies, len(t.Rows))

	looks := map[rowLook]*string{{}: nil}
	for row, cells := range t.paintedRows(sheets) {
		var look rowLook
		for _, c := range cells {
			if !c.isFilled {
				c.paint = paint{fill: c.paint.fill}
			}
			look.add(c.paint.without(usual[c.col]))
		}
		if _, isKnown := looks[look]; !isKnown {
			looks[look] = new(look.String())
		}
		row.look = looks[look]
	}
}

// paintedRows yields each row with its visible cells, which are valid until the next row. The cell beside
// the end of a row is among them, because it shows the row's own style, or a mark that was put there.
func (t *Table) paintedRows(sheets []*sheet) iter.Seq2[*Row, []paintedCell] {
	withEmpty := len(t.Rows)*len(t.Columns) <= maxLookCells

	return func(yield func(*Row, []paintedCell) bool) {
		var cells []paintedCell
		rows := t.Rows
		for _, s := range sheets {
			sources := make([]int, len(t.Columns)) // the sheet's column for each of the table's
			for source, col := range s.places {
				if col >= 0 {
					sources[col] = source
				}
			}

			for i := range s.rows {
				row := &rows[i]
				cells = append(cells[:0], paintedCell{len(t.Columns), s.paintAt(row.Line, len(s.places)), false})
				for col := range row.All() {
					cells = append(cells, paintedCell{col, s.paintAt(row.Line, sources[col]), true})
				}
				if withEmpty {
					cells = s.appendEmptyCells(cells, row)
				}
				if !yield(row, cells) {
					return
				}
			}
			rows = rows[len(s.rows):]
		}
	}
}

func (s *sheet) appendEmptyCells(cells []paintedCell, row *Row) []paintedCell {
	for source, col := range s.places {
		if col >= 0 && row.Cell(col) == "" {
			cells = append(cells, paintedCell{col, s.paintAt(row.Line, source), false})
		}
	}
	return cells
}

// paintAt returns the paint of a cell of the arranged sheet, which may have been turned or have lost columns.
func (s *sheet) paintAt(line, col int) paint {
	if n := len(s.keptColumns); col < n {
		col = s.keptColumns[col]
	} else if n > 0 {
		col = s.keptColumns[n-1] + 1
	}

	if s.isTurned {
		return s.paint.at(col+1, line-1)
	}
	return s.paint.at(line, col)
}

// A rowLook is a Look before it is written.
type rowLook struct {
	colours [maxLookColours]colour // the highest ones, falling, so that their order in the row does not matter
	struck  bool
}

func (l *rowLook) add(p paint) {
	l.struck = l.struck || p.struck
	l.addColour(p.fill)
	for _, ink := range p.inks {
		l.addColour(ink)
	}
}

func (l *rowLook) addColour(c colour) {
	for i := 0; i < len(l.colours) && c != 0 && c != l.colours[i]; i++ {
		if c > l.colours[i] {
			c, l.colours[i] = l.colours[i], c
		}
	}
}

func (l *rowLook) String() string {
	var words []string
	for _, c := range slices.Backward(l.colours[:]) {
		if c != 0 {
			words = append(words, c.String())
		}
	}
	if l.struck {
		words = append(words, Struck)
	}
	return strings.Join(words, " ")
}
