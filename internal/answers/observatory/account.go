package observatory

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/geopackage"
	"github.com/cityproof/cityproof/internal/register/table"
)

// EarlierYear is the reason for leaving out a row that a later year's report replaces.
const EarlierYear importer.Reason = "earlier-year"

// Open reads a file of the source as a table, and completes the source's mapping for it.
func (s Source) Open(data []byte) (*importer.Input, error) {
	return importer.Open(s.Format, data, s.options(time.Time{}))
}

func (s Source) options(now time.Time) importer.Options {
	opt := importer.Options{
		Quote:       true,
		Provenance:  declaration.ImportedByOthers,
		Language:    cmp.Or(s.Language, "en"),
		Country:     s.Country,
		Accountable: s.Organisation,
		Mapping:     s.Mapping,
		Encoding:    s.encoding(),
		Now:         now,

		ReadGeoPackage: geopackage.Read,
	}
	if strings.HasPrefix(s.Format, "camera-") || s.Mapping != nil && s.Mapping.Rows == mapping.Places {
		opt.As = cmp.Or(s.As, s.Name)
	}
	return opt
}

func (s Source) encoding() string {
	if s.Mapping == nil {
		return s.Encoding
	}
	return cmp.Or(s.Mapping.Encoding, s.Encoding)
}

// tableOptions say how to read one page of the source.
func (s Source) tableOptions() table.Options {
	m := s.Mapping.Clone()
	return table.Options{Country: s.Country, Language: s.Language, Encoding: s.encoding(), Sheet: m.Sheet, HeaderRow: m.Header,
		ReadGeoPackage: geopackage.Read}
}

// unmapMissing takes the columns that the file lacks out of the mapping, and returns their heads. If
// too little is left, the file is not this source's, and the error names what it lacks.
func unmapMissing(in *importer.Input) ([]string, error) {
	err := in.Check()
	missing, ok := errors.AsType[*importer.MissingColumnsError](err)
	if !ok {
		return nil, err
	}
	in.Mapping.Columns = slices.DeleteFunc(in.Mapping.Columns, func(c mapping.Column) bool { return slices.Contains(missing.Heads, c.Head) })
	if in.Check() != nil || len(mappedHeads(in.Mapping)) < len(missing.Heads) {
		return nil, missing
	}
	return missing.Heads, nil
}

// mappedHeads returns the field of each column that fills one.
func mappedHeads(m *mapping.Mapping) map[string]mapping.Field {
	heads := map[string]mapping.Field{}
	for _, c := range m.Columns {
		if c.To.IsPublished() {
			heads[c.Head] = c.To
		}
	}
	return heads
}

// leaveOut moves the row of the importer's draft i to those that the account lists as left out. The
// draft of a list of places stands for many rows, so these stay as they are counted.
func (r *Reading) leaveOut(i int, title string, reason importer.Reason, why string) {
	if r.Input.Mapping.Rows == mapping.Places {
		return
	}
	r.Account.Used--
	r.Account.Skipped++
	r.Account.Left = append(r.Account.Left, importer.Left{Line: r.Account.Lines[i], Reason: reason, Why: why, Text: title})
}
