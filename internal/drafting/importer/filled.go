package importer

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file tells where an import has put a column's cells, for an order that takes the column back.

// IsPublishedHead reports whether the head of a record's cell is that under which a column is published.
func IsPublishedHead(published string, c *mapping.Column) bool {
	head, _ := clean(c.PublicHead(), false)
	short, isCut := shorten(head, maxLabel-len(" (65535)"))
	return table.Key(published) == table.Key(head) || isCut && strings.HasPrefix(published, short)
}

// FilledField is a field into which an import writes.
type FilledField struct {
	// Path is as in "deployment.parties.name".
	Path string
	// Roles are those of the parties that count. It is nil if all do.
	Roles []declarationv1.PartyRole
	// Language is that of the only text that counts, or "".
	Language string
}

// IsOfSites reports whether each place has the field.
func (f FilledField) IsOfSites() bool { return strings.HasPrefix(f.Path, "deployment.sites.") }

// Keeper is asked about a value of a field, and may change one that is a message. It returns whether the value stays.
type Keeper func(holder protoreflect.Message, field protoreflect.FieldDescriptor, v protoreflect.Value) (stays bool)

// Keep removes the field's values that do not stay, and the messages that are empty without them.
func (f FilledField) Keep(body *declarationv1.Body, keep Keeper) {
	f.keepAt(body.ProtoReflect(), strings.Split(f.Path, "."), keep)
}

func (f FilledField) keepAt(m protoreflect.Message, steps []string, keep Keeper) {
	declaration.KeepValues(m, func(field protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		if string(field.Name()) != steps[0] {
			return true
		}

		var message proto.Message
		if field.Message() != nil {
			message = v.Message().Interface()
		}
		if party, ok := message.(*declarationv1.Party); ok && f.Roles != nil && !slices.Contains(f.Roles, party.GetRole()) {
			return true
		}
		if text, ok := message.(*declarationv1.Text); ok && text.GetLang() != f.Language {
			return true
		}

		rest := steps[1:]
		if len(rest) == 0 && f.Language != "" && field.Message() != nil && field.Message().Name() != "Text" {
			rest = []string{"texts"}
			if field.Message().Name() == "Purpose" {
				rest = []string{"text"}
			}
		}
		if len(rest) > 0 {
			f.keepAt(v.Message(), rest, keep)
			return proto.Size(message) > 0
		}
		return keep(m, field, v)
	})
}

// rolesOf has the role of the parties that a field names.
var rolesOf = map[mapping.Field]declarationv1.PartyRole{
	mapping.Vendor:          declarationv1.PartyRole_PARTY_ROLE_VENDOR,
	mapping.Controller:      declarationv1.PartyRole_PARTY_ROLE_DATA_CONTROLLER,
	mapping.JointController: declarationv1.PartyRole_PARTY_ROLE_JOINT_CONTROLLER,
	mapping.Processor:       declarationv1.PartyRole_PARTY_ROLE_DATA_PROCESSOR,
}

// ofAccountable has the field of the accountable body that a column fills.
var ofAccountable = map[mapping.Field]string{
	mapping.Accountable: "name", mapping.Office: "name", mapping.Contact: "contact", mapping.Department: "department", mapping.PostalAddress: "address",
}

// FilledBy returns the fields of a body that a column with some meaning may have filled. m has the table's other columns.
func FilledBy(meaning mapping.Field, m *mapping.Mapping, body *declarationv1.Body) (all []FilledField) {
	f, language := meaning.Translates()
	if part := ofAccountable[f]; part != "" {
		roles := []declarationv1.PartyRole{declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE}
		if !m.Has(mapping.Controller) { // A data use may have a copy of that party.
			roles = append(roles, declarationv1.PartyRole_PARTY_ROLE_DATA_CONTROLLER)
		}
		for _, party := range []string{"deployment.parties.", "data_use.parties.", "service.competent_body."} {
			all = append(all, FilledField{Path: party + part, Roles: roles})
		}
		return all
	}

	for _, path := range slices.Concat(ownPaths(f, m), copiesOf(f, m, body)) {
		filled := FilledField{Path: path, Language: language}
		if role, namesParties := rolesOf[f]; namesParties {
			filled.Roles = []declarationv1.PartyRole{role}
		}
		all = append(all, filled)
	}
	return all
}

func ownPaths(f mapping.Field, m *mapping.Mapping) []string {
	switch paths := declaration.PathsOf(string(f)); {
	case f == mapping.Assessment: // The system only links to it.
		return []string{"assessment.report"}
	case f == mapping.SiteUnits || f == mapping.Direction:
		return []string{"deployment.sites." + strings.TrimPrefix(string(f), "site.")}
	case len(paths) > 1 && f != mapping.Name && (m.Rows == mapping.Systems || m.Rows == mapping.Places):
		return paths[:1]
	default:
		return paths
	}
}

// copiesOf returns the other fields into which a column's cells flow.
func copiesOf(f mapping.Field, m *mapping.Mapping, body *declarationv1.Body) (paths []string) {
	if part := ofEachPlace[f]; part != "" && m.Rows == mapping.Places && !m.Has(part) {
		paths = declaration.PathsOf(string(part))
	}

	summary := firstText(body.GetDeployment().GetSummary())
	purpose := firstText(body.GetDeployment().GetPurposeText())
	isTooLong := summary == "" && len(purpose) > maxSummary || summary != "" && strings.Contains(purpose, summary)
	switch {
	case f == mapping.Purpose && !m.Has(mapping.Summary):
		return slices.Concat(paths, ownPaths(mapping.Summary, m))
	case f == mapping.Summary && isTooLong:
		return []string{"deployment.purpose_text"}
	case f == mapping.PersonalData && !m.Has(mapping.RecordedItems):
		return declaration.PathsOf(string(mapping.RecordedItems))
	}
	return paths
}

func firstText(t *declarationv1.LocalizedText) string {
	if len(t.GetTexts()) == 0 {
		return ""
	}
	return t.GetTexts()[0].GetValue()
}

// IsListOfRecipients reports whether an attachment is the one in which an import lists more recipients than a record holds.
func IsListOfRecipients(a *declarationv1.Attachment) bool {
	return strings.HasPrefix(a.GetTitle(), "All ") && strings.HasSuffix(a.GetTitle(), recipientsTitle)
}

// recipientsTitle follows the number in the title of that attachment.
const recipientsTitle = " organisations with access"

// Column returns the different cells of one of the details' columns. d may be nil.
func (d *Details) Column(head string) (cells []string) {
	at := slices.Index(d.Heads(), head)
	if at < 0 {
		return nil
	}
	for _, r := range d.rows {
		cells = append(cells, r.cells[at])
	}
	slices.Sort(cells)
	return slices.Compact(cells)
}
