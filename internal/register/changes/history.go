package changes

import (
	"errors"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// History is a city's log as it stood before a revision. A reader that leaves out an answer would
// miss weakenings that the public sees, so each is required. No method but Sites returns an error:
// whoever signs must keep the first error of its own reads, and sign nothing after one.
type History interface {
	// Previous returns the body of a subject's newest revision, and the day from which that holds.
	// The body is nil if it can't be read. The day is zero if it is not known.
	Previous(subject declaration.Subject) (*declarationv1.Body, declaration.Date)
	// WasOwn reports whether Owns holds for any revision of a subject.
	WasOwn(subject declaration.Subject) bool
	// Record returns the newest body of another record, even of a withdrawn one, or nil.
	Record(subject declaration.Subject) *declarationv1.Body
	// Stands is false if another record's newest revision is a withdrawal. It is true of a record that
	// is not known, because only a withdrawal excuses a change.
	Stands(subject declaration.Subject) bool
	// Namesakes returns the records of a kind that are withdrawn and for which KeyOf gives key, the
	// last withdrawn first. Explain reads only MaxNamesakes, but an Overlay needs all of them.
	Namesakes(kind declaration.Kind, key NameKey) []declaration.Subject
	// Sites returns all sites of a deployment, also those in attachments; see places.Reader. After
	// an error a change tells only the number of places. Rules see the same effect then, and readers
	// miss only a place that is blurred.
	Sites(body *declarationv1.Body) (Sites, error)
}

// Alone is the History of a record that has no other beside it, such as an observer's copy of one
// row of a register. The zero value is an empty log.
type Alone struct {
	Old *declarationv1.Body // the previous body
	Own bool                // the answer of WasOwn
	// ReadSites answers Sites. It may be nil.
	ReadSites func(*declarationv1.Body) (Sites, error)
}

// Previous implements History. It does not know the day.
func (a Alone) Previous(declaration.Subject) (*declarationv1.Body, declaration.Date) {
	return a.Old, declaration.Date{}
}

// WasOwn implements History.
func (a Alone) WasOwn(declaration.Subject) bool { return a.Own }

// Record implements History. It finds nothing.
func (Alone) Record(declaration.Subject) *declarationv1.Body { return nil }

// Stands implements History. It knows of no withdrawal.
func (Alone) Stands(declaration.Subject) bool { return true }

// Namesakes implements History. It finds nothing.
func (Alone) Namesakes(declaration.Kind, NameKey) []declaration.Subject { return nil }

// errNoFiles says that a reader has no attachments at all, as the door has none.
var errNoFiles = errors.New("no attachments can be read here")

// Sites implements History.
func (a Alone) Sites(body *declarationv1.Body) (Sites, error) {
	if a.ReadSites == nil {
		return Sites{}, errNoFiles
	}
	return a.ReadSites(body)
}
