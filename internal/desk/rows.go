package desk

import (
	"errors"
	"maps"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file asks what only the officer knows about a table: see templates/rows.html.

// rowsField begins the name of each such question in a form.
const rowsField = "rows."

// someRows is the answer that depends on the column in the question's menu.
const someRows = "some"

// rowQuestion is a mapping.RowQuestion on the page.
type rowQuestion struct {
	setting
	Columns []choice     // on which the answer can depend
	Values  *setting     // of the chosen column, or nil
	Richer  words.Phrase // nil unless that column may say more
	Column  string       // the choice that Values belong to
}

func columnChoice(head string) string { return elementID("decides\x00" + head) }

func valueChoice(value string) string { return elementID("decided\x00" + value) }

// addRowQuestions adds the questions about the rows. A table that gives nothing new needs no first answer.
func (p *columnsPage) addRowQuestions(givesNew bool) {
	s := p.sheet
	if s.In.IsRegister() || s.IsTrial {
		return
	}
	columns, open, unsettled := mapping.Deciders(s.In.Table), s.In.OpenRowQuestions(), s.Unsettled()
	for _, q := range mapping.RowQuestions(s.In.Mapping.Rows) {
		shown := p.rowQuestion(q, columns)
		shown.Needed = givesNew && slices.Contains(open, q) || slices.Contains(unsettled, q)
		p.isUnanswered = p.isUnanswered || shown.Needed
		p.RowQuestions = append(p.RowQuestions, shown)
	}
}

func (p *columnsPage) rowQuestion(q mapping.RowQuestion, columns []mapping.Tally) *rowQuestion {
	in, id := p.sheet.In, rowsField+string(q)
	answer, isAnswered := in.Mapping.RowAnswers[q]
	yes := choice{Value: "yes", Label: p.Say("desk.option.yes"), Chosen: answer.All}
	if c := in.Mapping.AnsweringColumn(q); c != nil {
		yes.Label = p.Say("rows.as_column", "column", p.quote(c.Head))
		yes.Chosen = !in.Mapping.Restricts(q)
	}
	no := choice{Value: "no", Label: p.Say(id + ".no"), Chosen: isAnswered && !answer.All && answer.Column == ""}
	if q == mapping.Ours && p.sheet.IsSites {
		no.Label = p.Say("rows.have.no")
	}
	out := &rowQuestion{setting: setting{Name: id, Label: p.Say(id), Choices: []choice{yes, no}}}
	if in.Lacks(answer) {
		out.Hint = p.Say("rows.lost", "column", p.quote(answer.Column))
	}
	for _, c := range columns {
		option := choice{Value: columnChoice(c.Head), Label: p.Say("pages.pair", "name", words.Own(canonical.Clip(c.Head, maxCell), ""), "value", c.Say(p.Language))}
		option.Chosen = answer.Column != "" && in.Table.Column(answer.Column) == in.Table.Column(c.Head)
		out.Columns = append(out.Columns, option)
		if option.Chosen {
			out.Column = option.Value
			out.Values = p.ticks(q, c)
		}
	}
	if columns != nil {
		out.Choices = append(out.Choices, choice{Value: someRows, Label: p.Say("rows.depends"), Chosen: out.Values != nil})
	}
	if slices.Contains(p.sheet.Fields(), q.Richer()) {
		out.Richer = p.Say(id + ".richer")
	}
	return out
}

// ticks asks for the values of a column that mean yes.
func (p *columnsPage) ticks(q mapping.RowQuestion, column mapping.Tally) *setting {
	id, known := rowsField+string(q), p.sheet.In.Mapping.RowAnswers[q].Values
	s := &setting{Label: p.Say(id+".tick", "column", p.quote(column.Head))}
	for _, c := range column.Values {
		yes, isDecided := known[c.Value]
		tick := choice{Value: valueChoice(c.Value), Label: c.Say(p.Language), Chosen: yes}
		if !isDecided && len(known) > 0 {
			tick.Hint = p.Say("rows.new")
		}
		s.Choices = append(s.Choices, tick)
	}
	return s
}

// takeRowAnswers takes the answers about the rows.
func (s *sheet) takeRowAnswers(form url.Values, m *mapping.Mapping) {
	for _, q := range mapping.RowQuestions(m.Rows) {
		switch sent := form.Get(rowsField + string(q)); {
		case sent == "yes" && s.In.Mapping.AnsweringColumn(q) != nil && !m.RowAnswers[q].All:
			delete(m.RowAnswers, q)
		case sent == "yes" || sent == "no":
			s.AnswerRows(m, q, mapping.RowAnswer{All: sent == "yes"})
		case sent == someRows:
			s.takeTicks(form, m, q, form.Get(rowsField+string(q)+".column"))
		case sent != "": // A program names the column at once.
			s.takeTicks(form, m, q, sent)
		}
	}
}

// takeTicks takes an answer that depends on a column. Its values count only if the page showed them.
func (s *sheet) takeTicks(form url.Values, m *mapping.Mapping, q mapping.RowQuestion, column string) {
	t, id := s.In.Table, rowsField+string(q)
	col := slices.IndexFunc(t.Columns, func(c table.Column) bool { return columnChoice(c.Head) == column })
	if col < 0 {
		return
	}
	answer := mapping.RowAnswer{Column: t.Columns[col].Head, Values: map[string]bool{}}
	if was := m.RowAnswers[q]; t.Column(was.Column) == col { // A value may come back in a later year.
		maps.Copy(answer.Values, was.Values)
	}
	s.AnswerRows(m, q, answer)
	if form.Get(id+".of") != column {
		return
	}
	for _, c := range mapping.TallyOf(t, col).Values {
		answer.Values[c.Value] = form.Get("again") == id || slices.Contains(form[id+".value"], valueChoice(c.Value))
	}
	if form.Has(id+".richer") && form.Get("again") != id && slices.Contains(s.Fields(), q.Richer()) {
		s.Enrich(m, q)
	}
}

// askAssumed puts a question that takes a yes or a no. chosen may be empty.
func askAssumed(l *words.Language, a assumption.Assumption, chosen string) *setting {
	s := &setting{Kind: "radio", Name: rowsField + a.Key(), Label: a.Ask(l), Needed: chosen == ""}
	s.Choices = []choice{
		{Value: "yes", Label: l.Say("desk.option.yes"), Chosen: chosen == "yes"},
		{Value: "no", Label: l.Say("rows.no"), Chosen: chosen == "no"},
	}
	if a.Question == assumption.Uses {
		s.Hint = l.Quote(words.Own(a.Quote, ""))
	}
	return s
}

// addUses asks about the technologies that the new rows name. What stays open is asked before signing.
func (p *columnsPage) addUses() {
	p.sheet.uses = p.result.drafts.Uses
	for _, a := range p.result.drafts.Uses {
		chosen := ""
		if yes, isAnswered := p.sheet.In.Mapping.Uses[a.Use()]; isAnswered {
			chosen = map[bool]string{true: "yes", false: "no"}[yes]
		}
		p.Uses = append(p.Uses, askAssumed(p.Language, a, chosen))
	}
}

func (s *sheet) takeUses(form url.Values, m *mapping.Mapping) {
	for _, a := range s.uses {
		if sent := form.Get(rowsField + a.Key()); sent != "" {
			m.AnswerUse(a.Use(), sent == "yes")
		}
	}
}

// Assumed returns the questions that the draft's import has left open.
func (f *file) Assumed() (all []*setting) {
	for _, a := range assumption.Of(f.Batch.Drafts) {
		all = append(all, askAssumed(f.Language, a, f.R.PostFormValue(rowsField+a.Key())))
	}
	return all
}

var errUnanswered = errors.New("a question about the table has no answer")

// answersIn returns an office.Office.Ask that reads the form of the page before signing.
func answersIn(form url.Values) func(*office.Source, assumption.Assumption) (bool, error) {
	return func(_ *office.Source, a assumption.Assumption) (bool, error) {
		sent := form.Get(rowsField + a.Key())
		if sent == "" {
			return false, errUnanswered
		}
		return sent == "yes", nil
	}
}
