package tables

import (
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file keeps what the officer has decided about rows and columns from one bringing to the next.

// keepDecisions fills in from the folder's memory what the sheet's mapping leaves open. So no older
// file of a mapping, and no further column, lets out a row that she has held back.
func (s *Sheet) keepDecisions() {
	before := fmt.Sprint(s.In.Mapping.Columns)
	for _, old := range s.remembered() {
		s.keepDecisionsOf(old)
	}
	if before != fmt.Sprint(s.In.Mapping.Columns) {
		s.Guess(s.In.Mapping)
	}
}

// keepDecisionsOf takes all from the same table. From one that is only like it, it takes what holds rows back.
func (s *Sheet) keepDecisionsOf(old *mapping.Mapping) {
	t, m := s.In.Table, s.In.Mapping
	shared := len(slices.DeleteFunc(slices.Clone(old.Columns), func(c mapping.Column) bool { return t.Column(c.Head) < 0 }))
	isSame := shared == len(old.Columns) && shared == len(t.Columns)
	isNear := 4*shared >= 3*len(old.Columns)
	if !isSame && (shared < 2 || 2*shared < len(old.Columns)) {
		return
	}
	if _, isAnswered := m.RowAnswers[mapping.Public]; !isAnswered && isNear {
		m.AsksPublic = m.AsksPublic || old.AsksPublic
	}
	for q, a := range old.RowAnswers {
		_, isAnswered := m.RowAnswers[q]
		isAnswered = isAnswered || a.Column == "" && (s.forgotten != nil || q == mapping.Public && m.AsksPublic)
		if !isAnswered && (isSame || a.Column != "" && (isNear || t.Column(a.Column) >= 0)) {
			m.AnswerRows(q, a)
		}
	}
	for _, was := range old.Columns {
		switch c := m.Column(was.Head); {
		case c == nil:
		case isSame && c.Undecided && !was.Undecided && was.To.Path() == "":
			*c = was
		case isNear && c.Unsure && was.Unsure && was.Seen && c.To == was.To:
			c.Seen = true
		}
	}
	for _, q := range s.In.Questions {
		if was := old.Column(q.Column); q.Field == mapping.Publish && was != nil && was.To == q.Field && was.Values[q.Value] != "" {
			m.Answer(q, was.Values[q.Value])
		}
	}
}

// Offer is a column that the officer may publish in its own words.
type Offer struct {
	importer.Undecided
	// IsDelicate says that "all" does not mean this column: it has a mail address or something
	// sensitive, or she has kept a column of this name private before.
	IsDelicate bool
}

// Offers lists the filled columns about which nobody has decided.
func (s *Sheet) Offers() (all []Offer) {
	open := s.In.UndecidedColumns()
	if open == nil {
		return nil
	}
	private := s.privateHeads()
	for _, c := range open {
		all = append(all, Offer{c, private[table.Key(c.Column)] || slices.Contains(s.LeftOut, c.Column) || slices.Contains(s.unpublished, c.Column) || s.isDelicate(c.Column)})
	}
	return all
}

// privateHeads returns the keys of the heads that were kept private in any table of the folder.
func (s *Sheet) privateHeads() map[string]bool {
	all := s.remembered()
	for _, c := range readMap[choices](s.folder, choicesFile) {
		if m, err := mapping.Parse(choicesFile, []byte(c.Mapping)); err == nil {
			all = append(all, m)
		}
	}
	private := map[string]bool{}
	for _, m := range all {
		for _, c := range m.Columns {
			if c.To == mapping.Unused && !c.Undecided {
				private[table.Key(c.Head)] = true
			}
		}
	}
	return private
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

// keepShownWords lets the remembered mapping of a known register publish what the shipped one does.
// Its notes were not the officer's choice, because only a shipped mapping has any with a subject.
func keepShownWords(m, shipped *mapping.Mapping) {
	for i, c := range m.Columns {
		if now := shipped.Column(c.Head); c.To == mapping.Note && now != nil && now.IsShown() && now.About == c.About {
			m.Columns[i] = *now
		}
	}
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
