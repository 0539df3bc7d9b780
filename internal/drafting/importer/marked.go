package importer

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file finds what stands beside a table's columns, and may say that rows are private.

// MayMarkRows reports whether the file has a further sheet of rows, a private title, or any of MarkedLines.
func (in *Input) MayMarkRows() bool {
	return len(in.Table.UsedSheets()) > 1 || in.HasPrivateTitle() || len(in.MarkedLines()) > 0
}

// HasPrivateTitle reports whether the sheet's name, a title or a note has a word such as "Confidential".
func (in *Input) HasPrivateTitle() bool {
	isMarked := func(l table.Left) bool {
		return (l.Why == table.Title || l.Why == table.Footnote) && mapping.IsPrivateTitle(l.Text)
	}
	return slices.ContainsFunc(in.Table.UsedSheets(), mapping.IsPrivateSheet) || slices.ContainsFunc(in.Table.Left, isMarked)
}

// MarkedLines returns those that have a comment, and those from a heading between the rows on that has such a word.
func (in *Input) MarkedLines() map[Line]bool {
	lines := map[Line]bool{}
	for _, at := range in.Table.Comments {
		lines[Line{at.Sheet, at.Line}] = true
	}

	from := map[string]int{} // by sheet
	for _, l := range slices.Backward(in.Table.Left) {
		if l.Why == table.Title && l.Line > in.Table.HeaderRow && mapping.IsPrivateTitle(l.Text) {
			from[l.Sheet] = l.Line
		}
	}
	isBelow := map[string]bool{}
	for _, row := range in.Table.Rows {
		first, hasHeading := from[row.Sheet]
		if isBelow[row.Sheet] || hasHeading && row.Line > first || mapping.IsSecretMarking("", onlyCell(row)) { // Only a workbook can merge a heading's cells.
			isBelow[row.Sheet], lines[Line{row.Sheet, row.Line}] = true, true
		}
	}
	return lines
}

// onlyCell returns a row's text if it has just one.
func onlyCell(row table.Row) (only string) {
	for _, text := range row.All() {
		if only != "" {
			return ""
		}
		only = text
	}
	return only
}
