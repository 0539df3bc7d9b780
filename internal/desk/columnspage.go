package desk

import (
	"cmp"
	"errors"
	"fmt"
	"html"
	"html/template"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/sensitive"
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
	Shown string
	IsNew bool // the page is shown again, because the choices have changed the account

	Heads    []string
	Rows     []firstRow
	Asks     []*setting // what the file does not settle
	Unsure   []unsureColumn
	Unknown  []valueList
	Known    []valueList
	Settings []*setting // how the file was read
	Columns  []column
	Account  *accountView
	Plot     *plot
	Lacks    *frame.Trouble // what keeps the sheet from giving drafts, or nil

	RowQuestions, Settled []*rowQuestion
	Outgoing              words.Phrase
	Offers                *setting
	Uses                  []*setting

	isUnanswered, hasUndecided bool // about the rows, and about the columns
	sheet                      *sheet
	result                     *result
	// isUncompared says that the table was brought before, and the city's records can't be read.
	isUncompared bool
}

type firstRow struct {
	Line  int
	Cells []string
}

// setting is one field of the page. Kind is the name of its element: menu, radio, checkbox, text or number.
type setting struct {
	Kind, Name, Value string
	Label, Hint       words.Phrase
	Choices           []choice
	Needed            bool
}

// column asks for the meaning of one column.
type column struct {
	Head, Examples words.Phrase
	Options        template.HTML
	Unit           *setting
	Unused         bool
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
	if s.In.Table != nil {
		columns = s.In.Table.Columns
	}
	return sealOf(fmt.Append(nil, s.id, columns, s.In.Mapping.Rows, s.Owners()))
}

func (v *visit) newColumnsPage(s *sheet) *columnsPage {
	p := &columnsPage{visit: v, sheet: s, File: s.Name, Form: s.layout()}
	for _, q := range s.In.Questions {
		if q.Setting != mapping.Own { // The list of owners asks that.
			p.Asks = append(p.Asks, p.question(q))
		}
		if q.Setting == mapping.Coordinates && len(q.Readings) > 0 {
			p.Asks = append(p.Asks, &setting{Kind: "text", Name: questionName(q) + otherAnswer, Label: v.Say("desk.ask.coordinates.other"), Hint: v.Say("desk.ask.coordinates.hint")})
		}
	}
	if s.In.Table != nil && len(s.In.Mapping.Columns) == 0 { // It may have to be turned first.
		p.addRows()
		p.Lacks = p.settle()
		return p
	}
	if s.In.Table != nil {
		p.addRows()
		p.addOffers()
		p.addAsks()
		p.addSettings()
		p.addColumns()
		p.addUnsure()
	}
	if p.Lacks = p.settle(); p.Lacks == nil {
		p.Account = v.viewOf(p.result.account, v.Link("/columns", "account", "1"))
		var unknown []string
		for _, list := range p.Unknown {
			for _, value := range list.Values {
				unknown = append(unknown, value.Name)
			}
		}
		doubts := slices.DeleteFunc(slices.Clone(s.In.Mapping.Doubts), func(d mapping.Doubt) bool { return d.Field == mapping.Unused })
		p.Shown = sealOf(fmt.Append(nil, p.Form, unknown, doubts, p.result.account.gist()))
		if !s.IsTrial {
			p.addUses()
		}
	}
	if s.In.Table != nil {
		p.addRowQuestions(!p.isUncompared && (p.result == nil || !p.result.plan.IsCompared || p.result.plan.HasNewRows()))
	}
	if s.In.Table != nil && s.hasSystems() && s.In.Mapping.Type == "" && !s.In.Mapping.Has(mapping.Type) && !s.In.IsRegister() && !s.IsMixed() {
		// This comes last, because the account does not depend on it.
		p.Asks[slices.IndexFunc(p.Asks, func(ask *setting) bool { return ask.Name == "case" })].Needed = true
		p.Lacks = cmp.Or(p.Lacks, &frame.Trouble{Text: v.Say("desk.columns.open")})
	}
	return p
}

// settle works out what the sheet gives, or says what keeps it from that.
func (p *columnsPage) settle() *frame.Trouble {
	if slices.ContainsFunc(p.Asks, func(s *setting) bool { return s.Needed }) {
		return &frame.Trouble{Text: p.Say("desk.columns.open")}
	}
	var err error
	p.result, err = resultOf(p.visit, p.sheet)
	switch {
	case errors.Is(err, importer.ErrNoKnownColumn) && p.sheet.In.Mapping.Rows == mapping.Places:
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

func (p *columnsPage) show(status int) error {
	title := p.Say("desk.columns.how")
	if t := p.sheet.In.Table; t != nil {
		title = p.Say("desk.columns", "n", len(t.Rows))
	}
	if p.Account != nil && !p.isUpdate() {
		p.Plot = p.plotSheet(p.sheet, p.result)
	}
	return p.visit.show(status, "columns", title, p)
}

// DoubtsReading reports whether the officer should look at how the file was read: its columns give
// no draft, it is read by a guess that only a person can check, or she is correcting it.
func (p *columnsPage) DoubtsReading() bool {
	in := p.sheet.In
	return p.result == nil || p.R.PostForm.Get("again") == "1" || p.Trouble != nil || in.Mapping.Rows != mapping.Systems || in.Mapping.Coordinates != ""
}

// MayRepeat reports whether the desk can't tell if the sheet's systems are published already.
func (p *columnsPage) MayRepeat() bool {
	return p.Offline() != nil && p.sheet.target == nil && !p.isUncompared
}

// maxCell is how many bytes of a cell the page shows.
const maxCell = 90

func (p *columnsPage) addRows() {
	const most = 5
	t := p.sheet.In.Table
	for _, c := range t.Columns {
		p.Heads = append(p.Heads, canonical.Clip(c.Head, maxCell))
	}
	for _, row := range t.Rows[:min(len(t.Rows), most)] {
		shown := firstRow{row.Line, make([]string, len(t.Columns))}
		for i, text := range row.All() {
			shown.Cells[i] = canonical.Clip(sensitive.Mask(text), maxCell)
		}
		p.Rows = append(p.Rows, shown)
	}
	for _, f := range importer.Formats() {
		if p.sheet.In.IsRegister() && f.Name == p.sheet.In.Format {
			p.Register = f.Title
		}
	}
}

func (p *columnsPage) quote(text string) words.Phrase { return p.Quote(words.Own(text, "")) }

// question asks where two readings fit.
func (p *columnsPage) question(q mapping.Question) *setting {
	s := &setting{Kind: "radio", Name: questionName(q), Needed: true}
	s.Label = p.Say("desk.ask."+string(q.Setting), "column", p.quote(q.Column), "value", p.quote(q.Value), "field", p.Quote(p.fieldLabel(q.Field)))
	if len(q.Readings) == 0 {
		s.Kind, s.Hint = "text", p.Say("desk.ask.coordinates.hint")
	}
	if q.Setting == mapping.Value {
		s.Kind, s.Label, s.Choices = "menu", p.Say("desk.ask.value", "column", p.quote(q.Column), "value", p.quote(q.Value)), []choice{{}}
	}
	for _, r := range q.Readings {
		c := choice{Value: r.Value, Label: words.Own(r.Value, ""), Hint: words.Own(r.Example, "")}
		switch q.Setting {
		case mapping.Dates:
			c.Label, c.Hint = words.Plain(p.Date(r.Example)), p.Say("desk.setting.dates."+r.Value)
		case mapping.Unit:
			c.Label = p.Say("desk.unit." + r.Value)
		case mapping.Value:
			c.Label = p.termLabel(q.Field, r.Value)
		case mapping.Exchanged, mapping.Turned:
			c.Label = p.Say("desk.option." + r.Value)
		case mapping.Encoding: // A clerk knows the right words, and not the name of a code page.
			c.Label, c.Hint = c.Hint, c.Label
		default:
		}
		if r.Example == "" {
			c.Label, c.Hint = or(c.Label, c.Hint), nil
		}
		s.Choices = append(s.Choices, c)
	}
	return s
}

func or(first, second words.Phrase) words.Phrase {
	if first.String() != "" {
		return first
	}
	return second
}

// addAsks adds what no file can say: what its rows are about, whose they are, and whether to use what it hides.
func (p *columnsPage) addAsks() {
	s, m := p.sheet, p.sheet.In.Mapping
	if s.hasSystems() {
		kinds := &setting{Kind: "menu", Name: "case", Label: p.Say("desk.columns.case"), Choices: []choice{{}}}
		if m.Rows != mapping.Places {
			kinds.Choices = append(kinds.Choices, choice{Value: mixedCase, Label: p.Say("desk.columns.case.mixed"), Chosen: s.IsMixed()})
		}
		for _, term := range mapping.Type.Terms() {
			kinds.Choices = append(kinds.Choices, choice{Value: cmp.Or(caseNames[term], term), Label: p.termLabel(mapping.Type, term), Chosen: term == m.Type})
		}
		if m.Has(mapping.Type) {
			kinds.Hint = p.Say("desk.columns.case.hint")
		}
		p.Asks = append(p.Asks, kinds)
	} else if m.Rows == mapping.DataUses { // The answer counts again if the officer goes back to systems.
		p.Asks = append(p.Asks, &setting{Kind: "hidden", Name: "case", Value: cmp.Or(caseNames[m.Type], m.Type)})
	}
	if s.target == nil && m.Rows == mapping.Places && !m.Has(mapping.Name) {
		p.Asks = append(p.Asks, &setting{Kind: "text", Name: "name", Value: m.Name, Label: p.Say("desk.q.name"), Hint: p.Say("desk.ask.name.hint")})
	}
	if s.target != nil && s.target.places > 0 {
		p.Asks = append(p.Asks, p.replacing())
	}
	if all := s.Organisations(); len(all) > 1 { // A city must not declare others' systems as its own.
		only := &setting{Kind: "menu", Name: "only", Label: p.Say("desk.bring.only"), Choices: []choice{{}}, Needed: s.Options.Only == ""}
		for _, o := range all {
			if o.Name != "" {
				only.Choices = append(only.Choices, choice{Value: o.Name, Label: words.Own(fmt.Sprintf("%s (%d)", o.Name, o.Rows), ""), Chosen: o.Name == s.Options.Only})
			}
		}
		p.Asks = append(p.Asks, only)
	}
	if owners := s.Owners(); owners != nil {
		p.Asks = append(p.Asks, p.owners(owners))
	}
	if offers := p.offers(); offers.Choices != nil {
		p.Asks = append(p.Asks, offers)
	}
	if hidden := p.hidden(); hidden != nil || m.Hidden {
		p.Asks = append(p.Asks, &setting{Kind: "checkbox", Name: "hidden", Label: p.Say("desk.ask.hidden"), Hint: p.Say("desk.ask.hidden.hint"),
			Choices: []choice{{Value: "yes", Label: p.Say("desk.ask.hidden.yes"), Hint: hidden, Chosen: m.Hidden}}})
	}
}

// offers asks which data uses that mention a watched technology are systems too.
func (p *columnsPage) offers() *setting {
	const most = 1000 // as for owners
	s := &setting{Kind: "checkbox", Name: "systems", Label: p.Say("desk.ask.systems"), Hint: p.Say("desk.ask.systems.hint")}
	chosen := p.sheet.In.Mapping.Systems
	for _, name := range chosen {
		s.Choices = append(s.Choices, choice{Value: name, Label: words.Own(name, ""), Chosen: true})
	}
	for _, o := range p.sheet.In.Offers() {
		if !slices.Contains(chosen, o.Name) && len(s.Choices) < most {
			s.Choices = append(s.Choices, choice{Value: o.Name, Label: words.Own(o.Name, ""), Hint: words.Own(o.Sentence, "")})
		}
	}
	return s
}

func (p *columnsPage) owners(all []string) *setting {
	const most = 1000 // Each is a field of the form, and a form has at most 10,000.
	own := map[string]bool{}
	for _, name := range p.sheet.In.Mapping.Own {
		own[name] = true
	}
	isAll := !slices.ContainsFunc(all, func(name string) bool { return !own[name] })
	in := p.sheet.In
	hasUnowned := !mapping.IsOpenStreetMap(in.Table) && in.Mapping.HasUnowned(in.Table)
	isAll = isAll && (!hasUnowned || !in.Mapping.UnownedAreOthers)
	isNone := !slices.ContainsFunc(all, func(name string) bool { return own[name] })
	s := &setting{Kind: "checkbox", Name: "own", Label: p.Say("desk.ask.owners"), Hint: p.Say("desk.ask.owners.hint"), Needed: isNone && !p.sheet.OwnersSaid}
	if len(all) > 1 {
		s.Choices = []choice{{Value: mapping.OwnAll, Label: p.Say("desk.ask.owners.all"), Chosen: isAll}}
	}
	for i, name := range all[:min(len(all), most)] {
		s.Choices = append(s.Choices, choice{Value: strconv.Itoa(i), Label: words.Own(canonical.Clip(name, 2*maxCell), ""), Chosen: own[name] && (!isAll || len(all) == 1)})
	}
	if hasUnowned {
		isOurs := !in.Mapping.UnownedAreOthers && !s.Needed
		s.Choices = append(s.Choices, choice{Value: mapping.OwnUnnamed, Label: p.Say("desk.ask.owners.unnamed"), Chosen: isOurs})
		isNone = isNone && !isOurs
	}
	s.Choices = append(s.Choices, choice{Value: mapping.OwnNone, Label: p.Say("desk.option.none"), Chosen: isNone && p.sheet.OwnersSaid})
	return s
}

// hidden names the hidden rows, columns and sheets, or returns nil.
func (p *columnsPage) hidden() words.Phrase {
	const most = 20
	t := p.sheet.In.Table
	var all []words.Phrase
	for _, s := range t.Sheets {
		if s.Hidden {
			all = append(all, p.Say("desk.hidden.sheet", "name", p.quote(s.Name)))
		}
	}
	for _, c := range t.Columns {
		if c.Hidden {
			all = append(all, p.Say("desk.hidden.column", "name", p.quote(c.Head)))
		}
	}
	for _, l := range t.Left {
		if l.Why == table.HiddenRow {
			all = append(all, p.lineOf(l.Line, ""))
		}
	}
	if len(all) > most {
		all = append(all[:most], p.Say("pages.more", "n", len(all)-most))
	}
	if all == nil {
		return nil
	}
	return p.List(all...)
}

func (p *columnsPage) addColumns() {
	t, menus := p.sheet.In.Table, map[mapping.Field]template.HTML{}
	for i, head := range t.Columns {
		c := cmp.Or(p.sheet.In.Mapping.Column(head.Head), &mapping.Column{To: mapping.Unused})
		if menus[c.To] == "" {
			menus[c.To] = p.meanings(c.To)
		}
		shown := column{Head: words.Own(head.Head, ""), Examples: words.Own(examplesOf(t, i), ""), Options: menus[c.To], Unused: c.To == mapping.Unused}
		if c.To == mapping.Retention && c.Unit != "" {
			shown.Unit = &setting{Name: unitName(c.Head)}
			for _, unit := range units {
				shown.Unit.Choices = append(shown.Unit.Choices, choice{Value: string(unit), Label: p.Say("desk.unit." + string(unit)), Chosen: unit == c.Unit})
			}
		}
		p.Columns = append(p.Columns, shown)
		p.addValues(c)
	}
}

// examplesOf returns the first different values of a column.
func examplesOf(t *table.Table, column int) string {
	const most, rows, longest = 3, 1000, 50
	var all []string
	for _, row := range t.Rows[:min(len(t.Rows), rows)] {
		if text := canonical.Clip(sensitive.Mask(row.Cell(column)), longest); text != "" && !slices.Contains(all, text) {
			all = append(all, text)
		}
		if len(all) == most {
			break
		}
	}
	return strings.Join(all, " · ")
}

// addValues asks once for each value of a column that takes terms.
func (p *columnsPage) addValues(c *mapping.Column) {
	unknown, known := valueList{Head: p.quote(c.Head)}, valueList{Head: p.quote(c.Head)}
	for _, value := range slices.Sorted(maps.Keys(c.Values)) {
		if slices.Contains(c.Asked, value) { // It stands among the questions.
			continue
		}
		s := &setting{Kind: "menu", Name: valueName(c.Head, value), Label: words.Own(value, ""), Choices: []choice{{Label: p.Say("desk.ask.values.unsaid")}}}
		for _, term := range c.To.Terms() {
			s.Choices = append(s.Choices, choice{Value: term, Label: p.termLabel(c.To, term), Chosen: term == c.Values[value]})
		}
		if c.Values[value] == "" {
			unknown.Values = append(unknown.Values, s)
		} else {
			known.Values = append(known.Values, s)
		}
	}
	if unknown.Values != nil {
		p.Unknown = append(p.Unknown, unknown)
	}
	if known.Values != nil {
		p.Known = append(p.Known, known)
	}
}

func (v *visit) termLabel(f mapping.Field, term string) words.Phrase {
	switch value := f.EnumValue(term); {
	case f == mapping.Type && v.Has("desk.case."+cmp.Or(caseNames[term], term)):
		return v.Say("desk.case." + cmp.Or(caseNames[term], term))
	case term == mapping.Unsaid:
		return v.Say("desk.ask.values.unsaid")
	case value != nil:
		return words.Plain(words.Capital(v.EnumName(string(value.Name()))))
	}
	return v.Say("desk.term." + term)
}

// fieldLabel names what a column can fill: by the desk's own words, or else by those of the schema.
func (v *visit) fieldLabel(f mapping.Field) words.Phrase {
	path := f.Descriptors()
	switch id := "desk.column." + tables.ColumnName(f); {
	case f == mapping.Unused || f == "":
		return v.Say("desk.columns.leave")
	case v.Has(id) || path == nil:
		return v.Say(id)
	case len(path) > 2:
		return v.Say("pages.pair", "name", words.Capital(v.Field(path[1])), "value", v.Field(path[2]))
	}
	return words.Plain(words.Capital(v.Field(path[len(path)-1])))
}

// meanings returns the options of a column's menu, in groups.
func (p *columnsPage) meanings(chosen mapping.Field) template.HTML {
	order := []string{"system", "place", "data", "other"}
	rows := p.sheet.In.Mapping.Rows
	if rows == mapping.Places {
		order[0], order[1] = order[1], order[0]
	}
	groups := map[string][]choice{}
	for _, f := range p.sheet.Fields() {
		group := "system"
		switch {
		case f != chosen && (f == mapping.Note || !f.Suits(rows)): // Only a shipped mapping says what a note is about.
			continue
		case f == mapping.Unused:
			group = ""
		case f.IsSite():
			group = "place"
		case strings.HasPrefix(f.Path(), "data_use."), rows == mapping.DataUses && f.Path() != "":
			group = "data"
		case f.Path() == "":
			group = "other"
		}
		label := p.fieldLabel(f)
		if f == mapping.Name && rows == mapping.DataUses {
			label = p.Say("desk.column.name.data_use")
		}
		groups[group] = append(groups[group], choice{Value: tables.ColumnName(f), Label: label, Chosen: f == chosen})
	}
	out := string(optionsOf(groups[""]))
	for _, group := range order {
		if groups[group] != nil {
			out += `<optgroup label="` + html.EscapeString(p.Text("desk.columns.group."+group)) + `">` + string(optionsOf(groups[group])) + "</optgroup>"
		}
	}
	return template.HTML(out) //nolint:gosec // Every text is escaped.
}
