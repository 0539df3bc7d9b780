package help

import (
	"slices"
	"strings"

	"github.com/rivo/uniseg"

	"github.com/cityproof/cityproof/internal/cli/term"
)

// glue is printed as a space, but no line is broken there.
const glue = "\u00a0"

// wrap breaks text only at spaces. term.Hang also breaks after a slash, and would tear a topic or a
// path apart.
func wrap(text string, width int) []string {
	var lines []string
	used := 0
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ' ' || r == '\n' }) {
		word = strings.ReplaceAll(word, glue, " ")
		size := uniseg.StringWidth(word)
		if len(lines) == 0 || used+1+size > width {
			lines = append(lines, word)
			used = size
			continue
		}
		lines[len(lines)-1] += " " + word
		used += 1 + size
	}
	return lines
}

// hang puts a marker before the first line, and indents the others as far.
func hang(marker string, lines []string) []string {
	var out []string
	for _, line := range lines {
		out = append(out, strings.TrimRight(marker+line, " "))
		marker = strings.Repeat(" ", len(marker))
	}
	return out
}

func widest(lines []string) int {
	width := 0
	for _, line := range lines {
		width = max(width, uniseg.StringWidth(line))
	}
	return width
}

// table lays out rows of equal length, of which the first is the header. They stand in columns if
// at most the last column needs wrapping, and otherwise one below the other.
func table(rows [][]string, width int) []string {
	const gap, narrowest = 2, 36
	last := len(rows[0]) - 1
	widths := make([]int, last+1)
	longestWord := 0
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], uniseg.StringWidth(cell))
		}
		longestWord = max(longestWord, widest(wrap(row[last], 0)))
	}
	indent := 0
	for _, w := range widths[:last] {
		indent += w + gap
	}
	room := width - indent
	if room < min(widths[last], max(narrowest, longestWord)) {
		return stacked(rows, width)
	}
	var lines []string
	for at, row := range rows {
		var front strings.Builder
		for i, cell := range row[:last] {
			front.WriteString(term.Padded(strings.ReplaceAll(cell, glue, " "), widths[i]+gap))
		}
		text := strings.Join(wrap(row[last], room), "\n"+strings.Repeat(" ", indent))
		lines = slices.AppendSeq(lines, strings.SplitSeq(strings.TrimRight(front.String()+text, " "), "\n"))
		if at == 0 {
			lines = append(lines, strings.Repeat("-", min(width, indent+widths[last])))
		}
	}
	return lines
}

// stacked makes a paragraph of each row, in which each cell follows its column's header.
func stacked(rows [][]string, width int) []string {
	var lines []string
	for at, row := range rows[1:] {
		if at > 0 {
			lines = append(lines, "")
		}
		marker := "- "
		for i, cell := range row {
			if cell == "" {
				continue
			}
			if header := rows[0][i]; header != "" {
				cell = header + ": " + cell
			}
			lines = append(lines, hang(marker, wrap(cell, width-len(marker)))...)
			marker = "    "
		}
	}
	return lines
}
