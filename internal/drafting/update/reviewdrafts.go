package update

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file makes the review of saved drafts as they are, and takes out of them what has got no tick.

// Saved are drafts that were not made just now, with what their review needs.
type Saved struct {
	Drafts []*draft.Draft
	// Runs has those that the drafts name, by their ids.
	Runs map[string]*Run
	// Files returns the attachments of the drafts, and of the records that they amend.
	Files declaration.Getter
	// Before returns the body of the record that a draft amends, or nil.
	Before func(*draft.Draft) *declarationv1.Body
}

// savedRow has the drafts that one row of a table has given, or one list of places. The first is its own.
type savedRow struct {
	drafts  []*draft.Draft
	margins []draft.Margin
	isList  bool
	isTyped bool // only its places come from a table
	// isPublic says that it needs no review.
	isPublic bool
}

// IsOfTable reports whether a draft has the values of a table: an import has made it, or it names a file of places.
func IsOfTable(d *draft.Draft) bool {
	_, hasOrigin := assumption.OriginOf(d)
	isImport := hasOrigin || d.Provenance.Imported() && importer.IsOwnID(d.Body.GetSourceId())
	return d.HasFileOfPlaces || d.Operation == declaration.Publish && isImport
}

func (s *Saved) rows() (all []*savedRow) {
	byOrigin := map[assumption.Origin]*savedRow{}
	for _, d := range s.Drafts {
		origin, hasOrigin := assumption.OriginOf(d)
		if !hasOrigin { // An earlier release has made it, or somebody has typed it.
			origin.Row = cmp.Or(d.Body.GetSourceId(), keyOfDraft(d))
		}
		row := byOrigin[origin]
		switch {
		case !IsOfTable(d):
			continue
		case row == nil:
			row = &savedRow{isPublic: true}
			byOrigin[origin], all = row, append(all, row)
		}

		row.drafts = append(row.drafts, d)
		if d.Body.GetDeployment() != nil || d.Body.GetService() != nil {
			row.drafts[0], row.drafts[len(row.drafts)-1] = d, row.drafts[0]
		}
		run := s.Runs[origin.Run]
		row.isTyped = d.HasFileOfPlaces && !hasOrigin
		row.isList = row.isList || origin.IsList || d.HasFileOfPlaces || hasAttachedSites(d.Body)
		row.isPublic = row.isPublic && !d.HasWorkingFile && (row.isTyped || run != nil && run.IsPublic)
		if run != nil && len(row.drafts) == 1 {
			row.margins = run.Margins[origin.Row]
		}
		row.margins = slices.Concat(row.margins, d.Margins)
	}
	return all
}

// NeedsReview reports whether some of the drafts come from a working file.
func (s *Saved) NeedsReview() bool {
	return slices.ContainsFunc(s.rows(), func(row *savedRow) bool { return !row.isPublic })
}

func keyOfDraft(d *draft.Draft) string {
	if d.Operation != declaration.Publish {
		return d.Target
	}
	return "new/" + cmp.Or(d.Nickname(), fingerprint(title(d.Body)))
}

func keyOfSite(s *declarationv1.Site) string {
	return fmt.Sprintf("place/%.5x", sha256.Sum256([]byte(importer.MarginOf(s))))
}

// Review returns every value that the drafts have from a table.
func (s *Saved) Review(l *words.Language) (*Review, error) {
	review, v := &Review{}, newValueLister(l, s.Files)
	for _, row := range s.rows() {
		own := row.drafts[0]
		out := ReviewedRow{Row: Row{Key: keyOfDraft(own), State: New, Name: title(own.Body), IsList: row.isList}, HasTick: !row.isList}
		var values []value
		for _, d := range row.drafts {
			values = append(values, v.ofBody(d.Body, row.isList)...)
		}
		out.Cells = v.differences(nil, append(values, text("nickname", "", own.Nickname())))
		if !row.isList {
			out.take(row.margins)
		}
		if !row.isTyped {
			review.add(out)
		}

		if row.isList {
			if err := s.addPlaces(review, v, row); err != nil {
				return nil, fmt.Errorf("the places of %s: %w", out.Name, err)
			}
		}
	}
	return review.finish(s.NeedsReview())
}

// take gives a row the margins of the lines that it was made of.
func (r *ReviewedRow) take(margins []draft.Margin) {
	for _, m := range slices.Backward(margins) {
		r.Line, r.Sheet = m.Line, m.Sheet
		r.Margin = slices.Concat(m.Cells, r.Margin)
	}
	if hasRare(r.Margin) {
		r.Doubt = Marked
	}
}

// listed is the places of a body, which may be nil, in the order of their first sites.
type listed struct {
	names  []string // see importer.MarginOf
	sites  map[string]*declarationv1.Site
	values map[string][]value
}

func (s *Saved) placesOf(b *declarationv1.Body, v *valueLister) (*listed, error) {
	all := &listed{sites: map[string]*declarationv1.Site{}, values: map[string][]value{}}
	if b == nil {
		return all, nil
	}
	if len(b.GetWithheld()) > 0 {
		b = withholding.Preview(b)
	}
	sites, err := places.All(b, s.Files)
	if err != nil {
		return nil, err
	}
	details, err := importer.ReadDetails(b, s.Files, sites)
	if err != nil {
		return nil, err
	}

	detailsAt := details.Finder()
	if len(detailsAt(&declarationv1.Site{})) > 0 { // Those rows name no place.
		sites = append(slices.Clip(sites), &declarationv1.Site{})
	}
	for _, site := range sites {
		name := importer.MarginOf(site)
		if all.sites[name] == nil {
			all.names, all.sites[name] = append(all.names, name), site
			all.values[name] = v.ofSite(site, detailsAt(site))
			continue
		}
		all.values[name] = append(all.values[name], v.ofSite(site, nil)...)
	}
	return all, nil
}

func (s *Saved) addPlaces(review *Review, v *valueLister, row *savedRow) error {
	own := row.drafts[0]
	was, err := s.placesOf(s.Before(own), v)
	if err != nil {
		return err
	}
	is, err := s.placesOf(own.Body, v)
	if err != nil {
		return err
	}
	margins := map[string][]draft.Margin{}
	for _, m := range row.margins {
		margins[m.Of] = append(margins[m.Of], m)
	}

	gone := slices.DeleteFunc(was.names, func(name string) bool { return is.sites[name] != nil })
	for _, name := range slices.Concat(is.names, gone) {
		site := cmp.Or(is.sites[name], was.sites[name])
		out := ReviewedRow{Row: Row{Key: keyOfSite(site), State: Changed, Name: siteName(site), IsPlace: true, List: title(own.Body)}}
		out.Cells = v.differences(was.values[name], is.values[name])
		if was.sites[name] == nil {
			out.State = New
		}
		if out.HasTick = is.sites[name] != nil; !out.HasTick {
			out.State = Missing
		}
		out.take(margins[name])
		if out.Cells != nil {
			review.add(out)
		}
	}
	return nil
}

// InListError means that a place without a tick can't be taken out of its list's draft.
type InListError struct{ Line int }

func (e *InListError) Error() string {
	return fmt.Sprintf("the place in line %d has no tick, and the draft of its whole list has one of its cells", e.Line)
}

// Without returns the drafts without the rows that have some keys, and Run.Unticked. It takes such places out of their lists, or leaves
// them as they are published. Its errors include *InListError.
func (s *Saved) Without(isLeftOut map[string]bool) (rest []*draft.Draft, unticked []string, _ error) {
	isDropped := map[*draft.Draft]bool{}
	for _, row := range s.rows() {
		drops := isLeftOut[keyOfDraft(row.drafts[0])]
		if row.isList && !drops {
			left, err := s.dropPlaces(row, isLeftOut)
			if err != nil {
				return nil, nil, err
			}
			drops = left == 0 && !row.isTyped
		}
		if origin, _ := assumption.OriginOf(row.drafts[0]); drops {
			unticked = append(unticked, origin.Row)
		}
		for _, d := range row.drafts {
			isDropped[d] = drops
		}
	}
	return slices.DeleteFunc(slices.Clone(s.Drafts), func(d *draft.Draft) bool { return isDropped[d] }), unticked, nil
}

// dropPlaces returns how many sites the list has left, or -1 if it loses none.
func (s *Saved) dropPlaces(row *savedRow, isLeftOut map[string]bool) (int, error) {
	d := row.drafts[0]
	sites, err := places.All(d.Body, s.Files)
	if err != nil {
		return 0, err
	}
	isDropped := func(site *declarationv1.Site) bool { return isLeftOut[keyOfSite(site)] }
	if !slices.ContainsFunc(sites, isDropped) {
		return -1, nil
	}
	isName := map[string]bool{}
	devices := devicesAt(sites)
	for _, site := range sites {
		isName[importer.MarginOf(site)] = isDropped(site)
	}
	if at := slices.IndexFunc(row.margins, func(m draft.Margin) bool { return m.IsInList && isName[m.Of] }); at >= 0 {
		return 0, &InListError{row.margins[at].Line}
	}

	sites = slices.DeleteFunc(slices.Clone(sites), isDropped)
	details, err := importer.ReadDetails(d.Body, s.Files, sites)
	if err != nil {
		return 0, err
	}
	if before := s.Before(d); before != nil {
		if sites, details, err = s.withPublished(before, sites, details, isDropped); err != nil {
			return 0, err
		}
	}

	if dep := d.Body.GetDeployment(); dep.Units != nil && (!row.isTyped || dep.GetUnits() == devices) { // Another typed total is her own.
		dep.Units = new(max(dep.GetUnits()+devicesAt(sites), devices) - devices)
	}
	dropSites(d.Body)
	stem := fmt.Sprintf("ticked-%.3x", places.Fingerprint(sites))
	if _, err := details.Put(d, stem); err != nil {
		return 0, err
	}
	d.Files = slices.DeleteFunc(slices.Clone(d.Files), func(f draft.File) bool { return !isAttached(d.Body, f) })
	_, err = places.Put(d, stem, sites)
	return len(sites), err
}

// withPublished adds to some sites and their details the published ones that pass a test.
func (s *Saved) withPublished(before *declarationv1.Body, sites []*declarationv1.Site, details *importer.Details,
	stays func(*declarationv1.Site) bool) ([]*declarationv1.Site, *importer.Details, error) {
	published, err := places.All(before, s.Files)
	if err != nil {
		return nil, nil, err
	}
	published = slices.DeleteFunc(slices.Clone(published), func(site *declarationv1.Site) bool { return !stays(site) })
	earlier, err := importer.ReadDetails(before, s.Files, published)
	return append(sites, published...), details.Adding(earlier), err
}
