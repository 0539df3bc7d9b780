package observatory

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// pair is a published record and its row. Either may be absent, and then has no cells.
type pair struct {
	id       string
	record   Record
	row      *draft.Draft
	old, new map[changes.Column]string
	holds    map[changes.Column]*Hold

	stillHeld bool // an earlier reading has put one of the holds
}

// reread reports whether the row comes from another shape of the register's file than its record.
// Their cells then differ in spelling, and can't be compared.
func (p *pair) reread() bool {
	return p.row != nil && p.row.Body.GetSource().GetReader() != p.record.Body.GetSource().GetReader()
}

// isAlike reports whether the row says just what its record says.
func (p *pair) isAlike() bool { return content(p.record.Body) == content(p.row.Body) }

// differs reports whether both sides have the column and say different things in it.
func (p *pair) differs(column changes.Column) bool {
	old, had := p.old[column]
	new, has := p.new[column]
	return had && has && (!p.reread() || column == sitesColumn || column == camerasColumn) && !column.Same(old, new)
}

func (p *pair) cell(column changes.Column) *Cell {
	b := p.record.Body
	return &Cell{Row: p.id, Title: Title(b), Organisation: changes.Organisation(b), Old: p.old[column], New: p.new[column]}
}

// pair finds the record of each row: by its id, or else by what it says (rule 7). A row that is
// just as its record has it gets no pair.
func (c *comparison) pair(published Published) {
	if c.Missing == nil {
		c.Missing = map[string]time.Time{}
	}
	unseen := c.pairByID(published)
	barred := map[string]bool{}
	for id, r := range unseen {
		if r.packed == nil && c.Titles[id] != "" {
			barred[c.Titles[id]] = true
		}
		if r.packed == nil || r.Withdrawn {
			delete(unseen, id)
		} else {
			unseen[id] = r.unpack()
		}
	}
	c.rejoin(unseen)
	c.pairs = slices.DeleteFunc(c.pairs, func(p *pair) bool {
		return p.record.Body == nil && barred[rowColumn.Fingerprint(writtenTitle(p.row.Body))]
	})
	for _, id := range slices.Sorted(maps.Keys(unseen)) {
		c.pairs = append(c.pairs, &pair{id: id, record: unseen[id]})
	}
	for _, p := range c.pairs {
		if p.record.Body == nil {
			continue
		}
		c.known++
		p.old, p.holds = cellsOf(p.record.Body), map[changes.Column]*Hold{}
		p.old[rowColumn] = "listed"
		if p.row == nil {
			p.new = map[changes.Column]string{rowColumn: "missing"}
			c.Missing[p.id] = cmp.Or(c.Missing[p.id], c.reading.At)
		} else {
			p.new = cellsOf(p.row.Body)
			c.knownRows[digestOf(p.row.Body, p.new)] = true
			delete(c.Missing, RowID(p.record.Body))
		}
	}
}

// pairByID pairs the rows with the records of their ids, and returns the other records.
func (c *comparison) pairByID(published Published) (unseen Published) {
	held := map[string]bool{}
	for _, h := range c.Holds {
		for _, cell := range h.Open() {
			held[cell.Row] = true
		}
	}
	unseen = maps.Clone(published)
	for _, row := range c.reading.rows {
		id := RowID(row.Body)
		record, ok := published[id]
		delete(unseen, id)
		isAsRecorded := record.packed != nil && c.isAsRecorded(id, row.Body, record.packed)
		hasNewTerms := isAsRecorded && isReassessed(record.packed.assessed, row.Body) && string(record.packed.digest[:]) == content(row.Body)
		switch {
		case ok && record.packed == nil, !ok && !c.reading.wants(row):
		case isAsRecorded && !record.Withdrawn && !held[id] && !hasNewTerms:
			c.known++
			c.knownRows[record.packed.digest] = true
			delete(c.Missing, id)
		default:
			c.pairs = append(c.pairs, &pair{id: id, record: record.unpack(), row: row})
		}
	}
	return unseen
}

// isReassessed reports whether a row's terms give another answer than its record, as they may after
// a correction of the mapping.
func isReassessed(was changes.Assessed, row *declarationv1.Body) bool {
	return was != changes.AssessedIn(row)
}

// isAsRecorded reports whether a row says what its record says.
//
// A new reader alone makes no revision (V-02), so a record that two readers spell alike keeps the
// old one. When such a row changes, it takes the record's reader, or the change would not be shown.
func (c *comparison) isAsRecorded(id string, row *declarationv1.Body, record *packedBody) bool {
	isEqual := record.digest == digestOf(row, cellsOf(row))
	switch {
	case c.reading.reader == record.reader:
	case isEqual:
		if c.Alike == nil {
			c.Alike = map[string]uint32{}
		}
		c.Alike[id] = c.reading.reader
	case c.Alike[id] == c.reading.reader:
		row.Source.Reader = new(record.reader)
	case c.reading.SHA256 == c.Last().SHA256:
		return true // This program has changed, and the register has not.
	}
	return isEqual
}

// rejoin moves unseen records to the new rows that continue them.
func (c *comparison) rejoin(unseen Published) {
	fresh := slices.DeleteFunc(slices.Clone(c.pairs), func(p *pair) bool { return p.record.Body != nil })
	if len(unseen) == 0 || len(fresh) == 0 {
		return
	}
	ids := slices.Sorted(maps.Keys(unseen))
	var old, new []pairing.Row
	for _, id := range ids {
		old = append(old, rowOf(unseen[id].Body))
	}
	for _, p := range fresh {
		new = append(new, rowOf(p.row.Body))
	}
	listed := pairing.NewCensus()
	for _, row := range c.reading.rows {
		listed.Add(rowOf(row.Body))
	}
	found := pairing.New(old, new)
	found.ByContent(listed)
	for j, i := range found.Partner {
		if i >= 0 {
			fresh[j].record = unseen[ids[i]]
			delete(unseen, ids[i])
		}
	}
}

func rowOf(b *declarationv1.Body) pairing.Row {
	cells := cellsOf(b)
	return pairing.Row{
		MadeUp:       pairing.IsMadeUp(b.GetSourceId()),
		Organisation: changes.Organisation(b),
		Title:        writtenTitle(b) + regionOf(b),
		Content:      content(b),
		Anonymous:    anonymousContent(maps.Clone(cells)),
		Cells:        cells,
	}
}

// content is equal for rows that say the same.
func content(b *declarationv1.Body) string {
	d := digestOf(b, cellsOf(b))
	return string(d[:])
}

// anonymousContent takes the organisation out of a row's cells, and returns a digest of the others.
// Many organisations use one vendor's text, so it is empty for a row without a date of its own.
func anonymousContent(cells map[changes.Column]string) string {
	if cells[dateColumn] == "" {
		return ""
	}
	maps.DeleteFunc(cells, func(column changes.Column, _ string) bool { return column.Meaning() == "organisation" })
	return fmt.Sprintf("%x", digestOf(nil, cells))
}

// copies counts the new rows that say the same as a known row of this reading.
func (c *comparison) copies() (n int) {
	for _, p := range c.pairs {
		if c.known > 0 && p.record.Body == nil && c.knownRows[digestOf(p.row.Body, cellsOf(p.row.Body))] {
			n++
		}
	}
	return n
}
