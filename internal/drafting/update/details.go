package update

import (
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file lets the details of a list's places follow the table. They are not merged: the file is
// made anew for the places that the record has once its drafts are signed.

// The values of said.Details.
const (
	noDetails     = "none" // no column is published as it is written, and all places agree in the others
	emptyDetails  = "empty"
	filledDetails = "filled"
)

func detailsSaid(system *importer.System, m *mapping.Mapping) string {
	switch isEmpty := system.Details.Cells() == nil; {
	case isEmpty && !m.Has(mapping.Text):
		return noDetails
	case isEmpty:
		return emptyDetails
	case !m.Has(mapping.Text):
		return ""
	}
	return filledDetails
}

// regainsDetails reports whether a record lacks details only because their cells were empty or alike, or because they went with
// a correction of its places.
func (p *pair) regainsDetails() bool {
	return p.base.Details == emptyDetails || p.base.Details == noDetails && p.says != nil && p.says.Details == "" ||
		p.base.Details == filledDetails && (p.isCorrected || len(p.spare) > 0)
}

// takeDetails takes the details out of a body, and returns a function that puts them back.
func takeDetails(b *declarationv1.Body) (putBack func()) {
	files := slices.DeleteFunc(slices.Clone(b.GetAttachments()), func(a *declarationv1.Attachment) bool { return !declaration.IsDetails(a) })
	taken := declaration.DropWords(b, declaration.Cell.IsDetail)
	return func() {
		if taken != nil {
			b.Words = append(b.Words, piecesOf(taken)...)
			b.Attachments = append(b.Attachments, files...)
		}
	}
}

// amendment returns a list's drafts, the first of which amends its own record.
func (c *comparison) amendment(p *pair, drafts []*draft.Draft) []*draft.Draft {
	if len(drafts) > 0 && drafts[0].Target == p.record.Key() {
		return drafts
	}
	return slices.Insert(slices.Clone(drafts), 0, c.revise(p.record, declaration.Amend, editable(p.record.Body)))
}

// detailsOf returns the details of a list's sites, or nil. A place that stays although the table no
// longer has it keeps what was published of it. So do all places as long as this folder has not
// decided about one of the published columns, or if the file has lost them all.
func (c *comparison) detailsOf(p *pair, sites []*declarationv1.Site) (*importer.Details, error) {
	if declaration.WithholdsSites(p.record.Body) {
		return nil, nil
	}
	earlier, err := c.earlierDetails(p, sites)
	if err != nil || p.system == nil {
		return earlier, err
	}
	isInFile := func(head string) bool { return c.in.Table.Column(c.in.Mapping.HeadOf(head)) >= 0 }
	isUnchosen := func(head string) bool {
		column := c.in.Mapping.Column(c.in.Mapping.HeadOf(head))
		return isInFile(head) && (column == nil || column.Undecided || !c.in.IsAttended() && column.To.Path() != "")
	}
	if slices.ContainsFunc(earlier.Heads(), isUnchosen) {
		return earlier, nil
	}
	says, _ := c.marking.detailsToPublish(p)
	says = says.Without(c.offerKinds(p, earlier, sites))
	if says == nil && !slices.ContainsFunc(earlier.Heads(), isInFile) {
		return earlier, nil
	}
	return says.Keeping(earlier).InOrderOf(earlier).Of(sites), nil
}

// earlierDetails returns what is published of some sites, also of those that are renamed or moved.
func (c *comparison) earlierDetails(p *pair, sites []*declarationv1.Site) (*importer.Details, error) {
	earlier, err := importer.ReadDetails(p.record.Body, c.attachment, slices.Concat(p.sites, sites))
	if earlier == nil || err != nil {
		return nil, err
	}
	moved := map[*declarationv1.Site]*declarationv1.Site{}
	for _, m := range c.moves {
		if m.new != nil && m.new.of == p && m.old != nil && m.old.of == p && m.old.at >= 0 && !m.isMade {
			moved[m.before()] = m.after()
		}
	}
	return earlier.Following(moved).Of(sites), nil
}

// noteDetails keeps the cells that the new details of a list change, so that she sees them before she signs.
func (c *comparison) noteDetails(p *pair, details *importer.Details, sites []*declarationv1.Site) error {
	earlier, err := c.earlierDetails(p, sites)
	if err != nil {
		return err
	}
	if earlier == nil && p.regainsDetails() {
		earlier = details.Emptied()
	}
	published := slices.Clone(p.sites) // Such a place may have no row in the earlier details.
	for _, m := range c.moves {
		if m.new != nil && m.new.of == p && m.old != nil && m.old.of == p && m.old.at >= 0 && !m.isMade {
			published = append(published, m.after())
		}
	}
	p.details = slices.Concat(details.Since(earlier.WithRowsFor(published)), c.droppedDetails(p, details, earlier))
	return nil
}

// droppedDetails returns the published cells of the columns that a list's new details lack, as far as the file no longer
// publishes them. Otherwise the whole list says them now.
func (c *comparison) droppedDetails(p *pair, details, earlier *importer.Details) (dropped []importer.ChangedDetail) {
	columns := map[string]int{} // of the file, or -1
	for _, head := range earlier.Heads() {
		if inFile := c.in.Mapping.HeadOf(head); !slices.Contains(details.Heads(), head) {
			columns[head] = -1
			if column := c.in.Mapping.Column(inFile); column != nil && column.To.IsPublished() {
				columns[head] = c.in.Table.Column(inFile)
			}
		}
	}
	if len(columns) == 0 {
		return nil
	}

	cellsAt := earlier.Finder()
	for _, s := range p.new {
		cells := cellsAt(s.place.Site)
		if old := s.other; cells == nil && old != nil && old.of == p && old.at >= 0 { // The record may name the place otherwise.
			cells = cellsAt(p.sites[old.at])
		}
		for _, was := range cells {
			if col, isDropped := columns[was.Head]; isDropped && (col < 0 || c.in.Table.Rows[s.place.Row-1].Cell(col) == "") {
				dropped = append(dropped, importer.ChangedDetail{Place: siteName(s.place.Site), Head: was.Head, Old: was.Value, Row: s.place.Row})
			}
		}
	}
	return dropped
}

// addChangedDetails makes a changed row of each place whose details are all that its list's drafts
// change of it. Only the drafts tell that, because a list does not always take the file's details.
func (c *comparison) addChangedDetails() {
	listed := map[int]int{}
	for i, row := range c.Rows {
		listed[row.Index] = i
	}
	for _, p := range c.pairs {
		changed := map[int][]Cell{}
		for _, d := range p.details {
			changed[d.Row] = append(changed[d.Row], Cell{d.Head, d.Value})
		}
		for _, s := range p.new {
			cells := changed[s.place.Row]
			if cells == nil {
				continue
			}
			delete(changed, s.place.Row) // A row may have several points.
			if at, isListed := listed[s.place.Row]; isListed {
				if c.Rows[at].State != New {
					c.Rows[at].Cells = withFurther(c.Rows[at].Cells, cells)
				}
				continue
			}
			row := c.rowOf(s)
			row.State, row.Cells, row.FollowsList = Changed, cells, true
			c.Rows = append(c.Rows, row)
			c.Unchanged--
		}
	}
}

// withFurther returns some cells with those of the other columns.
func withFurther(cells, further []Cell) []Cell {
	for _, cell := range further {
		if !slices.ContainsFunc(cells, func(have Cell) bool { return have.Value == cell.Value }) {
			cells = append(cells, cell)
		}
	}
	return cells
}

// offerKinds returns the columns of types and statuses that a list's record lacks, and must not gain
// without a yes. Earlier releases published only their codes, so an unchanged table has them too.
func (c *comparison) offerKinds(p *pair, earlier *importer.Details, sites []*declarationv1.Site) (lacking []string) {
	lacking = slices.DeleteFunc(p.system.Details.Kinds(), func(head string) bool { return slices.Contains(earlier.Heads(), head) })
	if len(lacking) == 0 || c.erasuresOf(p.record) > 0 {
		return lacking
	}
	if c.addsWords {
		return nil
	}
	for _, summed := range p.system.Details.Of(sites).Cells() {
		if slices.Contains(lacking, summed.Head) {
			p.offered = append(p.offered, Cell{summed.Head, summed.Value})
		}
	}
	return lacking
}

// withDetails gives the drafts of a list the details of its sites. A record that has no words from
// these columns is only offered them, unless it regains them.
func (c *comparison) withDetails(p *pair, drafts []*draft.Draft, sites []*declarationv1.Site) ([]*draft.Draft, error) {
	details, err := c.detailsOf(p, sites)
	if err != nil {
		return nil, fmt.Errorf("the details of %s: %w", p.name(), err)
	}
	says := details.Cells()
	isPublished := slices.ContainsFunc(declaration.Words(p.record.Body), func(has declaration.Cell) bool {
		return has.IsDetail() || slices.ContainsFunc(says, func(o declaration.Cell) bool { return o.Head == has.Head })
	})
	if !isPublished && (says == nil || c.erasuresOf(p.record) > 0) {
		return drafts, nil
	}
	if !isPublished && !c.addsWords && !p.regainsDetails() {
		for _, summed := range says {
			p.offered = append(p.offered, Cell{summed.Head, summed.Value})
		}
		return drafts, nil
	}
	amended := c.amendment(p, drafts)
	stem := fmt.Sprintf("%s-r%d", strings.ReplaceAll(p.record.Key(), "/", "-"), p.record.Statement.Revision+1)
	next := cloneDraft(amended[0])
	if _, err := details.Put(next, stem); err != nil {
		return nil, fmt.Errorf("the places of %s: %w", p.name(), err)
	}
	if changes.SameDetails(next.Body, p.record.Body) {
		return drafts, nil
	}
	p.change("attachments")
	amended[0] = next
	return amended, c.noteDetails(p, details, sites)
}

// losesTotal reports whether nothing supports the total of a list any longer, once it has some sites.
//
// Releases up to 0.7.0 counted a row without a number as one device. Such a total stays until the
// places are edited, because an unchanged table signs nothing.
func (c *comparison) losesTotal(p *pair, sites []*declarationv1.Site, isEdited bool) bool {
	switch {
	case p.system == nil || p.system.Drafts[0].Body.GetDeployment().Units != nil:
		return false
	case c.in.Mapping.Restricts(mapping.Devices):
		return true
	}
	lacksCount := slices.ContainsFunc(sites, func(s *declarationv1.Site) bool { return s.Units == nil })
	hasPlaceless := slices.ContainsFunc(p.new, func(s *spot) bool { return s.key == "" })
	return isEdited && (lacksCount || hasPlaceless)
}

// regainsTotal reports whether a list lacked a total only because some of its places had no number, and now all have one.
func (p *pair) regainsTotal(sites []*declarationv1.Site) bool {
	lacksCount := func(s *declarationv1.Site) bool { return s.Units == nil }
	return p.system != nil && p.system.Drafts[0].Body.GetDeployment().GetUnits() == devicesAt(sites) && len(sites) > 0 &&
		slices.ContainsFunc(p.sites, lacksCount) && !slices.ContainsFunc(sites, lacksCount)
}

func devicesAt(sites []*declarationv1.Site) (n uint32) {
	for _, s := range sites {
		n += unitsOf(s)
	}
	return n
}

// withoutCount takes a number of devices out of a list's record, if it only counted the rows.
func (c *comparison) withoutCount(p *pair, drafts []*draft.Draft) []*draft.Draft {
	rows := devicesAt(p.sites)
	for _, s := range p.old {
		if s.key == "" { // It is no place, and its devices are in the total.
			rows += s.devices
		}
	}
	if rows == 0 || p.record.Body.GetDeployment().GetUnits() != rows {
		return drafts
	}
	drafts = c.amendment(p, drafts)
	drafts[0].Body.GetDeployment().Units = nil
	p.change("deployment.units")
	return drafts
}
