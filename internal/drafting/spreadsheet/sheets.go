package spreadsheet

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"
)

// ListsSheet is the name of the hidden sheet that holds the entries of drop-down lists. A list
// that is written into its cell's rule may have only 255 characters, and no commas.
const ListsSheet = "cityproof-lists"

// maxColumns is Excel's limit.
const maxColumns = 1 << 14

// WriteSheets writes an .xlsx file. It returns ErrFull for a sheet with too many rows.
func WriteSheets(w io.Writer, sheets ...Sheet) error {
	if len(sheets) == 0 {
		return errors.New("a workbook needs a sheet")
	}
	var (
		offered        lists
		parts          []part
		index, defined strings.Builder
	)
	add := func(s *Sheet, name string) {
		n, state := len(parts)+1, "visible"
		if s.Hidden && n > 1 {
			state = "hidden"
		}
		parts = append(parts, part{fmt.Sprintf("xl/worksheets/sheet%d.xml", n), s.xml(n == 1, &offered)})
		fmt.Fprintf(&index, `<sheet name="%s" sheetId="%d" state="%s" r:id="rId%[2]d"/>`, escape(name), n, state)
		if s.filtered() {
			fmt.Fprintf(&defined, `<definedName name="_xlnm._FilterDatabase" localSheetId="%d" hidden="1">'%s'!$A$%d:$%s$%d</definedName>`,
				n-1, escape(name), s.HeadRow, columnName(s.lastColumn()), len(s.Rows))
		}
		if s.HeadRow > 0 {
			fmt.Fprintf(&defined, `<definedName name="_xlnm.Print_Titles" localSheetId="%d">'%s'!$%d:$%[3]d</definedName>`, n-1, escape(name), s.HeadRow)
		}
	}
	taken := map[string]bool{ListsSheet: true, "history": true} // Excel keeps the second for itself.
	for i := range sheets {
		s := &sheets[i]
		if len(s.Rows) > MaxRows {
			return ErrFull
		}
		if slices.ContainsFunc(s.Rows, func(row []Cell) bool { return len(row) > maxColumns }) {
			return fmt.Errorf("the sheet %q has more than the 16,384 columns that a workbook holds", s.Name)
		}
		add(s, sheetName(s.Name, taken))
	}
	if len(offered.entries) > 0 {
		add(&Sheet{Rows: offered.entries, Widths: []int{widest}, Hidden: true}, ListsSheet)
	}
	book := part{"xl/workbook.xml", `<workbook xmlns="` + spreadsheetML + `" xmlns:r="` + relation + `">` +
		`<bookViews><workbookView/></bookViews>` + element("sheets", index.String()) + element("definedNames", defined.String()) + `</workbook>`}
	z := zip.NewWriter(w)
	if err := addParts(z, slices.Concat(firstParts(len(parts), lookStyles()), []part{book}, parts)); err != nil {
		return err
	}
	return z.Close()
}

// sheetName returns a name that Excel accepts and that is not taken, and takes it.
func sheetName(wanted string, taken map[string]bool) string {
	const longest = 31 // in units of UTF-16
	wanted = strings.Join(strings.FieldsFunc(wanted, func(r rune) bool {
		return strings.ContainsRune(`:\/?*[]'`, r) || unicode.IsSpace(r) || unicode.IsControl(r)
	}), " ")
	for n := 1; ; n++ {
		suffix := ""
		if n > 1 || wanted == "" {
			suffix = fmt.Sprintf(" %d", n)
		}
		letters := []rune(wanted)
		letters = letters[:min(len(letters), longest)]
		for len(utf16.Encode(letters))+len(suffix) > longest {
			letters = letters[:len(letters)-1]
		}
		name := strings.TrimSpace(string(letters) + suffix)
		if key := strings.ToLower(name); !taken[key] {
			taken[key] = true
			return name
		}
	}
}

// lists collects the drop-down lists of a workbook. Equal lists are kept once.
type lists struct {
	entries [][]Cell            // the rows of ListsSheet: one list below the other
	ranges  map[string]string   // where a list stands there, by its joined entries
	used    []string            // the ranges that the current sheet offers
	cells   map[string][]string // the cells of the current sheet that offer a range
}

// offer notes that a cell of the current sheet offers a list.
func (l *lists) offer(list []string, cell string) {
	if len(list) == 0 {
		return
	}
	if l.ranges == nil {
		l.ranges, l.cells = map[string]string{}, map[string][]string{}
	}
	key := strings.Join(list, "\x00")
	where, ok := l.ranges[key]
	if !ok {
		where = fmt.Sprintf("'%s'!$A$%d:$A$%d", ListsSheet, len(l.entries)+1, len(l.entries)+len(list))
		l.ranges[key] = where
		for _, entry := range list {
			l.entries = append(l.entries, Row(Body, entry))
		}
	}
	if l.cells[where] == nil {
		l.used = append(l.used, where)
	}
	l.cells[where] = append(l.cells[where], cell)
}

// flush writes the rules of the current sheet. They show no error, so they refuse no text.
func (l *lists) flush(w io.Writer) {
	const cellsPerRule = 500 // keeps the attribute short enough for any reader
	for _, where := range l.used {
		for cells := range slices.Chunk(l.cells[where], cellsPerRule) {
			fmt.Fprintf(w, `<dataValidation type="list" allowBlank="1" showErrorMessage="0" sqref="%s"><formula1>%s</formula1></dataValidation>`,
				strings.Join(cells, " "), where)
		}
	}
	l.used = nil
	clear(l.cells)
}
