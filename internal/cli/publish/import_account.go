package publish

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// tableAccount says how a table was read, and what became of each of its rows, columns and cells.
type tableAccount struct {
	Unsure        []unsure             `json:"unsure"`
	Warnings      []warning            `json:"warnings"`
	Assumed       []assumed            `json:"assumed"`
	Undecided     []importer.Undecided `json:"undecided"`
	Read          tableRead            `json:"read"`
	Rows          int                  `json:"rows"`
	Used          int                  `json:"rows_used"`
	Skipped       int                  `json:"rows_skipped"`
	Places        int                  `json:"places"`
	Locations     int                  `json:"locations"` // the different ones among the places
	Unmapped      int                  `json:"places_without_point"`
	Devices       int                  `json:"devices"`
	Columns       []importer.ColumnUse `json:"columns"`
	Left          []importer.Left      `json:"left_out"`
	NotRows       []importer.Left      `json:"not_rows"`
	NotUnderstood []importer.Cell      `json:"not_understood"`
	Cells         importer.CellAccount `json:"cells,omitzero"`
	// Offers are the rows of data uses that may be systems too.
	Offers []importer.Offer `json:"offered_as_systems,omitempty"`
}

// tableRead says how a file was read.
type tableRead struct {
	Format      string       `json:"format"`
	Rows        mapping.Rows `json:"rows_are,omitempty"`
	Container   string       `json:"container,omitempty"`
	Encoding    string       `json:"encoding,omitempty"`
	Separator   string       `json:"separator,omitempty"`
	HeaderLine  int          `json:"header_line,omitempty"`
	Coordinates string       `json:"coordinates,omitempty"`
	Sheets      []tableSheet `json:"sheets,omitempty"`
}

type tableSheet struct {
	Name   string `json:"name"`
	Rows   int    `json:"rows"`
	Hidden bool   `json:"hidden"`
	Used   bool   `json:"used"`
}

// dropCells leaves only the headers, lines and counts.
func (acc *tableAccount) dropCells() {
	acc.Unsure, acc.Offers = []unsure{}, nil
	acc.Assumed = slices.DeleteFunc(acc.Assumed, func(q assumed) bool { return q.Question == assumption.Uses }) // Those quote a row.
	acc.Undecided = []importer.Undecided{}
	for _, lines := range [][]importer.Left{acc.Left, acc.NotRows} {
		for i, left := range lines {
			lines[i] = importer.Left{Line: left.Line, Reason: left.Reason}
		}
	}
	for i := range acc.NotUnderstood {
		acc.NotUnderstood[i].Value, acc.NotUnderstood[i].Why = "", ""
	}
}

// newTableAccount begins the account of a file. Its rows come with add.
func newTableAccount(s *tables.Sheet) tableAccount {
	acc := tableAccount{Columns: []importer.ColumnUse{}, Left: []importer.Left{}, NotRows: []importer.Left{}, NotUnderstood: []importer.Cell{}}
	m := s.Mapping()
	acc.Unsure, acc.Warnings = unsureOf(m), []warning{}
	acc.Assumed, acc.Undecided = []assumed{}, []importer.Undecided{}
	acc.Read = tableRead{Format: s.Format(), Rows: m.Rows, Coordinates: m.Coordinates}
	t := s.Table()
	if t == nil {
		return acc
	}
	acc.Read.Container, acc.Read.Encoding, acc.Read.Separator, acc.Read.HeaderLine = t.Container, t.Encoding, t.Separator, t.HeaderRow
	for _, sheet := range t.Sheets {
		acc.Read.Sheets = append(acc.Read.Sheets, tableSheet{sheet.Name, sheet.Rows, sheet.Hidden, sheet.Used})
	}
	acc.Columns = s.ColumnUses()
	acc.assume(s.Assumed())
	acc.Undecided = append(acc.Undecided, s.Undecided()...)
	acc.Offers = s.OfferedSystems()
	return acc
}

// warning is a plan's warning in the JSON of import.
type warning struct {
	tables.Warning
	Text string `json:"text"`
}

// warn prints the warnings of a plan, and keeps them for --json.
func (acc *tableAccount) warn(a *app.App, all []tables.Warning) {
	for _, w := range all {
		text := words.Typed(w.Say(words.English()).String())
		acc.Warnings = append(acc.Warnings, warning{w, text})
		a.Note("warning: %s", term.Line(text))
	}
}

// add counts the rows of a report.
func (acc *tableAccount) add(rep *importer.Report) {
	acc.Cells.Add(rep.Cells)
	acc.Rows += rep.Rows
	acc.Used += rep.Used
	acc.Skipped += rep.Skipped
	acc.Places += rep.Places
	acc.Locations += rep.Locations
	acc.Unmapped += rep.Unmapped
	acc.Devices += rep.Devices
	acc.Left = append(acc.Left, rep.Left...)
	acc.NotRows = append(acc.NotRows, rep.NotRows...)
	acc.NotUnderstood = append(acc.NotUnderstood, rep.NotUnderstood...)
}

// printMapping says how a file was read. Unless it is a known register's, it lists each column with
// its meaning and its first value, so that a wrong guess or a wrong encoding is seen.
func printMapping(a *app.App, s *tables.Sheet) {
	if s.Table() == nil {
		return
	}
	printReading(a, s)
	if s.IsRegister() {
		return
	}
	m := s.Mapping()
	rows := [][]string{{"column", "becomes", "first value"}}
	var unused []string
	for i, use := range s.ColumnUses() {
		c := m.Column(use.Head)
		if c == nil {
			c = &mapping.Column{To: use.Field}
		}
		switch {
		case use.Hidden:
			unused = append(unused, quoted(use.Head, 40)+" (hidden)")
		case use.Field == mapping.Unused:
			unused = append(unused, quoted(use.Head, 40))
		default:
			rows = append(rows, []string{term.Clip(term.Line(use.Head), 30), meaningOf(c), term.Clip(term.Line(s.Example(i)), 40)})
		}
	}
	if len(rows) > 1 {
		a.Say("")
		term.Table(a.Out, rows, a.Width())
	}
	for _, c := range m.Columns {
		printValues(a, c)
	}
	if own := m.Own; len(own) > 0 {
		a.Say("%s", term.Hang("The city's own offices: ", term.Line(strings.Join(own, ", ")), a.Width()))
	}
	if unused != nil {
		a.Say("%s", term.Hang("Unused columns: ", strings.Join(unused, ", "), a.Width()))
	}
	a.Say("")
}

func printReading(a *app.App, s *tables.Sheet) {
	t, m := s.Table(), s.Mapping()
	facts := []string{t.Container}
	if t.Encoding != "" {
		facts = append(facts, "encoding "+t.Encoding)
	}
	if t.Separator != "" {
		facts = append(facts, fmt.Sprintf("separated by %q", t.Separator))
	}
	if t.HeaderRow > 0 {
		facts = append(facts, fmt.Sprintf("header in line %d", t.HeaderRow))
	}
	what := "The rows are " + strings.ReplaceAll(string(m.Rows), "_", " ")
	switch {
	case s.IsRegister():
		what = "The rows are those of the register " + s.Format()
	case m.Type != "":
		what += " (type " + m.Type + ")"
	}
	if m.Coordinates != "" {
		what += ", with coordinates in " + m.Coordinates
	}
	if m.Exchanged != nil && *m.Exchanged {
		what += ", in the other order"
	}
	a.Say("%s", term.Hang("", "Read as "+strings.Join(facts, ", ")+". "+what+".", a.Width()))
	for _, s := range t.Sheets {
		name := quoted(s.Name, 60)
		switch {
		case s.Used && len(t.Sheets) > 1:
			a.Say("  %s is used: %s", name, term.Count(s.Rows, "row", "rows"))
		case s.Used:
		case s.Hidden && !m.Hidden:
			a.Say("  %s is hidden and not used: write hidden: yes into the mapping to use it", name)
		default:
			a.Say("  %s is not used: to read it instead, name it as sheet in the mapping", name)
		}
	}
}

func meaningOf(c *mapping.Column) string {
	text := string(c.To)
	switch {
	case c.Open:
		return text + "?"
	case c.To == mapping.Number:
		return "nothing: a running number"
	case c.Unit != "":
		return text + ", in " + string(c.Unit)
	case c.Dates != "":
		return text + ", " + string(c.Dates)
	}
	return text
}

// printValues prints the term of each of a column's values.
func printValues(a *app.App, c mapping.Column) {
	var pairs []string
	for _, value := range slices.Sorted(maps.Keys(c.Values)) {
		if len(pairs) == term.MaxItems {
			pairs = append(pairs, "…")
			break
		}
		meaning := c.Values[value]
		if meaning == "" {
			meaning = "not understood"
		}
		pairs = append(pairs, quoted(value, 40)+" is "+meaning)
	}
	if pairs != nil {
		a.Say("%s", term.Hang(term.Clip(term.Line(c.Head), 30)+": ", strings.Join(pairs, ", "), a.Width()))
	}
}

// print lists the lines that are in no draft, and the cells that were not understood.
func (acc *tableAccount) print(a *app.App, isTrial bool) {
	if acc.Places > 0 && acc.Devices == 0 {
		a.Say("%s, without a number of devices", term.Count(acc.Locations, "place", "places"))
	} else if acc.Places > 0 {
		a.Say("%s with %s", term.Count(acc.Locations, "place", "places"), term.Count(acc.Devices, "device", "devices"))
	}
	if acc.Unmapped > 0 {
		a.Say("%s without coordinates, which no map shows", term.Count(acc.Unmapped, "place", "places"))
	}
	a.Say("%s used, %d left out", term.Count(acc.Used, "row", "rows"), acc.Skipped)
	printCells(a, acc.Cells, isTrial)
	for _, o := range importer.Omissions(acc.Left, acc.NotRows, acc.NotUnderstood) {
		printOmission(a, o)
	}
	offers := importer.Omission{Title: "Rows that may be systems too; if so, list them under systems in the mapping", Count: len(acc.Offers)}
	for _, o := range acc.Offers[:min(len(acc.Offers), term.MaxItems)] {
		offers.Lines = append(offers.Lines, fmt.Sprintf("line %d, %q mentions %s: %s", o.Line, o.Name, o.Technology, quoted(o.Sentence, 120)))
	}
	printOmission(a, offers)
}

// printCells prints the sums, and a line for each reason with the first of its columns.
func printCells(a *app.App, cells importer.CellAccount, isTrial bool) {
	if cells.Filled == 0 {
		return
	}
	used := "published"
	if isTrial {
		used = "shown"
	}
	a.Say("%s: %d %s, %d private by choice, %d left out", term.Count(cells.Filled, "filled cell", "filled cells"), cells.Published, used, cells.Private, cells.LeftOut)
	sum, columns := 0, []importer.ValueCount(nil)
	for i, c := range cells.Reasons {
		sum, columns = sum+c.Cells, append(columns, importer.ValueCount{Value: c.Column})
		if i+1 < len(cells.Reasons) && cells.Reasons[i+1].Reason == c.Reason {
			continue
		}
		fate := "left out"
		if c.Private {
			fate = "private"
		}
		a.Say("%s", term.Hang("  ", fmt.Sprintf("%d %s, %s%s", sum, fate, c.Why, frequent(columns)), a.Width()))
		sum, columns = 0, nil
	}
}

func printOmission(a *app.App, o importer.Omission) {
	if o.Count == 0 {
		return
	}
	a.Say("\n%s (%d):", o.Title, o.Count)
	for _, line := range o.Lines {
		a.Say("%s", term.Hang("  ", term.Line(line), a.Width()))
	}
	if more := o.Count - len(o.Lines); more > 0 {
		a.Say("  … and %d more (--json)", more)
	}
}
