package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
)

// Bounds of a report's summaries.
const (
	maxProblems = 10_000
	maxValues   = 200 // different values counted of one column
	maxValue    = 64  // characters of a value that is counted by itself
	maxShown    = 200 // bytes of input that a message repeats
)

// Report is the account of a file. Rows = Used + Skipped, and Left has a line for each of the latter.
type Report struct {
	Rows    int // rows read
	Used    int // rows that went into a draft
	Skipped int // rows that did not
	Drafts  int // drafts made: a row may give several, or many rows one
	Places  int // sites in all drafts
	Devices int // their units, as far as they are known
	// Locations counts the different locations of each draft's sites. See declaration.CountPlaces.
	Locations int
	// Unmapped counts the places that have neither a point nor an area.
	Unmapped int

	// Lines has, for each draft, the line of the first row that it was made of.
	Lines []int
	// Made is when the file says that it was made, or zero.
	Made time.Time
	// Dated is the list's own day or year: Options.Retrieved, else the day that the file states, else
	// the newest that a row states. It is empty if there is none.
	Dated string

	// Left are the rows that were left out. NotRows are the file's other lines: titles, totals and the like.
	Left, NotRows []Left
	// Columns are all columns of the table, in its order.
	Columns []ColumnUse
	// NotUnderstood are the cells that say something and filled no field.
	NotUnderstood []Cell
	// Cells accounts for each filled cell. It is empty with Options.Quote, and for Input.Sites.
	Cells CellAccount

	// Unknown counts the values that are not in a draft as they stand, by column, field and reason.
	Unknown []UnknownCount
	// Unread are the filled columns that neither the mapping nor the register's description has a
	// word for, with the rows that filled them.
	Unread []ValueCount
	// Problems are what a person should look at, in the order of the rows. Crowded points come last.
	Problems     []RowProblem
	MoreProblems int // beyond the 10,000 listed

	// Files are attachments that drafts name (draft.File), to be written beside them.
	Files []File
	// Details belong to the result of Input.Sites, and may be nil.
	Details *Details `json:"-"`
	// WhyReview says why the file of Sites is a working file, and Margins has those of its places.
	WhyReview WhyReview      `json:"-"`
	Margins   []draft.Margin `json:"-"`
}

// Reason says why a line was left out. Beside these, it is one of table.Why.
type Reason string

// The reasons.
const (
	OtherOrganisation Reason = "other-organisation"
	Filtered          Reason = "filtered"
	Private           Reason = "private"
	NotHad            Reason = "not-had"
	Unanswered        Reason = "unanswered"
	Nameless          Reason = "no-name"
	Repeat            Reason = "repeat"
	SameID            Reason = "same-id"
	Translation       Reason = "translation"
	NothingSaid       Reason = "nothing-said"
	TooLong           Reason = "too-long"
	SetApart          Reason = "set-apart" // by an update
	Held              Reason = "held"      // by an update, until it has a yes
)

// Left is a line of the file that is in no draft.
type Left struct {
	Line   int    `json:"line"` // of a text file or a sheet; in JSON and KML, the item's number
	Sheet  string `json:"sheet,omitempty"`
	Reason Reason `json:"reason"`
	Why    string `json:"why"`            // the reason in English
	Text   string `json:"text,omitempty"` // something to know it by
}

// ColumnUse says what became of a column.
type ColumnUse struct {
	Head   string        `json:"head"`
	Field  mapping.Field `json:"field"`
	Filled int           `json:"filled"` // rows
	Hidden bool          `json:"hidden,omitempty"`
}

// Cell is a cell that was not understood.
type Cell struct {
	Line   int           `json:"line"`
	Sheet  string        `json:"sheet,omitempty"`
	Column string        `json:"column"`
	Field  mapping.Field `json:"field"`
	Value  string        `json:"value"` // clipped
	// Rows is more than 1 where the places of one system repeat the value. Line is then the first.
	Rows int    `json:"rows"`
	Why  string `json:"why"`
	// Published says that the record has the cell as it is written.
	Published bool `json:"published"`
}

// UnknownCount is how often a column's value could not become a field.
type UnknownCount struct {
	Column, Field, Why string
	Rows               int
	// Values counts the short ones (up to 64 characters, up to 200 different),
	// most frequent first; longer texts are only in Rows and on the drafts.
	Values []ValueCount
}

// ValueCount is how many rows had a value.
type ValueCount struct {
	Value string
	Rows  int
}

// RowProblem is something about one row that a person should look at.
type RowProblem struct {
	Row    int    // from 1, without a header; 0: the file as a whole
	Line   int    // as in Left
	Sheet  string `json:",omitempty"`
	ID     string // the source's id of the row, if it has one
	Column string
	Value  string // clipped
	Why    string
}

// File is the content of an attachment that a draft names.
type File = places.File

// tally accumulates a Report.
type tally struct {
	Report
	unknown  map[[3]string]*unknownTally
	fates    map[cellAt]fate
	leftRows map[int]Reason // by their numbers
	unreadAt map[int]cellAt // by their places in NotUnderstood
}

type unknownTally struct {
	rows   int
	values map[string]int
}

func newTally() *tally {
	return &tally{unknown: map[[3]string]*unknownTally{}, fates: map[cellAt]fate{}, leftRows: map[int]Reason{}, unreadAt: map[int]cellAt{}}
}

func (t *tally) addPlaces(sites []*declarationv1.Site) {
	t.Places += len(sites)
	t.Locations += declaration.CountPlaces(sites)
	for _, s := range sites {
		if s.Point == nil && s.Area == nil {
			t.Unmapped++
		}
	}
}

func (t *tally) addUnknown(n draft.Unknown, rows int) {
	key := [3]string{n.Column, n.Field, n.Why}
	u := t.unknown[key]
	if u == nil {
		u = &unknownTally{values: map[string]int{}}
		t.unknown[key] = u
	}
	u.rows += rows
	if _, ok := u.values[n.Value]; (ok || len(u.values) < maxValues) && utf8.RuneCountInString(n.Value) <= maxValue {
		u.values[n.Value] += rows
	}
}

func (t *tally) problem(p RowProblem) {
	if len(t.Problems) == maxProblems {
		t.MoreProblems++
		return
	}
	p.Value = canonical.Clip(p.Value, maxShown)
	t.Problems = append(t.Problems, p)
}

// report finishes the account.
func (im *importer) report() *Report {
	r := im.rep.Report
	r.Drafts, r.Skipped = len(im.drafts), len(r.Left)
	for i, at := range im.rep.unreadAt {
		f, isNoted := im.rep.fates[at]
		r.NotUnderstood[i].Published = isNoted && f.reason == "" && im.rep.leftRows[at.row] == ""
	}
	for key, u := range im.rep.unknown {
		r.Unknown = append(r.Unknown, UnknownCount{key[0], key[1], key[2], u.rows, counts(u.values)})
	}
	slices.SortFunc(r.Unknown, func(a, b UnknownCount) int {
		return cmp.Or(strings.Compare(a.Column, b.Column), strings.Compare(a.Field, b.Field), strings.Compare(a.Why, b.Why))
	})
	slices.SortStableFunc(r.Left, func(a, b Left) int { return cmp.Or(strings.Compare(a.Sheet, b.Sheet), a.Line-b.Line) })
	slices.SortStableFunc(r.NotUnderstood, func(a, b Cell) int { return cmp.Or(strings.Compare(a.Sheet, b.Sheet), a.Line-b.Line) })
	r.Columns = im.Columns()
	unread := map[string]int{}
	for _, c := range r.Columns {
		if c.Field == mapping.Unused && c.Filled > 0 && (im.register == nil || !im.register.knows(c.Head)) {
			unread[c.Head] = c.Filled
		}
	}
	r.Unread = counts(unread)
	return &r
}

// Columns returns all columns of the table, each with the field that the mapping gives it.
func (in *Input) Columns() (out []ColumnUse) {
	if in.filled == nil {
		in.filled = make([]int, len(in.Table.Columns))
		for _, row := range in.Table.Rows {
			for col := range row.All() {
				in.filled[col]++
			}
		}
	}
	for i, c := range in.Table.Columns {
		out = append(out, ColumnUse{c.Head, mapping.Unused, in.filled[i], c.Hidden && !in.Mapping.Hidden})
	}
	for _, c := range in.Mapping.Columns {
		if i := in.Table.Column(c.Head); i >= 0 && !out[i].Hidden {
			out[i].Field = c.To
		}
	}
	return out
}

func counts(m map[string]int) []ValueCount {
	var out []ValueCount
	for _, v := range slices.Sorted(maps.Keys(m)) {
		out = append(out, ValueCount{v, m[v]})
	}
	slices.SortStableFunc(out, func(a, b ValueCount) int { return cmp.Compare(b.Rows, a.Rows) })
	return out
}
