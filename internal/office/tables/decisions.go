package tables

import (
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file takes what the officer decides about rows and columns.

// AnswerRows puts a person's answer into a mapping of the sheet. Her plain yes to publishing covers the rows that
// she has seen, and no later ones, unless a column says of each row whether it is public.
func (s *Sheet) AnswerRows(m *mapping.Mapping, q mapping.RowQuestion, a mapping.RowAnswer) {
	isNewYes := a.All && (!m.RowAnswers[q].All || m.RowAnswers[q].IsFile)
	m.AnswerRows(q, a)

	column := m.AnsweringColumn(q)
	switch {
	case a.IsFile:
		m.AsksPublic = false
	case !isNewYes:
	case q == mapping.Public:
		saysYes := column != nil && (column.Forbids() || slices.Contains(slices.Collect(maps.Values(column.Values)), mapping.Keep))
		m.AsksPublic = m.AsksPublic || !saysYes
	case q == mapping.Ours && column == nil: // No guess at their owners overrules her.
		m.UnownedAreOthers = false
		if owners := m.Owners(s.In.Table); owners != nil {
			m.Own, s.OwnersSaid = owners, true
		}
	}
}

// IsDecided reports whether somebody has said which of the sheet's rows may be public.
func (s *Sheet) IsDecided() bool { return s.In.Mapping.IsDecided() || s.In.IsNamedRegister() }

// markDeclined keeps "Tick all" from the values that were answered with no.
func (s *Sheet) markDeclined(q *Question, tally mapping.Tally) {
	t, rule := s.In.Table, s.In.Mapping.RowAnswers[mapping.Public]
	for i, counted := range tally.Values {
		isYes, isAnswered := rule.Values[counted.Value]
		q.Choices[i].IsPrivate = isAnswered && !isYes && t.Column(rule.Column) == t.Column(tally.Head)
	}
}

// Offer is a column that the officer may publish in its own words.
type Offer struct {
	importer.Undecided
	// IsDelicate says that "all" does not mean this column: it has a mail address or something
	// sensitive, it translates a private column, it may be another column of the card, she has kept one of this name private before, or the table was published without it.
	IsDelicate bool
}

// Offers lists the filled columns about which nobody has decided.
func (s *Sheet) Offers() (all []Offer) {
	open := s.In.UndecidedColumns()
	if open == nil {
		return nil
	}
	private := s.privateHeads()
	originals := s.In.Mapping.Originals(s.In.Table, s.hints())
	isGone := func(c mapping.Column) bool { return !c.Undecided && s.In.Table.Column(c.Head) < 0 }
	mayBeRenamed := s.card != nil && slices.ContainsFunc(s.card.Sealed().Columns, isGone)
	for _, c := range open {
		original := originals[c.Column]
		hasTwin := slices.ContainsFunc(s.In.Table.Columns, func(other table.Column) bool {
			return other.Head != c.Column && asWritten(other.Head) == asWritten(c.Column)
		})
		wasPrivate := mayBeRenamed || hasTwin && s.card != nil || private.has(c.Column) || original != nil && !original.To.IsPublished()
		all = append(all, Offer{c, s.mayAdopt || wasPrivate || slices.Contains(s.LeftOut, c.Column) || s.isDelicate(c.Column)})
	}
	return all
}

// Enrich replaces an answer that depends on a column by the meaning that says more: the ticked
// values become the city's own offices, or the cells count devices.
func (s *Sheet) Enrich(m *mapping.Mapping, q mapping.RowQuestion) {
	a, f := m.RowAnswers[q], q.Richer()
	delete(m.RowAnswers, q)
	m.Decide(a.Column, false) // The mapping may not list it.
	fields := map[string]mapping.Field{a.Column: f}
	for _, c := range m.Columns {
		if c.To == f {
			fields[c.Head] = mapping.Text
		}
	}
	Give(m, fields)
	maps.Copy(s.Edits, fields)
	if q != mapping.Ours {
		return
	}
	m.Own = []string{}
	for _, name := range m.Owners(s.In.Table) {
		if a.Values[mapping.ValueKey(name)] {
			m.Own = append(m.Own, name)
		}
	}
	m.UnownedAreOthers = !a.Values[""]
	s.OwnersSaid = true
}

// SayOutgoing says how many rows go out, with the first names. It is nil while the sheet gives no drafts.
func (s *Sheet) SayOutgoing(l *words.Language) words.Phrase {
	rows, names, err := s.In.Outgoing(s.Options)
	if err != nil {
		return nil
	}
	said := l.Say("rows.outgoing", "count", l.Number(rows), "all", l.Number(len(s.In.Table.Rows)))
	if names == nil {
		return said
	}
	var quoted []words.Phrase
	for _, name := range names {
		quoted = append(quoted, l.Quote(words.Own(name, "")))
	}
	return words.Join(" ", said, l.Say("rows.outgoing.names", "names", l.List(quoted...)))
}
