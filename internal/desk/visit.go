package desk

import (
	"cmp"
	"crypto/sha256"
	"embed"
	"errors"
	"html/template"
	"io/fs"
	"net/http"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

//go:embed templates
var files embed.FS

// visit is one request. Templates use its exported fields and methods.
type visit struct {
	frame.Visit

	desk    *Desk
	uploads map[string]upload            // by their fields
	fetched map[[sha256.Size]byte][]byte // see attachment
	seen    string                       // see unlessOvertaken

	connection *connect.Connection // nil until the node is asked
}

// link is a text with an address.
type link struct {
	Text words.Phrase
	Href string
}

var templates = describe.Templates{Folders: []fs.FS{frame.Parts, files}, Funcs: template.FuncMap{"options": optionsOf}}

// newVisit begins a request whose form is read. The caller holds d.mu.
func (d *Desk) newVisit(w http.ResponseWriter, r *http.Request, uploads map[string]upload) *visit {
	v := &visit{desk: d, uploads: uploads, fetched: map[[sha256.Size]byte][]byte{}}
	v.Visit = frame.Visit{Language: d.language, W: w, R: r, Base: d.base, Served: d.opts.Served, Hinted: d.hinted, ReadBanner: v.banner}
	if v.Language == nil {
		v.Language = words.Match(r.Header.Get("Accept-Language"))
	}
	if u, ok := uploads["file"]; ok {
		v.Upload = &frame.File{Content: u.content, Err: u.err}
	}
	if u, ok := uploads["key"]; ok {
		v.KeyFile = &frame.File{Content: u.content, Err: u.err}
	}
	return v
}

func (v *visit) banner() frame.Banner {
	b := frame.Banner{
		CityName:   v.CityName(),
		Warnings:   v.desk.takeWarnings(),
		Gaps:       v.sayGaps(),
		Foot:       footOf(v),
		NeedsSetup: v.NeedsSetup(),
		Stale:      v.desk.known.stale,
		Oversees:   v.Oversees(),
		Pilot:      v.Pilot(),
		MayClose:   v.MayClose(),
		IsClosed:   v.desk.closed,
	}
	if v.Offline() != nil {
		b.Offline = v.WhyOffline()
	}
	return b
}

// show sends one of this package's pages.
func (v *visit) show(status int, name string, title words.Phrase, data any) error {
	edit := func(page []byte) []byte { return withSeen(v, page) }
	return v.Show(status, frame.Page{Templates: &templates, Name: name, Dot: v, Title: title, Data: data, Edit: edit})
}

func (*visit) notFound() error { return frame.ErrNotFound }

// fail shows an error as a page.
func (v *visit) fail(err error) {
	status, id := http.StatusInternalServerError, "desk.error.other"
	_, isDraft := errors.AsType[draft.Problems](err)
	limit, isLarge := isTooLarge(err)
	switch {
	case isLarge:
		status, id = http.StatusRequestEntityTooLarge, "desk.error.large"
	case errors.Is(err, interview.ErrUnknownRecord) && v.desk.known.err != nil:
		status, id, err = http.StatusServiceUnavailable, v.WhyOffline(), v.desk.known.err
	case errors.Is(err, frame.ErrNotFound), errors.Is(err, fs.ErrNotExist), errors.Is(err, interview.ErrUnknownRecord):
		status, id = http.StatusNotFound, "desk.error.missing"
	case isDraft:
		status, id = http.StatusUnprocessableEntity, "desk.error.file"
	}
	v.Trouble = nil
	why := v.TroubleOf(id+".help", err)
	why.Text = v.Say(id+".help", "size", v.Number(int(limit>>20)))
	if refusal, ok := errors.AsType[*frame.RefusalError](err); ok {
		status, id, why = refusal.Status, "served.refused", &frame.Trouble{Text: refusal.In(v.Language)}
	}
	if err := v.show(status, "error", v.Say(id), why); err != nil {
		http.Error(v.W, err.Error(), http.StatusInternalServerError)
	}
}

// Public returns the address of a page on the city's node.
func (v *visit) Public(page string) string {
	return strings.TrimSuffix(v.desk.opts.Workspace.Node, "/") + "/" + v.Tag() + page
}

func (v *visit) switchLanguage() error {
	v.desk.language = words.In(v.R.PathValue("tag"))
	return v.GoTo(v.desk.base + "/" + strings.TrimPrefix(v.R.FormValue("back"), "/"))
}

// CityID returns the city's id, if it is known.
func (v *visit) CityID() string { return cmp.Or(v.desk.opts.Workspace.City, v.desk.known.city) }

// CityName returns the name that the city has published, or else the one under which it joined, or its id.
func (v *visit) CityName() words.Phrase {
	for _, r := range slices.Backward(v.desk.known.records) {
		if name := v.Own(r.Body.GetMember().GetNames()); name != nil {
			return name
		}
	}
	if name := v.desk.known.name; name != "" && name != v.CityID() {
		return words.Own(name, "")
	}
	return describe.NameFromID(cmp.Or(v.CityID(), "Cityproof"))
}

// Offline returns why the node could not be read the last time, or nil.
func (v *visit) Offline() error { return v.desk.known.err }

// NeedsSetup reports whether the desk has no workspace yet.
func (v *visit) NeedsSetup() bool { return v.desk.opts.Workspace.Node == "" }

// MayClose reports whether a page can close the desk.
func (v *visit) MayClose() bool { return v.desk.opts.Close != nil && !v.desk.closed }

func (v *visit) closeDesk() error {
	if !v.MayClose() {
		return frame.ErrNotFound
	}
	v.desk.closed = true
	defer v.desk.opts.Close()
	return v.show(http.StatusOK, "start-closed", v.Say("start.closed"), nil)
}
