package describe

import (
	"fmt"
	"html/template"
	"strconv"
	"strings"
)

// Cell is how one hexagon of a [Comb] looks.
type Cell string

// The kinds of Cell. Their shapes differ as well as their colours.
const (
	CellYes    Cell = "yes"    // filled
	CellNo     Cell = "no"     // crossed out
	CellUnsaid Cell = "unsaid" // pale
	CellWord   Cell = "word"   // marked, as the words that a quote has matched
)

// Cells is a number of hexagons that look alike.
type Cells struct {
	Cell Cell
	N    int
}

// maxCells is the most hexagons in a comb. More could not be told apart, so they become a bar.
const maxCells = 400

// A hexagon stands on a corner. These are its distances from its neighbours, in the units of the picture.
const (
	cellPitch = 20
	rowPitch  = 17
)

const (
	hexagon  = "l9 5v10l-9 5-9-5v-10z"
	crossing = "m-4 6 8 8m0-8-8 8"
)

// Comb draws one hexagon for each city or system. The picture is as wide as a number of columns,
// also if it has fewer hexagons, so combs with the same columns can be compared. It is hidden from
// screen readers: the same numbers must stand beside it as text.
func Comb(columns int, parts ...Cells) template.HTML { return combBeside(0, columns, parts...) }

// combBeside is like Comb, but has as many rows as a comb of another size, so that the smaller is the shorter.
func combBeside(size, columns int, parts ...Cells) template.HTML {
	total := 0
	for _, p := range parts {
		total += p.N
	}
	if total > maxCells {
		return bar(total, parts)
	}
	if total == 0 {
		return ""
	}
	rows := min(total, (max(total, min(size, maxCells))+columns-1)/columns)
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="comb" viewBox="0 0 %d %d" aria-hidden="true">`, columns*cellPitch+cellPitch/2, rows*rowPitch+5)
	drawn := 0
	for _, p := range parts {
		if p.N == 0 {
			continue
		}
		b.WriteString(`<path class="` + string(p.Cell) + `" d="`)
		for range p.N {
			column, row := drawn/rows, drawn%rows
			writeCell(&b, p.Cell, column*cellPitch+cellPitch/2*(1+row%2), row*rowPitch+1)
			drawn++
		}
		b.WriteString(`"/>`)
	}
	b.WriteString("</svg>")
	return template.HTML(b.String()) //nolint:gosec // It has only numbers and our own words.
}

// writeCell writes the outline of a hexagon whose top corner is at x and y.
func writeCell(b *strings.Builder, c Cell, x, y int) {
	b.WriteString("M" + strconv.Itoa(x) + " " + strconv.Itoa(y))
	b.WriteString(hexagon)
	if c == CellNo {
		b.WriteString(crossing)
	}
}

// bar draws the parts side by side, each as wide as its share.
func bar(total int, parts []Cells) template.HTML {
	const width = 440.0
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="comb" viewBox="0 0 %.0f 30" aria-hidden="true">`, width)
	x := 0.0
	for _, p := range parts {
		if p.N == 0 {
			continue
		}
		share := width * float64(p.N) / float64(total)
		fmt.Fprintf(&b, `<rect class="%s" x="%.1f" y="1" width="%.1f" height="28"/>`, p.Cell, x, share)
		x += share
	}
	b.WriteString("</svg>")
	return template.HTML(b.String()) //nolint:gosec // It has only numbers and our own words.
}

// Key draws one hexagon, to stand before the words that explain it.
func (c Cell) Key() template.HTML {
	var b strings.Builder
	b.WriteString(`<svg class="cell-key" width="13" height="14" viewBox="0 0 20 22" aria-hidden="true"><path class="` + string(c) + `" d="`)
	writeCell(&b, c, cellPitch/2, 1)
	b.WriteString(`"/></svg>`)
	return template.HTML(b.String()) //nolint:gosec // It has only numbers and our own words.
}
