package update

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file decides whether a run needs a review, and which of its rows are marked.

// The reasons for which a public file needs a review too.
const (
	Adopts    importer.WhyReview = "adoption" // its records have no card yet
	IsUnsure  importer.WhyReview = "card"     // its card is from a backup, or see Card.NeedsReview
	IsDamaged importer.WhyReview = "damaged"  // the cells of a new or changed row may have shifted; see table.Table.Uneven
	LosesMuch importer.WhyReview = "brake"    // see losesMuch
)

// margins has what a comparison knows of the margins of its file.
type margins struct {
	*importer.Margins
	whyWorking       importer.WhyReview
	usual, unchanged *importer.Marking // nil until they are needed
}

func (c *comparison) fileMargins() *margins {
	if c.margins == nil {
		c.margins = &margins{Margins: c.in.Margins()}
		c.margins.whyWorking = c.margins.WhyWorking(c.card.HasHadMargin)
	}
	return c.margins
}

// WhyWorking says why the file is a working file, or returns "" for a public one.
func (r *Result) WhyWorking() importer.WhyReview { return r.c.fileMargins().whyWorking }

// WhyReview says why a person must read the Review before the drafts of some choices are signed, or returns "".
func (r *Result) WhyReview(choices Choices) importer.WhyReview {
	c := r.c
	isUneven := func(row Row) bool { return row.State != Missing && c.in.Table.Uneven[row.Line] }
	switch {
	case r.WhyWorking() != "":
		return r.WhyWorking()
	case r.IsAdoption:
		return Adopts
	case c.card.MayBeOutdated || c.card.NeedsReview:
		return IsUnsure
	case slices.ContainsFunc(r.Rows, isUneven):
		return IsDamaged
	case c.losesMuch(r.Followed(choices)):
		return LosesMuch
	}
	return ""
}

// losesMuch is the brake. It reports whether a run would lose more than a fifth of the published rows, or empty one
// column in more than a fifth, and that is at least six. A download that was cut does that.
func (c *comparison) losesMuch(choices Choices) bool {
	const fewest, share = 6, 5
	published, emptied := 0, map[string]int{}
	for _, p := range c.pairs {
		if p.candidate != nil && p.record.Stands() {
			published += max(len(p.old), count(!c.isPlaces))
		}
		for _, path := range p.emptied {
			emptied[path] += count(!c.isPlaces && !choices.Keep[p.record.Key()])
		}
	}
	for _, m := range c.moves {
		for _, fd := range m.fields {
			emptied[string(fd.FullName())] += count(m.new.place.Blank.Has(fd) && m.isChosen(choices))
		}
	}

	lost := 0
	for _, row := range c.Rows {
		lost += count(row.State == Missing && choices.Yes[row.Key])
		for _, cell := range row.Cells {
			emptied[cell.Column] += count(row.IsPlace && cell.Value == "")
		}
	}
	for _, n := range emptied {
		lost = max(lost, n)
	}
	return lost >= fewest && lost*share > published
}

// marginOf returns that of a new or changed row. Only a working file has rare cells there.
func (c *comparison) marginOf(row Row) []draft.MarginCell {
	m := c.fileMargins()
	if m.usual == nil {
		usual, unchanged := c.publishedRows()
		if m.whyWorking == "" {
			usual, unchanged = nil, nil
		} else if usual == nil {
			usual = c.in.Table.Rows
		}
		m.usual, m.unchanged = m.Beside(usual), m.Beside(unchanged)
	}

	if row.State == Changed {
		return m.usual.Of(c.in.Table.Rows[row.Index-1], m.unchanged)
	}
	return m.usual.Of(c.in.Table.Rows[row.Index-1], nil)
}

func (c *comparison) isMarked(row Row) bool {
	return c.fileMargins().whyWorking != "" && hasRare(c.marginOf(row))
}

func hasRare(margin []draft.MarginCell) bool {
	return slices.ContainsFunc(margin, func(cell draft.MarginCell) bool { return cell.IsRare })
}

// publishedRows returns the rows of the file that a standing record has, and those of them that have not changed.
func (c *comparison) publishedRows() (all, unchanged []table.Row) {
	isPublished := map[int]bool{}
	for _, p := range c.pairs {
		if p.system == nil || p.candidate == nil || !p.record.Stands() || p.why != "" {
			continue
		}
		isPublished[p.system.Row] = true
		for _, s := range p.new {
			isPublished[s.place.Row] = true
		}
	}

	stateOf := map[int]State{}
	for _, row := range c.Rows {
		stateOf[row.Index] = row.State
	}
	for i, row := range c.in.Table.Rows {
		if isPublished[i+1] && stateOf[i+1] != New {
			all = append(all, row)
		}
		if isPublished[i+1] && stateOf[i+1] == "" {
			unchanged = append(unchanged, row)
		}
	}
	return all, unchanged
}

// noteReview tells the outcome's run whether its drafts need a review. If that comes later, the run gets the marks and the margins.
func (c *comparison) noteReview(out *Outcome, choices Choices) {
	run := out.Run
	run.Card.HasHadMargin = c.card.HasHadMargin || c.fileMargins().Exist()
	run.IsPublic = c.WhyReview(choices) == ""
	run.IsUnreviewed = !run.IsPublic && !choices.IsReviewed
	if !choices.ReviewsLater {
		return
	}
	c.noteMarks(out)
	if !c.fileMargins().Exist() {
		return
	}

	run.Margins = map[string][]draft.Margin{}
	for _, d := range out.New {
		if p := out.pairs[d]; run.Margins[p.mark()] == nil {
			run.Margins[p.mark()] = c.marginsOfNew(p)
		}
	}
}

// marginsOfNew returns the margin of a new system's row, or those of a new list's places.
func (c *comparison) marginsOfNew(p *pair) (all []draft.Margin) {
	if !c.isPlaces {
		return []draft.Margin{{Line: p.system.Line, Sheet: p.system.Sheet, Cells: c.marginOf(p.row(New))}}
	}

	isUsual := map[string]bool{}
	for _, s := range p.new {
		m := draft.Margin{Of: importer.MarginOf(s.place.Site), Line: s.place.Line, Sheet: s.place.Sheet, Cells: c.marginOf(Row{Index: s.place.Row})}
		all = append(all, m)
		for _, text := range s.place.Shared {
			isUsual[text] = isUsual[text] || !hasRare(m.Cells)
		}
	}

	var texts []string
	for _, b := range p.fileBodies() {
		b = editable(b)
		declaration.DropWords(b, declaration.Cell.IsDetail)
		texts = append(texts, textsIn(withoutListedSites(b, true).ProtoReflect())...)
	}
	ofList := table.Key(strings.Join(texts, "\n"))
	for i, s := range p.new {
		all[i].IsInList = slices.ContainsFunc(s.place.Shared, func(text string) bool {
			return text != "" && !isUsual[text] && strings.Contains(ofList, table.Key(text))
		})
	}
	return all
}

// DropMargins takes the cells out of the margins of a row whose drafts were sent. What was marked stays so, because it may have got no tick.
func (r *Run) DropMargins(mark string) {
	r.Margins[mark] = slices.DeleteFunc(r.Margins[mark], func(m draft.Margin) bool { return !hasRare(m.Cells) })
	for i, m := range r.Margins[mark] {
		rare := m.Cells[slices.IndexFunc(m.Cells, func(cell draft.MarginCell) bool { return cell.IsRare })]
		r.Margins[mark][i].Cells = []draft.MarginCell{{Kind: draft.Dropped, Column: rare.Column, IsRare: true}}
	}
	if len(r.Margins[mark]) == 0 {
		delete(r.Margins, mark)
	}
}
