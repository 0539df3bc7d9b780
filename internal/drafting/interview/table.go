package interview

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Table is a file with many systems, such as an import. Each row is a system with its data uses,
// an imported service, or an imported data use that stands alone.
type Table []*Batch

// Table returns the batch's rows, or nil if it is no import, no completion of one, and not about several new systems. A row's other
// records must be about its own system. Otherwise its answers could come from a decoy.
func (b *Batch) Table() (t Table) {
	isOther := func(d *draft.Draft) bool {
		isPart := d.Kind() == declaration.DataUse || d.Kind() == declaration.Assessment && d.Provenance.Imported()
		return d.Operation != declaration.Publish && (b.changing || !b.Completes(d)) || !isSystemOrService(d) && !isPart
	}
	isLinked := map[string]bool{}
	for _, d := range b.Drafts {
		for _, name := range declaration.DataUses(d.Body) {
			isLinked[name] = true
		}
	}
	isRow := func(d *draft.Draft) bool {
		return isSystemOrService(d) || d.Kind() == declaration.DataUse && d.Body.GetSourceId() != "" && !isLinked[cmp.Or(d.Target, d.Nickname())]
	}
	if !isRow(b.Drafts[0]) || slices.ContainsFunc(b.Drafts, isOther) {
		return nil
	}
	nicknames := map[string]bool{}
	for _, d := range b.Drafts {
		if nicknames[d.Nickname()] = true; isRow(d) {
			t = append(t, &Batch{city: b.city, l: b.l, nicknames: nicknames})
		}
		row := t[len(t)-1]
		if !isRow(d) && !belongsTo(d, row.Drafts[0]) {
			return nil
		}
		row.Drafts = append(row.Drafts, d)
	}
	if len(t) == 1 && !b.Drafts[0].Provenance.Imported() && !b.Changes() {
		return nil
	}
	return t
}

// isSystemOrService reports whether a draft is a system, or a service that comes from a table.
func isSystemOrService(d *draft.Draft) bool {
	return d.Kind() == declaration.Deployment || d.Kind() == declaration.Service && d.Body.GetSourceId() != ""
}

// belongsTo reports whether a system links to a data use, or whether an assessment covers nothing but the system and its data.
func belongsTo(part, system *draft.Draft) bool {
	uses := declaration.DataUses(system.Body)
	if part.Kind() == declaration.DataUse {
		return slices.Contains(uses, cmp.Or(part.Target, part.Nickname()))
	}
	return !slices.ContainsFunc(part.Body.GetAssessment().GetCovers(), func(covered string) bool {
		return covered != system.Nickname() && !slices.Contains(uses, covered)
	})
}

// imported reports whether the drafts come from a register or a spreadsheet. That stays true after Adopt, so the desk does not
// present the officer's answers as its own assumptions.
func (b *Batch) imported() bool {
	d := b.Drafts[0]
	return d.Provenance.Imported() || b.isCompletion() || d.Operation == declaration.Publish && d.Body.GetSourceId() != ""
}

// DataUses counts the rows that are data uses.
func (t Table) DataUses() int { return t.Count(declaration.DataUse) }

// Count counts the rows that are records of one kind.
func (t Table) Count(kind declaration.Kind) (n int) {
	for _, row := range t {
		if row.Drafts[0].Kind() == kind {
			n++
		}
	}
	return n
}

// Batch returns all rows as one batch. The table must not be empty.
func (t Table) Batch() *Batch {
	b := &Batch{city: t[0].city, l: t[0].l}
	for _, row := range t {
		b.Drafts = append(b.Drafts, row.Drafts...)
	}
	return b
}

// Column is a question that some rows have not answered.
type Column struct {
	*Question
	// Rows has that question for each of these rows, by their places in the table.
	Rows map[int]*Question
	// Step says how far into the interview an open question is, from 1 to Steps.
	Step  int
	topic string // the name of the question or group that it stands under
}

// Steps is the number of steps in which a table is completed.
const Steps = 6

// stepOf returns the step of one of a system's pages. Systems have different pages, and answers add some, so a page's place won't do.
func stepOf(page string) int {
	return cmp.Or(map[string]int{"what": 1, "reach": 2, "sees": 2, "measures": 2, "uses": 2, "plates": 3, "data": 3, "access": 4, "refuse": 5}[page], Steps)
}

// IsList reports whether a cell must take several answers. For the other questions with many, one is usual, and a row's own page
// takes more.
func (q *Question) IsList() bool { return q.id == "categories" || q.id == "rights" }

// Settle fills in what follows from each row's answers.
func (t Table) Settle() {
	for _, row := range t {
		if row.derived == nil {
			row.derived = row.settle(row.derive())
		}
	}
}

// Columns returns the questions that are open in any row, in the order of the interview.
func (t Table) Columns() (out []Column) {
	for _, alike := range t.byShape() {
		row := t[alike[0]]
		if row.IsCopied() {
			continue
		}
		for _, p := range row.Pages() {
			for _, top := range p.Questions {
				for _, q := range row.Open(&Page{Questions: []*Question{top}}) {
					out = row.addCells(out, q, alike...)
					if newest := &out[len(out)-1]; newest.Step == 0 {
						newest.Step, newest.topic = stepOf(p.ID), top.Name
					}
				}
			}
		}
	}
	slices.SortStableFunc(out, func(a, b Column) int { return a.Step - b.Step })
	return out
}

// PurposeColumn returns the open question what a system does, for the rows that say nothing of
// their purpose. It returns nil if there are none. open is what Columns has returned.
func (t Table) PurposeColumn(open []Column) []Column {
	at := slices.IndexFunc(open, func(c Column) bool { return c.Name == "deployment.summary" })
	if at < 0 {
		return nil
	}
	c := open[at]
	c.Rows = maps.Clone(c.Rows)
	maps.DeleteFunc(c.Rows, func(i int, _ *Question) bool {
		return t[i].has("deployment.purpose_text") || t[i].has("deployment.purpose") || t[i].hasCell("purpose", "summary")
	})
	if len(c.Rows) == 0 {
		return nil
	}
	return []Column{c}
}

// FirstColumns returns at most n columns for one page. It keeps a step together, or else a topic. A draft can't hold the answer
// "nothing else" without the rest of its step, and the desk would guess the second half of a topic, such as a store's country.
func FirstColumns(all []Column, n int) []Column {
	if len(all) <= n {
		return all
	}
	step := slices.IndexFunc(all, func(c Column) bool { return c.Step == all[n].Step })
	topic := slices.IndexFunc(all, func(c Column) bool { return c.topic == all[n].topic })
	return all[:cmp.Or(step, topic, n)]
}

// addCells puts a question of some rows into its column. b is one of these rows.
func (b *Batch) addCells(columns []Column, q *Question, rows ...int) []Column {
	// That option needs a second answer at once, for which a cell has no room.
	if q.id == "assessed" && firstOf(b.Answer(q)) != "done" {
		q.Options = slices.DeleteFunc(q.Options, func(o *Option) bool { return o.Value == "done" })
	}
	if q.id == "purpose" && q.Searchable { // A cell has no search.
		b.offer(q, allTerms(b.describe(q.path)))
		q.Searchable = false
	}
	at := slices.IndexFunc(columns, func(c Column) bool { return c.Name == q.Name })
	if at < 0 {
		at, columns = len(columns), append(columns, Column{Question: q, Rows: map[int]*Question{}})
	}
	for _, i := range rows {
		columns[at].Rows[i] = q
	}
	return columns
}

// Tally is an answer that some rows have.
type Tally struct {
	Page, Name string // of its question
	Question   words.Phrase
	Values     []words.Phrase
	From       words.Phrase // nil unless the desk has filled it in on the page Facts, for all these rows
	Rows       []int

	asked []*Question // of each of the rows
}

// Tallies returns the answers of all rows, each different one once, by question. It leaves out the rows' names.
func (t Table) Tallies() (out []Tally) {
	type key struct{ question, answer string }
	places, order := map[key]int{}, map[string]int{}
	for _, alike := range t.byShape() {
		pages := t[alike[0]].Pages()
		for _, i := range alike {
			row, filled := t[i], t[i].filledIn()
			for _, p := range pages {
				for _, q := range p.Questions {
					if q.Name == "deployment.name" || q.Name == "data_use.name" || q.Name == "service.name" {
						continue
					}
					tally := Tally{Page: p.ID, Name: q.Name, Question: q.Label, Values: row.Told(q)}
					if tally.Values == nil {
						continue
					}
					if p.ID == Facts {
						tally.From = sourceIn(filled, q)
					}
					k := key{q.Name, joined(tally.Values)}
					if _, known := places[k]; !known {
						places[k], out = len(out), append(out, tally)
						order[q.Name] = cmp.Or(order[q.Name], len(out))
					}
					same := &out[places[k]]
					if tally.From == nil {
						same.From = nil
					}
					same.Rows, same.asked = append(same.Rows, i), append(same.asked, q)
				}
			}
		}
	}
	slices.SortStableFunc(out, func(a, b Tally) int { return order[a.Name] - order[b.Name] })
	return out
}

func joined(phrases []words.Phrase) string {
	var all strings.Builder
	for _, p := range phrases {
		for _, span := range p {
			all.WriteString(span.Text)
		}
		all.WriteByte('\n')
	}
	return all.String()
}

// ColumnsOf returns the columns that change a tally's answer in all its rows: its question, and those that belong to it.
func (t Table) ColumnsOf(tally Tally) (out []Column) {
	var add func(i int, questions []*Question)
	add = func(i int, questions []*Question) {
		for _, q := range questions {
			answer := t[i].Answer(q)
			if q.Widget != Group && q.id != "start.unknown" {
				out = t[i].addCells(out, q, i)
			}
			add(i, q.Beside)
			for _, o := range q.Options {
				if slices.Contains(answer, o.Value) {
					add(i, o.Then)
				}
			}
		}
	}
	for n, i := range tally.Rows {
		add(i, tally.asked[n:n+1])
	}
	return out
}

// fileLaw is the field under which an import keeps a row's legal basis.
const fileLaw = "data_use.legal_basis"

// FileSays returns what the imported file says about a question that it could not answer, or "".
func (b *Batch) FileSays(q *Question) string {
	const most = 200
	if q.id == "can" {
		var labels []string
		for _, t := range b.city.watched.Unticked(b.Drafts[0].Body.GetDeployment()) {
			labels = append(labels, t.Label(b.l.Tag()))
		}
		return strings.Join(labels, ", ")
	}
	field := map[string]string{"assessed": "deployment.assessments", "law.basis": fileLaw, "law.citation": fileLaw}[q.id]
	if field == "" || strings.HasPrefix(q.path, "data_use.storage") {
		field = q.path
	}
	said := b.Drafts[0].SourceSays(field)
	for _, d := range b.Drafts { // A published row has only its words.
		for _, c := range declaration.Words(d.Body) {
			if path := c.Path(d.Body); path != "" && strings.HasPrefix(field, path) {
				said = cmp.Or(said, c.Head+": "+c.Value)
			}
		}
	}
	if q.id == "purpose" {
		said = cmp.Or(said, b.first("data_use.purposes[0].text"))
	}
	return clip(clean(said), most)
}

// TakesUnknown reports whether a cell may answer the question with a question mark.
func (q *Question) TakesUnknown() bool { return q.id == "start" }

// Cell names one row's answer to one column, by their places.
type Cell struct{ Column, Row int }

// Take gives the rows their answers to some columns. sent returns what was typed or chosen for a
// cell, or nil. Take returns what is wrong with the answers that it could not take.
func (t Table) Take(columns []Column, sent func(Cell) []string) map[Cell]words.Phrase {
	mistakes, known := map[Cell]words.Phrase{}, readings{}
	for i, row := range t {
		before, changed := row.derived, false
		for n, c := range columns {
			q := c.Rows[i]
			if q == nil {
				continue
			}
			texts := sent(Cell{n, i})
			if texts == nil {
				continue
			}
			if before == nil {
				before = row.derive()
			}
			if problem := row.takeCell(q, texts, known); problem != "" {
				mistakes[Cell{n, i}] = row.sayProblem(problem, texts)
			} else {
				changed = true
			}
		}
		if changed {
			row.derived = row.settle(before)
		}
	}
	return mistakes
}

// readings remembers how answers were understood, because most rows get the same ones.
type readings map[typed]reading

type typed struct {
	q         *Question
	sent, old string
}

type reading struct {
	values  []string
	problem string
}

// takeCell gives one question an answer. It returns the id of a message that says what is wrong
// with that, or "".
func (b *Batch) takeCell(q *Question, sent []string, known readings) (problem string) {
	isUnknown := q.TakesUnknown() && slices.Contains([]string{"?", "؟", "？"}, clean(firstOf(sent)))
	if isUnknown {
		sent = nil
	}
	old := b.Answer(q)
	key := typed{q, strings.Join(sent, "\x00"), firstOf(old)}
	r, ok := known[key]
	if !ok {
		r.values, r.problem = (&filling{Batch: b, form: Form{q.Name: sent}}).read(q)
		known[key] = r
	}
	if r.problem != "" {
		return r.problem
	}
	// An empty list reads as "none" once the answer beside it is given, and the record does not say so yet.
	if len(old) != len(r.values) || slices.Contains(r.values, none) || digest(q, old) != digest(q, r.values) {
		b.apply(q, r.values)
	}
	if q.TakesUnknown() {
		b.put(q.Beside[0].Options[0].sets[0], isUnknown)
	}
	return ""
}

// RowOf returns the row of each record of Batch.
func (t Table) RowOf() (rows []int) {
	for i, row := range t {
		rows = append(rows, slices.Repeat([]int{i}, len(row.Drafts))...)
	}
	return rows
}

// State says how far a row is from being the city's own, complete declaration.
type State struct {
	// Answered says that no question is open.
	Answered bool
	// Lacks says what an answered row still lacks, or is nil.
	Lacks words.Phrase
}

// IsComplete reports whether the row can be the city's own declaration.
func (s State) IsComplete() bool { return s.Answered && s.Lacks == nil }

// IsComplete reports whether all rows are, as they stand.
func (t Table) IsComplete() bool {
	open := t.Columns()
	return open == nil && !slices.ContainsFunc(t.States(open), func(s State) bool { return !s.IsComplete() })
}

// States returns the state of each row. open is what Columns has returned.
func (t Table) States(open []Column) []State {
	states := make([]State, len(t))
	var answered []int
	for i := range t {
		if !slices.ContainsFunc(open, func(c Column) bool { return c.Rows[i] != nil }) {
			states[i].Answered, answered = true, append(answered, i)
		}
	}
	// A row that can't be numbered keeps the rules from running, so the others are checked again.
	for ran := false; !ran && len(answered) > 0; {
		var some Table
		for _, i := range answered {
			some = append(some, t[i])
		}
		var problems []Problem
		all := some.Batch()
		problems, ran = all.checkRules()
		rowOf := some.RowOf()
		for _, p := range problems {
			row := answered[rowOf[p.Record]]
			staysImported := t[row].IsCopied() || all.Drafts[p.Record].Kind() == declaration.Assessment
			if s := &states[row]; s.Lacks == nil && (p.Blocks || p.Incomplete && !staysImported) {
				s.Lacks = p.Text
			}
		}
		answered = slices.DeleteFunc(answered, func(i int) bool { return states[i].Lacks != nil })
	}
	return states
}

// IsShortened reports whether a row's name, summary or purpose ends as an import leaves a text that was too long. A summary
// does not count if the purpose has all of it.
func (b *Batch) IsShortened() bool {
	purpose := b.first("deployment.purpose_text")
	return slices.ContainsFunc([]string{"name", "summary", "purpose_text"}, func(field string) bool {
		start, isCut := strings.CutSuffix(b.first("deployment."+field), "…")
		return isCut && (field != "summary" || !strings.HasPrefix(purpose, start))
	})
}

// IsAdoptable reports whether a row is the city's, and still marked as imported.
func (b *Batch) IsAdoptable() bool { return b.Drafts[0].Provenance == declaration.ImportedByCity }

// Adopt makes an imported row the city's own declaration. An assessment stays an import, because a
// table says little more of it than that it exists.
func (b *Batch) Adopt() {
	if b.IsCopied() {
		return
	}
	for _, d := range b.Drafts {
		if d.Kind() != declaration.Assessment {
			d.Provenance = declaration.CityOwn
			d.Unknown = slices.DeleteFunc(d.Unknown, func(u draft.Unknown) bool { return !assumption.IsNote(u) })
		}
	}
}

// IsCopied reports whether a row is another owner's system. The city can't answer for that, so it is
// asked nothing, and nothing is filled in.
func (b *Batch) IsCopied() bool { return b.Drafts[0].Provenance == declaration.ImportedByOthers }

// Begin gives an imported row what a new system of its type begins with. taken reports whether a
// nickname is in use elsewhere.
func (b *Batch) Begin(taken func(string) bool) {
	if !b.isCamera() || b.IsCopied() {
		return
	}
	if !b.has("deployment.tech") {
		b.set("deployment.tech", watching[0])
	}
	if use := spelling.Slug(b.Drafts[0].Nickname()) + "-data"; taken(use) {
		b.nicknames[use] = true
	}
	b.useData(true)
}

// Of returns a batch of new drafts.
func Of(city *City, l *words.Language, drafts []*draft.Draft) *Batch {
	return &Batch{Drafts: drafts, city: city, l: l}
}

// IsAnswered reports whether no question is open.
func (b *Batch) IsAnswered() bool {
	return !slices.ContainsFunc(b.Pages(), func(p *Page) bool { return len(b.Open(p)) > 0 })
}
