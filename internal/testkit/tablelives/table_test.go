package tablelives_test

import (
	"fmt"
	"slices"
	"strings"
)

// This file has the tables as their keepers know them, and the edits that they make.

// mark begins each word of a private or undecided cell.
const mark = "Xyzzy"

// The rule's column, and its value for a public row.
const (
	markingHeader = "Marking"
	openMarking   = "Open"
)

// steadyRows is how many rows of a table stay under their names, so that it remains the same table.
const steadyRows = 2

// policy is the town's answer to which rows may be public.
type policy string

const (
	byRule  policy = "{column: " + markingHeader + ", yes: [" + openMarking + "], no: [%s]}"
	byTicks policy = "ask"
	allRows policy = "yes"
)

type row struct {
	number         int
	id, name, text string
	point          int
	names          []string // all that it has had
	isSecret       bool
	isGone         bool // from the file
	wasGone        bool
	// isDeclined says that the town has been told to keep it out, so that no "Tick all" may take it.
	isDeclined bool
	// isExcused says that somebody has let its record differ from it. That ends once the two agree.
	isExcused bool
}

// privateColumn has a marked word in each row, unless it is empty.
type privateColumn struct {
	header  string
	isEmpty bool
}

type table struct {
	*life
	nickname       string
	isPlaces       bool
	keepsFileName  bool
	hasIDs         bool
	policy         policy
	rows           []*row
	textHeader     string // "" while the file lacks that column
	secretMarkings []string
	private        []*privateColumn
	spareHeaders   []string
	firstMapping   string // "" until the table was brought
	// isTextOpen says that nobody has given the column of texts its meaning under its present header.
	isTextOpen bool
	// isTextPrivate says that the town has been told to publish no more of that column.
	isTextPrivate, isTextPrivateInBackup bool
}

func (l *life) newTable(isPlaces, hasIDs bool, public policy) *table {
	t := &table{
		life: l, nickname: "systems", isPlaces: isPlaces, hasIDs: hasIDs, policy: public,
		textHeader: "Description", secretMarkings: []string{"Covert"},
		spareHeaders: []string{"Supplier", "Purpose", "Legal basis", "Recipients", "Remarks", "Xq", "Kept by"},
	}
	if isPlaces {
		t.nickname = "cameras"
		t.textHeader = "Looks at"
		t.spareHeaders = []string{"Address", "Supplier", "Purpose", "Remarks", "Xq", "Kept by"}
	}
	l.draw.Shuffle(len(t.spareHeaders), func(i, j int) { t.spareHeaders[i], t.spareHeaders[j] = t.spareHeaders[j], t.spareHeaders[i] })

	for range 2 {
		t.addColumn()
	}
	for range steadyRows + 3 {
		t.addRow(false)
	}
	if t.policy == byRule {
		t.addRow(true)
	}
	l.tell("%s has ids: %v, and public: %s", t.nickname, t.hasIDs, t.publicAnswer())
	l.tables = append(l.tables, t)
	return t
}

// word returns one that no other cell has.
func (l *life) word(isMarked bool) string {
	letters := []byte("Q")
	if isMarked {
		letters = []byte(mark)
	}
	for range 5 {
		letters = append(letters, "bdfgklmnprstvz"[l.draw.IntN(14)], "aeiou"[l.draw.IntN(5)])
	}
	return string(letters)
}

func (l *life) nextNumber() int {
	l.numbers++
	return l.numbers
}

func (t *table) addRow(isSecret bool) *row {
	r := &row{number: len(t.rows), id: fmt.Sprint("K-", 100+t.nextNumber()), text: t.newText(isSecret), point: t.nextNumber(), isSecret: isSecret}
	t.giveName(r)
	t.rows = append(t.rows, r)
	return r
}

func (t *table) newText(isSecret bool) string { return t.word(isSecret || t.isTextPrivate) }

func (t *table) giveName(r *row) {
	r.name = t.word(r.isSecret)
	r.names = append(r.names, r.name)
}

func (r *row) latitude() string  { return fmt.Sprintf("52.%03d1", 300+r.point) }
func (r *row) longitude() string { return fmt.Sprintf("4.%03d2", 800+r.point) }

// inFile returns the rows that the file has, in its order.
func (t *table) inFile() []*row {
	return slices.DeleteFunc(slices.Clone(t.rows), func(r *row) bool { return r.isGone })
}

// atLine returns the row in a line of the file.
func (t *table) atLine(line int) *row { return t.inFile()[line-2] }

// hasFreshSecret reports whether the file has a secret row of which the town has not been told.
func (t *table) hasFreshSecret() bool {
	return slices.ContainsFunc(t.inFile(), func(r *row) bool { return r.isSecret && !r.isDeclined })
}

// mayTakeAll reports whether a yes to all new rows is no yes to a secret one.
func (t *table) mayTakeAll() bool { return t.policy != byTicks || !t.hasFreshSecret() }

type column struct {
	header, meaning string
	cell            func(*row) string
}

func (t *table) columns() (all []column) {
	id, name, text := "id", "name", "summary"
	if t.isPlaces {
		id, name, text = "site.id", "site.label", "text"
	}
	if t.isTextPrivate {
		text = "unused"
	}

	if t.hasIDs {
		all = append(all, column{"ID", id, func(r *row) string { return r.id }})
	}
	all = append(all, column{map[bool]string{false: "Name", true: "Location"}[t.isPlaces], name, func(r *row) string { return r.name }})
	if t.textHeader != "" {
		all = append(all, column{t.textHeader, text, func(r *row) string { return r.text }})
	}
	for _, c := range t.private {
		all = append(all, column{c.header, "unused", c.cell})
	}
	if t.policy == byRule {
		all = append(all, column{markingHeader, "unused", t.marking})
	}
	if t.isPlaces {
		all = append(all, column{"Latitude", "site.latitude", (*row).latitude}, column{"Longitude", "site.longitude", (*row).longitude})
	}
	return all
}

func (c *privateColumn) cell(r *row) string {
	if c.isEmpty {
		return ""
	}
	return fmt.Sprintf("%s%c%c", mark, 'a'+r.number%26, 'a'+len(c.header))
}

func (t *table) marking(r *row) string {
	if r.isSecret {
		return t.secretMarkings[len(t.secretMarkings)-1]
	}
	return openMarking
}

func (t *table) csv() string {
	columns := t.columns()
	lines := make([][]string, 1+len(t.inFile()))
	for _, c := range columns {
		lines[0] = append(lines[0], c.header)
		for i, r := range t.inFile() {
			lines[i+1] = append(lines[i+1], c.cell(r))
		}
	}

	var text strings.Builder
	for _, cells := range lines {
		text.WriteString(strings.Join(cells, ",") + "\n")
	}
	return text.String()
}

func (t *table) publicAnswer() string {
	return strings.Replace(string(t.policy), "%s", strings.Join(t.secretMarkings, ", "), 1)
}

// mapping returns what the table's keeper would write today.
func (t *table) mapping() string {
	text := "ours: yes\nhave: yes\npublic: " + t.publicAnswer() + "\n"
	if t.isPlaces {
		text += "rows: places\ntype: camera_system\ndevices: yes\ncolumns:\n"
	} else {
		text += "rows: systems\ntype: algorithm_or_ai\ncolumns:\n"
	}
	for _, c := range t.columns() {
		text += fmt.Sprintf("  %s: %s\n", c.header, c.meaning)
	}
	return text
}

// edit makes one change that the table allows.
func (t *table) edit() {
	for {
		edit := pick(t.life, t.newRow, t.newRow, t.newSecretRow, t.newSecretRow, t.changeText, t.changeText, t.rename, t.rename, t.rewrite,
			t.move, t.removeRow, t.bringBack, t.reuseID, t.emptyText, t.turnPrivate, t.rewordMarking, t.editColumn)
		if said := edit(); said != "" {
			t.tell("%s: %s", t.nickname, said)
			return
		}
	}
}

// onRow applies an edit to a drawn row of the file that fits, and returns what it says, or "" if there is none.
func (t *table) onRow(fits func(*row) bool, edit func(*row) string) string {
	rows := slices.DeleteFunc(t.inFile(), func(r *row) bool { return r.number < steadyRows || !fits(r) })
	if len(rows) == 0 {
		return ""
	}
	r := pick(t.life, rows...)
	return r.name + " " + edit(r)
}

func anyRow(*row) bool { return true }

// wasAlwaysThere leaves out a row that has come back: under another name, nothing could tell it from a new one.
func wasAlwaysThere(r *row) bool { return !r.wasGone }

func (t *table) newRow() string { return t.addRow(false).name + " is new" }

func (t *table) newSecretRow() string {
	if t.policy == allRows {
		return ""
	}
	return t.addRow(true).name + " is new, and secret"
}

func (t *table) changeText() string {
	return t.onRow(anyRow, func(r *row) string {
		r.text = t.newText(r.isSecret)
		return "gets the text " + r.text
	})
}

func (t *table) rename() string {
	return t.onRow(wasAlwaysThere, func(r *row) string {
		t.giveName(r)
		return "is renamed " + r.name
	})
}

func (t *table) rewrite() string {
	return t.onRow(wasAlwaysThere, func(r *row) string {
		t.giveName(r)
		r.text = t.newText(r.isSecret)
		return "is renamed " + r.name + ", with the text " + r.text
	})
}

func (t *table) move() string {
	return t.onRow(func(r *row) bool { return t.isPlaces && wasAlwaysThere(r) }, func(r *row) string {
		r.point = t.nextNumber()
		return "moves to " + r.latitude()
	})
}

func (t *table) removeRow() string {
	return t.onRow(anyRow, func(r *row) string {
		r.isGone, r.wasGone = true, true
		return "is removed"
	})
}

func (t *table) bringBack() string {
	for _, r := range t.rows {
		if r.isGone && r.id != "" {
			r.isGone = false
			r.isExcused = true // A withdrawn record does not come back by itself.
			return r.name + " is back"
		}
	}
	return ""
}

func (t *table) reuseID() string {
	return t.onRow(func(r *row) bool { return t.hasIDs && !r.isSecret }, func(r *row) string {
		next := t.addRow(t.policy != allRows && t.oneIn(2))
		next.id, r.id = r.id, ""
		next.isExcused = r.isExcused
		r.isGone, r.wasGone = true, true
		return "is removed, and " + next.name + " gets its id"
	})
}

func (t *table) emptyText() string {
	return t.onRow(anyRow, func(r *row) string {
		r.text = ""
		return "loses its text"
	})
}

func (t *table) turnPrivate() string {
	return t.onRow(func(r *row) bool { return t.policy == byRule && !r.isSecret }, func(r *row) string {
		r.isSecret = true
		r.text = t.word(true)
		return "turns private, with the text " + r.text
	})
}

func (t *table) rewordMarking() string {
	if t.policy != byRule || len(t.secretMarkings) > 1 {
		return ""
	}
	t.secretMarkings = append(t.secretMarkings, "Amber")
	return "secret rows are now marked Amber"
}

func (t *table) takeHeader() string {
	header := t.spareHeaders[0]
	t.spareHeaders = t.spareHeaders[1:]
	return header
}

func (t *table) addColumn() string {
	c := &privateColumn{header: t.takeHeader(), isEmpty: t.oneIn(4)}
	t.private = append(t.private, c)
	return fmt.Sprintf("the private column %s is new; it is empty: %v", c.header, c.isEmpty)
}

func (t *table) editColumn() string {
	c := pick(t.life, t.private...)
	was := c.header

	switch kind := t.draw.IntN(6); {
	case c.isEmpty:
		c.isEmpty = false
		return "the private column " + was + " is filled"
	case kind < 2 && len(t.spareHeaders) > 0:
		return t.addColumn()
	case kind == 2 && len(t.spareHeaders) > 0:
		c.header = t.takeHeader()
		return "the private column " + was + " is renamed " + c.header
	case kind == 3 && len(t.private) > 1:
		t.private = slices.DeleteFunc(t.private, func(other *privateColumn) bool { return other == c })
		return "the private column " + was + " is lost"
	case kind == 4 && t.textHeader != "Summary":
		t.textHeader, t.isTextOpen = "Summary", true
		return "the texts now stand under Summary"
	case kind == 5 && t.textHeader != "":
		t.textHeader, t.isTextOpen = "", true
		return "the column of texts is lost"
	}
	return ""
}
