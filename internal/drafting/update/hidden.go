package update

import (
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file remembers the rows that somebody has hidden, or that a filter of the sheet or of the mapping has left out. That
// is how many people keep a row private, and one click or one changed cell undoes it. So such a row needs a yes of its
// own when it appears.

// indexHidden returns the marks of the hidden rows. Those of other tables count for a new one that keeps
// nothing back itself, because it may be their hidden part, saved as a file of its own.
func (c *comparison) indexHidden() map[string]bool {
	all := setOf(c.card.Hidden)
	if c.card.HasRecords() || c.keepsRowsBack() {
		return all
	}
	for _, card := range c.log.Cards {
		maps.Copy(all, setOf(card.Hidden))
	}
	return all
}

func (c *comparison) keepsRowsBack() bool {
	return c.in.Mapping.Has(mapping.Filter) || importer.HidesRows(c.in.Table)
}

// wasHidden reports whether a row was hidden in an earlier file, and no rule lets it out. A changed row
// may be the hidden twin of its record's, with the same id or name.
func (t *tester) wasHidden(a *arrival) bool {
	if a.saysYes || len(t.hidden) == 0 {
		return false
	}

	m := a.marks
	if a.row.State == Changed && a.pair != nil && !t.isPlaces {
		m.text = textMark(a.pair.system.Drafts[0].Body)
	}
	return slices.ContainsFunc(slices.Concat(m.withText(), a.renamed), func(mark string) bool { return t.hidden[mark] })
}

// hiddenMarks returns the marks of the file's rows that are hidden or filtered, and the names that its
// footnotes would have if somebody sorted them in among the rows.
func (c *comparison) hiddenMarks() (all []string) {
	for _, left := range c.in.Table.Left {
		if first, _, _ := strings.Cut(left.Text, " | "); left.Why == table.Footnote {
			all = append(all, nameMark(nameKey(first)))
		}
	}

	var readings []*importer.Input
	if c.keepsRowsBack() {
		readings = append(readings, c.in)
	}
	if in := c.in.WithSetApart(); in != nil {
		readings = append(readings, in)
	}
	if readings == nil {
		return all
	}

	isShown := map[importer.Line]bool{}
	for _, row := range c.in.Table.Rows {
		isShown[lineOf(row)] = true
	}
	for _, left := range c.Report.Left {
		if left.Reason == importer.Filtered && c.in.Mapping.Has(mapping.Filter) {
			delete(isShown, importer.Line{Sheet: left.Sheet, Number: left.Line})
		}
	}
	for _, in := range readings {
		for _, m := range marksByLine(in, c.opt, isShown) {
			all = append(all, m.withText()...)
		}
	}
	return all
}

// hiddenAfter returns Card.Hidden for the next card. held has the keys of the rows that wait.
func (c *comparison) hiddenAfter(held map[string]bool) []string {
	all := slices.Concat(c.card.Hidden, c.hiddenMarks())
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
