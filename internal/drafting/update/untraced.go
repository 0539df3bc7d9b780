package update

import "slices"

// This file holds the new rows of a table whose noes the town may have lost. A row that somebody has left
// out looks just like a new one then, so each needs a yes of its own, also in later runs.

// mayLackNoes reports whether the table has records, and nothing tells for sure which of its rows were left
// out. Earlier releases noted only some of them, and a backup's card may not be the latest. A workbook that is saved
// in another format shows its hidden rows, which only a person would notice.
func (c *comparison) mayLackNoes() bool {
	isExported := c.card.IsWorkbook && c.card.HasRecords() && !c.in.Table.CanHide()
	return c.IsAdoption || c.card.MayBeOutdated || isExported && !c.log.HasPerson
}

// untracedRows tells which new rows may have been left out before.
type untracedRows struct {
	isAny bool
	marks map[string]bool // those of Card.Untraced
}

func (c *comparison) indexUntraced() untracedRows {
	return untracedRows{c.mayLackNoes(), setOf(c.card.Untraced)}
}

// has reports whether a row may be one of them. A rule that lets it out has decided about it.
func (rows untracedRows) has(a *arrival) bool {
	if a.row.State != New || a.row.IsList || a.saysYes {
		return false
	}
	return rows.isAny || slices.ContainsFunc(a.marks.all, func(mark string) bool { return rows.marks[mark] })
}

// untracedAfter returns Card.Untraced for the next card. held has the keys of the rows that wait.
func (c *comparison) untracedAfter(held map[string]bool) []string {
	rows := c.indexUntraced()
	var added []string
	for _, a := range c.arrivals {
		if held[a.row.Key] && rows.has(a) {
			added = append(added, a.marks.all...)
		}
	}
	if len(added)+len(c.card.Untraced) == 0 {
		return nil
	}
	return unionWithout(c.card.Untraced, added, c.outgoingMarks(held))
}
