package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// This file remembers the rows that somebody has hidden, or that a filter of the sheet or of the mapping has left out. That
// is how many people keep a row private, and one click or one changed cell undoes it. So such a row needs a yes of its
// own when it appears.

// wasHidden reports whether a new row was hidden in an earlier file, and no rule lets it out.
func (c *comparison) wasHidden(a *arrival) bool {
	isHidden := func(mark string) bool {
		_, is := slices.BinarySearch(c.card.Hidden, mark)
		return is
	}
	return !a.saysYes && slices.ContainsFunc(a.marks.withText(), isHidden)
}

// hiddenAfter returns Card.Hidden for the next card. held has the keys of the rows that wait.
func (c *comparison) hiddenAfter(held map[string]bool) []string {
	all := slices.Clone(c.card.Hidden)
	if hasFilter := c.in.Mapping.Has(mapping.Filter); hasFilter || importer.HidesRows(c.in.Table) {
		isShown := map[importer.Line]bool{}
		for _, row := range c.in.Table.Rows {
			isShown[lineOf(row)] = true
		}
		for _, left := range c.Report.Left {
			if hasFilter && left.Reason == importer.Filtered {
				delete(isShown, importer.Line{Sheet: left.Sheet, Number: left.Line})
			}
		}
		for _, m := range marksByLine(c.in, c.opt, isShown) {
			all = append(all, m.withText()...)
		}
	}
	if all == nil {
		return nil
	}

	isPublished := c.publishedMarks()
	for _, a := range c.arrivals {
		for _, mark := range a.marks.withText() {
			isPublished[mark] = isPublished[mark] || !held[a.row.Key]
		}
	}
	return union(nil, slices.DeleteFunc(all, func(mark string) bool { return isPublished[mark] }))
}

// publishedMarks returns the marks of the table's records and of their places.
func (c *comparison) publishedMarks() map[string]bool {
	var all marks
	for _, p := range c.pairs {
		switch {
		case p.candidate == nil || p.record.Body == nil:
		case c.isPlaces:
			for _, site := range p.sites {
				all.addSite(site, blind(site))
			}
		default:
			all.all = append(all.all, marksOfSystem(p.record.Body).withText()...)
		}
	}
	return setOf(all.all)
}
