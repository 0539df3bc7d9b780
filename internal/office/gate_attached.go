package office

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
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
			if p.Copies || p.signed != nil || isUrgent(d) {
				continue
			}
			for _, f := range d.Files {
				ending := strings.ToLower(strings.TrimPrefix(path.Ext(f.Name), "."))
				if f.Content == nil && slices.Contains(table.Endings(), ending) && !isListOfImport(p, d, f) {
					all = append(all, attachedTable{p, d, f})
				}
			}
		}
	}
	return all
}

// isListOfImport reports whether an import has saved a file with its draft's places, or with their details.
func isListOfImport(p *Part, d *draft.Draft, f draft.File) bool {
	_, hasOrigin := assumption.OriginOf(d)
	return (hasOrigin || p.Run != nil) && slices.ContainsFunc(declaration.Joined(d.Body).GetAttachments(), func(a *declarationv1.Attachment) bool {
		return bytes.Equal(a.GetSha256(), f.SHA256[:]) && (a.Places != nil || declaration.IsDetails(a))
	})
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
	how := table.Options{ReadGeoPackage: g.Workspace.ReadGeoPackage}
	if i := slices.IndexFunc(g.cards, func(c *update.Card) bool { return isFileOf(c, content, how) }); i >= 0 {
		return fmt.Sprintf("has the columns of the table %q", g.cards[i].Name)
	}

	switch d := a.draft; {
	case slices.Contains(d.FilesOfPlaces, a.file.SHA256) && (d.Unused != nil || d.PrivateSites != nil || d.Body.GetWithheld() != nil):
		return "is the file of places, of which the record does not publish everything"
	case declaration.WithholdsSites(d.Body) && mayRead(content, how, func(*table.Table) bool { return true }):
		return "is a table, and the record withholds its places"
	case mayRead(content, how, hidesCells):
		return "has hidden rows, columns or sheets"
	}
	return ""
}

// isFileOf reports whether a file has the columns that a card's table uses.
func isFileOf(c *update.Card, content []byte, how table.Options) bool {
	m := c.Suggested().Sealed()
	how.Known = func(header string) bool { return m.ColumnLike(header) != nil }
	return slices.ContainsFunc(m.Columns, func(c mapping.Column) bool { return c.IsUsed() }) && mayRead(content, how, m.FindsColumns)
}

// mayRead reports whether a file has such a table, in any sheet or encoding that it may mean.
func mayRead(content []byte, how table.Options, is func(*table.Table) bool) bool {
	t, err := table.Read(content, how)
	several, isOpen := errors.AsType[*table.AmbiguousError](err)
	if !isOpen {
		return err == nil && is(t)
	}

	setting := &how.Sheet
	if several.Setting == "encoding" {
		setting = &how.Encoding
	}
	return *setting == "" && slices.ContainsFunc(several.Readings, func(r table.Reading) bool {
		*setting = r.Value
		return mayRead(content, how, is)
	})
}

func hidesCells(t *table.Table) bool {
	return importer.HidesRows(t) || slices.ContainsFunc(t.Columns, func(c table.Column) bool { return c.Hidden })
}
