package importer

import (
	"cmp"
	"iter"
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
	return sites, im.report(), nil
}

// UnruledCells returns the header and the text of each cell in some rows, also if it is empty. It leaves out the column by
// which the mapping keeps rows private.
func (in *Input) UnruledCells(rows ...table.Row) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		rule, hasRule := in.Mapping.RuleColumn()
		for col, column := range in.Table.Columns {
			if hasRule && table.Key(column.Head) == table.Key(rule) {
				continue
			}
			for _, row := range rows {
				if !yield(column.Head, row.Cell(col)) {
					return
				}
			}
		}
	}
}

// UsedCells is UnruledCells for the rows that a report does not leave out. It looks for those only when it is read.
func (in *Input) UsedCells(report *Report) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		isUsed := in.LinesWithout(report.Left)
		rows := slices.DeleteFunc(slices.Clone(in.Table.Rows), func(row table.Row) bool { return !isUsed[Line{row.Sheet, row.Line}] })
		in.UnruledCells(rows...)(yield)
	}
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

// HiddenLines returns those of the hidden rows, also on the workbook's other sheets that are like the table's.
func (in *Input) HiddenLines() map[Line]bool {
	lines := map[Line]bool{}
	for _, left := range slices.Concat(in.Table.Left, in.Table.LeftOfAlikeSheets) {
		if left.Why == table.HiddenRow {
			lines[Line{left.Sheet, left.Line}] = true
		}
	}
	return lines
}

// PrivateSites returns the places of the rows that a workbook hides or has on a secret sheet, and of those that the mapping
// keeps private. report is that of Sites.
func (in *Input) PrivateSites(opt Options, report *Report) (sites []*declarationv1.Site) {
	isPrivate, isSecretSheet := in.HiddenLines(), in.SecretSheets()
	for _, left := range report.Left {
		if left.Reason == Private {
			isPrivate[Line{left.Sheet, left.Line}] = true
		}
	}
	if len(isPrivate)+len(isSecretSheet) == 0 {
		return nil
	}

	opt.As, opt.Language = "x", cmp.Or(opt.Language, "und") // No draft is made.
	for _, reading := range []*Input{in, in.WithAlikeSheets()} {
		if reading == nil {
			continue
		}
		systems, _ := reading.Unanswered().LeftOut(opt) // A row that can't be read names no place.
		for _, system := range systems {
			for _, place := range system.Places {
				if isPrivate[Line{place.Sheet, place.Line}] || isSecretSheet[place.Sheet] {
					sites = append(sites, place.Site)
				}
			}
		}
	}
	return sites
}

// WithOpenSheet returns an input that Open has made of some data. While nobody has chosen among a workbook's sheets, it
// reads the first whose name does not keep it private.
func (in *Input) WithOpenSheet(format string, data []byte, opt Options) *Input {
	if in.Table != nil || len(in.Questions) == 0 || in.Questions[0].Setting != mapping.Sheet {
		return in
	}
	for _, offer := range in.Questions[0].Readings {
		if mapping.IsPrivateSheet(offer.Value) {
			continue
		}
		opt.Mapping = in.Mapping.Clone()
		opt.Mapping.Sheet = offer.Value
		if chosen, err := Open(format, data, opt); err == nil {
			return chosen
		}
	}
	return in
}

// SecretSheets returns the names of the unused sheets that are hidden, or that are called something like "Confidential".
func (in *Input) SecretSheets() map[string]bool {
	names := map[string]bool{}
	for _, s := range in.Table.Sheets {
		if !s.Used && s.Rows > 0 && (s.Hidden || mapping.IsPrivateSheet(s.Name)) {
			names[s.Name] = true
		}
	}
	return names
}
