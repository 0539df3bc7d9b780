package mapping

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Suffix ends the name of a mapping's file. A file with such a name is no declaration.
const Suffix = ".mapping.yaml"

// open stands in a file where a person has to answer.
const open = "?"

var (
	orders = []string{string(cell.DayFirst), string(cell.MonthFirst), string(cell.YearFirst), string(Mixed)}
	units  = []string{string(cell.Hours), string(cell.Days), string(cell.Weeks), string(cell.Months), string(cell.Years)}
)

// Parse reads a mapping's file. An unknown key is an error. Errors are draft.Problems.
func Parse(file string, data []byte) (*Mapping, error) {
	docs, err := draft.Read(file, data)
	if err != nil {
		return nil, err
	}
	if len(docs) != 1 {
		return nil, draft.Problems{{File: file, Problem: "want one mapping", Do: "cityproof import table writes one to begin with"}}
	}
	p, m := &parser{file: file}, &Mapping{}
	var undecided []string
	p.keys(docs[0], map[string]func(*draft.Node){
		"table":   func(n *draft.Node) { m.Table = p.text(n) },
		"version": func(n *draft.Node) { m.Version = p.version(n) },
		"rows": func(n *draft.Node) {
			m.Rows = Rows(p.oneOf(n, string(Systems), string(Places), string(DataUses), string(Services)))
		},
		"type":        func(n *draft.Node) { m.Type = p.oneOf(n, Type.Terms()...) },
		"name":        func(n *draft.Node) { m.Name = p.text(n) },
		"purpose":     func(n *draft.Node) { m.Purpose = p.text(n) },
		"systems":     func(n *draft.Node) { m.Systems = p.list(n) },
		"encoding":    func(n *draft.Node) { m.Encoding = p.text(n) },
		"sheet":       func(n *draft.Node) { m.Sheet = p.text(n) },
		"header":      func(n *draft.Node) { m.Header = p.line(n) },
		"hidden":      func(n *draft.Node) { m.Hidden = p.yes(n) },
		"dates":       func(n *draft.Node) { m.Dates = cell.Order(p.oneOf(n, orders...)) },
		"coordinates": func(n *draft.Node) { m.Coordinates = p.system(n) },
		"exchanged":   func(n *draft.Node) { m.Exchanged = p.yesOrOpen(n) },
		"turned":      func(n *draft.Node) { m.Turned = p.yesOrOpen(n) },
		"ours":        p.rowAnswer(m, Ours),
		"public":      p.rowAnswer(m, Public),
		"have":        p.rowAnswer(m, Have),
		"devices":     p.rowAnswer(m, Devices),
		"uses":        func(n *draft.Node) { p.uses(m, n) },
		"undecided":   func(n *draft.Node) { undecided = p.literals(n) },
		"own": func(n *draft.Node) {
			if slices.Contains([]string{open, OwnAll, OwnUnnamed, OwnNone}, n.Text) {
				m.OwnRows = p.text(n)
			} else {
				m.Own = p.list(n)
			}
		},
		"unowned": func(n *draft.Node) { m.UnownedAreOthers = p.oneOf(n, "city", "others") == "others" },
		"answers": func(n *draft.Node) { m.Answers = p.answers(n) },
		"columns": func(n *draft.Node) {
			for _, e := range p.entries(n) {
				m.Columns = append(m.Columns, p.column(e))
			}
		},
	})
	if len(p.problems) > 0 {
		return nil, p.problems
	}
	m.markUndecided(undecided)
	return m, nil
}

type parser struct {
	file     string
	problems draft.Problems
}

func (p *parser) fail(line int, value, problem string, choices []string) {
	e := &draft.SourceError{File: p.file, Line: line, Value: value, Problem: problem}
	if choices != nil {
		e.Do = "write one of " + strings.Join(choices, ", ")
		e.Suggestions = draft.Nearest(value, choices)
	}
	p.problems = append(p.problems, e)
}

func (p *parser) entries(n *draft.Node) []draft.Entry {
	if n.Shape != draft.Map && !n.Absent {
		p.fail(n.Line, n.Text, "want lines such as key: value", nil)
	}
	return n.Entries
}

func (p *parser) keys(n *draft.Node, known map[string]func(*draft.Node)) {
	for _, e := range p.entries(n) {
		if read := known[e.Key]; read != nil {
			read(e.Value)
		} else {
			p.fail(e.Line, e.Key, "unknown key", slices.Sorted(maps.Keys(known)))
		}
	}
}

// text returns a single value, or "" if it is left open.
func (p *parser) text(n *draft.Node) string {
	if n.Shape != draft.Scalar {
		p.fail(n.Line, "", "want a single value", nil)
	}
	if n.Text == open {
		return ""
	}
	return n.Text
}

func (p *parser) oneOf(n *draft.Node, choices ...string) string {
	s := p.text(n)
	if s != "" && !slices.Contains(choices, s) {
		p.fail(n.Line, s, "unknown value", choices)
	}
	return s
}

func (p *parser) yes(n *draft.Node) bool {
	s := p.oneOf(n, "yes", "no", "true", "false")
	return s == "yes" || s == "true"
}

func (p *parser) yesOrOpen(n *draft.Node) *bool {
	if p.text(n) == "" {
		return nil
	}
	return new(p.yes(n))
}

func fieldNames() (names []string) {
	for _, f := range Fields() {
		names = append(names, string(f))
	}
	return names
}

func (p *parser) line(n *draft.Node) int {
	s := p.text(n)
	line, err := strconv.Atoi(s)
	if s != "" && (err != nil || line < 1) {
		p.fail(n.Line, s, "want the number of a line, from 1", nil)
	}
	return line
}

func (p *parser) version(n *draft.Node) uint64 {
	version, err := strconv.ParseUint(p.text(n), 10, 64)
	if err != nil {
		p.fail(n.Line, n.Text, "want the number that the refusal of this mapping gave", nil)
	}
	return version
}

func (p *parser) system(n *draft.Node) string {
	s := p.text(n)
	if s == "" {
		return ""
	}
	system, err := coordinates.Lookup(s)
	if err != nil {
		p.fail(n.Line, s, err.Error(), nil)
	}
	return system.Code
}

func (p *parser) list(n *draft.Node) []string {
	out := []string{}
	if n.Shape != draft.List && !n.Absent {
		return append(out, p.text(n))
	}
	for _, item := range n.Items {
		out = append(out, p.text(item))
	}
	return out
}

func (p *parser) column(e draft.Entry) Column {
	c := Column{Head: e.Key, To: Unused}
	to := func(n *draft.Node) {
		name, isOpen := strings.CutSuffix(p.text(n), open)
		if name == "" {
			return
		}
		c.To, c.Open = Field(name), isOpen
		if !c.To.IsValid() {
			p.fail(n.Line, name, "unknown field", fieldNames())
		}
	}
	if e.Value.Shape == draft.Scalar {
		to(e.Value)
		return c
	}
	values, isAsked := &draft.Node{Absent: true}, false
	p.keys(e.Value, map[string]func(*draft.Node){
		"to":  to,
		"ask": func(n *draft.Node) { isAsked = p.yes(n) },
		"sure": func(n *draft.Node) {
			c.Sure = p.yes(n)
			c.Unsure = !c.Sure
		},
		"secrets": func(n *draft.Node) { c.Secrets = p.yes(n) },
		"unit":    func(n *draft.Node) { c.Unit = cell.Unit(p.oneOf(n, units...)) },
		"dates":   func(n *draft.Node) { c.Dates = cell.Order(p.oneOf(n, orders...)) },
		"label":   func(n *draft.Node) { c.Label = p.text(n) },
		"about":   func(n *draft.Node) { c.About = p.text(n) },
		"as":      func(n *draft.Node) { c.As = Field(p.oneOf(n, fieldNames()...)) },
		"why":     func(n *draft.Node) { c.Why = p.text(n) },
		"values":  func(n *draft.Node) { values = n },
	})
	for _, v := range p.entries(values) {
		if c.To.Terms() == nil { // Somebody has given the column another meaning.
			break
		}
		if c.Values == nil {
			c.Values = map[string]string{}
		}
		term := p.oneOf(v.Value, append(c.To.Terms(), Unsaid)...)
		c.Values[v.Key] = strings.TrimPrefix(term, Unsaid)
		if isAsked && term == "" {
			c.Asked = append(c.Asked, v.Key)
		}
	}
	return c
}

// Format returns the mapping's file. Each question stands as a comment over the line that answers it.
func (m *Mapping) Format(questions []Question) []byte {
	w := &writer{questions: questions}
	w.WriteString("# How a table is read. Correct it, and give it to the command with --mapping.\n")
	w.setting("", "table", "", m.Table)
	if m.Version > 0 {
		fmt.Fprintf(w, "version: %d\n", m.Version)
	}
	w.setting("", "rows", "", string(m.Rows))
	w.setting("", "type", "", m.Type)
	w.setting("", "name", "", m.Name)
	w.setting("", "purpose", "", m.Purpose)
	w.setting("", Encoding, "", m.Encoding)
	w.setting("", Sheet, "", m.Sheet)
	if m.Header > 0 {
		fmt.Fprintf(w, "header: %d\n", m.Header)
	}
	if m.Hidden {
		w.WriteString("hidden: yes\n")
	}
	w.setting("", Dates, "", string(m.Dates))
	w.setting("", Coordinates, "", m.Coordinates)
	w.yesOrOpen(Exchanged, m.Exchanged)
	w.yesOrOpen(Turned, m.Turned)
	w.setting("", Own, "", m.OwnRows)
	if m.Own != nil {
		w.WriteString("# The owners that are the city's own offices. The rows of others are marked as copied.\nown:\n")
	}
	for _, name := range m.Own {
		fmt.Fprintf(w, "  - %s\n", quote(name))
	}
	if m.UnownedAreOthers {
		w.WriteString("unowned: others\n")
	}
	if len(m.Systems) > 0 {
		w.WriteString("# The rows that are systems too.\nsystems:\n")
	}
	for _, name := range m.Systems {
		fmt.Fprintf(w, "  - %s\n", quote(name))
	}
	w.rowAnswers(m)
	w.uses(m.Uses)
	w.undecided(m.Columns)
	if len(m.Columns) > 0 {
		w.WriteString("columns:\n")
	}
	for _, c := range m.Columns {
		w.column(c)
	}
	w.answers(m.Answers)
	return []byte(w.String())
}

type writer struct {
	strings.Builder
	questions []Question
}

// asked returns the question about a setting of a column, or of the file if head is empty.
func (w *writer) asked(key Setting, head string) *Question {
	for i, q := range w.questions {
		ofColumn := q.Setting == Dates || q.Setting == Unit
		if q.Setting == key && (ofColumn && q.Column == head || !ofColumn && head == "") {
			return &w.questions[i]
		}
	}
	return nil
}

func (w *writer) setting(indent string, key Setting, head, value string) {
	if q := w.asked(key, head); q != nil {
		fmt.Fprintf(w, "%s# Replace the question mark: %s.\n", indent, strings.Map(printable, q.String()))
		value = open
	}
	if value != "" {
		fmt.Fprintf(w, "%s%s: %s\n", indent, key, quote(value))
	}
}

func (w *writer) yesOrOpen(key Setting, yes *bool) {
	value := ""
	if yes != nil {
		value = yesOrNo(*yes)
	}
	w.setting("", key, "", value)
}

func (w *writer) column(c Column) {
	to := string(c.To)
	if c.Open {
		w.WriteString("  # Another column fits as well. Remove the question mark from the right one.\n")
		to += open
	}
	isAsked := w.asked(Dates, c.Head) != nil || w.asked(Unit, c.Head) != nil
	if !isAsked && !c.Sure && !c.Unsure && !c.Secrets && c.Unit == "" && c.Dates == "" && c.Label == "" && c.About == "" && c.As == "" && c.Why == "" && len(c.Values) == 0 {
		fmt.Fprintf(w, "  %s: %s\n", quote(c.Head), to)
		return
	}
	const indent = "    "
	fmt.Fprintf(w, "  %s:\n%sto: %s\n", quote(c.Head), indent, to)
	if c.Sure {
		w.setting(indent, "sure", c.Head, "yes")
	} else if c.Unsure {
		w.WriteString(indent + "sure: no # This is a guess. Write yes once the meaning is right.\n")
	}
	if c.Secrets {
		w.setting(indent, "secrets", c.Head, "yes")
	}
	w.setting(indent, Unit, c.Head, string(c.Unit))
	w.setting(indent, Dates, c.Head, string(c.Dates))
	w.setting(indent, "label", c.Head, c.Label)
	w.setting(indent, "as", c.Head, string(c.As))
	w.setting(indent, "about", c.Head, c.About)
	w.setting(indent, "why", c.Head, c.Why)
	if len(c.Asked) > 0 {
		fmt.Fprintf(w, "%sask: yes # Replace each question mark below. Write %s if no term fits.\n", indent, Unsaid)
	}
	if len(c.Values) > 0 {
		fmt.Fprintf(w, "%svalues: # each is one of %s\n", indent, strings.Join(c.To.Terms(), ", "))
	}
	for _, value := range slices.Sorted(maps.Keys(c.Values)) {
		term := c.Values[value]
		if term == "" && len(c.Asked) > 0 && !slices.Contains(c.Asked, value) {
			term = Unsaid
		} else if term == "" {
			term = quote(open)
		}
		fmt.Fprintf(w, "%s  %s: %s\n", indent, quote(value), term)
	}
}

// printable keeps a file's cells from ending a comment, or from hiding a part of it.
func printable(c rune) rune {
	if unicode.IsPrint(c) {
		return c
	}
	return ' '
}

var plainText = lazy.Regexp(`^(EPSG:[0-9]+|\p{L}([\p{L}\p{N}_.-]| [\p{L}\p{N}])*)$`)

// quote writes a text so that YAML reads it as it is. Go's escapes are among YAML's.
func quote(s string) string {
	if plainText.MatchString(s) && !slices.Contains([]string{"null", "true", "false"}, strings.ToLower(s)) {
		return s
	}
	return strconv.Quote(s)
}
