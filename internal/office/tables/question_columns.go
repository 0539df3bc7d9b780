package tables

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file asks what becomes of each column. An answer is the ColumnName of a field.

const (
	// OpenMark ends the answer that decides nothing: a guess stays one, and a column about which
	// nobody has decided stays private.
	OpenMark = "?"
	// Sure is the answer that keeps a column's meaning, and settles all doubts about it.
	Sure = "sure"
	// SecretsPrefix begins the id of Column.Secrets.
	SecretsPrefix = "secrets."
)

// Column is what a question knows of its column.
type Column struct {
	Head  string
	Field mapping.Field
	// IsHidden says that the file hides it, so that it is not published whatever the answer is.
	IsHidden bool
	// Offer is nil unless it is filled, and nobody has decided about it.
	Offer *Offer
	// Doubts are those that no question about the rows settles.
	Doubts []mapping.Doubt
	Notes  []words.Phrase // what she should know beside the question's hint
	// These are among the question's parts. Unit and Secrets may be nil.
	Heading, Unit, Secrets *Question
}

// ColumnID returns the id of the question about a table's column, which is counted from 0.
func ColumnID(col int) string { return "column." + strconv.Itoa(col) }

// entry is one meaning in the menu of a column.
type entry struct {
	field  mapping.Field
	isOpen bool
}

func (e entry) value() string {
	if e.isOpen {
		return ColumnName(e.field) + OpenMark
	}
	return ColumnName(e.field)
}

func (a *asker) askAboutColumns() {
	offers := map[string]*Offer{}
	for _, o := range a.Offers() {
		offers[o.Column], a.unchosen[o.Column] = &o, true
	}
	// What is unsure does not matter while nothing changes.
	matters := a.plan != nil && (len(offers) > 0 || !a.plan.ChangesNothing())
	type menu struct {
		chosen   entry
		language string
	}
	menus := map[menu][]Choice{} // Many columns share one.
	for col, use := range a.In.Columns() {
		c := a.columnAt(a.m, col)
		q := &Question{ID: ColumnID(col), Kind: Menu, Label: words.Own(use.Head, ""), Column: a.describe(c, use)}
		q.Column.Offer = offers[use.Head]
		q.IsOpen = matters && (q.Column.Offer != nil || q.Column.Doubts != nil)
		switch {
		case c.To == mapping.Unused && a.unchosen[use.Head]:
			q.Hint = a.l.Say("desk.columns.unchosen")
		case a.m.IsGuess(c):
			q.Hint = a.l.Say("desk.columns.guessed", "field", a.l.Quote(a.columnLabel(c.To)))
		}
		chosen := entry{c.To, q.Hint != nil}
		key := menu{chosen, a.translationLanguage(c)}
		if menus[key] == nil {
			menus[key] = a.meanings(chosen, key.language)
		}
		q.Value, q.Choices = chosen.value(), menus[key]
		q.take = one(func(e *edit, value string) { a.takeMeaning(e.m, col, q.Column, value) })
		q.Parts = slices.DeleteFunc([]*Question{q.Column.Heading, q.Column.Unit, q.Column.Secrets}, func(part *Question) bool { return part == nil })
		a.add(Columns, q)
	}
}

// columnAt returns what a mapping says of a table's column. One that it does not list is undecided.
func (s *Sheet) columnAt(m *mapping.Mapping, col int) *mapping.Column {
	t := s.In.Table
	if c := m.Column(t.Columns[col].Head); c != nil {
		return c
	}
	if i := slices.IndexFunc(m.Columns, func(c mapping.Column) bool { return t.Column(c.Head) == col }); i >= 0 {
		return &m.Columns[i] // A mapping's file may spell the head in other letters.
	}
	return &mapping.Column{Head: t.Columns[col].Head, To: mapping.Unused, Undecided: true}
}

func (a *asker) describe(c *mapping.Column, use importer.ColumnUse) *Column {
	out := &Column{Head: c.Head, Field: c.To, IsHidden: use.Hidden}
	for _, d := range a.m.Doubts {
		if d.Column != c.Head || d.IsCovered() {
			continue
		}
		out.Doubts = append(out.Doubts, d)
		if d.Why != mapping.DoubtHead { // The hint says that it is a guess.
			out.Notes = append(out.Notes, d.Say(a.l))
		}
	}
	if out.isDoubted(mapping.DoubtLabel) {
		out.Notes = append(out.Notes, a.l.Say("ask.names.offer"))
	}
	mayGoOutAsWritten := c.To == mapping.Text || c.To == mapping.Unused && a.unchosen[use.Head]
	if out.Notes == nil && mayGoOutAsWritten && a.isDelicate(use.Head) {
		out.Notes = append(out.Notes, a.l.Say("desk.columns.delicate"))
	}
	out.Heading = &Question{ID: idOf("label\x00" + c.Head), Kind: Text, Label: a.l.Say("desk.columns.heading"), Value: c.Label}
	out.Heading.take = one(func(e *edit, label string) { e.labels[c.Head] = oneLine(label) })
	if c.To == mapping.Retention && c.Unit != "" {
		out.Unit = a.unit(c)
	}
	if c.Secrets || out.isDoubted(string(sensitive.Secret)) {
		out.Secrets = a.secrets(c)
	}
	return out
}

func (c *Column) isDoubted(why string) bool {
	return slices.ContainsFunc(c.Doubts, func(d mapping.Doubt) bool { return d.Why == why })
}

func (a *asker) unit(c *mapping.Column) *Question {
	units := []cell.Unit{cell.Hours, cell.Days, cell.Weeks, cell.Months, cell.Years}
	q := &Question{ID: idOf("unit\x00" + c.Head), Kind: Menu, Label: a.l.Say("desk.unit")}
	for _, unit := range units {
		q.Choices = append(q.Choices, Choice{Value: string(unit), Label: a.l.Say("desk.unit." + string(unit)), Chosen: unit == c.Unit})
	}
	q.take = one(func(e *edit, unit string) {
		if now := e.m.Column(c.Head); now.To == c.To && slices.Contains(units, cell.Unit(unit)) {
			now.Unit = cell.Unit(unit)
		}
	})
	return q
}

// secrets asks whether a column's links keep their passwords.
func (a *asker) secrets(c *mapping.Column) *Question {
	value := columnChoice(c.Head)
	q := &Question{ID: SecretsPrefix + value, Kind: Tick, Label: a.l.Say("unsure.allow"), Choices: []Choice{{Value: value, Chosen: c.Secrets}}}
	q.take = func(e *edit, values []string) error {
		now := e.m.Column(c.Head)
		now.Secrets = now.To.IsPublished() && slices.Contains(values, value)
		return nil
	}
	return q
}

// translationLanguage returns the language for which a column's menu offers translations: the one that
// it has or that its head names, or else English. It is empty if that is the table's own.
func (a *asker) translationLanguage(c *mapping.Column) string {
	_, given := c.To.Translates()
	_, named := mapping.LanguageOf(c.Head)
	own, _, _ := strings.Cut(a.Options.Language, "-")
	if tag := cmp.Or(given, named, "en"); given != "" || tag != own && !a.IsSites && !a.In.IsRegister() {
		return tag
	}
	return ""
}

// meanings returns the choices of a column's menu, with those of each group together.
func (a *asker) meanings(chosen entry, language string) []Choice {
	groups := map[string][]entry{"": {{field: mapping.Unused}}}
	if chosen.isOpen {
		groups[""] = []entry{chosen, {field: mapping.Unused}}
	}
	var fields []mapping.Field
	for _, f := range a.Fields() {
		fields = append(fields, f)
		if language != "" && slices.Contains(mapping.Translatable(), f) {
			fields = append(fields, f.In(language))
		}
	}
	for _, f := range fields {
		isOffered := f == chosen.field || f != mapping.Note && f.Suits(a.m.Rows) // Only a shipped mapping says what a note is about.
		if group := groupOf(f, a.m.Rows); isOffered && f != mapping.Unused {
			groups[group] = append(groups[group], entry{field: f})
		}
	}
	order := []string{"", "system", "place", "data", "service", "other"}
	if a.m.Rows == mapping.Places {
		order[1], order[2] = order[2], order[1]
	}
	var all []Choice
	for _, group := range order {
		for _, e := range groups[group] {
			c := Choice{Value: e.value(), Label: a.entryLabel(e), Chosen: e == chosen, IsPrivate: !e.field.IsPublished()}
			if group != "" {
				c.Group = a.l.Say("desk.columns.group." + group)
			}
			all = append(all, c)
		}
	}
	return all
}

func groupOf(f mapping.Field, rows mapping.Rows) string {
	switch {
	case f == mapping.Text:
		return ""
	case f.IsSite():
		return "place"
	case f.Path() == "":
		return "other"
	case rows == mapping.Services:
		return "service"
	case rows == mapping.DataUses, strings.HasPrefix(f.Path(), "data_use."):
		return "data"
	}
	return "system"
}

func (a *asker) entryLabel(e entry) words.Phrase {
	label := a.columnLabel(e.field)
	switch {
	case e.isOpen && e.field == mapping.Unused:
		return a.l.Say("desk.columns.choose")
	case e.isOpen:
		return a.l.Say("desk.columns.guess", "field", label)
	}
	return label
}

// columnLabel is fieldLabel with the words for this kind of rows.
func (a *asker) columnLabel(f mapping.Field) words.Phrase {
	switch original, tag := f.Translates(); {
	case tag != "":
		return a.l.Say("desk.column.translation", "field", a.columnLabel(original), "language", a.l.LanguageName(tag))
	case f == mapping.Name && a.m.Rows == mapping.DataUses:
		return a.l.Say("desk.column.name.data_use")
	case (f == mapping.Name || f == mapping.URL) && a.m.Rows == mapping.Services:
		return a.l.Say("desk.column." + string(f) + ".service")
	}
	return fieldLabel(a.l, f)
}

// fieldLabel names what a column can fill: by the desk's own words, or else by those of the schema.
func fieldLabel(l *words.Language, f mapping.Field) words.Phrase {
	path := f.Descriptors()
	switch id := "desk.column." + ColumnName(f); {
	case f == mapping.Unused || f == "":
		return l.Say("desk.columns.leave")
	case l.Has(id) || path == nil:
		return l.Say(id)
	case len(path) > 2:
		return l.Say("pages.pair", "name", words.Capital(l.Field(path[1])), "value", l.Field(path[2]))
	}
	return words.Plain(words.Capital(l.Field(path[len(path)-1])))
}

// takeMeaning takes the answer about a column. One that she leaves open stays private and keeps its
// mark, and only a trial leaves it undecided in the mapping.
func (a *asker) takeMeaning(m *mapping.Mapping, col int, shown *Column, value string) {
	name, isOpen := strings.CutSuffix(value, OpenMark)
	c, f, head := a.columnAt(m, col), FieldNamed(name), a.In.Table.Columns[col].Head
	switch {
	case value == Sure:
		for _, d := range shown.Doubts {
			vouch(m, d)
		}
		return
	case !a.HasPerson: // A program settles each column, and vouches for none.
		a.give(m, c.Head, f)
		if f == mapping.Name && !a.IsSites && m.Rows != mapping.Services {
			m.Rows = mapping.Systems
		}
		return
	case f == mapping.Text && shown.isDoubted(mapping.DoubtLabel): // She was told that it has the names which the places lack.
		a.give(m, c.Head, mapping.Label)
	case f != shown.Field:
		a.give(m, c.Head, f)
	case c.To != shown.Field: // Another of her answers has given it a meaning.
		return
	case f == mapping.Unused && a.unchosen[head] && (!isOpen || !a.IsTrial):
		m.Decide(c.Head, false)
		a.Edits[c.Head] = mapping.Unused // The file may be read by its card again.
	case !isOpen && m.IsGuess(c):
		c.Vouch()
	}
	if !isOpen {
		delete(a.unchosen, head)
	} else if f != mapping.Unused { // The page may be older than her yes.
		c = a.columnAt(m, col)
		c.Sure, c.Unsure = false, true
	}
}

// give notes the meaning that a person has chosen for a column.
func (s *Sheet) give(m *mapping.Mapping, head string, f mapping.Field) {
	if m.Column(head) == nil {
		m.Decide(head, false)
	}
	s.Edits[head] = f
	Give(m, map[string]mapping.Field{head: f})
}

// vouch notes that a person has checked what was in doubt.
func vouch(m *mapping.Mapping, d mapping.Doubt) {
	if c := m.Column(d.Column); c != nil && d.Why == string(sensitive.Secret) {
		c.Secrets = true
	} else if c != nil {
		c.Vouch()
	}
}
