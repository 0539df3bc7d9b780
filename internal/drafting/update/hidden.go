package update

import (
	"cmp"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file finds the rows that a workbook hides, and remembers its sheets. Hiding is how many people keep a row
// private, and one click undoes it. So such a row counts as kept out.

func sheetMark(name string) string { return fingerprint("sheet", table.Key(name)) }

// LeavesOutSheet reports whether the table's workbook has had a sheet of that name beside the chosen ones.
func (d Decisions) LeavesOutSheet(name string) bool {
	return slices.Contains(d.OtherSheets, sheetMark(name))
}

// JoinsSheet reports whether a sheet of that name is among several of which the table was joined.
func (d Decisions) JoinsSheet(name string) bool { return slices.Contains(d.Sheets, sheetMark(name)) }

// NoteSheets adds the sheets of which a table is joined, if it has several, and those that it leaves out.
func (d *Decisions) NoteSheets(t *table.Table) {
	isJoined := len(t.UsedSheets()) > 1
	for _, s := range t.Sheets {
		mark := sheetMark(s.Name)
		if s.Used {
			d.OtherSheets = slices.DeleteFunc(slices.Clone(d.OtherSheets), func(other string) bool { return other == mark })
		} else if s.Rows > 0 {
			d.OtherSheets = union(d.OtherSheets, []string{mark})
		}
		if s.Used && isJoined {
			d.Sheets = union(d.Sheets, []string{mark})
		}
	}
}

// hiddenRows returns those of the file, but for the rows of published records.
func (c *comparison) hiddenRows() (rows []declined) {
	var readings []*importer.Input
	if importer.HidesRows(c.in.Table) {
		readings = append(readings, c.in)
	}
	if in := c.in.WithAlikeSheets(); in != nil {
		readings = append(readings, in)
	}
	byLine := map[importer.Line]marks{}
	for _, in := range readings {
		maps.Copy(byLine, marksByLine(in, c.opt, c.in.LinesWithout(nil)))
	}

	isHidden := c.in.HiddenLines()
	byPlace := func(a, b importer.Line) int { return cmp.Or(cmp.Compare(a.Sheet, b.Sheet), a.Number-b.Number) }
	for _, at := range slices.SortedFunc(maps.Keys(byLine), byPlace) {
		if isHidden(at) && !c.isUnseenRow[at] {
			rows = append(rows, byLine[at].declinedBy(byHiding, c.opt.Now))
		}
	}
	return rows
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

func lineOf(row table.Row) importer.Line { return importer.Line{Sheet: row.Sheet, Number: row.Line} }
