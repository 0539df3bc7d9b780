package update

import (
	"cmp"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// This file notices that a declined row's cell has slipped into a published row, as it does when
// somebody sorts a single column, or merges two cells.

// ownTexts returns the fingerprints of what a row says in its own words in public columns. The row is
// counted from 1. Codes, dates and numbers are left out, because any row may take them on.
func (c *comparison) ownTexts(index int) (sums []string) {
	if index == 0 {
		return nil
	}
	for _, column := range c.used {
		isID := column.to == mapping.ID || column.to == mapping.SiteID
		if isID || column.to.IsDate() || column.to.Enum() != nil || mapping.IsCoordinate(column.to) {
			continue
		}
		if text := c.in.Table.Rows[index-1].Cell(column.index); mapping.HasLetters(text) {
			sums = append(sums, blindText(text))
		}
	}
	return sums
}

// declinedAt returns what a card keeps of the declined row at an index.
func (c *comparison) declinedAt(index int, m marks, by string) declined {
	row := m.declinedBy(by)
	row.Cells = union(nil, c.ownTexts(index))
	return row
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// findSlipped adds to isShifted the changed rows that gain a declined row's text or point.
func (c *comparison) findSlipped(former map[int]formerRow, differs map[int]bool) {
	isPrivate := map[string]bool{}
	for _, row := range c.card.Declined {
		for _, sum := range row.Cells {
			isPrivate[sum] = true
		}
	}
	for index := range former {
		if len(isPrivate) == 0 || differs[index] {
			continue
		}
		for _, sum := range c.ownTexts(index) { // It is published.
			delete(isPrivate, sum)
		}
	}

	for _, row := range c.Rows {
		was, isKnown := former[row.Index]
		isGained := func(sum string) bool { return isPrivate[sum] && !slices.Contains(was.texts(), sum) }
		if isKnown && row.State == Changed && slices.ContainsFunc(c.ownTexts(row.Index), isGained) {
			c.isShifted[row.Key] = true
		}
	}

	for _, m := range c.moves {
		if m.old == nil || m.new == nil || m.isMade || positionOf(m.old.site) == positionOf(m.new.site) {
			continue
		}
		site := cmp.Or(m.new.written, m.new.place.Site)
		if c.noes[fingerprint("place", where(blind(site)))] != nil {
			c.isShifted[m.key] = true
		}
	}
}
