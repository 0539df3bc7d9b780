package spreadsheet

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/ground/textwidth"
)

// Sheet is a sheet that is laid out for people: a form, or a document to print. It is printed on
// A4, one page wide.
type Sheet struct {
	// Name is any text. WriteSheets makes of it a name that Excel accepts.
	Name string
	// Widths are those of the columns, in characters.
	Widths []int
	Rows   [][]Cell
	// HeadRow is the row with the names of the columns, counted from 1, or 0. The rows down to it
	// stay in view, and it is repeated on each printed page.
	HeadRow int
	// FrozenColumns is the number of columns that stay in view.
	FrozenColumns int
	// Filter puts the buttons that sort and filter on HeadRow.
	Filter bool
	// RightToLeft puts the first column on the right.
	RightToLeft bool
	Landscape   bool
	// WidePrint lets the columns run over several pages, for a sheet that has very many.
	WidePrint bool
	// Hidden is ignored for the first sheet, because a workbook must show one.
	Hidden bool
}

// Cell is a cell of a Sheet. It holds text, whatever that looks like, and wraps it.
type Cell struct {
	Text string
	Look Look
	// Span is the number of columns that the cell covers, if that is more than one.
	Span int
	// List is offered in a drop-down. Other text can still be typed, so that whoever finds no
	// fitting entry can say so.
	List []string
}

// Row returns cells of one look.
func Row(look Look, texts ...string) []Cell {
	cells := make([]Cell, len(texts))
	for i, text := range texts {
		cells[i] = Cell{Text: text, Look: look}
	}
	return cells
}

// xml returns the part of a sheet. Its elements must stand in this order (ECMA-376, CT_Worksheet).
func (s *Sheet) xml(selected bool, offered *lists) string {
	var b, merges, dropDowns strings.Builder
	b.WriteString(sheetStart + fmt.Sprintf(`<sheetPr><pageSetUpPr fitToPage="%t"/></sheetPr>`, !s.WidePrint) + s.view(selected))
	var columns strings.Builder
	for i, width := range s.Widths {
		fmt.Fprintf(&columns, `<col min="%d" max="%[1]d" width="%d" customWidth="1"/>`, i+1, width)
	}
	b.WriteString(element("cols", columns.String()) + "<sheetData>")
	for i, row := range s.Rows {
		fmt.Fprintf(&b, `<row r="%d"%s>`, i+1, s.height(row))
		column := 0
		for _, c := range row {
			at := CellName(column, i+1)
			b.WriteString(c.xml(at, s.RightToLeft))
			for covered := 1; covered < c.Span; covered++ { // They carry the rest of the border.
				b.WriteString(Cell{Look: c.Look}.xml(CellName(column+covered, i+1), s.RightToLeft))
			}
			column += max(c.Span, 1)
			if c.Span > 1 {
				fmt.Fprintf(&merges, `<mergeCell ref="%s:%s"/>`, at, CellName(column-1, i+1))
			}
			offered.offer(c.List, at)
		}
		b.WriteString("</row>")
	}
	b.WriteString("</sheetData>")
	if s.filtered() {
		fmt.Fprintf(&b, `<autoFilter ref="A%d:%s"/>`, s.HeadRow, CellName(s.lastColumn(), len(s.Rows)))
	}
	offered.flush(&dropDowns)
	b.WriteString(element("mergeCells", merges.String()) + element("dataValidations", dropDowns.String()))
	orientation := "portrait"
	if s.Landscape {
		orientation = "landscape"
	}
	fmt.Fprintf(&b, printSetup, orientation)
	return b.String() + "</worksheet>"
}

// printSetup takes the orientation. Paper 9 is A4.
const printSetup = `<pageMargins left="0.5" right="0.5" top="0.6" bottom="0.7" header="0.3" footer="0.3"/>` +
	`<pageSetup paperSize="9" orientation="%s" fitToWidth="1" fitToHeight="0"/>` +
	`<headerFooter><oddFooter>&amp;C&amp;P / &amp;N</oddFooter></headerFooter>`

func (s *Sheet) filtered() bool {
	return s.Filter && s.HeadRow > 0 && s.HeadRow <= len(s.Rows)
}

func (s *Sheet) lastColumn() int {
	return max(len(s.Widths), len(s.Rows[s.HeadRow-1]), 1) - 1
}

func (s *Sheet) view(selected bool) string {
	view := fmt.Sprintf(`<sheetViews><sheetView showGridLines="0" rightToLeft="%t" tabSelected="%t" workbookViewId="0">`, s.RightToLeft, selected)
	var split, active string
	switch {
	case s.HeadRow > 0 && s.FrozenColumns > 0:
		split, active = fmt.Sprintf(`xSplit="%d" ySplit="%d"`, s.FrozenColumns, s.HeadRow), "bottomRight"
	case s.HeadRow > 0:
		split, active = fmt.Sprintf(`ySplit="%d"`, s.HeadRow), "bottomLeft"
	case s.FrozenColumns > 0:
		split, active = fmt.Sprintf(`xSplit="%d"`, s.FrozenColumns), "topRight"
	}
	if split != "" {
		view += fmt.Sprintf(`<pane %s topLeftCell="%s" activePane="%s" state="frozen"/>`, split, CellName(s.FrozenColumns, s.HeadRow+1), active)
	}
	return view + "</sheetView></sheetViews>"
}

// height returns the attributes that give a row its height, from an estimate that errs on the roomy
// side. LibreOffice shows a row without one as a single line. Only the height of a row with merged
// cells is fixed, because spreadsheets ignore those when they fit a row to what was typed.
func (s *Sheet) height(row []Cell) string {
	const tallest, padding, usualWidth = 409, 6, 9 // The first is Excel's limit, in points.
	merged, points, column := false, 0, 0
	for _, c := range row {
		width := 0
		for range max(c.Span, 1) {
			if column < len(s.Widths) {
				width += s.Widths[column]
			} else {
				width += usualWidth
			}
			column++
		}
		size := looks[c.Look].size
		perLine := max(width*10/size, 1)
		lines, columns := 0, 0
		for line := range strings.SplitSeq(c.Text, "\n") {
			taken := textwidth.Of(line)
			lines += taken/perLine + 1
			columns += taken
		}
		height := lines * size * 4 / 3
		if columns > utf8.RuneCountInString(c.Text) { // East Asian type is taller.
			height = lines * size * 8 / 5
		}
		points = max(points, height+padding)
		merged = merged || c.Span > 1
	}
	if row == nil {
		return ""
	}
	return fmt.Sprintf(` ht="%d" customHeight="%t"`, min(points, tallest), merged)
}

func (c Cell) xml(at string, rightToLeft bool) string {
	if c.Text == "" {
		return fmt.Sprintf(`<c r="%s" s="%d"/>`, at, c.style(rightToLeft))
	}
	return fmt.Sprintf(`<c r="%s" s="%d" t="inlineStr"><is><t xml:space="preserve">%s</t></is></c>`, at, c.style(rightToLeft), escape(clip(c.Text)))
}

// CellName returns the name of a cell whose column is counted from 0, and its row from 1.
func CellName(column, row int) string {
	return fmt.Sprint(columnName(column), row)
}

// element wraps content in an element, or returns nothing: Excel refuses empty lists.
func element(name, content string) string {
	if content == "" {
		return ""
	}
	return "<" + name + ">" + content + "</" + name + ">"
}
