package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file takes the rows that wait out of the account, and out of their lists.

// linesOf returns the lines of the rows with some keys. Those of a new list are all its places'.
func (c *comparison) linesOf(keys map[string]bool) map[importer.Line]bool {
	lines := map[importer.Line]bool{}
	for _, a := range c.arrivals {
		switch {
		case !keys[a.row.Key]:
		case a.row.IsList:
			for _, s := range a.spots {
				lines[importer.Line{Sheet: s.place.Sheet, Number: s.place.Line}] = true
			}
		case a.row.State == New || a.row.IsPlace:
			lines[importer.Line{Sheet: a.row.Sheet, Number: a.row.Line}] = true
		}
	}
	return lines
}

// CountConfirmed lets Report.Cells count the rows that have a yes already. keys is as Choices.Confirm.
func (r *Result) CountConfirmed(keys []string) {
	if r.c != nil && keys != nil {
		r.c.countHeld(Choices{Confirm: keys})
	}
}

// countHeld takes the rows and words that have no yes out of the account, and returns the lines of those rows.
func (c *comparison) countHeld(choices Choices) map[importer.Line]bool {
	lines := c.linesOf(c.held(choices))
	staysOut := map[int]bool{}
	for _, p := range c.pairs {
		isErased := p.candidate != nil && p.system != nil && p.record.Body == nil
		if isErased {
			staysOut[p.system.Row] = true
		}
		if isErased || p.candidate != nil && declaration.WithholdsSites(p.record.Body) {
			for _, s := range p.new {
				staysOut[s.place.Row] = true
			}
		}
	}

	var rows []int
	for i, row := range c.in.Table.Rows {
		if staysOut[i+1] || len(lines) > 0 && lines[lineOf(row)] {
			rows = append(rows, i+1)
		}
	}

	var notAdded map[string]int
	if !choices.AddWords {
		notAdded = c.offeredCells(lines)
	}
	c.trace.Hold(rows, notAdded)
	return lines
}

// without returns the comparison that gives the drafts while some rows are held. A place also counts
// in its list's devices, details and tallies, so a list is compared again as if the file lacked those rows.
func (c *comparison) without(lines map[importer.Line]bool) (*comparison, error) {
	if !c.isPlaces || len(lines) == 0 {
		return c, nil
	}
	opt, log := c.given.opt, c.given.log
	opt.Held, log.Attachment = lines, c.attachment
	without := newComparison(log)
	without.revisions, without.heldPlaces = c.revisions, c.placesOf(lines)
	return without, without.run(c.in, opt, c.given.memory)
}

// oldPlace names one of the rows that a list was last made from.
type oldPlace struct {
	record string
	index  int
}

// placesOf returns the published places that the rows in some lines change. While such a row is held, no other row may take its place.
func (c *comparison) placesOf(lines map[importer.Line]bool) map[oldPlace]bool {
	places := map[oldPlace]bool{}
	for _, p := range c.pairs {
		for i, s := range p.old {
			if row := s.other; row != nil && row.place != nil && lines[importer.Line{Sheet: row.place.Sheet, Number: row.place.Line}] {
				places[oldPlace{p.record.Key(), i}] = true
			}
		}
	}
	return places
}

// offeredCells counts the cells that would be published only as words, which their records are offered.
// It leaves out the rows in some lines.
func (c *comparison) offeredCells(but map[importer.Line]bool) map[string]int {
	counts := map[string]int{}
	for _, p := range c.pairs {
		for _, column := range c.used {
			isOffered := func(o Cell) bool { return fingerprint(table.Key(o.Column)) == column.head }
			if column.to != mapping.Text || !slices.ContainsFunc(p.offered, isOffered) {
				continue
			}
			rows := map[int]bool{p.system.Row: true}
			for _, s := range p.new {
				rows[s.place.Row] = true
			}
			for index := range rows {
				row := c.in.Table.Rows[index-1]
				if cell.Said(row.Cell(column.index)) && !but[lineOf(row)] {
					counts[column.title]++
				}
			}
		}
	}
	return counts
}

func setOf(keys []string) map[string]bool {
	set := make(map[string]bool, len(keys))
	for _, key := range keys {
		set[key] = true
	}
	return set
}
