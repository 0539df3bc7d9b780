package table

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// A Doubt is a row that was read, and whose cells may not stand under their heads.
type Doubt struct {
	Row int // its index in Table.Rows
	Why string
}

// fineNumber matches a number with as many decimals as a coordinate has. No head looks like that.
var fineNumber = lazy.Regexp(`^-?[0-9]+[.,][0-9]{3,}$`)

// checkHeader refuses a sheet whose rows would be misread because of its header.
func (s *sheet) checkHeader(opt Options) error {
	if i := slices.IndexFunc(s.columns, func(c Column) bool { return fineNumber.MatchString(c.Head) }); i >= 0 && s.known == 0 && opt.HeaderRow == 0 {
		return fmt.Errorf("the table has no header: line %d has the value %s; add a line above it that names the columns", s.headerRow, s.columns[i].Head)
	}
	for _, r := range s.rows {
		if r.count() != len(s.keys) || len(s.keys) < 2 || !s.isHead(r.textAt(0)) {
			continue
		}
		var keys []string
		for _, text := range r.All() {
			keys = append(keys, Key(text))
		}
		if slices.Sort(keys); slices.Equal(keys, s.keys) {
			return fmt.Errorf("line %d has the headers again, in another order or place; give all rows one order of columns, or save them as two files", r.Line)
		}
	}
	return nil
}

func (s *sheet) isHead(text string) bool {
	return slices.ContainsFunc(s.columns, func(c Column) bool { return strings.EqualFold(c.Head, text) })
}

// checkWidths looks at how many cells each row of separated text has. fields has that number by
// line. People write ragged rows, but a program writes all alike, and then an exception is damage.
func checkWidths(t *Table, text []byte, sep byte, fields map[int]int, usual int) error {
	width := func(line int) int {
		if n, differs := fields[line]; differs {
			return n
		}
		return usual
	}
	if len(t.Rows) == 0 {
		return nil
	}
	header, last := width(t.HeaderRow), t.Rows[len(t.Rows)-1]
	isEven := !slices.ContainsFunc(t.Rows[:len(t.Rows)-1], func(r Row) bool { return width(r.Line) < header })
	isLastLine := !bytes.HasSuffix(text, []byte("\n")) && !bytes.HasSuffix(text, []byte("\r")) &&
		(len(t.Left) == 0 || t.Left[len(t.Left)-1].Line < last.Line)
	if width(last.Line) < header && isEven && isLastLine && len(t.Rows) > 1 {
		return fmt.Errorf("the file is cut short: it ends in line %d after %d of %d cells; get the whole file, or end that line if it is whole",
			last.Line, width(last.Line), header)
	}
	for i, r := range t.Rows {
		switch {
		case r.width() > header:
			t.noteUneven(r.Line)
			t.Doubts = append(t.Doubts, Doubt{Row: i, Why: fmt.Sprintf(
				"it has more cells than the header: a %q inside a cell without quotes may have shifted them", rune(sep))})
		case header > 2 && swallowsRows(r, sep, width(r.Line), header):
			t.noteUneven(r.Line)
			t.Doubts = append(t.Doubts, Doubt{Row: i, Why: "one of its cells holds lines that look like rows: a stray quote may have joined them"})
		}
	}
	return nil
}

func (t *Table) noteUneven(line int) {
	if t.Uneven == nil {
		t.Uneven = map[int]bool{}
	}
	t.Uneven[line] = true
}

// swallowsRows reports whether a row of several lines would be as many whole rows without its quotes.
func swallowsRows(r Row, sep byte, fields, header int) bool {
	lines, separators := 1, fields-1
	for _, text := range r.All() {
		if breaks := strings.Count(text, "\n"); breaks > 0 {
			lines += breaks
			separators += strings.Count(text, string(rune(sep)))
		}
	}
	return lines > 1 && separators == lines*(header-1)
}
