package tables

import (
	"maps"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file asks what only the officer knows about a table's rows, and about their technologies.

// RowsPrefix begins the id of each such question. A mapping.RowQuestion or the Key of an assumption follows.
const RowsPrefix = "rows."

// The answers to such a question. Some needs the further answers that ByColumn gives.
const (
	yes  = "yes"
	no   = "no"
	Some = "some"
	// WholeFile answers only whether the rows may be public. It stands for "public: file".
	WholeFile = "file"
)

// Rule says how the answer about rows can depend on a column.
type Rule struct {
	Columns []Choice     // each with its values as the hint
	Column  string       // the chosen one, or ""
	Values  *Question    // of that column, or nil
	Richer  words.Phrase // nil unless such a column may say more than yes or no
}

// ByColumn returns the answers by which some values of a column mean yes to a question.
func ByColumn(id, column string, values []string, isRicher bool) url.Values {
	answers := url.Values{id: {Some}, id + ".column": {column}, id + ".of": {column}, id + ".value": values}
	if isRicher {
		answers.Set(id+".richer", yes)
	}
	return answers
}

func columnChoice(head string) string { return idOf("decides\x00" + head) }

func valueChoice(value string) string { return idOf("decided\x00" + value) }

// askAboutRows asks each mapping.RowQuestion. A table that gives nothing new needs no first answer.
func (a *asker) askAboutRows() {
	if a.In.IsNamedRegister() && a.isForCommand {
		return
	}
	givesNew := a.plan == nil || !a.plan.IsCompared || a.plan.HasNewRows()
	for _, about := range mapping.RowQuestions(a.m.Rows) {
		if a.In.IsRegister() && about != mapping.Public { // It says itself whose its rows are.
			continue
		}
		q, isOpen := a.missingCounts(about)
		if q == nil {
			q, isOpen = a.rowQuestion(about), slices.Contains(a.In.OpenRowQuestions(), about)
		}
		// An answer no longer fits if the file lacks its column, or that has a new value.
		answer := a.m.RowAnswers[about]
		isUnsettled := a.In.Lacks(answer) || len(answer.NewValues(a.In.Table)) > 0
		isPreselected := slices.ContainsFunc(q.Choices, func(c Choice) bool { return c.Chosen })
		q.Needed = isOpen && givesNew && !a.IsTrial && !isPreselected || isUnsettled
		q.IsOpen = isOpen && givesNew && a.plan != nil || isUnsettled
		a.add(Rows, q)
	}
}

func (a *asker) rowQuestion(about mapping.RowQuestion) *Question {
	l, id := a.l, RowsPrefix+string(about)
	answer, isAnswered := a.m.RowAnswers[about]
	all := Choice{Value: yes, Label: l.Say("desk.option.yes"), Chosen: answer.All && !answer.IsFile}
	if c := a.m.AnsweringColumn(about); c != nil {
		all.Label, all.Chosen = l.Say("rows.as_column", "column", a.quote(c.Head)), !a.m.Restricts(about)
	}
	none := Choice{Value: no, Label: l.Say(id + ".no"), Chosen: isAnswered && !answer.All && answer.Column == ""}
	if about == mapping.Ours && a.IsSites {
		none.Label = l.Say("rows.have.no")
	}
	q := &Question{ID: id, Kind: Radio, Label: l.Say(id), Choices: []Choice{all, none}, Rule: a.rule(about)}
	if about == mapping.Public {
		q.Hint = a.saySheets()
	}
	if a.In.Lacks(answer) {
		q.Hint = l.Say("rows.lost", "column", a.quote(answer.Column))
	}
	if q.Rule != nil {
		q.Choices = append(q.Choices, Choice{Value: Some, Label: l.Say("rows.depends"), Chosen: q.Rule.Values != nil})
	}
	if _, hasRule := a.m.RuleColumn(); about == mapping.Public && !a.IsSites && (!hasRule || a.m.Restricts(about)) {
		q.Choices = append(q.Choices, Choice{Value: WholeFile, Label: l.Say("rows.public.file"), Chosen: answer.IsFile})
	}
	q.take = one(func(e *edit, value string) {
		switch {
		case value == WholeFile && about == mapping.Public:
			a.AnswerRows(e.m, about, mapping.RowAnswer{All: true, IsFile: true})
		case value == yes && a.m.AnsweringColumn(about) != nil && !answer.All && about != mapping.Public:
			delete(e.m.RowAnswers, about)
		case value == yes || value == no:
			a.AnswerRows(e.m, about, mapping.RowAnswer{All: value == yes})
		case value == Some:
			a.takeRule(e, about, e.answers.Get(id+".column"))
		default: // A program names the column at once.
			a.takeRule(e, about, value)
		}
	})
	return q
}

// saySheets names the sheets that the table is joined from, whose rows a preview may not reach. It returns nil for one.
func (a *asker) saySheets() words.Phrase {
	const most = 20
	var names []words.Phrase
	for _, sheet := range a.In.Table.Sheets {
		if sheet.Used {
			names = append(names, a.quote(sheet.Name))
		}
	}
	if len(names) < 2 {
		return nil
	}
	return a.l.Say("rows.sheets", "sheets", sayFirst(a.l, names, most))
}

// rule returns nil if no column has few enough values.
func (a *asker) rule(about mapping.RowQuestion) *Rule {
	t, answer, rule := a.In.Table, a.m.RowAnswers[about], &Rule{}
	for _, tally := range a.deciders() {
		c := Choice{Value: columnChoice(tally.Head), Label: words.Own(canonical.Clip(tally.Head, maxLabel/2), ""), Hint: tally.Say(a.l)}
		c.Chosen = answer.Column != "" && t.Column(answer.Column) == t.Column(tally.Head)
		if c.Chosen {
			rule.Column, rule.Values = c.Value, a.askValues(a.l, RowsPrefix+string(about), tally, answer.Values)
		}
		rule.Columns = append(rule.Columns, c)
	}
	if rule.Columns == nil {
		return nil
	}
	if slices.Contains(a.Fields(), about.Richer()) {
		rule.Richer = a.l.Say(RowsPrefix + string(about) + ".richer")
	}
	return rule
}

// ValuesOf asks which values mean yes to a question, for one of its rule's columns. For any other
// column it has no choices.
func (s *Sheet) ValuesOf(l *words.Language, id, column string) *Question {
	for _, tally := range s.deciders() {
		if columnChoice(tally.Head) == column {
			return s.askValues(l, id, tally, nil)
		}
	}
	return &Question{}
}

func (s *Sheet) askValues(l *words.Language, id string, tally mapping.Tally, known map[string]bool) *Question {
	q := &Question{ID: id + ".value", Topic: Rows, Kind: Checkbox, Label: l.Say(id+".tick", "column", l.Quote(words.Own(tally.Head, "")))}
	for _, counted := range tally.Values {
		isYes, isDecided := known[counted.Value]
		c := Choice{Value: valueChoice(counted.Value), Label: counted.Say(l), Chosen: isYes, IsNew: !isDecided}
		if c.IsNew && len(known) > 0 {
			c.Hint = l.Say("rows.new")
		}
		q.Choices = append(q.Choices, c)
	}
	if id == RowsPrefix+string(mapping.Public) {
		s.markDeclined(q, tally)
	}
	return q
}

// takeRule takes an answer that depends on a column. Its values count only if she was shown them.
func (a *asker) takeRule(e *edit, about mapping.RowQuestion, column string) {
	t, id := a.In.Table, RowsPrefix+string(about)
	col := slices.IndexFunc(t.Columns, func(c table.Column) bool { return columnChoice(c.Head) == column })
	if col < 0 {
		return
	}
	answer := mapping.RowAnswer{Column: t.Columns[col].Head, Values: map[string]bool{}}
	if was := e.m.RowAnswers[about]; t.Column(was.Column) == col { // A value may come back in a later year.
		maps.Copy(answer.Values, was.Values)
	}
	a.AnswerRows(e.m, about, answer)
	if e.answers.Get(id+".of") != column {
		return
	}
	for _, c := range mapping.TallyOf(t, col).Values {
		answer.Values[c.Value] = slices.Contains(e.answers[id+".value"], valueChoice(c.Value))
	}
	if e.answers.Has(id+".richer") && slices.Contains(a.Fields(), about.Richer()) {
		a.Enrich(e.m, about)
	}
}

// missingCounts returns what the question Devices asks of a list whose column of counts has no number
// for some rows. It returns nil for any other list or question.
func (a *asker) missingCounts(about mapping.RowQuestion) (_ *Question, isOpen bool) {
	if about != mapping.Devices || a.m.Restricts(about) {
		return nil, false
	}
	unanswered := *a.m
	unanswered.RowAnswers = nil
	rows := unanswered.Uncounted(a.In.Table)
	if rows == nil {
		return nil, false
	}
	counts := a.m.Columns[slices.IndexFunc(a.m.Columns, func(c mapping.Column) bool { return c.To == mapping.SiteUnits })]
	areOne := a.m.RowAnswers[about].All
	areUnknown := !areOne && (counts.Sure || counts.Seen)
	q := &Question{ID: RowsPrefix + string(about), Kind: Radio, Label: a.l.Say("ask.uncounted", "column", a.quote(counts.Head), "rows", a.l.Number(len(rows)))}
	q.Choices = []Choice{{Value: yes, Label: a.l.Say("desk.option.yes"), Chosen: areOne}, {Value: no, Label: a.l.Say("ask.uncounted.no"), Chosen: areUnknown}}
	q.take = one(func(e *edit, value string) {
		switch c := e.m.Column(counts.Head); {
		case c.To != mapping.SiteUnits: // She has just given the column another meaning.
		case value == yes:
			a.AnswerRows(e.m, about, mapping.RowAnswer{All: true})
		case value == no: // A plain no would also drop the numbers that the file has.
			delete(e.m.RowAnswers, about)
			c.Vouch()
		}
	})
	return q, !areOne && !areUnknown
}

// askTechnologies asks about the technologies that the new rows name. What stays open is asked before signing.
func (a *asker) askTechnologies() {
	a.askWhichAreSystems()
	if a.plan == nil {
		return
	}
	for _, use := range a.plan.uses {
		a.add(Technologies, a.use(use))
	}
}

func (a *asker) use(use assumption.Assumption) *Question {
	isUsed, isAnswered := a.m.Uses[use.Use()]
	q := AskAssumed(a.l, use)
	q.Choices[0].Chosen, q.Choices[1].Chosen = isUsed, isAnswered && !isUsed
	q.Needed, q.IsOpen = false, !isAnswered
	q.take = one(func(e *edit, value string) {
		if value == yes || value == no {
			e.m.AnswerUse(use.Use(), value == yes)
		}
	})
	return q
}

// AskAssumed asks for a yes or a no to what an import has assumed.
func AskAssumed(l *words.Language, assumed assumption.Assumption) *Question {
	q := &Question{ID: RowsPrefix + assumed.Key(), Kind: Radio, Label: assumed.Ask(l), Needed: true, IsOpen: true}
	q.Choices = []Choice{{Value: yes, Label: l.Say("desk.option.yes")}, {Value: no, Label: l.Say("rows.no")}}
	if assumed.Question == assumption.Uses {
		q.Hint = l.Quote(words.Own(assumed.Quote, ""))
	}
	return q
}

// askWhichAreSystems asks about the data uses that name a technology. Each has a part that asks
// whether it uses that. One that does is a system too, because only a system can have the code.
func (a *asker) askWhichAreSystems() {
	q := &Question{ID: "systems", Kind: Checkbox, Label: a.l.Say("desk.ask.systems"), Hint: a.l.Say("desk.ask.systems.hint")}
	for _, name := range a.m.Systems {
		q.Choices = append(q.Choices, Choice{Value: name, Label: words.Own(name, ""), Chosen: true})
	}
	for _, o := range a.OfferedSystems() {
		if len(q.Choices) >= maxChoices {
			break
		}
		q.Choices = append(q.Choices, Choice{Value: o.Name, Label: words.Own(o.Name, ""), Hint: words.Own(o.Sentence, "")})
		use := assumption.Assumption{Question: assumption.Uses, Row: o.Name, Technology: o.Technology, Quote: o.Sentence}
		part := a.use(use)
		part.IsOpen = part.IsOpen && a.isFirstTime()
		part.take = one(func(e *edit, value string) {
			e.m.AnswerUse(use.Use(), value == yes)
			if value == yes {
				e.m.Systems = append(e.m.Systems, o.Name)
			}
		})
		q.Parts = append(q.Parts, part)
	}
	q.take = func(e *edit, names []string) error {
		e.m.Systems = slices.Clone(names)
		return nil
	}
	if q.Choices != nil {
		a.add(Technologies, q)
	}
}
