package spreadsheet

import (
	"encoding/csv"
	"fmt"
	"io"
	"reflect"

	"github.com/cityproof/cityproof/internal/register/words"
)

// Writer takes the rows of one table.
type Writer interface {
	// Write adds a row. It may keep the slice.
	Write(row []any) error
	// Close completes the table. It does not close what the table is written to.
	Close() error
}

// Audience says who will read a CSV file.
type Audience int

const (
	// ForSpreadsheets begins the file with a byte order mark, without which Excel garbles UTF-8.
	ForSpreadsheets Audience = iota
	// ForPrograms leaves the mark out, because most programs take it for a part of the first name.
	ForPrograms
)

// CSV writes a table as comma-separated values in UTF-8. A text that a spreadsheet would take for
// a formula gets an apostrophe.
type CSV struct {
	out *csv.Writer
	err error // of writing the head
}

// NewCSV writes the head of a table to w. Write and Close report an error in doing so.
func NewCSV(w io.Writer, columns []string, audience Audience) *CSV {
	c := &CSV{out: csv.NewWriter(w)}
	if audience == ForSpreadsheets {
		_, c.err = io.WriteString(w, "\uFEFF")
	}
	c.err = c.Write(cellsOf(columns))
	return c
}

// Write adds a row.
func (c *CSV) Write(row []any) error {
	if c.err != nil {
		return c.err
	}
	texts := make([]string, len(row))
	for i, cell := range row {
		switch {
		case cell == nil:
		case isNumber(cell):
			texts[i] = fmt.Sprint(cell)
		default:
			texts[i] = words.Cell(fmt.Sprint(cell))
		}
	}
	return c.out.Write(texts)
}

// Close writes what is still buffered.
func (c *CSV) Close() error {
	if c.err != nil {
		return c.err
	}
	c.out.Flush()
	return c.out.Error()
}

// WriteAll writes rows and completes the table.
func WriteAll(w Writer, rows [][]any) error {
	for _, row := range rows {
		if err := w.Write(row); err != nil {
			return err
		}
	}
	return w.Close()
}

func cellsOf(texts []string) []any {
	cells := make([]any, len(texts))
	for i, text := range texts {
		cells[i] = text
	}
	return cells
}

// isNumber reports whether fmt prints a cell as a number. An enum is a number that prints a name.
func isNumber(cell any) bool {
	_, named := cell.(fmt.Stringer)
	value := reflect.ValueOf(cell)
	return !named && (value.CanInt() || value.CanUint() || value.CanFloat())
}
