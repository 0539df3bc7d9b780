package importer

import (
	"cmp"
	"math"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// plainLabels are the columns that make up the label in a plain list, in their order.
var plainLabels = []string{"camera_id", "location", "name", "label"}

// IsPlainList reports whether a table is a CSV file with only the columns camera_id, location,
// longitude and latitude, or GeoJSON that says no more of its places than plainLabels do. Sites
// gives each row of such a list a site, and joins those columns as its label. Records that were
// published from such a file have these sites, and an amendment that names it again must not
// change them.
func (in *Input) IsPlainList() bool {
	if in.Table == nil {
		return false
	}
	if in.Table.Container == "csv" {
		return !slices.ContainsFunc(in.Table.Columns, func(c table.Column) bool {
			return !slices.Contains([]string{"camera_id", "location", "longitude", "latitude"}, table.Key(c.Head))
		}) && !in.Mapping.Has(mapping.Point)
	}
	return in.Table.Container == "geojson" && !slices.ContainsFunc(in.Mapping.Columns, func(c mapping.Column) bool {
		return c.To.IsSite() && c.To != mapping.Point && c.To != mapping.SiteID && !slices.Contains(plainLabels, table.Key(c.Head))
	})
}

// choosing are the fields that tell which rows are places of a system today.
var choosing = []mapping.Field{mapping.Number, mapping.Filter, mapping.Publish, mapping.Status, mapping.End}

// Sites returns the places of a system that is described elsewhere. It leaves out the rows that are
// out of use. Columns about the whole system are reported as unused. The report's Devices counts the
// places' devices, and is 0 if their number is not known.
func (in *Input) Sites(opt Options) ([]*declarationv1.Site, *Report, error) {
	only := *in
	only.Mapping = in.Mapping.Clone()
	only.Questions = slices.DeleteFunc(slices.Clone(in.Questions), func(q mapping.Question) bool { return !q.ConcernsSites() })
	isPlain := in.IsPlainList() && (opt.Mapping == nil || len(opt.Mapping.Columns) == 0)
	if isPlain {
		only.Questions = slices.DeleteFunc(only.Questions, func(q mapping.Question) bool { return q.Field == mapping.Label })
		only.Mapping.Columns = slices.DeleteFunc(only.Mapping.Columns, func(c mapping.Column) bool {
			return slices.Contains(plainLabels, table.Key(c.Head)) || c.To == mapping.SiteID
		})
		for _, head := range plainLabels {
			if col := in.Table.Column(head); col >= 0 {
				only.Mapping.Columns = append(only.Mapping.Columns, mapping.Column{Head: in.Table.Columns[col].Head, To: mapping.Label})
			}
		}
	}
	for i, c := range only.Mapping.Columns {
		if detail, ok := ofEachPlace[c.To]; ok && !c.Open && in.keepsDetails(opt) {
			only.Mapping.Columns[i].To = detail
		} else if c.Open && !c.To.IsSite() || !c.To.IsSite() && !slices.Contains(choosing, c.To) && c.To != mapping.Text {
			only.Mapping.Columns[i] = mapping.Column{Head: c.Head, To: mapping.Unused}
		}
	}
	opt.As, opt.Only, opt.Language = "x", "", cmp.Or(opt.Language, "und") // No draft is made.
	im, err := only.start(opt)
	if err != nil {
		return nil, nil, err
	}
	im.isPlain, im.isSites = isPlain, true
	im.accountForFile()
	var sites []*declarationv1.Site
	for _, g := range im.gather(im.all(), false) {
		sites = g.sites
		im.rep.addPlaces(sites)
		if !g.isUncounted {
			im.rep.Devices = int(min(g.devices, math.MaxInt32))
		}
		g.detailed = im.columns[mapping.Text]
		im.rep.Details = g.gatherDetails()
	}
	report := im.report()
	im.noteMargins(report)
	return sites, report, nil
}

// LinesWithout returns the lines of the table's rows, except those of some that were left out.
func (in *Input) LinesWithout(left []Left) map[Line]bool {
	lines := make(map[Line]bool, len(in.Table.Rows))
	for _, row := range in.Table.Rows {
		lines[Line{row.Sheet, row.Line}] = true
	}
	for _, row := range left {
		delete(lines, Line{row.Sheet, row.Line})
	}
	return lines
}

// HiddenLines returns a test for the lines that a workbook hides, also on its other sheets that are like the table's.
func (in *Input) HiddenLines() func(Line) bool {
	lines, sheets := map[Line]bool{}, map[string]bool{}
	for _, left := range slices.Concat(in.Table.Left, in.Table.LeftOfAlikeSheets) {
		lines[Line{left.Sheet, left.Line}] = left.Why == table.HiddenRow
	}
	for _, s := range in.Table.Sheets {
		sheets[s.Name] = s.Hidden && !s.Used
	}
	return func(at Line) bool { return lines[at] || sheets[at.Sheet] }
}
