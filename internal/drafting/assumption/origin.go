package assumption

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// originField is the field of the note by which a new draft names its table.
const originField = "table"

// listMark ends the value of that note for a list of places.
const listMark = " list"

// Origin says which run of which table has made a draft. It is never signed.
type Origin struct {
	Table string
	Run   string
	Row   string // the mark that the run has for the draft's row
	// IsList says that the draft is that of a list of places, or of one of its parts.
	IsList bool
}

// NoteOrigin puts that note on a draft.
func NoteOrigin(d *draft.Draft, o Origin) {
	value := o.Run + " " + o.Row
	if o.IsList {
		value += listMark
	}
	d.Unknown = slices.Concat(d.Unknown, []draft.Unknown{{Field: originField, Column: o.Table, Value: value, Why: why}})
}

// OriginOf returns what NoteOrigin has noted, or false.
func OriginOf(d *draft.Draft) (Origin, bool) {
	for _, u := range d.Unknown {
		if IsNote(u) && u.Field == originField {
			value, isList := strings.CutSuffix(u.Value, listMark)
			run, row, _ := strings.Cut(value, " ")
			return Origin{Table: u.Column, Run: run, Row: row, IsList: isList}, true
		}
	}
	return Origin{}, false
}

// lacksCard reports whether an import has made a new record that names no run, as those of earlier releases
// don't. A part that a published system gains stands beside an amendment or names that system, and is no row.
func lacksCard(d *draft.Draft, all []*draft.Draft) bool {
	if d.Operation != declaration.Publish || !d.Provenance.Imported() || d.Kind() == declaration.Assessment {
		return false
	}
	if _, hasOrigin := OriginOf(d); hasOrigin || !importer.IsOwnID(d.Body.GetSourceId()) {
		return false
	}
	return d.Kind() == declaration.Deployment || !slices.ContainsFunc(all, func(system *draft.Draft) bool {
		return system.Body.GetDeployment() != nil && (system.Body.GetSourceId() == d.Body.GetSourceId() || slices.Contains(declaration.DataUses(system.Body), d.Nickname()))
	})
}
