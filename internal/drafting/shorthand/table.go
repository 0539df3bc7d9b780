package shorthand

import (
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// shortName is a key that an officer writes instead of a field's own name.
type shortName struct {
	in    string   // name of the message in whose place the key stands
	key   string   // as written
	to    []string // fields of that message that it sets; an amendment selects in the first
	about string   // for docs/generated/shorthand-keys.md and the schema
	// read gets the value and the message; nil reads the first field as it is.
	read func(v value, m protoreflect.Message)
}

// partyKeys are the keys for a deployment's parties, by role. Services have all but the
// first, and data uses have the three roles of data protection law.
var partyKeys = []struct {
	key  string
	role declarationv1.PartyRole
}{
	{"accountable", declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE},
	{"controller", declarationv1.PartyRole_PARTY_ROLE_DATA_CONTROLLER},
	{"joint_controller", declarationv1.PartyRole_PARTY_ROLE_JOINT_CONTROLLER},
	{"processor", declarationv1.PartyRole_PARTY_ROLE_DATA_PROCESSOR},
	{"operator", declarationv1.PartyRole_PARTY_ROLE_OPERATOR},
	{"vendor", declarationv1.PartyRole_PARTY_ROLE_VENDOR},
	{"funder", declarationv1.PartyRole_PARTY_ROLE_FUNDER},
	{"auditor", declarationv1.PartyRole_PARTY_ROLE_AUDITOR},
	{"third_party", declarationv1.PartyRole_PARTY_ROLE_THIRD_PARTY},
}

// mainKeys gives the key that a single value stands for: "rights: access" is
// "rights: {term: access}".
var mainKeys = map[protoreflect.Name]string{
	"Purpose": "term", "LegalBasis": "term", "Right": "term", "Attachment": "file", "Consequence": "kind", "GovernmentAccess": "mode",
}

// shortTable lists the short names of docs/generated/shorthand-keys.md. A test checks that every target exists and
// that no key hides a field.
func shortTable() []shortName {
	const data = "data uses, each with use: NICKNAME, or their nicknames or numbers"
	table := []shortName{
		{"Deployment", "sector", []string{"sectors"}, "", nil},
		{"Deployment", "impact", []string{"impact_class"}, "", nil},
		{"Deployment", "sites", []string{"sites"},
			"sites, or any table of them, such as a .csv, .xlsx or .geojson file, or file: with encoding: if that is not UTF-8; over 2,000 places go into attachments", readSites},
		{"Deployment", "contact", []string{"parties"},
			"a role's mailbox or telephone number, for the accountable party and the rights of its data uses; the workspace's where left out", readContact},
		{"Deployment", "data", []string{"data_uses"}, data, readData},
		{"Deployment", "assessment", []string{"assessments", "exemption"},
			"assessments, each with nickname:, or their nicknames or numbers; if there is none yet, write exemption:", readAssessments},

		{"DataUse", "purpose", []string{"purposes"}, "", nil},
		{"DataUse", "secondary", []string{"purposes"}, "purposes with secondary: yes", readSecondary},
		{"DataUse", "keeps", []string{"retention"}, "", nil},
		{"DataUse", "stored", []string{"storage"}, "", nil},
		{"DataUse", "police", []string{"government_access"}, "government_access at level law_enforcement; none speaks only of the police", readPolice},
		{"DataUse", "decides", []string{"automated_decision"}, "", nil},
		{"DataUse", "contact", []string{"rights"}, "a role's mailbox or telephone number, for every right without one; the workspace's where left out", readContact},

		{"Assessment", "completed", []string{"completed_on", "state"}, "a date; the state is completed", readCompleted},
		{"Assessment", "started", []string{"started_on", "state"}, "a date; the state is started, unless completed is there", readStarted},
		{"Assessment", "lifecycle", []string{"lifecycle"}, "all, or some of collection, transfer, storage, use, sharing, deletion", readLifecycle},
		{"Assessment", "asked", []string{"consulted"}, "", nil},

		{"Commitment", "consequence", []string{"consequences"}, "", nil},

		{"Service", "sector", []string{"sectors"}, "", nil},
		{"Service", "competent_body", []string{"competent_body"}, "a name or a Party; the workspace's accountable body where left out", readCompetentBody},
		{"Service", "contact", []string{"competent_body"}, "a role's mailbox or telephone number, for the competent body; the workspace's where left out", readContact},
		{"Service", "data", []string{"data_uses"}, data, readData},

		{"Notice", "kind", []string{"incident_kinds"}, "", nil},
		{"Notice", "status", []string{"incident_status"}, "", nil},
		{"Notice", "investigation", []string{"investigation_status"}, "", nil},
		{"Notice", "people", []string{"people_affected"}, "", nil},
		{"Notice", "ticket", []string{"in_reply_to_ticket"}, "", nil},

		{"Member", "name", []string{"names"}, "", nil},
		{"Member", "roles", []string{"responsible_roles"}, "", nil},

		{"Body", "source_register", []string{"source"}, "needed in a data use, which has a field source of its own", nil},
		{"Attachment", "file", []string{"title", "sha256", "media_type", "size"}, "a file in this folder; its name is the title where left out", readAttachmentFile},
		{"Point", "latitude", []string{"latitude_e7"}, "degrees, at most 7 decimals", readDegrees("latitude_e7", 90)},
		{"Point", "longitude", []string{"longitude_e7"}, "degrees, at most 7 decimals", readDegrees("longitude_e7", 180)},
		{"Budget", "amount", []string{"amount"}, "a number without thousands separators", readAmount},
		{"Party", "contract", []string{"contract_ref"}, "", nil},
	}
	for _, p := range partyKeys {
		key := shortName{"Deployment", p.key, []string{"parties"}, "a name or a Party, with the role " + draft.ShortEnum(p.role.Descriptor(), p.role.Number()), readParties(p.role)}
		table = append(table, key)
		if key.in = "Service"; p.role != declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
			table = append(table, key)
		}
		if key.in = "DataUse"; strings.HasSuffix(p.key, "controller") || p.key == "processor" {
			table = append(table, key)
		}
	}
	return table
}

// role returns the party role that the key sets, if any.
func (s *shortName) role() (declarationv1.PartyRole, bool) {
	for _, p := range partyKeys {
		if s != nil && p.key == s.key && s.to[0] == "parties" {
			return p.role, true
		}
	}
	return 0, false
}

// newReader builds the table for each file. As a package variable it would form an
// initialization cycle.
func newReader(file string, ws Workspace, files Files) *reader {
	r := &reader{file: file, ws: ws, files: files, short: map[[2]string]*shortName{}}
	for _, s := range shortTable() {
		r.short[[2]string{s.in, s.key}] = &s
	}
	return r
}

// shortOf returns the table's entry for a key in a message's place, or nil.
func (r *reader) shortOf(message protoreflect.Name, key string) *shortName {
	return r.short[[2]string{string(message), key}]
}

// fieldOf returns the field that a key names by itself: its own name, or for a date
// the name without "_on" ("due" is due_on).
func fieldOf(md protoreflect.MessageDescriptor, key string) protoreflect.FieldDescriptor {
	if fd := md.Fields().ByName(protoreflect.Name(key)); fd != nil {
		return fd
	}
	return md.Fields().ByName(protoreflect.Name(key + "_on"))
}

// keysOf lists the keys of a message, for suggestions.
func keysOf(md protoreflect.MessageDescriptor) []string {
	var keys []string
	for _, s := range shortTable() {
		if s.in == string(md.Name()) {
			keys = append(keys, s.key)
		}
	}
	return append(keys, draft.FieldNames(md)...)
}
