package importer

import (
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/table"
)

// reliedOn returns table.Options.Relies for a mapping. A filter that names the code 2 would let its
// rows through if they read "Covert".
func reliedOn(m *mapping.Mapping) func(head, code string) bool {
	named := map[[2]string]bool{}
	for _, c := range m.Columns {
		head := table.Key(c.Head)
		for code, term := range c.Values {
			if term != "" {
				named[[2]string{head, code}] = true
			}
		}
		if c.To == mapping.Accountable {
			for _, code := range m.Own {
				named[[2]string{head, code}] = true
			}
		}
	}
	return func(head, code string) bool {
		if code == "" { // An alias may differ from its name only in case.
			return m.Column(head) != nil
		}
		return named[[2]string{table.Key(head), code}]
	}
}

// accountForLinks reports the addresses behind the cells of columns in use. They are not published,
// because the sheet does not show them, and one may open a document of the intranet.
func (im *importer) accountForLinks() {
	for _, l := range im.Table.Links {
		c := im.Mapping.Column(im.Table.Columns[l.Column].Head)
		if c != nil && c.To.IsPublished() && !mapping.IsCoordinate(c.To) {
			im.rep.NotUnderstood = append(im.rep.NotUnderstood, Cell{Line: l.Line, Sheet: l.Sheet, Column: c.Head, Field: c.To, Rows: 1,
				Value: canonical.Clip(maskMail(l.Value), maxShown), Why: "a link behind a cell is not published: to publish it, write the address into the cell"})
		}
	}
}
