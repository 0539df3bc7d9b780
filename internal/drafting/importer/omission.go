package importer

import (
	"fmt"
	"strings"
)

// Omission is a part of a file that is in no draft or is doubtful, in words for the officer. The
// lines quote the file, so a terminal must make them printable.
type Omission struct {
	Title string // such as "Rows that were left out"
	Count int    // of all items
	// Lines tell a few items of each kind, so that a rare kind is not lost among thousands of another.
	Lines []string
}

// Omissions words the rows that were left out, the lines that are no rows, and the cells that were
// not understood, which are those fields of a Report. A part may be empty.
func Omissions(left, notRows []Left, cells []Cell) []Omission {
	return []Omission{
		omission("Rows that were left out", left, Left.describe),
		omission("Lines that are no rows", notRows, Left.describe),
		omission("Values that were not understood", byValue(cells), Cell.describe),
	}
}

// Doubts words the Problems of a Report.
func Doubts(problems []RowProblem) Omission {
	return omission("To look at", problems, RowProblem.describe)
}

func omission[T any](title string, items []T, describe func(T) (kind, text string)) Omission {
	const (
		few        = 20 // items, which are all told
		ofEachKind = 3
		inAll      = 30
	)
	o := Omission{Title: title, Count: len(items)}
	kinds := map[string]int{}
	for _, item := range items {
		kind, text := describe(item)
		kinds[kind]++
		if len(o.Lines) < inAll && (kinds[kind] <= ofEachKind || len(items) <= few) {
			o.Lines = append(o.Lines, text)
		}
	}
	return o
}

func (l Left) describe() (kind, text string) {
	text = lineOf(l.Sheet, l.Line) + ": " + l.Why
	if l.Text != "" {
		text += `: "` + excerpt(l.Text, 60) + `"`
	}
	return string(l.Reason), text
}

func (c Cell) describe() (kind, text string) {
	at := lineOf(c.Sheet, c.Line)
	if c.Rows > 1 {
		at += fmt.Sprintf(" and %d more", c.Rows-1)
	}
	if c.Published {
		c.Why += "; it is published as it is written"
	}
	return c.Column + c.Why, fmt.Sprintf(`%s, %s "%s": %s`, at, c.Column, excerpt(c.Value, 60), c.Why)
}

func (p RowProblem) describe() (kind, text string) {
	if p.Row == 0 {
		return p.Why, "the file: " + p.Why
	}
	at := lineOf(p.Sheet, p.Line)
	if p.ID != "" {
		at += " (" + excerpt(p.ID, 40) + ")"
	}
	return p.Column + p.Why, fmt.Sprintf(`%s, %s "%s": %s`, at, p.Column, excerpt(p.Value, 60), p.Why)
}

// byValue joins the cells of a column that have the same value.
func byValue(cells []Cell) (out []Cell) {
	places := map[[3]string]int{}
	for _, c := range cells {
		key := [3]string{c.Column, c.Value, c.Why}
		if i, isKnown := places[key]; isKnown {
			out[i].Rows += c.Rows
			continue
		}
		places[key] = len(out)
		out = append(out, c)
	}
	return out
}

func lineOf(sheet string, line int) string {
	if sheet == "" {
		return fmt.Sprintf("line %d", line)
	}
	return fmt.Sprintf("%s line %d", excerpt(sheet, 30), line)
}

// excerpt returns a text on one line of at most n characters.
func excerpt(text string, n int) string {
	r := []rune(strings.Join(strings.Fields(text), " "))
	if len(r) > n {
		return string(r[:n-1]) + "…"
	}
	return string(r)
}
