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

func sheetMark(name string) string { return fingerprint("sheet", table.Key(name)) }

// LeavesOutSheet reports whether the table's workbook has had a sheet of that name beside the chosen ones.
func (k *Card) LeavesOutSheet(name string) bool { return slices.Contains(k.Aside, sheetMark(name)) }

// JoinsSheet reports whether a sheet of that name is among several of which the table was joined.
func (d Decisions) JoinsSheet(name string) bool { return slices.Contains(d.Sheets, sheetMark(name)) }

// NoteSheets adds the sheets of which a table is joined, if it has several.
func (d *Decisions) NoteSheets(t *table.Table) {
	if names := t.UsedSheets(); len(names) > 1 {
		for _, name := range names {
			d.Sheets = union(d.Sheets, []string{sheetMark(name)})
		}
	}
}

// hiddenRows has the marks of such rows: those of this table, and those of the others.
type hiddenRows struct{ own, others map[string]bool }

// indexHidden returns the rows that somebody has hidden, and those that only this table leaves aside.
func (c *comparison) indexHidden() (hidden, aside hiddenRows) {
	hidden = hiddenRows{setOf(c.card.Hidden), map[string]bool{}}
	for _, card := range c.log.Cards {
		if card != c.card {
			maps.Copy(hidden.others, setOf(card.Hidden))
		}
	}
	// Before a table's first signature she may clear a filter that she had left on. A CSV file shows all rows by itself.
	if c.card.HasRecords() || !c.in.Table.CanHide() {
		maps.Copy(hidden.others, setOf(c.memory.Hidden))
	}

	hasSwitched := c.in.Mapping.Sheet != "" && slices.ContainsFunc(c.in.Table.UsedSheets(), c.card.LeavesOutSheet)
	if !hasSwitched { // Whoever names next year's sheet means its rows.
		aside.own = setOf(c.card.Aside)
	}
	if c.card.HasRecords() { // The answers for a new table replace that no.
		aside.others = setOf(c.memory.NotAll)
	}
	return hidden, aside
}

// wasHidden reports whether a row was hidden in an earlier file, or was left aside and no rule lets it out. A
// changed row may be the hidden twin of its record's, with the same id or name.
func (t *tester) wasHidden(a *arrival) bool {
	m := a.marks
	if a.row.State == Changed && a.pair != nil && !t.isPlaces {
		if m.text = textMark(a.pair.system.Drafts[0].Body); m.text == textMark(a.pair.record.Body) {
			m.text = ""
		}
	}
	m.all = slices.Concat(m.all, a.renamed)
	return t.hidden.has(m) || !a.saysYes && t.aside.has(m)
}

// has reports whether one of a row's marks is among them.
func (rows hiddenRows) has(m marks) bool {
	return slices.ContainsFunc(m.withText(), func(mark string) bool {
		return rows.own[mark] || rows.others[mark] && mark != m.number
	})
}

// hiddenSinceDrafts returns the rows that keep saved drafts from being signed. Somebody may have hidden them only
// after those were written, in a file that the folder has read since or that another folder has published.
func (c *comparison) hiddenSinceDrafts() hiddenRows {
	all := setOf(c.memory.Hidden)
	for _, card := range c.log.Cards {
		maps.Copy(all, setOf(card.Hidden))
	}
	return hiddenRows{others: all}
}

// unreadRows returns the marks of the rows that are hidden, filtered or on other sheets, by their lines.
func (c *comparison) unreadRows() map[importer.Line]marks {
	if c.unread == nil {
		c.unread = map[importer.Line]marks{}
		maps.Copy(c.unread, c.findUnreadRows())
	}
	return c.unread
}

func (c *comparison) findUnreadRows() map[importer.Line]marks {
	hasFilter := c.in.Mapping.Has(mapping.Filter)
	var readings []*importer.Input
	if hasFilter || importer.HidesRows(c.in.Table) {
		readings = append(readings, c.in)
	}
	if in := c.in.WithAlikeSheets(); in != nil {
		readings = append(readings, in)
	}
	if readings == nil {
		return nil
	}

	filtered := slices.DeleteFunc(slices.Clone(c.Report.Left), func(left importer.Left) bool { return !hasFilter || left.Reason != importer.Filtered })
	isShown := c.in.LinesWithout(filtered)

	all := map[importer.Line]marks{}
	for _, in := range readings {
		maps.Copy(all, marksByLine(in, c.opt, isShown))
	}
	return all
}

// hiddenInFile returns what the file adds to Card.Hidden and to Card.Aside.
func (c *comparison) hiddenInFile() (hidden []marks, aside []string) {
	isHiddenLine := c.in.HiddenLines()
	for _, left := range c.in.Table.Left {
		if first, _, _ := strings.Cut(left.Text, " | "); left.Why == table.Footnote { // Sorting would make it a row with that name.
			aside = append(aside, nameMark(nameKey(first)))
		}
	}

	isSecretSheet := c.in.SecretSheets()
	for _, s := range c.in.Table.Sheets {
		if !s.Used && s.Rows > 0 {
			aside = append(aside, sheetMark(s.Name))
		}
	}

	for at, m := range c.unreadRows() {
		if isHiddenLine[at] || isSecretSheet[at.Sheet] {
			hidden = append(hidden, m)
		} else {
			aside = append(aside, m.withText()...)
		}
	}
	return hidden, aside
}

// hiddenAfter returns Card.Hidden and Card.Aside for the next card. rows and aside are those of hiddenInFile, and
// held has the keys of the rows that wait.
func (c *comparison) hiddenAfter(rows []marks, aside []string, held map[string]bool) (nextHidden, nextAside []string) {
	hidden := joinMarks(rows)
	inFolder := hiddenRows{others: setOf(c.memory.Hidden)}
	for _, a := range c.arrivals {
		if held[a.row.Key] && inFolder.has(a.marks) {
			hidden = append(hidden, a.marks.withText()...)
		}
	}
	if len(hidden)+len(aside)+len(c.card.Hidden)+len(c.card.Aside) == 0 {
		return nil, nil
	}

	isPublished := c.outgoingMarks(held)
	for _, name := range c.in.Table.UsedSheets() {
		isPublished[sheetMark(name)] = true
	}
	return unionWithout(c.card.Hidden, hidden, isPublished), unionWithout(c.card.Aside, aside, isPublished)
}

// hiddenInFolder returns memory.Hidden after this reading. rows are those of hiddenInFile.
func (c *comparison) hiddenInFolder(rows []marks, held map[string]bool) []string {
	if len(rows)+len(c.memory.Hidden) == 0 {
		return nil
	}
	return unionWithout(c.memory.Hidden, joinMarks(rows), c.outgoingMarks(held))
}

func joinMarks(rows []marks) (all []string) {
	for _, m := range rows {
		all = append(all, m.withText()...)
	}
	return all
}

// outgoingMarks returns the marks of the published rows, and of the new and changed ones that are not held.
func (c *comparison) outgoingMarks(held map[string]bool) map[string]bool {
	all := c.publishedMarks()
	for _, a := range c.arrivals {
		if !held[a.row.Key] {
			maps.Copy(all, setOf(a.marks.withText()))
		}
	}
	return all
}

func unionWithout(a, b []string, isDropped map[string]bool) []string {
	return union(nil, slices.DeleteFunc(slices.Concat(a, b), func(mark string) bool { return isDropped[mark] }))
}

// vanishedHidden returns those of Card.WithoutID of which the file has no mark.
func (c *comparison) vanishedHidden() []string {
	if c.card.WithoutID == nil {
		return nil
	}

	isPresent := c.publishedMarks()
	present := slices.Collect(maps.Values(c.unreadRows()))
	for _, a := range c.arrivals {
		present = append(present, a.marks)
	}
	for _, m := range present {
		maps.Copy(isPresent, setOf(m.withText()))
	}
	return slices.DeleteFunc(slices.Clone(c.card.WithoutID), func(joined string) bool {
		return slices.ContainsFunc(strings.Fields(joined), func(mark string) bool { return isPresent[mark] })
	})
}

// withoutIDAfter returns Card.WithoutID for the next card. A vanished row stays until somebody has
// decided about all new rows that it may be.
func (c *comparison) withoutIDAfter(hidden []marks, held, isShown map[string]bool) []string {
	var all []string
	if hidden != nil {
		isPublished := c.publishedMarks()
		for _, m := range hidden {
			if !m.hasID && !slices.ContainsFunc(m.all, func(mark string) bool { return isPublished[mark] }) {
				all = append(all, strings.Join(m.withText(), " "))
			}
		}
	}
	for _, a := range c.arrivals {
		if a.row.State == New && a.pair != nil && a.pair.isDoubtful && held[a.row.Key] && a.marks.all != nil {
			all = append(all, strings.Join(a.marks.withText(), " "))
		}
	}

	suspects := slices.DeleteFunc(slices.Clone(c.arrivals), func(a *arrival) bool { return a.row.Doubt != MayBeRenamed })
	isOpen := func(a *arrival) bool { return held[a.row.Key] && !isShown[a.row.Key] }
	if len(suspects) == 0 || slices.ContainsFunc(suspects, isOpen) {
		return union(all, c.vanishedHidden())
	}
	return union(nil, all)
}

// publishedMarks returns the marks of the table's records and of their places.
func (c *comparison) publishedMarks() map[string]bool {
	var all marks
	for _, p := range c.pairs {
		switch {
		case p.candidate == nil || p.record.Body == nil:
		case c.isPlaces:
			for _, site := range p.sites {
				all.addSite(site)
			}
		default:
			all.all = append(all.all, marksOfSystem(p.record.Body).withText()...)
		}
	}
	return setOf(all.all)
}
