package help

import (
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/register/words"
)

// Path is where the manual stands below a site or a desk.
const Path = "/help"

// Place is a site or a desk that serves the manual.
type Place struct {
	Base   string // the path under which it stands: empty, or like "/town"
	Static string // the address of the folder with site.css and icon.svg, with a final slash
	Colour string // the address of a style sheet with a city's colour, or empty
	Back   string // the text of the link to its first page
	// Links are the statements of whoever runs the site, in English.
	Links []words.Link
}

// Answer is a finished response.
type Answer struct {
	Status      int
	ContentType string
	Policy      string // the Content-Security-Policy
	Body        []byte
}

// Takes reports whether a path below Place.Base is the manual's.
func Takes(path string) bool { return path == Path || strings.HasPrefix(path, Path+"/") }

// ServeHTTP answers a request from whose path Base has been removed.
func (p Place) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a := p.Answer(r.URL.Path, r.URL.Query())
	w.Header().Set("Content-Type", a.ContentType)
	w.Header().Set("Content-Security-Policy", a.Policy)
	w.WriteHeader(a.Status)
	_, _ = w.Write(a.Body) //nolint:gosec,nolintlint // A template has escaped the query. An error means that the browser is gone.
}
