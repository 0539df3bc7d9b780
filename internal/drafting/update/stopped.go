package update

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file holds a table's rows against the stop list, which has what was erased, and the rows that
// release 0.8.0 left out.

// restoreSources gives a row the source id that an erasure has put in place of its own, so that it still finds its record.
func (c *comparison) restoreSources() {
	index := c.log.Stops.Index(stoplist.Words)
	if len(index) == 0 || c.isPlaces {
		return
	}
	for _, system := range c.trace.Systems {
		for _, e := range index.Find(stoplist.SourceSums(c.log.Stops.City, system.Drafts[0].Body)) {
			r := c.bySubject[e.Of]
			if r == nil || r.Body.GetSourceId() == "" {
				continue
			}
			for _, d := range system.Drafts {
				d.Body.SourceId = new(r.Body.GetSourceId())
			}
		}
	}
}

// doubtErasedRows has each new row that was erased as a whole wait for a yes to its own key. It returns
// the records that such a row would be known by, so that no other row need be suspected of being one.
func (c *comparison) doubtErasedRows() (isListed map[string]bool) {
	index := c.log.Stops.Index(stoplist.Record)
	if len(index) == 0 {
		return nil
	}
	for _, p := range c.pairs {
		if p.candidate == nil && index.Find(stoplist.RecordSums(c.log.Stops.City, p.system.Drafts[0].Body)) != nil {
			p.isDoubtful = true
			c.lookalikes[p.row(New).Key] = true
		}
	}
	if c.isPlaces { // The name of a list is not in its file, so its places may come under any other.
		return nil
	}
	return recordsListed(c.log.Stops, stoplist.Record)
}

// recordsListed returns the records of which the stop list has an entry of some kind.
func recordsListed(list *stoplist.List, kind stoplist.Kind) map[string]bool {
	isListed := map[string]bool{}
	for _, e := range list.Held() {
		isListed[e.Of] = isListed[e.Of] || e.Kind == kind
	}
	return isListed
}

// noteErasedCells gives each new or changed row the public columns in which it would bring erased words back.
func (c *comparison) noteErasedCells() {
	scanner := c.log.Stops.Scanner()
	if scanner == nil {
		return
	}
	for i, row := range c.Rows {
		if row.Index == 0 || row.IsList || row.State == Changed && !changesInto(row, scanner) {
			continue
		}
		for _, column := range c.used {
			if scanner.Find(c.in.Table.Rows[row.Index-1].Cell(column.index)) != nil {
				c.Rows[i].Erased = append(c.Rows[i].Erased, column.title)
			}
		}
	}
}

// changesInto reports whether a changed row gives its record erased words. Its other cells may have
// such words too, where the record has the mark of the erasure and keeps that.
func changesInto(row Row, scanner *stoplist.Scanner) bool {
	hasErased := func(text string) bool { return scanner.Find(text) != nil }
	return slices.ContainsFunc(row.Cells, func(c Cell) bool { return hasErased(c.Value) }) ||
		slices.ContainsFunc(row.Changes, func(c changes.Change) bool {
			return slices.ContainsFunc(c.ByLanguage(), func(c changes.Change) bool { return hasErased(c.New.Say(words.English()).String()) })
		})
}

// listedRows has the stop list's entries about rows.
type listedRows struct {
	city                  string
	rows, values, records stoplist.Index
}

func newListedRows(list *stoplist.List) *listedRows {
	if list == nil {
		return &listedRows{}
	}
	return &listedRows{list.City, list.Index(stoplist.Row, stoplist.RuledRow), list.Index(stoplist.Value), list.Index(stoplist.Record)}
}

func (l *listedRows) hasPlace(s *declarationv1.Site) bool {
	return len(l.rows) > 0 && l.rows.Find(stoplist.LikelyPlaceSums(l.city, s)) != nil
}

// hasRow reports whether a row was left out, by a person or by a rule. Its cell may say otherwise only by mistake.
func (l *listedRows) hasRow(a *arrival) bool {
	if a.spots == nil {
		return a.pair != nil && len(l.rows) > 0 && l.rows.Find(stoplist.NameSums(l.city, a.pair.system.Drafts[0].Body)) != nil
	}
	return slices.ContainsFunc(a.spots, func(s *spot) bool { return l.hasPlace(s.place.Site) })
}

// hasCell reports whether a row has a cell by which a rule has kept rows private. The mapping's own rule for that column counts more.
func (l *listedRows) hasCell(in *importer.Input, row table.Row) bool {
	if len(l.values) == 0 {
		return false
	}
	rule, hasRule := in.Mapping.RuleColumn()
	for col, column := range in.Table.Columns {
		isRuled := hasRule && table.Key(column.Head) == table.Key(rule)
		if !isRuled && l.values.Find(stoplist.ValueSums(l.city, column.Head, mapping.ValueKey(row.Cell(col)))) != nil {
			return true
		}
	}
	return false
}

// doubtOf says what the list has against a new record, and of which record or table that entry is.
func (l *listedRows) doubtOf(b *declarationv1.Body) (_ Doubt, of string) {
	name := stoplist.NameSums(l.city, b)
	if found := l.records.Find(name); found != nil && !slices.Contains(b.GetReplaces(), found[0].Of) {
		return MayBePrivate, found[0].Of
	}
	if found := l.rows.Find(name); found != nil {
		return HeldBefore, found[0].Of
	}
	return "", ""
}
