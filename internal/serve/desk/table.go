package desk

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/interview"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Bounds of the table on one page. The answer for all also goes to the rows that are not shown.
const (
	maxColumns = 4
	maxRows    = 500
)

// tablePage is the data of templates/table.html.
type tablePage struct {
	*file
	Seal    string
	Heads   []*cell
	Rows    []tableRow
	Stuck   []tableRow // rows without an open question that still lack something
	Ready   []tableRow
	Ahead   int // how many unfinished rows have answered the page's first question
	Action  string
	Now     words.Phrase // the answer that is being changed, or nil
	Step    words.Phrase // how far the officer is, or nil
	Brought brought
}

type tableRow struct {
	link
	Note  words.Phrase
	Cells []*cell // nil where the row has its answer
}

// cell is the field of one question in one row, or for all rows.
type cell struct {
	Name           string
	Label, Mistake words.Phrase
	Hint           words.Phrase
	All            bool // it is the cell for all rows
	Many           bool // several choices may be taken
	Value          string
	Choices, Units []choice
}

// table completes many systems at once: one answer for all, and then the exceptions.
func (v *visit) table() error {
	return v.editing(func(f *file) error {
		if !f.IsTable() {
			return v.goTo(f.Link(""))
		}
		seal, status := f.seal(), http.StatusOK
		p := &tablePage{file: f, Seal: seal, Action: v.desk.base + v.Here()}
		if v.desk.brought.draft == f.name {
			p.Brought = v.desk.brought
		}
		columns, err := p.columns()
		if err != nil {
			return err
		}
		var mistakes map[string]words.Phrase
		switch {
		case !v.posted():
		case v.r.PostFormValue("seal") != seal: // The rows may have been reordered.
			v.Trouble, status, v.r.PostForm = &trouble{Text: v.Say("desk.error.changed")}, http.StatusConflict, nil
		case v.r.PostForm.Has("ready"):
			return f.splitOffReady()
		case v.r.PostForm.Has("ahead") && len(columns) > 0:
			return f.splitOff("-part", "/table", func(i int) bool { return f.isAhead(i, columns[0]) })
		default:
			mistakes, status = f.takeCells(columns), http.StatusUnprocessableEntity
			// If some rows were saved, the page would not find them again.
			if p.Now != nil && len(mistakes) > 0 || f.hidesMistake(columns, mistakes) {
				v.Trouble = &trouble{Text: v.Say("desk.mistakes", "n", len(mistakes))}
				break
			}
			if err := f.save(); err != nil {
				v.Trouble = v.troubleOf("desk.error.unsaved", err)
				break
			}
			if len(mistakes) == 0 {
				return v.goTo(f.Link("/table"))
			}
			// The good answers are saved, so the page shows only the columns with mistakes.
			saved, err := v.open(f.name, whileWriting)
			if err != nil {
				return err
			}
			v.Trouble, p.file, p.Seal = &trouble{Text: v.Say("desk.mistakes", "n", len(mistakes))}, saved, saved.seal()
			columns = slices.DeleteFunc(saved.rows.Columns(), func(c interview.Column) bool { return !hasMistake(c, mistakes) })
		}
		if columns = interview.FirstColumns(columns, maxColumns); p.Now == nil && len(columns) > 0 {
			p.Step = v.Say("desk.table.step", "step", columns[0].Step, "all", interview.Steps)
		}
		p.fill(columns, mistakes)
		if p.Now != nil {
			return v.show(status, "table", v.Say("desk.table.again"), p)
		}
		return v.show(status, "table", v.Say("desk.table", "ready", len(p.Ready), "all", len(f.rows)), p)
	})
}

// columns returns the open questions. If the address names a question and a row, it returns that question for all rows with
// the same answer.
func (p *tablePage) columns() ([]interview.Column, error) {
	query := p.r.URL.Query()
	if !query.Has("question") {
		return p.rows.Columns(), nil
	}
	for _, t := range p.rows.Tallies() {
		if t.Name == query.Get("question") && strconv.Itoa(t.Rows[0]) == query.Get("like") {
			p.Now = p.List(t.Values...)
			return p.rows.ColumnsOf(t), nil
		}
	}
	return nil, errNotFound
}

// unreadCell leads to the row of a cell that the import has left out.
type unreadCell struct {
	interview.Unread
	Row link
}

// Unread lists those cells.
func (p *tablePage) Unread() (out []unreadCell) {
	for i, b := range p.rows {
		for _, u := range b.Unread() {
			out = append(out, unreadCell{u, p.rowLink(i)})
		}
	}
	return out
}

func (p *tablePage) rowLink(i int) link {
	return link{p.rows[i].Name(p.rows[i].Drafts[0].Body), p.visit.Link("/drafts/"+p.name, "row", strconv.Itoa(i))}
}

func cellName(c interview.Column, row int) string { return fmt.Sprint(elementID(c.Name), ".", row) }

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
	for _, c := range f.rows.Columns() {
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
	if f.r.PostFormValue(cellName(c, row)) == "" {
		row = allRows
	}
	return cellName(c, row)
}

// takeCells gives each row its own answer, or else the one for all.
func (f *file) takeCells(columns []interview.Column) map[string]words.Phrase {
	mistakes := map[string]words.Phrase{}
	for _, c := range columns {
		for i, q := range c.Rows {
			name := f.cellFor(c, i)
			if f.r.PostFormValue(name) == "" {
				continue
			}
			sent := f.r.PostForm[name]
			if all := f.r.PostForm[cellName(c, allRows)]; q.Widget == interview.Duration && len(sent) == 2 && len(all) == 2 {
				sent = []string{sent[0], cmp.Or(sent[1], all[1])}
			}
			if mistake := f.rows[i].Take(q, sent); mistake != nil {
				mistakes[name] = mistake
			}
		}
	}
	return mistakes
}

func (p *tablePage) fill(columns []interview.Column, mistakes map[string]words.Phrase) {
	newCell := func(c interview.Column, q *interview.Question, row int) *cell {
		name := cellName(c, row)
		out := &cell{Name: name, Label: c.Label, Mistake: mistakes[name], All: row == allRows, Value: p.r.PostForm.Get(name)}
		out.Many = q.IsList() || p.Now != nil && q.Many && q.Options != nil
		if out.All && q.TakesUnknown() {
			out.Hint = p.Say("desk.table.unknown")
		} else if out.All && p.Now == nil {
			out.Hint = p.Say("desk.table.lacking", "n", len(c.Rows))
		} else if !out.All && p.rows[row].FileSays(q) != "" {
			out.Hint = p.Say("desk.table.said", "text", words.Own(p.rows[row].FileSays(q), ""))
		}
		for _, o := range q.Options {
			out.Choices = append(out.Choices, choice{Value: o.Value, Label: o.Label, Chosen: slices.Contains(p.r.PostForm[name], o.Value)})
		}
		if q.Widget == interview.Duration {
			sent := append(slices.Clone(p.r.PostForm[name]), "", "")
			if !out.All { // A row inherits the column's unit.
				sent[1] = cmp.Or(sent[1], "as for all")
				out.Units = []choice{{Label: p.Say("desk.table.above")}}
			}
			_, units := p.duration(sent)
			out.Units = append(out.Units, units...)
		}
		return out
	}
	for _, c := range columns {
		p.Heads = append(p.Heads, newCell(c, c.Question, allRows))
	}
	for i, b := range p.rows {
		if p.Now == nil && len(mistakes) == 0 && len(columns) > 0 && p.isAhead(i, columns[0]) {
			p.Ahead++
		}
		body := b.Drafts[0].Body
		row := tableRow{link: p.rowLink(i), Note: p.Own(body.GetDeployment().GetSummary())}
		for _, c := range columns {
			if row.Cells = append(row.Cells, nil); c.Rows[i] != nil {
				row.Cells[len(row.Cells)-1] = newCell(c, c.Rows[i], i)
			}
		}
		switch {
		case slices.ContainsFunc(row.Cells, func(c *cell) bool { return c != nil }):
			if len(p.Rows) < maxRows {
				p.Rows = append(p.Rows, row)
			}
		case p.Now != nil || !b.IsAnswered():
		case len(b.Lacks()) > 0:
			row.Note = b.Lacks()[0].Text
			p.Stuck = append(p.Stuck, row)
		default:
			p.Ready = append(p.Ready, row)
		}
	}
}

// isReadyImport reports whether the request is about a table whose rows are all complete, and still marked as imported.
func (f *file) isReadyImport() bool {
	return f.IsTable() && f.Batch.Drafts[0].Provenance == declaration.ImportedByCity &&
		!slices.ContainsFunc(f.rows, func(row *interview.Batch) bool { return !row.IsComplete() })
}

// splitOffReady moves the complete rows into a file of their own, as the city's own declarations.
func (f *file) splitOffReady() error {
	return f.splitOff("-ready", "/check", func(i int) bool {
		complete := f.rows[i].IsComplete()
		if complete {
			f.rows[i].Adopt()
		}
		return complete
	})
}

// isAhead reports whether an unfinished row has answered a column. Otherwise such rows would wait for all others, because the
// table shows later questions only once the first are answered.
func (f *file) isAhead(row int, first interview.Column) bool {
	return first.Rows[row] == nil && !f.rows[row].IsAnswered()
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
		if err := to.save(); err != nil {
			return err
		}
		f.rows = rest
	}
	if err := f.save(); err != nil {
		return err
	}
	return f.goTo(to.Link(page))
}
