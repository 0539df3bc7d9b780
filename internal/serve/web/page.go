package web

import (
	"embed"
	"fmt"
	"html"
	"html/template"
	"io/fs"
	"strings"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

//go:embed templates
var templateFiles embed.FS

// page is what a route builds.
type page struct {
	Template string       // its file in templates, without ".html"
	Title    words.Phrase // the finding: heading, title and Open Graph title
	Lede     words.Phrase // also the Open Graph description
	Crumbs   []words.Link
	List     *listing.List  // nil: the page has no table, feed or calendar
	InFeed   []listing.Item // entries that only the feed has, before those of List
	Data     any
	Tabs     []listing.Choice // see tabsOf

	redirect string // the address to which the reader is sent instead
	raster   string // the server that the page's map may reach; see frame.Streets
}

// frame is the dot of a page's template.
type frame struct {
	*visit
	*page

	// These repeat the reader's and the page's, because a template searches an embedded field anew at each use.
	Day, AsOf, Template string
	Archived            bool
	Title, Lede         words.Phrase
	Crumbs              []words.Link
	Tabs                []listing.Choice
	List                *listing.List
	Data                any
}

func (v *visit) frame(p *page) *frame {
	return &frame{
		visit: v, page: p, Day: v.Day, AsOf: v.AsOf, Archived: v.Archived,
		Template: p.Template, Title: p.Title, Lede: p.Lede, Crumbs: p.Crumbs, Tabs: p.Tabs, List: p.List, Data: p.Data,
	}
}

var templates = describe.Templates{Folders: []fs.FS{describe.Parts, duties.Parts, templateFiles}}

func (v *visit) render(p *page) (*response, error) {
	b := takeBuffer()
	defer keepBuffer(b) // The response holds only the compressed page.
	top, bottom := "top", "bottom"
	if v.framed {
		top, bottom = "framed-top", "framed-bottom"
	}
	for _, name := range []string{top, p.Template + ".html", bottom} {
		if err := templates.Execute(b, v.Language, name, v.frame(p)); err != nil {
			return nil, fmt.Errorf("rendering the page: %w", err)
		}
	}
	body, policy := inert(b.Bytes()), policyWithRaster(p.raster)
	if v.framed {
		body, policy = v.keepInFrame(body), v.site.framePolicy()
	}
	out := pageResponse(body)
	out.header.Set("Content-Language", v.Tag())
	out.header.Set("Content-Security-Policy", policy)
	return out, nil
}

// LanguageLinks leads to the page in each language of the site. Like MenuLinks it is no template, because
// every page has it, and a template would make several calls by reflection for each link.
func (f frame) LanguageLinks() template.HTML {
	var b strings.Builder
	for _, tag := range words.Tags() {
		b.WriteString(`<a lang="` + tag + `" hreflang="` + tag + `" href="` + html.EscapeString(f.HereIn(tag)) + `">` + html.EscapeString(words.In(tag).Name()) + "</a> ")
	}
	return template.HTML(b.String()) //nolint:gosec // The address is a path of this site, and all is escaped.
}

// MenuLinks returns the entries of the main menu.
func (f frame) MenuLinks() template.HTML {
	var b strings.Builder
	for _, c := range f.Menu() {
		b.WriteString(`<a href="` + html.EscapeString(c.Href) + `"`)
		if c.Chosen {
			b.WriteString(` aria-current="true"`)
		}
		b.WriteString(">" + html.EscapeString(c.Text.String()) + "</a> ")
	}
	return template.HTML(b.String()) //nolint:gosec // as in LanguageLinks
}

// SearchBox returns the masthead's search form, which a page has once for wide screens and once for phones.
func (f frame) SearchBox() (template.HTML, error) {
	var b strings.Builder
	err := templates.Execute(&b, f.Language, "find", f.SiteSearch())
	return template.HTML(b.String()), err //nolint:gosec // html/template wrote it
}

// KeysFlag returns the flags that tell a command which register a reader means.
func (v *visit) KeysFlag() string {
	if v.Lone() {
		return "--trust trust.json --node " + v.Absolute(v.File(""))
	}
	return "--root root.json"
}

// first returns up to n elements from the start of s.
func first[S ~[]E, E any](s S, n int) S { return s[:min(n, len(s))] }
