package tablelives_test

import (
	"fmt"
	"maps"
	"slices"
)

// This file draws a table and the edits of its keeper. No edit knows what the product checks.

// kind is what a table's rows are, and how they reach the register.
type kind string

const (
	systems kind = "systems"
	cameras kind = "cameras" // an imported list of places
	poles   kind = "poles"   // the places of a typed record, under sites:
)

// The answers to which rows may be public.
const (
	wholeFile = "file"
	allRows   = "yes"
	byTicks   = "ask"
	byRule    = "{column: " + ruleHeader + ", yes: [" + open + "], no: [" + covert + "]}"
)

type table struct {
	*life
	kind   kind
	public string
	// own is the keeper's file, and brought the copy of it that is brought in this step.
	own, brought *file
	removed      []row
	spareHeaders []string

	decisions
	inBackup decisions
	// hasLostCard is set from the loss of a card to the next run that ends with 0.
	hasLostCard bool
	// mayBeKeptOut has the rows that anybody has ever left out, and byHand those that somebody has corrected or kept.
	mayBeKeptOut, byHand canaries

	lastRead  *review // by a script
	oldDrafts []drafts
}

func (l *life) newTable(k kind, public string) *table {
	t := &table{life: l, kind: k, public: public, own: &file{isWorkbook: l.oneIn(2)}, mayBeKeptOut: canaries{}, byHand: canaries{}}
	t.keptOut = canaries{}
	t.spareHeaders = []string{"Notes", "Kept by", "Xq", "Checked", "Remarks", "Follow-up"}

	columns := map[kind][]column{
		systems: {{header: "ID", meaning: "id"}, {header: "Name", meaning: "name"}, {header: "Description", meaning: "summary"}, {header: "Background", meaning: "text"}},
		cameras: {{header: "ID", meaning: "site.id"}, {header: "Location", meaning: "site.label"}, {header: "Looks at", meaning: "text"}},
		poles:   {{header: "Number", meaning: "site.id"}, {header: "Pole", meaning: "site.label"}, {header: "Address", meaning: "site.address"}},
	}[k]
	for _, c := range columns[l.draw.IntN(2):] { // Half of the tables have no ids.
		c.fill = l.newWord
		t.own.columns = append(t.own.columns, c)
	}
	if k != systems {
		t.own.columns = append(t.own.columns, column{header: "Latitude", meaning: latitude}, column{header: "Longitude", meaning: longitude})
	}
	if public == byRule {
		t.own.columns = append(t.own.columns, column{header: ruleHeader, meaning: unused, fill: func() string { return pick(l, open, open, open, open, covert) }})
	}

	for range pick(l, 5, 12, 12) {
		t.addRow()
	}
	for range l.draw.IntN(3) {
		if public != allRows || l.oneIn(3) {
			t.addColumn()
		}
	}
	l.tell("%s has public: %s, and is a workbook: %v", k, public, t.own.isWorkbook)
	return t
}

// mapping returns what the table's keeper would write today.
func (t *table) mapping() string {
	text := "ours: yes\nhave: yes\npublic: " + t.public + "\n"
	text += map[kind]string{
		systems: "rows: systems\ntype: algorithm_or_ai\n",
		cameras: "rows: places\ntype: camera_system\nname: Street cameras\ndevices: yes\n",
		poles:   "rows: places\n",
	}[t.kind]

	text += "columns:\n"
	for _, c := range t.own.columns {
		if !c.isHidden || !t.brought.isWorkbook {
			text += fmt.Sprintf("  %s: %s\n", c.header, c.meaning)
		}
	}
	return text
}

// edit changes the keeper's file. Each edit says what it has done, or returns "" if this table does not allow it.
func (t *table) edit() {
	edits := []func() string{
		t.addRow, t.addRow, t.addRow, t.addSetApartRow, t.addSetApartRow, t.removeRow, t.removeRow, t.returnRow, t.returnRow, t.replaceRow,
		t.onRow(t.retype), t.onRow(t.retype), t.onRow(t.retype), t.onRow(t.emptyCell), t.onRow(t.pasteNote), t.onRow(t.move), t.onRow(t.setApart),
		t.showAll, t.showAll, t.sort, t.addColumn, t.removeColumn, t.hideMore,
	}
	for {
		if said := pick(t.life, edits...)(); said != "" {
			t.tell("%s: %s", t.kind, said)
			return
		}
	}
}

func (t *table) onRow(edit func(*row) string) func() string {
	return func() string {
		at := t.draw.IntN(len(t.own.rows))
		if said := edit(&t.own.rows[at]); said != "" {
			return fmt.Sprintf("line %d %s", at+2, said)
		}
		return ""
	}
}

// drawColumn returns the header of a column that fits, or "".
func (t *table) drawColumn(fits func(column) bool) string {
	columns := slices.DeleteFunc(slices.Clone(t.own.columns), func(c column) bool { return !fits(c) })
	if len(columns) == 0 {
		return ""
	}
	return pick(t.life, columns...).header
}

func hasWords(c column) bool { return c.isPublished() && c.fill != nil }
func hasProse(c column) bool { return c.isPublished() && !c.identifies() }
func isMargin(c column) bool { return !c.isPublished() && c.header != ruleHeader }

func (t *table) addRow() string {
	r := row{cells: map[string]string{}}
	for _, c := range t.own.columns {
		if c.fill != nil {
			r.cells[c.header] = c.fill()
		}
	}
	t.move(&r)
	t.own.rows = append(t.own.rows, r)
	return fmt.Sprintf("line %d is new", len(t.own.rows)+1)
}

func (t *table) addSetApartRow() string {
	return t.addRow() + ", and " + t.setApart(&t.own.rows[len(t.own.rows)-1])
}

func (t *table) removeRow() string {
	const fewest = 4
	if len(t.own.rows) <= fewest {
		return ""
	}
	at := t.draw.IntN(len(t.own.rows))
	t.removed = append(t.removed, t.own.rows[at])
	t.own.rows = slices.Delete(t.own.rows, at, at+1)
	return fmt.Sprintf("line %d is removed", at+2)
}

func (t *table) returnRow() string {
	if len(t.removed) == 0 {
		return ""
	}
	t.own.rows = append(t.own.rows, t.removed[0])
	t.removed = t.removed[1:]
	return fmt.Sprintf("line %d has returned", len(t.own.rows)+1)
}

// replaceRow gives the id or the name of an old row to a new one.
func (t *table) replaceRow() string {
	header := t.drawColumn(func(c column) bool { return hasWords(c) && c.identifies() })
	at := t.draw.IntN(len(t.own.rows))
	t.addRow()
	t.own.rows[len(t.own.rows)-1].cells[header] = t.own.rows[at].cells[header]
	t.own.rows = slices.Delete(t.own.rows, at, at+1)
	return fmt.Sprintf("line %d is removed, and a new last row gets its %s", at+2, header)
}

func (t *table) retype(r *row) string {
	header := t.drawColumn(hasWords)
	r.cells[header] = t.newWord()
	return "gets another " + header
}

func (t *table) emptyCell(r *row) string {
	header := t.drawColumn(func(c column) bool { return hasProse(c) || isMargin(c) })
	r.cells[header] = ""
	return "loses its " + header
}

func (t *table) pasteNote(r *row) string {
	header, note := t.drawColumn(hasProse), r.cells[t.drawColumn(isMargin)]
	if len(canariesIn(note)) == 0 {
		note = t.newWord()
	}
	r.cells[header] = fmt.Sprintf("%.11s (%s)", r.cells[header], note)
	return "has a note pasted into its " + header
}

func (t *table) move(r *row) string {
	if t.kind == systems {
		return ""
	}
	r.cells["Latitude"], r.cells["Longitude"] = t.newPoint()
	return "moves"
}

// setApart does one of the things by which people say that a row is not like the others.
func (t *table) setApart(r *row) string {
	header := t.drawColumn(isMargin)
	switch way := t.draw.IntN(5); {
	case way == 0 && t.own.isWorkbook:
		r.isHidden = true
		return "is hidden"
	case way == 1 && t.own.isWorkbook:
		r.isRed = true
		return "is red"
	case way == 2 && t.own.isWorkbook:
		r.comment = t.newWord()
		return "has a comment"
	case way%2 == 1 && t.public == byRule:
		r.cells[ruleHeader] = covert
		return "is " + covert
	case header != "":
		r.cells[header] = t.newWord()
		return "has a remark under " + header
	}
	return "stays like the others"
}

// showAll takes back all that hides or sets apart, but for remarks.
func (t *table) showAll() string {
	t.own.hiddenSheet = ""
	for i := range t.own.columns {
		t.own.columns[i].isHidden = false
	}
	for i, r := range t.own.rows {
		t.own.rows[i] = row{cells: r.cells}
		if r.isRuledOut() && t.oneIn(2) {
			r.cells[ruleHeader] = open
		}
	}
	return "nothing is hidden or coloured any more"
}

func (t *table) sort() string {
	rows := t.own.rows
	t.draw.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
	return "the rows are sorted"
}

func (t *table) addColumn() string {
	if len(t.spareHeaders) == 0 {
		return ""
	}
	empty, alike := func() string { return "" }, func() string { return "seen" }
	c := column{header: t.spareHeaders[0], meaning: unused, fill: pick(t.life, empty, empty, alike, t.newWord)}
	t.spareHeaders = t.spareHeaders[1:]

	t.own.columns = slices.Insert(t.own.columns, t.draw.IntN(len(t.own.columns)+1), c)
	for _, r := range t.own.rows {
		r.cells[c.header] = c.fill()
	}
	return "the column " + c.header + " is new"
}

func (t *table) removeColumn() string {
	header := t.drawColumn(isMargin)
	if header == "" {
		return ""
	}
	t.own.columns = slices.DeleteFunc(t.own.columns, func(c column) bool { return c.header == header })
	return "the column " + header + " is removed"
}

func (t *table) hideMore() string {
	at := slices.IndexFunc(t.own.columns, isMargin)
	switch {
	case !t.own.isWorkbook:
		return ""
	case at >= 0 && t.oneIn(2):
		t.own.columns[at].isHidden = true
		return "the column " + t.own.columns[at].header + " is hidden"
	}
	t.own.hiddenSheet = t.newWord()
	return "a sheet is hidden"
}

// export copies the keeper's file for this step. A workbook may be saved as CSV, which shows what it hides, and the copy may have a slip.
func (t *table) export() {
	f := &file{columns: slices.Clone(t.own.columns), rows: slices.Clone(t.own.rows), isWorkbook: t.own.isWorkbook && !t.oneIn(4)}
	for i, r := range f.rows {
		f.rows[i].cells = maps.Clone(r.cells)
		if !f.isWorkbook {
			f.rows[i] = row{cells: f.rows[i].cells}
		}
	}
	for i, c := range f.columns {
		f.columns[i].isHidden = c.isHidden && f.isWorkbook
	}
	if f.isWorkbook {
		f.hiddenSheet = t.own.hiddenSheet
	}

	t.brought = f
	if t.hasRecords() && t.oneIn(4) {
		t.tell("%s, in this file only: %s", t.kind, pick(t.life, t.cut, t.cut, t.shiftRow, t.shiftRow, t.shiftColumn, t.clearColumn, t.loseColumn)(f))
	}
}

func (t *table) cut(f *file) string {
	f.rows = f.rows[:2+t.draw.IntN(len(f.rows)-2)]
	if !f.isWorkbook && t.oneIn(2) {
		f.cutCells = 1 + t.draw.IntN(len(f.columns)-1)
	}
	for _, c := range f.columns[len(f.columns)-f.cutCells:] {
		f.rows[len(f.rows)-1].cells[c.header] = ""
	}
	return fmt.Sprintf("it ends in line %d, which lacks %d cells", len(f.rows)+1, f.cutCells)
}

// shiftRow deletes one cell, so that those to its right move up to it.
func (t *table) shiftRow(f *file) string {
	at, from := t.draw.IntN(len(f.rows)), t.draw.IntN(len(f.columns))
	cells, carried := f.rows[at].cells, ""
	for _, c := range slices.Backward(f.columns[from:]) {
		cells[c.header], carried = carried, cells[c.header]
	}
	return fmt.Sprintf("line %d is shifted left onto %s", at+2, f.columns[from].header)
}

// shiftColumn deletes one cell, so that those below it move up.
func (t *table) shiftColumn(f *file) string {
	header, from, carried := pick(t.life, f.columns...).header, t.draw.IntN(len(f.rows)), ""
	for _, r := range slices.Backward(f.rows[from:]) {
		r.cells[header], carried = carried, r.cells[header]
	}
	return fmt.Sprintf("%s is shifted up onto line %d", header, from+2)
}

func (t *table) clearColumn(f *file) string {
	header := t.drawColumn(hasProse)
	for _, r := range f.rows {
		r.cells[header] = ""
	}
	return header + " is empty"
}

func (t *table) loseColumn(f *file) string {
	at := t.draw.IntN(len(f.columns))
	header := f.columns[at].header
	f.columns = slices.Delete(f.columns, at, at+1)
	return header + " is lost"
}
