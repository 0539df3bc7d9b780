package update

import (
	"cmp"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/precedent"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file gathers what the log has of a table, so that package precedent can hold a guess against it.

// mostPlaces bounds the places of one list that are held against their rows.
const mostPlaces = 500

// Precedents returns what is published of the file's table. If the file continues no record, a wrong
// guess may be the cause. It then returns each table that the file may be.
func (r *Result) Precedents() ([]*precedent.Log, error) {
	c := r.c
	var tables [][]*pair
	if r.Known > 0 {
		tables = append(tables, c.pairs)
	} else {
		tables = c.importedTables()
	}
	var all []*precedent.Log
	for _, pairs := range tables {
		log := &precedent.Log{Defaults: []string{c.opt.Accountable, c.opt.Contact}, Language: c.opt.Language}
		for _, p := range pairs {
			if p.candidate == nil || p.record.Body == nil || p.why == Untold {
				continue
			}
			log.IsOverlapped = slices.ContainsFunc(r.Notes, func(n Note) bool {
				return n.Why == Overlaps && n.Key == p.record.Key() && 2*n.Places > len(c.in.Table.Rows)
			})
			if err := c.addPrecedent(log, p); err != nil {
				return nil, err
			}
		}
		all = append(all, log)
	}
	return all, nil
}

// importedTables returns the standing imports that are like the file's rows: each list of places by
// itself, or else all systems or data uses as one table.
func (c *comparison) importedTables() (tables [][]*pair) {
	mayBeFile := func(size int) bool { return 2*size > len(c.in.Table.Rows) }
	var rows []*pair
	for _, r := range c.systems {
		p := &pair{candidate: &candidate{record: r}}
		isUse := r.Statement.Subject.Kind == declaration.DataUse
		switch {
		case !r.Stands() || importer.RowID(r.Body) == "":
		case c.isPlaces && hasSites(r.Body):
			sites, _ := c.sitesOf(r) // pairLists has reported a list that must be read.
			if mayBeFile(len(sites)) {
				tables = append(tables, []*pair{p})
			}
		case !c.isPlaces && isUse == (c.in.Mapping.Rows == mapping.DataUses):
			rows = append(rows, p)
		}
	}
	if mayBeFile(len(rows)) {
		tables = append(tables, rows)
	}
	return tables
}

// addPrecedent adds a record with its parts, or the places of a list.
func (c *comparison) addPrecedent(log *precedent.Log, p *pair) error {
	use, _ := c.dataUseOf(p.record)
	var bodies []*declarationv1.Body
	for _, part := range slices.Concat([]*Record{p.record, use}, c.assessmentsOf(p.record)) {
		if part == nil {
			continue
		}
		bodies = append(bodies, part.Body)
		if first := c.firsts[part]; first != nil && first.Statement.Provenance.Imported() {
			log.Imported = append(log.Imported, first.Body)
		}
	}
	item := precedent.Item{Bodies: bodies}
	if !c.isPlaces && p.system != nil {
		item.Row = p.system.Row
	}
	if !c.isPlaces || declaration.WithholdsSites(p.record.Body) {
		log.Items = append(log.Items, item)
		return nil
	}
	sites, err := c.sitesOf(p.record)
	if err != nil {
		return err
	}
	log.Sites = append(log.Sites, sites...)
	items, err := c.samplePlaces(p, item, sites)
	log.Items = append(log.Items, items...)
	return err
}

// samplePlaces returns some places from all parts of a list, each with its row and its details.
func (c *comparison) samplePlaces(p *pair, list precedent.Item, sites []*declarationv1.Site) ([]precedent.Item, error) {
	step := len(sites)/mostPlaces + 1
	var sample []*declarationv1.Site
	for i := 0; i < len(sites); i += step {
		sample = append(sample, sites[i])
	}
	details, err := importer.ReadDetails(p.record.Body, c.attachment, sample)
	if err != nil {
		return nil, fmt.Errorf("the details of %s: %w", p.name(), err)
	}
	rowAt, rowWithKey := map[int]int{}, map[string]int{}
	for _, s := range p.new {
		if old := s.other; old != nil && old.of == p && old.at%step == 0 {
			rowAt[old.at] = s.place.Row
		} else if old == nil { // A later revision may have added its place.
			rowWithKey[s.key] = s.place.Row
		}
	}
	rowWhere := map[string]int{}
	if c.Known == 0 { // No row has a place of this list, but some may stand where one does.
		for _, other := range c.pairs {
			for _, s := range other.new {
				rowWhere[where(s.site)] = s.place.Row
			}
		}
	}
	items := make([]precedent.Item, len(sample))
	for i, site := range sample {
		items[i] = list
		items[i].Site, items[i].Details = site, details.At(site)
		items[i].Row = cmp.Or(rowAt[i*step], rowWhere[where(blind(site))])
		if items[i].Row == 0 && p.keys != nil {
			items[i].Row = rowWithKey[p.keys[i*step]]
		}
	}
	return items, nil
}

// IsFollowed reports whether the folder has imported or updated the file's table before.
func (r *Result) IsFollowed() bool {
	return r.c.table != nil || slices.ContainsFunc(r.c.pairs, func(p *pair) bool { return p.candidate != nil && p.base.Columns != nil })
}

// WasOnlyDrafted reports whether the folder knows the table only from an import that drafted cells of
// a column. Those may not be the drafts that the city has published.
func (r *Result) WasOnlyDrafted(header string) bool {
	mark := draftedMark(header)
	return r.c.table == nil && slices.ContainsFunc(r.c.pairs, func(p *pair) bool { return p.candidate != nil && p.imported[mark] })
}

// LacksWords reports whether no record of the table has original text. A release that kept none may
// have published them, and then nobody can tell a private column from one that it could not read.
func (r *Result) LacksWords() bool {
	return !slices.ContainsFunc(r.c.pairs, func(p *pair) bool { return p.candidate != nil && len(p.record.Body.GetWords()) > 0 })
}
