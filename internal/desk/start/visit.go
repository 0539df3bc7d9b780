package start

import (
	"crypto/ed25519"
	"embed"
	"io/fs"
	"time"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

//go:embed templates
var files embed.FS

var templates = describe.Templates{Folders: []fs.FS{frame.Parts, files}}

// Visit is one request, with what these pages need of the desk.
type Visit struct {
	*frame.Visit
	Setup   Setup
	Keyring Keyring
	Now     func() time.Time

	// These are the desk's own, and the pages change them. A workspace with a node ends the first start.
	Progress  *Progress
	Folder    *string
	Workspace *shorthand.Workspace

	// CopyTried copies the choices of a trial from the desk's folder to another.
	CopyTried func(to string) error
	// ReadCity asks the city's node. If that does not answer, it returns what the node last said.
	ReadCity func() City
	// ForgetCity has the desk's next page ask the node again.
	ForgetCity func()

	city City // from the last call of ReadCity
}

// City is what a node says of its city.
type City struct {
	ID       string
	Officers []ed25519.PublicKey // the keys that it takes
	Stale    bool                // the officer must compare a fingerprint
}

// show sends one of this package's pages.
func (v *Visit) show(status int, name string, title words.Phrase, data any) error {
	return v.Show(status, frame.Page{Templates: &templates, Name: name, Dot: v, Title: title, Data: data})
}

// ShowFirst sends the page that asks for the node or an invitation.
func (v *Visit) ShowFirst(status int) error {
	return v.show(status, "start", v.Say("start.title"), v.Progress)
}
