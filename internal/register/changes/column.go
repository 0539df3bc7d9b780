package changes

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Column is the name of a column in a register that an observer copies (Body.source).
type Column string

// Meanings of a SourceCell that fill no field.
const (
	MeaningRegion = "region"            // the state or province of the row's organisation
	MeaningRemark = "assessment_remark" // for example, why an assessment was not made
)

// Since standard 1.0 the Dutch register lists the assessments in one column, and says in the other
// why one was not made. Before, that other column had the list.
const (
	DutchAssessments Column = "impacttoetsen_grouping"
	DutchRemark      Column = "impacttoetsen"
)

// MaxCells is the most items that Source.said has.
const MaxCells = 100

// registerColumns has the field of each column that is quoted under a known register's name for it.
var registerColumns = map[Column]Column{
	"title": "name", "tool_name": "name", "network": "name", "sensorType": "name",
	"organisatie": "accountable", "organization": "accountable", "organisation": "accountable",
	"publishing_body": "accountable", "agency": "accountable", "owner": "accountable",
	"phase": "status", "publication_category": "impact",
	"impactassessment": "assessment", DutchRemark: "assessment", DutchAssessments: "assessment", "dpia": "assessment",
	"juridische_basis": "legal_basis", "lawful_basis": "legal_basis", "legal_ground": "legal_basis",
	"doel": "purpose", "goal": "purpose", "observation_goal": "purpose",
	"acceptable_use_policy": "purpose", "tool_desc_detail": "purpose",
	"description": "summary", "description_short": "summary", "tool_desc_brief": "summary", "datastream": "summary",
	"human_intervention": "oversight", "human_decisions": "oversight",
	"provider": "vendor", "vendor_name": "vendor",
	"identifying_info": "personal_data", "containsPiData": "personal_data",
	"end_date": "end", "active_until": "end",
	"number_of_owned_cameras": "units", "cameras": "units",
	"data_retention_in_days": "retention", "external_organizations_with_access": "recipients",
}

// meanings has the fields that a change can name, each with its word in Change.Field.
var meanings = map[Column]string{
	"name": "name", "accountable": "organisation", "status": "status", "type": "type", "summary": "summary", "purpose": "purpose",
	"vendor": "vendor", "start": "start", "end": "end", "units": "devices", "impact": "impact", "oversight": "oversight",
	"assessment": "assessment", "personal_data": "personal", "retention": "retention", "legal_basis": "legal_basis",
	"recipients": "recipients", "prohibited_uses": "prohibited", MeaningRemark: MeaningRemark,
}

// Mapped returns the meaning that a mapping has for a column of this name, such as "accountable".
func (c Column) Mapped() string { return string(cmp.Or(registerColumns[c], c)) }

// Meaning says what the column holds, such as "status" or "assessment". It is "other" for an
// unknown column. For the column of a record, ask that of In.
func (c Column) Meaning() string { return cmp.Or(meanings[Column(c.Mapped())], "other") }

// In returns the column as which c is read in a record. The meaning that the observer has signed
// decides. A cell from before schema 5 has none, and goes by the name that the importer gave it.
func (c Column) In(b *declarationv1.Body) Column {
	switch signed := Column(c.cellIn(b).GetMeaning()); {
	case signed == "" && c == DutchRemark && DutchAssessments.cellIn(b) != nil:
		return MeaningRemark
	case signed == "":
		return c
	case meanings[signed] == "":
		return "text"
	case signed.Meaning() != c.Meaning():
		return signed
	}
	return c
}

func (c Column) cellIn(b *declarationv1.Body) *declarationv1.SourceCell {
	for _, said := range first(b.GetSource().GetSaid(), MaxCells) {
		if said.GetColumn() == string(c) {
			return said
		}
	}
	return nil
}

// Field returns the Field of a change in the column.
func (c Column) Field() string { return copiedPrefix + c.Meaning() }

// LabelIn names a column of a record in words.
func (c Column) LabelIn(b *declarationv1.Body, l *words.Language) words.Phrase {
	fields := new(declarationv1.Deployment).ProtoReflect().Descriptor().Fields()
	meaning := c.In(b).Meaning()
	switch meaning {
	case "other":
		return words.Own(clip(string(c)), "")
	case "type":
		return words.Own(l.Field(fields.ByName("type")), l.Tag())
	case "start":
		return words.Own(l.Field(fields.ByName("starts_on")), l.Tag())
	}
	return l.Say("change.column." + meaning)
}

// IsProse reports whether the column holds running text.
func (c Column) IsProse() bool {
	return slices.Contains([]Column{DutchRemark, MeaningRemark, "text", "dpia", "assessment", "personal_data"}, c) ||
		slices.Contains([]string{"legal_basis", "purpose", "summary", "oversight"}, c.Meaning())
}

func (c Column) isList() bool { return c.Meaning() == "prohibited" || c.Meaning() == "recipients" }

// Normal returns a cell without what makes no change: case, spacing and the order of a list.
func (c Column) Normal(cell string) string {
	cell = strings.ToLower(strings.Join(strings.Fields(cell), " "))
	if c.isList() {
		cell = strings.Join(slices.Compact(slices.Sorted(slices.Values(listed(cell)))), ", ")
	}
	return cell
}

const fingerprintPrefix = "sha256:"

// Fingerprint returns what stands for a text that an observer has no licence to copy.
func (c Column) Fingerprint(cell string) string {
	if cell == "" || IsFingerprint(cell) {
		return cell
	}
	return fmt.Sprintf("%s%x", fingerprintPrefix, sha256.Sum256([]byte(c.Normal(cell))))
}

// IsFingerprint reports whether a cell holds the fingerprint of a text.
func IsFingerprint(cell string) bool { return strings.HasPrefix(cell, fingerprintPrefix) }

// Same reports whether two cells say the same.
func (c Column) Same(a, b string) bool {
	laws := func(cell string) []string { return slices.Sorted(slices.Values(listed(c.Normal(cell)))) }
	return a == b || c.Fingerprint(a) == c.Fingerprint(b) || c.Meaning() == "legal_basis" && slices.Equal(laws(a), laws(b))
}

func listed(cell string) []string { return SplitList(strings.TrimSuffix(cell, ".")) }

// Cells returns what the register said of a record, by column. A long cell is signed in parts,
// which Cells joins again.
func Cells(b *declarationv1.Body) map[Column]string {
	cells := map[Column]string{}
	for _, c := range first(b.GetSource().GetSaid(), MaxCells) {
		column := Column(c.GetColumn())
		cells[column] = strings.TrimSpace(cells[column] + " " + c.GetValue())
	}
	return cells
}

// Accountable returns the party that answers for a deployment or an observed data use, or nil.
// It decides whom a copy is about, and published scores rest on that. To tell records apart, use Office.
func Accountable(b *declarationv1.Body) *declarationv1.Party {
	if b.GetDeployment() == nil && !IsRow(b) {
		return nil
	}
	return officeOf(b)
}

// Office names the body that answers for a deployment, a data use or a service, or returns "". Two offices
// may each have a record of one name. A register of data uses has one controller for all its rows, and
// names their offices as departments of it. Cards store a deployment's office without its department.
func Office(b *declarationv1.Body) string {
	p := officeOf(b)
	if p.GetDepartment() == "" || b.GetDeployment() != nil {
		return p.GetName()
	}
	return p.GetName() + ", " + p.GetDepartment()
}

func officeOf(b *declarationv1.Body) (found *declarationv1.Party) {
	if s := b.GetService(); s != nil {
		return s.GetCompetentBody()
	}

	parties, isUse := b.GetDeployment().GetParties(), b.GetDataUse() != nil
	if isUse {
		parties = b.GetDataUse().GetParties()
	}
	for _, p := range parties {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
			return p
		}
		if isUse && p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_DATA_CONTROLLER {
			found = cmp.Or(found, p)
		}
	}
	return found
}

// Organisation returns the name of the Accountable party, or "".
func Organisation(b *declarationv1.Body) string { return Accountable(b).GetName() }

// IsRow reports whether a body quotes the row of a register.
func IsRow(b *declarationv1.Body) bool {
	return b.GetSource() != nil && (b.GetDeployment() != nil || b.GetDataUse() != nil)
}

// Value returns a cell of the record b, in the catalogue's words where it has them.
func (c Column) Value(cell string, b *declarationv1.Body) Value {
	normal := c.Normal(cell)
	_, notNumber := strconv.ParseUint(cell, 10, 29)
	_, notDate := declaration.ParseDate(cell)
	switch {
	case slices.Contains([]string{"", "onbekend", "unknown", "n.v.t.", "nvt", "n/a", "-"}, normal):
		return Value{}
	case normal == "ja" || normal == "yes" || normal == "true":
		return Value{Type: "bool", Code: "true"}
	case normal == "nee" || normal == "no" || normal == "false":
		return Value{Type: "bool", Code: "false"}
	case c == "status" && b.GetDeployment().GetStatus() != 0:
		return Value{Type: "enum", Code: b.GetDeployment().GetStatus().String()}
	case c.Meaning() == "retention" && notNumber == nil:
		return Value{Type: "duration", Code: "P" + cell + "D"}
	case c == "retention" && period(cell) != "":
		return Value{Type: "duration", Code: period(cell)}
	case c.Meaning() == "devices" && notNumber == nil:
		return Value{Type: "number", Code: cell}
	case (c.Meaning() == "end" || c.Meaning() == "start") && notDate == nil:
		return Value{Type: "date", Code: cell}
	case IsFingerprint(cell):
		return Value{Type: "fingerprint", Code: clip(cell)}
	}
	return Value{Type: "text", Texts: []Text{{clip(b.GetLanguage()), clip(cell)}}}
}

// period returns a cell such as "30 days" in ISO 8601, or "".
func period(text string) string {
	iso, err := cell.Duration(text, "")
	if err != nil {
		return ""
	}
	return iso
}

// SplitList splits a list at the commas outside parentheses: "A (closed, see B), C" has
// two names. It also splits a name that contains a comma.
func SplitList(s string) []string {
	balanced := strings.Count(s, "(") == strings.Count(s, ")")
	depth := 0
	parts := strings.FieldsFunc(s, func(c rune) bool {
		switch {
		case c == '(' && balanced:
			depth++
		case c == ')' && balanced:
			depth--
		}
		return c == ',' && depth == 0
	})
	names := parts[:0]
	for _, p := range parts {
		if p = strings.TrimSpace(p); p != "" {
			names = append(names, p)
		}
	}
	return names
}
