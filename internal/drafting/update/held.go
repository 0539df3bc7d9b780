package update

import (
	"cmp"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file decides which new rows wait for a yes of their own. It does so for systems, data uses
// and places alike.

// Consent says who has agreed that a table's new rows may be public.
type Consent int

// The kinds of consent. With each of them, a row that was held before waits too.
const (
	// Given is that of a script whose mapping answers which rows are public, or of a known register.
	// Its new rows go out.
	Given Consent = iota
	// Assumed is that of any other script. A new row waits if it differs from all published ones in a
	// column that is not published.
	Assumed
	// Reserved is that of a script whose mapping says "public: ask". Every new row waits.
	Reserved
	// ByTick is that of a person. Once the table has published rows, every new row waits.
	ByTick
)

// Doubt says why a row waits for a yes.
type Doubt string

// The doubts, of which an earlier one counts more.
const (
	MayBePrivate Doubt = "erased_or_private" // see erased.go, and suspicion in private.go
	HeldBefore   Doubt = "held"              // it was offered and not taken, was Odd, or is on the stop list
	Odd          Doubt = "odd"               // see Assumed
	Unticked     Doubt = "new"               // see Reserved and ByTick
)

// maxHeld bounds the marks of held rows that the memory keeps of one table.
const maxHeld = 200_000

// arrival is a row of the file that no record has.
type arrival struct {
	row   Row
	pair  *pair    // nil for a place
	marks []string // by which it is known again, also after some of its cells have changed

	isOdd, isListed bool // see Odd, and leftOutElsewhere
}

// IsPlain reports whether nothing warns of a row that waits. "Tick all" means only such rows.
func (r Row) IsPlain() bool { return r.Doubt == Unticked && r.Rare == nil && r.Erased == nil }

// IsTicking reports whether a yes for each new row takes the place of the questions about all rows.
func (r *Result) IsTicking() bool {
	return r.c.log.Consent == Reserved || r.c.log.Consent == ByTick && r.Known > 0
}

// hold adds the new rows that wait to Result.Doubtful, and gives the changed rows their rare cells.
func (c *comparison) hold() {
	var wasHeld map[string]bool
	if c.table != nil {
		wasHeld = setOf(c.table.Held)
	}
	looksForOdd := c.log.Consent == Assumed && c.Known > 0
	isListed := c.leftOutElsewhere()
	if !c.IsTicking() && !looksForOdd && len(wasHeld)+len(c.lookalikes)+len(isListed) == 0 {
		return
	}
	usual := mapping.UsualIn(c.in.Table, c.publishedRows(nil))
	if c.log.Consent == ByTick {
		c.noteRare(usual)
	}
	for _, a := range c.findArrivals() {
		a.row.Rare = c.privateFirst(c.cellsWhere(a.row, usual.IsRare))
		odd := c.unpublished(c.cellsWhere(a.row, usual.IsOdd))
		a.isOdd, a.isListed = odd != nil, isListed[a.row.Key]
		switch {
		case c.lookalikes[a.row.Key]:
			a.row.Doubt = MayBePrivate
		case a.isListed, slices.ContainsFunc(a.marks, func(mark string) bool { return wasHeld[mark] }):
			a.row.Doubt = HeldBefore
		case looksForOdd && odd != nil:
			a.row.Doubt, a.row.Rare = Odd, odd
		case c.IsTicking():
			a.row.Doubt = Unticked
		default:
			continue
		}
		c.wait(a)
	}
}

func (c *comparison) wait(a *arrival) {
	c.waiting = append(c.waiting, a)
	if a.pair != nil && a.pair.isDoubtful { // Result.Doubtful has it already.
		return
	}
	if a.pair != nil {
		a.pair.isWaiting = true
	}
	c.Doubtful = append(c.Doubtful, a.row)
}

// noteRare gives new rows all their rare cells, and changed rows those that no change shows. A changed
// row may be a secret one under the id of a row that is gone, so it is also held against the unchanged
// ones: in a short table it would otherwise make its own value usual.
func (c *comparison) noteRare(usual mapping.Usual) {
	isChanged := map[int]bool{}
	for _, row := range c.Rows {
		isChanged[row.Index] = row.State == Changed
	}
	unchanged := mapping.UsualIn(c.in.Table, c.publishedRows(isChanged))
	isRareInChange := func(col int, text string) bool { return usual.IsRare(col, text) || unchanged.IsOdd(col, text) }
	for _, rows := range [][]Row{c.Rows, c.Doubtful} {
		for i, row := range rows {
			switch {
			case row.Index == 0 || c.isPlaces && !row.IsPlace:
			case row.State == New:
				rows[i].Rare = c.privateFirst(c.cellsWhere(row, usual.IsRare))
			default:
				rows[i].Rare = c.unpublished(c.cellsWhere(row, isRareInChange))
			}
		}
	}
}

func (c *comparison) findArrivals() (all []*arrival) {
	if !c.isPlaces {
		for _, p := range c.pairs {
			if p.candidate == nil {
				all = append(all, &arrival{row: p.row(New), pair: p, marks: marksOfSystem(p.says)})
			}
		}
		return all
	}
	spots := map[string][]*spot{} // A row may have several points.
	for _, m := range c.moves {
		if m.old == nil {
			spots[m.key] = append(spots[m.key], m.new)
		}
	}
	for _, row := range c.Rows {
		if spots[row.Key] != nil {
			all = append(all, &arrival{row: row, marks: marksOfPlace(spots[row.Key])})
			delete(spots, row.Key)
		}
	}
	return all
}

func marksOfSystem(s *said) []string {
	marks := []string{fingerprint("name", s.Name)}
	if !s.MadeUp {
		marks = append(marks, fingerprint("id", s.ID))
	}
	return marks
}

func marksOfPlace(spots []*spot) (marks []string) {
	for _, s := range spots {
		marks = append(marks, fingerprint("place", cmp.Or(where(s.site), s.key, s.shared)))
		if id := s.site.GetId(); id != "" {
			marks = append(marks, fingerprint("id", id))
		}
	}
	return marks
}

// publishedRows returns the rows of the file that a standing record has, but for some.
func (c *comparison) publishedRows(but map[int]bool) (rows []table.Row) {
	isLeft := map[int]bool{}
	maps.Copy(isLeft, but)
	for _, m := range c.moves {
		if m.old == nil {
			isLeft[m.new.place.Row] = true
		}
	}
	add := func(index int) {
		if !isLeft[index] {
			rows = append(rows, c.in.Table.Rows[index-1])
		}
		isLeft[index] = true
	}
	for _, p := range c.pairs {
		if p.system == nil || p.candidate == nil || !p.record.Stands() || p.why != "" {
			continue
		}
		if !c.isPlaces {
			add(p.system.Row)
		}
		for _, s := range p.new {
			add(s.place.Row)
		}
	}
	return rows
}

func (c *comparison) cellsWhere(row Row, is func(col int, text string) bool) (cells []Cell) {
	for col, column := range c.in.Table.Columns {
		if text := c.in.Table.Rows[row.Index-1].Cell(col); is(col, text) {
			cells = append(cells, Cell{column.Head, text})
		}
	}
	return cells
}

// unpublished returns the cells whose columns are not published, and don't decide about rows either.
func (c *comparison) unpublished(cells []Cell) (kept []Cell) {
	for _, cell := range cells {
		column := c.in.Mapping.Column(cell.Column)
		if column == nil || !column.To.IsPublished() && column.To != mapping.Publish && column.To != mapping.Filter {
			kept = append(kept, cell)
		}
	}
	return kept
}

// privateFirst puts the cells first that are likeliest to mark a row as secret.
func (c *comparison) privateFirst(cells []Cell) []Cell {
	private := c.unpublished(cells)
	if private == nil {
		return cells
	}
	return append(private, slices.DeleteFunc(cells, func(cell Cell) bool { return slices.Contains(private, cell) })...)
}

// HasFreshDoubts reports whether a row waits that was not held before. Without one, nobody need be asked.
func (r *Result) HasFreshDoubts() bool {
	return !r.c.isOnlyHeld && slices.ContainsFunc(r.Doubtful, func(row Row) bool { return row.Doubt != HeldBefore })
}

// noteOnlyHeld sees whether a list with an erased revision is in doubt only for places that were held before.
func (c *comparison) noteOnlyHeld(held map[importer.Line]bool) error {
	isFresh := func(a *arrival) bool { return a.row.Doubt != HeldBefore }
	if !c.isPlaces || len(held) == 0 || slices.ContainsFunc(c.waiting, isFresh) || !c.HasFreshDoubts() {
		return nil
	}
	without, err := c.without(held)
	if err != nil {
		return err
	}
	c.isOnlyHeld = without.Doubtful == nil
	return nil
}

// ChangesNothing reports whether the file is as it was, but for rows that were held before.
func (r *Result) ChangesNothing() bool {
	if len(r.c.waiting) == 0 || r.HasFreshDoubts() {
		return r.IsEmpty()
	}
	out, err := r.Drafts(Choices{Reason: "any"})
	return err == nil && len(out.New)+len(out.Changed)+r.Count(Changed)+r.Count(Missing) == 0
}

// Unconfirmed returns the rows that wait, and that some choices don't confirm.
func (r *Result) Unconfirmed(choices Choices) []Row {
	confirms := r.c.confirmer(choices)
	return slices.DeleteFunc(slices.Clone(r.Doubtful), func(row Row) bool { return confirms(row.Key) })
}

// HoldsRows reports whether a new row waits that some choices don't confirm. It may be a missing
// row under another name, so nothing should be withdrawn wholesale.
func (r *Result) HoldsRows(choices Choices) bool {
	confirms := r.c.confirmer(choices)
	return slices.ContainsFunc(r.c.waiting, func(a *arrival) bool { return !confirms(a.row.Key) })
}

// heldMarks returns what the memory keeps of the held rows: those that a person has seen and not
// ticked, the odd ones, and all earlier ones. A yes takes no mark away, because its draft may never be
// signed, and a published row is not looked up. A row on the stop list gets none, so that deleting its entry frees it.
func (c *comparison) heldMarks(choices Choices) (marks []string) {
	confirms, isShown := c.confirmer(choices), setOf(choices.Shown)
	for _, a := range c.waiting {
		if !confirms(a.row.Key) && !a.isListed && (a.row.Doubt != Unticked || isShown[a.row.Key]) {
			marks = append(marks, a.marks...)
		}
	}
	if c.table != nil {
		isFresh := setOf(marks)
		marks = append(marks, slices.DeleteFunc(slices.Clone(c.table.Held), func(mark string) bool { return isFresh[mark] })...)
	}
	return marks[:min(len(marks), maxHeld)]
}

// countHeld takes the rows and words that have no yes out of the account, and returns the lines of those rows.
func (c *comparison) countHeld(choices Choices) map[importer.Line]bool {
	confirms := c.confirmer(choices)
	var rows []int
	lines := map[importer.Line]bool{}
	for _, a := range c.waiting {
		if !confirms(a.row.Key) {
			rows = append(rows, a.row.Index)
			lines[importer.Line{Sheet: a.row.Sheet, Number: a.row.Line}] = true
		}
	}
	var notAdded map[string]int
	if !choices.AddWords {
		notAdded = c.offeredCells(lines)
	}
	c.trace.Hold(rows, notAdded)
	return lines
}

// offeredCells counts the cells that would be published only as words, which their records are offered.
// It leaves out the rows in some lines.
func (c *comparison) offeredCells(but map[importer.Line]bool) map[string]int {
	counts := map[string]int{}
	for _, p := range c.pairs {
		for _, column := range c.used {
			isOffered := func(o Cell) bool { return fingerprint(table.Key(o.Column)) == column.head }
			if column.to != mapping.Text || !slices.ContainsFunc(p.offered, isOffered) {
				continue
			}
			rows := map[int]bool{p.system.Row: true}
			for _, s := range p.new {
				rows[s.place.Row] = true
			}
			for index := range rows {
				row := c.in.Table.Rows[index-1]
				if cell.Said(row.Cell(column.index)) && !but[importer.Line{Sheet: row.Sheet, Number: row.Line}] {
					counts[column.title]++
				}
			}
		}
	}
	return counts
}

// without returns the comparison that gives the drafts while some rows are held. A place also counts
// in its list's devices, details and tallies, so a list is compared again as if the file lacked those rows.
func (c *comparison) without(lines map[importer.Line]bool) (*comparison, error) {
	if !c.isPlaces || len(lines) == 0 {
		return c, nil
	}
	opt, log := c.given.opt, c.given.log
	opt.Held, log.Attachment = lines, c.attachment
	without := newComparison(c.in, opt, log, c.given.memory)
	without.revisions = c.revisions
	return without, without.run()
}

func setOf(keys []string) map[string]bool {
	set := make(map[string]bool, len(keys))
	for _, key := range keys {
		set[key] = true
	}
	return set
}
