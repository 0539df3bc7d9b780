package desk

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"embed"
	"errors"
	"html/template"
	"io/fs"
	"mime"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

//go:embed templates static
var files embed.FS

// visit is one request. Templates use its exported fields and methods.
type visit struct {
	Warnings []string // in English
	*words.Language
	Title words.Phrase
	// Trouble says what went wrong with the request, if the page is shown all the same.
	Trouble *trouble
	// Notice says what keeps the officer from signing.
	Notice *notice
	Data   any
	Served *Served // nil on the officer's own computer

	desk    *Desk
	w       http.ResponseWriter
	r       *http.Request
	uploads map[string]upload            // by their fields
	fetched map[[sha256.Size]byte][]byte // see attachment
	seen    string                       // see unlessOvertaken

	// These are set once the register was read; see inRegister.
	gaps     map[string][]error
	founding *root.Root
}

// trouble is an error in words. Details are in English.
type trouble struct {
	unchecked bool // see visit.unsent

	Text    words.Phrase
	Items   []words.Phrase
	Details []string
}

func (v *visit) troubleOf(id string, err error) *trouble {
	t := &trouble{Text: v.Say(id), Details: slices.DeleteFunc(strings.Split(err.Error(), "\n"), func(s string) bool { return s == "" })}
	if obstacle := string(client.ObstacleOf(err)); obstacle != "" && !strings.HasPrefix(id, "network.") {
		t.Items = []words.Phrase{v.Say("network." + obstacle), v.Say("network." + obstacle + ".help")}
	}
	return t
}

// link is a text with an address.
type link struct {
	Text words.Phrase
	Href string
}

var templates = describe.Templates{Folders: []fs.FS{files}, Funcs: template.FuncMap{"options": optionsOf}}

// show sends a page.
func (v *visit) show(status int, name string, title words.Phrase, data any) error {
	v.Title, v.Data, v.Warnings = title, data, v.desk.takeWarnings()
	if v.desk.known.stale && !strings.HasPrefix(name, "start") {
		v.Notice = v.noticeOf("start.stale", "start.compare")
	}
	var b bytes.Buffer
	for _, part := range []string{"top", "notice", name + ".html", "bottom"} {
		if err := templates.Execute(&b, v.Language, part, v); err != nil {
			return err
		}
	}
	v.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	page := bytes.ReplaceAll(b.Bytes(), []byte("\r\n"), []byte("\n")) // Browsers submit line ends as CRLF.
	page = withSeen(v, bytes.Map(words.Inert, page))
	for i := 0; v.Served != nil && i < len(v.Served.Paths); i++ {
		page = bytes.ReplaceAll(page, []byte(template.HTMLEscapeString(v.Served.Paths[i])), []byte("…"))
	}
	v.w.Header().Set("Content-Length", strconv.Itoa(len(page)))
	v.w.WriteHeader(status)
	_, _ = v.w.Write(page) // An error means that the browser is gone.
	return nil
}

var errNotFound = errors.New("there is no such page")

func (*visit) notFound() error { return errNotFound }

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
	case errors.Is(err, errNotFound), errors.Is(err, fs.ErrNotExist), errors.Is(err, interview.ErrUnknownRecord):
		status, id = http.StatusNotFound, "desk.error.missing"
	case isDraft:
		status, id = http.StatusUnprocessableEntity, "desk.error.file"
	}
	v.Trouble = nil
	why := v.troubleOf(id+".help", err)
	why.Text = v.Say(id+".help", "size", v.Number(int(limit>>20)))
	if refusal, ok := errors.AsType[*RefusalError](err); ok {
		status, id, why = refusal.Status, "served.refused", &trouble{Text: refusal.In(v.Language)}
	}
	if err := v.show(status, "error", v.Say(id), why); err != nil {
		http.Error(v.w, err.Error(), http.StatusInternalServerError)
	}
}

// send sends a file to be saved.
func (v *visit) send(name string, content []byte) error {
	v.w.Header().Set("Content-Type", "application/octet-stream")
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	_, _ = v.w.Write(content) // An error means that the browser is gone.
	return nil
}

func (v *visit) posted() bool { return v.r.Method == http.MethodPost }

// Link returns the address of one of the desk's pages. query holds names and values; empty values are left out.
func (v *visit) Link(page string, query ...string) string {
	values := url.Values{}
	for pair := range slices.Chunk(query, 2) {
		if pair[1] != "" {
			values.Set(pair[0], pair[1])
		}
	}
	return (&url.URL{Path: v.desk.base + page, RawQuery: values.Encode()}).String()
}

// Public returns the address of a page on the city's node.
func (v *visit) Public(page string) string {
	return strings.TrimSuffix(v.desk.opts.Workspace.Node, "/") + "/" + v.Tag() + page
}

func (v *visit) goTo(address string) error {
	http.Redirect(v.w, v.r, address, http.StatusSeeOther)
	return nil
}

// Here returns the page's path below the token, with its query.
func (v *visit) Here() string { return v.r.URL.RequestURI() }

// Languages returns the languages of the desk.
func (*visit) Languages() (all []*words.Language) {
	for _, tag := range words.Tags() {
		all = append(all, words.In(tag))
	}
	return all
}

func (v *visit) switchLanguage() error {
	v.desk.language = words.In(v.r.PathValue("tag"))
	return v.goTo(v.desk.base + "/" + strings.TrimPrefix(v.r.FormValue("back"), "/"))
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

// ServeStatic answers with the style sheet, font, picture or script of the path value "name".
func ServeStatic(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	content, contentType := describe.Static(name)
	if own, err := files.ReadFile("static/" + name); err == nil {
		content, contentType = own, mime.TypeByExtension(path.Ext(name))
	} else if script, err := verifier.DeskScripts.ReadFile("dist/" + name); err == nil {
		content, contentType = script, describe.ContentTypes[".js"]
	}
	if content == nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Cache-Control", "private, max-age=300") // A served desk keeps its address through upgrades.
	w.Header().Set("ETag", strconv.Quote(shortHash(content)))
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(content))
}
