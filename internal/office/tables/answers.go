package tables

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

// This file decides for which table an answer about rows holds. The folder recalls answers by a
// table's heads, but two bodies may fill in one template. A rule by column fits both. A plain yes or
// no is about the rows that she saw, so a person is asked again for a table that has other ones.

// answers is what a sheet knows of where its answers about rows come from.
type answers struct {
	hasMapping bool // a file of a mapping was used
	// recalled has the plain answers that the folder has given, until a plan tells whose they are.
	recalled []mapping.RowQuestion
	// isAnother says that the folder knows another table with these heads.
	isAnother bool
	// forgotten is nil unless the recalled answers were another table's. It then has them.
	forgotten map[mapping.RowQuestion]mapping.RowAnswer
	// isSorted says that a plan has told this table from others, and hasPublished what it has found.
	isSorted, hasPublished bool
}

// noteRecalled keeps which plain answers the sheet has from the folder, and not from a mapping that
// the officer has named.
func (s *Sheet) noteRecalled(named *mapping.Mapping) {
	s.recalled = nil
	first := readMap[choices](s.folder, choicesFile)[s.key(s.firstHeads)]
	s.isAnother = slices.Contains(first.Others, workspace.NameOf(s.Name))
	for q, a := range s.In.Mapping.RowAnswers {
		if _, isNamed := named.RowAnswers[q]; !isNamed && a.Column == "" {
			s.recalled = append(s.recalled, q)
		}
	}
}

// AnswerRows puts a person's answer into a mapping of the sheet. Her first plain yes to publishing
// covers the rows that she has seen, and no later ones. If a table has published rows, a script may be
// updating it, and she has not asked to stop that.
func (s *Sheet) AnswerRows(m *mapping.Mapping, q mapping.RowQuestion, a mapping.RowAnswer) {
	was, wasAnswered := m.RowAnswers[q]
	if was.All != a.All || was.Column != a.Column {
		s.recalled = slices.DeleteFunc(s.recalled, func(other mapping.RowQuestion) bool { return other == q })
	}
	m.AnswerRows(q, a)
	if q == mapping.Public && a.All && !wasAnswered && !s.hasPublished {
		m.AsksPublic = true
	}
}

// consent says which new rows of an update need a yes of their own.
func (s *Sheet) consent() update.Consent {
	m := s.In.Mapping
	_, isAnswered := m.RowAnswers[mapping.Public]
	switch {
	case s.HasPerson:
		return update.ByTick
	case m.AsksPublic && !m.Restricts(mapping.Public):
		return update.Reserved
	case isAnswered || s.In.IsRegister():
		return update.Given
	}
	return update.Assumed
}

// forgetOthersAnswers drops the plain answers that the folder has from another table, and reports
// whether there were any. p is the sheet's first plan.
func (s *Sheet) forgetOthersAnswers(p *Plan) bool {
	recall := s.recallRows(p)
	s.isSorted, s.hasPublished = true, p.Known > 0 || !p.IsCompared && recall.IsCompared
	hasPrivateDraft := slices.ContainsFunc(p.Private, func(row update.Row) bool { return row.State != update.New })
	if s.hasPublished || hasPrivateDraft || recall.IsCompared || recall.IsImported {
		return false
	}
	_, hasChoices := readMap[choices](s.folder, choicesFile)[s.key(s.firstHeads)]
	if (s.hasMapping || s.saved != nil) && !hasChoices { // She has written that file for this table.
		return false
	}
	s.isAnother = s.isAnother || hasChoices || recall.HasHeads
	s.IsFamiliar = s.IsFamiliar && s.recalled == nil
	s.forgotten = map[mapping.RowQuestion]mapping.RowAnswer{}
	for _, q := range s.recalled {
		if a, isAnswered := s.In.Mapping.RowAnswers[q]; isAnswered {
			s.forgotten[q] = a
		}
		delete(s.In.Mapping.RowAnswers, q)
	}
	return s.recalled != nil
}

// LeaveToScript says that no person reads the sheet after all. A script gets the folder's answers by the heads alone.
func (s *Sheet) LeaveToScript() {
	for q, a := range s.forgotten {
		if _, isAnswered := s.In.Mapping.RowAnswers[q]; !isAnswered {
			s.In.Mapping.AnswerRows(q, a)
		}
	}
	s.HasPerson, s.forgotten = false, nil
}

func (s *Sheet) recallRows(p *Plan) update.Recall {
	if p.Known > 0 || s.IsSites {
		return update.Recall{}
	}
	memory, _ := s.memory() // An update reports a memory that can't be read.
	drafts := p.whole
	if !p.isWhole {
		drafts = p.Systems()
	}
	return update.RecallOf(memory, s.In, drafts)
}

// withAnswersOf returns the sheet's mapping with the plain answers of the table that came first.
func (s *Sheet) withAnswersOf(first choices) *mapping.Mapping {
	m := s.In.Mapping.Clone()
	old, err := first.parse()
	if err != nil {
		old = &mapping.Mapping{}
	}
	m.AsksPublic = old.AsksPublic
	for _, q := range mapping.RowQuestions(mapping.Places) {
		isHeldAnyway := q == mapping.Public && old.AsksPublic
		if m.RowAnswers[q].Column != "" && !isHeldAnyway {
			continue
		}
		delete(m.RowAnswers, q)
		if a, isAnswered := old.RowAnswers[q]; isAnswered {
			m.AnswerRows(q, a)
		}
	}
	return m
}
