package update

import (
	"cmp"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// This file notices that a cell of a row that stays out has slipped into a published row, as it does when
// somebody sorts a single column, or merges two cells. The card knows such a cell if that row was declined
// before. If the row is new, it has got what a published row has lost.

// ownColumns returns the public columns in which a row speaks in its own words. Any row may take on another's
// code, date or id.
func (c *comparison) ownColumns() []usedColumn {
	return slices.DeleteFunc(slices.Clone(c.used), func(column usedColumn) bool {
		to := column.to
		return to == mapping.ID || to == mapping.SiteID || to.IsDate() || to.Enum() != nil || mapping.IsCoordinate(to)
	})
}

// ownText returns a cell of a row, which is counted from 1, or "" if it has no letter.
func (c *comparison) ownText(index int, column usedColumn) string {
	if text := c.in.Table.Rows[index-1].Cell(column.index); mapping.HasLetters(text) {
		return text
	}
	return ""
}

// declinedAt returns what a card keeps of the declined row at an index.
func (c *comparison) declinedAt(index int, m marks, by string) declined {
	row := m.declinedBy(by)
	for _, column := range c.ownColumns() {
		if index > 0 && c.ownText(index, column) != "" {
			row.Cells = append(row.Cells, blindText(c.ownText(index, column)))
		}
	}
	row.Cells = union(nil, row.Cells)
	return row
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// slips is one search for slipped cells.
type slips struct {
	*comparison
	former     map[int]formerRow
	changed    []Row
	unchanged  []int           // the indexes of the published rows that are as they were
	outside    []int           // those of the rows that no rule lets out
	isDeclined map[string]bool // the declined.Cells of the card
	wasChanged map[string]bool // the fingerprints of what the changed rows have published
}

// findSlipped adds to isShifted the changed rows that may have gained a text or the point of a row that stays out.
func (c *comparison) findSlipped(former map[int]formerRow, differs map[int]bool) {
	s := &slips{comparison: c, former: former, isDeclined: map[string]bool{}}
	for index := 1; index <= len(c.in.Table.Rows); index++ {
		switch _, isKnown := former[index]; {
		case isKnown && !differs[index]:
			s.unchanged = append(s.unchanged, index)
		case !isKnown && (!differs[index] || !c.log.AllowsNew):
			s.outside = append(s.outside, index)
		}
	}
	if s.outside == nil && c.card.Declined == nil {
		return
	}

	for _, row := range c.card.Declined {
		for _, sum := range row.Cells {
			s.isDeclined[sum] = true
		}
	}
	s.wasChanged = map[string]bool{}
	for _, row := range c.Rows {
		if was, isKnown := former[row.Index]; isKnown && row.State == Changed {
			s.changed = append(s.changed, row)
			for _, sum := range was.texts() {
				s.wasChanged[sum] = true
			}
		}
	}
	if s.changed == nil {
		return
	}

	for _, column := range c.ownColumns() {
		s.findIn(column)
	}
	s.findMoved()
}

func (s *slips) findIn(column usedColumn) {
	isStillPublic := map[string]bool{}
	for _, index := range s.unchanged {
		isStillPublic[s.ownText(index, column)] = true
	}
	var gaining []Row
	for _, row := range s.changed {
		if text := s.ownText(row.Index, column); text == "" || s.hasPublished(s.former[row.Index], text) {
			isStillPublic[text] = true
		} else {
			gaining = append(gaining, row)
		}
	}

	isMixedUp := gaining != nil && slices.ContainsFunc(s.outside, func(index int) bool {
		text := s.ownText(index, column)
		wasPublished := func(sum string) bool { return s.wasChanged[sum] }
		return text != "" && !isStillPublic[text] && slices.ContainsFunc(s.printsOf(text), wasPublished)
	})
	for _, row := range gaining {
		if text := s.ownText(row.Index, column); !isStillPublic[text] && (isMixedUp || s.isDeclined[blindText(text)]) {
			s.isShifted[row.Key] = true
		}
	}
}

// findMoved does for points what findIn does for texts.
func (s *slips) findMoved() {
	moved := slices.DeleteFunc(slices.Clone(s.moves), func(m *move) bool {
		return m.old == nil || m.new == nil || m.isMade || positionOf(m.old.site) == positionOf(m.new.site)
	})
	if len(moved) == 0 {
		return
	}

	isOutside, byLine := map[string]bool{}, marksByLine(s.in, s.opt, nil)
	for _, index := range s.outside {
		row := s.in.Table.Rows[index-1]
		for _, mark := range byLine[importer.Line{Sheet: row.Sheet, Number: row.Line}].all {
			isOutside[mark] = true
		}
	}
	isMixedUp := slices.ContainsFunc(moved, func(m *move) bool { return isOutside[fingerprint("place", where(m.old.site))] })
	for _, m := range moved {
		site := cmp.Or(m.new.written, m.new.place.Site)
		if isMixedUp || s.noes[fingerprint("place", where(blind(site)))] != nil {
			s.isShifted[m.key] = true
		}
	}
}
