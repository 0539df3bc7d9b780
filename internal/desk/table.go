package desk

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Bounds of the table on one page. The answer for all also goes to the rows that are not shown.
const (
	maxColumns = 4
	maxRows    = 500
	// maxStacked bounds the questions of a table with one row, which stand below each other.
	maxStacked = 12
	// fewRows is how many rows leave the button below them in sight.
	fewRows = 4
)

// tablePage is the data of templates/table.html.
type tablePage struct {
	*file
	Seal     string
	Heads    []*tableCell
	Rows     []tableRow
	Stuck    []tableRow // rows without an open question that still lack something
	Ready    []tableRow
	Complete int // how many rows are; Ready lists only the first
	Ahead    int // how many unfinished rows have answered the page's first question
	Action   string
	Now      words.Phrase // the answer that is being changed, or nil
	Step     words.Phrase // how far the officer is, or nil
	Only     *link        // the row of a table that has no other
	// Continues says that the officer comes from the page before, and has read what they share.
	Continues bool
	// IsShort says that the page asks only what the rows need before they are signed as an import.
	IsShort bool
}

type tableRow struct {
	link
	Note  words.Phrase
	Cells []*tableCell // nil where the row has its answer
}

// tableCell is the field of one question in one row, or for all rows.
type tableCell struct {
	Name           string
	Label, Mistake words.Phrase
	Of             words.Phrase // its row and its question, which tell its boxes from the others
	Hint           words.Phrase
	All            bool // it is the cell for all rows
	Many           bool // several choices may be taken
	Value          string
	Choices        []choice      // to tick, if Many is set
	Options, Units template.HTML // of menus
}

// table completes many systems at once: one answer for all, and then the exceptions.
func (v *visit) table() error {
	name := v.R.PathValue("name")
	if v.desk.folder().IsSigned(name) {
		return v.GoTo(v.Link("/drafts/" + name + "/check"))
	}
	f, err := v.openRow(name, v.R.URL.Query().Get("row"), whileWriting, false)
	if err != nil {
		return err
	}
	if !f.IsTable() {
		return v.GoTo(f.Link(""))
	}
	p := &tablePage{file: f, Seal: sealOf(f.content), Action: v.desk.base + v.Here()}
	p.Continues = v.R.URL.Query().Has("saved")
	p.IsShort = v.R.URL.Query().Has(onlyPurpose)
	columns, err := p.columns()
	switch {
	case err != nil:
		return err
	case p.IsShort && columns == nil:
		return v.GoTo(f.Link(""))
	case !v.Posted():
		f.keep(false)
		return p.show(http.StatusOK, columns, nil)
	case v.R.PostFormValue("seal") != p.Seal: // The rows may have been reordered.
		v.Trouble, v.R.PostForm = &frame.Trouble{Text: v.Say("desk.error.changed")}, nil
		return p.show(http.StatusConflict, columns, nil)
	case v.R.PostForm.Has("ready"):
		return f.splitOffReady()
	case v.R.PostForm.Has("ahead") && len(columns) > 0:
		return f.splitOff("-part", "/table", func(i int) bool { return f.isAhead(i, columns[0]) })
	}
	return p.take(columns)
}

func sealOf(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

// take saves the answers that were sent.
func (p *tablePage) take(columns []interview.Column) error {
	const status = http.StatusUnprocessableEntity
	mistakes, examples := p.takeCells(columns)
	if len(mistakes) > 0 {
		p.Trouble = &frame.Trouble{Text: p.Say("desk.mistakes", "n", len(mistakes))}
	}
	// If some rows were saved, the page would not find them again.
	if p.Now != nil && len(mistakes) > 0 || p.hidesMistake(columns, mistakes) {
		return p.show(status, columns, mistakes)
	}
	if err := p.saveAnswers(examples); err != nil {
		p.Trouble, _ = p.saveTrouble(err)
		return p.show(status, columns, mistakes)
	}
	if len(mistakes) == 0 {
		p.keep(false)
		if p.IsShort {
			return p.GoTo(leadOf(p.file))
		}
		return p.GoTo(p.visit.Link("/drafts/"+p.name+"/table", "saved", "1"))
	}
	// The good answers are saved, so the page shows only the columns with mistakes.
	p.Seal = sealOf(p.content)
	columns = slices.DeleteFunc(slices.Clone(p.surveyed().open), func(c interview.Column) bool { return !hasMistake(c, mistakes) })
	return p.show(status, columns, mistakes)
}

func (p *tablePage) show(status int, columns []interview.Column, mistakes map[string]words.Phrase) error {
	most := maxColumns
	if len(p.rows) == 1 {
		p.Only, most = new(p.rowLink(0)), maxStacked
	}
	columns = interview.FirstColumns(columns, most)
	if p.Now == nil && len(columns) > 0 && !p.IsShort {
		p.Step = p.Say("desk.table.step", "step", columns[0].Step, "all", interview.Steps)
	}
	p.fill(columns, mistakes)
	if p.IsShort {
		return p.visit.show(status, "table", p.Say("complete.purpose"), p)
	}
	if p.Now != nil {
		return p.visit.show(status, "table", p.Say("desk.table.again"), p)
	}
	return p.visit.show(status, "table", p.Say("desk.table", "ready", p.Complete, "all", len(p.rows)), p)
}

// IsLong reports whether the page needs a button above its rows too.
func (p *tablePage) IsLong() bool { return len(p.Rows) > fewRows }

// columns returns the open questions. If the address names a question and a row, it returns that question for all rows with
// the same answer.
func (p *tablePage) columns() ([]interview.Column, error) {
	query := p.R.URL.Query()
	if p.IsShort {
		return p.rows.PurposeColumn(p.surveyed().open), nil
	}
	if !query.Has("question") {
		return p.surveyed().open, nil
	}
	for _, t := range p.rows.Tallies() {
		if t.Name == query.Get("question") && strconv.Itoa(t.Rows[0]) == query.Get("like") {
			p.Now = p.List(t.Values...)
			return p.rows.ColumnsOf(t), nil
		}
	}
	return nil, frame.ErrNotFound
}

func (p *tablePage) rowLink(i int) link {
	return link{p.rows[i].Name(p.rows[i].Drafts[0].Body), p.visit.Link("/drafts/"+p.name, "row", strconv.Itoa(i))}
}

func cellName(c interview.Column, row int) string { return elementID(c.Name) + "." + strconv.Itoa(row) }

const allRows = -1

func hasMistake(c interview.Column, mistakes map[string]words.Phrase) bool {
	for row := range c.Rows {
		if mistakes[cellName(c, row)] != nil {
			return true
		}
	}
	return mistakes[cellName(c, allRows)] != nil
}

// hidesMistake reports whether the good answers have closed a question that got a wrong one. Saving them would put the desk's
// guess in its place, such as the city's own country for a misspelt one.
func (f *file) hidesMistake(asked []interview.Column, mistakes map[string]words.Phrase) bool {
	if len(mistakes) == 0 {
		return false
	}
	open := map[string]map[int]*interview.Question{}
	for _, c := range f.surveyed().open {
		open[c.Name] = c.Rows
	}
	for _, c := range asked {
		for row := range c.Rows {
			if mistakes[f.cellFor(c, row)] != nil && open[c.Name][row] == nil {
				return true
			}
		}
	}
	return false
}

// cellFor returns the name of the cell that answers for a row: its own, or else the one for all.
func (f *file) cellFor(c interview.Column, row int) string {
	if f.R.PostFormValue(cellName(c, row)) == "" {
		row = allRows
	}
	return cellName(c, row)
}

// takeCells gives each row its own answer, or else the one for all. It returns the mistakes by the
// names of their cells, and for each different answer one row that has it.
func (f *file) takeCells(columns []interview.Column) (mistakes map[string]words.Phrase, examples interview.Table) {
	var prefixes []string
	for _, c := range columns {
		prefixes = append(prefixes, elementID(c.Name)+".")
	}
	type given struct {
		q    *interview.Question
		text string
	}
	seen, form := map[given]bool{}, f.R.PostForm
	wrong := f.rows.Take(columns, func(at interview.Cell) []string {
		q := columns[at.Column].Rows[at.Row]
		sent, all := form[prefixes[at.Column]+strconv.Itoa(at.Row)], form[prefixes[at.Column]+strconv.Itoa(allRows)]
		if len(sent) == 0 || sent[0] == "" {
			sent = all
		}
		if len(sent) == 0 || sent[0] == "" {
			return nil
		}
		if q.Widget == interview.Duration && len(sent) == 2 && len(all) == 2 {
			sent = []string{sent[0], cmp.Or(sent[1], all[1])}
		}
		answer, row := given{q, strings.Join(sent, "\n")}, f.rows[at.Row]
		if !seen[answer] && (examples == nil || examples[len(examples)-1] != row) {
			examples = append(examples, row)
		}
		seen[answer] = true
		return sent
	})
	f.survey, mistakes = nil, map[string]words.Phrase{}
	for at, mistake := range wrong {
		mistakes[f.cellFor(columns[at.Column], at.Row)] = mistake
	}
	return mistakes, examples
}

// fill adds the cells of some columns to the page, and the rows that have no open question.
func (p *tablePage) fill(columns []interview.Column, mistakes map[string]words.Phrase) {
	menus := menus{}
	for _, c := range columns {
		p.Heads = append(p.Heads, p.cell(c, c.Question, allRows, mistakes, menus))
	}
	for i, b := range p.rows {
		if p.Now == nil && !p.IsShort && len(mistakes) == 0 && len(columns) > 0 && p.isAhead(i, columns[0]) {
			p.Ahead++
		}
		if slices.ContainsFunc(columns, func(c interview.Column) bool { return c.Rows[i] != nil }) {
			if len(p.Rows) == maxRows || p.Only != nil {
				continue
			}
			row := tableRow{link: p.rowLink(i), Cells: make([]*tableCell, len(columns))}
			if !p.Continues {
				row.Note = p.Own(b.Drafts[0].Body.GetDeployment().GetSummary())
			}
			for n, c := range columns {
				if c.Rows[i] != nil {
					row.Cells[n] = p.cell(c, c.Rows[i], i, mistakes, menus)
				}
			}
			p.Rows = append(p.Rows, row)
			continue
		}
		if p.Now != nil || p.IsShort {
			continue
		}
		switch state := p.surveyed().states[i]; {
		case state.IsComplete():
			p.Complete++
			if len(p.Ready) < maxRows {
				p.Ready = append(p.Ready, tableRow{link: p.rowLink(i)})
			}
		case state.Answered:
			p.Stuck = append(p.Stuck, tableRow{link: p.rowLink(i), Note: state.Lacks})
		}
	}
}

func (p *tablePage) cell(c interview.Column, q *interview.Question, row int, mistakes map[string]words.Phrase, menus menus) *tableCell {
	name := cellName(c, row)
	sent := p.R.PostForm[name]
	out := &tableCell{Name: name, Label: c.Label, Mistake: mistakes[name], All: row == allRows, Value: p.R.PostForm.Get(name)}
	out.Many = q.IsList() || p.Now != nil && q.Many && q.Options != nil
	if out.Many && out.All {
		out.Of = words.Join(" · ", p.Say("desk.table.all"), c.Label)
	} else if out.Many {
		out.Of = words.Join(" · ", p.rowLink(row).Text, c.Label)
	}
	said := ""
	if !out.All || p.Only != nil {
		said = p.rows[max(row, 0)].FileSays(q)
	}
	switch {
	case said != "":
		out.Hint = p.Say("desk.table.said", "text", words.Own(said, ""))
	case out.All && q.TakesUnknown():
		out.Hint = p.Say("desk.table.unknown")
	case out.All && p.Now == nil && len(c.Rows) < len(p.rows):
		out.Hint = p.Say("desk.table.lacking", "n", len(c.Rows))
	}
	choices := func() (all []choice) {
		for _, o := range q.Options {
			all = append(all, choice{Value: o.Value, Label: o.Label, Chosen: slices.Contains(sent, o.Value)})
		}
		return all
	}
	switch {
	case out.Many:
		out.Choices = choices()
	case q.Options != nil:
		out.Options = menus.get(menu{q, out.All, out.Value}, func() []choice {
			first := choice{}
			if !out.All {
				first.Label = p.Say("desk.table.above")
			}
			return append([]choice{first}, choices()...)
		})
	case q.Widget == interview.Duration:
		unit := append(slices.Clone(sent), "", "")[1]
		out.Units = menus.get(menu{q, out.All, unit}, func() []choice {
			if out.All {
				_, units := p.duration(sent)
				return units
			}
			_, units := p.duration([]string{"", cmp.Or(unit, "as for all")}) // A row inherits the column's unit.
			return append([]choice{{Label: p.Say("desk.table.above")}}, units...)
		})
	}
	return out
}

// menus holds the options of a page's menus as HTML. Hundreds of rows have the same ones, and a
// template would take most of the page's time to write them again for each.
type menus map[menu]template.HTML

type menu struct {
	q      *interview.Question
	forAll bool
	chosen string
}

func (m menus) get(key menu, choices func() []choice) template.HTML {
	if options, ok := m[key]; ok {
		return options
	}
	m[key] = optionsOf(choices())
	return m[key]
}

// isReadyImport reports whether the request is about a table whose rows are all complete, and still marked as imported.
func (f *file) isReadyImport() bool {
	return f.IsTable() && slices.ContainsFunc(f.rows, (*interview.Batch).IsAdoptable) && f.rows.IsComplete()
}

// splitOffReady moves the complete rows into a file of their own, as the city's own declarations.
func (f *file) splitOffReady() error {
	return f.splitOff("-ready", "/check", func(i int) bool {
		complete := f.surveyed().states[i].IsComplete()
		if complete {
			f.rows[i].Adopt()
		}
		return complete
	})
}

// isAhead reports whether an unfinished row has answered a column. Otherwise such rows would wait for all others, because the
// table shows later questions only once the first are answered.
func (f *file) isAhead(row int, first interview.Column) bool {
	return first.Rows[row] == nil && !f.surveyed().states[row].Answered
}

// splitOff moves some rows into a new file, unless they are all or none, and leads to a page of the file that has them.
func (f *file) splitOff(suffix, page string, moves func(row int) bool) error {
	var moved, rest interview.Table
	for i, row := range f.rows {
		if moves(i) {
			moved = append(moved, row)
		} else {
			rest = append(rest, row)
		}
	}
	to := f
	if moved != nil && rest != nil { // The new file comes first: a crash then leaves rows twice, and loses none.
		to = &file{visit: f.visit, name: f.freeName(f.city(whileWriting), f.name+suffix), rows: moved}
		if err := f.desk.shareAccounts(f.name, to.name); err != nil {
			return err
		}
		if err := shareMargins(f.desk.folder(), f.name, to.name); err != nil {
			return err
		}
		if err := f.desk.folder().SetFilingsOnly(to.name, f.IsFilingsOnly()); err != nil {
			return err
		}
		if err := to.save(); err != nil {
			return err
		}
		f.rows = rest
	}
	if err := f.save(); err != nil {
		return err
	}
	return f.GoTo(to.Link(page))
}
