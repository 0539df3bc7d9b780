package desk

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
)

// This file takes the form of templates/columns.html.

// columns takes what the officer says about the uploaded table. It makes the drafts once the page
// that was sent has shown their account. Until then it shows that page again.
func (v *visit) columns() error {
	s, form := v.desk.sheet, v.R.PostForm
	if s == nil {
		return v.GoTo(v.Link("/bring"))
	}
	if !v.Posted() {
		p := v.newColumnsPage(s)
		if v.R.FormValue("account") != "" && p.result != nil {
			return v.sendAccounts(workspace.NameOf(s.Name), []*account{p.result.account})
		}
		return p.show(http.StatusOK)
	}
	isProgram := !form.Has("shown") // It sends only case and column, and reads no account.
	switch {
	case isProgram && (s.In.Table == nil || len(form["column"]) != len(s.In.Table.Columns)):
		return v.GoTo(v.Link("/bring"))
	case !isProgram && form.Get("form") != s.layout():
		v.Trouble = &frame.Trouble{Text: v.Say("desk.columns.stale")}
		return v.newColumnsPage(s).show(http.StatusConflict)
	case isProgram && s.target == nil && slices.Contains(form["column"], string(mapping.Name)):
		s.In.Mapping.Rows = mapping.Systems
	}
	s.isSettled, s.HasPerson, s.Options.Declared = false, true, v.declared()
	if isProgram {
		s.LeaveToScript()
	}
	if err := v.takeChoices(s, isProgram); err != nil {
		v.Trouble = v.TroubleOf("desk.columns.unread", err)
		p := v.newColumnsPage(s)
		p.isUnread = true
		return p.show(http.StatusUnprocessableEntity)
	}
	p := v.newColumnsPage(s)
	switch {
	case form.Has("again"):
		return p.show(http.StatusOK)
	case p.isUnanswered && !isProgram: // A program's drafts carry the questions to the signature.
		v.Trouble = cmp.Or(p.Lacks, &frame.Trouble{Text: v.Say("desk.columns.open")})
		return p.show(http.StatusUnprocessableEntity)
	case p.isUpdate(): // That page has the account.
		return p.showUpdate()
	case p.Lacks != nil:
		v.Trouble = p.Lacks
		return p.show(http.StatusUnprocessableEntity)
	case !isProgram && form.Get("shown") != p.Shown:
		p.IsNew = true
		return p.show(http.StatusOK)
	}
	return p.finish()
}

// takeChoices changes the sheet's mapping as the form says.
func (v *visit) takeChoices(s *sheet, isProgram bool) error {
	form, m := v.R.PostForm, s.In.Mapping.Clone()
	m.Type, s.TypesDiffer = typeNamed(form.Get("case")), form.Get("case") == mixedCase
	m.Name = strings.TrimSpace(form.Get("name"))
	s.replace = form.Has("replace")
	if !isProgram {
		if err := v.takeDetails(s, m); err != nil {
			return err
		}
		if s.In.Table == nil || len(m.Columns) == 0 { // The page has only asked how to read the file.
			return s.Read(m)
		}
	}
	switch {
	case isProgram:
		s.takeProgramsColumns(form["column"], m)
	case len(form["column"]) == len(s.In.Table.Columns):
		s.takeMenus(form, m)
	}
	s.takeRowAnswers(form, m)
	s.takeUses(form, m)
	if !isProgram && v.takeReading(s, m) {
		err := s.Read(m)
		takeLabels(form, s.In.Mapping)
		return err
	}
	s.OwnersSaid = s.OwnersSaid && m.Own != nil
	s.Guess(m)
	return nil
}

// takeReading takes the settings after which the file must be read again, and reports whether one has changed.
func (v *visit) takeReading(s *sheet, m *mapping.Mapping) bool {
	form, t := v.R.PostForm, s.In.Table
	changed := func(name, was string) bool { return form.Has(name) && form.Get(name) != was }
	was := *m
	if header, err := strconv.Atoi(strings.TrimSpace(form.Get("header"))); err == nil && header > 0 && header != t.HeaderRow {
		m.Header = header
	}
	if changed("sheet", sheetsOf(t)) {
		m.Sheet, m.Header = form.Get("sheet"), 0
	}
	if changed("encoding", t.Encoding) {
		m.Encoding = form.Get("encoding")
	}
	if rows := mapping.Rows(form.Get("rows")); s.target == nil && rows != m.Rows && slices.Contains(kindsOfRows, string(rows)) {
		m.Rows = rows
		// A head means something else for a place than for a system, so only the menus that she has just changed count.
		maps.DeleteFunc(s.Edits, func(head string, f mapping.Field) bool {
			shown := s.In.Mapping.Column(head)
			return shown == nil || shown.To == f || !f.Suits(rows)
		})
	}
	if form.Has("turned") != m.IsTurned() {
		m.Turned, m.Header = new(form.Has("turned")), 0
	}
	m.Hidden = form.Has("hidden")
	return m.Turned != was.Turned || m.Header != was.Header || m.Sheet != was.Sheet || m.Encoding != was.Encoding || m.Rows != was.Rows || m.Hidden != was.Hidden
}

// takeDetails takes the answers to the open questions, and what the form says of dates, units,
// coordinates, values and owners.
func (v *visit) takeDetails(s *sheet, m *mapping.Mapping) error {
	form := v.R.PostForm
	if order := cell.Order(form.Get("dates")); order != orderOf(m) && slices.Contains(orders, order) {
		for i, c := range m.Columns {
			if c.To.IsDate() {
				m.Columns[i].Dates = order
			}
		}
	}
	if form.Has("coordinates") {
		if form.Has("exchanged") != (m.Exchanged != nil && *m.Exchanged) {
			m.Exchanged = new(form.Has("exchanged"))
		}
		if err := setSystem(m, form.Get("coordinates")); err != nil {
			return err
		}
	}
	for i, c := range m.Columns {
		if unit := cell.Unit(form.Get(unitName(c.Head))); slices.Contains(units, unit) {
			m.Columns[i].Unit = unit
		}
		for value := range c.Values {
			name := valueName(c.Head, value)
			if term := form.Get(name); form.Has(name) && (term == "" || slices.Contains(c.To.Terms(), term)) {
				c.Values[value] = term
			}
		}
	}
	for _, q := range s.In.Questions {
		switch answer := cmp.Or(form.Get(questionName(q)+otherAnswer), form.Get(questionName(q))); {
		case tables.HasReading(q, answer):
			m.Answer(q, answer)
		case q.Setting == mapping.Coordinates && answer != "":
			if err := setSystem(m, answer); err != nil {
				return err
			}
		}
	}
	m.Systems = form["systems"]
	if form.Has("only") {
		s.Options.Only = form.Get("only")
	}
	return v.takeOwners(s, m)
}

func setSystem(m *mapping.Mapping, code string) error {
	system, err := coordinates.Lookup(strings.TrimSpace(code))
	if err == nil {
		m.Coordinates = system.Code
	}
	return err
}

// takeOwners takes the field own: places in the list of owners, and answers such as mapping.OwnAll.
func (v *visit) takeOwners(s *sheet, m *mapping.Mapping) error {
	ticked := map[string]bool{}
	for _, value := range v.R.PostForm["own"] {
		ticked[value] = true
	}
	if ticked[mapping.OwnNone] && len(ticked) > 1 {
		return errors.New(v.Text("desk.wrong.none"))
	}
	s.OwnersSaid = len(ticked) > 0
	if !s.OwnersSaid && m.Own == nil {
		return nil
	}
	if s.OwnersSaid && s.Owners() != nil && !mapping.IsOpenStreetMap(s.In.Table) {
		m.UnownedAreOthers = ticked[mapping.OwnNone] || m.HasUnowned(s.In.Table) && !ticked[mapping.OwnUnnamed] && !ticked[mapping.OwnAll]
	}
	m.Own = []string{}
	for i, name := range s.Owners() {
		if ticked[mapping.OwnAll] || ticked[strconv.Itoa(i)] {
			m.Own = append(m.Own, name)
		}
	}
	return nil
}

var (
	kindsOfRows = []string{string(mapping.Systems), string(mapping.DataUses), string(mapping.Places)}
	orders      = []cell.Order{cell.DayFirst, cell.MonthFirst, cell.YearFirst}
	units       = []cell.Unit{cell.Hours, cell.Days, cell.Weeks, cell.Months, cell.Years}
)

// orderOf returns the order that all columns of dates have in common, or "". Columns that need none don't count.
func orderOf(m *mapping.Mapping) (order cell.Order) {
	for _, c := range m.Columns {
		switch {
		case !c.To.IsDate() || c.Dates == "":
		case c.Dates == mapping.Mixed || order != "" && order != c.Dates:
			return ""
		default:
			order = c.Dates
		}
	}
	return order
}

// These name the fields of the form. A head may hold any character, so it stands there as a hash.

// otherAnswer ends the name of the field for an answer that is not among a question's readings.
const otherAnswer = "-other"

func questionName(q mapping.Question) string {
	if q.Setting == mapping.Value {
		return valueName(q.Column, q.Value)
	}
	return elementID(strings.Join([]string{"question", string(q.Setting), q.Column, string(q.Field)}, "\x00"))
}

func unitName(head string) string { return elementID("unit\x00" + head) }

func valueName(head, value string) string { return elementID("value\x00" + head + "\x00" + value) }
