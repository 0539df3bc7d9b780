package mapping

import (
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/register/table"
)

// This file makes the mapping that a table's card keeps. Its host can read that, so each cell that it
// quotes is a fingerprint. A file that has the cell finds it again.

func sealCell(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "x" + base64.RawURLEncoding.EncodeToString(sum[:9])
}

// requote returns a copy of m with other texts for the cells that it quotes. to gets the header of
// their column, which is empty for owners and the names of rows. It drops a cell by returning false.
func (m *Mapping) requote(to func(header, text string) (string, bool)) *Mapping {
	out := m.Clone()
	for i, c := range out.Columns {
		out.Columns[i].Values = requoteKeys(c.Head, c.Values, to)
		out.Columns[i].Asked = nil
	}
	for q, a := range out.RowAnswers {
		a.Values = requoteKeys(a.Column, a.Values, to)
		out.RowAnswers[q] = a
	}

	list := func(texts []string) []string {
		kept := texts[:0] // An empty list of owners is an answer, and nil is none.
		for _, text := range texts {
			if other, ok := to("", text); ok {
				kept = append(kept, other)
			}
		}
		return kept
	}
	out.Own = list(out.Own)
	out.Systems = list(out.Systems)

	out.Uses = nil
	for use, yes := range m.Uses {
		if row, ok := to("", use.Row); ok {
			out.AnswerUse(Use{use.Technology, row}, yes)
		}
	}
	return out
}

func requoteKeys[V any](header string, values map[string]V, to func(header, text string) (string, bool)) map[string]V {
	if values == nil {
		return nil
	}
	out := make(map[string]V, len(values))
	for text, v := range values {
		if other, ok := to(header, text); ok {
			out[other] = v
		}
	}
	return out
}

// Sealed returns the mapping as a card keeps it. It lacks what the records themselves say: a list's
// name and purpose, and the answers that complete rows.
func (m *Mapping) Sealed() *Mapping {
	out := m.requote(func(header, text string) (string, bool) {
		if header == "" {
			text = table.Key(text)
		}
		return sealCell(text), true
	})
	slices.Sort(out.Own)
	slices.Sort(out.Systems)
	out.Table, out.Version = "", 0
	out.Name, out.Purpose, out.Answers = "", "", nil
	return out
}

// Unsealed returns a sealed mapping with the cells that a table has. It lacks the others.
func (m *Mapping) Unsealed(t *table.Table) *Mapping {
	cellsOf := map[string]map[string]string{}
	return m.requote(func(header, sealed string) (string, bool) {
		if cellsOf[header] == nil {
			cellsOf[header] = m.sealedCells(t, header)
		}
		text, ok := cellsOf[header][sealed]
		return text, ok
	})
}

// sealedCells returns the cells of a column by their fingerprints, or without a header the owners and names.
func (m *Mapping) sealedCells(t *table.Table, header string) map[string]string {
	cells := map[string]string{}
	if header == "" {
		for _, name := range slices.Concat(m.cellsWith(t, Name), m.Owners(t)) {
			cells[sealCell(table.Key(name))] = name
		}
		return cells
	}

	isSeen := map[string]bool{}
	col := t.Column(header)
	for _, row := range t.Rows {
		if text := row.Cell(col); col >= 0 && !isSeen[text] {
			isSeen[text] = true
			cells[sealCell(text)] = text
			cells[sealCell(ValueKey(text))] = ValueKey(text)
		}
	}
	return cells
}

func (m *Mapping) cellsWith(t *table.Table, f Field) (cells []string) {
	for _, c := range m.Columns {
		if col := t.Column(c.Head); c.To == f && col >= 0 {
			for _, row := range t.Rows {
				cells = append(cells, row.Cell(col))
			}
		}
	}
	return cells
}

// Carry gives a sealed mapping what an earlier one says of the columns and cells that a table lacks.
// They may come back in a later year.
func (m *Mapping) Carry(earlier *Mapping, t *table.Table) {
	for _, was := range earlier.Columns {
		switch c := m.ColumnLike(was.Head); {
		case c == nil && was.To == Unused:
			m.Columns = append(m.Columns, was)
		case c != nil && c.To == was.To:
			c.Values = withAbsent(c.Values, was.Values)
		}
	}
	for q, a := range m.RowAnswers {
		if was := earlier.RowAnswers[q]; isSameHeader(a.Column, was.Column) {
			a.Values = withAbsent(a.Values, was.Values)
			m.RowAnswers[q] = a
		}
	}
	m.Uses = withAbsent(m.Uses, earlier.Uses)

	if len(earlier.Own)+len(earlier.Systems) == 0 {
		return
	}
	present := m.sealedCells(t, "")
	carry := func(now, was []string) []string {
		for _, sealed := range was {
			if _, isPresent := present[sealed]; !isPresent && !slices.Contains(now, sealed) {
				now = append(now, sealed)
			}
		}
		slices.Sort(now)
		return now
	}
	m.Own = carry(m.Own, earlier.Own)
	m.Systems = carry(m.Systems, earlier.Systems)
}

// withAbsent returns now with those entries of was whose keys it lacks.
func withAbsent[K comparable, V any](now, was map[K]V) map[K]V {
	if len(was) == 0 {
		return now
	}
	all := maps.Clone(was)
	maps.Copy(all, now)
	return all
}
