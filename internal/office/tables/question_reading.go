package tables

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file asks how a file is to be read.

// askAmbiguities asks where two readings fit.
func (a *asker) askAmbiguities() {
	for _, q := range a.In.Questions {
		if q.Setting == mapping.Own { // The list of owners asks that.
			continue
		}
		asked := a.add(Reading, a.ambiguity(q))
		if q.Setting == mapping.Coordinates && len(q.Readings) > 0 {
			a.add(Reading, &Question{ID: asked.ID + "-other", Kind: Text, Label: a.l.Say("desk.ask.coordinates.other"),
				Hint: a.l.Say("desk.ask.coordinates.hint"), take: asked.take})
		}
	}
}

func (a *asker) ambiguity(q mapping.Question) *Question {
	l := a.l
	out := &Question{Kind: Radio, Needed: true, IsOpen: true, Ambiguity: &q}
	out.ID = idOf(strings.Join([]string{"question", string(q.Setting), q.Column, string(q.Field)}, "\x00"))
	out.Label = l.Say("desk.ask."+string(q.Setting), "column", a.quote(q.Column), "value", a.quote(q.Value), "field", l.Quote(fieldLabel(l, q.Field)))
	if len(q.Readings) == 0 {
		out.Kind, out.Hint = Text, l.Say("desk.ask.coordinates.hint")
	}
	if q.Setting == mapping.Value {
		out.ID, out.Kind, out.Choices = valueID(q.Column, q.Value), Menu, []Choice{{}}
		out.Label = l.Say("desk.ask.value", "column", a.quote(q.Column), "value", a.quote(q.Value))
	}
	for _, r := range q.Readings {
		out.Choices = append(out.Choices, readingChoice(l, q, r))
	}
	if q.Setting == mapping.Encoding {
		out.Choices[0].Chosen = true // It is the workspace's own code page.
	}
	out.take = func(e *edit, values []string) error {
		switch answer := first(values); {
		case HasReading(q, answer):
			e.m.Answer(q, answer)
		case q.Setting == mapping.Coordinates && answer != "":
			return takeCoordinates(e, values)
		}
		return nil
	}
	return out
}

func readingChoice(l *words.Language, q mapping.Question, r mapping.Reading) Choice {
	c := Choice{Value: r.Value, Label: words.Own(r.Value, "")}
	if r.Example != "" {
		c.Hint = words.Own(r.Example, "")
	}
	switch q.Setting {
	case mapping.Dates:
		c.Label, c.Hint = words.Plain(l.Date(r.Example)), l.Say("desk.setting.dates."+r.Value)
	case mapping.Unit:
		c.Label = l.Say("desk.unit." + r.Value)
	case mapping.Value:
		c.Label = termLabel(l, q.Field, r.Value)
	case mapping.Exchanged, mapping.Turned:
		c.Label = l.Say("desk.option." + r.Value)
	case mapping.Encoding: // A clerk knows the right words, and not the name of a code page.
		if c.Hint != nil {
			c.Label, c.Hint = c.Hint, c.Label
		}
	default:
	}
	return c
}

func takeCoordinates(e *edit, values []string) error {
	system, err := coordinates.Lookup(strings.TrimSpace(first(values)))
	if err != nil {
		return err
	}
	e.m.Coordinates = system.Code
	return nil
}

// askHidden asks whether to use what the file hides.
func (a *asker) askHidden() {
	hidden := a.SayHidden(a.l)
	if hidden == nil && !a.m.Hidden {
		return
	}
	q := a.add(Reading, &Question{ID: "hidden", Kind: Checkbox, Label: a.l.Say("desk.ask.hidden"), Hint: a.l.Say("desk.ask.hidden.hint"),
		Choices: []Choice{{Value: yes, Label: a.l.Say("desk.ask.hidden.yes"), Hint: hidden, Chosen: a.m.Hidden}}})
	q.take = one(func(e *edit, value string) {
		e.m.Hidden = value != ""
		e.rereads = e.rereads || e.m.Hidden != a.m.Hidden
	})
}

// SayHidden names the hidden rows, columns and sheets, or returns nil.
func (s *Sheet) SayHidden(l *words.Language) words.Phrase {
	const most = 20
	t := s.In.Table
	var all []words.Phrase
	for _, sheet := range t.Sheets {
		if sheet.Hidden {
			all = append(all, l.Say("desk.hidden.sheet", "name", l.Quote(words.Own(sheet.Name, ""))))
		}
	}
	for _, c := range t.Columns {
		if c.Hidden {
			all = append(all, l.Say("desk.hidden.column", "name", l.Quote(words.Own(c.Head, ""))))
		}
	}
	for _, left := range t.Left {
		if left.Why == table.HiddenRow {
			all = append(all, l.Say("desk.account.line", "line", strconv.Itoa(left.Line)))
		}
	}
	return sayFirst(l, all, most)
}

// sayFirst lists the first of some items, and counts the others. It returns nil if there are none.
func sayFirst(l *words.Language, all []words.Phrase, most int) words.Phrase {
	if all == nil {
		return nil
	}
	if len(all) > most {
		all = append(all[:most], l.Say("pages.more", "n", len(all)-most))
	}
	return l.List(all...)
}

// askSettings shows how the file was read, so that she can correct it.
func (a *asker) askSettings() {
	t := a.In.Table
	if len(t.Sheets) > 1 || t.HeaderRow > 0 && len(t.Sheets) > 0 {
		a.askSheet()
	}
	if t.HeaderRow > 0 {
		a.askHeader()
	}
	if t.Encoding != "" {
		q := a.add(Settings, a.setting("encoding", t.Encoding, table.Encodings(), encodingLabel))
		q.Hint = a.l.Say("desk.setting.encoding.hint")
		q.take = one(func(e *edit, value string) {
			if value != t.Encoding {
				e.m.Encoding, e.rereads = value, true
			}
		})
	}
	if slices.ContainsFunc(a.m.Columns, func(c mapping.Column) bool { return c.To.IsDate() }) && !a.isAmbiguous(mapping.Dates) {
		a.askDates()
	}
	if a.m.Coordinates != "" && !a.isAmbiguous(mapping.Coordinates, mapping.Exchanged) {
		a.askCoordinates()
	}
}

func (a *asker) isAmbiguous(settings ...mapping.Setting) bool {
	return slices.ContainsFunc(a.In.Questions, func(q mapping.Question) bool { return slices.Contains(settings, q.Setting) })
}

// setting returns a menu that has the chosen value too.
func (a *asker) setting(id, chosen string, values []string, label func(string) words.Phrase) *Question {
	q := &Question{ID: id, Kind: Menu, Label: a.l.Say("desk.setting." + id)}
	if !slices.Contains(values, chosen) {
		values = append([]string{chosen}, values...)
	}
	for _, value := range values {
		q.Choices = append(q.Choices, Choice{Value: value, Label: label(value), Chosen: value == chosen})
	}
	return q
}

// addTick adds a setting that is on or off. turn is called if the answer changes that.
func (a *asker) addTick(id string, isOn bool, turn func(*edit)) {
	q := a.add(Settings, &Question{ID: id, Kind: Tick, Label: a.l.Say("desk.setting." + id), Choices: []Choice{{Value: yes, Chosen: isOn}}})
	q.take = one(func(e *edit, value string) {
		if (value != "") != isOn {
			turn(e)
		}
	})
}

func (a *asker) askSheet() {
	var names, used []string
	for _, sheet := range a.In.Table.Sheets {
		if !sheet.Hidden || a.m.Hidden {
			names = append(names, sheet.Name)
		}
		if sheet.Used {
			used = append(used, sheet.Name)
		}
	}
	chosen := strings.Join(used, "/") // as table.Options names several
	q := a.add(Settings, a.setting("sheet", chosen, names, func(name string) words.Phrase { return words.Own(name, "") }))
	q.take = one(func(e *edit, value string) {
		if value != chosen {
			e.m.Sheet, e.m.Header, e.rereads = value, 0, true
		}
	})
}

func (a *asker) askHeader() {
	was := a.In.Table.HeaderRow
	q := a.add(Settings, &Question{ID: "header", Kind: Number, Label: a.l.Say("desk.setting.header"), Value: strconv.Itoa(was)})
	q.take = one(func(e *edit, value string) {
		line, _ := strconv.Atoi(strings.TrimSpace(value)) // What is no number changes nothing.
		if line > 0 && line != was && e.m.Sheet == a.m.Sheet {
			e.m.Header, e.rereads = line, true
		}
	})
	a.addTick("turned", a.m.IsTurned(), func(e *edit) {
		e.m.Turned, e.m.Header, e.rereads = new(!a.m.IsTurned()), 0, true
	})
}

func (a *asker) askDates() {
	was, orders := string(orderOf(a.m)), []string{string(cell.DayFirst), string(cell.MonthFirst), string(cell.YearFirst)}
	q := a.add(Settings, a.setting("dates", was, orders, func(order string) words.Phrase {
		return a.l.Say("desk.setting.dates." + cmp.Or(order, "clear"))
	}))
	q.take = one(func(e *edit, order string) {
		if order == was || !slices.Contains(orders, order) {
			return
		}
		for i, c := range e.m.Columns {
			if c.To.IsDate() {
				e.m.Columns[i].Dates = cell.Order(order)
			}
		}
	})
}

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

func (a *asker) askCoordinates() {
	codes := []string{"EPSG:4326"}
	for _, grid := range coordinates.Grids(a.Options.Country) {
		codes = append(codes, grid.Code)
	}
	q := a.add(Settings, a.setting("coordinates", a.m.Coordinates, codes, func(code string) words.Phrase {
		system, _ := coordinates.Lookup(code) // The mapping has looked it up before.
		return words.Own(system.Name+" ("+code+")", "en")
	}))
	q.Hint, q.take = a.firstPlace(), takeCoordinates
	isExchanged := a.m.Exchanged != nil && *a.m.Exchanged
	a.addTick("exchanged", isExchanged, func(e *edit) { e.m.Exchanged = new(!isExchanged) })
}

// firstPlace says where the first row with coordinates lies, or returns nil.
func (a *asker) firstPlace() words.Phrase {
	const most = 100
	t := a.In.Table
	locator, err := a.m.Locator(t)
	if err != nil || locator == nil {
		return nil
	}
	for _, row := range t.Rows[:min(len(t.Rows), most)] {
		if points, _, err := locator.Read(row); err == nil {
			return a.l.Say("desk.setting.coordinates.hint", "place", words.Own(points[0].String(), "en"))
		}
	}
	return nil
}

// encodingLabel names an encoding by languages that use it, each in its own words.
func encodingLabel(name string) words.Phrase {
	known := map[string]string{
		"cp1250": "Polski, Čeština", "cp1251": "Кириллица", "cp1252": "English, Français, Español", "cp1253": "Ελληνικά", "cp1254": "Türkçe",
		"cp1255": "עברית", "cp1256": "العربية", "cp1257": "Lietuvių, Latviešu", "cp1258": "Tiếng Việt", "cp874": "ไทย",
		"cp932": "日本語 Shift JIS", "euc-jp": "日本語", "cp949": "한국어", "cp936": "简体中文", "cp950": "繁體中文",
	}
	if known[name] == "" {
		return words.Own(strings.ToUpper(name), "")
	}
	return words.Own(strings.ToUpper(name)+" · "+known[name], "")
}
