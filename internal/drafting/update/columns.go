package update

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file keeps a lost column from changing a record. The importer joins several columns into one
// value, and fills a field from another's column. Without one of them it gives a shorter value, which
// looks like a changed cell.

// ErrUndivided means that a list has lost the column that divides its places among several systems.
var ErrUndivided = errors.New("the file lacks a column that it had")

const (
	summaryPath = "deployment.summary"
	purposePath = "deployment.purpose_text"
	sitesPath   = "deployment.sites"
)

// columns counts the columns that fill each field. A field with 0 had one in an earlier file.
type columns map[mapping.Field]int

func columnsOf(m *mapping.Mapping) columns {
	out := columns{}
	for _, column := range m.Columns {
		if path := column.To.Path(); path != "" && !slices.Contains(neverMerged, path) {
			out[column.To]++
		}
	}
	return out
}

// columnsFor returns the columns of one system. The texts flow into each other, so an empty cell
// counts as no column there.
func columnsFor(s *importer.System, m *mapping.Mapping) columns {
	out := columnsOf(m)
	for _, f := range []mapping.Field{mapping.Summary, mapping.Purpose} {
		if s.Cells[f] == importer.Empty {
			delete(out, f)
		}
	}
	return out
}

// had returns the columns of a pair's base. Where they are not remembered, a summary that the file
// can't have given shows that it had a column.
func (p *pair) had() columns {
	was, is := p.base.body(declaration.Deployment).GetDeployment(), p.says.body(declaration.Deployment).GetDeployment()
	out := columns{}
	maps.Copy(out, p.base.Columns)
	isOwnText := textOf(was.GetSummary()) != textOf(is.GetSummary()) && textOf(was.GetPurposeText()) == textOf(is.GetPurposeText())
	if p.base.Columns == nil && p.trust != completed && was.GetSummary() != nil && (p.says.Columns[mapping.Purpose] == 0 || isOwnText) {
		out[mapping.Summary] = 1
	}
	if p.trust != remembered && was != nil { // A plain import notes the columns of the file, and not those of each row.
		maps.DeleteFunc(out, func(f mapping.Field, _ int) bool {
			return f == mapping.Summary && was.GetSummary() == nil && was.GetPurposeText() == nil || f == mapping.Purpose && was.GetPurposeText() == nil
		})
	}
	return out
}

// hasLost reports whether the row has fewer columns than the last time for one of some fields.
func (p *pair) hasLost(fields ...mapping.Field) bool {
	return p.system != nil && p.candidate != nil &&
		slices.ContainsFunc(fields, func(f mapping.Field) bool { return p.base.Columns[f] > p.says.Columns[f] })
}

// labelFields are joined into the label of a place.
var labelFields = []mapping.Field{mapping.Label, mapping.Address, mapping.LotAddress}

// holdLost tells a scope which values stay because the row has lost a column, and notes that column.
// It returns the columns of the next base.
func (c *comparison) holdLost(p *pair, sc *scope) columns {
	had, next, inFile := p.had(), maps.Clone(p.says.Columns), columnsOf(c.in.Mapping)
	for _, f := range slices.Sorted(maps.Keys(had)) {
		now := p.says.Columns[f]
		isJustLost, isEmptied := had[f] > now, inFile[f] >= max(had[f], 1)
		if now > 0 && !isJustLost || isEmptied {
			continue
		}
		next[f] = now
		if isJustLost {
			p.keep(Dropped, cmp.Or(pathOf(p.system, f), "words"))
		}
		switch {
		case now > 0:
			sc.restarted[pathOf(p.system, f)] = Dropped
		case f == mapping.Summary && p.kind() != declaration.Deployment:
			sc.held[pathOf(p.system, f)] = Dropped
		case f == mapping.Purpose:
			sc.held[purposePath] = Dropped
		case f == mapping.Summary && p.says.Columns[mapping.Purpose] == 0:
			sc.held[summaryPath], sc.held[purposePath] = Dropped, Dropped
		case f == mapping.Summary:
			if sc.held[summaryPath] = Dropped; isJustLost {
				sc.restarted[purposePath] = Dropped // It began with a summary that was too long.
			}
		case isJustLost && slices.Contains(labelFields, f):
			sc.restarted[sitesPath] = Dropped
		}
	}
	return next
}

// checkDivision refuses a list whose places would all go into one system, as retired cameras into
// that of the ones in use.
func (c *comparison) checkDivision() error {
	if !slices.ContainsFunc(c.pairs, func(p *pair) bool { return p.system == nil && p.why == "" && p.record.Stands() }) {
		return nil
	}
	now := columnsOf(c.in.Mapping)
	for _, p := range c.pairs {
		for _, f := range []mapping.Field{mapping.Accountable, mapping.Office, mapping.Name, mapping.Status, mapping.Type} {
			if p.candidate != nil && p.base.Columns[f] > 0 && now[f] == 0 {
				return fmt.Errorf("%w: the one for %q, which divides its places among several systems", ErrUndivided, f)
			}
		}
	}
	return nil
}
