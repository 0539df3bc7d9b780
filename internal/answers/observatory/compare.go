package observatory

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/register/changes"
)

// comparison is one reading held against the log.
type comparison struct {
	*State
	reading *Reading
	alarm   Alarm
	pairs   []*pair

	known     int             // the records that are compared, with or without a pair
	knownRows map[digest]bool // the rows that have one of them
}

// Compare returns what a reading shows that the log does not, and adds what is doubtful to
// s.Holds. The caller publishes the events' drafts and then calls Commit. There is no event
// while s is [State.Stopped]. If r repeats the time that the last file stated, it gets the time
// at which it was taken.
func (s *State) Compare(published Published, r *Reading, alarm Alarm) ([]Event, error) {
	r.follow(s.Last())
	last := s.Last().At.UTC().Format(time.RFC3339)
	for _, record := range published {
		if record.packed != nil {
			last = max(last, record.packed.readAt)
		}
	}
	if at := r.At.Format(time.RFC3339); at < last {
		return nil, fmt.Errorf("the file of %s is older than the reading of %s", at, last)
	}
	c := &comparison{State: s, reading: r, alarm: alarm.withDefaults(), knownRows: map[digest]bool{}}
	c.holdLost(s.Lost(published, r))
	if s.Stopped() {
		return nil, nil
	}
	s.keepLists(published, r.Files)
	s.tellNamesakesApart(r)
	c.pair(published)
	for _, p := range c.pairs {
		if p.row != nil && p.record.Body != nil && kindOf(p.row.Body) != kindOf(p.record.Body) {
			return nil, fmt.Errorf("%s is published as a %s, and must stay one: put the mapping's line \"rows\" back", Title(p.record.Body), kindOf(p.record.Body))
		}
		if err := c.compareSites(p); err != nil {
			return nil, fmt.Errorf("comparing the places of %s: %w", Title(p.record.Body), err)
		}
	}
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
	c.sight()
	return c.events(), nil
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
		if h.Doubt == LostColumn {
			continue
		}
		for _, cell := range h.Open() {
			p := byID[cell.Row]
			if p == nil || p.reread() && h.Column != sitesColumn {
				cell.Over = true
				continue
			}
			cell.Row = p.id
			switch now, ok := p.new[h.Column]; {
			case ok && h.Column.Same(now, cell.New):
				p.holds[h.Column], p.stillHeld = h, true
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
		if column == camerasColumn && c.alarm.Missing.exceeded(old-new, old) {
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
