package office

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file is the gate's part for a table that is attached to a record. It goes out whole, with all that an import leaves out.

// AttachedField is the Field of a Result with the LeftOutRule whose Value names such a file.
const AttachedField = "attachments"

type attachedTable struct {
	part  *Part
	draft *draft.Draft
	file  draft.File
}

// attachedTables returns the officer's own files that may be tables. It leaves out those that an import has made.
func attachedTables(plan *Plan) (all []attachedTable) {
	for _, p := range plan.ToSend() {
		isUrgent := urgentAmong(p.Unsigned)
		for _, d := range p.Unsigned {
			if _, hasOrigin := assumption.OriginOf(d); hasOrigin || p.Copies || p.Run != nil || p.signed != nil || isUrgent(d) {
				continue
			}
			for _, f := range d.Files {
				if ending := strings.ToLower(strings.TrimPrefix(path.Ext(f.Name), ".")); f.Content == nil && slices.Contains(table.Endings(), ending) {
					all = append(all, attachedTable{p, d, f})
				}
			}
		}
	}
	return all
}

// objectToAttached adds a problem for a table of which something may be private, unless somebody has allowed that file.
func (g *gate) objectToAttached(a attachedTable) {
	if g.AllowErased || slices.Contains(g.Allowed, a.file.Name) {
		return
	}
	content, err := a.part.Folder.Content(a.file)
	if err != nil { // Sending reports that.
		return
	}

	if why := g.doubtOfAttached(a, content); why != "" {
		r := publication.Result{Rule: LeftOutRule, Level: publication.Reject, Field: AttachedField, Value: a.file.Name}
		r.Message = fmt.Sprintf("The attachment %q %s. It would go out whole.", a.file.Name, why)
		r.Hint = "Attach a copy that has only what may be public. If all of it may be, add --allow-erased."
		a.part.Problems = append(a.part.Problems, Result{r, a.draft})
	}
}

// doubtOfAttached says why something of a file may be private, or returns "".
func (g *gate) doubtOfAttached(a attachedTable, content []byte) string {
	if i := slices.IndexFunc(g.cards, func(c *update.Card) bool { return isFileOf(c, content) }); i >= 0 {
		return fmt.Sprintf("has the columns of the table %q", g.cards[i].Name)
	}

	d, sheets := a.draft, sheetsOf(content, table.Options{})
	switch {
	case slices.Contains(d.FilesOfPlaces, a.file.SHA256) && (d.Unused != nil || d.PrivateSites != nil || d.Body.GetWithheld() != nil):
		return "is the file of places, of which the record does not publish everything"
	case sheets != nil && declaration.WithholdsSites(d.Body):
		return "is a table, and the record withholds its places"
	case slices.ContainsFunc(sheets, hidesCells):
		return "has hidden rows, columns or sheets"
	}
	return ""
}

// isFileOf reports whether a file has the columns that a card's table uses.
func isFileOf(c *update.Card, content []byte) bool {
	m := c.Suggested().Sealed()
	how := table.Options{Encoding: m.Encoding, Known: func(header string) bool { return m.ColumnLike(header) != nil }}
	return slices.ContainsFunc(m.Columns, func(c mapping.Column) bool { return c.IsUsed() }) && slices.ContainsFunc(sheetsOf(content, how), m.FindsColumns)
}

// sheetsOf returns a file's table, or each one that a workbook may mean. A file that is no table has none.
func sheetsOf(content []byte, how table.Options) (all []*table.Table) {
	t, err := table.Read(content, how)
	if err == nil {
		return []*table.Table{t}
	}
	if several, ok := errors.AsType[*table.AmbiguousError](err); ok && several.Setting == "sheet" && how.Sheet == "" {
		for _, reading := range several.Readings {
			how.Sheet = reading.Value
			all = append(all, sheetsOf(content, how)...)
		}
	}
	return all
}

func hidesCells(t *table.Table) bool {
	return importer.HidesRows(t) || slices.ContainsFunc(t.Columns, func(c table.Column) bool { return c.Hidden })
}
