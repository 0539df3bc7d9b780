package filing

import (
	"io"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/ground/textwidth"
)

// writeWorkbook writes a sheet with the head and the source, one with the rows, and one with the
// gaps if there are any. The rows stand alone below their labels, so that they can be sorted.
func (f *Filing) writeWorkbook(w io.Writer) error {
	l := f.Language
	sheets := []spreadsheet.Sheet{f.rowsSheet(), f.aboutSheet()}
	if len(f.Head) > 0 {
		sheets[0], sheets[1] = sheets[1], sheets[0]
	}
	if f.Gaps != nil {
		gaps := spreadsheet.Sheet{Name: l.Text("filing.gaps"), Widths: []int{80}}
		gaps.Rows = append(gaps.Rows, spreadsheet.Row(spreadsheet.Title, gaps.Name))
		for _, line := range f.gapLines() {
			gaps.Rows = append(gaps.Rows, spreadsheet.Row(spreadsheet.Body, line))
		}
		sheets = append(sheets, gaps)
	}
	for i := range sheets {
		sheets[i].RightToLeft = l.Dir() == "rtl"
	}
	return spreadsheet.WriteSheets(w, sheets...)
}

func (f *Filing) sheetCell(c Cell) spreadsheet.Cell {
	if c.HasGap {
		return spreadsheet.Cell{Text: f.Text(c), Look: spreadsheet.Answer}
	}
	return spreadsheet.Cell{Text: f.Text(c)}
}

func (f *Filing) rowsSheet() spreadsheet.Sheet {
	const narrowest, widest = 14, 24 // characters
	tag := f.Language.Tag()
	s := spreadsheet.Sheet{Name: f.Language.Text("filing.sheet.rows"), HeadRow: 2, FrozenColumns: 1, Filter: true, Landscape: true}
	var labels []string
	for i, it := range f.Kind.Items {
		labels = append(labels, it.LabelIn(tag))
		width := narrowest
		for _, word := range strings.Fields(labels[i]) {
			width = max(width, min(textwidth.Of(word)+3, 22))
		}
		for _, row := range f.Rows {
			for _, text := range row.Cells[i].Texts {
				if width < widest {
					width = max(width, textwidth.Of(text)+2)
				}
			}
		}
		s.Widths = append(s.Widths, min(width, widest))
	}
	title := []spreadsheet.Cell{{Text: f.Kind.Title.In(tag), Look: spreadsheet.Title, Span: len(labels)}}
	s.Rows = append(s.Rows, title, spreadsheet.Row(spreadsheet.Head, labels...))
	for _, row := range f.Rows {
		var cells []spreadsheet.Cell
		for _, c := range row.Cells {
			cells = append(cells, f.sheetCell(c))
		}
		s.Rows = append(s.Rows, cells)
	}
	return s
}

func (f *Filing) aboutSheet() spreadsheet.Sheet {
	tag := f.Language.Tag()
	s := spreadsheet.Sheet{Name: f.Language.Text("filing.sheet.about"), Widths: []int{35, 50}}
	s.Rows = append(s.Rows, []spreadsheet.Cell{{Text: f.Kind.Title.In(tag), Look: spreadsheet.Title, Span: 2}})
	for _, c := range f.Head {
		s.Rows = append(s.Rows, []spreadsheet.Cell{{Text: c.Item.LabelIn(tag), Look: spreadsheet.Head}, f.sheetCell(c)})
	}
	s.Rows = append(s.Rows, nil)
	for _, line := range f.about() {
		s.Rows = append(s.Rows, []spreadsheet.Cell{{Text: line, Look: spreadsheet.Note, Span: 2}})
	}
	return s
}
