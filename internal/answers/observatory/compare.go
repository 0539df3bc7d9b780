package observatory

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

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

// pair finds the record of each row: by its id, or else by its title if that is unique (rule 7).
func (c *comparison) pair(published Published) {
	unseen := maps.Clone(published)
	fresh := map[string][]*pair{}
	for _, row := range c.reading.rows {
		id := RowID(row.Body)
		record, ok := published[id]
		delete(unseen, id)
		if ok && record.Body == nil || !ok && !c.reading.wants(row) {
			continue
		}
		p := &pair{id: id, record: record, row: row, new: cellsOf(row.Body)}
		if c.pairs = append(c.pairs, p); !ok {
			fresh[Title(row.Body)] = append(fresh[Title(row.Body)], p)
		}
	}
	gone := map[string]int{}
	maps.DeleteFunc(unseen, func(_ string, r Record) bool { return r.Body == nil || r.Withdrawn })
	for _, record := range unseen {
		gone[Title(record.Body)]++
	}
	for _, id := range slices.Sorted(maps.Keys(unseen)) {
		if title := Title(unseen[id].Body); gone[title] == 1 && len(fresh[title]) == 1 {
			fresh[title][0].record = unseen[id]
		} else {
			c.pairs = append(c.pairs, &pair{id: id, record: unseen[id], new: map[changes.Column]string{rowColumn: "missing"}})
		}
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
