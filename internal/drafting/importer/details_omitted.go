package importer

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file lets an update keep the cells of published Details from which words were erased.

func hasMark(text string) bool { return strings.Contains(text, declaration.Omitted) }

// MayOmit reports whether marked is text, with declaration.Omitted in place of some of its words or of none.
func MayOmit(marked, text string) bool {
	parts := strings.Split(marked, declaration.Omitted)
	rest, fits := strings.CutPrefix(text, parts[0])
	if len(parts) == 1 || !fits {
		return marked == text
	}
	for _, part := range parts[1 : len(parts)-1] {
		_, rest, fits = strings.Cut(rest, part)
		if !fits {
			return false
		}
	}
	return text != "" && strings.HasSuffix(rest, parts[len(parts)-1])
}

// MarkedPlaces returns a test of whether a site has a cell with declaration.Omitted. d may be nil.
func (d *Details) MarkedPlaces() func(*declarationv1.Site) bool {
	isMarked := map[placeKey]bool{}
	if d != nil {
		for _, r := range d.rows {
			isMarked[r.place] = isMarked[r.place] || slices.ContainsFunc(r.cells, hasMark)
		}
	}
	return func(s *declarationv1.Site) bool { return isMarked[keyOfPlace(s)] }
}

// MarkedHeads returns those of the columns that have such a cell. d may be nil.
func (d *Details) MarkedHeads() (marked []string) {
	for i, head := range d.Heads() {
		if slices.ContainsFunc(d.rows, func(r detailRow) bool { return hasMark(r.cells[i]) }) {
			marked = append(marked, head)
		}
	}
	return marked
}

// Copying returns d with the rows of each first site repeated for the second. d may be nil.
func (d *Details) Copying(pairs [][2]*declarationv1.Site) *Details {
	if d == nil || pairs == nil {
		return d
	}
	targets := map[placeKey][]placeKey{}
	for _, pair := range pairs {
		if from, to := keyOfPlace(pair[0]), keyOfPlace(pair[1]); from != to && !slices.Contains(targets[from], to) {
			targets[from] = append(targets[from], to)
		}
	}
	out := &Details{heads: d.heads, rows: slices.Clone(d.rows)}
	for _, r := range d.rows {
		for _, to := range targets[r.place] {
			out.rows = append(out.rows, detailRow{to, r.cells, r.row})
		}
	}
	out.sort()
	return out
}

// KeepingMarked returns d with the published cells that have declaration.Omitted in place of its own.
// If it lacks a column with such a cell, that may be one of its others under a new head, so it keeps
// that column and gains none. isHeld reports whether d says anything else. Either may be nil.
func (d *Details) KeepingMarked(published *Details) (out *Details, isHeld bool) {
	if published == nil {
		return d, false
	}
	marked := published.MarkedHeads()
	if d == nil {
		plain := slices.DeleteFunc(slices.Clone(published.heads), func(head string) bool { return slices.Contains(marked, head) })
		return published.Without(plain), marked != nil
	}
	heads := d.heads
	if slices.ContainsFunc(marked, func(head string) bool { return !slices.Contains(d.heads, head) }) {
		heads = slices.DeleteFunc(slices.Clone(published.heads), func(head string) bool {
			return !slices.Contains(d.heads, head) && !slices.Contains(marked, head)
		})
		isHeld = true
	}
	out = d.joined(&Details{}, heads)
	for _, head := range marked {
		isHeld = out.keepMarkedIn(head, published, slices.Contains(d.heads, head)) || isHeld
	}
	out.sort()
	return out, isHeld
}

// keepMarkedIn does that for one column, and reports whether it has replaced a cell. A text that
// gives way at one place does so at all others, unless it is public there.
func (d *Details) keepMarkedIn(head string, published *Details, isInTable bool) (isHeld bool) {
	at, from := slices.Index(d.heads, head), slices.Index(published.heads, head)
	was, isPublic := map[placeKey][]string{}, map[string]bool{}
	for _, r := range published.rows {
		was[r.place] = append(was[r.place], r.cells[from])
		isPublic[r.cells[from]] = true
	}
	masks := map[string]string{}
	for _, r := range d.rows {
		text, earlier := r.cells[at], was[r.place]
		i := slices.IndexFunc(earlier, hasMark)
		switch {
		case !isInTable && len(earlier) > 0:
			r.cells[at], was[r.place] = earlier[0], earlier[1:]
		case i >= 0 && !slices.Contains(earlier, text):
			r.cells[at], isHeld = earlier[i], true
			if !isPublic[text] && MayOmit(earlier[i], text) {
				masks[text] = earlier[i]
			}
		}
	}
	for _, r := range d.rows {
		if mask, ok := masks[r.cells[at]]; ok {
			r.cells[at] = mask
		}
	}
	return isHeld
}
