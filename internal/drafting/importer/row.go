package importer

import (
	"cmp"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Confirm begins the reason (draft.Unknown.Why) of a field that was filled with
// words that a person should look at before they are published.
const Confirm = "confirm: "

const (
	whyBlank    = "blank in the source"
	whyUnlisted = "it is no known term: give it one under values in the mapping"
	whyOfSome   = "not all places of the system say so"
	whyNoField  = "no field of the draft takes this text: add it where it belongs"
)

// place says where a row stands.
type place struct {
	row, line int
	sheet     string
}

// row is one system on its way to its drafts: a row of the table, or all rows of a list that are
// places of one system.
type row struct {
	im    *importer
	at    place
	cells table.Row
	// given has values that stand in for the row's cells. A list of places has only these.
	given    map[mapping.Field][]value
	isList   bool
	rows     int       // of a list
	members  []member  // of a list that may have Details
	detailed []*column // see keepDetail
	ofPlaces *Details
	gaps     []mapping.Field // for which some place of the list says nothing
	// placeless counts the cells of ofEachPlace in those rows of a list that are no place.
	placeless map[valueKey]int

	id   string // the source's, for reports
	lang string // of the texts
	d    *draft.Draft
	dep  *declarationv1.Deployment
	use  *draft.Draft // nil until a field of a data use is filled; d if that stands alone

	unread []mapping.Field   // of which a cell was not understood
	coded  map[valueKey]bool // see code
	partly []mapping.Field   // see inPart
	told   []valueKey        // the cells whose cleaning is reported
	places []Place           // nil unless Input.Trace asks
}

// value is what a cell says.
type value struct {
	*column
	at   place
	text string // as it stands
	rows int    // that have it, in a list of places
}

// valueOf makes a value that is not that of a mapped column.
func (r *row) valueOf(head string, f mapping.Field, text string) value {
	return value{&column{Column: &mapping.Column{Head: head, To: f}, index: -1}, r.at, text, 1}
}

// give makes a text stand in for the cells of a field.
func (r *row) give(head string, f mapping.Field, text string) {
	if r.given == nil {
		r.given = map[mapping.Field][]value{}
	}
	r.given[f] = []value{r.valueOf(head, f, text)}
}

// said returns the cells of a field that say something, in the mapping's order.
func (r *row) said(f mapping.Field) (out []value) {
	if given, ok := r.given[f]; ok || r.isList {
		return given
	}
	for _, c := range r.im.columns[f] {
		if text := c.in(r.cells); cell.Said(text) {
			out = append(out, value{c, r.at, text, 1})
		}
	}
	return out
}

// peek returns the first text of a field, cleaned and on one line. It reports nothing.
func (r *row) peek(f mapping.Field) string {
	for _, v := range r.said(f) {
		if text, _ := clean(v.text, false); text != "" {
			return text
		}
	}
	return ""
}

// values is like said. If no cell says anything, it reports that.
func (r *row) values(f mapping.Field) []value {
	out := r.said(f)
	if out != nil || r.isList {
		return out
	}
	for _, c := range r.im.columns[f] {
		if r.cells.Has(c.index) {
			r.unsaid(value{c, r.at, r.cells.Cell(c.index), 1})
			break
		}
	}
	return nil
}

// first returns the cell that counts for a field with one value. The places of one system must
// agree on it.
func (r *row) first(f mapping.Field) (value, bool) {
	all := r.values(f)
	if len(all) > 1 && r.isList {
		for _, v := range all {
			r.notUnderstood(v, "the places of one system differ in it")
		}
		return value{}, false
	}
	if all == nil {
		return value{}, false
	}
	for _, v := range all {
		if v.text == all[0].text {
			r.code(v)
		}
	}
	return all[0], true
}

// organisation returns the body that the row names as accountable, or "".
func (r *row) organisation() string {
	return cmp.Or(r.peek(mapping.Accountable), r.peek(mapping.Office))
}

// line returns a cell's text cleaned and on one line, and reports the cleaning.
func (r *row) line(v value) string { return r.cleaned(v, false) }

// words is like line, but keeps line breaks.
func (r *row) words(v value) string { return r.cleaned(v, true) }

func (r *row) cleaned(v value, lines bool) string {
	text, changes := clean(v.text, lines)
	key := valueKey{v.column, v.text}
	if changes == nil || slices.Contains(r.told, key) {
		return text
	}
	if len(r.told) < declaration.MaxPieces { // A list has any number of cells.
		r.told = append(r.told, key)
	}
	for _, c := range changes {
		r.problem(v, string(c))
	}
	return text
}

// problem reports something about a cell that a person should look at.
func (r *row) problem(v value, why string) {
	r.im.rep.problem(RowProblem{Row: v.at.row, Line: v.at.line, Sheet: v.at.sheet, ID: r.id, Column: v.Head, Value: maskMail(v.text), Why: why})
}

// leaveOut reports why the row is in no draft.
func (r *row) leaveOut(reason Reason, text, why string) {
	r.im.rep.leftRows[r.at.row] = reason
	r.im.rep.Left = append(r.im.rep.Left, Left{r.at.line, r.at.sheet, reason, why, canonical.Clip(maskMail(text), maxShown)})
}

// note keeps a cell on the draft, with the reason why a field does not hold it as it stands. It
// masks personal e-mail addresses, because drafts get passed around.
func (r *row) note(v value, path, why string) {
	if r.d != nil && (r.use == r.d || r.isService()) && path == v.To.Path() {
		path = cmp.Or(declaration.Cell{Meaning: string(v.To)}.Path(r.d.Body), path)
	}
	u := draft.Unknown{Column: v.Head, Value: maskMail(v.text), Field: path, Why: why}
	r.im.rep.addUnknown(u, v.rows)
	const most = 100 // on one draft; a list of places may have a note for each of its rows
	if r.d != nil && why != whyBlank && !r.im.opt.Quote && len(r.d.Unknown) < most {
		r.d.Unknown = append(r.d.Unknown, u)
	}
}

// unsaid notes a cell that is blank, or has a placeholder such as "NA".
func (r *row) unsaid(v value) {
	why := draft.WhyNothing
	if v.text == "" {
		why = whyBlank
	}
	r.note(v, cmp.Or(v.About, v.To.Path()), why)
}

// confirm notes that a field was filled with words that a person should look at.
func (r *row) confirm(v value, path, why string) { r.note(v, path, Confirm+why) }

// notUnderstood reports a cell that says something, and fills no field.
func (r *row) notUnderstood(v value, why string) {
	if v.isPartly && (r.isNone(v.text) || v.To == mapping.Assessment || v.Values[v.text] != "") {
		why = "the header may ask something else: if it does not, write sure: yes for this column into the mapping"
	}
	r.note(v, v.To.Path(), why)
	r.unread = append(r.unread, v.To)
	if !r.isList || len(r.given[v.To]) == 1 {
		r.inPart(v.To)
	}
	r.lose(v, Unfit)
	r.im.rep.unreadAt[len(r.im.rep.NotUnderstood)] = v.cellAt()
	r.im.rep.NotUnderstood = append(r.im.rep.NotUnderstood,
		Cell{v.at.line, v.at.sheet, v.Head, v.To, canonical.Clip(maskMail(v.text), maxShown), v.rows, why, false})
}

// fit cuts a text to a field's limit in characters, and reports if it had to.
func (r *row) fit(v value, text string, limit int, path string) string {
	short, isCut := shorten(text, limit)
	if !isCut {
		return text
	}
	if r.inPart(v.To); !r.isList && !r.im.opt.Quote && TakesWords(v.To) {
		r.confirm(v, path, fmt.Sprintf("longer than %d characters: shortened here, and whole in the record's original text", limit))
	} else {
		why := fmt.Sprintf("longer than %d characters: the end is left out", limit)
		r.confirm(v, path, why)
		r.problem(v, why+" of "+path)
	}
	return short
}

// local makes a text in the language of the source, or nil of an empty one.
func (r *row) local(s string) *declarationv1.LocalizedText {
	if s == "" {
		return nil
	}
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new(r.lang), Value: &s}}}
}
