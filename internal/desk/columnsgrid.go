package desk

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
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
}

type gridRow struct {
	index      int // in the table
	Line       string
	FollowsGap bool         // the rows before it are not shown
	Fate       words.Phrase // nil unless it is not published
}

type gridColumn struct {
	columnMenu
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

func (p *columnsPage) newGrid() *grid {
	t, keptBack := p.sheet.In.Table, p.keptBack()
	g := &grid{Fits: len(t.Columns) <= maxSideBySide}
	usual := mapping.UsualIn(t, t.Rows)
	rare := make([][]rareValue, len(t.Columns))
	var notable []int
	for col := range t.Columns {
		rare[col] = rareValues(t, usual, col)
		for _, value := range rare[col] {
			notable = append(notable, value.first)
		}
	}
	if first := slices.IndexFunc(keptBack, func(why importer.Reason) bool { return why != "" }); first >= 0 {
		notable = append(notable, first)
	}
	g.Rows = p.gridRows(sampleRows(len(t.Rows), notable, g.Fits), keptBack)
	public, menus := 0, optionLists{}
	for col, use := range p.sheet.In.Columns() {
		c := gridColumn{columnMenu: p.menuOf(use, menus), Head: canonical.Clip(use.Head, 2*maxCell), IsEmpty: use.Filled == 0}
		c.addCells(t, col, g.Rows, usual)
		for _, value := range rare[col] {
			c.Rare = append(c.Rare, value.Say(p.Language))
		}
		if use.Field.IsPublished() {
			public++
		}
		g.Columns = append(g.Columns, c)
	}
	goingOut := len(slices.DeleteFunc(keptBack, func(why importer.Reason) bool { return why != "" }))
	g.Outcome = p.Say("desk.columns.outcome", "rows", p.Number(goingOut), "all", p.Number(len(t.Rows)), "columns", p.Number(public), "heads", p.Number(len(t.Columns)))
	return g
}

// keptBack says for each row why it is not published, or "". A row that only waits for its tick is not kept back.
func (p *columnsPage) keptBack() []importer.Reason {
	type rowAt struct {
		line  int
		sheet string
	}
	left, _ := p.sheet.In.KeptBack(p.sheet.Options) // The page says why a table gives no drafts.
	if p.result != nil {
		left = slices.Concat(p.result.account.Left, left)
	}
	reasons := map[rowAt]importer.Reason{}
	for _, l := range left {
		if l.Reason != importer.Held {
			reasons[rowAt{l.Line, l.Sheet}] = l.Reason
		}
	}
	var all []importer.Reason
	for _, row := range p.sheet.In.Table.Rows {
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
		row := gridRow{index: i, Line: strconv.Itoa(cmp.Or(p.sheet.In.Table.Rows[i].Line, i+1)), FollowsGap: n > 0 && shown[n-1] != i-1}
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
