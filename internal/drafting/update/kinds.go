package update

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file tells the records that are rows from those that are parts of one.

var rowKinds = []declaration.Kind{declaration.Deployment, declaration.DataUse, declaration.Service}

// isRow reports whether a record may stand for a whole row, and is no part of a system.
func (c *comparison) isRow(r *Record) bool {
	if r.Statement.Subject.Kind != declaration.DataUse {
		return slices.Contains(rowKinds, r.Statement.Subject.Kind)
	}
	return !slices.ContainsFunc(c.namedBy[r.Key()], func(by *Record) bool {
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
		return !slices.Contains(rowKinds, d.Kind()) || d.Kind() == declaration.DataUse && isPart[d.Nickname()]
	})
}

func (s *said) kind() declaration.Kind {
	if len(s.Bodies) > 0 && slices.Contains(rowKinds, kindOf(s.Bodies[0].Body)) {
		return kindOf(s.Bodies[0].Body)
	}
	return declaration.Deployment
}

func (c *candidate) kind() declaration.Kind {
	if c.record == nil {
		return c.base.kind()
	}
	return c.record.Statement.Subject.Kind
}

// pathOf returns the field that a column fills in a row, or "".
func pathOf(s *importer.System, f mapping.Field) string {
	f, _ = f.Translates()
	if d := s.Drafts[0]; d.Kind() == declaration.DataUse && f != mapping.URL || d.Kind() == declaration.Service {
		return declaration.Cell{Meaning: string(f)}.Path(d.Body)
	}
	return f.Path()
}
