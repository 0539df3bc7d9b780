package desk

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/canonical"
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

	RowQuestions []*rowQuestion
	Uses         []*setting

	isUnanswered, hasUndecided bool // about the rows, and about the columns
	isUnread                   bool // the file, as it is read, gives no drafts
	sheet                      *sheet
	result                     *result
	// isUncompared says that the table was brought before, and the city's records can't be read.
	isUncompared bool
}

// setting is one field of the page. Kind is the name of its element: menu, radio, checkbox, text or number.
type setting struct {
	Kind, Name, Value string
	Label, Hint       words.Phrase
	Choices           []choice
	Needed            bool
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
		p.Lacks = p.settle()
		return p
	}
	if s.In.Table != nil {
		p.hasUndecided = s.noteUnchosen()
		p.addAsks()
		p.addSettings()
		for _, c := range s.In.Mapping.Columns {
			p.addValues(c)
		}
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
	p.isUnread = err != nil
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

// needsPerson reports whether the officer must see this page, even if the table was brought before.
// What is unsure does not matter while nothing changes.
func (p *columnsPage) needsPerson() bool {
	if p.isUnanswered || p.hasUndecided {
		return true
	}
	isUnchanged := p.result != nil && p.isUpdate() && p.result.plan.ChangesNothing()
	return !isUnchanged && slices.ContainsFunc(p.sheet.In.Mapping.Doubts, p.sheet.tells)
}

func (p *columnsPage) show(status int) error {
	title := p.Say("desk.columns.how")
	if p.sheet.In.Table != nil {
		title = p.Say("desk.columns")
		p.Grid = p.newGrid()
		p.addAbout()
	}
	p.Asks = p.takeNamed(p.Asks)
	p.Settings = p.takeNamed(p.Settings)
	if p.Account != nil && !p.isUpdate() {
		p.Plot = p.plotSheet(p.sheet, p.result)
	}
	return p.visit.show(status, "columns", title, p)
}

// takeNamed moves the fields that stand in a line below the title, and returns the others.
func (p *columnsPage) takeNamed(all []*setting) (others []*setting) {
	for _, s := range all {
		if s.Name == "name" || s.Name == "case" || s.Name == "rows" {
			p.Named = append(p.Named, s)
		} else {
			others = append(others, s)
		}
	}
	return others
}

// addAbout adds what holds for the file as a whole.
func (p *columnsPage) addAbout() {
	in := p.sheet.In
	for _, f := range importer.Formats() {
		if in.IsRegister() && f.Name == in.Format {
			p.Register = f.Title
		}
	}
	for _, d := range in.Mapping.Doubts {
		if d.Column == "" {
			p.Caveats = append(p.Caveats, d.Say(p.Language))
		}
	}
}

// DoubtsReading reports whether the officer should look at how the file was read: its columns give
// no draft, or its coordinates are read in a grid that only a person can check.
func (p *columnsPage) DoubtsReading() bool {
	grid := p.sheet.In.Mapping.Coordinates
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

// addValues asks once for each value of a column that takes terms.
func (p *columnsPage) addValues(c mapping.Column) {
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
