package observatory

import (
	"maps"
	"slices"
	"strings"
	"unique"

	"github.com/cityproof/cityproof/internal/register/changes"
)

// Lost returns the columns that the source's mapping or its published records have, and that the
// file lacks. Changes in them would go unseen. Records that came from another shape of the
// register's file don't count.
func (r *Reading) Lost(published Published) []changes.Column {
	readers := map[uint32]bool{}
	present := map[changes.Column]bool{sitesColumn: true}
	for _, row := range r.rows {
		source := row.Body.GetSource()
		readers[source.GetReader()] = true
		present[dateColumn] = present[dateColumn] || source.GetRegistered() != ""
		for _, cell := range source.GetSaid() {
			present[changes.Column(cell.GetColumn())] = true
		}
	}
	sets := map[unique.Handle[string]]bool{}
	for _, record := range published {
		if p := record.packed; p != nil && !record.Withdrawn && readers[p.reader] {
			sets[p.columns] = true
		}
	}
	lost := map[changes.Column]bool{}
	for set := range sets {
		for line := range strings.Lines(set.Value()) {
			if column := changes.Column(strings.TrimSuffix(line, "\n")); !present[column] {
				lost[column] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(lost))
}

// holdLost applies rule 9: it keeps one hold for each lost column, until the column is back.
func (c *comparison) holdLost(lost []changes.Column) {
	for _, h := range c.Holds {
		if h.Doubt != LostColumn || len(h.Open()) == 0 {
			continue
		}
		if i := slices.Index(lost, h.Column); i >= 0 {
			lost = slices.Delete(lost, i, i+1)
		} else {
			h.Cells[0].Over = true
		}
	}
	if c.reading.SHA256 == c.Last().SHA256 {
		return // This very file was taken, so the column went before, or a person unmapped it.
	}
	for _, column := range lost {
		c.newHold(LostColumn, column).Cells = []*Cell{{Title: string(column), Old: "there", New: "missing"}}
	}
}

// Stopped reports whether the last file lacks a column, and nobody has accepted that. Nothing of
// such a file is published.
func (s *State) Stopped() bool {
	return slices.ContainsFunc(s.Holds, func(h *Hold) bool {
		return h.Doubt == LostColumn && h.Decision != Accepted && len(h.Open()) > 0
	})
}
