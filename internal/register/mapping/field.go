package mapping

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// Field is what a column can fill.
type Field string

// The fields that code names. [Fields] lists all.
const (
	Unused  Field = "unused"
	Number  Field = "number"  // a running number, which says nothing about its row
	Filter  Field = "filter"  // its values say which rows are left out
	Publish Field = "publish" // its values say which rows are only for filings
	Note    Field = "note"    // kept on the draft for the officer, and never signed

	ID             Field = "id"
	Name           Field = "name"
	Summary        Field = "summary"
	Purpose        Field = "purpose"
	Type           Field = "type"
	Status         Field = "status"
	Start          Field = "start"
	End            Field = "end"
	Accountable    Field = "accountable" // a body that may or may not be the city
	Office         Field = "office"      // a department of the city
	Contact        Field = "contact"
	Vendor         Field = "vendor"
	Units          Field = "units"
	URL            Field = "url"
	Assessment     Field = "assessment"
	Retention      Field = "retention"
	LegalBasis     Field = "legal_basis"
	PersonalData   Field = "personal_data"
	Recipients     Field = "recipients"
	ProhibitedUses Field = "prohibited_uses"

	Label     Field = "site.label"
	Address   Field = "site.address"
	Latitude  Field = "site.latitude"
	Longitude Field = "site.longitude"
	Easting   Field = "site.easting"
	Northing  Field = "site.northing"
	Point     Field = "site.point" // one cell with both coordinates, or a geometry
	SiteUnits Field = "site.units"
	SiteID    Field = "site.id"
	Direction Field = "site.direction"
)

// The fields for filings that code names. See [Field.IsForFilings].
const (
	Department      Field = "department" // of the accountable body
	PostalAddress   Field = "postal_address"
	LegalClass      Field = "legal_class"
	Controller      Field = "controller"
	JointController Field = "joint_controller"
	Processor       Field = "processor"
	Transfers       Field = "transfers"
	RecordedItems   Field = "recorded_items"

	LotAddress  Field = "site.lot_address"
	SitePurpose Field = "site.purpose"
	Pixels      Field = "site.pixels"
	View        Field = "site.view"
	KeptFor     Field = "site.kept_for"
	Installed   Field = "site.installed_on"
	SiteContact Field = "site.contact"
	AsOf        Field = "site.as_of"
)

// The terms of a Filter or Publish column.
const (
	Keep     = "keep"
	LeaveOut = "leave_out"
)

// entry is a field with its path in a body, and the kind of vocabulary that it takes, if any.
type entry struct {
	field      Field
	path, kind string
}

var entries = slices.Concat(usualEntries, filingEntries, []entry{{Number, "", ""}, {Filter, "", ""}, {Publish, "", ""}, {Note, "", ""}, {Unused, "", ""}})

var usualEntries = []entry{
	{Name, "deployment.name", ""},
	{Summary, "deployment.summary", ""},
	{Purpose, "deployment.purpose_text", ""},
	{ID, "source_id", ""},
	{Type, "deployment.type", ""},
	{Status, "deployment.status", ""},
	{Start, "deployment.starts_on", ""},
	{End, "deployment.ends_on", ""},
	{Office, "deployment.parties", ""},
	{Accountable, "deployment.parties", ""},
	{Contact, "deployment.parties", ""},
	{Vendor, "deployment.parties", ""},
	{Units, "deployment.units", ""},

	{Label, "deployment.sites", ""},
	{Address, "deployment.sites", ""},
	{Latitude, "deployment.sites", ""},
	{Longitude, "deployment.sites", ""},
	{Easting, "deployment.sites", ""},
	{Northing, "deployment.sites", ""},
	{Point, "deployment.sites", ""},
	{SiteUnits, "deployment.sites", ""},
	{SiteID, "deployment.sites", ""},
	{Direction, "deployment.sites", ""},

	{PersonalData, "data_use.categories", "data"},
	{Retention, "data_use.retention", ""},
	{LegalBasis, "data_use.legal_basis", ""},
	{Recipients, "data_use.recipients", ""},
	{Assessment, "deployment.assessments", ""},

	{"impact", "deployment.impact_class", ""},
	{"sector", "deployment.sectors", ""},
	{"space", "deployment.space", ""},
	{"senses_people", "deployment.senses_people", ""},
	{"autonomy", "deployment.autonomy", ""},
	{"tech", "deployment.tech", "tech"},
	{"capabilities", "deployment.capabilities", "capability"},
	{"purpose_term", "deployment.purpose", "purpose"},
	{"oversight", "deployment.human_oversight", ""},
	{"alternatives", "deployment.alternatives_considered", ""},
	{"appeal", "deployment.appeal", ""},
	{"review", "deployment.review_on", ""},
	{"public_page", "deployment.public_page", ""},
	{"source_code", "deployment.source_code", ""},
	{URL, "imported_from", ""},

	{"identifiability", "data_use.identifiability", ""},
	{"subjects", "data_use.subjects", "subject"},
	{"collected_by", "data_use.collected_by", ""},
	{"data_source", "data_use.source", ""},
	{"storage", "data_use.storage.where", ""},
	{"storage_country", "data_use.storage.country", ""},
	{"architecture", "data_use.architecture", ""},
	{"government_access", "data_use.government_access.mode", ""},
	{"refusal", "data_use.refusal.consequence", ""},
	{"automated_decision", "data_use.automated_decision", ""},
	{ProhibitedUses, "data_use.prohibited_uses", ""},
}

var filingEntries = []entry{
	{Department, "deployment.parties.department", ""},
	{PostalAddress, "deployment.parties.address", ""},
	{"how_it_works", "deployment.how_it_works", ""},
	{"proportionality", "deployment.proportionality", ""},
	{"task_basis", "deployment.task_basis", ""},
	{LegalClass, "deployment.legal_class", ""},

	{Controller, "data_use.parties", ""},
	{JointController, "data_use.parties", ""},
	{Processor, "data_use.parties", ""},
	{Transfers, "data_use.storage", ""},
	{"safeguards", "data_use.safeguards", "measure"},
	{RecordedItems, "data_use.recorded_items", ""},
	{"how_collected", "data_use.how_collected", ""},
	{"file_form", "data_use.file_form", ""},
	{"requests_address", "data_use.requests_address", ""},

	{LotAddress, "deployment.sites.lot_address", ""},
	{SitePurpose, "deployment.sites.purpose", ""},
	{Pixels, "deployment.sites.pixels", ""},
	{View, "deployment.sites.view", ""},
	{KeptFor, "deployment.sites.kept_for", ""},
	{Installed, "deployment.sites.installed_on", ""},
	{SiteContact, "deployment.sites.contact", ""},
	{AsOf, "deployment.sites.as_of", ""},
}

// IsForFilings reports whether the field is one that a city fills for its filings. An observer's
// copy holds none of these, so reading them changes no copy.
func (f Field) IsForFilings() bool {
	return slices.ContainsFunc(filingEntries, func(e entry) bool { return e.field == f })
}

// Fields lists what a column can fill, the most usual first.
func Fields() []Field {
	out := make([]Field, len(entries))
	for i, e := range entries {
		out[i] = e.field
	}
	return out
}

func (f Field) entry() entry {
	if i := slices.IndexFunc(entries, func(e entry) bool { return e.field == f }); i >= 0 {
		return entries[i]
	}
	return entry{}
}

// Path returns the field's place in a body, such as "deployment.starts_on". It is empty for a
// field that fills nothing.
func (f Field) Path() string { return f.entry().path }

// Vocabulary returns the kind of terms (see vocabulary.Kinds) that the field lists, or "".
func (f Field) Vocabulary() string { return f.entry().kind }

// Descriptors returns the proto fields along Path.
func (f Field) Descriptors() (out []protoreflect.FieldDescriptor) {
	if f.Path() == "" {
		return nil
	}
	md := new(declarationv1.Body).ProtoReflect().Descriptor()
	for name := range strings.SplitSeq(f.Path(), ".") {
		fd := md.Fields().ByName(protoreflect.Name(name))
		out = append(out, fd)
		md = fd.Message()
	}
	return out
}

// Enum returns the list from which the field takes one value, or nil. For Assessment that is the
// assessment's state.
func (f Field) Enum() protoreflect.EnumDescriptor {
	if f == Assessment {
		return declarationv1.AssessmentState(0).Descriptor()
	}
	if path := f.Descriptors(); path != nil {
		return path[len(path)-1].Enum()
	}
	return nil
}

// IsDate reports whether the field takes a date.
func (f Field) IsDate() bool {
	return f == Start || f == End || f == "review" || f == Installed || f == AsOf
}

// IsSite reports whether the field is about a row's place.
func (f Field) IsSite() bool { return strings.HasPrefix(string(f), "site.") }

// takesMany reports whether every fitting column is used. Of the other fields one column is chosen.
func (f Field) takesMany() bool {
	return f == Assessment || f == Filter || f == Number
}
