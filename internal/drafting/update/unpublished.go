package update

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file keeps a file from saying more than published records do, where no card tells what was kept private.

// NeverImported returns the headers of the columns that a mapping publishes, and of which no import without a card has
// a cell, if the file may hold additions to such an import. Somebody may have kept them private.
func (t *Town) NeverImported(file *table.Table, m *mapping.Mapping) []string {
	return t.neverImported(m, cellsFor(file, []*mapping.Mapping{m}, blindText, mapping.Accountable))
}

// NeverImportedOf is NeverImported for the drafts that a mapping has made of a file.
func (t *Town) NeverImportedOf(drafts []*draft.Draft, m *mapping.Mapping) []string {
	var drafted traces
	for _, d := range drafts {
		drafted.bodies = append(drafted.bodies, blindBody(d.Body))
	}
	return t.neverImported(m, setOf(drafted.of(usedColumn{to: mapping.Accountable})))
}

// neverImported takes the blinded names of the accountable bodies that the file has.
func (t *Town) neverImported(m *mapping.Mapping, bodies map[string]bool) (headers []string) {
	isForeign := func(cell declaration.Cell) bool { return m.ColumnLike(cell.Head) == nil }
	var all []traces
	var records []*Record
	for _, r := range t.c.unowned() {
		isAlike := importer.IsOwnID(r.Body.GetSourceId()) && isList(r) == (m.Rows == mapping.Places) &&
			(r.Statement.Subject.Kind == declaration.DataUse) == (m.Rows == mapping.DataUses) && m.Rows != mapping.Services
		parts := t.c.partsOf(r)
		hasForeign := func(part *Record) bool { return slices.ContainsFunc(declaration.Words(part.Body), isForeign) }
		if isAlike && r.Stands() && !slices.ContainsFunc(parts, hasForeign) {
			sites, _ := t.c.sitesOf(r) // A list that can't be read shows nothing.
			all = append(all, tracesOf(parts, sites))
			records = append(records, parts...)
		}
	}
	if all == nil {
		return nil
	}

	hasWords := slices.ContainsFunc(records, func(r *Record) bool { return declaration.Words(r.Body) != nil }) // The oldest imports kept none.
	for _, column := range m.Columns {
		used := newUsedColumn(column, 0)
		isNeeded := column.To == mapping.Name || column.To == mapping.ID || mapping.IsCoordinate(column.To) ||
			used.isWithheldIn(records) || column.To == mapping.Text && !hasWords
		isOfColumn := func(value string) bool { // Without a column, the workspace names the accountable body.
			return column.To != mapping.Accountable || value == "words" || bodies[value]
		}
		hasCell := func(found traces) bool { return slices.ContainsFunc(found.of(used), isOfColumn) }
		if column.To.IsPublished() && !isNeeded && !slices.ContainsFunc(all, hasCell) {
			headers = append(headers, column.Head)
		}
	}
	return headers
}

// The doubts of an Objection to a file that has published places, and says more than their record does.
const (
	NewColumn Doubt = "new_column"
	// NotAdopted is for further places beside those of an earlier release's list, which kept no trace of its private ones.
	NotAdopted Doubt = "not_adopted"
)

// beyondPublished returns such an objection to a draft's file of places, or nil. A mapping does not settle it, because that
// may be a saved guess.
func (t *tester) beyondPublished(d *draft.Draft, sites []*declarationv1.Site) []Objection {
	if !d.HasFileOfPlaces || sites == nil {
		return nil
	}
	isDrafted := wheresOf(sites)
	isShared := func(site *declarationv1.Site) bool { return isDrafted[where(blind(site))] }

	isOwned := t.owned()
	for _, r := range t.systems {
		if !r.Stands() || !hasSites(r.Body) {
			continue
		}
		published, _ := t.sitesOf(r) // A list that can't be read shows nothing.
		if isOwn := r.Statement.Subject == d.Subject; !isOwn && !slices.ContainsFunc(published, isShared) {
			continue
		}

		if header := newDetail(d.Columns, sites, published); header != "" {
			return []Objection{{Draft: d, Name: header, Doubt: NewColumn, Record: r.Key(), IsListed: true}}
		}
		if !isList(r) || isOwned[r.Key()] {
			continue
		}
		isPublished := wheresOf(slices.Concat(published, t.sitesBefore(d)))
		if slices.ContainsFunc(sites, func(site *declarationv1.Site) bool { return !isPublished[where(blind(site))] }) {
			return []Objection{{Draft: d, Name: title(d.Body), Doubt: NotAdopted, Record: r.Key(), IsListed: true}}
		}
	}
	return nil
}

func wheresOf(sites []*declarationv1.Site) map[string]bool {
	all := map[string]bool{}
	for _, site := range sites {
		all[where(blind(site))] = true
	}
	return all
}

// newDetail returns the header of a column that gives the drafted places something which no published one has, or "".
func newDetail(columns []draft.Column, drafted, published []*declarationv1.Site) string {
	var texts strings.Builder
	for _, site := range published {
		texts.WriteString(table.Key(site.GetLabel() + site.GetAddress() + site.GetLotAddress()))
	}
	isInTexts := func(cell string) bool { return strings.Contains(texts.String(), table.Key(cell)) }

	// A label joins several columns, so only their cells show which of them it had.
	inLabel := slices.DeleteFunc(slices.Clone(columns), func(c draft.Column) bool {
		return c.Sample == nil || !slices.Contains([]mapping.Field{mapping.Label, mapping.Address, mapping.LotAddress}, mapping.Field(c.Meaning))
	})
	for _, c := range slices.Backward(inLabel) { // The name comes first in most files, and is least likely to be private.
		isWholeLabel := len(inLabel) == 1 && mapping.Field(c.Meaning) == mapping.Label // Its places may have been renamed.
		if !isWholeLabel && !slices.ContainsFunc(c.Sample, isInTexts) {
			return c.Head
		}
	}

	has, had := fieldsOfSites(drafted), fieldsOfSites(published)
	for _, c := range columns {
		f := mapping.Field(c.Meaning)
		isIdentity := f == mapping.SiteID || mapping.IsCoordinate(f)
		isInLabel := f == mapping.Address || f == mapping.LotAddress
		if !isIdentity && !isInLabel && has.has(f) && !had.has(f) {
			return c.Head
		}
	}
	return ""
}
