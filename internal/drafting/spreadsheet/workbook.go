package spreadsheet

import (
	"archive/zip"
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/rivo/uniseg"
)

// MaxRows is the number of rows that a workbook holds below its head. It is Excel's limit.
const MaxRows = 1<<20 - 1

// ErrFull is the error of the row after MaxRows.
var ErrFull = errors.New("a workbook holds at most 1,048,575 rows")

// measuredRows is the number of rows that decide the widths of the columns. The widths precede the
// rows in the file, so these are held back.
const measuredRows = 500

// Widths of a column, in characters.
const (
	narrowest  = 8
	widest     = 60
	aboutWidth = 110
)

// About is what a workbook says about itself, on its second sheet.
type About struct {
	// RowsName and Name are the names of the two sheets. Excel wants them to differ, to have 1 to
	// 31 characters, and to have none of : \ / ? * [ ] '.
	RowsName, Name string
	// Lines returns the rows: the title, which is bold, and then such things as source and date.
	// Close calls it, so it can speak of the rows that were written.
	Lines func() []string
}

// Workbook writes a table as the first sheet of an .xlsx file, with a frozen head and a filter.
// Numbers and bools keep their type. A text that is a day (2026-11-14) or a time in UTC
// (2026-11-14T09:12:00Z) becomes a date. Any other text stays text, whatever it begins with.
type Workbook struct {
	zip     *zip.Writer
	about   About
	columns []string
	held    [][]any       // the first rows, until the sheet is begun
	sheet   *bufio.Writer // nil: not begun
	rows    int           // written to the sheet, with the head
}

// NewWorkbook returns a workbook that is written to w. columns must not be empty.
func NewWorkbook(w io.Writer, columns []string, about About) *Workbook {
	return &Workbook{zip: zip.NewWriter(w), about: about, columns: columns}
}

// Write adds a row.
func (b *Workbook) Write(row []any) error {
	if b.sheet == nil {
		b.held = append(b.held, row)
		if len(b.held) < measuredRows {
			return nil
		}
		return b.begin()
	}
	if b.rows > MaxRows {
		return ErrFull
	}
	return b.writeRow(row, plainStyle)
}

func (b *Workbook) writeRow(row []any, look style) error {
	b.rows++
	_, err := b.sheet.Write(appendRow(b.sheet.AvailableBuffer(), b.rows, row, look))
	return err
}

// begin writes the parts that never differ, and the sheet as far as the rows that were held back.
// Programs that guess a file's type look at the first parts.
func (b *Workbook) begin() error {
	if err := addParts(b.zip, firstParts(2, stylesPart)); err != nil {
		return err
	}
	w, err := createPart(b.zip, "xl/worksheets/sheet1.xml")
	if err != nil {
		return err
	}
	b.sheet = bufio.NewWriter(w)
	fmt.Fprint(b.sheet, declaration+sheetStart+frozenHead+"<cols>")
	for i, width := range b.widths() {
		fmt.Fprintf(b.sheet, `<col min="%d" max="%[1]d" width="%d" customWidth="1"/>`, i+1, width)
	}
	fmt.Fprint(b.sheet, "</cols><sheetData>")
	err = b.writeRow(cellsOf(b.columns), boldStyle)
	for _, row := range b.held {
		err = b.writeRow(row, plainStyle) // After an error, a bufio.Writer returns it for ever.
	}
	b.held = nil
	return err
}

func (b *Workbook) widths() []int {
	const filterButton, margin = 5, 4 // The margin also holds the " UTC" after a time.
	widths := make([]int, len(b.columns))
	for i, name := range b.columns {
		width := max(narrowest, uniseg.StringWidth(name)+filterButton)
		for _, row := range b.held {
			if i < len(row) && row[i] != nil && width < widest {
				width = max(width, uniseg.StringWidth(fmt.Sprint(row[i]))+margin)
			}
		}
		widths[i] = min(width, widest)
	}
	return widths
}

// Close writes the rest of the workbook.
func (b *Workbook) Close() error {
	if b.sheet == nil {
		if err := b.begin(); err != nil {
			return err
		}
	}
	last := columnName(len(b.columns) - 1)
	fmt.Fprintf(b.sheet, `</sheetData><autoFilter ref="A1:%s%d"/></worksheet>`, last, b.rows)
	if err := b.sheet.Flush(); err != nil {
		return err
	}
	if err := addPart(b.zip, "xl/worksheets/sheet2.xml", b.aboutSheet()); err != nil {
		return err
	}
	index := fmt.Sprintf(workbookPart, escape(b.about.RowsName), escape(b.about.Name), last, b.rows)
	if err := addPart(b.zip, "xl/workbook.xml", index); err != nil {
		return err
	}
	return b.zip.Close()
}

func (b *Workbook) aboutSheet() string {
	var s strings.Builder
	fmt.Fprintf(&s, `%s<cols><col min="1" max="1" width="%d" customWidth="1"/></cols><sheetData>`, sheetStart, aboutWidth)
	for i, line := range b.about.Lines() {
		look := wrappedStyle
		if i == 0 {
			look = boldStyle
		}
		s.Write(appendRow(nil, i+1, []any{line}, look))
	}
	return s.String() + "</sheetData></worksheet>"
}

func createPart(z *zip.Writer, name string) (io.Writer, error) {
	const firstOf1980 = 1<<5 | 1 // ZIP's earliest date; some readers refuse a date of zeros.
	//nolint:staticcheck // Modified would add an extra field to each part, for no use.
	return z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, ModifiedDate: firstOf1980})
}

func addPart(z *zip.Writer, name, xml string) error {
	w, err := createPart(z, name)
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, declaration+xml)
	return err
}

func addParts(z *zip.Writer, parts []part) error {
	for _, p := range parts {
		if err := addPart(z, p.name, p.xml); err != nil {
			return err
		}
	}
	return nil
}
