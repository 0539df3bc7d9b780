package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/table"
)

// importer is one run of a mapping over a table.
type importer struct {
	*Input
	opt     Options
	lang    string
	country string // of the accountable bodies
	columns map[mapping.Field][]*column
	plain   []mapping.Field // the mapped fields that setPlain fills
	worded  []mapping.Field // the mapped fields that are published, but for those of sites and translations
	// translations has the languages of the columns that translate a text.
	translations []string
	locator      *mapping.Locator
	isPlain      bool     // see IsPlainList
	isSites      bool     // see Input.Sites; no row can be marked as copied
	placed       []member // the rows that Sites has made places of
	isOSM        bool     // see mapping.IsOpenStreetMap
	spread       coordinates.Spread
	heads        map[string][]int // where the columns that a register's code asks for are
	own          map[string]bool
	answers      []rowAnswer
	unreadMarks  map[Line]string
	// systemNames has the keys of Mapping.Systems.
	systemNames map[string]bool
	otherWay    *mapping.Locator // see exchangedLocator
	needsCounts bool             // see Mapping.NeedsCounts

	rep       *tally
	ids       map[string]int // the line of the row that had an id first
	nicknames map[string]int // the last number that was put behind a nickname
	drafts    []*draft.Draft

	newestDate string // see noteDate
}

// column is a column of the mapping, found in the table.
type column struct {
	*mapping.Column
	index int
	lang  string
	terms map[string]string // Term of the values seen so far
	blank string            // the term of an empty cell of a Publish column
	// headUnit is the unit of time that the head names, or "".
	headUnit cell.Unit
	// isPartly says that the head names the field only in part, so that a reassuring answer under it
	// may be about something else.
	isPartly bool
	isStrict bool // it is of the city's own table, in which nothing that reassures is guessed
}

// start prepares a run.
func (in *Input) start(opt Options) (*importer, error) {
	if err := in.Check(); err != nil {
		return nil, err
	}
	im := &importer{Input: in, opt: opt, lang: opt.Language, country: opt.Country, rep: newTally(),
		columns: map[mapping.Field][]*column{}, heads: map[string][]int{}, own: map[string]bool{}, ids: map[string]int{}, nicknames: map[string]int{}}
	im.answers, im.unreadMarks = in.rowAnswers(), in.findUnreadMarks()
	im.isOSM = mapping.IsOpenStreetMap(in.Table)
	// An observer counts such a row as one, because another total would pass for a change by the city.
	im.needsCounts = in.Mapping.NeedsCounts(in.Table) && !opt.Quote
	im.opt.Provenance = cmp.Or(opt.Provenance, declaration.ImportedByCity)
	if in.register != nil {
		im.lang, im.country = in.register.language, cmp.Or(in.register.country, opt.Country)
	}
	switch {
	case in.Mapping.Rows == mapping.Places && opt.As == "":
		return nil, errors.New("a list of places becomes one deployment: give it a nickname (--as)")
	case in.Mapping.Rows == mapping.Services && opt.Quote:
		return nil, errors.New("an observer copies systems, places and data uses, and no services")
	case im.lang == "":
		return nil, errors.New("the file doesn't say its language: set it in the workspace, with a line such as \"language: en\" in cityproof.yaml")
	}
	if err := im.findTranslations(); err != nil {
		return nil, err
	}
	for i := range in.Mapping.Columns {
		c := &in.Mapping.Columns[i]
		index := in.Table.Column(c.Head)
		if c.To == mapping.Unused || index < 0 {
			continue
		}
		if im.columns[c.To] == nil && isPlain(c.To) {
			im.plain = append(im.plain, c.To)
		}
		if im.columns[c.To] == nil && c.To.IsPublished() && !c.To.IsSite() && !c.To.IsTranslation() {
			im.worded = append(im.worded, c.To)
		}
		isPartly := in.register == nil && (reassures(c.To) && c.IsPartly() || c.Unsure && !c.IsCertain(in.Mapping.Rows))
		im.columns[c.To] = append(im.columns[c.To], &column{Column: c, index: index, lang: im.lang, terms: map[string]string{},
			headUnit: cell.UnitIn(c.Head), isPartly: isPartly, isStrict: in.register == nil && !opt.Quote})
	}
	saysYes := in.ColumnsWithYes(im.lang)
	for _, c := range im.columns[mapping.Publish] { // Where some rows have a yes, the others lack it.
		if slices.Contains(saysYes, table.Key(c.Head)) {
			c.blank = mapping.LeaveOut
		}
	}
	for _, name := range append([]string{opt.Accountable, opt.Only}, in.Mapping.Own...) {
		name, _ = clean(name, false)
		im.own[table.Key(name)] = name != ""
	}
	im.systemNames = map[string]bool{}
	for _, name := range in.Mapping.Systems {
		im.systemNames[table.Key(name)] = true
	}
	var err error
	if im.locator, err = in.Mapping.Locator(in.Table); im.locator != nil && err == nil {
		im.spread = im.measure()
		im.otherWay, err = in.exchangedLocator()
	}
	return im, err
}

// apply makes the drafts.
func (in *Input) apply(opt Options) ([]*draft.Draft, *Report, error) {
	which := opt.rows
	im, err := in.start(opt)
	if err != nil {
		return nil, nil, err
	}
	if opt.Only != "" && in.register == nil && !in.Mapping.Has(mapping.Accountable, mapping.Office) {
		return nil, nil, errors.New("no column names the organisation of a row, so none can be chosen")
	}
	if which == nil {
		im.accountForFile()
		which = im.all()
	}
	if in.Mapping.Rows == mapping.Places {
		err = im.places(which)
	} else {
		err = im.systems(which)
	}
	if err != nil {
		return nil, nil, err
	}
	day, made := im.fileDate()
	for _, d := range im.drafts {
		d.EffectiveOn = cmp.Or(opt.Retrieved, d.EffectiveOn, day)
	}
	report := im.report()
	report.Made, report.Dated = made, im.listDate(day)
	if !opt.Quote && !im.isLenient() {
		report.Cells = im.account(which)
	}
	if opt.trace != nil {
		opt.trace.im = im
	}
	return im.drafts, report, nil
}

func (im *importer) all() []int {
	which := make([]int, len(im.Table.Rows))
	for i := range which {
		which[i] = i
	}
	return which
}

// fileDate returns when the file says that it was made. The time is zero for a bare date.
func (im *importer) fileDate() (declaration.Date, time.Time) {
	if im.register == nil || im.register.madeAt == "" {
		return declaration.Date{}, time.Time{}
	}
	text := im.Table.Meta[im.register.madeAt]
	made, _ := time.Parse(time.RFC3339, text)
	return isoDate(text), made
}

// row returns the table's row i, from 0.
func (im *importer) row(i int) *row {
	r := &row{im: im, cells: im.Table.Rows[i], lang: im.lang}
	r.at = place{i + 1, r.cells.Line, r.cells.Sheet}
	if im.register != nil && im.register.prepare != nil {
		im.register.prepare(r)
	}
	return r
}

// begin counts a row, and reports whether it is wanted.
func (im *importer) begin(r *row) bool {
	if im.opt.Held[Line{r.at.sheet, r.at.line}] {
		return false
	}
	im.rep.Rows++
	if im.isLenient() {
		return !r.isRuledOut()
	}
	if im.opt.Only != "" && r.organisation() != im.opt.Only {
		r.leaveOut(OtherOrganisation, r.organisation(), "it is of another organisation")
		return false
	}
	for _, c := range im.columns[mapping.Filter] {
		if text := r.cells.Cell(c.index); text != "" && c.term(text) == mapping.LeaveOut {
			r.leaveOut(Filtered, text, fmt.Sprintf("the mapping leaves out this value of %q", c.Head))
			return false
		}
	}
	return !r.leaveAsAnswered()
}

// publishTerm returns what the officer and the row's Publish columns say, or "" if they say nothing. A word that is
// not understood keeps the row private.
func (r *row) publishTerm() (term string) {
	if !r.is(mapping.Public) {
		return mapping.LeaveOut
	}
	if r.im.Mapping.Restricts(mapping.Public) {
		term = mapping.Keep
	}
	for _, c := range r.im.columns[mapping.Publish] {
		says := c.blank
		if text := r.cells.Cell(c.index); text != "" {
			says = cmp.Or(c.term(text), mapping.LeaveOut)
		}
		if term = cmp.Or(says, term); term == mapping.LeaveOut {
			break
		}
	}
	return term
}

// leavePrivate leaves out a row that is not to be published, and reports whether it is one.
func (r *row) leavePrivate() bool {
	if r.im.isLenient() || r.publishTerm() != mapping.LeaveOut {
		return false
	}
	why := fmt.Sprintf("the column %q keeps it private", r.im.headOf(mapping.Publish))
	if !r.is(mapping.Public) {
		why = "by your answer it may not be public"
	}
	r.leaveOut(Private, cmp.Or(r.peek(mapping.Label), r.peek(mapping.Name)), why)
	return true
}

// in returns the column's cell. A link loses its password or token, unless a person has allowed it.
func (c *column) in(row table.Row) string {
	if c.isStrict && !c.Secrets {
		return sensitive.Mask(row.Cell(c.index))
	}
	return row.Cell(c.index)
}

// term is mapping.Column.Term, which is too slow to ask for every row. A term that reassures needs
// a sure head and the whole cell.
func (c *column) term(text string) string {
	const most = 1000
	term, known := c.terms[text]
	if !known {
		term = c.Term(text, c.lang)
		if c.isStrict && mapping.Reassures(c.To, term) && (c.isPartly || c.Values[text] == "" && mapping.IsHedged(c.To, text)) {
			term = ""
		}
		if len(c.terms) < most {
			c.terms[text] = term
		}
	}
	return term
}

// isOwn reports whether an organisation is the city, or one of its offices.
func (im *importer) isOwn(organisation string) bool { return im.own[table.Key(organisation)] }

// newDraft makes a draft with what every body has.
func (im *importer) newDraft(lang string) *draft.Draft {
	return &draft.Draft{
		Operation:  declaration.Publish,
		Provenance: im.opt.Provenance,
		Body:       &declarationv1.Body{Language: &lang},
	}
}

// accountForFile reports what the reader has found beside the rows.
func (im *importer) accountForFile() {
	t := im.Table
	for _, l := range t.Left {
		left := Left{Line: l.Line, Sheet: l.Sheet, Reason: Reason(l.Why), Text: maskMail(l.Text), Why: cmp.Or(whyLeft[l.Why], string(l.Why))}
		if l.Why != table.HiddenRow && l.Why != table.NotAnObject {
			im.rep.NotRows = append(im.rep.NotRows, left)
			continue
		}
		im.rep.Rows++
		im.rep.Left = append(im.rep.Left, left)
	}
	for _, e := range t.Errors {
		if c := im.Mapping.Column(t.Columns[e.Column].Head); c != nil && c.To.IsPublished() {
			im.rep.NotUnderstood = append(im.rep.NotUnderstood,
				Cell{Line: e.Line, Sheet: e.Sheet, Column: c.Head, Field: c.To, Value: e.Value, Rows: 1, Why: "the workbook has no value in this cell"})
		}
	}
	im.accountForLinks()
	for _, d := range t.Doubts {
		im.rep.problem(RowProblem{Row: d.Row + 1, Line: t.Rows[d.Row].Line, Value: maskMail(t.Rows[d.Row].Cell(0)), Why: d.Why})
	}
	// Portals serve so many rows unless they are asked for more, and say nothing of the rest.
	if slices.Contains([]int{1000, 2000}, len(t.Rows)) && im.register != nil {
		im.rep.problem(RowProblem{Why: fmt.Sprintf("it has exactly %d rows, where many portals cut a download: check that it is whole", len(t.Rows))})
	}
}

var whyLeft = map[table.Why]string{
	table.Title:          "a title above the header or between the rows",
	table.Units:          "the units of the columns",
	table.Empty:          "an empty line",
	table.RepeatedHeader: "the header again",
	table.Total:          "a total",
	table.HiddenRow:      "it is hidden; to use it, write hidden: yes into the mapping",
	table.Footnote:       "a note below the table",
	table.NotAnObject:    "it is no object",
}
