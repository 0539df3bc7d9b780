package observatory

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// comparison is one reading held against the log.
type comparison struct {
	*State
	reading *Reading
	alarm   Alarm
	pairs   []*pair
	known   int // pairs that have a record
}

// pair is a published record and its row. Either may be absent.
type pair struct {
	id       string
	record   Record
	row      *draft.Draft
	old, new map[changes.Column]string
	holds    map[changes.Column]*Hold
}

// differs reports whether both sides have the column and say different things in it.
func (p *pair) differs(column changes.Column) bool {
	old, had := p.old[column]
	new, has := p.new[column]
	return had && has && !column.Same(old, new)
}

func (p *pair) cell(column changes.Column) *Cell {
	b := p.record.Body
	return &Cell{Row: p.id, Title: Title(b), Organisation: changes.Organisation(b), Old: p.old[column], New: p.new[column]}
}

// Compare returns what a reading shows that the log does not, and adds what is doubtful to
// s.Holds. The caller publishes the events' drafts and then calls Commit.
func (s *State) Compare(published Published, r *Reading, alarm Alarm) ([]Event, error) {
	last := s.Last().At.UTC().Format(time.RFC3339)
	for _, record := range published {
		last = max(last, record.Body.GetSource().GetReadAt())
	}
	if at := r.At.Format(time.RFC3339); at < last {
		return nil, fmt.Errorf("the file of %s is older than the reading of %s", at, last)
	}
	c := &comparison{State: s, reading: r, alarm: alarm.withDefaults()}
	c.pair(published)
	if n := c.copies(); c.alarm.Column.exceeded(n, c.known) {
		return nil, fmt.Errorf("%d new rows repeat known rows under other ids, which is more than alarm.column allows", n)
	}
	c.keepHolds()
	differing := map[changes.Column][]*pair{}
	for _, p := range c.pairs {
		for column := range p.new {
			if p.holds[column] == nil && p.differs(column) {
				differing[column] = append(differing[column], p)
			}
		}
	}
	for _, column := range slices.Sorted(maps.Keys(differing)) {
		c.doubt(column, differing[column])
	}
	return c.events(), nil
}

// pair finds the record of each row: by its id, or else by what it says (rule 7).
func (c *comparison) pair(published Published) {
	unseen := maps.Clone(published)
	for _, row := range c.reading.rows {
		id := RowID(row.Body)
		record, ok := published[id]
		delete(unseen, id)
		if ok && record.Body == nil || !ok && !c.reading.wants(row) {
			continue
		}
		c.pairs = append(c.pairs, &pair{id: id, record: record, row: row, new: cellsOf(row.Body)})
	}
	barred := map[string]bool{}
	for id, r := range unseen {
		if r.Body == nil && c.Titles[id] != "" {
			barred[c.Titles[id]] = true
		}
	}
	maps.DeleteFunc(unseen, func(_ string, r Record) bool { return r.Body == nil || r.Withdrawn })
	c.rejoin(unseen, content, true)
	c.rejoin(unseen, Title, false)
	c.rejoin(unseen, anonymousContent, false)
	c.pairs = slices.DeleteFunc(c.pairs, func(p *pair) bool { return p.record.Body == nil && barred[rowColumn.Fingerprint(Title(p.row.Body))] })
	for _, id := range slices.Sorted(maps.Keys(unseen)) {
		c.pairs = append(c.pairs, &pair{id: id, record: unseen[id], new: map[changes.Column]string{rowColumn: "missing"}})
	}
	if c.Missing == nil {
		c.Missing = map[string]time.Time{}
	}
	for _, p := range c.pairs {
		if p.record.Body == nil {
			continue
		}
		c.known++
		p.old, p.holds = cellsOf(p.record.Body), map[changes.Column]*Hold{}
		p.old[rowColumn] = "listed"
		if p.row == nil {
			c.Missing[p.id] = cmp.Or(c.Missing[p.id], c.reading.At)
		} else {
			delete(c.Missing, RowID(p.record.Body))
		}
	}
}

// rejoin moves unseen records to the new rows with the same key. It pairs several with one key only if they are
// interchangeable.
func (c *comparison) rejoin(unseen Published, key func(*declarationv1.Body) string, interchangeable bool) {
	if len(unseen) == 0 {
		return
	}
	gone, fresh := map[string][]string{}, map[string][]*pair{}
	for _, id := range slices.Sorted(maps.Keys(unseen)) {
		k := key(unseen[id].Body)
		gone[k] = append(gone[k], id)
	}
	for _, p := range c.pairs {
		if p.record.Body == nil {
			k := key(p.row.Body)
			fresh[k] = append(fresh[k], p)
		}
	}
	for k, ids := range gone {
		if k != "" && len(ids) == len(fresh[k]) && (len(ids) == 1 || interchangeable) {
			for i, id := range ids {
				fresh[k][i].record = unseen[id]
				delete(unseen, id)
			}
		}
	}
}

// content is equal for rows that say the same.
func content(b *declarationv1.Body) string { return fmt.Sprintf("%q%q", Title(b), cellsOf(b)) }

// anonymousContent is like content without the organisation. Many organisations use one vendor's text, so it is empty for a
// row without a date of its own.
func anonymousContent(b *declarationv1.Body) string {
	cells := cellsOf(b)
	if cells[dateColumn] == "" {
		return ""
	}
	maps.DeleteFunc(cells, func(column changes.Column, _ string) bool { return column.Meaning() == "organisation" })
	return fmt.Sprintf("%q", cells)
}

// copies counts the new rows that say the same as a known row of this reading.
func (c *comparison) copies() (n int) {
	known := map[string]bool{}
	for _, p := range c.pairs {
		if p.record.Body != nil && p.row != nil {
			known[content(p.row.Body)] = true
		}
	}
	for _, p := range c.pairs {
		if p.record.Body == nil && known[content(p.row.Body)] {
			n++
		}
	}
	return n
}

// keepHolds carries earlier holds over to the rows that still say the same. A held cell
// therefore stays held even if the others of its hold are put right.
func (c *comparison) keepHolds() {
	byID := map[string]*pair{}
	for _, p := range c.pairs {
		if p.record.Body != nil {
			byID[p.id], byID[RowID(p.record.Body)] = p, p
		}
	}
	for _, h := range c.Holds {
		for _, cell := range h.Open() {
			p := byID[cell.Row]
			if p == nil {
				cell.Over = true
				continue
			}
			cell.Row = p.id
			switch now, ok := p.new[h.Column]; {
			case ok && h.Column.Same(now, cell.New):
				p.holds[h.Column] = h
			case ok || h.Column == rowColumn:
				cell.Over = true
			}
		}
	}
}

// doubt applies rules 3, 4 and 6 to the rows that newly differ in a column.
func (c *comparison) doubt(column changes.Column, pairs []*pair) {
	switch {
	case column == rowColumn:
		if c.alarm.Missing.exceeded(len(pairs), c.known) {
			c.newHold(ManyMissing, column).add(pairs...)
		}
		return
	case c.alarm.Column.exceeded(len(pairs), c.known):
		c.newHold(WholeColumn, column).add(pairs...)
		return
	}
	alike, cells := map[string][]*pair{}, map[string][]*Cell{}
	for _, p := range pairs {
		cell := p.cell(column)
		old, _ := strconv.Atoi(cell.Old)
		new, _ := strconv.Atoi(cell.New)
		if column == "cameras" && c.alarm.Missing.exceeded(old-new, old) {
			c.newHold(ManyMissing, column).add(p) // in a camera list, each camera is a row
		} else if step := cell.step(column); !p.differs(dateColumn) {
			alike[step], cells[step] = append(alike[step], p), append(cells[step], cell)
		}
	}
	waiting := c.Waiting()
	for _, step := range slices.Sorted(maps.Keys(alike)) {
		same := func(h *Hold) bool {
			return h.Doubt == SameChange && h.Column == column && h.Cells[0].step(column) == step
		}
		if i := slices.IndexFunc(waiting, same); i >= 0 {
			waiting[i].add(alike[step]...)
		} else if organisations(cells[step]) >= c.alarm.Organisations {
			c.newHold(SameChange, column).add(alike[step]...)
		}
	}
}

func (c *comparison) newHold(d Doubt, column changes.Column) *Hold {
	h := &Hold{Number: len(c.Holds) + 1, Doubt: d, Column: column, Reading: c.reading.Stamp, Decision: Waiting}
	c.Holds = append(c.Holds, h)
	return h
}

func (h *Hold) add(pairs ...*pair) {
	for _, p := range pairs {
		h.Cells, p.holds[h.Column] = append(h.Cells, p.cell(h.Column)), h
	}
}
