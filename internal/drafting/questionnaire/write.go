package questionnaire

import (
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// MaxSystems is the number of systems in one workbook. The next one has those that are open then.
const MaxSystems = 500

// ErrNothingOpen says that there is no question to ask.
var ErrNothingOpen = errors.New("no question is open")

// Letter is what a workbook tells the colleague beside the questions.
type Letter struct {
	// Draft is the name of the draft to which the answers return.
	Draft string
	// From says who asks, and ReplyTo where the workbook goes. ReplyTo and Message may be empty.
	From, ReplyTo, Message string
}

// Questionnaire is the open questions of a draft.
type Questionnaire struct {
	l       *words.Language
	asked   []*interview.Asked
	batches []*interview.Batch
	rows    []int // the places of the batches that get a column
	// Later is the number of systems with open questions for which the workbook has no room.
	Later int
}

// New finds the questions for one batch, or for the rows of a table. They must have been opened in l.
func New(l *words.Language, batches []*interview.Batch) (*Questionnaire, error) {
	q := &Questionnaire{l: l, asked: interview.Inquire(batches), batches: batches}
	for i := range batches {
		// A row with nothing but optional questions would keep its place in every workbook.
		isOpen := func(a *interview.Asked) bool { return a.Rows[i] && (len(batches) == 1 || !a.Optional) }
		if slices.ContainsFunc(q.asked, isOpen) {
			q.rows = append(q.rows, i)
		}
	}
	q.Later = max(len(q.rows)-MaxSystems, 0)
	q.rows = q.rows[:len(q.rows)-q.Later]
	q.asked = slices.DeleteFunc(q.asked, func(a *interview.Asked) bool {
		return !slices.ContainsFunc(q.rows, func(i int) bool { return a.Rows[i] })
	})
	if len(q.asked) == 0 {
		return nil, ErrNothingOpen
	}
	return q, nil
}

// Write writes the workbook, as .xlsx.
func (q *Questionnaire) Write(w io.Writer, letter Letter) error {
	return spreadsheet.WriteSheets(w, q.letter(letter), q.questions(letter.Draft))
}

func (q *Questionnaire) isTable() bool { return len(q.rows) > 1 }

func (q *Questionnaire) letter(letter Letter) spreadsheet.Sheet {
	const width = 75 // A spreadsheet does not shrink a single column to the width of the paper.
	l, first := q.l, q.batches[q.rows[0]]
	s := spreadsheet.Sheet{Name: l.Text("colleague.sheet.letter"), Widths: []int{width}, RightToLeft: l.Dir() == "rtl"}
	reference := letterMark
	add := func(look spreadsheet.Look, text string) {
		if text != "" {
			s.Rows = append(s.Rows, spreadsheet.Row(look, text), nil)
			reference += " " + checksum(text)
		}
	}
	say := func(id string, args ...any) { add(spreadsheet.Note, l.Text("colleague.letter."+id, args...)) }
	if q.isTable() {
		add(spreadsheet.Title, l.Text("colleague.letter.title.many", "count", len(q.rows)))
	} else {
		add(spreadsheet.Title, l.Text("colleague.letter.title", "name", NameOf(first)))
		add(spreadsheet.Note, l.Own(first.Drafts[0].Body.GetDeployment().GetSummary()).String())
	}
	say("from", "name", letter.From)
	add(spreadsheet.Body, letter.Message)
	add(spreadsheet.Section, l.Text("colleague.letter.public"))
	say("how", "sheet", l.Text("colleague.sheet.questions"))
	if q.isTable() {
		say("all")
	}
	if letter.ReplyTo == "" {
		letter.ReplyTo = letter.From
	}
	say("back", "address", letter.ReplyTo)
	s.Rows = append(s.Rows, spreadsheet.Row(spreadsheet.Aside, reference))
	return s
}

func (q *Questionnaire) questions(draft string) spreadsheet.Sheet {
	l := q.l
	s := spreadsheet.Sheet{Name: l.Text("colleague.sheet.questions"), HeadRow: 1, Landscape: true, RightToLeft: l.Dir() == "rtl"}
	head := spreadsheet.Row(spreadsheet.Head, l.Text("colleague.head.question"), l.Text("colleague.head.help"))
	s.Widths = []int{38, 46}
	column := func(width int, text string) {
		head, s.Widths = append(head, spreadsheet.Cell{Text: text, Look: spreadsheet.Head}), append(s.Widths, width)
	}
	if q.isTable() {
		s.FrozenColumns, s.WidePrint = 1, true
		column(30, l.Text("colleague.head.all")+"\n["+allSystems+"]")
	}
	for _, i := range q.rows {
		name := NameOf(q.batches[i]) + "\n[" + IDOf(q.batches[i]) + "]"
		if q.isTable() {
			column(26, name)
		} else {
			column(44, l.Text("colleague.head.answer")+"\n"+name)
		}
	}
	column(24, l.Text("colleague.head.remarks"))
	s.Widths = append(s.Widths, 18)
	s.Rows = append(s.Rows, append(head, spreadsheet.Cell{Text: mark + " " + l.Tag() + " " + draft, Look: spreadsheet.Aside}))
	section := ""
	for _, a := range q.asked {
		if title := a.Section.String(); title != section {
			section = title
			row := slices.Repeat(spreadsheet.Row(spreadsheet.Section, ""), len(head))
			row[0].Text = title
			s.Rows = append(s.Rows, append(row, spreadsheet.Cell{Text: codeOf("", title, ""), Look: spreadsheet.Aside}))
		}
		s.Rows = append(s.Rows, q.rowsOf(a)...)
	}
	return s
}

// rowsOf returns a question's row. A drop-down holds one choice, so a question that takes several
// gets further rows.
func (q *Questionnaire) rowsOf(a *interview.Asked) [][]spreadsheet.Cell {
	const mostRows = 3
	var list []string
	listed := map[string]bool{}
	for _, o := range a.Choices {
		if label := o.Label.String(); !listed[table.Key(label)] {
			list, listed[table.Key(label)] = append(list, label), true
		}
	}
	row := func(label, help string) []spreadsheet.Cell {
		answer := spreadsheet.Cell{Look: spreadsheet.Answer, List: list}
		cells := []spreadsheet.Cell{{Text: label}, {Text: help, Look: spreadsheet.Help}}
		if q.isTable() {
			cells = append(cells, answer)
		}
		for _, i := range q.rows {
			if a.Rows[i] {
				cells = append(cells, answer)
			} else {
				cells = append(cells, spreadsheet.Cell{Text: notAsked, Look: spreadsheet.Help})
			}
		}
		return append(cells, spreadsheet.Cell{}, spreadsheet.Cell{Text: codeOf(a.Key, label, help), Look: spreadsheet.Aside})
	}
	label := interview.LabelUnder(a.Topic, a.Label)
	rows := [][]spreadsheet.Cell{row(label, q.help(a))}
	for a.Many && len(rows) < min(len(list), mostRows) {
		rows = append(rows, row(label, q.l.Text("colleague.help.further")))
	}
	return rows
}

func (q *Questionnaire) help(a *interview.Asked) string {
	const mostShown = 9
	l := q.l
	var lines []string
	if a.If != nil {
		var answers []string
		for _, o := range a.IfAny {
			answers = append(answers, l.Quote(o.Label).String())
		}
		lines = append(lines, l.Text("colleague.help.if", "question", l.Quote(a.If.Label), "answers", strings.Join(answers, " / ")))
	}
	if a.Optional {
		lines = append(lines, l.Text("desk.optional"))
	}
	lines = append(lines, a.Hint.String())
	switch {
	case a.Widget == interview.File:
		lines = append(lines, l.Text("colleague.help.file"))
	case a.Widget == interview.Duration:
		lines = append(lines, l.Text("colleague.help.example", "text", words.Typed(l.Duration("P28D"))))
	case a.Many && len(a.Choices) > 1:
		lines = append(lines, l.Text("colleague.help.many"))
	case a.Choices != nil:
		lines = append(lines, l.Text("colleague.help.one"))
	case len(a.Suggested) == 1 && a.Widget == interview.Line:
		lines = append(lines, l.Text("colleague.help.example", "text", a.Suggested[0]))
	}
	for _, o := range a.Options {
		switch {
		case len(a.Options) > mostShown || len(a.Options) == 1:
		case o.Hint == nil || a.Searchable:
			lines = append(lines, "• "+o.Label.String())
		default:
			lines = append(lines, "• "+l.Text("pages.pair", "name", o.Label, "value", o.Hint))
		}
	}
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n")
}
