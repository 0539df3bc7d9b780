package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Bounds of a report: a file that has something odd in every cell must not become
// a report many times its size.
const (
	maxProblems = 10_000
	maxValues   = 200 // different values counted of one column
	maxValue    = 64  // characters of a value that is counted by itself
)

// Report says what became of a file's rows.
type Report struct {
	Rows    int // rows read
	Drafts  int // drafts made: a row may give several, or many rows one
	Skipped int // rows that gave none: of other organisations, repeats, unusable

	// Made is when the file says that it was made, or zero.
	Made time.Time `json:"-"`

	// Unknown counts the drafts' Unknown values and the notes on single cameras, by column,
	// field and reason.
	Unknown []UnknownCount
	// Unread are columns that the format doesn't know, with the rows that filled them.
	Unread []ValueCount
	// Problems are what a person should look at, in the order of the rows.
	Problems     []RowProblem
	MoreProblems int // beyond the 10,000 listed

	// Files are attachments that drafts name (draft.File), to be written beside them.
	Files []File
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
	ID     string // the source's id of the row, if it has one
	Column string
	Value  string // clipped
	Why    string
}

// File is the content of an attachment that a draft names.
type File struct {
	Name    string
	Content []byte
}

// tally accumulates a Report.
type tally struct {
	rows, skipped int
	unknown       map[[3]string]*unknownTally
	unread        map[string]int
	problems      []RowProblem
	more          int
	files         []File
}

type unknownTally struct {
	rows   int
	values map[string]int
}

func newTally() *tally {
	return &tally{unknown: map[[3]string]*unknownTally{}, unread: map[string]int{}}
}

func (t *tally) addUnknown(n draft.Unknown) {
	value := n.Value
	key := [3]string{n.Column, n.Field, n.Why}
	u := t.unknown[key]
	if u == nil {
		u = &unknownTally{values: map[string]int{}}
		t.unknown[key] = u
	}
	u.rows++
	if _, ok := u.values[value]; (ok || len(u.values) < maxValues) && utf8.RuneCountInString(value) <= maxValue {
		u.values[value]++
	}
}

func (t *tally) problem(p RowProblem) {
	if len(t.problems) == maxProblems {
		t.more++
		return
	}
	p.Value = canonical.Clip(p.Value, maxShown)
	t.problems = append(t.problems, p)
}

func (t *tally) report(drafts int) *Report {
	r := &Report{Rows: t.rows, Drafts: drafts, Skipped: t.skipped, Unread: counts(t.unread),
		Problems: t.problems, MoreProblems: t.more, Files: t.files}
	for key, u := range t.unknown {
		r.Unknown = append(r.Unknown, UnknownCount{key[0], key[1], key[2], u.rows, counts(u.values)})
	}
	slices.SortFunc(r.Unknown, func(a, b UnknownCount) int {
		return cmp.Or(strings.Compare(a.Column, b.Column), strings.Compare(a.Field, b.Field), strings.Compare(a.Why, b.Why))
	})
	return r
}

func counts(m map[string]int) []ValueCount {
	var out []ValueCount
	for _, v := range slices.Sorted(maps.Keys(m)) {
		out = append(out, ValueCount{v, m[v]})
	}
	slices.SortStableFunc(out, func(a, b ValueCount) int { return cmp.Compare(b.Rows, a.Rows) })
	return out
}

// maxShown is how many bytes of input a message repeats.
const maxShown = 200
