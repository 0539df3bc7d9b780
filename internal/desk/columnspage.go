package desk

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// columnsPage is the data of templates/columns.html.
type columnsPage struct {
	*visit
	File     string
	Register string // the title of the known register that the file is of, or ""
	Form     string // see sheet.layout
	// Shown identifies the account and the questions of the page. No draft is made before the
	// officer has sent a page with the same ones.
	Shown      string
	IsRestored bool // see sheet
	IsNew      bool // the page is shown again, because the choices have changed the account

	// Continues says which published records the table continues, or is nil.
	Continues words.Phrase
	// IsBrief says that the page has only the questions that her earlier choices leave open.
	IsBrief bool

	Named    []*setting // what the rows are, and what they are called
	Asks     []*setting // what the file does not settle
	Caveats  []words.Phrase
	Grid     *grid
	Unknown  []valueList
	Known    []valueList
	Settings []*setting // how the file was read
	Account  *accountView
	Plot     *plot
	Lacks    *frame.Trouble // what keeps the sheet from giving drafts, or nil

	RowQuestions []*tables.Question
	Uses         []*setting

	questions    []*tables.Question
	isUnanswered bool // a question about the rows is
	isUnread     bool // the file, as it is read, gives no drafts
	sheet        *sheet
	result       *result
	// isUncompared says that the table was brought before, and the city's records can't be read.
	isUncompared bool
	isLocked     bool // see errLocked
}

// setting is one field of the page. Kind is the name of its element: menu, radio, checkbox, text or number.
type setting struct {
	Kind, Name, Value string
	Label, Hint       words.Phrase
	Choices           []choice
	Needed            bool
}

func settingOf(q *tables.Question) *setting {
	s := &setting{Kind: string(q.Kind), Name: q.ID, Value: q.Value, Label: q.Label, Hint: q.Hint, Needed: q.Needed}
	for _, c := range q.Choices {
		s.Choices = append(s.Choices, choice{Value: c.Value, Label: c.Label, Hint: c.Hint, Chosen: c.Chosen})
	}
	if q.Kind == tables.Text && q.Choices != nil { // The field begins with the suggestion.
		s.Value, s.Hint = q.Choices[0].Value, q.Choices[0].Hint
	}
	return s
}

// valueList asks for the terms that some values of a column stand for.
type valueList struct {
	Head   words.Phrase
	Values []*setting
}

// layout identifies what the fields of the sheet's form stand for, so that a page in another tab or
// behind the browser's back button can't give its answers to other columns or owners.
func (s *sheet) layout() string {
	var columns []table.Column
	if s.Table() != nil {
		columns = s.Table().Columns
	}
	return sealOf(fmt.Append(nil, s.state.ID, s.TableName(), columns, s.Mapping().Rows, s.Owners()))
}

// newColumnsPage first gives a sheet that was read anew all that she has said about it.
func (v *visit) newColumnsPage(s *sheet) *columnsPage {
	for {
		p := columnsPageOf(v, s)
		var plan *tables.Plan
		if p.Lacks == nil {
			plan = p.result.plan
		}
		if p.isUncompared || p.isLocked || !s.replayNext(plan) {
			return p
		}
	}
}

func columnsPageOf(v *visit, s *sheet) *columnsPage {
	p := &columnsPage{visit: v, sheet: s, File: s.Name}
	var plan *tables.Plan
	if p.Lacks = p.settle(); p.Lacks == nil {
		plan = p.result.plan
		p.Account, p.Continues = v.viewOf(p.result.account, v.Link("/columns", "account", "1")), plan.SayContinued(v.Language)
	}
	p.Form, p.questions = s.layout(), s.Questions(v.Language, plan)
	var unknown []string
	for _, q := range p.questions {
		switch {
		case q.Topic == tables.Terms && q.Value == "":
			unknown = append(unknown, q.ID)
		case q.Topic == tables.Rows && q.Needed && !p.isUncompared:
			p.isUnanswered = true
		case q.ID == tables.TypeID && q.Needed: // The account does not depend on it.
			p.Lacks = cmp.Or(p.Lacks, &frame.Trouble{Text: v.Say("desk.columns.open")})
		}
	}
	if plan != nil {
		doubts := slices.DeleteFunc(slices.Clone(s.Mapping().Doubts), func(d mapping.Doubt) bool { return d.Field == mapping.Unused })
		p.Shown = sealOf(fmt.Append(nil, p.Form, unknown, doubts, p.result.account.gist()))
	}
	return p
}

// settle works out what the sheet gives, or says what keeps it from that.
func (p *columnsPage) settle() *frame.Trouble {
	var err error
	p.result, err = resultOf(p.visit, p.sheet)
	if errors.Is(err, errAwaitsAnswer) {
		return &frame.Trouble{Text: p.Say("desk.columns.open")}
	}

	p.isUnread = err != nil
	switch {
	case errors.Is(err, errLocked):
		p.isLocked = true
		return &frame.Trouble{Text: p.Say("table.unlock")}
	case errors.Is(err, importer.ErrNoKnownColumn) && p.sheet.IsList():
		return &frame.Trouble{Text: p.Say("desk.columns.missing.places")}
	case errors.Is(err, importer.ErrNoKnownColumn):
		return &frame.Trouble{Text: p.Say("desk.columns.missing")}
	case errors.As(err, new(*importer.LostAnswerError)):
		return &frame.Trouble{Text: p.Say("desk.columns.open")}
	case errors.Is(err, errUncompared):
		p.isUncompared = true
		return &frame.Trouble{Text: p.Say("update.offline")}
	case err != nil:
		return p.TroubleOf("desk.columns.unread", err)
	}
	return nil
}

// isUpdate reports whether the sheet continues published records, or may do so.
func (p *columnsPage) isUpdate() bool {
	return p.isUncompared || p.Lacks == nil && p.result.isUpdate()
}

// needsPerson reports whether the officer must see this page, even if the table was brought before.
// What is unsure about the file does not matter while nothing changes.
func (p *columnsPage) needsPerson() bool {
	isOpen := func(q *tables.Question) bool {
		return q.IsOpen && (q.Topic == tables.Columns || q.Topic == tables.Which)
	}
	if p.isUnanswered || slices.ContainsFunc(p.questions, isOpen) {
		return true
	}
	isUnsure := slices.ContainsFunc(p.sheet.Mapping().Doubts, func(d mapping.Doubt) bool { return d.Column == "" })
	return isUnsure && (p.result == nil || !p.result.plan.ChangesNothing())
}

func (p *columnsPage) show(status int) error {
	if p.isLocked {
		p.Trouble = nil
		p.desk.decision = nil
		return p.showUnlock(status)
	}

	p.IsRestored, p.sheet.isRestored = p.sheet.isRestored, false
	title := p.Say("desk.columns.how")
	if p.sheet.HasColumns() {
		title = p.Say("desk.columns")
		p.Grid = p.newGrid()
		p.addAbout()
	}
	for _, q := range p.questions {
		if !p.IsBrief || q.Needed {
			p.place(q)
		}
	}
	if t := p.sheet.target; t != nil && t.places > 0 && p.sheet.HasColumns() {
		p.Asks = append(p.Asks, p.replacing())
	}
	if p.Account != nil && !p.isUpdate() {
		p.Plot = p.plotSheet(p.sheet, p.result)
	}
	return p.visit.show(status, "columns", title, p)
}

// place puts a question into its part of the page.
func (p *columnsPage) place(q *tables.Question) {
	switch {
	case q.Topic == tables.Columns: // The grid has it.
	case q.Topic == tables.Which, q.Topic == tables.KindOfRows, q.Topic == tables.Describing:
		p.Named = append(p.Named, settingOf(q))
	case q.Topic == tables.Settings:
		p.Settings = append(p.Settings, settingOf(q))
	case q.Topic == tables.Terms && q.Value == "":
		p.Unknown = withValue(p.Language, p.Unknown, q)
	case q.Topic == tables.Terms:
		p.Known = withValue(p.Language, p.Known, q)
	case q.Topic == tables.Rows:
		p.RowQuestions = append(p.RowQuestions, q)
	case q.Topic == tables.Technologies:
		p.Uses = append(p.Uses, settingOf(q))
	default:
		p.Asks = append(p.Asks, settingOf(q))
	}
}

// withValue adds a question about a term to the list of its column, which is the last one or new.
func withValue(l *words.Language, lists []valueList, q *tables.Question) []valueList {
	head := l.Quote(words.Own(q.Column.Head, ""))
	if len(lists) == 0 || lists[len(lists)-1].Head.String() != head.String() {
		lists = append(lists, valueList{Head: head})
	}
	last := &lists[len(lists)-1]
	last.Values = append(last.Values, settingOf(q))
	return lists
}

// addAbout adds what holds for the file as a whole.
func (p *columnsPage) addAbout() {
	for _, f := range importer.Formats() {
		if p.sheet.IsRegister() && f.Name == p.sheet.Format() {
			p.Register = f.Title
		}
	}
	if p.result != nil && p.result.plan.IsAdoption {
		p.Caveats = append(p.Caveats, p.Say("table.warning.adoption"))
	}
	for _, d := range p.sheet.Mapping().Doubts {
		if d.Column == "" {
			p.Caveats = append(p.Caveats, d.Say(p.Language))
		}
	}

	records := p.city(whileWriting).Records
	withholds := func(r interview.Record) bool { return declaration.WithholdsSites(r.Body) }
	if i := slices.IndexFunc(records, withholds); i >= 0 && p.sheet.IsSites { // The last page will ask for a tick.
		p.Caveats = append(p.Caveats, p.Say("update.doubt.withheld", "number", records[i].Key()))
	}
}

// DoubtsReading reports whether the officer should look at how the file was read: its columns give
// no draft, or its coordinates are read in a grid that only a person can check.
func (p *columnsPage) DoubtsReading() bool {
	grid := p.sheet.Mapping().Coordinates
	return p.isUnread || grid != "" && grid != "EPSG:4326"
}

// GivesNothing reports whether no row gives a draft or a place, for which the account has the reasons.
func (p *columnsPage) GivesNothing() bool {
	return !p.isUpdate() && len(p.result.rows) == 0 && len(p.result.plan.Sites) == 0
}

// MayRepeat reports whether the desk can't tell if the sheet's systems are published already.
func (p *columnsPage) MayRepeat() bool {
	return p.Offline() != nil && p.sheet.target == nil && !p.isUncompared
}
