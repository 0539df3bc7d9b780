package update

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file counts the rows that a file has in common with each table of the town.

// Cells are what a file has that may name its rows, read in one way.
type Cells struct {
	names  map[string]bool // as said.Name
	ids    map[string]bool
	about  map[string]bool // the summaries and purposes, as nameKey
	points map[[2]int32]bool
}

// CellsOf reads the columns that any of some mappings takes for names, ids and descriptions, and the points of the first.
func CellsOf(t *table.Table, mappings ...*mapping.Mapping) Cells {
	cells := Cells{points: map[[2]int32]bool{}}
	cells.names = cellsFor(t, mappings, nameKey, mapping.Name, mapping.Label, mapping.Address, mapping.LotAddress)
	cells.ids = cellsFor(t, mappings, strings.TrimSpace, mapping.ID, mapping.SiteID)
	if len(cells.ids) > 0 {
		cells.about = cellsFor(t, mappings, nameKey, mapping.Summary, mapping.Purpose)
	}

	locator, err := mappings[0].Locator(t)
	if err != nil || locator == nil {
		return cells
	}
	for _, row := range t.Rows {
		points, _, _ := locator.Read(row) // What can't be read has none.
		for _, p := range points {
			cells.points[[2]int32{p.Latitude, p.Longitude}] = true
		}
	}
	return cells
}

// Elsewhere takes all other cells of a table for its names, which they are if its columns have shifted.
func (cells Cells) Elsewhere(t *table.Table) Cells {
	names := map[string]bool{}
	for _, row := range t.Rows {
		for _, text := range row.All() {
			if key := nameKey(text); key != "" && !cells.names[key] {
				names[key] = true
			}
		}
	}
	return Cells{names: names}
}

// cellsFor returns the keys of the filled cells of the columns that any of some mappings takes for some fields.
func cellsFor(t *table.Table, mappings []*mapping.Mapping, key func(string) string, fields ...mapping.Field) map[string]bool {
	keys, isRead := map[string]bool{}, map[int]bool{-1: true}
	for _, m := range mappings {
		for _, c := range m.Columns {
			col := t.Column(c.Head)
			if isRead[col] || !slices.Contains(fields, c.To) {
				continue
			}
			isRead[col] = true
			for _, row := range t.Rows {
				keys[key(row.Cell(col))] = true
			}
		}
	}
	delete(keys, "")
	return keys
}

// hasRenamed reports whether a file has a record's row by its id. Two spreadsheets may both have a row "A-1",
// so unless the id is a known register's, the file must have its description too.
func (cells Cells) hasRenamed(b *declarationv1.Body) bool {
	source, id, _ := strings.Cut(b.GetSourceId(), ":")
	if !cells.ids[id] {
		return false
	}
	return source != importer.Table || slices.ContainsFunc(textsIn(b.ProtoReflect()), func(text string) bool { return cells.about[nameKey(text)] })
}

// Withholds reports whether one of a card's lists withholds its places. No row can then show that a file is its table.
func (t *Town) Withholds(card *Card) bool {
	return slices.ContainsFunc(t.c.withholders, func(r *Record) bool { return isList(r) && card.HasRecord(r.Key()) })
}

// HasList reports whether one of a card's records is a list of places with a nickname.
func (t *Town) HasList(card *Card, nickname string) bool {
	return slices.ContainsFunc(card.Rows, func(e *entry) bool {
		r := t.c.bySubject[e.Subject]
		return e.isLinked && r.Body.GetNickname() == nickname && isList(r)
	})
}

// Town answers which table a file is.
type Town struct{ c *comparison }

// NewTown takes a log whose cards are linked.
func NewTown(log Log) *Town { return &Town{newComparison(log)} }

// SharedWith counts the rows of a card that a file has too, also the declined ones.
func (t *Town) SharedWith(card *Card, cells Cells) (shared int) {
	for _, e := range card.Rows {
		r := t.c.bySubject[e.Subject]
		switch {
		case e.Said.Group == "" && cells.names[e.Said.Name]:
			shared++
		case e.isLinked && r.Body != nil:
			shared += t.sharedBy(r, cells)
		}
	}

	isDeclined := map[string]bool{}
	for _, row := range card.Declined {
		for _, mark := range row.Marks {
			isDeclined[mark] = true
		}
	}
	if len(isDeclined) == 0 {
		return shared
	}
	for name := range cells.names {
		shared += count(isDeclined[nameMark(name)])
	}
	return shared
}

// sharedBy counts the places of a list that a file has, or else the record itself. Streets have the same
// names in all lists, so a name counts for a place only beside its id, or if one of the two has no point.
func (t *Town) sharedBy(r *Record, cells Cells) (shared int) {
	if !isList(r) {
		return count(cells.names[describe(r.Body).Name] || cells.hasRenamed(r.Body))
	}
	sites, _ := t.c.sitesOf(r) // Comparing reports a list that can't be read.
	for _, s := range sites {
		first, _, _ := strings.Cut(s.GetLabel(), ", ") // It may be joined of a name and an address.
		hasName := cells.names[nameKey(s.GetLabel())] || cells.names[nameKey(first)]
		if p := cmp.Or(s.GetPoint(), append(s.GetArea().GetCorners(), nil)[0]); p != nil && len(cells.points) > 0 {
			shared += count(cells.points[[2]int32{p.GetLatitudeE7(), p.GetLongitudeE7()}] || hasName && cells.ids[s.GetId()])
			continue
		}
		shared += count(hasName)
	}
	return shared
}

// Unowned counts the rows of a file that are imported records of no card, and says what most of those are.
// as is the nickname that the user gives to a list, or "".
func (t *Town) Unowned(cells Cells, as string) (shared int, rows mapping.Rows) {
	byKind := map[mapping.Rows]int{}
	for _, r := range t.c.unowned() {
		kind, n := mapping.Systems, 0
		switch {
		case isList(r) && as != "":
			kind, n = mapping.Places, count(hasNickname(r, as))
		case as != "":
		case isList(r):
			kind, n = mapping.Places, t.sharedBy(r, cells)
		case r.Statement.Subject.Kind == declaration.DataUse:
			kind, n = mapping.DataUses, t.sharedBy(r, cells)
		case r.Statement.Subject.Kind == declaration.Service:
			kind, n = mapping.Services, t.sharedBy(r, cells)
		default:
			n = t.sharedBy(r, cells)
		}

		shared += n
		if byKind[kind] += n; byKind[kind] > byKind[rows] {
			rows = kind
		}
	}
	return shared, rows
}

// NameOf returns what people call a card's table: the name of its first list, or else its own.
func (t *Town) NameOf(card *Card) string {
	for _, e := range card.Rows {
		if r := t.c.bySubject[e.Subject]; e.isLinked && e.Said.Group != "" && r.Body != nil {
			return title(r.Body)
		}
	}
	return card.Name
}

// HasUnowned reports whether the town has imported records that no card has.
func (t *Town) HasUnowned() bool { return len(t.c.unowned()) > 0 }

// FreeName returns a name like one, which none of some cards has.
func FreeName(name string, cards []*Card) string {
	free := name
	for n := 2; slices.ContainsFunc(cards, func(c *Card) bool { return c.Name == free || c.As == free }); n++ {
		free = fmt.Sprint(name, "-", n)
	}
	return free
}

// textMark returns the fingerprint of a record's description, or "".
func textMark(b *declarationv1.Body) string {
	text := cmp.Or(b.GetDeployment().GetSummary(), b.GetService().GetSummary(), b.GetDataUse().GetSummary())
	if purposes := b.GetDataUse().GetPurposes(); text == nil && len(purposes) > 0 {
		text = purposes[0].GetText()
	}
	return nameKey(textOf(text))
}
