package observatory

import (
	"maps"
	"slices"
	"strings"
	"unique"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
)

// Heads are the columns that have filled a field in some file of one shape.
type Heads struct {
	Reader uint32                   `json:"reader"`
	Fields map[string]mapping.Field `json:"fields"` // by head
}

// Lost returns the columns that the file lacks, so that changes in them would go unseen. It goes by
// the source's mapping if there is one, and else by the earlier files of the same shape.
func (s *State) Lost(published Published, r *Reading) (lost []changes.Column) {
	if r.hasMapping {
		for _, head := range r.missing {
			lost = append(lost, changes.Column(head))
		}
		return lost
	}
	lost = r.lostCells(published)
	if s.Heads.Reader != r.reader {
		return lost
	}
	for _, head := range slices.Sorted(maps.Keys(s.Heads.Fields)) {
		// A column that was only renamed still fills its field.
		isLost := r.Input.Table.Column(head) < 0 && !r.Input.Mapping.Has(s.Heads.Fields[head])
		if isLost && !slices.Contains(lost, changes.Column(head)) {
			lost = append(lost, changes.Column(head))
		}
	}
	return lost
}

// note adds the columns of a reading. A lost one stays, so that its accepted hold does too.
func (h *Heads) note(r *Reading) {
	if h.Reader != r.reader || h.Fields == nil {
		*h = Heads{Reader: r.reader, Fields: map[string]mapping.Field{}}
	}
	maps.DeleteFunc(h.Fields, func(_ string, f mapping.Field) bool { return r.Input.Mapping.Has(f) })
	maps.Copy(h.Fields, mappedHeads(r.Input.Mapping))
}

// lostCells returns the columns that published records of the same shape have, and no row has.
func (r *Reading) lostCells(published Published) []changes.Column {
	present := map[changes.Column]bool{sitesColumn: true}
	for _, row := range r.rows {
		source := row.Body.GetSource()
		present[dateColumn] = present[dateColumn] || source.GetRegistered() != ""
		for _, cell := range source.GetSaid() {
			present[changes.Column(cell.GetColumn())] = true
		}
	}
	sets := map[unique.Handle[string]]bool{}
	for _, record := range published {
		if p := record.packed; p != nil && !record.Withdrawn && p.reader == r.reader {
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
		return // This very file was taken, so the column went before.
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
