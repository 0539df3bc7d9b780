package observatory

import (
	"cmp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/table"
)

// regionHeads name a state or a province, and last a country. "Region" and "district" are not among
// them, because they are as often parts of one organisation's area.
const regionHeads = "state,state name,state code,agency state,state/province,province,provincie,provincia,bundesland," +
	"canton,kanton,uf,prefecture,都道府県,都道府県名,시도,시도명,省份,country,pays,país"

// RegionColumn returns the column that seems to say where each row's organisation is, or nil.
func RegionColumn(in *importer.Input) *mapping.Column {
	if in.Table == nil || in.Mapping.Rows == mapping.Places || !in.Mapping.Has(mapping.Accountable, mapping.Controller) {
		return nil
	}
	status := mapping.Column{To: mapping.Status} // "State" may be that too.
	for head := range strings.SplitSeq(regionHeads, ",") {
		for i, use := range in.Columns() {
			isFree := use.Field == mapping.Unused || use.Field == mapping.Text || use.Field == mapping.Status
			if isFree && !use.Hidden && table.Key(strings.ReplaceAll(use.Head, "_", " ")) == table.Key(head) &&
				!slices.ContainsFunc(in.Table.Rows, func(r table.Row) bool { return len(r.Cell(i)) > len("ON") && status.Term(r.Cell(i), "") != "" }) {
				return in.Mapping.Column(use.Head)
			}
		}
	}
	return nil
}

func regionOf(b *declarationv1.Body) string {
	for _, cell := range b.GetSource().GetSaid() {
		if cell.GetMeaning() == changes.MeaningRegion {
			return cell.GetValue()
		}
	}
	return ""
}

// writtenName returns a row's organisation as the register has it.
func writtenName(b *declarationv1.Body) string {
	return strings.TrimSuffix(changes.Organisation(b), " ("+regionOf(b)+")")
}

// writtenTitle is Title with that name. It stays when a namesake comes.
func writtenTitle(b *declarationv1.Body) string {
	return strings.Replace(Title(b), changes.Organisation(b), writtenName(b), 1)
}

// gainsRegion reports whether the row's organisation has got a namesake since its last revision.
func (p *pair) gainsRegion() bool {
	was := changes.Organisation(p.record.Body)
	return len(p.holds) == 0 && was == writtenName(p.row.Body) && was != changes.Organisation(p.row.Body)
}

// tellNamesakesApart puts the region behind each name that stands in several regions, or once did.
func (s *State) tellNamesakesApart(r *Reading) {
	key := func(b *declarationv1.Body) string {
		return rowColumn.Fingerprint(strings.TrimRight(writtenName(b), "."))
	}
	if s.Namesakes == nil {
		s.Namesakes = map[string]bool{}
	}
	var placed []*declarationv1.Body
	regions := map[string]string{}
	for _, d := range r.rows {
		if region := table.Key(regionOf(d.Body)); region != "" && writtenName(d.Body) != "" {
			name := key(d.Body)
			placed, regions[name] = append(placed, d.Body), cmp.Or(regions[name], region)
			if regions[name] != region {
				s.Namesakes[name] = true
			}
		}
	}
	for _, b := range placed {
		if s.Namesakes[key(b)] {
			changes.Accountable(b).Name = new(writtenName(b) + " (" + regionOf(b) + ")")
		}
	}
}
