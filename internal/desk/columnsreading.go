package desk

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows how a table was read, on the page about its columns.

// sheetsOf returns the sheets that were read, as table.Options names them.
func sheetsOf(t *table.Table) string {
	var used []string
	for _, s := range t.Sheets {
		if s.Used {
			used = append(used, s.Name)
		}
	}
	return strings.Join(used, "/")
}

// addSettings shows how the file was read.
func (p *columnsPage) addSettings() {
	s, t, m := p.sheet, p.sheet.In.Table, p.sheet.In.Mapping
	add := func(name, chosen string, values []string, label func(string) words.Phrase) *setting {
		out := &setting{Kind: "menu", Name: name, Label: p.Say("desk.setting." + name)}
		if !slices.Contains(values, chosen) {
			values = append([]string{chosen}, values...)
		}
		for _, value := range values {
			out.Choices = append(out.Choices, choice{Value: value, Label: label(value), Chosen: value == chosen})
		}
		p.Settings = append(p.Settings, out)
		return out
	}
	asIs := func(value string) words.Phrase { return words.Own(value, "") }
	isAsked := func(settings ...mapping.Setting) bool {
		return slices.ContainsFunc(s.In.Questions, func(q mapping.Question) bool { return slices.Contains(settings, q.Setting) })
	}
	if s.target == nil && !s.In.IsRegister() {
		add("rows", string(m.Rows), kindsOfRows, func(v string) words.Phrase { return p.Say("desk.setting.rows." + v) })
	}
	if len(t.Sheets) > 1 || t.HeaderRow > 0 && len(t.Sheets) > 0 {
		var names []string
		for _, sheet := range t.Sheets {
			if !sheet.Hidden || m.Hidden {
				names = append(names, sheet.Name)
			}
		}
		add("sheet", sheetsOf(t), names, asIs)
	}
	if t.HeaderRow > 0 {
		p.Settings = append(p.Settings, &setting{Kind: "number", Name: "header", Label: p.Say("desk.setting.header"), Value: strconv.Itoa(t.HeaderRow)})
		p.Settings = append(p.Settings, &setting{Kind: "tick", Name: "turned", Label: p.Say("desk.setting.turned"), Choices: []choice{{Value: "yes", Chosen: m.IsTurned()}}})
	}
	if t.Encoding != "" {
		add("encoding", t.Encoding, table.Encodings(), encodingLabel).Hint = p.Say("desk.setting.encoding.hint")
	}
	if slices.ContainsFunc(m.Columns, func(c mapping.Column) bool { return c.To.IsDate() }) && !isAsked(mapping.Dates) {
		add("dates", string(orderOf(m)), []string{string(orders[0]), string(orders[1]), string(orders[2])}, func(v string) words.Phrase {
			return p.Say("desk.setting.dates." + cmp.Or(v, "clear"))
		})
	}
	if m.Coordinates != "" && !isAsked(mapping.Coordinates, mapping.Exchanged) {
		codes := []string{"EPSG:4326"}
		for _, grid := range coordinates.Grids(p.desk.opts.Workspace.Country) {
			codes = append(codes, grid.Code)
		}
		add("coordinates", m.Coordinates, codes, func(code string) words.Phrase {
			system, _ := coordinates.Lookup(code) // The mapping has looked it up before.
			return words.Own(system.Name+" ("+code+")", "en")
		}).Hint = p.firstPlace()
		p.Settings = append(p.Settings, &setting{Kind: "tick", Name: "exchanged", Label: p.Say("desk.setting.exchanged"),
			Choices: []choice{{Value: "yes", Chosen: m.Exchanged != nil && *m.Exchanged}}})
	}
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

// firstPlace says where the first row with coordinates lies, or returns nil.
func (p *columnsPage) firstPlace() words.Phrase {
	const most = 100
	t := p.sheet.In.Table
	l, err := p.sheet.In.Mapping.Locator(t)
	for i := 0; err == nil && l != nil && i < min(len(t.Rows), most); i++ {
		if points, _, err := l.Read(t.Rows[i]); err == nil {
			return p.Say("desk.setting.coordinates.hint", "place", words.Own(points[0].String(), "en"))
		}
	}
	return nil
}
