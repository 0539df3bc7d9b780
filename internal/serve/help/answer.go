package help

import (
	"bytes"
	"cmp"
	_ "embed"
	"html/template"
	"net/http"
	"net/url"
	"path"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/manual"
)

const (
	policy = "default-src 'none'; style-src 'self'; font-src 'self'; img-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'"
	// drawingPolicy lets an SVG file have its own styles.
	drawingPolicy = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; sandbox"
)

const maxHits = 20

var (
	//go:embed help.css
	styles []byte
	//go:embed help.html
	layoutText string

	layout = sync.OnceValue(func() *template.Template { return template.Must(template.New("").Parse(layoutText)) })
)

// view is the dot of the layout.
type view struct {
	Place
	Title    string
	Topic    string
	Article  template.HTML
	Sections []manual.Section
	Pages    []manual.Listed
	Query    string
	Hits     []manual.Hit
}

// Answer returns what stands at an address for which Takes is true.
func (p Place) Answer(address string, query url.Values) Answer {
	m := manual.Embedded()
	name := strings.Trim(strings.TrimPrefix(address, Path), "/")
	asked := strings.TrimSpace(query.Get("q"))
	file, found := m.Find(cmp.Or(name, manual.Contents))
	switch {
	case name == "" && asked != "":
		return p.search("Search the manual", asked).answer(http.StatusOK)
	case name == "help.css":
		return Answer{http.StatusOK, "text/css; charset=utf-8", policy, styles}
	case name == "topics":
		return view{Place: p, Title: "All pages", Pages: m.Pages()}.answer(http.StatusOK)
	case !found:
		return p.search("The manual has no such page", name).answer(http.StatusNotFound)
	case file.IsPage():
		return p.page(m.Parse(file)).answer(http.StatusOK)
	case path.Ext(file.Path) == ".png":
		return Answer{http.StatusOK, "image/png", policy, file.Bytes()}
	case path.Ext(file.Path) == ".svg":
		return Answer{http.StatusOK, "image/svg+xml", drawingPolicy, file.Bytes()}
	}
	return Answer{http.StatusOK, "text/plain; charset=utf-8", policy, file.Bytes()}
}

// Link returns the address of a page or a section.
func (p Place) Link(t manual.Target) string { return p.Base + Path + "/" + t.String() }

func (p Place) search(title, query string) view {
	query = strings.Map(words.Inert, query[:min(len(query), manual.MaxQuery)])
	return view{Place: p, Title: title, Query: query, Hits: manual.Embedded().Search(query, maxHits)}
}

func (p Place) page(page *manual.Page) view {
	v := view{Place: p, Title: page.Title, Topic: page.Topic, Article: p.article(page)}
	for _, s := range page.Sections {
		if s.Level == 2 {
			v.Sections = append(v.Sections, s)
		}
	}
	return v
}

func (v view) answer(status int) Answer {
	var b bytes.Buffer
	if err := layout().Execute(&b, v); err != nil {
		panic(err) // The layout names a field that view lacks.
	}
	return Answer{status, "text/html; charset=utf-8", policy, b.Bytes()}
}
