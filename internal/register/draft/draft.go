package draft

import (
	"crypto/sha256"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Draft is one declaration that is not signed yet.
type Draft struct {
	// File and Lines say where it was written: Lines maps a field path such as
	// "deployment.tech" or "data_use.retention[1].mode" (proto names, items from 0,
	// relative to Body) to its line in File, from 1. The path "" is the draft's
	// first line. See Line.
	File  string
	Lines map[string]int

	Operation   declaration.Operation
	EffectiveOn declaration.Date // zero: the day of signing
	Provenance  declaration.Provenance

	// Target names what an AMEND, WITHDRAW or REINSTATE is about: a subject or a
	// nickname. Empty for PUBLISH, whose nickname is in Body.
	Target string
	// Set holds an amendment's changes, in the order written. Body holds only language and
	// reason until shorthand.Amend applies the changes to the verified current record and
	// empties Set.
	Set []Change

	// Base is the leaf of the revision that Body was made from, if that is known. Signing after any other revision would
	// undo somebody's change.
	Base proof.Hash

	// Body is what will be declared. Until Number has run, references to other
	// subjects may be nicknames, and the nonce is absent. It may hold values that are to be
	// withheld, so derive anything public from withholding.Preview of it.
	Body *declarationv1.Body

	// Files are attachments to upload before publishing.
	Files []File

	// Unknown lists the source's values that an import could not map to a field.
	Unknown []Unknown

	// Account has lines for the officer on how the draft was read: its tables,
	// and what of those was not used. No form of a draft keeps it.
	Account []string

	// HasFileOfPlaces says that its sites were read from a table, and HasWorkingFile that nobody has said that all of
	// such a table may be public. No form of a draft keeps them.
	HasFileOfPlaces, HasWorkingFile bool
	// Margins are those of that table's rows. No form of a draft keeps them.
	Margins []Margin
	// FilesOfPlaces has the SHA-256 of each such table. No form of a draft keeps them.
	FilesOfPlaces [][sha256.Size]byte

	// Subject is set by Number.
	Subject declaration.Subject

	// named remembers which fields Number filled, so that it can be called again.
	named map[string]naming
}

// Margin is all of a table's row that is not published. A person reads it beside the row before she signs.
type Margin struct {
	// Of stands for the record or the place that the row has given.
	Of    string       `json:"of"`
	Line  int          `json:"line"`
	Sheet string       `json:"sheet,omitempty"`
	Cells []MarginCell `json:"cells,omitempty"`
	// IsInList says that the record of a place's whole list has a text which only marked rows have.
	IsInList bool `json:"in_list,omitempty"`
}

// MarginCell is a cell of an unused column, or else the comment or the look of a row.
type MarginCell struct {
	Kind   MarginKind `json:"kind,omitempty"`
	Column string     `json:"column,omitempty"`
	// Value is empty only if that is rare, or for a comment, whose text is not read.
	Value string `json:"value,omitempty"`
	// IsRare says that the cell marks its row.
	IsRare bool `json:"rare,omitempty"`
}

// MarginKind is empty for a cell of a column.
type MarginKind string

// The other parts of a margin. The value of a look is that of table.Row.Look.
const (
	Comment MarginKind = "comment"
	Look    MarginKind = "look"
	// Dropped stands for a rare cell whose value is no longer kept.
	Dropped MarginKind = "dropped"
)

// Action is what a change does to the field that it names.
type Action string

// The actions.
const (
	Set    Action = "set"    // give the field, or the list's item, this value
	Add    Action = "add"    // append to the list
	Remove Action = "remove" // leave the field, or the list's item, out
	Reveal Action = "reveal" // show a withheld field; the path is the one in Body.withheld
)

// Change is one line of an amendment.
type Change struct {
	Action Action
	Path   string // shorthand path, for example "keeps[blurred video]"
	Value  *Node  // nil for Remove and Reveal
	Line   int
}

// File is an attachment stored next to the draft's file.
type File struct {
	Name   string // as written, relative to the declaring file
	SHA256 [sha256.Size]byte
	Size   uint32 // bytes, at most declaration.MaxFile; Split stores a long file in parts
	// Content is set for a file that was made for the draft, such as a list of sites, and that may not
	// have been written yet. No form of a draft keeps it.
	Content []byte
}

// Unknown is a value of a source register that could not be mapped to a field.
type Unknown struct {
	Column string // of the source
	Value  string // as it stands there
	Field  string // ours that stays unspecified
	Why    string
}

// WhyNothing is the Why of a placeholder such as "NA".
const WhyNothing = "the source marks it as unknown"

// SourceSays returns the first text that the source has for a field that stays unspecified, or "".
func (d *Draft) SourceSays(field string) string {
	for _, u := range d.Unknown {
		if u.Field == field && u.Value != "" && u.Why != WhyNothing {
			return u.Value
		}
	}
	return ""
}

// Kind is the kind of record that the draft holds; empty while an amendment's
// record has not been fetched.
func (d *Draft) Kind() declaration.Kind {
	k, _ := declaration.KindOf(d.Body)
	return k
}

// Nickname returns the officer's name for the subject: the body's nickname, or an
// amendment's target if that is not a number.
func (d *Draft) Nickname() string {
	if n := d.Body.GetNickname(); n != "" {
		return n
	}
	if _, err := declaration.ParseSubject(d.Target); err == nil {
		return ""
	}
	return d.Target
}

// Line returns the source line of a field, or 0 if it is unknown. It uses the longest known
// prefix of path, so "data_use.legal_basis[0].citation" gives the line of the legal basis.
func Line(d *Draft, fieldPath string) int {
	for path := fieldPath; ; {
		if line, ok := d.Lines[path]; ok {
			return line
		}
		i := strings.LastIndexAny(path, ".[")
		if i < 0 {
			return d.Lines[""]
		}
		path = path[:i]
	}
}
