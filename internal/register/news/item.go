package news

import (
	"cmp"
	"slices"

	"github.com/cityproof/cityproof/internal/register/changes"
)

// State says what became of a row.
type State uint8

// The states.
const (
	Changed State = iota
	Added
	Gone
)

// Row is a system with its data use and its assessments, or a data use that stands alone.
type Row struct {
	State State
	Rank  Rank
	// Head is the position of the revision that stands for the row, and Lead that of the one that
	// its line tells of.
	Head, Lead int
	IsWatched  bool

	weight weight
	places *changes.Places
}

// Item is the rows in which an update has changed something, the most telling first.
type Item []Row

// Of returns the item of an update's revisions. Rows that tell as much keep their order.
func Of(revisions []Revision) Item {
	rows, rowOf := make(Item, 0, len(revisions)), make([]int, len(revisions))
	position := make(map[uint64]int, len(revisions))
	for i, r := range revisions {
		at, isKnown := position[r.row]
		if !isKnown || r.part != appendix && r.part == revisions[rows[at].Head].part { // A row has one system.
			at, position[r.row] = len(rows), len(rows)
			rows = append(rows, Row{Rank: Unchanged, weight: Unchanged.weight(), Head: i, Lead: i})
		}
		row := &rows[at]
		if r.part < revisions[row.Head].part {
			row.Head = i
		}
		rowOf[i], row.IsWatched, row.places = at, row.IsWatched || r.isWatched, cmp.Or(row.places, r.places)
	}

	for i, r := range revisions {
		row, w := &rows[rowOf[i]], r.weight
		if row.IsWatched {
			w = r.ifWatched
		}
		if w < row.weight || w == row.weight && i == row.Head {
			row.Rank, row.weight, row.Lead = w.rank(), w, i
		}
	}
	for i := range rows {
		if head := revisions[rows[i].Head]; head.part != appendix {
			rows[i].become(head.state)
		}
	}

	rows = slices.DeleteFunc(rows, func(r Row) bool { return r.Rank == Unchanged })
	slices.SortFunc(rows, func(a, b Row) int { return cmp.Or(cmp.Compare(a.weight, b.weight), cmp.Compare(a.Head, b.Head)) })
	return rows
}

// become gives a row the state of its head. Only a weakening says more than that it came or went.
func (r *Row) become(state State) {
	if r.State = state; state == Changed || r.Rank == Weakening {
		return
	}
	switch r.Lead = r.Head; {
	case state == Gone:
		r.Rank = Departure
	case r.IsWatched:
		r.Rank = OfWatched
	default:
		r.Rank = Arrival
	}
	r.weight = r.Rank.weight()
}

// Counts are the numbers of an update. A list whose places change counts by those, and not as a row.
type Counts struct {
	Added, Gone, Changed int
	Places               changes.Places
}

// Counts counts the item's rows.
func (item Item) Counts() (n Counts) {
	for _, r := range item {
		switch p := r.places; {
		case r.State == Added:
			n.Added++
		case r.State == Gone:
			n.Gone++
		case p == nil:
			n.Changed++
		default:
			n.Places.Added += p.Added
			n.Places.Gone += p.Gone
			n.Places.Moved += p.Moved
			n.Places.Renamed += p.Renamed
			n.Places.Renumbered += p.Renumbered
			n.Places.Changed += p.Changed
		}
	}
	return n
}

// ShownLines is how many lines an item has where it stands among other news.
const ShownLines = 3

// Line tells of one row. If that was added or is gone, it may stand for More such rows.
type Line struct {
	Row
	More int
}

// Lines returns the item's first lines. The rows that were added have one, and so have those that
// are gone, unless they weaken or have a watched technology.
func (item Item) Lines(most int) (lines []Line) {
	shared := map[State]int{} // the position of that line
	for _, r := range item {
		isShared := r.State != Changed && r.Rank > OfWatched
		if at, ok := shared[r.State]; isShared && ok {
			lines[at].More++
		} else if r.Rank < Counted && len(lines) < most {
			if isShared {
				shared[r.State] = len(lines)
			}
			lines = append(lines, Line{Row: r})
		}
	}
	return lines
}
