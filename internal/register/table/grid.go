package table

import (
	"bytes"
	"cmp"
	"io"
	"slices"
)

// A Grid is a sheet of a workbook as it stands, before anything is taken for a header or a row.
type Grid struct {
	Name string
	// Lines has the filled cells of each line that has some, from the top and from the left.
	Lines [][]GridCell
}

// A GridCell is a filled cell. Each cell of a merged range has the text of the range.
type GridCell struct {
	Line, Column int // from 1 and from 0
	Text         string
	// Hidden is set if the cell's row, column or sheet is hidden or filtered away.
	Hidden bool
	// Failed is set if Text is that of a [CellError].
	Failed bool
}

// Grids reads all sheets of an .xlsx or .ods file. Any other file gets a [RefusedError].
func Grids(data []byte) ([]Grid, error) {
	notABook := &RefusedError{"no workbook", ".xlsx or .ods"}
	if len(data) > MaxBytes {
		return nil, errBytes
	}
	if !bytes.HasPrefix(data, []byte("PK")) {
		return nil, notABook
	}
	a, err := openArchive(data)
	if err != nil {
		return nil, err
	}
	b, err := a.book()
	if b == nil {
		return nil, cmp.Or[error](err, notABook)
	}
	var grids []Grid
	for _, s := range b.sheets {
		s.fillMerges(b.packer, true)
		for _, r := range s.rows {
			b.packer.spend(r.count() * recordSize) // A GridCell is larger than a packed one.
		}
		if b.packer.err != nil {
			return nil, b.packer.err
		}
		grids = append(grids, s.grid())
	}
	return grids, nil
}

func (s *sheet) grid() Grid {
	var cells []GridCell
	for _, r := range s.rows {
		for column, text := range r.All() {
			cells = append(cells, GridCell{Line: r.Line, Column: column, Text: text, Hidden: s.hidden || r.hidden || s.hiddenColumns[column]})
		}
	}
	for _, e := range s.errors {
		cells = append(cells, GridCell{Line: e.Line, Column: e.Column, Text: e.Value, Failed: true})
	}
	slices.SortStableFunc(cells, func(a, b GridCell) int { return cmp.Or(a.Line-b.Line, a.Column-b.Column) })
	g, start := Grid{Name: s.name}, 0
	for i := range cells {
		if i+1 == len(cells) || cells[i+1].Line != cells[i].Line {
			g.Lines = append(g.Lines, cells[start:i+1:i+1])
			start = i + 1
		}
	}
	return g
}

// Mentions reports whether a file has a text of plain ASCII near the start of one of its parts. It
// parses nothing, so a caller can look for the mark of a form in every file that it gets.
func Mentions(data []byte, text string) bool {
	const perPart, inAll = 8 << 20, 64 << 20
	a, err := openArchive(data)
	if err != nil {
		return bytes.Contains(data[:min(len(data), perPart)], []byte(text))
	}
	room := int64(inAll)
	for _, name := range a.byExtension[".xml"] {
		r, err := a.open(name, maxUnpacked, errUnpacked)
		if err != nil {
			continue
		}
		start, _ := io.ReadAll(io.LimitReader(r, min(room, perPart))) // Reading the table reports damage.
		r.Close()
		if bytes.Contains(start, []byte(text)) {
			return true
		}
		room -= int64(len(start))
	}
	return false
}
