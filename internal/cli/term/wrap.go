package term

import (
	"fmt"
	"io"
	"math"
	"strings"

	"github.com/rivo/uniseg"

	"github.com/cityproof/cityproof/internal/ground/textwidth"
)

// wrap breaks text into lines of at most width columns by the Unicode rules, which also cover scripts without
// spaces. A longer word gets its own line. The text must already be escaped. Its line feeds are kept.
func wrap(text string, width int) []string {
	var lines []string
	for _, paragraph := range strings.Split(text, "\n") {
		var b strings.Builder
		used, state := 0, -1
		for rest := paragraph; rest != ""; {
			var segment string
			for rest != "" && (segment == "" || strings.HasSuffix(segment, "-") && len(segment) < width) { // A flag or an id must stay whole, to be copied.
				var next string
				next, rest, _, state = uniseg.FirstLineSegmentInString(rest, state)
				segment += next
			}
			visible := textwidth.Of(strings.TrimRight(segment, " "))
			if used > 0 && used+visible > width {
				lines = append(lines, strings.TrimRight(b.String(), " "))
				b.Reset()
				used = 0
			}
			b.WriteString(segment)
			used += textwidth.Of(segment)
		}
		lines = append(lines, strings.TrimRight(b.String(), " "))
	}
	return lines
}

// Hang returns head followed by text, wrapped with a hanging indent.
func Hang(head, text string, columns int) string {
	in := textwidth.Of(head)
	lines := wrap(text, max(columns-in, 20))
	return head + strings.Join(lines, "\n"+strings.Repeat(" ", in))
}

// Padded pads s with spaces to width columns.
func Padded(s string, width int) string {
	return s + strings.Repeat(" ", max(0, width-textwidth.Of(s)))
}

// Table prints rows with aligned columns, the last one wrapped.
func Table(w io.Writer, rows [][]string, columns int) {
	var width []int
	for _, row := range rows {
		for i, cell := range row {
			if i == len(width) {
				width = append(width, 0)
			}
			width[i] = max(width[i], textwidth.Of(cell))
		}
	}
	for _, row := range rows {
		head := ""
		for i, cell := range row[:len(row)-1] {
			head += Padded(cell, width[i]+2)
		}
		fmt.Fprintln(w, strings.TrimRight(Hang(head, row[len(row)-1], columns), " "))
	}
}

// Columns prints rows with aligned columns, each row on one line.
func Columns(w io.Writer, rows [][]string) { Table(w, rows, math.MaxInt) }
