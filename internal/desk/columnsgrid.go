package desk

import (
	"cmp"
	"html"
	"html/template"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows the officer her table as the public will get it: see templates/grid.html.

const (
	// maxSideBySide is how many columns fit beside each other. A wider table has a line for each.
	maxSideBySide = 9
	// maxCell is how many bytes of a cell the page shows.
	maxCell = 90
)

// grid is the data of the template "grid".
type grid struct {
	Fits    bool // its columns stand side by side
	Rows    []gridRow
	Columns []gridColumn
	Outcome words.Phrase // how many rows and columns may become public
	IsAsked bool         // it has a menu
}

type gridRow struct {
	index      int // in the table
	Line       string
	FollowsGap bool         // the rows before it are not shown
	Fate       words.Phrase // nil unless it is not published
}

type gridColumn struct {
	*tables.Question
	// Options is empty for a column that a brief page does not ask about.
	Options template.HTML
	IsShown bool
	Head    string
	Cells   []gridCell
	Rare    []words.Phrase // each value with its number of rows
	IsEmpty bool
	IsLong  bool // it needs more room than a number does
}

type gridCell struct {
	*gridRow
	Text   string
	IsRare bool
}

// rareValue is a value that stands out in its column.
type rareValue struct {
	mapping.Counted
	first int // the index of its first row
}

// newGrid returns all columns with their menus. A brief page shows only the open ones, beside the names of the rows.
func (p *columnsPage) newGrid() *grid {
	t, g := p.sheet.Table(), &grid{}
	questions := slices.DeleteFunc(slices.Clone(p.questions), func(q *tables.Question) bool { return q.Topic != tables.Columns })
	var left []importer.Left
	if p.result != nil {
		left = p.result.account.Left
	}
	keptBack, usual := keptBack(p.sheet, left), mapping.UsualIn(t, t.Rows)
	var notable []int
	public, shown, menus := 0, 0, map[string]template.HTML{}
	for col, use := range p.sheet.ColumnUses() {
		q := questions[col]
		c := gridColumn{Question: q, Head: canonical.Clip(use.Head, 2*maxCell), IsEmpty: use.Filled == 0}
		if !p.IsBrief || q.IsOpen {
			if menus[q.Value] == "" { // Many columns share their options.
				menus[q.Value] = meaningsOf(q)
			}
			c.Options, g.IsAsked = menus[q.Value], true
			for _, value := range rareValues(t, usual, col) {
				c.Rare, notable = append(c.Rare, value.Say(p.Language)), append(notable, value.first)
			}
		}
		if p.IsBrief && q.IsOpen {
			notable = append(notable, max(0, slices.IndexFunc(t.Rows, func(row table.Row) bool { return row.Cell(col) != "" })))
		}
		c.IsShown = c.Options != "" || slices.Contains([]mapping.Field{mapping.Name, mapping.Label, mapping.Address}, use.Field)
		if c.IsShown {
			shown++
		}
		if use.Field.IsPublished() {
			public++
		}
		g.Columns = append(g.Columns, c)
	}
	if first := slices.IndexFunc(keptBack, func(why importer.Reason) bool { return why != "" }); first >= 0 {
		notable = append(notable, first)
	}
	g.Fits = shown <= maxSideBySide
	g.Rows = p.gridRows(sampleRows(len(t.Rows), notable, g.Fits), keptBack)
	for col := range g.Columns {
		g.Columns[col].addCells(t, col, g.Rows, usual)
	}
	goingOut := len(slices.DeleteFunc(keptBack, func(why importer.Reason) bool { return why != "" }))
	g.Outcome = p.Say("desk.columns.outcome", "rows", p.Number(goingOut), "all", p.Number(len(t.Rows)), "columns", p.Number(public), "heads", p.Number(len(t.Columns)))
	return g
}

// meaningsOf writes the options of a column's menu. The stylesheet goes by their classes.
func meaningsOf(q *tables.Question) template.HTML {
	var b strings.Builder
	group := ""
	for _, c := range q.Choices {
		if c.Group.String() != group {
			if group != "" {
				b.WriteString("</optgroup>")
			}
			group = c.Group.String()
			b.WriteString(`<optgroup label="` + html.EscapeString(group) + `">`)
		}
		var classes []string
		if c.IsPrivate {
			classes = append(classes, "private")
		}
		if strings.HasSuffix(c.Value, tables.OpenMark) {
			classes = append(classes, "open")
		}
		b.WriteString(`<option value="` + html.EscapeString(c.Value) + `"`)
		if classes != nil {
			b.WriteString(` class="` + strings.Join(classes, " ") + `"`)
		}
		if c.Chosen {
			b.WriteString(" selected")
		}
		b.WriteString(">" + html.EscapeString(c.Label.String()))
	}
	return template.HTML(b.String() + "</optgroup>") //nolint:gosec // Every text is escaped.
}

// keptBack says for each row why it is not published, or "". left is what a plan leaves out, if
// there is one. A row that only waits for its tick is not kept back.
func keptBack(s *sheet, left []importer.Left) []importer.Reason {
	type rowAt struct {
		line  int
		sheet string
	}
	reasons := map[rowAt]importer.Reason{}
	for _, l := range slices.Concat(left, s.KeptBack()) {
		if l.Reason != importer.Held {
			reasons[rowAt{l.Line, l.Sheet}] = l.Reason
		}
	}
	var all []importer.Reason
	for _, row := range s.Table().Rows {
		all = append(all, reasons[rowAt{row.Line, row.Sheet}])
	}
	return all
}

func rareValues(t *table.Table, usual mapping.Usual, col int) (all []rareValue) {
	for i, row := range t.Rows {
		if !usual.IsRare(col, row.Cell(col)) {
			continue
		}
		text := mapping.ValueKey(row.Cell(col))
		at := slices.IndexFunc(all, func(v rareValue) bool { return v.Value == text })
		if at < 0 {
			at = len(all)
			all = append(all, rareValue{mapping.Counted{Value: text}, i})
		}
		all[at].Rows++
	}
	return all
}

// sampleRows returns the indexes of the first rows, and of notable ones. A column has at most two rare
// values, so a table that fits has room for them all. A wide one names them beside their heads.
func sampleRows(rows int, notable []int, fits bool) (shown []int) {
	first, most := 2, 4
	if fits {
		first, most = 5, 6+2*maxSideBySide
	}
	for i := range min(first, rows) {
		shown = append(shown, i)
	}
	shown = append(shown, notable...)
	slices.Sort(shown)
	shown = slices.Compact(shown)
	return shown[:min(len(shown), most)]
}

func (p *columnsPage) gridRows(shown []int, keptBack []importer.Reason) (rows []gridRow) {
	for n, i := range shown {
		row := gridRow{index: i, Line: strconv.Itoa(cmp.Or(p.sheet.Table().Rows[i].Line, i+1)), FollowsGap: n > 0 && shown[n-1] != i-1}
		switch keptBack[i] {
		case "":
		case importer.Private:
			row.Fate = p.Say("update.ticks.private")
		default:
			row.Fate = p.Say("desk.columns.left")
		}
		rows = append(rows, row)
	}
	return rows
}

func (c *gridColumn) addCells(t *table.Table, col int, rows []gridRow, usual mapping.Usual) {
	const short = 20 // bytes
	for i, row := range rows {
		text := t.Rows[row.index].Cell(col)
		c.Cells = append(c.Cells, gridCell{&rows[i], canonical.Clip(sensitive.Mask(text), maxCell), usual.IsRare(col, text)})
		c.IsLong = c.IsLong || len(text) > short
	}
}
