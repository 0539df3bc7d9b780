package frame

import (
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/words"
)

// NodePatience is how long a page waits for one answer of the node.
const NodePatience = 30 * time.Second

// Visit is one request to a desk. Each package of pages embeds it in a type of its own.
type Visit struct {
	*words.Language
	W       http.ResponseWriter
	R       *http.Request // its form is read, and its path lacks Base
	Base    string        // "/TOKEN", or "/CITY" behind a gate
	Served  *Served       // nil on the officer's own computer
	KeyFile *File         // of the form's field "key", or nil
	Upload  *File         // of its field "file", or nil

	// Hinted adds the way out to an error, for TroubleOf.
	Hinted func(error) error
	// ReadBanner is called when a page is shown, because the request may change what it says.
	ReadBanner func() Banner

	// Trouble says what went wrong with the request, if the page is shown all the same.
	Trouble *Trouble
	// Notice says what keeps the officer from signing.
	Notice *Notice
	// Gaps says why members' logs are incomplete, once the register was read. The id "" stands for all.
	Gaps map[string][]error

	// Show sets these for the templates.
	Banner Banner
	Title  words.Phrase
	Data   any
}

// File is a file that came with a form.
type File struct {
	Content []byte
	Err     error // why it has no content
}

// Posted reports whether the request sends a form.
func (v *Visit) Posted() bool { return v.R.Method == http.MethodPost }

// Typed returns an answer of the form.
func (v *Visit) Typed(name string) string { return strings.TrimSpace(v.R.PostFormValue(name)) }

// Link returns the address of one of the desk's pages. query holds names and values; empty values are left out.
func (v *Visit) Link(page string, query ...string) string {
	values := url.Values{}
	for pair := range slices.Chunk(query, 2) {
		if pair[1] != "" {
			values.Set(pair[0], pair[1])
		}
	}
	return (&url.URL{Path: v.Base + page, RawQuery: values.Encode()}).String()
}

// GoTo leads the browser to an address. It returns nil, so that a page can end with it.
func (v *Visit) GoTo(address string) error {
	http.Redirect(v.W, v.R, address, http.StatusSeeOther)
	return nil
}

// Send sends a file to be saved.
func (v *Visit) Send(name string, content []byte) error {
	v.W.Header().Set("Content-Type", "application/octet-stream")
	v.W.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	_, _ = v.W.Write(content) // An error means that the browser is gone.
	return nil
}

// Here returns the page's path below the token, with its query.
func (v *Visit) Here() string { return v.R.URL.RequestURI() }

// Languages returns the languages of the desk.
func (*Visit) Languages() (all []*words.Language) {
	for _, tag := range words.Tags() {
		all = append(all, words.In(tag))
	}
	return all
}

// IsUnsure reports whether the desk may lack some of a member's records.
func (v *Visit) IsUnsure(city string) bool { return v.Gaps[city] != nil }
