package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file lets a row keep the kind of its record. Another release or another folder may take it
// for the other kind, and would publish it a second time.

var rowKinds = []declaration.Kind{declaration.Deployment, declaration.DataUse}

// isRow reports whether a record may stand for a whole row, and is no part of a system.
func (c *comparison) isRow(r *Record) bool {
	if r.Statement.Subject.Kind != declaration.DataUse {
		return r.Statement.Subject.Kind == declaration.Deployment
	}
	return !c.isPlaces && !slices.ContainsFunc(c.namedBy[r.Key()], func(by *Record) bool {
		return by.Body.GetAssessment() == nil && (importer.RowID(r.Body) == "" || isPartOf(r, by))
	})
}

// rowsAmong is like isRow for drafts.
func rowsAmong(drafts []*draft.Draft) []*draft.Draft {
	isPart := map[string]bool{}
	for _, d := range drafts {
		for _, name := range declaration.DataUses(d.Body) {
			isPart[name] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(drafts), func(d *draft.Draft) bool {
		return d.Kind() != declaration.Deployment && (d.Kind() != declaration.DataUse || isPart[d.Nickname()])
	})
}

func (s *said) kind() declaration.Kind {
	if len(s.Bodies) > 0 && s.Bodies[0].GetDataUse() != nil {
		return declaration.DataUse
	}
	return declaration.Deployment
}

func (c *candidate) kind() declaration.Kind {
	if c.record == nil {
		return c.base.kind()
	}
	return c.record.Statement.Subject.Kind
}

// readTwins reads the rows as the other kind too, if the city has records of that kind.
func (c *comparison) readTwins() error {
	for _, kind := range rowKinds {
		lacking := map[int]*said{}
		for _, p := range c.pairs {
			if p.says.kind() != kind {
				lacking[p.system.Row] = p.says
			}
		}
		isKnown := slices.ContainsFunc(c.systems, func(r *Record) bool { return r.Statement.Subject.Kind == kind }) ||
			slices.ContainsFunc(c.private, func(s *privateSystem) bool { return s.drafts[0].Kind() == kind })
		if !isKnown || len(lacking) == 0 || c.in.IsRegister() {
			continue
		}
		in := *c.in
		in.Mapping = c.mappingFor(kind)
		trace, err := in.Trace(c.opt)
		if err != nil {
			return err
		}
		c.addFiles(trace.Report)
		for _, s := range trace.Systems {
			if says := lacking[s.Row]; says != nil {
				says.twin = &pair{system: s, says: c.saidBy(s, in.Mapping)}
			}
		}
	}
	return nil
}

func (c *comparison) mappingFor(kind declaration.Kind) *mapping.Mapping {
	m := c.in.Mapping.Clone()
	if m.Rows, m.Systems = mapping.DataUses, nil; kind == declaration.DataUse {
		return m
	}
	m.Rows = mapping.Systems
	isOffice := map[string]bool{}
	for _, r := range c.systems {
		name := changes.Organisation(r.Body)
		isOffice[name] = name != "" && name != c.opt.Accountable
	}
	for i, column := range m.Columns { // The department of a data use is guessed as the office of a system.
		at := c.in.Table.Column(column.Head)
		if column.To == mapping.Department && at >= 0 && !m.Has(mapping.Office, mapping.Accountable) &&
			slices.ContainsFunc(c.in.Table.Rows, func(r table.Row) bool { return isOffice[r.Cell(at)] }) {
			m.Columns[i].To = mapping.Office
		}
	}
	return m
}

// takeAs gives a row the reading of one kind.
func (p *pair) takeAs(kind declaration.Kind) {
	if twin := p.says.twin; twin != nil && twin.says.kind() == kind {
		p.system, p.says = twin.system, twin.says
	}
}

// pathOf returns the field that a column fills in a row, or "".
func pathOf(s *importer.System, f mapping.Field) string {
	if d := s.Drafts[0]; d.Kind() == declaration.DataUse && f != mapping.URL {
		return declaration.Cell{Meaning: string(f)}.Path(d.Body)
	}
	return f.Path()
}
