package secretariat

import (
	"context"
	"embed"
	"io/fs"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

//go:embed templates
var files embed.FS

var templates = describe.Templates{Folders: []fs.FS{frame.Parts, files}}

// Visit is one request, with what these pages need of the desk.
type Visit struct {
	*frame.Visit
	Desk
	Secretary Secretary // nil if the desk admits nobody
	Now       func() time.Time
	Workspace shorthand.Workspace
	Checking  *Checking // the desk keeps it between requests
	Shown     *Shown    // and this too

	Node     Node
	Register Register
	Drafts   Drafts
}

// Desk says whose desk it is. Its answers may change when the node or the register is read.
type Desk interface {
	// CityID returns the member's id, if it is known.
	CityID() string
	// CityName returns the member's name.
	CityName() words.Phrase
	// Oversees reports whether the member is the secretariat.
	Oversees() bool
	// Pilot reports whether one operator runs the whole alliance.
	Pilot() bool
	// Hosts reports whether the alliance is or was a pilot, whose server invites towns.
	Hosts() bool
	// Public returns the address of a page on the member's node.
	Public(page string) string
}

// Node is the desk's own node, which has its records before they are final.
type Node struct {
	// Records returns the newest revision of each, as the node last told them.
	Records func() []publication.Published
	// Reload asks the node for them. ReloadIfOld does so unless it was asked in the last minutes.
	Reload, ReloadIfOld func()
	// Signing returns the form that signs. If nobody can sign, it returns nil and has the page say why.
	Signing func(seal string) *frame.Signing
	// InOffice calls f with the key that publishes, which the request's passphrase opens.
	InOffice func(ctx context.Context, f func(*office.Office) error) error
}

// Register is the verified logs of all members.
type Register struct {
	// Read sets the visit's Gaps and calls f. If city is not empty, the page is about that city alone.
	Read func(city string, f func(context.Context, *finding.Register) error) error
	// Members returns those of the last reading. The desk owns the slice.
	Members func() []index.City
	// MemberName returns the name under which a member was admitted.
	MemberName func(id string) words.Phrase
	// SayVerdict names a rule, and says how it is kept.
	SayVerdict func(rule, verdict string) words.Phrase
	// LearnNames lets the page that signs findings name the records that they are about.
	LearnNames func(ctx context.Context, view *index.View, findings []*declarationv1.Body) error
}

// Drafts hands what is to be published to the officer's pages, which check and sign it.
type Drafts struct {
	Folder Folder
	// IsName reports whether a draft may have a name.
	IsName func(name string) bool
	// UnpublishedName returns a name, with a number if a published draft has it.
	UnpublishedName func(name string) string
	// Offer saves drafts under a name, and leads to the page that signs them.
	Offer func(name string, drafts ...*draft.Draft) error
	// ReadDeadline reads a typed date as the officer's questions do. It returns a day, or what is wrong.
	ReadDeadline func(text string) (day string, problem words.Phrase)
}

// Folder holds the drafts and the copies of letters. See workspace.Folder.
type Folder interface {
	// Path returns where a file of the folder is.
	Path(file string) string
	// Write saves a file.
	Write(file string, content []byte) error
	// IsPending reports whether a draft is signed, but not yet in the log.
	IsPending(name string) bool
}

// show sends one of this package's pages.
func (v *Visit) show(status int, name string, title words.Phrase, data any) error {
	return v.Show(status, frame.Page{Templates: &templates, Name: name, Dot: v, Title: title, Data: data})
}

func (v *Visit) today() string { return v.Now().UTC().Format(time.DateOnly) }
