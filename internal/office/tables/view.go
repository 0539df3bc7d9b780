package tables

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has what the terminal and the desk may read of a sheet. None of it changes the sheet.

// Viewing returns a sheet that only tells how an observer has read a file. It gives no plan.
func Viewing(in *importer.Input) *Sheet { return &Sheet{In: in} }

// IsRead reports whether the file was opened. Nothing else in this file works before that.
func (s *Sheet) IsRead() bool { return s != nil && s.In != nil }

// Table returns the cells. It is nil as long as the encoding or the sheet is in question.
func (s *Sheet) Table() *table.Table { return s.In.Table }

// HasColumns reports whether the columns have meanings. A table may have to be turned first.
func (s *Sheet) HasColumns() bool { return s.In.Table != nil && len(s.In.Mapping.Columns) > 0 }

// Mapping returns a copy of the mapping.
func (s *Sheet) Mapping() *mapping.Mapping { return s.In.Mapping.Clone() }

// MappingText returns the mapping's file, with a question mark for each ambiguity.
func (s *Sheet) MappingText() []byte { return s.In.Mapping.Format(s.In.Questions) }

// IsList reports whether the rows are places.
func (s *Sheet) IsList() bool { return s.In.Mapping.Rows == mapping.Places }

// Format returns the name of the file's format.
func (s *Sheet) Format() string { return s.In.Format }

// IsRegister reports whether the file is that of a known register, whose mapping is shipped.
func (s *Sheet) IsRegister() bool { return s.In.IsRegister() }

// IsWorkingFile reports whether the file needs a review, whatever the table's earlier files had.
func (s *Sheet) IsWorkingFile() bool { return s.In.Margins().WhyWorking(false) != "" }

// Ambiguities lists the places at which two readings fit.
func (s *Sheet) Ambiguities() []mapping.Question { return slices.Clone(s.In.Questions) }

// Check says why the sheet would give no plan. See importer.Input.Check.
func (s *Sheet) Check() error { return s.In.Check() }

// ColumnUses says what becomes of each column, in the order of the table.
func (s *Sheet) ColumnUses() []importer.ColumnUse { return s.In.Columns() }

// Example returns the first cell of a column that says something, without personal addresses.
func (s *Sheet) Example(col int) string { return s.In.Example(col) }

// Assumed returns what an import assumes of the table as a whole.
func (s *Sheet) Assumed() []assumption.Assumption { return assumption.About(s.In) }

// Undecided lists the columns, and then the values, about which nobody has decided.
func (s *Sheet) Undecided() []importer.Undecided {
	return slices.Concat(s.In.UndecidedColumns(), s.In.UndecidedValues())
}

// OfferedSystems lists the rows of data uses that may be systems too, and are not taken for such.
func (s *Sheet) OfferedSystems() []importer.Offer {
	return slices.DeleteFunc(s.In.Offers(), func(o importer.Offer) bool { return slices.Contains(s.In.Mapping.Systems, o.Name) })
}

// KeptBack lists the rows that the mapping does not let out. It lists none while Check fails.
func (s *Sheet) KeptBack() []importer.Left {
	left, _ := s.In.KeptBack(s.Options)
	return left
}

// ByOrganisation divides the rows. It also returns the account of those that name no organisation.
func (s *Sheet) ByOrganisation() ([]importer.Organisation, *importer.Report, error) {
	all, err := s.In.Organisations()
	if err != nil {
		return nil, nil, err
	}
	return all, s.In.Unassigned(all), nil
}

// AllDrafts returns a draft of each row that may go out, whether or not the plan has it as new.
func (p *Plan) AllDrafts() ([]*draft.Draft, error) {
	drafts, _, err := p.sheet.In.Apply(p.options)
	return drafts, err
}

// Nickname returns that of the plan's list of places, or "".
func (p *Plan) Nickname() string { return p.options.As }

// ChangesNothing reports whether the plan continues published records, and leaves them as they are.
func (p *Plan) ChangesNothing() bool { return p.IsCompared && p.Result.ChangesNothing() }

// SayContinued says which published records the plan continues, or returns nil.
func (p *Plan) SayContinued(l *words.Language) words.Phrase {
	const most = 3
	var names []words.Phrase
	for _, r := range p.Continued() {
		name := l.Own(declaration.Name(r.Body))
		if name == nil {
			name = words.Own(r.Body.GetNickname(), "")
		}
		names = append(names, l.Quote(name))
	}
	if names == nil {
		return nil
	}
	return l.Say("ask.continues", "names", sayFirst(l, names, most))
}

// scanned holds what takes a pass over all rows to find. A terminal lists the questions anew after each answer.
type scanned struct {
	of         *table.Table
	deciders   []mapping.Tally
	isDelicate map[string]bool // by head
}

func (s *Sheet) scan() *scanned {
	if s.scanned.of != s.In.Table {
		s.scanned = scanned{of: s.In.Table, isDelicate: map[string]bool{}}
	}
	return &s.scanned
}

func (s *Sheet) deciders() []mapping.Tally {
	found := s.scan()
	if found.deciders == nil {
		found.deciders = mapping.Deciders(s.In.Table)
	}
	return found.deciders
}

func (s *Sheet) isDelicate(head string) bool {
	found := s.scan().isDelicate
	if _, isKnown := found[head]; !isKnown {
		found[head] = s.In.IsDelicate(head)
	}
	return found[head]
}
