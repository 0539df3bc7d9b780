package tables

import (
	"cmp"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file reads a sheet by its table's card, and says what the next card keeps of it.

// follow reads the sheet by a card, which may be nil, unless it is read by the same decisions already.
func (s *Sheet) follow(c *update.Card) error {
	was := s.card
	s.card = c
	if c == nil || was != nil && was.Name == c.Name && was.Suggested().Mapping == c.Suggested().Mapping {
		return nil
	}

	decisions := c.Suggested()
	decided := decisions.Sealed()
	m, err := s.givenFor(c, decided)
	if err != nil || c.IsBegun() && len(m.Columns) > 0 {
		return err
	}
	if c.IsBegun() {
		dropYeses(decided)
	}

	in := s.readLike(decided)
	if in.Table != nil {
		in, err = s.keepToChosenSheets(in, c)
	}
	if err != nil || in.Table == nil {
		s.card = was // It is followed once she has said how the file is read.
		s.isKnown = false
		if err == nil {
			s.In = in
		}
		return err
	}
	how := readingOf(in.Mapping)
	m.Encoding, m.Sheet, m.Header, m.Hidden, m.Turned = how.Encoding, how.Sheet, how.Header, how.Hidden, how.Turned
	isNew := s.newColumnsOf(in.Table, m, decided, decisions.Unseen)
	m.Inherit(withoutProvable(decided.Unsealed(in.Table)))
	s.fit(in.Table, m, isNew)

	s.Options.Only = cmp.Or(s.only, decisions.Only)
	if !s.Options.IsAsGiven {
		s.Options.As = decisions.As
	}
	s.wasUnattended = decisions.WasUnattended && !c.IsBegun()
	if err := s.reopen(m, decided); err != nil {
		return err
	}

	s.TypesDiffer, s.takesAll, s.OwnersSaid = decisions.IsMixed, decisions.Only == "", decided.Own != nil
	s.isKindGuessed, s.WasBrought, s.LeftOut = false, false, nil
	s.IsFamiliar = s.HasCard() && c.IsVouched && !s.isDoubted && s.lostColumns == nil && !s.hasNewValues(decided)
	return nil
}

// givenFor returns a copy of what the user's mapping says, if a card lets it.
func (s *Sheet) givenFor(c *update.Card, decided *mapping.Mapping) (*mapping.Mapping, error) {
	m := s.given.Clone()
	s.replaces = c.IsReplacedBy(m.Version)
	about := m.Sealed().Disagreements(decided)
	if c.IsBegun() { // Only its noes count.
		about = slices.DeleteFunc(about, func(d mapping.Disagreement) bool { return !d.IsColumn || !decided.ColumnLike(d.About).IsPrivate() })
	}

	switch {
	case len(about) == 0 || s.replaces:
		return m, nil
	case s.isGivenByName || slices.ContainsFunc(about, func(d mapping.Disagreement) bool { return d.HoldsBack }):
		return nil, &VersionError{c.Name, c.Edition(), about}
	}
	s.IgnoresMapping = true // It was only found in the folder, and is older than the card or a mere guess.
	return &mapping.Mapping{Name: m.Name, Purpose: m.Purpose, Answers: m.Answers}, nil
}

// newColumnsOf returns the keys of the headers about which neither a card nor the given mapping has decided.
func (s *Sheet) newColumnsOf(t *table.Table, given, decided *mapping.Mapping, unseen []string) map[string]bool {
	isNew := map[string]bool{}
	for _, c := range t.Columns {
		isUnseen := slices.ContainsFunc(unseen, func(header string) bool { return table.Key(header) == table.Key(c.Head) })
		said := given.ColumnLike(c.Head)
		isUnseen = isUnseen || hasLostTwin(t, decided, c.Head) || hasNewTwin(t, decided, c.Head)
		isSaid := said != nil && !said.Undecided && (s.replaces || !said.To.IsPublished())
		isNew[table.Key(c.Head)] = (decided.ColumnLike(c.Head) == nil || isUnseen) && !isSaid
	}
	return isNew
}

// twinNumber ends the header of a column that has the same one as an earlier column.
var twinNumber = lazy.Regexp(` \([2-9]\)$`)

// hasLostTwin reports whether a table lacks one of several columns that had the same header. Nobody knows which.
func hasLostTwin(t *table.Table, decided *mapping.Mapping, header string) bool {
	return slices.ContainsFunc(decided.Columns, func(c mapping.Column) bool { return isLostTwin(t, c) && asWritten(c.Head) == asWritten(header) })
}

// hasNewTwin reports whether a table has gained a column with the same header. Nobody knows which is the old one.
func hasNewTwin(t *table.Table, decided *mapping.Mapping, header string) bool {
	return slices.ContainsFunc(t.Columns, func(c table.Column) bool {
		return twinNumber.MatchString(c.Head) && decided.ColumnLike(c.Head) == nil && asWritten(c.Head) == asWritten(header)
	})
}

// asWritten returns the key of a header without its twinNumber.
func asWritten(header string) string { return table.Key(twinNumber.ReplaceAllString(header, "")) }

func isLostTwin(t *table.Table, c mapping.Column) bool {
	return twinNumber.MatchString(c.Head) && t.Column(c.Head) < 0 && t.Column(twinNumber.ReplaceAllString(c.Head, "")) >= 0
}

// fit gives a mapping the table's columns. The new ones that are filled stay private until somebody decides.
func (s *Sheet) fit(t *table.Table, m *mapping.Mapping, isNew map[string]bool) {
	s.newColumns, s.lostColumns = nil, nil
	m.Columns = slices.DeleteFunc(m.Columns, func(c mapping.Column) bool {
		if t.Column(c.Head) >= 0 || c.IsUsed() && !s.HasPerson { // Check stops a script.
			return false
		}
		if c.IsUsed() {
			s.lostColumns = append(s.lostColumns, c.Head)
			m.AsksPublic = m.AsksPublic || !c.To.IsPublished() // Her yes was for the rows that this column lets out.
		}
		return true
	})

	for col, inFile := range t.Columns {
		c := m.ColumnLike(inFile.Head)
		if c == nil {
			m.Columns = append(m.Columns, mapping.Column{To: mapping.Unused, Undecided: true})
			c = &m.Columns[len(m.Columns)-1]
		}
		if t.Column(c.Head) == col || c.Head == "" { // A header may be spelt in other letters this time.
			c.Head = inFile.Head
		}
		c.Seen = true

		if isNew[table.Key(c.Head)] && t.IsFilled(col) {
			*c = mapping.Column{Head: c.Head, To: mapping.Unused, Undecided: true}
			s.newColumns = append(s.newColumns, c.Head)
		}
	}
	Give(m, s.Edits)
}

// checkScript refuses what only a person, or a mapping with the card's version, can decide.
func (s *Sheet) checkScript() error {
	if s.HasPerson || !s.HasCard() {
		return nil
	}
	if !s.card.IsVouched && !s.replaces {
		return ErrUnvouched
	}
	// Only where two columns share a header does a published one count as new.
	decided := s.card.Sealed()
	open := slices.DeleteFunc(s.undecidedNewColumns(), func(header string) bool {
		return !decided.ColumnLike(header).IsUsed() || slices.Contains(s.card.Unseen, header)
	})
	if len(open) > 0 {
		return &NewColumnsError{open}
	}
	return nil
}

// undecidedNewColumns returns the headers of the filled columns that the card lacks, and that nobody has decided since.
func (s *Sheet) undecidedNewColumns() []string {
	return slices.DeleteFunc(slices.Clone(s.newColumns), func(header string) bool {
		c := s.In.Mapping.Column(header)
		return c == nil || !c.Undecided
	})
}

// CardVersion returns the version with which a mapping replaces the sheet's card, or 0.
func (s *Sheet) CardVersion() uint64 {
	if s.card == nil {
		return 0
	}
	return s.card.Edition()
}

// NeedsReview reports whether a person must see the table's columns, whatever has changed.
func (s *Sheet) NeedsReview() bool {
	return s.mayAdopt || s.card != nil && (!s.card.IsVouched || s.lostColumns != nil)
}

// decisions returns what the table's card keeps of the sheet.
func (s *Sheet) decisions(as string) update.Decisions {
	m, t := s.In.Mapping.Clone(), s.In.Table
	if s.In.IsNamedRegister() && !m.IsDecided() {
		m.AnswerRows(mapping.Public, mapping.RowAnswer{All: true})
	}
	d := update.Decisions{Only: s.Options.Only, As: as, IsMixed: s.IsMixed(), WasUnattended: !s.In.IsAttended()}

	for _, c := range t.Columns {
		if said := m.Column(c.Head); c.Hidden && !m.Hidden && (said == nil || said.Undecided) { // A CSV file would show it as a new column.
			m.Decide(c.Head, false)
		}
	}
	for col, c := range t.Columns {
		if m.ColumnLike(c.Head) == nil && t.IsFilled(col) { // It is then no news in the next file.
			m.Columns = append(m.Columns, mapping.Column{Head: c.Head, To: mapping.Unused, Undecided: true})
		}
	}

	guessed := s.guessedColumns()
	keptBack := map[importer.Line]bool{}
	if guessed != nil && !s.In.IsRegister() {
		for _, left := range s.KeptBack() {
			keptBack[importer.Line{Sheet: left.Sheet, Number: left.Line}] = true
		}
	}
	for _, c := range m.Columns {
		_, isEdited := s.Edits[c.Head]
		wasUnseen := s.HasCard() && slices.Contains(s.card.Unseen, c.Head) && !isEdited && !s.replaces && c.To.IsPublished()
		isOpen := c.Undecided && !s.decidesRows(c.Head) || wasUnseen || slices.Contains(guessed, c.Head) && !s.In.IsRegister()
		col := t.Column(c.Head)
		if col < 0 {
			continue
		}
		isEmpty := !t.IsFilled(col) || slices.Contains(guessed, c.Head) && !s.isFilledInPublic(col, keptBack)
		if isEmpty && (isOpen || t.Columns[col].Hidden && c.To.IsPublished()) {
			d.Unseen = append(d.Unseen, c.Head)
		}
	}

	sealed := m.Sealed()
	if s.card != nil {
		d.Sheets, d.OtherSheets = s.card.Suggested().Sheets, s.card.Suggested().OtherSheets
		sealed.Carry(s.card.Sealed(), t)
		sealed.Columns = slices.DeleteFunc(sealed.Columns, func(c mapping.Column) bool { return isLostTwin(t, c) }) // She has decided about the one that is left.
		d.Unseen = append(d.Unseen, slices.DeleteFunc(slices.Clone(s.card.Unseen), func(header string) bool { return t.Column(header) >= 0 })...)
	}
	d.NoteSheets(t)
	d.WithYes = s.In.ColumnsWithYes(s.Options.Language)
	if s.In.IsRegister() {
		d.Register = s.In.Format
	}
	slices.Sort(d.Unseen)
	d.Mapping = string(sealed.Format(nil))
	return d
}

// isFilledInPublic reports whether a column has a cell in any row but some lines. Nobody has agreed to the others.
func (s *Sheet) isFilledInPublic(col int, but map[importer.Line]bool) bool {
	return slices.ContainsFunc(s.In.Table.Rows, func(row table.Row) bool {
		return row.Cell(col) != "" && !but[importer.Line{Sheet: row.Sheet, Number: row.Line}]
	})
}

// decidesRows reports whether an answer about rows depends on a column.
func (s *Sheet) decidesRows(header string) bool {
	for _, a := range s.In.Mapping.RowAnswers {
		if a.Column != "" && table.Key(a.Column) == table.Key(header) {
			return true
		}
	}
	return false
}

// NextMapping returns the sheet's mapping as a file that may replace its card.
func (s *Sheet) NextMapping() []byte {
	m := s.Mapping()
	m.Table, m.Version = s.TableName(), s.CardVersion()
	return m.Format(s.In.Questions)
}

// MayAdopt reports whether the file has rows of imported records that no card has.
func (s *Sheet) MayAdopt() bool { return s.mayAdopt }

// HasHeadsOfCard reports whether one of the town's tables has just the file's headers. It needs no log.
func (s *Sheet) HasHeadsOfCard() bool {
	return s.HasColumns() && slices.ContainsFunc(s.cards, func(c *update.Card) bool { return hasAll(s.In.Table, c.Suggested().Sealed()) })
}
