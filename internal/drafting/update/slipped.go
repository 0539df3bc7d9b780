package update

import (
	"cmp"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file notices that a cell of a row that stays out has slipped into a published row, as it does when
// somebody sorts a single column, or merges two cells. The card knows such a cell if that row was declined
// before. If the row is new, it has got what a published row has lost, or has an empty cell beside it.
// Nothing tells of a withheld cell, or of one under a header that stands twice, so any new text in such a column waits.

// ownColumns returns the public columns in which a row speaks in its own words. Any row may take on another's
// code, date, period or id.
func (c *comparison) ownColumns() []usedColumn {
	return slices.DeleteFunc(slices.Clone(c.used), func(column usedColumn) bool {
		to := column.to
		return to == mapping.ID || to == mapping.SiteID || to == mapping.Retention || to.IsDate() || to.Enum() != nil || mapping.IsCoordinate(to)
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
	if index == 0 {
		return row
	}

	for _, column := range c.ownColumns() {
		if text := c.ownText(index, column); text != "" {
			row.Cells = append(row.Cells, blindText(text))
		}
	}
	row.Cells = union(nil, row.Cells)
	return row
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// outsider is a row that no rule lets out.
type outsider struct {
	table.Row
	key string // of a new row that may yet get its yes, or ""
}

func lineOf(row table.Row) importer.Line { return importer.Line{Sheet: row.Sheet, Number: row.Line} }

// slips is one search for slipped cells.
type slips struct {
	*comparison
	former      map[int]formerRow
	changed     []Row
	unchanged   []int // the indexes of the published rows that are as they were
	outside     []*outsider
	outsideAt   map[importer.Line]*outsider
	isDeclined  map[string]bool     // the declined.Cells of the card, and its Suspect
	wasChanged  map[string]bool     // the fingerprints of what the changed rows have published
	gained      map[string][]string // those of the texts that each of them gains, by its key
	withholding []*Record           // the systems' records that withhold a value
}

// findSlipped adds to shifts the rows that may have gained a text or the point of a row that stays out.
func (c *comparison) findSlipped(former map[int]formerRow, differs map[int]bool) error {
	s := &slips{comparison: c, former: former, isDeclined: setOf(c.card.Suspect)}
	for _, row := range c.card.Declined {
		for _, sum := range row.Cells {
			s.isDeclined[sum] = true
		}
	}
	s.wasChanged = map[string]bool{}
	s.gained = map[string][]string{}
	for _, row := range c.Rows {
		if was, isKnown := former[row.Index]; isKnown && row.State == Changed {
			s.changed = append(s.changed, row)
			for _, sum := range was.texts() {
				s.wasChanged[sum] = true
			}
		}
	}
	s.findInNew(differs)
	if s.changed == nil {
		return nil
	}
	if err := s.sortRows(differs); err != nil {
		return err
	}

	for _, p := range c.pairs {
		if p.candidate != nil && !c.isPlaces && p.record.Stands() {
			s.withholding = append(s.withholding, slices.DeleteFunc(c.partsOf(p.record), func(r *Record) bool { return !withholdsValue(r) })...)
		}
	}
	s.findMoved()
	for _, column := range c.ownColumns() {
		s.findIn(column)
	}

	// She may answer by deleting the private column, which would take away every sign of the shift.
	for _, row := range s.changed {
		if c.shifts.isSure(row.Key) {
			c.shifts[row.Key].gained = s.gained[row.Key]
		}
	}
	return nil
}

// hasTurnedPrivate reports whether a rule no longer lets a published row out, and nobody has kept its record. A
// new row may then have got that row's yes, as it does when a sort misses the rule's column.
func (c *comparison) hasTurnedPrivate() bool {
	if c.Known == 0 || !c.HasNewRows() {
		return false
	}
	hasTurned := func(p *pair) bool {
		return p.why == Private && p.record.Stands() && !slices.Contains(c.card.Kept, p.record.Key())
	}
	if !c.isPlaces && slices.ContainsFunc(c.pairs, hasTurned) {
		return true
	}

	lacksPlace := c.isPlaces && slices.ContainsFunc(c.Rows, func(row Row) bool { return row.State == Missing && !row.IsKept })
	left := slices.DeleteFunc(slices.Clone(c.Report.Left), func(l importer.Left) bool {
		return l.Reason != importer.Unanswered && (!lacksPlace || !isPrivateLine(l))
	})
	if len(left) == 0 {
		return false
	}
	byLine, isPublished := c.leftOutMarks(), c.publishedMarks()
	return slices.ContainsFunc(left, func(l importer.Left) bool {
		all := byLine[importer.Line{Sheet: l.Sheet, Number: l.Line}].all
		return all != nil && !slices.ContainsFunc(all, func(mark string) bool { return !isPublished[mark] })
	})
}

// hasLostMarks reports whether a column that decides which rows are public is empty throughout, and so would let
// out a row that it has kept private. A new row may have lost its mark too.
func (c *comparison) hasLostMarks() bool {
	isEmpty := func(col int) bool { return !c.in.Table.IsFilled(col) }
	if !slices.ContainsFunc(c.in.MarkColumns(), isEmpty) {
		return false
	}
	for i, row := range c.card.Declined {
		if row.By != "" && c.isPresent[&c.card.Declined[i]] {
			return true
		}
	}
	return false
}

// findInNew finds the new rows with a text that only a declined row has had.
func (s *slips) findInNew(differs map[int]bool) {
	fresh := slices.DeleteFunc(slices.Clone(s.Rows), func(row Row) bool { return row.State != New || row.Index == 0 || s.isPlaces && !row.IsPlace })
	if len(fresh) == 0 || len(s.isDeclined) == 0 {
		return
	}

	isHarmless := map[string]bool{"": true}
	columns := s.ownColumns()
	for index := range s.former {
		for _, column := range columns {
			if !differs[index] {
				isHarmless[s.ownText(index, column)] = true
			}
		}
	}
	for _, row := range fresh {
		isTaken := func(column usedColumn) bool {
			text := s.ownText(row.Index, column)
			return !isHarmless[text] && s.isDeclined[blindText(text)]
		}
		if slices.ContainsFunc(columns, isTaken) {
			s.shifts.note(row.Key).isSure = true
		}
	}
}

// sortRows fills in unchanged and outside.
func (s *slips) sortRows(differs map[int]bool) error {
	isNoSecret := map[importer.Line]bool{}
	for _, left := range s.Report.Left {
		isNoSecret[importer.Line{Sheet: left.Sheet, Number: left.Line}] = slices.Contains(
			[]importer.Reason{importer.OtherOrganisation, importer.Repeat, importer.SameID, importer.Translation}, left.Reason)
	}
	keyOfNew := map[int]string{}
	for _, row := range s.Rows {
		if row.State == New {
			keyOfNew[row.Index] = row.Key
		}
	}

	hidden, err := s.in.HiddenRows()
	for _, row := range hidden {
		s.outside = append(s.outside, &outsider{Row: row})
	}
	for i, row := range s.in.Table.Rows {
		index := i + 1
		switch _, isKnown := s.former[index]; {
		case isKnown && !differs[index]:
			s.unchanged = append(s.unchanged, index)
		case isKnown || isNoSecret[lineOf(row)]:
		case !differs[index] || !s.log.AllowsNew:
			s.outside = append(s.outside, &outsider{row, keyOfNew[index]})
		}
	}

	s.outsideAt = map[importer.Line]*outsider{}
	for _, o := range s.outside {
		s.outsideAt[lineOf(o.Row)] = o
	}
	return err
}

// suspect notes that a changed row may have a cell of some others.
func (s *slips) suspect(key string, others []*outsider) {
	for _, o := range others {
		if doubt := s.shifts.note(key); o.key == "" {
			doubt.isSure = true
		} else {
			doubt.takers = append(doubt.takers, o.key)
		}
	}
}

// emptiedBeside returns the outsiders just above and below a row that lack a cell. It may have been shifted up or down.
func (s *slips) emptiedBeside(row Row, column usedColumn) (found []*outsider) {
	for _, step := range []int{-1, 1} {
		at := lineOf(s.in.Table.Rows[row.Index-1])
		for at.Number += step; s.outsideAt[at] != nil; at.Number += step {
			if o := s.outsideAt[at]; o.Cell(column.index) == "" {
				found = append(found, o)
			}
		}
	}
	return found
}

var repeatMark = lazy.Regexp(` \(\d+\)$`)

// hasPrivateTwin reports whether a private column has a public one's header, so that only their order tells them apart.
func (c *comparison) hasPrivateTwin(public usedColumn) bool {
	headOf := func(index int) string { return repeatMark.ReplaceAllString(c.in.Table.Columns[index].Head, "") }
	return slices.ContainsFunc(c.unused, func(private privateColumn) bool { return headOf(private.index) == headOf(public.index) })
}

func (s *slips) findIn(column usedColumn) {
	isStillPublic := map[string]bool{}
	isOpaque := column.isWithheldIn(s.withholding) || s.hasPrivateTwin(column)
	for _, index := range s.unchanged {
		isStillPublic[s.ownText(index, column)] = !isOpaque
	}
	var gaining []Row
	for _, row := range s.changed {
		text := s.ownText(row.Index, column)
		switch {
		case text == "" || s.hasPublished(s.former[row.Index], text):
			isStillPublic[text] = !isOpaque
		case !column.isWithheldIn(s.recordsOf(row)): // Its own withheld cell is not updated.
			gaining = append(gaining, row)
		}
	}

	if gaining == nil {
		return
	}

	s.findAmongWandering(column, gaining, isStillPublic)
	takers := slices.DeleteFunc(slices.Clone(s.outside), func(o *outsider) bool {
		text := o.Cell(column.index)
		wasPublished := func(sum string) bool { return s.wasChanged[sum] }
		return !mapping.HasLetters(text) || isStillPublic[text] || !slices.ContainsFunc(s.printsOf(text), wasPublished)
	})
	for _, row := range gaining {
		text := s.ownText(row.Index, column)
		if isStillPublic[text] {
			continue
		}
		s.gained[row.Key] = append(s.gained[row.Key], blindText(text))
		if isOpaque || s.isDeclined[blindText(text)] {
			s.shifts.note(row.Key).isSure = true
		}
		s.suspect(row.Key, takers)
		s.suspect(row.Key, s.emptiedBeside(row, column))
	}
}

// findAmongWandering looks at a column in which a published text has gone to another row, as it does in a sort. If
// the file has a row that stays out, any text there that nobody has published may be that row's.
func (s *slips) findAmongWandering(column usedColumn, gaining []Row, isStillPublic map[string]bool) {
	wasPublished := func(text string) bool {
		return slices.ContainsFunc(s.printsOf(text), func(sum string) bool { return sum != "" && s.wasChanged[sum] })
	}
	hasWandered := func(row Row) bool {
		text := s.ownText(row.Index, column)
		return !isStillPublic[text] && wasPublished(text)
	}
	if !slices.ContainsFunc(s.outside, func(o *outsider) bool { return o.key == "" }) || !slices.ContainsFunc(gaining, hasWandered) {
		return
	}

	fresh := slices.DeleteFunc(slices.Clone(s.Rows), func(row Row) bool { return row.State != New || row.Index == 0 || row.IsList })
	for _, row := range slices.Concat(gaining, fresh) {
		if text := s.ownText(row.Index, column); text != "" && !isStillPublic[text] && !wasPublished(text) {
			doubt := s.shifts.note(row.Key)
			doubt.isSure = true
			doubt.gained = append(doubt.gained, blindText(text))
		}
	}
}

func (s *slips) recordsOf(row Row) []*Record {
	if r := s.bySubject[row.Key]; r != nil {
		return s.partsOf(r)
	}
	return nil
}

// findMoved does for points what findIn does for texts.
func (s *slips) findMoved() {
	if slices.ContainsFunc(s.withholding, func(r *Record) bool { return declaration.WithholdsSites(r.Body) }) {
		for _, row := range s.changed {
			if slices.Contains(row.Fields, "deployment.sites") {
				s.shifts.note(row.Key).isSure = true
			}
		}
	}

	moved := slices.DeleteFunc(slices.Clone(s.moves), func(m *move) bool {
		return m.old == nil || m.new == nil || m.isMade || positionOf(m.old.site) == positionOf(m.new.site)
	})
	if len(moved) == 0 || s.outside == nil && len(s.noes) == 0 {
		return
	}

	wasLeft := map[string]bool{}
	for _, m := range moved {
		wasLeft[fingerprint("place", where(m.old.site))] = true
	}
	byLine := marksByLine(s.in, s.opt, nil)
	takers := slices.DeleteFunc(slices.Clone(s.outside), func(o *outsider) bool {
		return !slices.ContainsFunc(byLine[lineOf(o.Row)].all, func(mark string) bool { return wasLeft[mark] })
	})
	for _, m := range moved {
		site := cmp.Or(m.new.written, m.new.place.Site)
		if s.noes[fingerprint("place", where(blind(site)))] != nil {
			s.shifts.note(m.key).isSure = true
		}
		s.suspect(m.key, takers)
	}
}

// suspectAfter returns Card.Suspect for the next card.
func (c *comparison) suspectAfter(held map[string]bool) []string {
	var gained []string
	for key, doubt := range c.shifts {
		if held[key] {
			gained = append(gained, doubt.gained...)
		}
	}
	return union(c.card.Suspect, gained)
}
