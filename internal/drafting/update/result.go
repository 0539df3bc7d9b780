package update

import (
	"errors"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// Record is the newest revision of a published record. Its Body is nil if it was erased.
type Record = publication.Published

// Log is what the city has published.
type Log struct {
	// Records has all records, withdrawn ones too. Findings may be left out.
	Records []Record
	// Private has the drafts that are only for filings.
	Private []PrivateFile
	// Attachment returns a published list of places. It may be nil.
	Attachment declaration.Getter
	// Revision returns an earlier revision, whose body is nil if it was erased. If Revision is nil,
	// the newest stands in for all others.
	Revision func(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error)
	// WasOwn is that method of changes.History. If it is nil, the newest revision decides.
	WasOwn func(declaration.Subject) bool
	// IsRead says that Records and Cards are the town's, and not what a folder happens to have.
	IsRead bool

	// Cards has those of all the town's tables. Card is this table's among them, or nil if it is new.
	Cards []*Card
	Card  *Card
	// Adopts says that the file may continue imported records that no card has.
	Adopts bool
	// AllowsErased says that a row need not wait for its erased words.
	AllowsErased bool
	// OmitsUnchanged says that the drafts go into a file which can hold no amendment that changes nothing.
	OmitsUnchanged bool
	// Same has the subject of the record that a new row continues under another name, by the row's key.
	Same map[string]string
	// Stops has what was erased, and what release 0.8.0 left out. It may be nil.
	Stops *stoplist.List
}

// Result is how a file differs from what it declared.
type Result struct {
	// Report is the account of the whole file.
	Report *importer.Report
	// Known counts the published systems that the file continues.
	Known int
	// IsAdoption says that some of those have no card yet.
	IsAdoption bool
	// Unchanged counts the rows that are as they were.
	Unchanged int
	// Differing counts the rows that give no draft, although a cell has changed or may have. Notes or
	// Offers tell why.
	Differing int
	// Offers has the rows whose records were published without their words, with those as Cells.
	Offers []Row
	// Rows are the differences by their lines, and then the missing rows.
	Rows []Row
	// Lists has what changes in each list of places as a whole, if every missing row gets a yes.
	Lists []Row
	// Notes tell where the file and a record disagree, and nothing is done about it.
	Notes []Note
	// Private has the rows and lists that are only for filings. They are not among Rows. One is New
	// if no draft has it yet, Changed if its draft follows it, and otherwise without a state.
	Private []Row
	// Doubtful has the rows that wait for a yes of their own, each with its Doubt. They are among Rows
	// too, but get into no draft unless Choices confirms them.
	Doubtful []Row

	c *comparison
}

// State says how a row differs.
type State string

// The states.
const (
	New     State = "new"
	Changed State = "changed"
	Missing State = "missing"
)

// Row is one difference. In a list of places it is a place.
type Row struct {
	// Key names the row in Choices. The same file and log give the same keys.
	Key   string
	State State
	// Line is 0 for a missing row. A row that has turned private, and an assessment whose cell was
	// emptied, are missing and have a line.
	Line  int
	Sheet string
	// Index is the place of the row in the table, from 1. It is 0 for a missing row.
	Index int
	// Name is that of the system, or a place's label, id or position.
	Name    string
	IsPlace bool
	IsList  bool   // it stands for a list of places as a whole, whose first row has Line and Index
	List    string // the name of a place's system
	// Subject is zero if the record is new.
	Subject declaration.Subject
	Changes []changes.Change
	// Fields has the paths of the values that change. Changes leaves out a few, such as a text of
	// which only the capitals differ.
	Fields []string
	// Cells are a place's changed cells that speak of its whole system, as they are in the file. Those
	// of a list are the details of its places that change.
	Cells []Cell
	// FollowsList says that only a place's details change. Choices.Keep takes the key of its list for that.
	FollowsList bool
	// Overrides says that the row replaces a value that was corrected since the file last came.
	Overrides bool
	// Translations says that a changed text has translations, which stay as they are.
	Translations bool
	// Doubt is set in Result.Doubtful.
	Doubt Doubt
	// Like is the subject of the record that a Doubt is about, or "".
	Like string
	// IsKept says that somebody has kept the record of a missing row.
	IsKept bool
	// Erased has the headers of the public columns in which the row has words of the stop list.
	Erased []string
	// Follows says that a missing row is withdrawn unless somebody keeps it.
	Follows bool
	// IsBack says that a changed row was missing, and that its record is reinstated.
	IsBack bool
	// KeptOutOn is the day on which a row that is HeldBefore was first kept out, or "". WasHidden says that a workbook hid it.
	KeptOutOn string
	WasHidden bool
}

// FieldAssessments is among a row's Fields if its system gains an assessment. That is a new record,
// so Changes does not tell of it.
const FieldAssessments = "deployment.assessments"

// Cell is a cell of the file.
type Cell struct {
	Column string `json:"column"`
	Value  string `json:"value"`
}

// Weakens reports whether one of the row's changes weakens people's protection.
func (r Row) Weakens() bool {
	return slices.ContainsFunc(r.Changes, func(c changes.Change) bool { return c.Effect == changes.Weakens })
}

// MayWeaken is like Weakens, and also counts changed words that nobody can compare.
func (r Row) MayWeaken() bool {
	return r.Weakens() || slices.ContainsFunc(r.Changes, func(c changes.Change) bool { return c.Effect == changes.NotCompared })
}

// Why says why a record stays as it is.
type Why string

// The reasons.
const (
	Corrected Why = "corrected" // the record differs from a cell that has not changed
	Withheld  Why = "withheld"  // its value is withheld, so the cell is not compared
	Unread    Why = "unread"    // the cell has changed, was not understood, and is not kept as words
	Coded     Why = "coded"     // the cell's words were not understood, and the record needs its earlier codes
	Dropped   Why = "dropped"   // the file lacks a column that it had
	Needed    Why = "needed"    // the cell takes a value away that a complete record needs
	Shared    Why = "shared"    // the data use is not the system's alone, or it has several
	Unseen    Why = "unseen"    // the row is hidden, filtered or unreadable, and so not missing
	Untold    Why = "untold"    // no row has the record, and nothing says which file it came from
	Withdrawn Why = "withdrawn" // the row is still in the file
	Private   Why = "private"   // the row is not to be published, and its record is
	Erased    Why = "erased"    // the row is still in the file
	Omitted   Why = "omitted"   // words were erased from the field, and its cell may still have them
	Lookalike Why = "lookalike" // words were erased from the record, and a new row may have them
)

// Note is a disagreement that is no difference.
type Note struct {
	Key     string
	Why     Why
	Line    int
	Sheet   string
	Name    string
	Subject declaration.Subject
	Fields  []string // paths such as "data_use.retention"
	// IsUnsettled says that the record may now be untrue, until somebody amends or keeps it.
	IsUnsettled bool
}

// Count returns how many of Rows have a state.
func (r *Result) Count(s State) (n int) {
	for _, row := range r.Rows {
		if row.State == s {
			n++
		}
	}
	return n
}

// NewSystems returns the systems of the file that no record has. They must not be changed.
func (r *Result) NewSystems() (all []*importer.System) {
	for _, p := range r.c.pairs {
		if p.candidate == nil {
			all = append(all, p.system)
		}
	}
	return all
}

// IsEmpty reports whether the file is as it was.
func (r *Result) IsEmpty() bool { return len(r.Rows)+len(r.Lists) == 0 }

// HasNewRows reports whether the file has a row that no record has yet.
func (r *Result) HasNewRows() bool {
	return slices.ContainsFunc(r.Rows, func(row Row) bool { return row.State == New })
}

// Choices are the officer's answers.
type Choices struct {
	// Reason is published with every amendment and withdrawal, as a text in that record's language.
	Reason string
	// Yes has the keys of the missing rows and Untold notes to withdraw, and of the Withdrawn notes
	// to reinstate.
	Yes map[string]bool
	// Keep has the keys of the changed and missing rows, and of the unsettled notes, whose records stay as
	// they are. Nobody is asked about such a row again until it changes again.
	Keep map[string]bool
	// Confirm has the keys of the rows with a yes of their own. The key of an unsettled note keeps only
	// the values that it is about.
	Confirm []string
	// Shown has the keys of the rows that a person was asked about. Without her yes, a new one is declined, and a changed one waits.
	Shown []string
	// IsReviewed says that a person was shown the Review, or that a script has its code.
	IsReviewed bool
	// ReviewsLater says that the new rows go into drafts which are reviewed when they are signed. A mark then holds none of them.
	ReviewsLater bool
	// AddWords is the yes to Result.Offers.
	AddWords bool
}

// settled returns the keys that are kept or confirmed.
func (c Choices) settled() map[string]bool {
	keys := setOf(c.Confirm)
	for key, isKept := range c.Keep {
		keys[key] = keys[key] || isKept
	}
	return keys
}

// ErrNoReason means that a published record changes, and that Choices has no reason.
var ErrNoReason = errors.New("a change of a published record needs a reason")

// Outcome is what is to be signed and saved.
type Outcome struct {
	// New has the new systems as an import gives them, and Lines the line of each draft.
	New   []*draft.Draft
	Lines []int
	// Changed has the amendments, withdrawals and reinstatements, each with its whole record and its
	// Base. A data use or an assessment that a published system gains is among them.
	Changed []*draft.Draft
	// Files are the attachments that the drafts name.
	Files []importer.File
	// Run is what the table's card learns. Conclude completes it.
	Run *Run
	// Memory is the new content of the MemoryFile, or nil if that stays. Save it before the drafts are
	// signed, and also if there are none.
	Memory []byte
	// Private has the whole content of the private files that change. Save them with the memory.
	Private []PrivateFile

	of    *comparison
	pairs map[*draft.Draft]*pair
}
