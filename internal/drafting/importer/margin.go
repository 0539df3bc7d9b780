package importer

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file tells a public file from a working file, and finds the margins of rows. It looks up no word.

// WhyReview says why a person must read rows before they are signed. It is empty if nobody need.
type WhyReview string

// The reasons that make a file a working file.
const (
	HidesCells  WhyReview = "hidden"  // it has a hidden row, column or sheet
	HasComment  WhyReview = "comment" // it has a comment
	HasRule     WhyReview = "rule"    // a column says which rows are private
	IsNotPublic WhyReview = "ask"     // nobody has said that all of it may be public
	HasMargin   WhyReview = "margin"  // under "public: yes", it has a margin or its table has had one
)

// Margins reads the margins of a table's rows.
type Margins struct {
	in *Input
	// columns has the indexes of the unpublished columns, and isRule those of them whose values the town has answered for.
	columns   []int
	isRule    map[int]bool
	commented map[Line]bool
}

// Margins returns those of the file as its mapping reads it now.
func (in *Input) Margins() *Margins {
	m := &Margins{in: in, isRule: map[int]bool{}, commented: map[Line]bool{}}
	for _, at := range in.Table.Comments {
		m.commented[Line{at.Sheet, at.Line}] = true
	}
	for _, col := range in.MarkColumns() {
		m.isRule[col] = true
	}

	isNoMargin := map[int]bool{}
	for _, col := range in.PublishedColumns() {
		isNoMargin[col] = true
	}
	for _, a := range in.rowAnswers() { // Whose a row is, and whether the city has it, is no secret.
		isNoMargin[a.index] = isNoMargin[a.index] || !m.isRule[a.index]
	}
	for col, c := range in.Table.Columns {
		said := in.Mapping.ColumnLike(c.Head)
		isNumber := said != nil && said.To == mapping.Number
		isOfFormat := in.isNamed && in.register.knows(c.Head)
		if !isNoMargin[col] && !isNumber && !isOfFormat && !mapping.IsRunning(in.Table, col, false) {
			m.columns = append(m.columns, col)
		}
	}
	return m
}

// PublishedColumns returns the indexes of the columns whose cells go into the drafts, in ascending order.
func (in *Input) PublishedColumns() (all []int) {
	for _, c := range in.Mapping.Columns {
		if col := in.Table.Column(c.Head); col >= 0 && c.To.IsPublished() {
			all = append(all, col)
		}
	}
	if in.register != nil {
		for name := range strings.FieldsSeq(in.register.takes) {
			all = append(all, in.register.find(in.Table, name)...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Exist reports whether some row has a margin.
func (m *Margins) Exist() bool {
	return len(m.commented) > 0 || slices.ContainsFunc(m.in.Table.Rows, func(row table.Row) bool {
		return row.Look() != "" || slices.ContainsFunc(m.columns, func(col int) bool { return row.Stored(col) != "" })
	})
}

// WhyWorking says why the file is a working file, or returns "" for a public one. hadMargin says that an
// earlier file of its table had a margin.
func (m *Margins) WhyWorking(hadMargin bool) WhyReview {
	in, t := m.in, m.in.Table
	answer, isAnswered := in.Mapping.RowAnswers[mapping.Public]
	_, hasRule := in.Mapping.RuleColumn()
	hidesColumn := !in.Mapping.Hidden && slices.ContainsFunc(t.Columns, func(c table.Column) bool { return c.Hidden })

	switch {
	case hasRule:
		return HasRule
	case in.Mapping.AsksPublic || !isAnswered && !in.isNamed:
		return IsNotPublic
	case HidesRows(t) || hidesColumn:
		return HidesCells
	case len(m.commented) > 0:
		return HasComment
	case !answer.IsFile && (hadMargin || m.Exist()):
		return HasMargin
	}
	return ""
}

// partAt returns one part of a row's margin: its cell in each of the columns, then its comment and its look.
// text is empty if the row lacks that part.
func (m *Margins) partAt(row table.Row, part int) (c draft.MarginCell, text string) {
	switch {
	case part < len(m.columns):
		c.Column = m.in.Table.Columns[m.columns[part]].Head
		c.Value = row.Stored(m.columns[part])
	case part > len(m.columns):
		c.Kind = draft.Look
		c.Value = row.Look()
	case m.commented[Line{row.Sheet, row.Line}]:
		return draft.MarginCell{Kind: draft.Comment}, string(draft.Comment)
	}
	return c, c.Value
}

// Marking finds what is rare in the margins of rows, beside those of some others.
type Marking struct {
	*Margins
	values, filled mapping.Usual
}

// Beside returns a Marking that takes some rows for the usual ones.
func (m *Margins) Beside(rows []table.Row) *Marking {
	textAt := func(row table.Row, part int) string {
		_, text := m.partAt(row, part)
		return text
	}
	filledAt := func(row table.Row, part int) string { return filledMark(textAt(row, part)) }
	return &Marking{m, mapping.UsualOf(rows, m.parts(), textAt), mapping.UsualOf(rows, m.parts(), filledAt)}
}

func (m *Margins) parts() int { return len(m.columns) + 2 }

// filledMark is the same for all texts but the empty one.
func filledMark(text string) string {
	if text == "" {
		return ""
	}
	return "filled"
}

// Of returns a row's margin. A changed row counts among the usual ones, and in a short table it would make its own
// value usual. So it is also held against unchanged, which is nil for any other row.
func (k *Marking) Of(row table.Row, unchanged *Marking) (cells []draft.MarginCell) {
	for part := range k.parts() {
		c, text := k.partAt(row, part)
		isRare := k.values.IsRare(part, text) || text != "" && k.filled.IsRare(part, filledMark(text))
		isOdd := unchanged != nil && (unchanged.values.IsOdd(part, text) || unchanged.filled.IsOdd(part, filledMark(text)))
		switch {
		case part >= len(k.columns):
			c.IsRare = text != "" && (isRare || isOdd)
		case !k.isRule[k.columns[part]]:
			c.IsRare = isRare || isOdd
		}

		if text != "" || c.IsRare {
			c.Value = sensitive.Mask(c.Value)
			cells = append(cells, c)
		}
	}
	return cells
}

// MarginOf returns the Of of a margin whose row gives a place.
func MarginOf(site *declarationv1.Site) string { return keyOfPlace(site).String() }

func (k placeKey) String() string { return strings.Join(k[:], "\n") }

// noteMargins tells the report of Sites why its file is a working file, and the margins of its places.
// Nothing remembers such a file, so all its rows count as new.
func (im *importer) noteMargins(report *Report) {
	margins := im.Margins()
	if report.WhyReview = margins.WhyWorking(false); !margins.Exist() && report.WhyReview == "" {
		return
	}

	marking := margins.Beside(im.Table.Rows)
	for _, m := range im.placed {
		row := im.Table.Rows[m.row]
		report.Margins = append(report.Margins, draft.Margin{Of: m.place.String(), Line: row.Line, Sheet: row.Sheet, Cells: marking.Of(row, nil)})
	}
}
