package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
)

// CellAccount says what became of the filled cells of the rows that were read. Filled is the sum
// of the other three numbers. Hidden rows and columns are not read.
type CellAccount struct {
	Filled    int `json:"filled"`
	Published int `json:"published"` // as a field, as words, or as both
	Private   int `json:"private"`   // by a choice in the mapping or the table
	LeftOut   int `json:"left_out"`
	// Reasons counts the cells that are not published.
	Reasons []CellCount `json:"reasons"`
}

// CellCount is how many cells of a column are not published for one reason.
type CellCount struct {
	Column  string `json:"column"`
	Reason  Reason `json:"reason"` // of the cell, or of its whole row
	Private bool   `json:"private"`
	Why     string `json:"why"` // the reason in English
	Cells   int    `json:"cells"`
}

// The reasons why a cell is not published although its row is.
const (
	PrivateColumn Reason = "private-column"
	UnknownColumn Reason = "unknown-column"
	RunningNumber Reason = "running-number"
	Placeholder   Reason = "placeholder"
	Unfit         Reason = "unfit"
	OfOnePlace    Reason = "of-one-place"
	NotAdded      Reason = "not-added"
)

var whyNotPublished = map[Reason]string{
	PrivateColumn:     "the column is not published",
	UnknownColumn:     "no meaning was found for the column",
	Private:           "the row is kept private",
	Filtered:          "the mapping filters the row out",
	OtherOrganisation: "the row is of another organisation",
	NotHad:            "by your answer the city neither has nor plans it",
	Unanswered:        "nobody has decided about a value of the row",
	Held:              "the row waits for a yes, or its record was erased or withholds its places",
	RunningNumber:     "a running number",
	Placeholder:       "a placeholder that says nothing",
	Unfit:             "no field takes it, and such a cell is never published as original text",
	NotAdded:          "the record lacks this original text, which is added only after a yes",
	OfOnePlace:        "a list has no original text for each of its places",
}

// Add counts the cells of further rows.
func (a *CellAccount) Add(more CellAccount) {
	a.Filled, a.Published, a.Private, a.LeftOut = a.Filled+more.Filled, a.Published+more.Published, a.Private+more.Private, a.LeftOut+more.LeftOut
	if a.Reasons == nil {
		a.Reasons = more.Reasons[:0:0] // An account has a list, even an empty one.
	}
	for _, c := range more.Reasons {
		if i, ok := slices.BinarySearchFunc(a.Reasons, c, byReason); ok {
			a.Reasons[i].Cells += c.Cells
		} else {
			a.Reasons = slices.Insert(a.Reasons, i, c)
		}
	}
}

func byReason(a, b CellCount) int {
	return cmp.Or(cmp.Compare(a.Reason, b.Reason), cmp.Compare(a.Column, b.Column))
}

// cellAt is where a cell stands.
type cellAt struct{ row, column int }

func (v value) cellAt() cellAt { return cellAt{v.at.row, v.index} }

// fate is what became of a cell that the fields don't hold: without a reason, it is in the words.
// In a list it stands for all rows of the system that repeat the cell.
type fate struct {
	reason Reason
	rows   int
}

// lose notes that a cell is not published, unless keep takes it later.
func (r *row) lose(v value, why Reason) {
	columns := []int{v.index}
	if v.index < 0 && v.To == mapping.Point {
		columns = r.im.locator.Columns()
	} else if v.index < 0 && r.im.register != nil {
		columns[0] = r.column(v.Head)
	}
	for _, col := range columns {
		r.im.rep.fates[cellAt{v.at.row, col}] = fate{why, v.rows}
	}
}

// loseCut notes that some cells are not published, unless a shortened text still has their words.
func (r *row) loseCut(short string, cells ...value) {
	for _, v := range cells {
		if text, _ := clean(v.text, false); !repeatsWords(short, text) {
			r.lose(v, Unfit)
		}
	}
}

// loseSite notes that a row which is no place publishes nothing of one. Its devices still count.
func (r *row) loseSite() {
	for f := range r.im.columns {
		if !f.IsSite() || f == mapping.SiteUnits && r.im.Mapping.Rows == mapping.Places {
			continue
		}
		for _, v := range r.said(f) {
			r.lose(v, Unfit)
		}
	}
}

// loseBesideSites is lose for a list's cell that stands in for a field of its sites. It counts only the
// rows that are no place, unless that field has a column of its own.
func (r *row) loseBesideSites(v value, why Reason) {
	if _, isLost := r.im.rep.fates[v.cellAt()]; isLost {
		return
	}
	if r.im.columns[ofEachPlace[v.To]] == nil {
		v.rows = r.placeless[valueKey{v.column, v.text}]
	}
	if v.rows > 0 {
		r.lose(v, why)
	}
}

// account counts the cells of some rows.
func (im *importer) account(which []int) CellAccount {
	type key struct {
		column int
		reason Reason
	}
	a, counts, columns := CellAccount{Reasons: []CellCount{}}, map[key]int{}, im.Columns()
	fixed := im.columnReasons(columns)
	for _, i := range which {
		row := im.Table.Rows[i]
		left := im.rep.leftRows[i+1]
		for col, text := range row.All() {
			a.Filled++
			f, isNoted := im.rep.fates[cellAt{i + 1, col}]
			switch reason := cmp.Or(fixed[col], left); {
			case reason != "":
				f = fate{reason, 1}
			case isNoted:
			case !cell.Said(text):
				f = fate{Placeholder, 1}
			case columns[col].Field.IsSite() && !im.isOfSite(i, col, columns[col].Field):
				f = fate{Unfit, 1}
			}
			if a.Published++; f.reason != "" {
				a.Published -= f.rows
				counts[key{col, f.reason}] += f.rows
			}
		}
	}
	for k, n := range counts {
		isPrivate := k.reason == PrivateColumn || k.reason == Private || k.reason == Filtered || k.reason == NotHad
		if isPrivate {
			a.Private += n
		} else {
			a.LeftOut += n
		}
		why := cmp.Or(whyNotPublished[k.reason], "the row is left out ("+string(k.reason)+")")
		a.Reasons = append(a.Reasons, CellCount{columns[k.column].Head, k.reason, isPrivate, why, n})
	}
	slices.SortFunc(a.Reasons, byReason)
	return a
}

// columnReasons returns for each column why none of its cells is published, or "".
func (im *importer) columnReasons(columns []ColumnUse) []Reason {
	reasons := make([]Reason, len(columns))
	isUndecided := im.isUndecided()
	for i, c := range columns {
		if c.Field == mapping.Number {
			reasons[i] = RunningNumber
		} else if isUndecided[i] {
			reasons[i] = UnknownColumn
		} else if !c.Field.IsPublished() {
			reasons[i] = PrivateColumn
		}
	}
	if im.register != nil {
		for name := range strings.FieldsSeq(im.register.takes) {
			for _, i := range im.register.find(im.Table, name) {
				reasons[i] = ""
			}
		}
	}
	return reasons
}

// isOfSite reports whether a cell is the one that fills its field of the row's place.
func (im *importer) isOfSite(row, col int, f mapping.Field) bool {
	if len(im.columns[f]) == 1 && im.Mapping.Rows != mapping.DataUses {
		return true
	}
	r := im.row(row)
	cells := r.said(f)
	i := slices.IndexFunc(cells, func(v value) bool { return f != mapping.Label && f != mapping.Address || mapping.HasLetters(v.text) })
	return !r.isDataUse() && i >= 0 && cells[i].index == col
}

// Recount corrects Report.Cells for systems that are not published after all.
func (t *Trace) Recount(why Reason, systems ...*System) {
	for _, s := range systems {
		t.im.rep.leftRows[s.Row] = why
		for _, p := range s.Places {
			t.im.rep.leftRows[p.Row] = why
		}
	}
	if len(systems) > 0 {
		t.Report.Cells = t.im.account(t.im.all())
	}
}

// Hold corrects Report.Cells for what waits for a yes, in place of what the last call gave: some rows,
// which it counts from 1, and a number of cells by the header of their column.
func (t *Trace) Hold(rows []int, notAdded map[string]int) {
	if slices.Equal(rows, t.held) && maps.Equal(notAdded, t.notAdded) {
		return
	}
	for _, row := range t.held {
		delete(t.im.rep.leftRows, row)
	}
	for _, row := range rows {
		t.im.rep.leftRows[row] = Held
	}
	t.held, t.notAdded = rows, notAdded
	t.Report.Cells = t.im.account(t.im.all())
	for header, n := range notAdded {
		reason := CellCount{Column: header, Reason: NotAdded, Why: whyNotPublished[NotAdded], Cells: n}
		t.Report.Cells.Add(CellAccount{Published: -n, LeftOut: n, Reasons: []CellCount{reason}})
	}
}
