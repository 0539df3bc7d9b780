package tables

import (
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/precedent"
)

// This file keeps a guess from going beyond what the log shows. It says which columns are mere
// guesses, and package precedent decides those.

// judgement is what the log has said of a sheet's columns.
type judgement struct {
	// AddsWords says that a script accepts the original text that its records lack.
	AddsWords bool

	// judged is the reading of the file that was held against the log.
	judged *importer.Input
	// unpublished has the headers of the columns that stay private only because the log lacks them.
	unpublished []string
	// isCorrectedByLog says that the folder must remember the mapping, or its next guess would count.
	isCorrectedByLog bool
	// listsColumns says that a command has read the sheet by a mapping that lists the columns, and isNamed
	// that the officer has named it.
	listsColumns, isNamed bool
}

// agreeWithLog corrects the sheet's guesses by what the city has published, and returns the plan of
// the corrected mapping. p is that of the guess.
func (s *Sheet) agreeWithLog(city City, p *Plan) (*Plan, error) {
	if !p.IsCompared || s.judged == s.In || s.In.IsRegister() {
		return p, nil
	}
	if p.Known > 0 { // Otherwise her next answer may still show which table it is.
		s.judged = s.In
	}
	if s.AddsWords && p.LacksWords() {
		return s.guessUnpublished(city, p)
	}
	open := s.openColumns(p)
	mayLackDetails := s.In.Mapping.Rows == mapping.Places && s.In.Mapping.Has(mapping.Text) && s.isScriptsGuess()
	if open == nil && !mayLackDetails {
		return p, nil
	}
	logs, err := p.Precedents()
	if err != nil {
		return nil, err
	}
	for _, log := range logs {
		verdict := precedent.Judge(s.In.Table, s.In.Mapping, log, open)
		if p.Known == 0 && !log.IsOverlapped && !slices.ContainsFunc(verdict.Found, namesRows) {
			continue // The guess has read the names rightly, so this is another table.
		}
		corrected, err := s.follow(city, verdict)
		if corrected != nil || err != nil {
			return corrected, err
		}
	}
	return p, nil
}

func namesRows(c mapping.Column) bool { return c.To == mapping.Name || c.To == mapping.Label }

// openColumns returns the headers of the columns that the log may decide.
func (s *Sheet) openColumns(p *Plan) (open []string) {
	isWritten := s.hasWrittenMapping()
	isUnknown := !isWritten && !p.IsFollowed()
	for _, c := range s.In.Mapping.Columns {
		if s.In.Table.Column(c.Head) >= 0 && s.isGuess(p, c, isUnknown) {
			open = append(open, c.Head)
		}
	}
	if s.HasPerson || !isWritten { // A script's mapping leaves out what it does not list.
		for _, c := range s.In.UndecidedColumns() {
			open = append(open, c.Column)
		}
	}
	return open
}

// hasWrittenMapping reports whether the sheet was read by a mapping's file that is more than a trial's guess.
func (s *Sheet) hasWrittenMapping() bool {
	if s.isNamed {
		return true
	}
	if !s.listsColumns && s.saved == nil {
		return false
	}
	text, _ := s.folder.ReadFile(s.mappingFile()) // It may lie in another folder.
	return !isTrialsGuess(text)
}

// isScriptsGuess reports whether neither a person nor a mapping has answered for the table.
func (s *Sheet) isScriptsGuess() bool { return !s.In.IsAttended() && !s.hasWrittenMapping() }

// isGuess reports whether a column is published although no mapping or person has said so. In a folder
// that has followed the table every guess counts, because released jobs publish new columns in that way.
// isUnknown says that the folder has neither followed the table nor a written mapping for it.
func (s *Sheet) isGuess(p *Plan, c mapping.Column, isUnknown bool) bool {
	_, isEdited := s.Edits[c.Head]
	isChosen := isEdited || c.Sure || c.To == mapping.Text && !c.Unsure
	if !c.To.IsPublished() || isChosen || s.isNamed {
		return false
	}
	return isUnknown || p.WasOnlyDrafted(c.Head)
}

// follow gives the sheet the meanings of a verdict, and plans again. It returns nil, and leaves the
// sheet as it was, if nothing changes or the file then has nothing to do with the published records.
func (s *Sheet) follow(city City, verdict precedent.Verdict) (*Plan, error) {
	needsDetails := verdict.WasAttended && s.isScriptsGuess()
	if verdict.Found == nil && verdict.Unpublished == nil && !needsDetails {
		return nil, nil
	}
	before, m := *s.In, s.In.Mapping.Clone()
	verdict.Apply(m)
	s.unpublished = append(s.unpublished, verdict.Unpublished...)
	s.Guess(m)
	s.In.WasAttended = s.In.WasAttended || verdict.WasAttended
	p, err := s.plan(city)
	if err == nil && p.Known == 0 && p.Notes == nil {
		*s.In = before
		return nil, nil
	}
	s.judged = s.In
	s.isCorrectedByLog = verdict.Found != nil || verdict.Unpublished != nil
	return p, err
}

// guessUnpublished gives the columns that the log lacks their guessed meanings again.
func (s *Sheet) guessUnpublished(city City, p *Plan) (*Plan, error) {
	private := s.Unpublished()
	if private == nil {
		return p, nil
	}
	guess, _ := mapping.Guess(s.In.Table, &mapping.Mapping{Rows: s.In.Mapping.Rows}, s.hints())
	fields := map[string]mapping.Field{}
	for _, c := range guess.Columns {
		if slices.Contains(private, c.Head) && !c.To.IsSite() {
			fields[c.Head] = c.To
		}
	}
	Give(s.In.Mapping, fields)
	s.Guess(s.In.Mapping)
	s.isCorrectedByLog = true
	return s.plan(city)
}

// Unpublished returns the headers of the columns that a guess would publish, and that stay private
// because the table never published them. A column leaves the list once a person has decided it.
func (s *Sheet) Unpublished() (headers []string) {
	for _, c := range s.In.Mapping.Columns {
		if c.Undecided && slices.Contains(s.unpublished, c.Head) {
			headers = append(headers, c.Head)
		}
	}
	return headers
}

// checkDoubling stops a script that would publish a list's places a second time. A person sees that
// on the page of the differences.
func (s *Sheet) checkDoubling(p *Plan) error {
	if s.HasPerson || !p.IsCompared {
		return nil
	}
	if s.hasWrittenMapping() || p.IsFollowed() {
		return p.CheckNew()
	}
	return errors.Join(p.CheckContinued(), p.CheckNew())
}
