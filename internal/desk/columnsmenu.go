package desk

import (
	"cmp"
	"html"
	"html/template"
	"net/url"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has the menu that says what becomes of a column, and takes what was chosen there.

// openMark ends the value of an entry that decides nothing: a guess, or a column that stays private
// until somebody chooses.
const openMark = "?"

// secretsField has the columnChoice of each column whose links keep their passwords.
const secretsField = "secrets"

func labelName(head string) string { return elementID("label\x00" + head) }

// columnMenu asks what becomes of one column.
type columnMenu struct {
	Options  template.HTML
	Ask      words.Phrase // nil unless its entry is open
	Notes    []words.Phrase
	IsHidden bool     // in the file, so it is not published whatever the menu says
	Heading  *setting // under which its words are published
	Unit     *setting
	Secrets  *choice // nil unless a link has one
}

// entry is what a menu has selected.
type entry struct {
	field  mapping.Field
	isOpen bool
}

// optionLists holds the options of a page's menus, which many columns share.
type optionLists map[entry]template.HTML

func (p *columnsPage) menuOf(use importer.ColumnUse, lists optionLists) columnMenu {
	s, m := p.sheet, p.sheet.In.Mapping
	c := cmp.Or(m.Column(use.Head), &mapping.Column{Head: use.Head, To: mapping.Unused})
	menu := columnMenu{IsHidden: use.Hidden, Heading: &setting{Name: labelName(c.Head), Value: c.Label}}
	isUnchosen := c.To == mapping.Unused && s.unchosen[c.Head]
	switch {
	case isUnchosen:
		menu.Ask = p.Say("desk.columns.unchosen")
	case m.IsGuess(c):
		menu.Ask = p.Say("desk.columns.guessed", "field", p.Quote(p.fieldLabel(c.To)))
	}
	chosen := entry{c.To, menu.Ask != nil}
	if lists[chosen] == "" {
		lists[chosen] = p.meanings(chosen)
	}
	menu.Options = lists[chosen]
	hasSecret := c.Secrets
	for _, d := range m.Doubts {
		if d.Column == c.Head && d.Why != mapping.DoubtHead && s.tells(d) {
			menu.Notes = append(menu.Notes, d.Say(p.Language))
			hasSecret = hasSecret || d.Why == string(sensitive.Secret)
		}
	}
	if hasSecret {
		menu.Secrets = &choice{Value: columnChoice(c.Head), Chosen: c.Secrets}
	}
	if menu.Notes == nil && (isUnchosen || c.To == mapping.Text) && s.In.IsDelicate(c.Head) {
		menu.Notes = append(menu.Notes, p.Say("desk.columns.delicate"))
	}
	if c.To == mapping.Retention && c.Unit != "" {
		menu.Unit = &setting{Name: unitName(c.Head)}
		for _, unit := range units {
			menu.Unit.Choices = append(menu.Unit.Choices, choice{Value: string(unit), Label: p.Say("desk.unit." + string(unit)), Chosen: unit == c.Unit})
		}
	}
	return menu
}

// tells reports whether the page shows a doubt. A trial has no questions about the rows, which settle some.
func (s *sheet) tells(d mapping.Doubt) bool { return !d.IsCovered() || s.IsTrial }

// noteUnchosen marks the filled columns about which nobody has decided, and reports whether there are any.
func (s *sheet) noteUnchosen() bool {
	open := s.In.UndecidedColumns()
	for _, c := range open {
		s.unchosen[c.Column] = true
	}
	return open != nil
}

// meanings returns the options of a column's menu, in groups. The stylesheet goes by their classes.
func (p *columnsPage) meanings(chosen entry) template.HTML {
	order := []string{"system", "place", "data", "other"}
	rows := p.sheet.In.Mapping.Rows
	if rows == mapping.Places {
		order[0], order[1] = order[1], order[0]
	}
	groups := map[string]string{}
	if chosen.isOpen {
		groups[""] = p.option(chosen, true)
	}
	groups[""] += p.option(entry{field: mapping.Unused}, chosen == entry{field: mapping.Unused})
	for _, f := range p.sheet.Fields() {
		isOffered := f == chosen.field || f != mapping.Note && f.Suits(rows) // Only a shipped mapping says what a note is about.
		if isOffered && f != mapping.Unused {
			groups[groupOf(f, rows)] += p.option(entry{field: f}, chosen == entry{field: f})
		}
	}
	out := groups[""]
	for _, group := range order {
		if groups[group] != "" {
			out += `<optgroup label="` + html.EscapeString(p.Text("desk.columns.group."+group)) + `">` + groups[group] + "</optgroup>"
		}
	}
	return template.HTML(out) //nolint:gosec // Every text is escaped.
}

func groupOf(f mapping.Field, rows mapping.Rows) string {
	switch {
	case f == mapping.Text:
		return ""
	case f.IsSite():
		return "place"
	case f.Path() == "":
		return "other"
	case rows == mapping.DataUses, strings.HasPrefix(f.Path(), "data_use."):
		return "data"
	}
	return "system"
}

func (p *columnsPage) option(e entry, isSelected bool) string {
	value, label := tables.ColumnName(e.field), p.fieldLabel(e.field)
	if e.field == mapping.Name && p.sheet.In.Mapping.Rows == mapping.DataUses {
		label = p.Say("desk.column.name.data_use")
	}
	var classes []string
	if !e.field.IsPublished() {
		classes = append(classes, "private")
	}
	if e.isOpen {
		value += openMark
		classes = append(classes, "open")
		label = p.Say("desk.columns.guess", "field", label)
	}
	if e.isOpen && e.field == mapping.Unused {
		label = p.Say("desk.columns.choose")
	}
	out := `<option value="` + html.EscapeString(value) + `"`
	if classes != nil {
		out += ` class="` + strings.Join(classes, " ") + `"`
	}
	if isSelected {
		out += " selected"
	}
	return out + ">" + html.EscapeString(label.String())
}

// takeMenus takes what a person has chosen for each column. One that she leaves open stays private
// and keeps its mark, and only a trial leaves it undecided in the mapping.
func (s *sheet) takeMenus(form url.Values, m *mapping.Mapping) {
	for i, head := range s.In.Table.Columns {
		c := m.Column(head.Head)
		if c == nil {
			continue
		}
		name, isOpen := strings.CutSuffix(form["column"][i], openMark)
		f := tables.FieldNamed(name)
		switch {
		case f != c.To:
			s.Edits[c.Head] = f
			tables.Give(m, map[string]mapping.Field{c.Head: f})
		case f == mapping.Unused && s.unchosen[c.Head] && (!isOpen || !s.IsTrial):
			m.Decide(c.Head, false)
		case !isOpen && m.IsGuess(c):
			c.Vouch()
		}
		if !isOpen {
			delete(s.unchosen, c.Head)
		} else if f != mapping.Unused { // The page may be older than her yes.
			c.Sure, c.Unsure = false, true
		}
		c.Secrets = f.IsPublished() && slices.Contains(form[secretsField], columnChoice(c.Head))
	}
	takeLabels(form, m)
}

// takeLabels takes the public headings of the columns that are published as written.
func takeLabels(form url.Values, m *mapping.Mapping) {
	for i, c := range m.Columns {
		if c.To == mapping.Text && form.Has(labelName(c.Head)) {
			m.Columns[i].Label = strings.Join(strings.Fields(strings.ToValidUTF8(form.Get(labelName(c.Head)), "")), " ")
		}
	}
}

// takeProgramsColumns takes the meanings that a program sends. They settle each column, and vouch for none.
func (s *sheet) takeProgramsColumns(names []string, m *mapping.Mapping) {
	fields := map[string]mapping.Field{}
	for i, c := range s.In.Table.Columns {
		if m.Column(c.Head) != nil {
			fields[c.Head] = tables.FieldNamed(names[i])
			s.Edits[c.Head] = fields[c.Head]
		}
	}
	tables.Give(m, fields)
}
