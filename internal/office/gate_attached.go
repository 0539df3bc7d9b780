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

// HiddenRule stands in a Result for an attached table with a hidden part. Nothing allows that. No node has this rule.
const HiddenRule = "hidden_part"

// objectToAttached adds a problem for a table of which something may be private.
func (g *gate) objectToAttached(a attachedTable) {
	content, err := a.part.Folder.Content(a.file)
	if err != nil { // Sending reports that.
		return
	}

	r := publication.Result{Rule: HiddenRule, Level: publication.Reject, Field: AttachedField, Value: a.file.Name}
	r.Hint = "Attach a copy that has only what may be public."
	why, how := "has hidden rows, columns or sheets", table.Options{ReadGeoPackage: g.Workspace.ReadGeoPackage}
	if !mayRead(content, how, hidesCells) {
		if slices.Contains(g.Allowed, a.file.Name) || slices.Contains(g.Confirmed, a.file.Name) {
			return
		}
		why, r.Rule = g.doubtOfAttached(a, content, how), LeftOutRule
		r.Hint += fmt.Sprintf(" If all of it may be, add --confirm %q.", a.file.Name)
	}

	if why != "" {
		r.Message = fmt.Sprintf("The attachment %q %s. It would go out whole.", a.file.Name, why)
		a.part.Problems = append(a.part.Problems, Result{r, a.draft})
	}
}

// doubtOfAttached says why something of a file may be private, or returns "".
func (g *gate) doubtOfAttached(a attachedTable, content []byte, how table.Options) string {
	if i := slices.IndexFunc(g.cards, func(c *update.Card) bool { return isFileOf(c, content, how) }); i >= 0 {
		return fmt.Sprintf("has the columns of the table %q", g.cards[i].Name)
	}

	switch d := a.draft; {
	case slices.Contains(d.FilesOfPlaces, a.file.SHA256) && (hasMargins(d) || d.Body.GetWithheld() != nil):
		return "is the file of places, of which the record does not publish everything"
	case declaration.WithholdsSites(d.Body) && mayRead(content, how, func(*table.Table) bool { return true }):
		return "is a table, and the record withholds its places"
	}
	return ""
}

func hasMargins(d *draft.Draft) bool {
	return d.HasWorkingFile && slices.ContainsFunc(d.Margins, func(m draft.Margin) bool { return m.Cells != nil })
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
