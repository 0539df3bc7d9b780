package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file applies what a person has said about a table's rows, and lists what she has not decided.

// rowAnswer is an answer other than a yes for all rows.
type rowAnswer struct {
	mapping.RowAnswer
	question mapping.RowQuestion
	index    int // of its column
}

func (in *Input) rowAnswers() (all []rowAnswer) {
	for _, q := range mapping.RowQuestions(in.Mapping.Rows) {
		if a := in.Mapping.RowAnswers[q]; in.Mapping.Restricts(q) {
			all = append(all, rowAnswer{a, q, in.Table.Column(a.Column)})
		}
	}
	return all
}

// MarkColumns returns the indexes of the table's columns that decide whether a row is public.
func (in *Input) MarkColumns() (all []int) {
	if head := in.Mapping.RowAnswers[mapping.Public].Column; head != "" {
		all = append(all, in.Table.Column(head))
	}
	for _, c := range in.Mapping.Columns {
		if c.To == mapping.Publish {
			all = append(all, in.Table.Column(c.Head))
		}
	}
	return slices.DeleteFunc(all, func(col int) bool { return col < 0 })
}

// findUnreadMarks returns the rows in which a workbook has no value for one of those, with that column's header.
func (in *Input) findUnreadMarks() map[Line]string {
	heads, columns := map[Line]string{}, in.MarkColumns()
	for _, e := range in.Table.Errors {
		if slices.Contains(columns, e.Column) {
			heads[Line{e.Sheet, e.Line}] = in.Table.Columns[e.Column].Head
		}
	}
	return heads
}

// IsAttended reports whether a person has answered for the table. Without that it is read as the
// releases before those questions read it.
func (in *Input) IsAttended() bool {
	return !in.WasUnattended && (len(in.Mapping.RowAnswers) > 0 || in.Mapping.AsksPublic)
}

// Lacks reports whether an answer depends on a column that the table lacks or hides.
func (in *Input) Lacks(a mapping.RowAnswer) bool {
	if a.Column == "" {
		return false
	}
	col := in.Table.Column(a.Column)
	return col < 0 || in.Table.Columns[col].Hidden && !in.Mapping.Hidden
}

func (a rowAnswer) of(row table.Row) (yes, isDecided bool) {
	if a.Column == "" {
		return false, true
	}
	yes, isDecided = a.Values[mapping.ValueKey(row.Cell(a.index))]
	return yes, isDecided
}

// is returns the answer for the row, which is a yes unless a person has given another.
func (r *row) is(q mapping.RowQuestion) bool {
	for _, a := range r.im.answers {
		if a.question == q {
			yes, _ := a.of(r.cells)
			return yes
		}
	}
	return true
}

// leaveAsAnswered leaves out a row that the answers exclude or don't cover, and reports whether it is one.
func (r *row) leaveAsAnswered() bool {
	if head, isUnread := r.im.unreadMarks[Line{r.at.sheet, r.at.line}]; isUnread {
		r.leaveOut(Unanswered, r.title(), fmt.Sprintf("its cell of %q decides whether it is public, and has an error or a formula without a saved value", head))
		return true
	}
	for _, a := range r.im.answers {
		switch yes, isDecided := a.of(r.cells); {
		case yes:
			continue
		case !isDecided:
			r.leaveOut(Unanswered, r.title(), fmt.Sprintf("its value of %q stands under neither yes nor no of the answer %q", a.Column, a.question))
		case a.question == mapping.Ours && (a.Column != "" || r.im.isSites):
			r.leaveOut(OtherOrganisation, r.title(), "by your answer it is not the city's")
		case a.question == mapping.Have:
			r.leaveOut(NotHad, r.title(), whyNotPublished[NotHad])
		default:
			continue
		}
		return true
	}
	return false
}

// isRuledOut reports whether a person has said that the row does not belong into the register. If it
// was published, an update then offers to take it away, as if it were gone from the file.
func (r *row) isRuledOut() bool {
	return slices.ContainsFunc(r.im.answers, func(a rowAnswer) bool {
		yes, isDecided := a.of(r.cells)
		return isDecided && !yes && a.Column != "" && a.question != mapping.Devices
	})
}

// title returns something by which a person knows the row.
func (r *row) title() string {
	if r.im.Mapping.Rows == mapping.Places {
		return cmp.Or(r.peek(mapping.Label), r.peek(mapping.Address), r.peek(mapping.SiteID), r.peek(mapping.Name))
	}
	return r.peek(mapping.Name)
}

// Outgoing counts the rows that the mapping lets out, and names the first three.
func (in *Input) Outgoing(opt Options) (rows int, names []string, _ error) {
	const named = 3
	_, err := in.sift(opt, func(r *row) {
		rows++
		if len(names) < named && r.title() != "" {
			names = append(names, canonical.Clip(r.title(), maxValue))
		}
	})
	return rows, names, err
}

// KeptBack lists the rows that the mapping does not let out, the private ones too.
func (in *Input) KeptBack(opt Options) ([]Left, error) { return in.sift(opt, func(*row) {}) }

// sift hands on each row that the mapping lets out, and returns the others.
func (in *Input) sift(opt Options, letOut func(*row)) ([]Left, error) {
	opt.As, opt.Language = "x", cmp.Or(opt.Language, "und") // No draft is made.
	im, err := in.start(opt)
	if err != nil {
		return nil, err
	}
	for i := range in.Table.Rows {
		if r := im.row(i); im.begin(r) && !r.leavePrivate() {
			letOut(r)
		}
	}
	return im.rep.Left, nil
}

// Undecided is a column about which a person has yet to decide, with some of its values.
type Undecided struct {
	Column string   `json:"column"`
	Values []string `json:"values"`
}

// maxSamples is how many values an Undecided has.
const maxSamples = 5

// isUndecided reports for each column whether it is unused only because nobody has said what it is.
func (in *Input) isUndecided() []bool {
	all := slices.Repeat([]bool{true}, len(in.Table.Columns))
	for _, c := range in.Mapping.Columns {
		if col := in.Table.Column(c.Head); col >= 0 {
			all[col] = c.Undecided && c.To == mapping.Unused
		}
	}
	return all
}

// UndecidedColumns lists the filled columns that are neither published nor private by a person's choice.
func (in *Input) UndecidedColumns() (all []Undecided) {
	for col, isOpen := range in.isUndecided() {
		if !isOpen {
			continue
		}
		if values := in.samples(col); values != nil {
			all = append(all, Undecided{in.Table.Columns[col].Head, values})
		}
	}
	return all
}

// samples returns the first different values of a column.
func (in *Input) samples(col int) (values []string) {
	const mostCells = 200
	seen, cells := map[string]bool{}, 0
	for _, row := range in.Table.Rows {
		text := row.Cell(col)
		if text == "" {
			continue
		}
		if !seen[text] && !slices.Contains(values, mapping.Sample(text)) {
			values = append(values, mapping.Sample(text))
		}
		seen[text] = true
		cells++
		if len(values) == maxSamples || cells == mostCells {
			break
		}
	}
	return values
}

// UndecidedValues lists the columns that decide rows, with their values about which nobody has decided.
func (in *Input) UndecidedValues() (all []Undecided) {
	add := func(head string, values []string) {
		u := Undecided{Column: head}
		for _, text := range values[:min(len(values), maxSamples)] {
			u.Values = append(u.Values, mapping.Sample(text))
		}
		if u.Values != nil {
			all = append(all, u)
		}
	}
	for _, a := range in.rowAnswers() {
		var values []string
		for _, c := range a.NewValues(in.Table) {
			values = append(values, c.Value)
		}
		add(a.Column, values)
	}
	for _, c := range in.Mapping.Columns {
		if c.To == mapping.Status && slices.Contains(in.OpenRowQuestions(), mapping.Have) {
			add(c.Head, c.UnknownValues())
		}
	}
	return all
}

// OpenRowQuestions lists what a person has yet to say about the rows. A known register says itself
// whose its rows are. A city's own file may have its columns, so it is public only if its format is named.
func (in *Input) OpenRowQuestions() []mapping.RowQuestion {
	isPublic := in.isNamed && !in.Mapping.AsksPublic
	return slices.DeleteFunc(in.Mapping.OpenRowQuestions(), func(q mapping.RowQuestion) bool {
		return in.IsTicked && q != mapping.Devices && (q != mapping.Public || !in.IsAdopted) || in.register != nil && (isPublic || q != mapping.Public)
	})
}

// IsDelicate reports whether a column has a mail address, or what package sensitive finds.
func (in *Input) IsDelicate(head string) bool {
	col := in.Table.Column(head)
	return slices.ContainsFunc(in.Table.Rows, func(row table.Row) bool {
		text := row.Cell(col)
		return strings.Contains(text, "@") && mail.MatchString(text) || sensitive.In(text) != ""
	})
}
