package update

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file makes the review of an update.

// MaxReviewed is how many rows a person is asked to read.
const MaxReviewed = 20_000

// ErrLongReview means that the review of a working file has more than MaxReviewed rows.
var ErrLongReview = errors.New("the review would have more than 20,000 rows, which nobody can read")

// Review has every cell that a signature would add or remove, in its row, beside that row's margin.
type Review struct {
	// Rows has the rows that wait first, and those that were kept out last.
	Rows []ReviewedRow
	// IsCounted says that a public file has more than MaxReviewed of them. They then have no cells unless they wait.
	IsCounted bool

	digests []string // of the rows
}

// ReviewedRow is one row of a Review. One without a State has words that its record is offered.
type ReviewedRow struct {
	Row
	// Cells has all of a new or a missing row, and of a changed one those that differ.
	Cells  []ReviewedCell
	Margin []draft.MarginCell
	// HasTick says that the row can be left out by itself. A missing row is withdrawn or kept instead.
	HasTick bool
}

// ReviewedCell is a value as it is published, and as it would be. Either may be nil.
type ReviewedCell struct{ Label, Old, New words.Phrase }

// IsPlain reports whether "Tick all" and the code take the row.
func (r ReviewedRow) IsPlain() bool { return r.HasTick && r.Doubt == "" }

// add notes a row for the code before its cells are dropped.
func (r *Review) add(row ReviewedRow) {
	sum := sha256.New()
	_, _ = fmt.Fprintf(sum, "%q%q%q%q", row.State, row.Name, row.List, row.Doubt) // A hash takes everything.
	for _, c := range row.Cells {
		_, _ = fmt.Fprintf(sum, "%q%q%q", c.Label, c.Old, c.New)
	}
	for _, c := range row.Margin {
		_, _ = fmt.Fprintf(sum, "%q%q%q", c.Kind, c.Column, c.Value)
	}
	r.digests = append(r.digests, string(sum.Sum(nil)))
	r.Rows = append(r.Rows, row)
}

// finish puts the rows in order, and holds them against MaxReviewed.
func (r *Review) finish(isWorkingFile bool) (*Review, error) {
	if r.IsCounted = len(r.Rows) > MaxReviewed; r.IsCounted && isWorkingFile {
		return nil, ErrLongReview
	}
	for i, row := range r.Rows {
		if r.IsCounted && row.Doubt == "" {
			r.Rows[i].Cells, r.Rows[i].Margin, r.Rows[i].HasTick = nil, nil, false
		}
	}

	rank := func(row ReviewedRow) int {
		return slices.Index([]bool{row.Doubt == Marked, row.Doubt != "" && row.Doubt != HeldBefore, row.Doubt == "", true}, true)
	}
	slices.SortStableFunc(r.Rows, func(a, b ReviewedRow) int { return rank(a) - rank(b) })
	return r, nil
}

// Join adds the rows of another review.
func (r *Review) Join(other *Review) {
	r.Rows, r.digests = append(r.Rows, other.Rows...), append(r.digests, other.digests...)
	r.IsCounted = r.IsCounted || other.IsCounted
}

// Code is a digest of the rows, without their order, their lines, ticks, random ids or the day.
func (r *Review) Code() string {
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(r.digests)), ""))))
}

// Count returns how many rows have a state. It leaves out those that were kept out, and the lists as a whole.
func (r *Review) Count(s State) (n int) {
	for _, row := range r.Rows {
		n += count(row.State == s && row.Doubt != HeldBefore && !row.IsList)
	}
	return n
}

// reviewer makes the review of one comparison.
type reviewer struct {
	*comparison
	*valueLister
	review    *Review
	published []int                            // the indexes of the columns
	arrivals  map[string]Row                   // by key
	moves     map[string][]*move               // by key
	details   map[int][]importer.ChangedDetail // by row
	detailsAt map[*pair]func(*declarationv1.Site) []declaration.Cell
}

// Review returns what the drafts would sign if every row had its yes. Of the choices it takes only whether words
// are added, and which records are withdrawn or reinstated that no row of the result is about.
func (r *Result) Review(l *words.Language, choices Choices) (*Review, error) {
	c := r.c
	if r.WhyWorking() != "" && len(r.Rows) > MaxReviewed {
		return nil, ErrLongReview
	}
	v := &reviewer{comparison: c, review: &Review{}, published: c.in.PublishedColumns()}
	v.valueLister = newValueLister(l, c.fileOrAttachment)
	v.arrivals, v.moves, v.details = map[string]Row{}, map[string][]*move{}, map[int][]importer.ChangedDetail{}
	v.detailsAt = map[*pair]func(*declarationv1.Site) []declaration.Cell{}
	for _, a := range c.arrivals {
		v.arrivals[a.row.Key] = a.row
	}
	for _, m := range c.moves {
		v.moves[m.key] = append(v.moves[m.key], m)
	}

	all, rows := Choices{Yes: map[string]bool{}}, map[string]Row{}
	for _, row := range slices.Concat(r.Rows, r.Lists) {
		all.Yes[row.Key], rows[row.Key] = row.State == Missing, row
	}
	for _, n := range r.Notes {
		all.Yes[n.Key] = all.Yes[n.Key] || choices.Yes[n.Key]
	}

	c.addsWords = false
	for _, p := range c.pairs {
		if err := v.addPair(p, all, rows); err != nil {
			return nil, err
		}
	}
	for _, row := range r.Rows {
		if row.IsPlace {
			v.addPlace(row)
		}
	}
	if choices.AddWords {
		v.addOffers()
	}
	return v.review.finish(r.WhyWorking() != "")
}

// fileOrAttachment returns an attachment that the file gives, or a published one.
func (c *comparison) fileOrAttachment(sum [sha256.Size]byte) ([]byte, error) {
	if f, isNew := c.files[string(sum[:])]; isNew {
		return f.Content, nil
	}
	return c.attachment(sum)
}

func (v *reviewer) addRow(row Row, cells []ReviewedCell) {
	out := ReviewedRow{Row: row, Cells: cells}
	if waiting, isArrival := v.arrivals[row.Key]; isArrival && row.State == waiting.State {
		out.Row = waiting
		out.Changes, out.Row.Cells = row.Changes, row.Cells
		out.HasTick = !row.IsList || waiting.Doubt != ""
	}
	if row.Index > 0 && !row.IsList && row.State != "" {
		out.Margin = v.marginOf(row)
	}
	v.review.add(out)
}

// addPair adds the row of a system, or of a list as a whole, and those of the assessments that it loses.
func (v *reviewer) addPair(p *pair, all Choices, rows map[string]Row) error {
	if p.candidate == nil {
		v.addRow(p.row(New), v.cellsOfNew(p))
		return nil
	}
	key := p.record.Key()
	row, differs := rows[key]
	if !differs && !all.Yes[key] && p.gone == nil {
		return nil
	}

	drafts, _, err := v.draftsFor(p, all)
	if err != nil {
		return err
	}
	for _, changed := range p.details {
		v.details[changed.Row] = append(v.details[changed.Row], changed)
	}

	var old, new []value
	for _, d := range drafts {
		was, is := v.valuesAround(d)
		if gone, isGone := rows[d.Target]; isGone && d.Target != key {
			v.addRow(gone, v.differences(was, is))
			continue
		}
		old, new = append(old, was...), append(new, is...)
	}
	if !differs && all.Yes[key] { // A note is about it.
		row = p.row(map[bool]State{true: Missing, false: Changed}[p.record.Stands()])
		row.IsBack = !p.record.Stands()
	}
	if _, waits := v.arrivals[key]; row.Key != "" {
		cells := v.differences(old, new)
		if cells != nil || !row.IsList || row.IsBack || waits && v.arrivals[key].Doubt != "" {
			v.addRow(row, cells)
		}
	}
	return nil
}

// valuesAround returns what a draft's record says in public before and after it.
func (v *reviewer) valuesAround(d *draft.Draft) (old, new []value) {
	if r := v.bySubject[d.Target]; r != nil && r.Stands() {
		old = v.ofBody(r.Body, v.isPlaces)
	}
	if d.Operation != declaration.Withdraw {
		new = v.ofBody(d.Body, v.isPlaces)
	}
	return old, new
}

// cellsOfNew returns a new system's row as the file has it, and the texts of its drafts that no cell shows, such as
// the address behind a link. Of a new list it returns all but its places.
func (v *reviewer) cellsOfNew(p *pair) []ReviewedCell {
	var all []value
	for _, b := range p.fileBodies() {
		all = append(all, v.ofBody(b, v.isPlaces)...)
	}
	if v.isPlaces {
		return v.differences(nil, all)
	}

	cells := v.cellsOfRow(p.system.Row)
	shown := []string{v.opt.Accountable, v.opt.Contact}
	for _, c := range cells {
		shown = append(shown, c.New.String())
	}
	inCells := strings.ToLower(strings.Join(shown, "\n"))
	isShown := func(one value) bool {
		isBreak := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
		isLacking := func(word string) bool { return !strings.Contains(inCells, word) }
		return !one.isText || !slices.ContainsFunc(strings.FieldsFunc(strings.ToLower(one.said.String()), isBreak), isLacking)
	}
	return append(cells, v.differences(nil, slices.DeleteFunc(all, isShown))...)
}

// cellsOfRow returns the filled cells that a row of the file has in the published columns. It counts from 1.
func (v *reviewer) cellsOfRow(index int) (cells []ReviewedCell) {
	for _, col := range v.published {
		if text := v.in.Table.Rows[index-1].Cell(col); text != "" {
			cells = append(cells, v.cellOfFile(col, text))
		}
	}
	return cells
}

func (v *reviewer) cellOfFile(col int, text string) ReviewedCell {
	head := v.in.Table.Columns[col].Head
	if column := v.in.Mapping.ColumnLike(head); column == nil || !column.Secrets {
		text = sensitive.Mask(text) // So does the importer.
	}
	return ReviewedCell{Label: words.Own(head, ""), New: words.Own(text, "")}
}

func (v *reviewer) addPlace(row Row) {
	moves, isUnread := v.moves[row.Key], v.moves[row.Key] != nil || row.FollowsList
	delete(v.moves, row.Key) // A row with several points stands once.
	if !isUnread {
		return
	}

	var old, new []value
	isWhole := false // All its cells come into a list.
	for _, m := range moves {
		old = append(old, v.ofSite(m.before(), v.detailsThatGo(m))...)
		switch {
		case m.new == nil:
		case m.before() == nil && !m.isMade || m.old.of != m.new.of:
			isWhole = true
		case m.isMade:
			new = append(new, v.ofSite(m.before(), nil)...)
		default:
			new = append(new, v.ofSite(m.after(), nil)...)
		}
	}
	if isWhole {
		v.addRow(row, v.cellsOfRow(row.Index))
		return
	}

	isDetail := map[string]bool{}
	for _, d := range v.details[row.Index] {
		isDetail[d.Head] = true
		old, new = append(old, text("", d.Head, d.Old)), append(new, text("", d.Head, d.Value))
	}
	for _, c := range row.Cells {
		if !isDetail[c.Column] {
			new = append(new, text("", c.Column, cmp.Or(c.Value, v.l.Text("rows.empty"))))
		}
	}
	v.addRow(row, v.differences(old, new))
}

// detailsThatGo returns the published details of a missing place.
func (v *reviewer) detailsThatGo(m *move) []declaration.Cell {
	if m.new != nil || m.old.at < 0 {
		return nil
	}
	p := m.old.of
	if v.detailsAt[p] == nil {
		published, _ := importer.ReadDetails(p.record.Body, v.attachment, p.sites) // Making the drafts has reported that.
		v.detailsAt[p] = published.Finder()
	}
	return v.detailsAt[p](p.sites[m.old.at])
}

// addOffers adds the words that records would gain. Those of a list are the cells of its places.
func (v *reviewer) addOffers() {
	pairOf := v.pairsByRecord()
	for _, row := range v.Offers {
		var offered []value
		for _, c := range row.Cells {
			offered = append(offered, text("", c.Column, c.Value))
		}
		v.addRow(row, v.differences(nil, offered))

		for _, s := range pairOf[row.Key].new {
			place := v.rowOf(s)
			place.State = ""
			v.addRow(place, v.cellsOfRow(s.place.Row))
		}
	}
}
