package table

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// An odsReader reads an OpenDocument spreadsheet (ODF 1.3).
type odsReader struct {
	packer
	dates       map[string]*numberFormat // by the name of a data style
	date        *numberFormat            // the one being read
	style       string                   // the name of the style being read
	dataStyles  map[string]string        // by the name of a cell's style
	hiddenStyle map[string]bool          // by the name of a sheet's style
	styles      odsStyles
	spreadsheet bool
	sheets      []*sheet
	skipped     int // the depth inside something that is no cell's text, such as a comment

	*sheet
	columnStyles []string
	line, added  int // the row being read, and the last that was added to the sheet
	rowRepeat    int
	rowHidden    bool
	rowErrors    int // the errors before this row
	rowComments  int // and the comments
	col          int
	cell         attributes
	paragraphs   int
	inText       int
	shown        []byte // the cell's text

	rowCellStyle string   // the name of the style that the row gives to its cells
	runs         []odsRun // the cell and the open elements of its text; empty if no style has paint
	textPaint    paint    // of the cell's text so far
}

func readODS(a *archive) (*book, error) {
	if a.parts["meta-inf/manifest.xml"] != nil {
		err := a.walk("meta-inf/manifest.xml", visitor{start: func(name string, _ attributes) error {
			if name == "encryption-data" {
				return &RefusedError{"an encrypted workbook", ".ods without a password"}
			}
			return nil
		}})
		if err != nil {
			return nil, err
		}
	}
	r := &odsReader{packer: packer{isWide: true},
		dates:       map[string]*numberFormat{},
		dataStyles:  map[string]string{},
		hiddenStyle: map[string]bool{},
		styles:      odsStyles{byName: map[styleName]*odsStyle{}},
	}
	if a.parts["styles.xml"] != nil {
		if err := a.walk("styles.xml", visitor{start: r.startStyle, end: r.styles.end}); err != nil {
			return nil, err
		}
	}
	if err := a.walk("content.xml", visitor{r.start, r.text, r.end}); err != nil {
		return nil, err
	}
	if !r.spreadsheet {
		return nil, &RefusedError{"an OpenDocument text, drawing or presentation", asSheet}
	}
	return &book{"ods", r.sheets, &r.packer}, nil
}

func (r *odsReader) startStyle(name string, attrs attributes) error {
	r.styles.start(&r.packer, name, attrs)
	switch name {
	case "style":
		r.style = attrs.get("name")
		r.dataStyles[r.style] = attrs.get("data-style-name")
		r.spend(recordSize + len(r.style) + len(r.dataStyles[r.style]))
	case "table-properties":
		r.hiddenStyle[r.style] = attrs.get("display") == "false"
	case "date-style", "time-style":
		r.date = &numberFormat{}
		r.dates[attrs.get("name")] = r.date
		r.spend(recordSize + len(attrs.get("name")))
	case "year", "month", "day", "hours":
		if f := r.date; f != nil {
			f.year = f.year || name == "year"
			f.month = f.month || name == "month"
			f.day = f.day || name == "day"
			f.clock = f.clock || name == "hours"
		}
	}
	return r.err
}

// repeat returns a count of at least 1. It is capped, so that sums of counts don't overflow.
func repeat(attrs attributes, name string) int {
	text := attrs.get(name)
	if text == "" {
		return 1
	}
	n, _ := strconv.Atoi(text) // what is no number counts as 1, and too large a one as the largest
	return min(max(n, 1), 1<<24)
}

func isCollapsed(attrs attributes) bool {
	v := attrs.get("visibility")
	return v == "collapse" || v == "filter"
}

func (r *odsReader) start(name string, attrs attributes) error {
	switch {
	case !r.spreadsheet:
		r.spreadsheet = name == "spreadsheet"
		return r.startStyle(name, attrs)
	case r.skipped > 0:
		r.skipped++
	case r.cell != nil:
		r.startInCell(name, attrs)
		if r.skipped == 0 {
			r.startRun(name, attrs)
		}
	case name == "shapes" || name == "dde-links" || name == "tracked-changes" || name == "table" && r.sheet != nil:
		r.skipped = 1
	case name == "table":
		if len(r.sheets) == maxSheets {
			return errSheets
		}
		r.sheet = &sheet{name: attrs.get("name"), hidden: r.hiddenStyle[attrs.get("style-name")]}
		r.sheets = append(r.sheets, r.sheet)
		r.line, r.added, r.columnStyles = 1, 0, nil
	case r.sheet == nil:
	case name == "table-column":
		first := len(r.columnStyles)
		for range min(repeat(attrs, "number-columns-repeated"), sheetColumns-len(r.columnStyles)) {
			r.hiddenColumns[len(r.columnStyles)] = isCollapsed(attrs)
			r.columnStyles = append(r.columnStyles, attrs.get("default-cell-style-name"))
		}
		r.paint.addColumns(&r.packer, first, len(r.columnStyles)-1, r.styles.cellStyle(attrs.get("default-cell-style-name")).paint())
	case name == "table-row":
		r.col, r.rowErrors = 0, len(r.errors)
		r.rowComments = len(r.comments)
		r.rowRepeat = repeat(attrs, "number-rows-repeated")
		r.rowHidden = isCollapsed(attrs)
		r.paintRow(attrs)
	case name == "table-cell" || name == "covered-table-cell":
		r.cell = attrs
		if attrs == nil {
			r.cell = attributes{}
		}
		r.shown, r.paragraphs = r.shown[:0], 0
		r.startCellPaint()
	}
	return r.err
}

func (r *odsReader) startInCell(name string, attrs attributes) {
	switch {
	case name == "p" || name == "h":
		if r.paragraphs > 0 {
			r.shown = append(r.shown, '\n')
		}
		r.paragraphs++
		r.inText++
	case r.inText == 0 || name == "annotation" || name == "ruby-text":
		r.skipped = 1
		if name == "annotation" {
			r.addComment(&r.packer, r.line, r.col)
		}
	case name == "a":
		r.addLink(&r.packer, r.line, r.col, attrs.get("href"))
	case name == "s":
		r.text(bytes.Repeat([]byte(" "), min(repeat(attrs, "c"), maxHead)))
	case name == "tab":
		r.text([]byte("\t"))
	case name == "line-break":
		r.text([]byte("\n"))
	}
}

func (r *odsReader) text(text []byte) {
	if r.inText > 0 && r.skipped == 0 && len(r.shown) <= maxToken {
		r.shown = append(r.shown, text...)
		r.paintRun(text)
	}
}

func (r *odsReader) end(name string) error {
	switch {
	case r.skipped > 0:
		r.skipped--
	case r.sheet == nil:
		return r.styles.end(name)
	case r.inText > 0:
		r.endRun()
		if name == "p" || name == "h" {
			r.inText--
		}
	case r.cell != nil:
		if len(r.shown) > maxToken {
			return errToken
		}
		r.endCell()
		r.cell = nil
	case name == "table-row":
		r.endRow()
	case name == "table":
		r.sheet = nil
	}
	return r.err
}

func (r *odsReader) endCell() {
	n := repeat(r.cell, "number-columns-repeated")
	columns, rows := repeat(r.cell, "number-columns-spanned"), repeat(r.cell, "number-rows-spanned")
	if columns > 1 || rows > 1 {
		r.addMerge(&r.packer, merge{r.line, r.line + rows - 1, r.col, r.col + columns - 1})
	}
	text, failed := r.value()
	text = tidy(text)
	for i := 0; i < n && len(text) > 0 && r.err == nil; i++ {
		if failed {
			r.addError(&r.packer, r.line, r.col+i, string(text))
		} else {
			r.put(r.col+i, text)
		}
	}
	r.paintCells(n)
	r.col += n
}

// value returns the cell as docs/reference/table-files.md has it, or the text of its error.
func (r *odsReader) value() (text []byte, failed bool) {
	for _, a := range r.cell {
		if a.Name.Local == "value-type" && a.Value == "error" { // LibreOffice's second type of a cell
			return r.shown, true
		}
	}
	switch r.cell.get("value-type") {
	case "float", "percentage", "currency":
		var f numberFormat
		if len(r.shown) > 1 && r.shown[0] == '0' && len(bytes.Trim(r.shown, "0123456789")) == 0 {
			f.digits = min(len(r.shown), 30)
		}
		return f.appendNumber(nil, []byte(r.cell.get("value")), false), false
	case "date":
		style := r.cell.get("style-name")
		if style == "" && r.col < len(r.columnStyles) {
			style = r.columnStyles[r.col]
		}
		var f numberFormat
		if found := r.dates[r.dataStyles[style]]; found != nil {
			f = *found
		}
		return []byte(f.isoDate(r.cell.get("date-value"))), false
	case "time":
		d, err := time.ParseDuration(strings.ToLower(strings.TrimPrefix(r.cell.get("time-value"), "PT")))
		if err == nil && d >= 0 {
			return appendClock(nil, int64(d.Round(time.Second).Seconds())), false
		}
	case "boolean":
		return []byte(strconv.FormatBool(r.cell.isSet("boolean-value"))), false
	case "":
		if formula := r.cell.get("formula"); formula != "" && r.paragraphs == 0 {
			return []byte("=" + formula[strings.IndexByte(formula, '=')+1:]), true
		}
	}
	if s := r.cell.get("string-value"); s != "" {
		return []byte(s), false
	}
	return r.shown, false
}

// endRow adds a row as often as it is repeated. LibreOffice fills a sheet up with an empty row that
// is repeated a million times, which costs nothing here.
func (r *odsReader) endRow() {
	r.countRowRead()
	r.paint.endLines(&r.packer, r.line, r.line+r.rowRepeat-1)
	failures := r.errors[r.rowErrors:]
	comments := r.comments[r.rowComments:]
	if len(r.spans) > 0 || len(failures) > 0 {
		if r.rowRepeat > MaxRows && r.err == nil {
			r.err = fmt.Errorf("sheet %q: %w", clip(r.name), errRows)
		}
		row := Row{cells: r.pack()}
		for i := 0; i < r.rowRepeat && r.err == nil; i++ {
			for col, text := range row.All() {
				r.putString(col, text)
			}
			for _, e := range failures {
				if i > 0 {
					r.addError(&r.packer, r.line+i, e.Column, e.Value)
				}
			}
			for _, c := range comments {
				if i > 0 {
					r.addComment(&r.packer, r.line+i, c.col)
				}
			}
			r.addAt(&r.packer, r.added, r.line+i, r.rowHidden)
			r.added = r.line + i
		}
	}
	r.line += r.rowRepeat
}
