package desk

import (
	"net/url"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows the rows of an update that wait for the officer's tick: see templates/ticks.html.

// The fields of the form.
const (
	tickField    = "confirm" // each ticked row's key
	tickAllField = "tick"    // the button that ticks the rows without a warning
	holdField    = "hold"    // the button that publishes none of them
	renameField  = "rename"  // the button that shows what the renamed rows change
)

// Bounds of the rows that wait on one page. Further ones are offered when the file is brought again.
const (
	maxWaitingCells = 40_000
	maxWaitingBytes = 4 << 20
)

// ticks is the data of the template "ticks".
type ticks struct {
	Heads     []tables.Head
	Rows      []waitingRow
	Plain     int  // how many of Rows have no warning
	More      int  // rows that the page has no room for
	CanRename bool // some row has a menu of records
	// TakesPlain says that going on without a tick takes some new rows.
	TakesPlain bool
}

// Fit reports whether the columns can stand side by side. Otherwise each row is a block.
func (t *ticks) Fit() bool {
	const mostColumns, longest = 9, 200
	isLong := func(c waitingCell) bool { return len(c.Text) > longest }
	return len(t.Heads) <= mostColumns && !slices.ContainsFunc(t.Rows, func(row waitingRow) bool { return slices.ContainsFunc(row.Cells, isLong) })
}

type waitingRow struct {
	Key      string
	Name     words.Phrase
	Label    words.Phrase  // of its box
	Cells    []waitingCell // nil for a list as a whole
	Warnings []words.Phrase
	IsTicked bool
	Renaming *renaming // nil unless it may be a record under another name
}

type waitingCell struct {
	Text             string
	IsPublic, IsRare bool
}

// offeredRows returns the rows of a plan that the page shows with a box. Those that she has held back
// before come last, and those that a draft has are not asked about again.
func offeredRows(s *sheet, plan *tables.Plan, drafted map[int]string) (rows []update.Row, more int) {
	rows = slices.DeleteFunc(slices.Clone(plan.Doubtful), func(row update.Row) bool { return row.State == update.New && drafted[row.Line] != "" })
	isHeld := func(row update.Row) int { return slices.Index([]bool{false, true}, row.Doubt == update.HeldBefore) }
	slices.SortStableFunc(rows, func(a, b update.Row) int { return isHeld(a) - isHeld(b) })
	most := min(len(rows), tickedRows, max(1, maxWaitingCells/len(s.Table().Columns)))
	size := 0
	for i, row := range rows[:most] { // She ticks for a row's whole text, so no cell is cut.
		size += len(strings.Join(s.CellsOf(row), ""))
		if size > maxWaitingBytes {
			most = max(1, i)
			break
		}
	}
	return rows[:most], len(rows) - most
}

// tickedIn returns the keys of the offered rows that a form ticks. "Tick all" adds the rows without a
// warning. So does going on with new systems if she has ticked none, because that only makes a draft.
func tickedIn(form url.Values, s *sheet, r *result) (keys []string) {
	if form.Has(holdField) {
		return nil
	}
	if !s.HasPerson {
		return form[tickField]
	}
	isSent := map[string]bool{}
	for _, key := range form[tickField] {
		isSent[key] = true
	}
	takesPlain := form.Has(tickAllField) || form.Has("new") && len(isSent) == 0 && !s.IsList()
	isPlain := plainIn(form, r.plan)
	for _, row := range r.offered {
		if isSent[row.Key] || takesPlain && isPlain[row.Key] {
			keys = append(keys, row.Key)
		}
	}
	return keys
}

// plainIn returns the keys of the rows without a warning. A row that may be a missing one has none if she
// ticks all after she has ticked those for withdrawal.
func plainIn(form url.Values, plan *tables.Plan) map[string]bool {
	c := update.Choices{Yes: map[string]bool{}}
	for _, row := range plan.Rows {
		if row.State == update.Missing && form.Has(tickAllField) {
			c.Yes[row.Key] = form.Has("all-missing") || slices.Contains(form["yes"], row.Key)
		}
	}
	return plan.Plain(c)
}

func newTicks(v *visit, s *sheet, r *result) *ticks {
	if len(r.offered) == 0 {
		return nil
	}
	t, isTicked := &ticks{Heads: s.Heads(), More: r.unoffered}, map[string]bool{}
	for _, key := range r.ticked {
		isTicked[key] = true
	}
	unpaired, isPlain := r.plan.Unpaired(), plainIn(v.R.PostForm, r.plan)
	for _, row := range r.offered {
		shown := waitingRow{Key: row.Key, Name: words.Own(row.Name, ""), Warnings: tables.SayDoubts(v.Language, row), IsTicked: isTicked[row.Key]}
		shown.Label = v.Say("update.ticks.row", "line", v.lineOf(row.Line, row.Sheet))
		shown.Renaming = v.renamingOf(row, unpaired, maxRenameChoices/len(r.offered))
		t.CanRename = t.CanRename || shown.Renaming != nil
		if s.Hides(row.Line, row.Sheet) {
			shown.Warnings = append(shown.Warnings, v.Say("update.hidden"))
		}
		for col, text := range s.CellsOf(row) {
			isRare := slices.ContainsFunc(row.Rare, func(c update.Cell) bool { return c.Column == t.Heads[col].Name })
			shown.Cells = append(shown.Cells, waitingCell{text, t.Heads[col].IsPublic, isRare})
		}
		if shown.Cells == nil {
			shown.Label = v.Say("update.ticks.list")
			shown.Warnings = append(shown.Warnings, v.Say("update.ticks.whole"))
		}
		if isPlain[row.Key] {
			t.Plain++
			t.TakesPlain = t.TakesPlain || row.State == update.New && !s.IsList()
		}
		t.Rows = append(t.Rows, shown)
	}
	return t
}

// IsOnlyNew reports whether all differences are rows that wait. She may then want to sign nothing.
func (p *updatePage) IsOnlyNew() bool {
	return p.found.Count(update.Changed)+p.found.Count(update.Missing) == 0 && p.sheet.HasPerson
}

// TakesPlainRows reports whether going on without a tick takes the rows without a warning.
func (p *updatePage) TakesPlainRows() bool {
	return p.Ticks.Plain > 0 && !p.sheet.IsList()
}

// lacksListsTick reports whether a list waits as a whole, and she has not ticked it.
func (p *updatePage) lacksListsTick() bool {
	return p.Ticks != nil && slices.ContainsFunc(p.Ticks.Rows, func(row waitingRow) bool { return row.Cells == nil && !row.IsTicked })
}
