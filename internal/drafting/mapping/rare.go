package mapping

import (
	"strings"

	"github.com/cityproof/cityproof/internal/register/table"
)

// Usual counts the values that some rows have in the columns with only a few. A row whose value
// stands out in such a column may be another body's, or secret.
type Usual struct {
	rows   int
	counts []map[string]int // by column; nil where the rows have more than mostUsual values
}

// mostUsual is how many different values a column may have for one of them to stand out. An empty
// cell is a value too.
const mostUsual = 3

// UsualIn counts the values of some rows of a table.
func UsualIn(t *table.Table, rows []table.Row) Usual {
	return UsualOf(rows, len(t.Columns), table.Row.Cell)
}

// UsualOf is like UsualIn for so many values of each row, which need not be its cells.
func UsualOf(rows []table.Row, values int, valueOf func(table.Row, int) string) Usual {
	u := Usual{rows: len(rows), counts: make([]map[string]int, values)}
	for col := range values {
		u.counts[col] = countValues(rows, col, valueOf)
	}
	return u
}

func countValues(rows []table.Row, col int, valueOf func(table.Row, int) string) map[string]int {
	counts := map[string]int{}
	for _, row := range rows {
		counts[spaced(valueOf(row, col))]++
		if len(counts) > mostUsual {
			return nil
		}
	}
	return counts
}

func spaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// IsRare reports whether under a tenth of the rows have a value, in a column that has at least
// twice as many rows as values. A later day marks nothing.
func (u Usual) IsRare(col int, text string) bool {
	counts := u.counts[col]
	return len(counts) > 0 && u.rows >= 2*len(counts) && 10*counts[spaced(text)] < u.rows && !isDate(text)
}

// IsOdd reports whether at least three rows all agree in a column, and a filled cell says something else.
func (u Usual) IsOdd(col int, text string) bool {
	const fewest = 3
	counts := u.counts[col]
	return u.rows >= fewest && len(counts) == 1 && spaced(text) != "" && counts[spaced(text)] == 0 && !isDate(text)
}
