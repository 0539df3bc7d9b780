package mapping

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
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
	Text    Field = "text"    // published under its own head, and fills no field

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

	SpecialCategories Field = "special_categories"
	LifeEvent         Field = "life_event" // of a service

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

// entry is a field with the kind of vocabulary that it takes, if any.
type entry struct {
	field Field
	kind  string
}

var entries = slices.Concat(usualEntries, filingEntries, []entry{{Text, ""}, {Number, ""}, {Filter, ""}, {Publish, ""}, {Note, ""}, {Unused, ""}})

var usualEntries = []entry{
	{Name, ""},
	{Summary, ""},
	{Purpose, ""},
	{ID, ""},
	{Type, ""},
	{Status, ""},
	{Start, ""},
	{End, ""},
	{Office, ""},
	{Accountable, ""},
	{Contact, ""},
	{Vendor, ""},
	{Units, ""},
	{LifeEvent, ""},

	{Label, ""},
	{Address, ""},
	{Latitude, ""},
	{Longitude, ""},
	{Easting, ""},
	{Northing, ""},
	{Point, ""},
	{SiteUnits, ""},
	{SiteID, ""},
	{Direction, ""},

	{PersonalData, "data"},
	{Retention, ""},
	{LegalBasis, ""},
	{Recipients, ""},
	{Assessment, ""},

	{"impact", ""},
	{"sector", ""},
	{"space", ""},
	{"senses_people", ""},
	{"autonomy", ""},
	{"tech", "tech"},
	{"capabilities", "capability"},
	{"purpose_term", "purpose"},
	{"oversight", ""},
	{"alternatives", ""},
	{"appeal", ""},
	{"review", ""},
	{"public_page", ""},
	{"source_code", ""},
	{URL, ""},

	{"identifiability", ""},
	{SpecialCategories, ""},
	{"subjects", "subject"},
	{"collected_by", ""},
	{"data_source", ""},
	{"storage", ""},
	{"storage_country", ""},
	{"architecture", ""},
	{"government_access", ""},
	{"refusal", ""},
	{"automated_decision", ""},
	{ProhibitedUses, ""},
}

var filingEntries = []entry{
	{Department, ""},
	{PostalAddress, ""},
	{"how_it_works", ""},
	{"proportionality", ""},
	{"task_basis", ""},
	{LegalClass, ""},

	{Controller, ""},
	{JointController, ""},
	{Processor, ""},
	{Transfers, ""},
	{"safeguards", "measure"},
	{RecordedItems, ""},
	{"how_collected", ""},
	{"file_form", ""},
	{"requests_address", ""},

	{LotAddress, ""},
	{SitePurpose, ""},
	{Pixels, ""},
	{View, ""},
	{KeptFor, ""},
	{Installed, ""},
	{SiteContact, ""},
	{AsOf, ""},
}

// IsForFilings reports whether the field is one that a city fills for its filings. An observer's
// copy holds none of these, so reading them changes no copy.
func (f Field) IsForFilings() bool {
	return slices.ContainsFunc(filingEntries, func(e entry) bool { return e.field == f })
}

// Fields lists what a column can fill, the most usual first. It lacks the translations; see [Field.In].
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
func (f Field) Path() string {
	f, _ = f.Translates()
	if paths := declaration.PathsOf(string(f)); paths != nil {
		return paths[0]
	}
	return ""
}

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
func (f Field) takesMany(rows Rows) bool {
	return f == Assessment || f == Filter || f == Number || f == Text ||
		rows == DataUses && slices.Contains([]Field{Recipients, LegalBasis, PersonalData, Processor, "subjects", "safeguards"}, f)
}

// IsPublished reports whether a column with this meaning goes into a record.
func (f Field) IsPublished() bool { return f == Text || f.Path() != "" }

// Suits reports whether such rows have a use for the field. A data use has no type, status or
// place, and a service has few fields. The one name of a list of places has no translation.
func (f Field) Suits(rows Rows) bool {
	base, tag := f.Translates()
	paths := declaration.PathsOf(string(base))
	isOf := func(record string) bool {
		return slices.ContainsFunc(paths, func(path string) bool { return strings.HasPrefix(path, record+".") })
	}
	switch {
	case paths == nil || f == ID || f == URL:
		return true
	case rows == Services:
		return isOf("service")
	case rows == DataUses:
		return f == Assessment || isOf("data_use")
	}
	return f != LifeEvent && (tag == "" || rows != Places)
}
