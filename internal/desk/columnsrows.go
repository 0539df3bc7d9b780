package desk

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows each cell of an uploaded table that may become public, so that the officer can look
// for people's names: see templates/all-rows.html.

// A part has at most so many rows and cells, but at least one row.
const (
	maxRowsInPart  = 200
	maxCellsInPart = 4000
)

// allRowsPage is the data of templates/all-rows.html.
type allRowsPage struct {
	File           string
	Part           words.Phrase // which rows these are
	Heads          []string
	Rows           []publicRow
	Previous, Next string // the addresses of the neighbouring parts, or ""
}

type publicRow struct {
	Line  words.Phrase
	Cells []string
}

// showAllRows shows one part of the rows that her choices let out, with their public cells uncut.
func showAllRows(v *visit) error {
	s := currentSheet(v, "")
	if s == nil || !s.HasColumns() {
		return v.GoTo(v.Link("/columns"))
	}
	t, m, p := s.Table(), s.Mapping(), &allRowsPage{File: s.Name}
	var cols, rows []int
	keepsSecrets := map[int]bool{}
	for col, use := range s.ColumnUses() {
		if c := m.Column(use.Head); use.Field.IsPublished() {
			cols, p.Heads = append(cols, col), append(p.Heads, use.Head)
			keepsSecrets[col] = c != nil && c.Secrets
		}
	}
	for i, why := range keptBack(s, nil) {
		if why == "" {
			rows = append(rows, i)
		}
	}
	size := min(maxRowsInPart, max(1, maxCellsInPart/max(1, len(cols))))
	parts := max(1, (len(rows)+size-1)/size)
	part, err := strconv.Atoi(cmp.Or(v.R.FormValue("part"), "1"))
	if err != nil || part < 1 || part > parts {
		return frame.ErrNotFound
	}
	from, to := (part-1)*size, min(part*size, len(rows))
	for _, i := range rows[from:to] {
		row := publicRow{Line: v.lineOf(cmp.Or(t.Rows[i].Line, i+1), "")}
		for _, col := range cols {
			text := t.Rows[i].Cell(col)
			if !keepsSecrets[col] {
				text = sensitive.Mask(text)
			}
			row.Cells = append(row.Cells, text)
		}
		p.Rows = append(p.Rows, row)
	}
	p.Part = v.Say("ask.all.part", "first", v.Number(min(from+1, to)), "last", v.Number(to), "all", v.Number(len(rows)))
	if part > 1 {
		p.Previous = v.Link("/columns/rows", "part", strconv.Itoa(part-1))
	}
	if part < parts {
		p.Next = v.Link("/columns/rows", "part", strconv.Itoa(part+1))
	}
	return v.show(http.StatusOK, "all-rows", v.Say("ask.all.title"), p)
}
