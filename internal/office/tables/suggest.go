package tables

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file corrects the guess for a table that has no card. All of it is only a suggestion.

// beginTable prepares the sheet for a table without a card. rows is what its published records are, if any.
func (s *Sheet) beginTable(rows mapping.Rows) error {
	if !s.mayAdopt {
		s.suggestPrivate()
		return nil
	}

	for q, a := range s.recalledYeses {
		if q == mapping.Public {
			s.In.Mapping.AsksPublic = true // Her yes was for the rows of that time, and covers no later one.
		} else {
			s.In.Mapping.AnswerRows(q, a)
		}
	}
	isKindSaid := !s.isKindGuessed && (s.listsColumns() || s.WasBrought || s.given != nil && s.given.Rows != "")
	if s.In.Mapping.Rows == mapping.Services && !s.isGivenByName { // No earlier release imported those.
		isKindSaid = false
	}
	var err error
	if !isKindSaid && rows != s.In.Mapping.Rows && !s.In.IsRegister() {
		m := s.Mapping()
		m.Rows, m.Type = rows, ""
		err = s.Read(m)
	}
	s.isKindGuessed = false
	return err
}

func (s *Sheet) listsColumns() bool {
	return s.given != nil && len(s.given.Columns) > 0 || s.saved != nil
}

// guessedColumns returns the headers of the columns that only a guess publishes.
func (s *Sheet) guessedColumns() []string {
	if s.card != nil || s.WasBrought || s.listsColumns() && s.isFileDecided() {
		return nil
	}
	return s.unvouchedColumns()
}

// unvouchedColumns returns the headers of the published columns whose meaning may come from a guess.
func (s *Sheet) unvouchedColumns() (headers []string) {
	for _, c := range s.In.Mapping.Columns {
		if _, isEdited := s.Edits[c.Head]; c.To.IsPublished() && c.To != mapping.Name && c.To != mapping.Text && !isEdited && !c.Sure {
			headers = append(headers, c.Head)
		}
	}
	return headers
}

// isFileDecided reports whether the file of the sheet's mapping is more than a saved guess.
func (s *Sheet) isFileDecided() bool {
	return s.isGivenByName || s.given != nil && s.given.IsDecided() || s.saved != nil && s.saved.IsDecided()
}

// privateHeads holds the keys of the headers that a card, or a table of this folder, keeps private.
type privateHeads map[string]bool

// has also knows such a header with a language added.
func (all privateHeads) has(header string) bool {
	stem, tag := mapping.LanguageOf(header)
	return all[table.Key(header)] || tag != "" && all[table.Key(stem)]
}

// earlierMappings returns those of the town's cards, and of the folder's last choices.
func (s *Sheet) earlierMappings() (all []*mapping.Mapping) {
	for _, c := range s.cards {
		all = append(all, c.Sealed())
	}
	for _, c := range readMap[choices](s.folder, choicesFile) {
		if m, err := c.parse(); err == nil {
			all = append(all, m)
		}
	}
	return all
}

func (s *Sheet) privateHeads() privateHeads {
	private := privateHeads{}
	for _, m := range s.earlierMappings() {
		for _, c := range m.Columns {
			if c.IsPrivate() {
				private[table.Key(c.Head)] = true
			}
		}
	}
	return private
}

// suggestPrivate takes the guessed meaning from each column that is private in another table, or was in an earlier file.
func (s *Sheet) suggestPrivate() {
	if !s.HasColumns() {
		return
	}
	if s.In.IsRegister() {
		s.suggestAsSameFormat()
	}
	if s.In.IsNamedRegister() {
		return
	}
	guessed := s.guessedColumns()
	if guessed == nil {
		return
	}
	private, earlier := s.privateHeads(), s.earlierMappings()
	s.leaveOut(slices.DeleteFunc(guessed, func(header string) bool {
		mayKeep := func(m *mapping.Mapping) bool { return m.MayKeepPrivate(header, s.In.Mapping) }
		return !private.has(header) && !slices.ContainsFunc(earlier, mayKeep)
	}))
}

// presetColumns returns the headers of the filled columns that only a known register's format publishes.
func (s *Sheet) presetColumns() (headers []string) {
	if s.card != nil || s.listsColumns() {
		return nil
	}
	for _, c := range s.In.Mapping.Columns {
		_, isEdited := s.Edits[c.Head]
		if c.To.IsPublished() && c.To != mapping.Name && !isEdited && s.In.Table.IsFilled(s.In.Table.Column(c.Head)) {
			headers = append(headers, c.Head)
		}
	}
	return headers
}

// suggestAsSameFormat lets a known register keep private what the town's other files of that format do. Each
// department may have its own.
func (s *Sheet) suggestAsSameFormat() {
	var private []string
	isLimited := false
	for _, c := range s.cards {
		decided := c.Suggested().Sealed()
		if !c.SharesFormat(s.In.Format) && !decided.FindsColumns(s.In.Table) {
			continue
		}
		private = append(private, slices.DeleteFunc(s.presetColumns(), func(header string) bool {
			column := importer.ColumnIn(decided, s.In.Format, header)
			return column == nil || column.To != mapping.Unused
		})...)
		if rule := decided.Unsealed(s.In.Table).RowAnswers[mapping.Public]; rule.Column != "" && !s.In.Mapping.IsDecided() {
			s.In.Mapping.AnswerRows(mapping.Public, rule)
		}
		isLimited = isLimited || decided.LimitsRows()
	}
	if isLimited && s.In.IsNamedRegister() && !s.In.Mapping.IsDecided() { // The town's files of that format are not public by themselves.
		s.In.Mapping.AsksPublic = true
	}

	s.leaveOut(slices.Compact(slices.Sorted(slices.Values(private))))
}

// leaveOut keeps some columns private until somebody decides about them.
func (s *Sheet) leaveOut(headers []string) {
	if len(headers) == 0 {
		return
	}
	m := s.In.Mapping
	for _, header := range headers {
		Give(m, map[string]mapping.Field{header: mapping.Unused})
		m.Column(header).Undecided = true
		if !slices.Contains(s.LeftOut, header) {
			s.LeftOut = append(s.LeftOut, header)
		}
	}
	s.Guess(m)
}

// adopt lets a table's first card say no more than its published records do, and returns the plan of that.
// p is the plan of the sheet as it is.
func (s *Sheet) adopt(city City, p *Plan) (_ *Plan, err error) {
	if s.adopted == s.In {
		return p, nil
	}
	s.adopted = s.In

	differences := func(p *Plan) int { return p.Count(update.Changed) + len(p.Lists) + len(p.Offers) }
	guessed := s.guessedColumns()
	if s.card == nil && !s.isGivenByName && differences(p) > 0 { // The folder's choices may be those of an import that was never signed.
		guessed = s.unvouchedColumns()
	}
	if s.In.IsNamedRegister() {
		guessed = nil
	}
	if s.In.IsRegister() && p.PublishedWords() != nil { // A hidden column has left no words.
		guessed = append(guessed, s.presetColumns()...)
	}
	if guessed != nil {
		if s.suggestWords(p) {
			if p, err = s.plan(city); err != nil {
				return nil, err
			}
		}
		unpublished, err := p.Unpublished()
		if err != nil {
			return nil, err
		}
		s.leaveOut(slices.DeleteFunc(unpublished, func(header string) bool { return !slices.Contains(guessed, header) }))
		if p, err = s.plan(city); err != nil {
			return nil, err
		}
	}

	// An import that nobody had answered for published fewer cells, and the records show whether it was one.
	if differences(p) == 0 || !s.In.IsAttended() && !s.HasPerson {
		s.wasUnattended = !s.In.IsAttended()
		return p, nil
	}
	if !s.In.IsAttended() {
		s.In.Mapping.AsksPublic = true // That is what her ticks will say.
		if p, err = s.plan(city); err != nil {
			return nil, err
		}
	}

	s.wasUnattended = true
	unattended, err := s.plan(city)
	if err != nil || differences(unattended) < differences(p) {
		return unattended, err
	}
	s.wasUnattended = false
	return s.plan(city)
}

// suggestWords gives its meaning to each undecided column whose cells the records have as words, and
// reports whether there is one.
func (s *Sheet) suggestWords(p *Plan) bool {
	fields := map[string]mapping.Field{}
	for _, cell := range p.PublishedWords() {
		c, f := s.In.Mapping.ColumnLike(cell.Head), mapping.Field(cell.Meaning)
		if !f.IsPublished() || !slices.Contains(s.Fields(), f) {
			f = mapping.Text
		}
		if c != nil && c.Undecided {
			fields[c.Head] = f
		}
	}
	if len(fields) == 0 {
		return false
	}
	Give(s.In.Mapping, fields)
	s.Guess(s.In.Mapping)
	return true
}
