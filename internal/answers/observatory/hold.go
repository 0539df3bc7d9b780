package observatory

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Decision is the state of a Hold.
type Decision string

// The decisions.
const (
	Waiting   Decision = "waiting"
	Accepted  Decision = "accepted"  // it is real, and the next run publishes it
	Dismissed Decision = "dismissed" // it is an artefact, and is never published as a change
)

// Doubt says why differences are held.
type Doubt string

// The doubts.
const (
	WholeColumn Doubt = "column"      // rule 3
	SameChange  Doubt = "same_change" // rule 4
	ManyMissing Doubt = "missing"     // rule 6
	LostColumn  Doubt = "lost_column" // rule 9; its one cell is of no row
)

// Hold is a set of differences that a person decides together. It is never deleted.
type Hold struct {
	Number   int            `json:"number"` // from 1, within its source
	Doubt    Doubt          `json:"doubt"`
	Column   changes.Column `json:"column"`
	Reading  Stamp          `json:"reading"` // the first that showed it
	Cells    []*Cell        `json:"cells"`
	Decision Decision       `json:"decision"`
	Reason   string         `json:"reason,omitempty"`
	Decided  time.Time      `json:"decided,omitzero"`
}

// Cell is a difference between a published record and its row.
type Cell struct {
	Row          string `json:"row"`
	Title        string `json:"title"`
	Organisation string `json:"organisation"`
	Old          string `json:"old"`
	New          string `json:"new"`
	// Over is set once the difference is published, or the register says something else.
	Over bool `json:"over,omitempty"`
}

// Open returns the cells that still differ.
func (h *Hold) Open() []*Cell {
	return slices.DeleteFunc(slices.Clone(h.Cells), func(c *Cell) bool { return c.Over })
}

// Waits reports whether a person has yet to decide.
func (h *Hold) Waits() bool { return h.Decision == Waiting && len(h.Open()) > 0 }

func organisations(cells []*Cell) int {
	names := map[string]bool{}
	for _, c := range cells {
		names[c.Organisation] = true
	}
	return len(names)
}

// String says what is held and why. It contains untrusted text.
func (h *Hold) String() string {
	cells := h.Open()
	if len(cells) == 0 {
		cells = h.Cells
	}
	l, n := words.English(), len(cells)
	where := l.Text("observed.organisations", "n", organisations(cells))
	switch {
	case h.Doubt == LostColumn:
		return fmt.Sprintf("the whole reading, because the file has no column %s any more", h.Column)
	case h.Column == rowColumn:
		return fmt.Sprintf("%s of %s missing at once", l.Text("observed.rows", "n", n), where)
	case h.Doubt == ManyMissing:
		return fmt.Sprintf("many cameras of %s missing at once", where)
	case h.Doubt == WholeColumn || n == 0:
		return fmt.Sprintf("the column %s differs in %s of %s", h.Column, l.Text("observed.rows", "n", n), where)
	}
	what := fmt.Sprintf("the column %s in %s", h.Column, l.Text("observed.rows", "n", n))
	if h.Column.Meaning() == "assessment" {
		what = l.Text("observed.assessments", "n", n)
	}
	how := fmt.Sprintf("from %.40s to %.40s", cmp.Or(cells[0].Old, "blank"), cells[0].New)
	if cells[0].New == "" {
		how = "emptied"
	} else if cells[0].step(h.Column) == cutShort {
		how = cutShort
	}
	return fmt.Sprintf("%s %s at %s, while the register's dates stood still", what, how, where)
}

const cutShort = "cut short"

// step is equal for cells of one column that changed in the same way.
func (c *Cell) step(column changes.Column) string {
	if c.New == "" {
		return ""
	}
	if column.IsProse() && strings.HasPrefix(column.Normal(c.Old), strings.TrimRight(column.Normal(c.New), ".… ")) {
		return cutShort
	}
	return column.Normal(c.Old) + "\n" + column.Normal(c.New)
}
