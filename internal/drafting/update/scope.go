package update

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// reach says how far a file speaks for a field.
type reach int

const (
	// derived is a field that the importer fills from another's column, as a summary from the
	// purpose. It follows the file only while nobody has changed it.
	derived reach = iota
	// stated is a field that has a column.
	stated
	// ignored is a field that the importer fills from the workspace or the mapping, or a link.
	ignored
)

// scope says which fields the row of one system speaks for.
type scope struct {
	cells map[mapping.Field]importer.CellState
	// states has the fields that have a column, by their paths.
	states  map[string]importer.CellState
	ignored []string
	// silent has the fields of the system's own site that its row says nothing of.
	silent, blank importer.SiteFields
	// held has the values that stay as long as a column is lost. restarted has those that stay this
	// time, and follow the remaining columns from then on.
	held, restarted map[string]Why
	// onlyAdds says that some rows of a list were not read or are kept, so nothing is gone.
	onlyAdds bool
	// inDetails has the paths whose cells a list publishes for each place.
	inDetails []string
	// isTouched says that a list has a new or a changed row.
	isTouched bool
	omitted   omissions

	columns           columns
	filled            map[string]bool // see filledIn
	imported          map[string]bool // see memory.Words
	isList, addsWords bool
	// isEarlier says that the base may come from a release that kept no words.
	isEarlier bool
	// isRemembered says that the base has only what the file said, so that an empty cell was emptied.
	isRemembered bool
	isShown      func(declaration.Cell) bool
}

// neverMerged are the fields of a draft that no cell fills.
var neverMerged = []string{"nonce", "reason", "revealed", "withheld", "language", "nickname", "source_id", "source", "replaces", "words",
	"deployment.data_uses", "deployment.assessments", "assessment.covers",
	"deployment.parties.member_id", "deployment.parties.country", "data_use.parties.member_id", "data_use.parties.country",
	"service.data_uses", "service.competent_body.member_id", "service.competent_body.country"}

func (c *comparison) scopeOf(p *pair, of *candidate, r *Record) *scope {
	s := p.system
	sc := &scope{cells: s.Cells, states: map[string]importer.CellState{}, ignored: slices.Clone(neverMerged)}
	sc.held, sc.restarted = map[string]Why{}, map[string]Why{}
	sc.columns, sc.filled, sc.imported = p.says.Columns, c.filledIn(s), of.imported
	sc.addsWords = c.addsWords && !p.isDoubtful
	sc.isEarlier, sc.isList = !of.base.HasWords, c.isPlaces
	sc.isShown = c.isShown
	sc.isRemembered = of.trust != completed
	state := func(f mapping.Field, path string) {
		if cell, isMapped := s.Cells[f]; isMapped {
			sc.states[path] = max(sc.states[path], cell)
		}
	}
	for f := range s.Cells {
		if !f.IsTranslation() {
			state(f, pathOf(s, f))
		}
	}
	for _, column := range c.used {
		if slices.Contains(s.Details.Heads(), column.title) {
			sc.inDetails = append(sc.inDetails, pathOf(s, column.to))
		}
	}
	contact := string(p.says.kind()) + ".parties.contact"
	if p.says.kind() == declaration.Service {
		contact = pathOf(s, mapping.Contact)
	}
	state(mapping.Contact, contact)
	state(mapping.PersonalData, "data_use.identifiability")
	state(mapping.Assessment, "assessment")
	state(mapping.Recipients, "data_use.no_recipients")
	ignore := func(condition bool, paths ...string) {
		if condition {
			sc.ignored = append(sc.ignored, paths...)
		}
	}
	ignore(!sc.has(mapping.Contact), contact)
	ignore(!sc.has(mapping.Type), "deployment.type")
	ignore(c.isPlaces && !sc.has(mapping.Name), "deployment.name", "data_use.name")
	ignore(c.isPlaces && !sc.has(mapping.Units), "deployment.units")
	ignore(c.isPlaces || hasAttachedSites(r.Body), "deployment.sites")
	ignore(importer.RowID(r.Body) == "", "imported_from") // Naming a source weakens.
	if !c.isPlaces && len(s.Places) > 0 {
		sc.silent, sc.blank = s.Places[0].Silent, s.Places[0].Blank
	}
	return sc
}

func (sc *scope) has(f mapping.Field) bool {
	_, ok := sc.cells[f]
	return ok
}

func (sc *scope) reach(path string) reach {
	switch {
	case slices.Contains(sc.ignored, path):
		return ignored
	case path == "data_use.retention.what":
		return derived
	}
	for column := range sc.states {
		if path == column || strings.HasPrefix(path, column+".") || strings.HasPrefix(column, path+".") {
			return stated
		}
	}
	return derived
}

// stays says why a value stays whatever the file's draft has there, or returns "".
func (sc *scope) stays(path string) Why {
	if sc.states[path] == importer.Unread && path == "service.competent_body.name" {
		return Unread
	}
	return sc.held[path]
}

// isEmpty reports whether a field's cells are empty. The importer may put a default in their place.
func (sc *scope) isEmpty(path string, fd protoreflect.FieldDescriptor) bool {
	if fd.Parent().Name() == "Site" {
		return sc.blank.Has(fd)
	}
	if path == summaryPath || path == purposePath { // Each is filled from the other's column too.
		return sc.columns[mapping.Summary]+sc.columns[mapping.Purpose] == 0 && (sc.has(mapping.Summary) || sc.has(mapping.Purpose)) ||
			sc.has(mapping.Summary) && sc.cells[mapping.Summary] == importer.Empty && path == summaryPath
	}
	state, isMapped := sc.states[path]
	for column, cell := range sc.states {
		if strings.HasPrefix(path, column+".") {
			state, isMapped = max(state, cell), true
		}
	}
	return isMapped && state == importer.Empty
}

// isTakenBack reports whether a field that the file's draft lacks has a cell that was emptied, or that
// says something in its place.
func (sc *scope) isTakenBack(path string, fd protoreflect.FieldDescriptor) bool {
	switch parent := fd.Parent().Name(); {
	case sc.onlyAdds:
		return false
	case sc.isEmpty(path, fd):
		return true
	case path == purposePath: // Without a cell of its own, it has the rest of a long summary.
		return sc.has(mapping.Purpose) && sc.cells[mapping.Purpose] == importer.Empty || !sc.has(mapping.Purpose) && sc.has(mapping.Summary)
	case parent == "Site":
		return !sc.silent.Has(fd)
	case parent == "LegalBasis":
		return sc.states["data_use.legal_basis"] == importer.Filled
	}
	return path == "data_use.no_recipients" && sc.states[path] == importer.Filled
}

// speaksOf reports whether a column fills the items of a list that are like this one, and whether
// all of that column's cell was read.
func (sc *scope) speaksOf(path string, item protoreflect.Value) (isMapped, isRead bool) {
	state, isMapped := sc.cellOf(path, item)
	return isMapped, isMapped && state != importer.Unread && !sc.onlyAdds
}

// isBlank reports whether the cells for the items that are like this one tell nothing. That is so for an office that the
// importer can't read, because it puts the city in its place, and for an empty cell that may never have been filled.
func (sc *scope) isBlank(path string, item protoreflect.Value) bool {
	state, isMapped := sc.cellOf(path, item)
	isOffice := partyOf(item).GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE
	return isMapped && (state == importer.Empty && !sc.isRemembered || isOffice && state == importer.Unread)
}

func (sc *scope) cellOf(path string, item protoreflect.Value) (state importer.CellState, isMapped bool) {
	see := func(cell importer.CellState, ok bool) { state, isMapped = max(state, cell), isMapped || ok }
	switch party := partyOf(item); {
	case party != nil && strings.HasSuffix(path, ".parties"):
		for _, f := range fieldsFor(party) {
			see(sc.cells[f], sc.has(f))
		}
	case path == "attachments": // A long list of recipients is attached.
		see(sc.cells[mapping.Recipients], sc.has(mapping.Recipients))
	default:
		for column, cell := range sc.states {
			if column == path || strings.HasPrefix(column, path+".") {
				see(cell, true)
			}
		}
	}
	return state, isMapped
}

// fieldsFor returns the meanings of the columns that name parties of one role.
func fieldsFor(p *declarationv1.Party) []mapping.Field {
	if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
		return []mapping.Field{mapping.Accountable, mapping.Office}
	}
	role := strings.TrimPrefix(p.GetRole().String(), "PARTY_ROLE_")
	return []mapping.Field{mapping.Field(strings.ToLower(strings.TrimPrefix(role, "DATA_")))}
}

// partyOf returns the party that an item of a list is or names, or nil.
func partyOf(item protoreflect.Value) *declarationv1.Party {
	m, ok := item.Interface().(protoreflect.Message)
	if !ok {
		return nil
	}
	if r, ok := m.Interface().(*declarationv1.Recipient); ok {
		return r.GetParty()
	}
	p, _ := m.Interface().(*declarationv1.Party)
	return p
}
