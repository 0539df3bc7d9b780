package tablelives_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

// This file has a table's file as its keeper sees it, and writes it as CSV or as a workbook.

// The meanings of columns that the test tells apart.
const (
	unused    = "unused"
	latitude  = "site.latitude"
	longitude = "site.longitude"
)

// The column of a rule, and its values.
const (
	ruleHeader = "Marking"
	open       = "Open"
	covert     = "Covert"
)

type column struct {
	header, meaning string
	// fill returns the cell of a new row.
	fill     func() string
	isHidden bool
}

func (c column) isPublished() bool { return c.meaning != unused }

// identifies reports whether the column has a row's id, name or point.
func (c column) identifies() bool {
	return slices.Contains([]string{"id", "name", "site.id", "site.label", latitude, longitude}, c.meaning)
}

type row struct {
	cells           map[string]string // by header
	comment         string
	isHidden, isRed bool
}

func (r row) isRuledOut() bool { return r.cells[ruleHeader] == covert }

func (r row) isUnanswered() bool {
	value, hasRule := r.cells[ruleHeader]
	return hasRule && value != open && value != covert
}

// isUnreadable reports whether a slip has left a row without a name, with half a point, or with a value that no rule answers.
func (r row) isUnreadable() bool {
	name, isSystem := r.cells["Name"]
	north, east := r.cells["Latitude"], r.cells["Longitude"]
	isPoint := strings.HasPrefix(north, "52.") && strings.HasPrefix(east, "4.")
	return isSystem && name == "" || r.isUnanswered() || north+east != "" && !isPoint
}

type file struct {
	columns     []column
	rows        []row
	hiddenSheet string // the only cell of a further sheet, or ""
	isWorkbook  bool
	// cutCells is how many cells the last line of a CSV file has lost.
	cutCells int
}

// canariesOf returns those that a row has in some columns.
func (f *file) canariesOf(r row, counts func(column) bool) canaries {
	found := canaries{}
	for _, c := range f.columns {
		if counts(c) {
			found.add(canariesIn(r.cells[c.header]))
		}
	}
	return found
}

func (f *file) published(r row) canaries { return f.canariesOf(r, column.isPublished) }

// marksOf returns a row's id, name and point, each with its header.
func (f *file) marksOf(r row) canaries {
	marks := canaries{}
	for _, c := range f.columns {
		cell := r.cells[c.header]
		if c.meaning == latitude {
			cell += r.cells["Longitude"]
		}
		if c.identifies() && c.meaning != longitude && len(canariesIn(r.cells[c.header])) > 0 {
			marks[c.header+": "+cell] = true
		}
	}
	return marks
}

// marginOf names the parts of a row's margin that are filled. A rule's column is left out, because it marks no row.
func (f *file) marginOf(r row) (parts []string) {
	for _, c := range f.columns {
		if !c.isPublished() && !c.isHidden && c.header != ruleHeader && r.cells[c.header] != "" {
			parts = append(parts, c.header)
		}
	}
	if r.comment != "" {
		parts = append(parts, "a comment")
	}
	if r.isRed {
		parts = append(parts, "a colour")
	}
	return parts
}

func (f *file) hasMargin() bool {
	return slices.ContainsFunc(f.rows, func(r row) bool { return !r.isHidden && f.marginOf(r) != nil })
}

// isWorkedIn reports whether the file has a comment, or hides something.
func (f *file) isWorkedIn() bool {
	return f.hiddenSheet != "" ||
		slices.ContainsFunc(f.columns, func(c column) bool { return c.isHidden }) ||
		slices.ContainsFunc(f.rows, func(r row) bool { return r.isHidden || r.comment != "" })
}

func (f *file) lines() [][]string {
	lines := make([][]string, 1+len(f.rows))
	for _, c := range f.columns {
		lines[0] = append(lines[0], c.header)
		for i, r := range f.rows {
			lines[i+1] = append(lines[i+1], r.cells[c.header])
		}
	}
	return lines
}

func (f *file) csv() []byte {
	var lines []string
	for _, cells := range f.lines() {
		lines = append(lines, strings.Join(cells, ","))
	}
	return []byte(strings.TrimSuffix(strings.Join(lines, "\n")+"\n", strings.Repeat(",", f.cutCells)+"\n"))
}

func (f *file) workbook(must func(error)) []byte {
	const sheet = "Sheet1"
	book := excelize.NewFile()
	red, err := book.NewStyle(&excelize.Style{Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"FF0000"}}})
	must(err)
	for i, cells := range f.lines() {
		must(book.SetSheetRow(sheet, fmt.Sprint("A", i+1), &cells))
	}

	for i, r := range f.rows {
		line := i + 2
		must(book.SetRowVisible(sheet, line, !r.isHidden))
		if r.isRed {
			must(book.SetRowStyle(sheet, line, line, red))
		}
		if r.comment != "" {
			must(book.AddComment(sheet, excelize.Comment{Cell: fmt.Sprint("A", line), Text: r.comment}))
		}
	}
	for i, c := range f.columns {
		if c.isHidden {
			must(book.SetColVisible(sheet, string(rune('A'+i)), false))
		}
	}
	if f.hiddenSheet != "" {
		_, err := book.NewSheet("Sheet2")
		must(err)
		must(book.SetCellStr("Sheet2", "A1", f.hiddenSheet))
		must(book.SetSheetVisible("Sheet2", false))
	}

	var out bytes.Buffer
	must(book.Write(&out))
	return out.Bytes()
}

// String lists the file for somebody who looks into a failure.
func (f *file) String() string {
	var text strings.Builder
	for i, cells := range f.lines() {
		fmt.Fprintf(&text, "%2d %s", i+1, strings.Join(cells, ","))
		if i > 0 {
			fmt.Fprintf(&text, "  hidden: %v, margin: %q", f.rows[i-1].isHidden, f.marginOf(f.rows[i-1]))
		}
		text.WriteString("\n")
	}
	return text.String()
}
